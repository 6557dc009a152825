import { assert, unreachable } from "../../kernel/assert";
import { cityOf, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { origin } from "../../protocol/position";
import type { SiteMessage, SiteMessageOf } from "../../protocol/site/message";
import { fail } from "./answer";
import { takeTurn } from "./capacity";
import { deliver, execute, isCertifying, tickExecuting } from "./consensus/certifying";
import {
  closesAlone,
  isInComponent,
  noLeaderRefusal,
  outsideComponent,
  refusesOutside,
  tickComponent,
} from "./consensus/component";
import {
  adoptEpoch,
  armElection,
  askForVotes,
  enterStage,
  onElectionTimer,
  onVote,
  onVoteRequest,
  renewTerm,
  seekElection,
} from "./consensus/elections";
import { answerPrimary, follow, lostTo, onCopy, onEntries, rejectStaleLeader } from "./consensus/follower";
import { propose, tickWaiting } from "./consensus/leader";
import { mayReadHere, read, readHere } from "./consensus/reading";
import { onEntriesReply, resume, shipBatch, shipSoon, startRound, tickShipping } from "./consensus/shipping";
import { snapshotOf } from "./consensus/snapshot";
import {
  baseCopy,
  type Consensus,
  createState,
  installLog,
  isBlockedByDisk,
  isVoter,
  leaderlessFollower,
  majorityOf,
  shownCopy,
  timeoutMs,
  voters,
} from "./consensus/state";
import { siteRules } from "./invariants";
import { compact } from "./journal";
import {
  forwardOrRefuse,
  onForwardReply,
  queueForPrimary,
  recordAttempt,
  resendForwarded,
  takeUnanswered,
} from "./log/forwarding";
import { memoizeVisibleKeys, storedKeys } from "./log/keys";
import {
  appendEntry,
  assertAppliedWithinLog,
  compactLog,
  endOf,
  flushTo,
  restartAt,
  truncate,
} from "./log/log";
import type { Mode, RoleStatus } from "./mode";
import { atEnd, isFirstIncarnation, isMember, type Site } from "./site";
import type { JournalRecord, Request } from "./types";

/**
 * The mode of `consensus`: the sites elect one primary an epoch, and a write is acknowledged once a
 * majority has it on disk (Raft: Ongaro and Ousterhout 2014, with the PreVote, CheckQuorum and ReadIndex
 * of etcd-io/raft). An epoch is Raft's term, a primary its leader.
 */
export function createConsensus(site: Site): Mode {
  const state: Consensus = createState(site, (getState) => ({
    compact: () => compact(site, mode),
    answerPrimary: () => answerPrimary(getState()),
    startRound: () => startRound(getState()),
    ship: () => shipSoon(getState()),
    serveUnanswered: () => serveUnanswered(getState()),
  }));
  const { log } = state;
  const shown = memoizeVisibleKeys(log);
  const mode: Mode = {
    kind: "consensus",
    onRequest: (request) => route(state, request),
    onMessage: (from, message) => onMessage(state, from, message),
    onLink: (peer, up) => onLink(state, peer, up),
    onTimer(id) {
      if (id === "election") onElectionTimer(state);
      else if (id === "ship") shipBatch(state);
      else tick(state);
    },
    onView(before) {
      if (!state.begun) begin(state, before !== null || isFirstIncarnation(site));
      else renewTerm(state);
    },
    onRecorded: () => {},
    onDiskResumed() {
      if (isBlockedByDisk(state)) atEnd(site, state.calls.startRound);
    },
    replay: (record) => replay(state, record),
    recovered() {
      flushTo(log, endOf(log));
      state.applyQueue.readyLsn = endOf(log).lsn;
      const { epoch } = state.ballot;
      // Assume recent leader contact: before restarting, this site may have undertaken not to vote for another.
      if (epoch > 0)
        state.upstream = { site: null, sinceMono: site.now.mono, lastContactMono: site.now.mono };
    },
    copy: () => shownCopy(site, log),
    install(copy) {
      if (copy.kind !== "consensus") return;
      installLog(site, log, copy);
      state.committed = copy.position.lsn;
      flushTo(log, copy.position);
    },
    portable: () => ({ keys: storedKeys(log.tip), shadow: site.shadow, lost: [] }),
    adopt({ keys, shadow }) {
      restartAt(log, origin, keys);
      site.shadow = shadow;
    },
    journal() {
      compactLog(log);
      return [
        { type: "ballot", ballot: state.ballot },
        { type: "copy", copy: baseCopy(site, log), generation: site.generation },
        ...log.entries.map((entry) => ({ type: "consensus-entry", entry }) as const),
      ];
    },
    roleStatus: () => standing(state),
    beatFields: () => ({ position: log.flushed, seenDigest: "", syncSet: [], appliedLsn: log.appliedLsn }),
    position: () => log.flushed,
    // Under certification every site is a primary, and the log of one that follows may be behind.
    end: () => (state.stage.kind === "primary" ? endOf(log) : null),
    lostTo: (copy) => lostTo(state, copy),
    snapshot: () => snapshotOf(state, shown.keys(), cannotWrite(state)),
    dataDigest: shown.digest,
    checkInvariants() {
      assertAppliedWithinLog(log);
      assert(log.appliedLsn <= state.committed, siteRules.committed);
    },
  };
  return mode;
}

/** Serves, forwards, queues or refuses a request. */
function route(state: Consensus, request: Request): void {
  const { site, stage } = state;
  const { op, requester } = request;
  const certifies = isCertifying(state);
  const outside = certifies ? outsideComponent(state) : null;
  const isOutside = certifies && !isInComponent(state);
  if (outside !== null && isOutside && refusesOutside(state)) {
    fail(site, request, outside);
    return;
  }
  if (certifies && op.f !== "get" && requester.kind === "client") {
    if (!takeTurn(site, request)) return;
    execute(state, request, op);
  }
  if (isOutside && op.f !== "get" && requester.kind === "client") {
    queueForPrimary(state, request);
    return;
  }
  if (requester.kind === "client" && closesAlone(state)) {
    fail(site, request, noLeaderRefusal(state));
    return;
  }
  if (op.f === "get" && isMember(site) && site.joining === null && mayReadHere(state, request)) {
    if (takeTurn(site, request)) readHere(state, request);
  } else if (stage.kind === "primary") {
    if (op.f === "get") read(state, stage, request);
    else propose(state, stage, request, op);
  } else if (requester.kind === "client") {
    if (queuesUntilElected(state)) queueForPrimary(state, request);
    else forwardOrRefuse(state, request, outside);
  }
  // Forwarded here by mistake. Drop it: the sender retries at the real leader, and a refusal would be wrong if an
  // earlier attempt is still in this log.
  else site.requests.delete(request.key);
}

/**
 * With `writeAt: forward` (etcd), requests are queued while there is no leader, until one is elected or they time
 * out.
 */
function queuesUntilElected({ site }: Consensus): boolean {
  return site.leadership.primary === null && site.view?.cluster.writeAt === "forward";
}

/** As the new leader, serves the requests this site had forwarded to earlier leaders. */
function serveUnanswered(state: Consensus): void {
  if (state.stage.kind !== "primary") return;
  for (const { request } of takeUnanswered(state)) {
    recordAttempt(state, request);
    route(state, request);
  }
}

function onMessage(state: Consensus, from: SiteId, message: SiteMessage): void {
  const { site } = state;
  if (message.type === "forward-reply") {
    const onOutcome = isCertifying(state)
      ? (request: Request) => deliver(state, request, message.outcome)
      : undefined;
    onForwardReply(state, from, message, onOutcome);
    return;
  }
  if (!isConsensusMessage(message) || message.generation !== site.generation) return;
  state.lastContact.set(from, site.now.mono);
  switch (message.type) {
    case "vote-request":
      onVoteRequest(state, from, message);
      return;
    case "vote":
      onVote(state, from, message);
      return;
    case "entries-reply":
      if (isOfThisEpoch(state, from, message.epoch) && state.stage.kind === "primary") {
        onEntriesReply(state, state.stage, from, message);
      }
      return;
    case "entries":
    case "copy":
      onPrimary(state, from, message);
      return;
  }
}

type ConsensusMessage = SiteMessageOf<"vote-request" | "vote" | "entries" | "entries-reply" | "copy">;

const consensusMessageTypes: ReadonlySet<SiteMessage["type"]> = new Set<ConsensusMessage["type"]>([
  "vote-request",
  "vote",
  "entries",
  "entries-reply",
  "copy",
]);

function isConsensusMessage(message: SiteMessage): message is ConsensusMessage {
  return consensusMessageTypes.has(message.type);
}

/** Handles a leader's message: rejects an older term, adopts a newer one. */
function onPrimary(state: Consensus, from: SiteId, message: SiteMessageOf<"entries" | "copy">): void {
  if (message.type === "copy" && message.isReply) return;
  const isCurrent = isOfThisEpoch(state, from, message.epoch);
  if (message.type === "copy") {
    if (isCurrent && follow(state, from)) onCopy(state, from, message.copy);
    return;
  }
  if (isCurrent) {
    if (follow(state, from)) onEntries(state, from, message);
    return;
  }
  rejectStaleLeader(state, from, message.round);
}

function isOfThisEpoch(state: Consensus, from: SiteId, epoch: number): boolean {
  if (epoch > state.ballot.epoch) adoptEpoch(state, epoch, `${cityOf(from)} is in a newer term, ${epoch}.`);
  return epoch === state.ballot.epoch;
}

function onLink(state: Consensus, peer: SiteId, up: boolean): void {
  if (!up) return;
  if (state.stage.kind === "primary") resume(state, state.stage, peer);
  else askForVotes(state, peer);
}

function tick(state: Consensus): void {
  resendForwarded(state);
  tickWaiting(state);
  tickExecuting(state);
  if (isCertifying(state)) tickComponent(state);
  renewTerm(state);
  if (state.stage.kind === "primary") tickShipping(state, state.stage);
  else askForVotes(state);
}

/**
 * Runs on a new generation or a restart. In a new generation the seed, or else the first voter, campaigns at once,
 * which makes the first leader predictable.
 */
function begin(state: Consensus, isNewHere: boolean): void {
  const { site, ballot } = state;
  const { view, identity } = site;
  if (view === null) return;
  state.begun = true;
  const isNew = ballot.epoch === 0;
  if (isNew) state.ballot = { epoch: view.epoch, votedFor: null };
  enterStage(state, { ...leaderlessFollower }, `${cityOf(identity.site)} has not heard from a leader yet.`);
  const deciding = voters(state);
  const first = view.seed !== null && deciding.includes(view.seed) ? view.seed : deciding[0];
  const isFirst = first === identity.site;
  if (isNew && isFirst && isNewHere) seekElection(state);
  else armElection(state);
}

function replay(state: Consensus, record: JournalRecord): void {
  const { site, log } = state;
  switch (record.type) {
    case "ballot":
      state.ballot = record.ballot;
      site.epochSeen = Math.max(site.epochSeen, record.ballot.epoch);
      return;
    case "copy":
      if (record.copy.kind !== "consensus") return;
      installLog(site, log, record.copy);
      state.committed = record.copy.position.lsn;
      return;
    case "consensus-entry":
      if (record.entry.lsn === endOf(log).lsn + 1) appendEntry(site, log, record.entry);
      return;
    case "truncate":
      if (record.after.lsn >= log.base.lsn) truncate(log, record.after.lsn);
      return;
    case "meta":
    case "entry":
    case "op":
    case "life":
    case "forget":
    case "stamps":
    case "quorum":
      return;
    default:
      unreachable(record);
  }
}

/** The role of a consensus site, and why. */
function standing(state: Consensus): RoleStatus {
  const { site, stage } = state;
  const { reason } = site.leadership;
  if (isCertifying(state) && isInComponent(state)) return { role: "primary", reason };
  switch (stage.kind) {
    case "replica":
      return { role: "replica", reason };
    case "trial":
    case "campaign":
      return { role: "candidate", reason };
    case "primary":
      return { role: "primary", reason, election: stage.election };
  }
}

/** Why a write here would not be acknowledged now; null when it would. */
function cannotWrite(state: Consensus): string | null {
  const { site, stage } = state;
  if (site.view === null) return null;
  if (isCertifying(state)) return isInComponent(state) ? null : outsideComponent(state).why;
  const { primary, reason } = site.leadership;
  // A follower is in contact only with its leader, so it cannot count reachable voters.
  if (isVoter(state) && (stage.kind !== "replica" || primary === null)) {
    const alone = whyNoMajority(state);
    if (alone !== null || stage.kind === "primary") return alone;
  }
  if (primary === null) return `There is no leader at the moment. ${reason}`;
  return whyReplicaCannot(state, primary);
}

/** "This side has 1 of 3 voters: no majority." Null where a majority was heard within T. */
function whyNoMajority(state: Consensus): string | null {
  const { site, lastContact } = state;
  const since = site.now.mono - timeoutMs(state);
  const deciding = voters(state);
  const isReachable = (peer: SiteId) =>
    peer === site.identity.site || (lastContact.get(peer) ?? -Infinity) > since;
  const reachable = deciding.filter(isReachable).length;
  if (reachable >= majorityOf(state)) return null;
  const sites = deciding.length === site.view?.members.length ? "sites" : "voters";
  return `This side has ${reachable} of ${deciding.length} ${sites}: no majority.`;
}

function whyReplicaCannot(state: Consensus, primary: SiteId): string | null {
  const { site, upstream } = state;
  const me = cityOf(site.identity.site);
  if (site.view?.cluster.writeAt !== "forward")
    return `${me} is a replica. Send writes to the leader, ${cityOf(primary)}.`;
  if (site.linkUp.get(primary) === false) return `${me} cannot reach the leader, ${cityOf(primary)}.`;
  const silentMs = site.now.mono - (upstream.lastContactMono ?? site.now.mono);
  if (silentMs < timeoutMs(state)) return null;
  return `${me} has not heard from the leader, ${cityOf(primary)}, for ${seconds(silentMs)}.`;
}
