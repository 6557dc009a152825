import { err } from "../../../kernel/result";
import type { SiteId } from "../../../protocol/ids";
import { argOf, type Outcome, type WriteOperation } from "../../../protocol/operation";
import type { ConsensusEntry } from "../../../protocol/site/consensus";
import type { TraceBody } from "../../../protocol/trace";
import { tickVector } from "../../clock/vector";
import type { Refusal } from "../../merge/typed-value";
import { fail, finish, isOpen, leaveUnknown } from "../answer";
import { queueApply, takeTurn } from "../capacity";
import { queueEntries } from "../log/apply-queue";
import { evaluate, type Keys, resultOf, versionOf } from "../log/keys";
import { appendEntry, applyThrough, endOf, flushTo, positionAt } from "../log/log";
import { atEnd, peersOf, persist, record, whenDurable } from "../site";
import { isRetriedAcrossEpochs, type Request } from "../types";
import { conflictOf, isCertifying } from "./certifying";
import { awaitReadIndex, servePendingReads } from "./reading";
import {
  type Consensus,
  isBlockedByDisk,
  newProgress,
  type PrimaryStage,
  reachedByMajority,
  timeoutMs,
  voters,
} from "./state";

/** Becomes leader and appends the term's no-op entry. `enter` installs the new stage. */
export function becomeLeader(
  state: Consensus,
  votedBy: readonly SiteId[],
  enter: (leader: PrimaryStage) => void,
): void {
  const { site, log } = state;
  const now = site.now.mono;
  const begin = { epoch: state.ballot.epoch, lsn: endOf(log).lsn + 1 };
  const leader: PrimaryStage = {
    kind: "primary",
    progress: new Map(
      peersOf(site).map((peer) => [peer, newProgress(voters(state).includes(peer), begin.lsn, now)]),
    ),
    election: { votedBy: [...votedBy], voters: [...voters(state)], index: begin.lsn },
    beginLsn: begin.lsn,
    round: 0,
    sentMono: new Map(),
    quorum: { round: 0, sentMono: now },
    pendingReads: [],
    isBatching: false,
  };
  enter(leader);
  state.upstream = { site: null, sinceMono: now, lastContactMono: now };
  appendNoOp(state);
  atEnd(site, state.calls.startRound);
}

/** Returns the entry's LSN. */
export function appendNoOp(state: Consensus): number {
  const lsn = endOf(state.log).lsn + 1;
  append(state, { epoch: state.ballot.epoch, lsn, write: null });
  return lsn;
}

/** A write at the primary: answered from the log if it is a repeat, refused, or appended and shipped. */
export function propose(state: Consensus, leader: PrimaryStage, request: Request, op: WriteOperation): void {
  const { site, log, ballot } = state;
  const logged = log.logged.get(request.opId);
  if (logged !== undefined) {
    request.mayHaveHappened = true;
    answerAt(state, logged.lsn, request, () => okOf(state, request, logged));
    return;
  }
  if (
    request.forwardedEpochs !== null &&
    isRetriedAcrossEpochs(request) &&
    log.base.epoch >= request.forwardedEpochs.first
  ) {
    leaveUnknown(site, request, compactedRefusal);
    return;
  }
  // Under certification the client's site has executed the write. Ordering it must not wait for the apply.
  if (isCertifying(state) && request.requester.kind === "site") queueApply(site, null, () => {});
  else if (!takeTurn(site, request)) return;
  const conflict = conflictOf(state, request, op);
  const next = conflict === null ? evaluate(log.tip, op) : err(conflict);
  if (!next.ok) {
    // A refusal reveals state, so it must be linearised like a read.
    awaitReadIndex(state, leader, request, endOf(log).lsn, () => fail(site, request, next.error));
    return;
  }
  const { opId, session } = request;
  const shadow = tickVector(site.shadow, site.identity.site);
  const lsn = endOf(log).lsn + 1;
  const write = { opId, session, op, wallMs: site.now.wall, shadow };
  const entry = { epoch: ballot.epoch, lsn, write };
  record(site, entryEvent("append", log.tip, entry, write));
  append(state, entry);
  request.mayHaveHappened = true;
  const value = resultOf(op, next.value);
  answerAt(state, lsn, request, () => okOf(state, request, { lsn, value }));
}

const compactedRefusal: Refusal = {
  error: "FENCED",
  why: "The leader failed before responding, and the log no longer shows whether this write committed.",
};

/**
 * Commits what is on a majority of the voters' disks, this one included once it is flushed here. Only an entry of the
 * present epoch is counted; those before it are committed with it (Raft, section 5.4.2).
 */
export function commit(state: Consensus, leader: PrimaryStage): void {
  const { log, ballot } = state;
  const stored = reachedByMajority(state, log.flushed.lsn, leader, ({ acked }) => acked);
  const lsn = isBlockedByDisk(state) ? Math.min(stored, log.flushed.lsn) : stored;
  if (lsn <= state.committed || positionAt(log, lsn)?.epoch !== ballot.epoch) return;
  state.committed = lsn;
  applyCommitted(state);
  servePendingReads(state, leader);
  atEnd(state.site, state.calls.ship);
}

/** Applies committed entries and completes the requests waiting on them. */
export function applyCommitted(state: Consensus): void {
  const { site, log } = state;
  const lsn = readyLsn(state);
  if (lsn <= log.appliedLsn && state.waiting.length === 0) return;
  applyThrough(log, lsn, (entry) => {
    const { write } = entry;
    if (write === null || state.proposed.has(entry)) return;
    record(site, entryEvent("apply", log.appliedKeys, entry, write));
  });
  const due = state.waiting.filter(({ lsn }) => lsn <= log.appliedLsn);
  if (due.length === 0) return;
  state.waiting = state.waiting.filter(({ lsn }) => lsn > log.appliedLsn);
  for (const { request, outcome } of due) confirm(state, request, outcome());
}

/** How far the log is committed and, on a follower, capacity lets it be applied. */
function readyLsn(state: Consensus): number {
  const { site, log } = state;
  const lsn = Math.min(state.committed, endOf(log).lsn);
  if (state.stage.kind === "primary") return lsn;
  const isFree = (at: number) => {
    const write = log.entries[at - log.base.lsn - 1]?.write ?? null;
    return write === null || site.requests.get(write.opId)?.wasQueued === true;
  };
  return queueEntries(state, lsn, () => applyCommitted(state), isFree);
}

/** Drops closed requests, and times out forwarded ones after 2T. */
export function tickWaiting(state: Consensus): void {
  const { site } = state;
  const why = "The write did not reach a majority in time.";
  for (const { request, sinceMono } of state.waiting) {
    const isOver = request.requester.kind === "site" && site.now.mono - sinceMono > 2 * timeoutMs(state);
    if (isOver) leaveUnknown(site, request, { error: "TIMEOUT", why });
  }
  if (state.waiting.length > 0) state.waiting = state.waiting.filter(({ request }) => isOpen(site, request));
  const { stage } = state;
  if (stage.kind === "primary" && stage.pendingReads.length > 0)
    stage.pendingReads = stage.pendingReads.filter(({ request }) => isOpen(site, request));
}

/** The time from which the others may elect another leader. */
export function quorumDeadline(state: Consensus, { quorum }: PrimaryStage): number {
  return quorum.sentMono + timeoutMs(state);
}

function append(state: Consensus, entry: ConsensusEntry): void {
  const { site, log } = state;
  const { epoch, lsn } = entry;
  appendEntry(site, log, entry);
  state.proposed.add(entry);
  persist(site, [{ type: "consensus-entry", entry }]);
  whenDurable(site, () => {
    if (flushTo(log, { epoch, lsn }) && state.stage.kind === "primary") commit(state, state.stage);
  });
  atEnd(site, state.calls.ship);
}

function answerAt(state: Consensus, lsn: number, request: Request, outcome: () => Outcome): void {
  const { log, site } = state;
  if (lsn <= log.appliedLsn) confirm(state, request, outcome());
  else state.waiting.push({ lsn, request, sinceMono: site.now.mono, outcome });
}

function confirm({ site, log }: Consensus, request: Request, outcome: Outcome): void {
  const logged = log.logged.get(request.opId);
  if (logged !== undefined) logged.acknowledged = true;
  finish(site, request, outcome);
}

type Logged = { readonly lsn: number; readonly value: Outcome["value"] };

/** If this site has been deposed, the commit is attributed to its successor. */
function okOf(state: Consensus, { opId }: Request, { lsn, value }: Logged): Outcome {
  const { site } = state;
  const { epoch, primary } = site.leadership;
  const at = positionFieldOf(state, lsn);
  return { status: "ok", value, version: opId, servedBy: primary ?? site.identity.site, epoch, ...at };
}

/** The write's position, if certification or a session token needs it. */
function positionFieldOf(state: Consensus, lsn: number): Pick<Outcome, "position"> {
  const { site, log } = state;
  if (isCertifying(state)) return { position: { epoch: site.leadership.epoch, lsn } };
  return site.view?.cluster.readFrom === "token" ? { position: positionAt(log, lsn) ?? log.base } : {};
}

/** The trace of a write as it enters this site's log or becomes visible here. */
function entryEvent(
  kind: "append" | "apply",
  keys: Keys,
  { epoch, lsn }: ConsensusEntry,
  { opId, op, shadow, wallMs }: NonNullable<ConsensusEntry["write"]>,
): TraceBody {
  return {
    kind,
    op: opId,
    key: op.key,
    shadow,
    f: op.f,
    arg: argOf(op),
    wallMs,
    epoch,
    position: { epoch, lsn },
    over: versionOf(keys, op.key),
    shows: opId,
  };
}
