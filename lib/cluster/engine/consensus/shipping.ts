import { shippingBatchMs } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { ConsensusEntry } from "../../../protocol/site/consensus";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { endOf, entriesFrom, positionAt } from "../log/log";
import { backlogBatchMs, batch, beginCopy, firstWaitMs, hasRoom, timesOut } from "../log/window";
import { send, setTimer } from "../site";
import { admissionOf, trackJoin } from "./admission";
import { isCertifying } from "./certifying";
import { commit } from "./leader";
import { servePendingReads } from "./reading";
import {
  type Consensus,
  isBlockedByDisk,
  lastNotAfter,
  majorityOf,
  type PrimaryStage,
  type Progress,
  reachedByMajority,
  shownCopy,
} from "./state";

/** Rounds that may be unanswered at once before the oldest is forgotten. */
const openRounds = 64;

/** Starts a heartbeat round. A reply proves that its sender still accepted this leader after the round began. */
export function startRound(state: Consensus): void {
  const { stage, site } = state;
  if (stage.kind !== "primary") return;
  stage.round += 1;
  stage.sentMono.set(stage.round, site.now.mono);
  stage.sentMono.delete(stage.round - openRounds);
  // A sole voter is its own majority.
  if (majorityOf(state) === 1) countRounds(state, stage);
  for (const [peer, progress] of stage.progress) {
    const sent = shipTo(state, stage, peer, progress);
    if (!sent) append(state, stage, peer, progress, []);
  }
}

/** Ships now or, if the leader is behind, at the end of a batch. */
export function shipSoon(state: Consensus): void {
  const { stage, site } = state;
  if (stage.kind !== "primary" || stage.isBatching) return;
  const batchMs = backlogBatchMs(site);
  stage.isBatching = batchMs > 0;
  if (stage.isBatching) setTimer(site, "ship", batchMs);
  else ship(state, stage);
}

export function shipBatch(state: Consensus): void {
  const { stage } = state;
  if (stage.kind !== "primary" || !stage.isBatching) return;
  stage.isBatching = false;
  ship(state, stage);
}

/** Sends each follower its missing entries, within its window, and the commit index. */
function ship(state: Consensus, stage: PrimaryStage): void {
  for (const [peer, progress] of stage.progress) {
    if (!waitsForTick(state, progress)) update(state, stage, peer, progress);
  }
}

function update(state: Consensus, leader: PrimaryStage, peer: SiteId, progress: Progress): void {
  if (progress.matched && !shipTo(state, leader, peer, progress)) append(state, leader, peer, progress, []);
}

/**
 * In a large pod, four messages for each write and learner would swamp the Wi-Fi. No acknowledgement waits for a
 * learner, except under certification.
 */
function waitsForTick(state: Consensus, { votes }: Progress): boolean {
  const { view } = state.site;
  return !votes && view !== null && shippingBatchMs(view) > 0 && !isCertifying(state);
}

/** Retransmits at once when a link comes up. */
export function resume(state: Consensus, leader: PrimaryStage, peer: SiteId): void {
  const progress = leader.progress.get(peer);
  if (progress !== undefined) retransmit(state, leader, peer, progress);
}

/** Retransmits timed-out appends, sends due heartbeats and updates a large pod's learners. */
export function tickShipping(state: Consensus, leader: PrimaryStage): void {
  const { site } = state;
  const lastMono = leader.sentMono.get(leader.round) ?? leader.quorum.sentMono;
  const quietMs = site.now.mono - lastMono;
  const isDue = quietMs >= (site.view?.cluster.detector.heartbeatMs ?? 0);
  const isWaitedFor = leader.pendingReads.some(({ round }) => round > leader.quorum.round);
  if (isDue || (isWaitedFor && quietMs >= firstWaitMs)) startRound(state);
  for (const [peer, progress] of leader.progress) {
    const isOpen = !progress.matched || progress.next - 1 > progress.acked;
    if (isOpen && timesOut(progress, progress.sentMono, site)) retransmit(state, leader, peer, progress);
    const isBehind = progress.next <= endOf(state.log).lsn || progress.sentCommitted < state.committed;
    if (isBehind && waitsForTick(state, progress)) update(state, leader, peer, progress);
  }
}

/** Handles an AppendEntries reply. A majority of replies confirms leadership; a majority of durable logs commits. */
export function onEntriesReply(
  state: Consensus,
  leader: PrimaryStage,
  from: SiteId,
  reply: SiteMessageOf<"entries-reply">,
): void {
  const { round, agrees, position } = reply;
  const progress = leader.progress.get(from);
  if (progress === undefined || round > leader.round) return;
  trackJoin(state, progress, reply);
  if (round > progress.round) {
    progress.round = round;
    countRounds(state, leader);
  }
  if (agrees) {
    const hasAdvanced = position.lsn > progress.acked;
    if (hasAdvanced || !progress.matched) progress.waitMs = firstWaitMs;
    progress.acked = Math.max(progress.acked, position.lsn);
    progress.next = progress.matched ? Math.max(progress.next, position.lsn + 1) : position.lsn + 1;
    progress.matched = true;
    if (hasAdvanced) commit(state, leader);
    if (!leader.isBatching && !waitsForTick(state, progress)) shipTo(state, leader, from, progress);
    return;
  }
  // Return to probing, even if the rejection is stale or comes from a disk that has since been lost.
  const { base } = state.log;
  const at = lastNotAfter(state.log, position);
  const isBelow = position.lsn < base.lsn || at.epoch > position.epoch;
  progress.matched = false;
  progress.acked = Math.min(progress.acked, position.lsn);
  progress.next = isBelow ? base.lsn : at.lsn + 1;
  retransmit(state, leader, from, progress);
}

function countRounds(state: Consensus, leader: PrimaryStage): void {
  const round = reachedByMajority(state, leader.round, leader, (replica) => replica.round);
  if (round <= leader.quorum.round) return;
  const sentMono = leader.sentMono.get(round) ?? leader.quorum.sentMono;
  leader.quorum = { round, sentMono };
  for (const n of leader.sentMono.keys()) if (n < round) leader.sentMono.delete(n);
  servePendingReads(state, leader);
}

function retransmit(state: Consensus, leader: PrimaryStage, peer: SiteId, progress: Progress): void {
  if (progress.matched) {
    progress.next = progress.acked + 1;
    shipTo(state, leader, peer, progress);
  } else
    append(state, leader, peer, progress, entriesFrom(state.log, progress.next, limits.entriesPerMessage));
}

/** Sends entries while the window has room. False when there was nothing to send. */
function shipTo(state: Consensus, leader: PrimaryStage, peer: SiteId, progress: Progress): boolean {
  if (isBlockedByDisk(state)) return false;
  const { log } = state;
  let sent = false;
  while (progress.matched && progress.next <= endOf(log).lsn && hasRoom(progress, progress.acked)) {
    append(state, leader, peer, progress, entriesFrom(log, progress.next, limits.entriesPerMessage));
    sent = true;
  }
  return sent;
}

function append(
  state: Consensus,
  leader: PrimaryStage,
  peer: SiteId,
  progress: Progress,
  candidates: readonly ConsensusEntry[],
): void {
  if (isBlockedByDisk(state)) return;
  const { site, log, ballot, committed } = state;
  const prev = positionAt(log, progress.next - 1);
  if (prev === null) {
    sendSnapshot(state, peer, progress);
    return;
  }
  const entries = batch(candidates).slice();
  const { epoch } = ballot;
  const { generation } = site;
  const { round } = leader;
  const message = { type: "entries", epoch, generation, round, prev, committed, entries } as const;
  const admits = admissionOf(state, progress);
  send(site, peer, admits === null ? message : { ...message, admits }, "replication");
  progress.sentMono = site.now.mono;
  progress.sentCommitted = committed;
  // `next` does not advance while probing.
  if (progress.matched) progress.next = prev.lsn + entries.length + 1;
}

/** Sends a snapshot to a follower whose next entry has been compacted. */
function sendSnapshot(state: Consensus, peer: SiteId, progress: Progress): void {
  const { site, log, ballot } = state;
  const { generation, now } = site;
  progress.sentMono = now.mono;
  if (beginCopy(progress, site)) {
    send(site, peer, { type: "copy", epoch: ballot.epoch, generation, copy: shownCopy(site, log) }, "stream");
  }
  progress.matched = false;
  progress.next = log.appliedLsn + 1;
}
