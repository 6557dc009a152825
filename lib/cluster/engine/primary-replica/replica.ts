import type { Heartbeat } from "../../../protocol/coordination/message";
import { cityOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { Position } from "../../../protocol/position";
import { stageOf } from "../../../protocol/quorum";
import type { LogEntry } from "../../../protocol/site/log-entry";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { finishJoining } from "../joining";
import { noteCopied, noteDiscarded } from "../journal";
import { retransmitForwarded } from "../log/forwarding";
import { endOf, flushTo, isContiguous } from "../log/log";
import { atEnd, fullSyncTimeoutMs, isMember, persist, send, whenDurable } from "../site";
import type { DiscardedWrite } from "../types";
import { applyFlushed, roomOf } from "./applying";
import { childrenOf, upstreamOf } from "./cascade";
import { resume, ship } from "./shipping";
import { bringsMore, discardedWrite, entriesBeyond, installLog } from "./snapshot";
import { noUpstream, type PrimaryReplica } from "./state";
import { agrees, appendWithHistory, authorAt } from "./tenures";

/** Resets replication after a change of primary or upstream. */
export function beginFollowing(writer: PrimaryReplica): void {
  const { mono } = writer.site.now;
  writer.upstream = { ...noUpstream, site: upstreamOf(writer), sinceMono: mono };
  writer.detachment = null;
  writer.replicas.clear();
  askToFollow(writer);
}

/** Asks the upstream to stream from the end of this log. */
export function askToFollow(writer: PrimaryReplica): void {
  const { site, log, upstream } = writer;
  const from = upstreamOf(writer);
  if (from === null || site.view === null || !isMember(site)) return;
  upstream.followRequestedMono = site.now.mono;
  const { generation } = site;
  const fields = {
    epoch: site.leadership.epoch,
    generation,
    position: endOf(log),
    history: [...site.history],
  };
  send(site, from, { type: "follow", ...fields }, "replication");
}

/** Repeats the follow request after 1.5 heartbeats of silence, or retries a pending full sync. */
export function tickFollowing(writer: PrimaryReplica): void {
  const { site, upstream, detachment } = writer;
  if (site.view === null) return;
  if (detachment?.kind === "copying") {
    requestFullSync(writer, detachment.from, site.generation);
    return;
  }
  const lastMono = Math.max(
    upstream.lastContactMono ?? Number.NEGATIVE_INFINITY,
    upstream.followRequestedMono,
  );
  if (site.now.mono - lastMono >= 1.5 * site.view.cluster.detector.heartbeatMs) askToFollow(writer);
}

/** Appends entries that extend this log. On a gap or mismatch, requests the stream again. */
export function onAppend(writer: PrimaryReplica, from: SiteId, message: SiteMessageOf<"append">): void {
  const { site, log, upstream } = writer;
  const { prev, prevBy, entries, end } = message;
  if (from !== upstreamOf(writer) || !isContiguous(prev, entries, message.epoch)) return;
  if (writer.detachment?.kind === "copying") return;
  if (upstream.lastContactMono === null) retransmitForwarded(writer);
  upstream.lastContactMono = site.now.mono;
  upstream.reach = farther(upstream.reach, end);
  upstream.end = farther(upstream.end, message.primaryEnd ?? end);
  upstream.firstEnd ??= upstream.end;
  if (prev.lsn >= log.base.lsn && !agrees(site, log, prev, prevBy)) {
    followSoon(writer);
    return;
  }
  const kept = entries.filter(({ lsn }) => lsn > log.base.lsn);
  if (kept.some((entry) => entry.lsn <= endOf(log).lsn && !agrees(site, log, entry, entry.by))) {
    followSoon(writer);
    return;
  }
  const fresh = kept.filter(({ lsn }) => lsn > endOf(log).lsn).slice(0, roomOf(writer));
  appendAndPersist(writer, fresh);
  if (fresh.length > 0 && stageOf(site.view?.cluster) === "received") atEnd(site, writer.acknowledgeUpstream);
  if (endOf(log).lsn > upstream.reach.lsn) {
    followSoon(writer);
    return;
  }
  shipDownstream(writer);
  const position = endOf(log);
  const isComplete = position.lsn >= upstream.firstEnd.lsn;
  whenDurable(site, () => {
    if (flushTo(log, position)) applyFlushed(writer);
    if (isComplete) finishJoining(site);
    atEnd(site, writer.acknowledgeUpstream);
  });
}

/** Installs the upstream's snapshot. Returns false if it was ignored. */
export function onCopy(writer: PrimaryReplica, from: SiteId, message: SiteMessageOf<"copy">): boolean {
  const { site, log } = writer;
  const isAwaited = writer.detachment?.kind === "copying";
  if (from !== upstreamOf(writer) || !(isAwaited || bringsMore(site, log, message.copy))) return false;
  noteDiscarded(site, lostWrites(writer, entriesBeyond(site, log, message.copy)));
  installLog(site, log, message.copy);
  noteCopied(site, from, message.copy);
  writer.detachment = null;
  return true;
}

/** Requests a full sync, unless one may still be in flight. */
export function requestFullSync({ site, upstream }: PrimaryReplica, from: SiteId, generation: number): void {
  const { mono } = site.now;
  if (mono - upstream.fullSyncRequestedMono < fullSyncTimeoutMs(site)) return;
  upstream.fullSyncRequestedMono = mono;
  send(site, from, { type: "copy-request", generation }, "stream");
}

/** Writes of this log that the surviving history does not have, as the student is shown them. */
export function lostWrites(writer: PrimaryReplica, entries: readonly LogEntry[]): readonly DiscardedWrite[] {
  const { site, log } = writer;
  const { primary } = site.leadership;
  const why =
    primary === null || primary === site.identity.site
      ? "It is not in the new primary's log."
      : `${cityOf(primary)} became primary in epoch ${site.leadership.epoch} without it.`;
  return entries.map((entry) =>
    discardedWrite(entry, log.logged.get(entry.opId)?.acknowledged ?? false, why),
  );
}

/** Everything appended so far becomes flushed and visible once it is on disk. */
export function applyWhenDurable(writer: PrimaryReplica): void {
  const position = endOf(writer.log);
  whenDurable(writer.site, () => {
    if (flushTo(writer.log, position)) applyFlushed(writer);
  });
}

/** Stream health for the coordinator. Streams send at least once per heartbeat, so two missed mean broken. */
export function upstreamHealth(writer: PrimaryReplica): Heartbeat["upstream"] {
  const { site, upstream } = writer;
  const from = upstreamOf(writer);
  if (from === null || site.view === null) return null;
  const quietMs = site.now.mono - (upstream.lastContactMono ?? Number.NEGATIVE_INFINITY);
  return { site: from, ok: quietMs < 2 * site.view.cluster.detector.heartbeatMs };
}

/** Reports the received, flushed and applied positions. */
export function acknowledgeUpstream(writer: PrimaryReplica): void {
  const { site, log } = writer;
  const to = upstreamOf(writer);
  if (to === null || site.view === null) return;
  const { generation, leadership } = site;
  send(
    site,
    to,
    {
      type: "ack",
      epoch: leadership.epoch,
      generation,
      received: endOf(log),
      receivedBy: authorAt(site.history, endOf(log).lsn),
      flushed: log.flushed,
      flushedBy: authorAt(site.history, log.flushed.lsn),
      appliedLsn: log.appliedLsn,
    },
    "replication",
  );
}

function appendAndPersist({ site, log }: PrimaryReplica, fresh: readonly LogEntry[]): void {
  if (fresh.length === 0) return;
  for (const entry of fresh) appendWithHistory(site, log, entry);
  persist(
    site,
    fresh.map((entry) => ({ type: "entry", entry }) as const),
  );
}

/** Cascades entries downstream without waiting for the local disk. */
function shipDownstream(writer: PrimaryReplica): void {
  const { site, upstream } = writer;
  if (upstream.joined) ship(writer);
  else {
    upstream.joined = true;
    for (const child of childrenOf(site)) resume(writer, child);
  }
}

function farther(a: Position | null, b: Position): Position {
  return a === null || b.lsn > a.lsn ? b : a;
}

/** Rate-limited, so that a reordered burst counts as one gap. */
function followSoon(writer: PrimaryReplica): void {
  const { site, upstream } = writer;
  if (site.now.mono - upstream.followRequestedMono >= followAgainMs) askToFollow(writer);
}

const followAgainMs = 50;
