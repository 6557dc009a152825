import { jsonBytes } from "../../kernel/json";
import { isWellFormedText } from "../../kernel/well-formed-text";
import { everySiteWrites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { Operation } from "../../protocol/operation";
import { newSession } from "../../protocol/session-token";
import type { SiteMessageOf } from "../../protocol/site/message";
import type { Refusal } from "../merge/typed-value";
import { fail, giveUp, invocation, replyToSite } from "./answer";
import { capacityOf } from "./capacity";
import { isNamedPrimary, leads } from "./heartbeat";
import { isJoining, joiningRefusal } from "./joining";
import type { Shell } from "./shell";
import { record, type Site, setTimer } from "./site";
import type { EngineInput, Request } from "./types";

type ClientInput = Extract<EngineInput, { type: "client" }>;

/** Opens a client's operation. A repeat of one that is still open is answered with it. */
export function openClient(shell: Shell, input: ClientInput): void {
  const { site } = shell;
  const { opId, session, op, deadlineMs, token = newSession } = input;
  if (site.requests.has(opId)) return;
  const requester = { kind: "client" } as const;
  const request: Request = {
    key: opId,
    opId,
    session,
    op,
    requester,
    token,
    mayHaveHappened: false,
    forwardedEpochs: null,
  };
  record(site, invocation(request));
  setTimer(site, `deadline:${opId}`, deadlineMs);
  admit(shell, request);
}

/** Opens an operation that another site forwarded; a repeat of a request gets the first one's answer. */
export function openForwarded(shell: Shell, from: SiteId, message: SiteMessageOf<"forward">): void {
  const { site } = shell;
  const { opId, session, op, request: number, hops, epoch, since, basis } = message;
  const requester = { kind: "site", site: from, request: number, hops } as const;
  const key = `${from}/${number}`;
  const answered = site.answered.get(key);
  if (answered !== undefined) {
    // A result from an earlier epoch may have been lost in the failover, so it is not repeated.
    if (answered.epoch === site.leadership.epoch) replyToSite(site, requester, opId, answered);
    return;
  }
  if (site.requests.has(key) || !canDeduplicate(site, epoch)) return;
  const token = { position: message.token, sinceWriteMs: null };
  const forwardedEpochs = { first: since, last: epoch };
  const request: Request = {
    key,
    opId,
    session,
    op,
    requester,
    token,
    mayHaveHappened: false,
    forwardedEpochs,
  };
  if (basis !== undefined) request.basis = basis;
  admit(shell, request);
}

/**
 * True if this incarnation would remember an earlier attempt: it leads that epoch, or was running in it, in this
 * generation, without leading. Other requests are dropped, to be retried or to time out.
 */
function canDeduplicate(site: Site, epoch: number): boolean {
  const { view, leadership } = site;
  if (view === null || epoch > leadership.epoch || epoch < site.generationSince) return false;
  if (isNamedPrimary(site) && epoch === leadership.epoch) return leads(site);
  return epoch > site.epochAtStart;
}

/** Times out a client request. */
export function onDeadline({ site }: Shell, opId: string): void {
  const request = site.requests.get(opId);
  if (request === undefined) return;
  giveUp(site, request, request.timeoutRefusal ?? { error: "TIMEOUT", why: "The request timed out." });
}

function admit(shell: Shell, request: Request): void {
  const { site } = shell;
  // A full work queue is reported as OVERLOADED, however many operations it holds.
  const capacity = capacityOf(site);
  const queueLength = capacity === undefined ? 0 : (capacity.opsPerSec * capacity.queueMs) / 1000;
  const full = site.requests.size >= limits.pendingOps + queueLength;
  site.requests.set(request.key, request);
  const refusal = full ? tooBusy : (refusalOf(request.op) ?? tooSlow(site));
  if (refusal === null) routeRequest(shell, request);
  else fail(site, request, refusal);
}

/** Hands an open request to the mode, if the site is serving. */
export function routeRequest(shell: Shell, request: Request): void {
  const refusal = notServing(shell, request.op);
  if (refusal === null) shell.mode.onRequest(request);
  else fail(shell.site, request, refusal);
}

const tooBusy: Refusal = {
  error: "TOO_BUSY",
  why: `More than ${limits.pendingOps} operations are already waiting here.`,
};

function tooSlow({ waitedMs, identity }: Site): Refusal | null {
  if (waitedMs <= limits.requestWaitMs) return null;
  return { error: "TOO_BUSY", why: `The device that runs ${cityOf(identity.site)} cannot keep up.` };
}

/** Why this site cannot serve the operation at the moment, or null. */
function notServing({ site, rebuild }: Shell, op: Operation): Refusal | null {
  if (site.view === null) {
    return { error: "NO_PRIMARY", why: "This site has not yet heard from the coordinator." };
  }
  if (rebuild !== null) {
    return { error: "REBUILDING", why: `This site is copying its data from ${cityOf(rebuild.source)}.` };
  }
  if (isJoining(site) && everySiteWrites(site.view.cluster.mode)) return joiningRefusal(site);
  if (site.view.phase === "draining" && op.f !== "get") {
    return { error: "DRAINING", why: "The cluster is being reconfigured: writes are paused for a moment." };
  }
  return null;
}

/** The bounds of one operation, checked here too because a scenario or another site may have made it. */
function refusalOf(op: Operation): Refusal | null {
  if (op.key.length > limits.keyChars) {
    return { error: "KEY_TOO_LONG", why: `Keys are at most ${limits.keyChars} characters.` };
  }
  if (!isWellFormedText(op)) {
    return { error: "BAD_OPERATION", why: "The text contains an incomplete character (a lone surrogate)." };
  }
  if (valuesOf(op).some((value) => jsonBytes(value) > limits.valueBytes))
    return { error: "VALUE_TOO_LARGE", why: "Values are at most 16 KB." };
  return null;
}

function valuesOf(op: Operation): readonly unknown[] {
  if (op.f === "cas") return [op.from, op.to];
  if (op.f === "insert") return [op.text];
  return "value" in op ? [op.value] : [];
}
