import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { ConsensusEntry } from "../../protocol/site/consensus";
import type { SiteMessageOf } from "../../protocol/site/message";
import { endOf, entriesFrom, positionAt } from "../log/log";
import { batch, beginCopy, firstWaitMs, hasRoom, timesOut } from "../log/window";
import { send } from "../site";
import { commit } from "./leading";
import { settleReadings } from "./reading";
import {
  type Consensus,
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

/** Sends each follower its missing entries, within its window, and the commit index. */
export function ship(state: Consensus): void {
  const { stage } = state;
  if (stage.kind !== "primary") return;
  for (const [peer, progress] of stage.progress) {
    if (progress.matched && !shipTo(state, stage, peer, progress)) append(state, stage, peer, progress, []);
  }
}

/** Retransmits at once when a link comes up. */
export function resume(state: Consensus, reign: PrimaryStage, peer: SiteId): void {
  const progress = reign.progress.get(peer);
  if (progress !== undefined) sendAgain(state, reign, peer, progress);
}

/** Retransmits timed-out appends and sends due heartbeats. */
export function tickShipping(state: Consensus, reign: PrimaryStage): void {
  const { site } = state;
  const lastMono = reign.sentMono.get(reign.round) ?? reign.quorum.sentMono;
  const quietMs = site.now.mono - lastMono;
  const isDue = quietMs >= (site.view?.cluster.detector.heartbeatMs ?? 0);
  const isWaitedFor = reign.readings.some(({ round }) => round > reign.quorum.round);
  if (isDue || (isWaitedFor && quietMs >= firstWaitMs)) startRound(state);
  for (const [peer, progress] of reign.progress) {
    const isOpen = !progress.matched || progress.next - 1 > progress.acked;
    if (isOpen && timesOut(progress, progress.sentMono, site)) sendAgain(state, reign, peer, progress);
  }
}

/** Handles an AppendEntries reply. A majority of replies confirms leadership; a majority of durable logs commits. */
export function onEntriesReply(
  state: Consensus,
  reign: PrimaryStage,
  from: SiteId,
  { round, agrees, position }: SiteMessageOf<"entries-reply">,
): void {
  const progress = reign.progress.get(from);
  if (progress === undefined || round > reign.round) return;
  if (round > progress.round) {
    progress.round = round;
    countRounds(state, reign);
  }
  if (agrees) {
    const isNews = position.lsn > progress.acked;
    if (isNews || !progress.matched) progress.waitMs = firstWaitMs;
    progress.acked = Math.max(progress.acked, position.lsn);
    progress.next = progress.matched ? Math.max(progress.next, position.lsn + 1) : position.lsn + 1;
    progress.matched = true;
    if (isNews) commit(state, reign);
    shipTo(state, reign, from, progress);
    return;
  }
  // Return to probing, even if the rejection is stale or comes from a disk that has since been lost.
  const { base } = state.log;
  const at = lastNotAfter(state.log, position);
  const isBelow = position.lsn < base.lsn || at.epoch > position.epoch;
  progress.matched = false;
  progress.acked = Math.min(progress.acked, position.lsn);
  progress.next = isBelow ? base.lsn : at.lsn + 1;
  sendAgain(state, reign, from, progress);
}

function countRounds(state: Consensus, reign: PrimaryStage): void {
  const round = reachedByMajority(state, reign.round, reign, (replica) => replica.round);
  if (round <= reign.quorum.round) return;
  const sentMono = reign.sentMono.get(round) ?? reign.quorum.sentMono;
  reign.quorum = { round, sentMono };
  for (const n of reign.sentMono.keys()) if (n < round) reign.sentMono.delete(n);
  settleReadings(state, reign);
}

function sendAgain(state: Consensus, reign: PrimaryStage, peer: SiteId, progress: Progress): void {
  if (progress.matched) {
    progress.next = progress.acked + 1;
    shipTo(state, reign, peer, progress);
  } else
    append(state, reign, peer, progress, entriesFrom(state.log, progress.next, limits.entriesPerMessage));
}

/** Sends entries while the window has room. False when there was nothing to send. */
function shipTo(state: Consensus, reign: PrimaryStage, peer: SiteId, progress: Progress): boolean {
  const { log } = state;
  let sent = false;
  while (progress.matched && progress.next <= endOf(log).lsn && hasRoom(progress, progress.acked)) {
    append(state, reign, peer, progress, entriesFrom(log, progress.next, limits.entriesPerMessage));
    sent = true;
  }
  return sent;
}

function append(
  state: Consensus,
  reign: PrimaryStage,
  peer: SiteId,
  progress: Progress,
  candidates: readonly ConsensusEntry[],
): void {
  const { site, log, ballot, committed } = state;
  const prev = positionAt(log, progress.next - 1);
  if (prev === null) {
    copyTo(state, peer, progress);
    return;
  }
  const entries = batch(candidates).slice();
  const { epoch } = ballot;
  const { generation } = site;
  const { round } = reign;
  send(site, peer, { type: "entries", epoch, generation, round, prev, committed, entries }, "replication");
  progress.sentMono = site.now.mono;
  // `next` does not advance while probing.
  if (progress.matched) progress.next = prev.lsn + entries.length + 1;
}

/** Sends a snapshot to a follower whose next entry has been compacted. */
function copyTo(state: Consensus, peer: SiteId, progress: Progress): void {
  const { site, log, ballot } = state;
  const { generation, now } = site;
  progress.sentMono = now.mono;
  if (beginCopy(progress, site)) {
    send(site, peer, { type: "copy", epoch: ballot.epoch, generation, copy: shownCopy(site, log) }, "stream");
  }
  progress.matched = false;
  progress.next = log.shownLsn + 1;
}
