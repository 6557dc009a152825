import { cityOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { SiteMessageOf } from "../../../protocol/site/message";
import type { Refusal } from "../../merge/typed-value";
import { fail, finish, isOpen, leaveUnknown } from "../answer";
import { type Site, send } from "../site";
import type { Request } from "../types";
import { firstWaitMs } from "./window";

/** A request forwarded to the primary of `epoch`, or queued until there is one (epoch 0). */
export type Forwarded = {
  readonly request: Request;
  readonly to: SiteId;
  readonly epoch: number;
  readonly firstMono: number;
  lastMono: number;
  waitMs: number;
};

/** Forwarding state, shared by the primary-replica and consensus modes. */
export type Forwarder = {
  readonly site: Site;
  readonly forwarded: Map<number, Forwarded>;
  /** The site being followed, since when, and the last contact with it. */
  readonly upstream: {
    readonly site: SiteId | null;
    readonly sinceMono: number;
    lastContactMono: number | null;
  };
};

/**
 * Forwards a request to the primary, or refuses it as `writeAt` requires. `instead` is the refusal to use if the
 * primary is unreachable.
 */
export function forwardOrRefuse(writer: Forwarder, request: Request, instead: Refusal | null): void {
  const { site } = writer;
  const { requester, op } = request;
  const { primary, reason } = site.leadership;
  if (primary === null) {
    const why = `No site is primary at the moment. ${reason}`;
    fail(site, request, instead ?? { error: "NO_PRIMARY", why });
    return;
  }
  const writeAt = site.view?.cluster.writeAt ?? "forward";
  if ((op.f !== "get" && writeAt !== "forward") || (requester.kind === "site" && requester.hops >= 2)) {
    const why = `${cityOf(site.identity.site)} is a replica. Send writes to the primary, ${cityOf(primary)}.`;
    refuse(site, request, { error: "NOT_PRIMARY", why }, writeAt === "redirect" ? primary : null);
    return;
  }
  if (site.linkUp.get(primary) === false) {
    const why = `${cityOf(site.identity.site)} cannot reach the primary, ${cityOf(primary)}.`;
    fail(site, request, instead ?? { error: "UNREACHABLE", why });
    return;
  }
  if (instead !== null && isSilent(writer, primary)) fail(site, request, instead);
  else forward(writer, request, primary);
}

/** A busy primary is sent one request at a time, since even rejecting costs it. That limit then grows by one this often. */
const widenEveryMs = 3_000;

/** Passes an operation on to the primary. A repeat keeps its number, so it is carried out once. */
export function forward(writer: Forwarder, request: Request, to: SiteId): void {
  const { site, forwarded } = writer;
  const { busyPrimary, now } = site;
  if (busyPrimary?.site === to && forwarded.size > Math.floor((now.mono - busyPrimary.mono) / widenEveryMs)) {
    fail(site, request, { error: "TOO_BUSY", why: `${cityOf(to)} cannot keep up with its requests.` });
    return;
  }
  request.mayHaveHappened = true;
  startAttempt(writer, request, to, now.mono);
}

/** Queues a request for the next primary. */
export function queueForPrimary({ site, forwarded, upstream }: Forwarder, request: Request): void {
  // The client cannot tell that it was never sent.
  request.mayHaveHappened = true;
  site.lastRequest += 1;
  const { mono } = site.now;
  const to = upstream.site ?? site.identity.site;
  forwarded.set(site.lastRequest, { request, to, epoch: 0, firstMono: mono, lastMono: mono, waitMs: 0 });
}

/** Completes a forwarded request, through `deliver` if given. */
export function onForwardReply(
  { site, forwarded }: Forwarder,
  from: SiteId,
  { request: number, opId, outcome }: SiteMessageOf<"forward-reply">,
  deliver = (request: Request) => finish(site, request, outcome),
): void {
  if (outcome.status !== "ok" && outcome.error === "TOO_BUSY")
    site.busyPrimary = { site: from, mono: site.now.mono };
  const pending = forwarded.get(number);
  if (pending === undefined || pending.to !== from || pending.request.opId !== opId) return;
  forwarded.delete(number);
  deliver(pending.request);
}

/** Retransmits with exponential backoff until the client's deadline, or for two timeouts if another site sent it. */
export function resendForwarded(writer: Forwarder): void {
  const { site, forwarded } = writer;
  const { mono } = site.now;
  const maxWaitMs = 2 * (site.view?.cluster.detector.timeoutMs ?? 0);
  for (const [number, pending] of forwarded) {
    if (pending.request.requester.kind === "site" && mono - pending.firstMono > maxWaitMs) {
      leaveUnknown(site, pending.request, { error: "TIMEOUT", why: "The primary did not answer in time." });
    }
    if (!isOpen(site, pending.request)) forwarded.delete(number);
    else if (isSent(site, pending) && mono - pending.lastMono >= pending.waitMs) {
      pending.waitMs *= 2;
      transmit(writer, number, pending);
    }
  }
}

/**
 * Resends unanswered client requests to a new primary under new numbers. Its log deduplicates any that survived.
 * Other sites retry their own requests.
 */
export function forwardAgain(writer: Forwarder, to: SiteId): void {
  for (const { request, firstMono } of takeUnanswered(writer)) startAttempt(writer, request, to, firstMono);
}

/** Retransmits on first contact with a new primary, which dropped requests that arrived before it took over. */
export function retransmitForwarded(writer: Forwarder): void {
  for (const [number, pending] of writer.forwarded) {
    if (isSent(writer.site, pending)) transmit(writer, number, pending);
  }
}

/** True if the request went to this epoch's primary. One that is only queued has epoch 0, which has none. */
function isSent({ leadership }: Site, { epoch }: Forwarded): boolean {
  return epoch > 0 && epoch === leadership.epoch;
}

/** Removes and returns open client requests that were forwarded in an earlier epoch. */
export function takeUnanswered({ site, forwarded }: Forwarder): readonly Forwarded[] {
  const { epoch } = site.leadership;
  const taken = [...forwarded].filter(
    ([, pending]) =>
      pending.epoch < epoch && pending.request.requester.kind === "client" && isOpen(site, pending.request),
  );
  for (const [number] of taken) forwarded.delete(number);
  return taken.map(([, pending]) => pending);
}

/** Records that the request went to this epoch's primary. */
export function recordAttempt({ site }: Forwarder, request: Request): void {
  const { epoch } = site.leadership;
  request.forwardedEpochs = { first: request.forwardedEpochs?.first ?? epoch, last: epoch };
}

function startAttempt(writer: Forwarder, request: Request, to: SiteId, firstMono: number): void {
  const { site } = writer;
  const { epoch } = site.leadership;
  recordAttempt(writer, request);
  site.lastRequest += 1;
  const pending: Forwarded = { request, to, epoch, firstMono, lastMono: 0, waitMs: firstWaitMs };
  writer.forwarded.set(site.lastRequest, pending);
  transmit(writer, site.lastRequest, pending);
}

function transmit({ site }: Forwarder, number: number, pending: Forwarded): void {
  const { request, to, epoch } = pending;
  const { opId, session, op, requester, forwardedEpochs, token, basis } = request;
  pending.lastMono = site.now.mono;
  const hops = requester.kind === "client" ? 1 : requester.hops + 1;
  const since = forwardedEpochs?.first ?? epoch;
  const { position } = token;
  const message = {
    type: "forward",
    epoch,
    since,
    request: number,
    opId,
    session,
    op,
    hops,
    token: position,
  } as const;
  send(site, to, basis === undefined ? message : { ...message, basis }, "stream");
}

/** True if the primary is the direct upstream and has been silent for a full timeout. */
function isSilent({ site, upstream }: Forwarder, primary: SiteId): boolean {
  if (upstream.site !== primary) return false;
  const quietMs = site.now.mono - (upstream.lastContactMono ?? upstream.sinceMono);
  return quietMs >= (site.view?.cluster.detector.timeoutMs ?? 0);
}

/** `redirectTo` names the site the client should try instead. */
function refuse(site: Site, request: Request, { error, why }: Refusal, redirectTo: SiteId | null): void {
  const served = { servedBy: site.identity.site, epoch: site.leadership.epoch };
  const redirect = redirectTo === null ? {} : { redirectTo };
  finish(site, request, { status: "fail", error, why, value: null, ...served, ...redirect });
}
