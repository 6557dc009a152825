import { cityOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { ConsensusEntry } from "../../../protocol/site/consensus";
import type { FullSync, SiteMessageOf } from "../../../protocol/site/message";
import { covers } from "../../clock/vector";
import { leaveUnknown } from "../answer";
import { noteCopied, noteDiscarded } from "../journal";
import { forwardAgain } from "../log/forwarding";
import { appendEntry, endOf, flushTo, holds, isContiguous, positionAt, truncate } from "../log/log";
import { atEnd, persist, send, whenDurable } from "../site";
import type { DiscardedWrite } from "../types";
import { onAdmission } from "./admission";
import { isCertifying } from "./certifying";
import { enterStage, postponeElection } from "./elections";
import { applyCommitted } from "./leader";
import { type Consensus, installLog, lastNotAfter, leaderlessFollower } from "./state";

/** Becomes a follower of this term's leader. Returns false if this site is itself the leader. */
export function follow(state: Consensus, from: SiteId): boolean {
  const { site, stage, ballot } = state;
  // Two leaders in one term: a trusted voter lost its ballot with its disk. Neither yields.
  if (stage.kind === "primary") return false;
  if (stage.kind !== "replica" || stage.primary !== from) {
    enterStage(
      state,
      { ...leaderlessFollower, primary: from },
      isCertifying(state)
        ? `${cityOf(from)} orders the writes.`
        : `${cityOf(from)} is the leader in term ${ballot.epoch}.`,
    );
    state.upstream = { site: from, sinceMono: site.now.mono, lastContactMono: site.now.mono };
    forwardAgain(state, from);
  }
  state.upstream.lastContactMono = site.now.mono;
  postponeElection(state);
  return true;
}

/** Handles AppendEntries, including heartbeats. */
export function onEntries(state: Consensus, from: SiteId, message: SiteMessageOf<"entries">): void {
  const { site, log, stage } = state;
  const { prev, entries, round, committed } = message;
  if (stage.kind !== "replica" || !isContiguous(prev, entries, message.epoch)) return;
  stage.end = Math.max(stage.end ?? 0, prev.lsn + entries.length, committed);
  // What is in the base is committed, so the primary's log cannot differ there.
  if (prev.lsn >= log.base.lsn && !holds(log, prev)) {
    const position = lastNotAfter(log, prev);
    reply(state, from, { round, agrees: false, position });
    return;
  }
  const isNew = appendNew(state, from, entries);
  stage.matchedLsn = Math.max(stage.matchedLsn, prev.lsn + entries.length);
  state.committed = Math.max(state.committed, Math.min(committed, stage.matchedLsn));
  applyCommitted(state);
  if (message.admits !== undefined) onAdmission(state, from, message.admits);
  // New entries are acknowledged once durable; a new heartbeat round is acknowledged at once.
  if (!isNew || round > stage.round) answer(state, from, round);
  stage.round = Math.max(stage.round, round);
  if (!isNew) return;
  const position = endOf(log);
  whenDurable(site, () => {
    if (flushTo(log, position)) atEnd(site, state.calls.answerPrimary);
  });
}

/** Rejects a stale leader's append, which informs it of the newer term. */
export function rejectStaleLeader(state: Consensus, to: SiteId, round: number): void {
  reply(state, to, { round, agrees: false, position: endOf(state.log) });
}

/** Reports the durable position to the leader. */
export function answerPrimary(state: Consensus): void {
  const { stage } = state;
  if (stage.kind === "replica" && stage.primary !== null) answer(state, stage.primary, 0);
}

/** Handles InstallSnapshot. */
export function onCopy(state: Consensus, from: SiteId, copy: FullSync): void {
  const { site, log, stage } = state;
  if (stage.kind !== "replica" || copy.kind !== "consensus") return;
  const { position } = copy;
  // Keep a log that already contains the snapshot's position: it may have acknowledged later entries.
  if (position.lsn > log.base.lsn && !holds(log, position)) {
    const lost = lostTo(state, copy);
    abandonWaitersAfter(state, 0, from);
    installLog(site, log, copy);
    state.committed = Math.max(state.committed, position.lsn);
    noteDiscarded(site, lost);
    noteCopied(site, from, copy);
    state.calls.compact();
  }
  stage.matchedLsn = Math.max(stage.matchedLsn, position.lsn);
  const end = endOf(log);
  whenDurable(site, () => {
    if (flushTo(log, end)) atEnd(site, state.calls.answerPrimary);
  });
}

/** Local writes missing from the snapshot. */
export function lostTo(state: Consensus, copy: FullSync): readonly DiscardedWrite[] {
  const past = copy.kind === "merge" ? copy.past : copy.shadow;
  const isLost = ({ write }: ConsensusEntry) => write !== null && !covers(past, write.shadow);
  return discardedOf(state, state.log.entries.filter(isLost), "It is not in the new leader's log.");
}

/** Appends new entries after truncating any conflicting, uncommitted suffix. Returns true if any were new. */
function appendNew(state: Consensus, from: SiteId, entries: readonly ConsensusEntry[]): boolean {
  if (entries.length === 0) return false;
  const { site, log } = state;
  const fresh = entries.filter(({ lsn, epoch }) => lsn > log.base.lsn && !holds(log, { epoch, lsn }));
  const first = fresh[0];
  if (first === undefined) return false;
  if (positionAt(log, first.lsn) !== null) truncateConflicts(state, first.lsn - 1, from);
  for (const entry of fresh) appendEntry(site, log, entry);
  persist(
    site,
    fresh.map((entry) => ({ type: "consensus-entry", entry }) as const),
  );
  return true;
}

/** Truncates after `lsn` and reports the discarded writes. */
function truncateConflicts(state: Consensus, lsn: number, from: SiteId): void {
  const { site, log, ballot } = state;
  const why = `It had not reached a majority when ${cityOf(from)} became the leader in term ${ballot.epoch}.`;
  const lost = discardedOf(state, log.entries.slice(lsn - log.base.lsn), why);
  abandonWaitersAfter(state, lsn, from);
  truncate(log, lsn);
  state.committed = Math.min(state.committed, lsn);
  const discarded = lost.slice(-limits.discardedShown);
  persist(site, [{ type: "truncate", after: endOf(log), discarded }]);
  noteDiscarded(site, lost);
}

/** Completes requests waiting on entries after `lsn` as unknown: another site may still hold them. */
function abandonWaitersAfter(state: Consensus, lsn: number, from: SiteId): void {
  const { site } = state;
  const why = `The new leader, ${cityOf(from)}, does not have this write. Another site may still have it.`;
  for (const waiting of state.waiting) {
    if (waiting.lsn > lsn) leaveUnknown(site, waiting.request, { error: "FENCED", why });
  }
  state.waiting = state.waiting.filter((waiting) => waiting.lsn <= lsn);
}

function discardedOf(
  { log }: Consensus,
  entries: readonly ConsensusEntry[],
  why: string,
): readonly DiscardedWrite[] {
  return entries.flatMap(({ epoch, lsn, write }) => {
    if (write === null) return [];
    const { opId, op } = write;
    const acknowledged = log.logged.get(opId)?.acknowledged ?? false;
    return [{ opId, op, position: { epoch, lsn }, acknowledged, why }];
  });
}

/** Acknowledges the prefix that both matches the leader's log and is durable. */
function answer(state: Consensus, to: SiteId, round: number): void {
  const { log, stage } = state;
  if (stage.kind !== "replica") return;
  const lsn = Math.min(stage.matchedLsn, log.flushed.lsn);
  const epoch = positionAt(log, lsn)?.epoch ?? 0;
  reply(state, to, { round, agrees: true, position: { epoch, lsn } });
}

/** Replies as soon as the current term is durable. */
function reply(
  state: Consensus,
  to: SiteId,
  { round, agrees, position }: Pick<SiteMessageOf<"entries-reply">, "round" | "agrees" | "position">,
): void {
  const { site, ballot } = state;
  const { epoch } = ballot;
  const { generation } = site;
  const fields = { type: "entries-reply", epoch, generation, round, agrees, position } as const;
  const message = site.joining === null ? fields : { ...fields, joining: site.disk };
  if (state.ballotDurable) send(site, to, message, "replication");
  else
    whenDurable(site, () => {
      if (state.ballot === ballot) send(site, to, message, "replication");
    });
}
