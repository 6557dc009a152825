import { unreachable } from "../../../kernel/assert";
import type { Cluster } from "../../../protocol/cluster";
import { cityOf, describeLogPosition, formatCount, seconds } from "../../../protocol/format";
import type { Position } from "../../../protocol/position";
import type { Refusal } from "../../merge/typed-value";
import { fail, isOpen, succeed } from "../answer";
import { takeTurn } from "../capacity";
import { isNamedPrimary, mayAct } from "../heartbeat";
import { isJoining, joiningRefusal } from "../joining";
import { forwardOrRefuse } from "../log/forwarding";
import { readKey, versionOf } from "../log/keys";
import { appliedPositionOf } from "../log/log";
import { isMember } from "../site";
import type { Request } from "../types";
import { whyDetached, whyNotActing } from "./accepting";
import type { PrimaryReplica } from "./state";
import { tenureAt } from "./tenures";

/** Where a read is served. `later` means here, once more of the log is applied. */
type ReadRoute =
  | { readonly by: "here" | "later" }
  /** `else` overrides the refusal if the primary is unreachable. */
  | { readonly by: "primary"; readonly else: Refusal | null }
  | { readonly by: "nobody"; readonly why: Refusal };

const here: ReadRoute = { by: "here" };
const later: ReadRoute = { by: "later" };
const primary: ReadRoute = { by: "primary", else: null };

/** Routes a read according to `readFrom`. `sinceMono` is when it started waiting. */
export function routeRead(writer: PrimaryReplica, request: Request, sinceMono = writer.site.now.mono): void {
  const verdict = readRouteOf(writer, request, writer.site.now.mono - sinceMono);
  switch (verdict.by) {
    case "here":
      if (takeTurn(writer.site, request)) read(writer, request);
      return;
    case "later":
      writer.pendingReads.push({ request, sinceMono });
      return;
    case "primary":
      forwardOrRefuse(writer, request, verdict.else);
      return;
    case "nobody":
      fail(writer.site, request, verdict.why);
      return;
    default:
      unreachable(verdict);
  }
}

/** Re-routes waiting reads after an apply, a view change or a tick. */
export function wakeReads(writer: PrimaryReplica): void {
  const { pendingReads } = writer;
  if (pendingReads.length === 0) return;
  writer.pendingReads = [];
  for (const { request, sinceMono } of pendingReads) {
    if (isOpen(writer.site, request)) routeRead(writer, request, sinceMono);
  }
}

/** Apply lag in entries, or null if unknown. */
function knownLag({ log, upstream }: PrimaryReplica): number | null {
  return upstream.end === null ? null : Math.max(0, upstream.end.lsn - log.appliedLsn);
}

function read({ site, log }: PrimaryReplica, request: Request): void {
  const { key } = request.op;
  const version = versionOf(log.appliedKeys, key);
  succeed(site, request, readKey(log.appliedKeys, key), version, appliedPositionOf(log));
}

function readRouteOf(writer: PrimaryReplica, request: Request, waitedMs: number): ReadRoute {
  const { site } = writer;
  const cluster = site.view?.cluster;
  // A site outside the view's members holds nothing, so it serves nothing.
  if (cluster === undefined || !isMember(site)) return primary;
  if (isJoining(site)) {
    const isOwn = cluster.readFrom === "local" || isNamedPrimary(site);
    return isOwn ? { by: "nobody", why: joiningRefusal(site) } : primary;
  }
  if (isNamedPrimary(site)) {
    // A cold standby is unreadable until it is restored.
    if (site.preparing !== null && cluster.standby === "cold") {
      return { by: "nobody", why: { error: "REBUILDING", why: site.preparing } };
    }
    return atPrimary(writer, request, cluster);
  }
  // Forwarded reads are meant for the primary.
  if (request.requester.kind === "site") return primary;
  const why = whyDetached(writer) ?? whyUnreadable(writer, cluster);
  if (why === null) return atReplica(writer, request, cluster, waitedMs);
  return cluster.readFrom === "local" ? { by: "nobody", why } : primary;
}

function atReplica(
  writer: PrimaryReplica,
  { token }: Request,
  cluster: Cluster,
  waitedMs: number,
): ReadRoute {
  const { readFrom, detector } = cluster;
  if (readFrom === "local") return here;
  if (readFrom === "primary") return primary;
  if (readFrom === "token") {
    if (isApplied(writer, token.position)) return here;
    if (waitedMs < detector.heartbeatMs) return later;
    return { by: "primary", else: whyBehindToken(writer, token.position) };
  }
  if ("pinMs" in readFrom) return isPinned(readFrom.pinMs, token.sinceWriteMs) ? primary : here;
  const lag = knownLag(writer);
  if (lag !== null && lag <= readFrom.maxLagOps) return here;
  return { by: "primary", else: whyBehind(writer, lag, readFrom.maxLagOps) };
}

function atPrimary(writer: PrimaryReplica, { token, requester }: Request, { readFrom }: Cluster): ReadRoute {
  const { site } = writer;
  if (readFrom === "local") return here;
  if (readFrom === "token") {
    if (isApplied(writer, token.position)) return here;
    if (isInHistory(writer, token.position)) return later;
    if (mayAct(site)) return { by: "nobody", why: whyLost(writer, token.position) };
  } else if (typeof readFrom === "object" && "pinMs" in readFrom && requester.kind === "client") {
    if (!isPinned(readFrom.pinMs, token.sinceWriteMs)) return here;
  }
  return mayAct(site) ? here : { by: "nobody", why: { error: "NO_LEASE", why: whyNotActing(site) } };
}

function isPinned(pinMs: number, sinceWriteMs: number | null): boolean {
  return sinceWriteMs !== null && sinceWriteMs < pinMs;
}

/** True if the position is in this history and applied. */
function isApplied(writer: PrimaryReplica, position: Position | null): boolean {
  return position === null || (position.lsn <= writer.log.appliedLsn && isInHistory(writer, position));
}

/**
 * True if this log contains, or will contain, the position. Logs that share an `(epoch, lsn)` match up to it;
 * positions older than the retained history are assumed shared.
 */
function isInHistory({ site }: PrimaryReplica, position: Position | null): boolean {
  if (position === null || position.lsn === 0) return true;
  const tenure = tenureAt(site.history, position.lsn);
  if (tenure === null) return site.history.length > 0;
  return tenure.epoch === position.epoch;
}

/** Only a hot standby serves reads. */
function whyUnreadable({ site }: PrimaryReplica, { standby }: Cluster): Refusal | null {
  if (standby === "hot") return null;
  const why = `${cityOf(site.identity.site)} is a ${standby} standby, so it does not serve reads.`;
  return { error: "NOT_PRIMARY", why };
}

function whyBehindToken({ site }: PrimaryReplica, position: Position | null): Refusal {
  const place = position === null ? "this session's last read or write" : describeLogPosition(position);
  const waited = seconds(site.view?.cluster.detector.heartbeatMs ?? 0);
  const why = `${cityOf(site.identity.site)} did not catch up with ${place} within ${waited}.`;
  return { error: "STALE", why };
}

function whyBehind({ site }: PrimaryReplica, lag: number | null, maxLag: number): Refusal {
  const me = cityOf(site.identity.site);
  const behind =
    lag === null
      ? `${me} does not know how far it is behind`
      : `${me} is ${formatCount(lag, "write")} behind`;
  return { error: "STALE", why: `${behind}. The limit for reads is ${maxLag}.` };
}

function whyLost({ site, log }: PrimaryReplica, position: Position | null): Refusal {
  const place = position === null ? "it" : describeLogPosition(position);
  const now = `${cityOf(site.identity.site)} now has ${describeLogPosition(appliedPositionOf(log))}.`;
  return {
    error: "SESSION_LOST",
    why: `This session had seen ${place}, which was lost in a failover. ${now}`,
  };
}
