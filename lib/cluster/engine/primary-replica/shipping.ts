import { shippingBatchMs } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import { origin, type Position } from "../../../protocol/position";
import type { LogEntry } from "../../../protocol/site/log-entry";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { isNamedPrimary } from "../heartbeat";
import { endOf, entriesFrom, positionAt } from "../log/log";
import { backlogBatchMs, batch, beginCopy, firstWaitMs, hasRoom, timesOut } from "../log/window";
import { send, setTimer } from "../site";
import { canShip, childrenOf, historyFor, isOnlyAhead } from "./cascade";
import { logCopy } from "./snapshot";
import type { PrimaryReplica, Progress } from "./state";
import { readyLsn, shippableLsn } from "./tail";
import { agrees, authorAt, forkOf, lineageOf } from "./tenures";

/** Lower bound of the RTT-based retransmission timeout. */
const minWaitMs = 100;

/** Sends every replica what it lacks, as far as its window and the current batch allow. */
export function ship(writer: PrimaryReplica): void {
  const { site, tail } = writer;
  if (tail.batchedLsn !== null) return;
  for (const peer of childrenOf(site)) shipTo(writer, peer, progressOf(writer, peer));
  const batchMs =
    site.view !== null && isNamedPrimary(site)
      ? Math.max(shippingBatchMs(site.view), backlogBatchMs(site))
      : 0;
  if (batchMs === 0) return;
  tail.batchedLsn = readyLsn(writer);
  setTimer(site, "ship", batchMs);
}

/** Ships the entries that have waited. If there are none, the next write goes out at once. */
export function shipBatch(writer: PrimaryReplica): void {
  const { batchedLsn } = writer.tail;
  writer.tail.batchedLsn = null;
  if (batchedLsn !== null && batchedLsn !== readyLsn(writer) && canShip(writer)) ship(writer);
}

/** When a link comes up, retransmits, or sends an empty append that reveals any gap. */
export function resume(writer: PrimaryReplica, peer: SiteId): void {
  const progress = progressOf(writer, peer);
  progress.waitMs = waitOf(progress);
  if (isUnanswered(progress)) retransmit(writer, peer, progress);
  else append(writer, peer, progress, []);
}

/** Answers a follow request by streaming, reporting divergence or sending a snapshot. */
export function onFollow(writer: PrimaryReplica, from: SiteId, message: SiteMessageOf<"follow">): void {
  const { site, log } = writer;
  const { position, history, generation } = message;
  const progress = progressOf(writer, from);
  progress.lastContactMono = site.now.mono;
  progress.matched = false;
  progress.probe = null;
  const fork = forkOf(lineageOf(site, log), { history, end: position });
  progress.streaming &&= fork.lsn === position.lsn;
  // A compacted fork forces a full sync, even under `rejoin: follow`.
  if (fork.lsn < log.base.lsn) {
    sendSnapshot(writer, from, progress);
    return;
  }
  if (fork.lsn < position.lsn) {
    if (isOnlyAhead(writer, fork, history)) return;
    const fields = { epoch: site.leadership.epoch, generation, fork, history: historyFor(writer, fork) };
    send(site, from, { type: "diverged", ...fields }, "replication");
    return;
  }
  progress.matched = true;
  progress.next = position.lsn + 1;
  progress.heldLsn = position.lsn;
  progress.streaming &&= isCaughtUp(writer, position);
  // A replica that lost its disk has less than it once acknowledged.
  if (progress.acked.lsn > position.lsn) progress.acked = position;
  if (progress.received.lsn > position.lsn) progress.received = position;
  progress.appliedLsn = Math.min(progress.appliedLsn, position.lsn);
  progress.waitMs = waitOf(progress);
  if (progress.next > shippableLsn(writer)) append(writer, from, progress, []);
  else shipTo(writer, from, progress);
}

/** Records a replica's progress, if its flushed position is in this log. */
export function onAck(writer: PrimaryReplica, from: SiteId, message: SiteMessageOf<"ack">): void {
  const { site, log } = writer;
  const { flushed, flushedBy, received, receivedBy } = message;
  const progress = progressOf(writer, from);
  if (!agrees(site, log, flushed, flushedBy)) return;
  progress.lastContactMono = site.now.mono;
  const has = agrees(site, log, received, receivedBy) ? received : flushed;
  if (has.lsn > progress.received.lsn) progress.received = has;
  progress.appliedLsn = Math.max(progress.appliedLsn, Math.min(message.appliedLsn, flushed.lsn));
  if (!progress.matched) {
    progress.matched = true;
    progress.next = flushed.lsn + 1;
  }
  if (flushed.lsn < progress.acked.lsn) return;
  if (flushed.lsn > progress.acked.lsn) progress.waitMs = waitOf(progress);
  progress.acked = flushed;
  progress.next = Math.max(progress.next, flushed.lsn + 1);
  if (progress.probe !== null && flushed.lsn >= progress.probe.lsn) {
    const sample = site.now.mono - progress.probe.mono;
    progress.rttMs = progress.rttMs === null ? sample : (7 * progress.rttMs + sample) / 8;
    progress.probe = null;
  }
  progress.streaming ||= isCaughtUp(writer, flushed);
  shipTo(writer, from, progress);
}

/** Retransmits timed-out entries and sends keepalives. */
export function resendEntries(writer: PrimaryReplica): void {
  const { now, view } = writer.site;
  if (view === null) return;
  const { heartbeatMs } = view.cluster.detector;
  for (const peer of childrenOf(writer.site)) {
    const progress = progressOf(writer, peer);
    if (isUnanswered(progress) && timesOut(progress, progress.shippedMono, writer.site))
      retransmit(writer, peer, progress);
    else if (now.mono - progress.sentMono >= heartbeatMs) append(writer, peer, progress, []);
  }
}

function isUnanswered({ matched, next, acked }: Progress): boolean {
  return matched && next - 1 > acked.lsn;
}

function retransmit(writer: PrimaryReplica, peer: SiteId, progress: Progress): void {
  progress.next = arrivedLsn(progress) + 1;
  progress.probe = null;
  if (progress.next > shippableLsn(writer)) append(writer, peer, progress, []);
  else shipTo(writer, peer, progress);
}

/** The last LSN known to have reached the replica. */
function arrivedLsn({ acked, heldLsn }: Progress): number {
  return Math.max(acked.lsn, heldLsn);
}

/** True if the replica is within one message of the end of the log. */
function isCaughtUp({ log }: PrimaryReplica, { lsn }: Position): boolean {
  return endOf(log).lsn - lsn <= limits.entriesPerMessage;
}

function shipTo(writer: PrimaryReplica, peer: SiteId, progress: Progress): void {
  const { site, log } = writer;
  if (!progress.matched) return;
  const last = shippableLsn(writer);
  while (progress.next <= last && hasRoom(progress, arrivedLsn(progress))) {
    const count = Math.min(limits.entriesPerMessage, last - progress.next + 1);
    const entries = batch(entriesFrom(log, progress.next, count));
    append(writer, peer, progress, entries);
    progress.probe ??= { lsn: progress.next - 1, mono: site.now.mono };
  }
}

function append(
  writer: PrimaryReplica,
  peer: SiteId,
  progress: Progress,
  entries: readonly LogEntry[],
): void {
  const { site, log } = writer;
  const end = endOf(log);
  // Probe an unmatched replica at the end of this log. An older, shared entry would hide its divergent tail for ever.
  const prev = (progress.matched ? positionAt(log, progress.next - 1) : null) ?? end;
  const { generation } = site;
  const prevBy = authorAt(site.history, prev.lsn);
  const { upstream } = writer;
  const { epoch } = site.leadership;
  const message = { type: "append", epoch, generation, prev, prevBy, end, entries: entries.slice() } as const;
  const primaryEnd = isNamedPrimary(site) ? null : upstream.end;
  send(site, peer, primaryEnd === null ? message : { ...message, primaryEnd }, "replication");
  progress.sentMono = site.now.mono;
  if (entries.length > 0) progress.shippedMono = site.now.mono;
  progress.next = prev.lsn + entries.length + 1;
}

function sendSnapshot({ site, log }: PrimaryReplica, peer: SiteId, progress: Progress): void {
  const { generation } = site;
  if (!beginCopy(progress, site)) return;
  send(
    site,
    peer,
    { type: "copy", epoch: site.leadership.epoch, generation, copy: logCopy(site, log) },
    "stream",
  );
}

function progressOf({ site, log, replicas }: PrimaryReplica, peer: SiteId): Progress {
  const known = replicas.get(peer);
  if (known !== undefined) return known;
  const fresh: Progress = {
    matched: false,
    next: endOf(log).lsn + 1,
    acked: origin,
    heldLsn: 0,
    received: origin,
    appliedLsn: 0,
    streaming: false,
    lastContactMono: Number.NEGATIVE_INFINITY,
    sentMono: site.now.mono,
    shippedMono: site.now.mono,
    probe: null,
    rttMs: null,
    waitMs: firstWaitMs,
    copySentMono: null,
  };
  replicas.set(peer, fresh);
  return fresh;
}

function waitOf({ rttMs }: Progress): number {
  return rttMs === null ? firstWaitMs : Math.max(minWaitMs, 2 * rttMs + minWaitMs / 2);
}
