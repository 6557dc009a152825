import { cityOf, seconds } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import { comparePositions } from "../../../protocol/position";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { fail } from "../answer";
import { voidGrants } from "../heartbeat";
import { needsNewEpoch } from "../leadership";
import { endOf } from "../log/log";
import { atEnd, persist, send, setTimer, whenDurable } from "../site";
import type { Ballot } from "../types";
import { becomeLeader, quorumDeadline } from "./leader";
import {
  type Consensus,
  isVoter,
  leaderlessFollower,
  majorityOf,
  type Stage,
  timeoutMs,
  voters,
} from "./state";

/** Arms a randomised election timeout in [T, 2T), which makes split votes rare. */
export function armElection(state: Consensus): void {
  const { site } = state;
  state.electionWaitMs = timeoutMs(state) + site.random.below(Math.max(1, timeoutMs(state)));
  postponeElection(state);
  setTimer(site, "election", state.electionWaitMs);
}

/** Extends the deadline after leader contact or a granted vote. The timer re-arms itself when it fires. */
export function postponeElection(state: Consensus): void {
  state.electionMono = state.site.now.mono + state.electionWaitMs;
}

/** A leader runs CheckQuorum; other sites start an election if their deadline has passed. */
export function onElectionTimer(state: Consensus): void {
  const { site, stage } = state;
  if (stage.kind === "primary") {
    watchQuorum(state);
    return;
  }
  const leftMs = state.electionMono - site.now.mono;
  if (leftMs > 0) setTimer(site, "election", Math.ceil(leftMs));
  else seekElection(state);
}

/** Starts an election, with a PreVote round if enabled. Learners only wait. */
export function seekElection(state: Consensus): void {
  const { site } = state;
  armElection(state);
  if (!isVoter(state)) {
    enterStage(
      state,
      { ...leaderlessFollower },
      `${silence(state)} It is not a voter, so it waits for an election.`,
    );
    return;
  }
  if (!(site.view?.cluster.raft.preVote ?? true)) {
    campaign(state);
    return;
  }
  const epoch = state.ballot.epoch + 1;
  enterStage(state, { kind: "trial", epoch, granted: new Set([site.identity.site]) }, whyTrial(state, epoch));
  if (majorityOf(state) === 1) campaign(state);
  else askForVotes(state);
}

/** Requests the outstanding votes, from all voters or just `only`. */
export function askForVotes(state: Consensus, only?: SiteId): void {
  const { site, stage, log } = state;
  if (stage.kind !== "trial" && stage.kind !== "campaign") return;
  if (stage.kind === "campaign" && !state.ballotDurable) return;
  const trial = stage.kind === "trial";
  const fields = { epoch: stage.epoch, generation: site.generation, trial, end: endOf(log) };
  for (const peer of voters(state)) {
    if (peer === site.identity.site || stage.granted.has(peer) || (only !== undefined && peer !== only))
      continue;
    send(site, peer, { type: "vote-request", ...fields }, "replication");
  }
}

/** Handles RequestVote, or PreVote if `trial` is set. */
export function onVoteRequest(state: Consensus, from: SiteId, message: SiteMessageOf<"vote-request">): void {
  const { site, log } = state;
  const { epoch, trial, end } = message;
  if (site.joining !== null) return;
  const isCurrent = comparePositions(end, endOf(log)) >= 0;
  if (trial) {
    const granted = epoch > state.ballot.epoch && isCurrent && !hasPrimary(state);
    answerVote(state, from, { trial, granted, epoch: granted ? epoch : state.ballot.epoch });
    return;
  }
  // Leader stickiness: while in contact with a leader, ignore other candidates and their terms.
  const isFromLeader = state.upstream.site === from;
  const ignoresCandidate =
    (site.view?.cluster.raft.checkQuorum ?? true) && hasPrimary(state) && !isFromLeader;
  if (epoch > state.ballot.epoch) {
    if (ignoresCandidate) return;
    adoptEpoch(state, epoch, `${cityOf(from)} started an election for term ${epoch}.`);
  }
  const { stage, ballot } = state;
  const isFree = stage.kind === "replica" && stage.primary === null;
  const mayVote = epoch === ballot.epoch && (ballot.votedFor ?? from) === from && isFree && isCurrent;
  if (!mayVote) {
    answerVote(state, from, { trial, granted: false, epoch: ballot.epoch });
    return;
  }
  if (ballot.votedFor === null) persistBallot(state, { epoch, votedFor: from });
  postponeElection(state);
  whenDurable(site, () => {
    if (state.ballot.epoch === epoch) answerVote(state, from, { trial, granted: true, epoch });
  });
}

/** After a configuration change, the leader steps down and campaigns at once, like a leadership transfer to itself. */
export function renewTerm(state: Consensus): void {
  const { site, stage } = state;
  if (stage.kind !== "primary" || !needsNewEpoch(site.view, site.leadership)) return;
  stepDown(state, `${cityOf(site.identity.site)} stepped down because the cluster was reconfigured.`);
  campaign(state);
}

export function onVote(state: Consensus, from: SiteId, message: SiteMessageOf<"vote">): void {
  const { stage } = state;
  const { epoch, trial, granted } = message;
  if (!(trial && granted) && epoch > state.ballot.epoch) {
    adoptEpoch(state, epoch, `${cityOf(from)} is in a newer term, ${epoch}.`);
    return;
  }
  if (stage.kind !== (trial ? "trial" : "campaign") || epoch !== stage.epoch || !granted) return;
  stage.granted.add(from);
  tallyVotes(state);
}

/** Moves to a newer term as a follower that has not voted. */
export function adoptEpoch(state: Consensus, epoch: number, why: string): void {
  persistBallot(state, { epoch, votedFor: null });
  stepDown(state, why);
}

/** Stops leading or asking for votes. `why` is the reason, as a sentence. */
function stepDown(state: Consensus, why: string): void {
  const { stage } = state;
  enterStage(state, { ...leaderlessFollower }, why);
  if (stage.kind !== "primary") return;
  armElection(state);
  const city = cityOf(state.site.identity.site);
  for (const { request } of stage.pendingReads) {
    fail(state.site, request, { error: "FENCED", why: `${city} is no longer the leader. ${why}` });
  }
}

/** Switches to `stage` and records the reason. */
export function enterStage(state: Consensus, stage: Stage, reason: string): void {
  const { site } = state;
  voidGrants(site, null);
  if (state.stage.kind === "primary") state.upstream = { ...state.upstream, sinceMono: site.now.mono };
  state.stage = stage;
  const primary =
    stage.kind === "primary" ? site.identity.site : stage.kind === "replica" ? stage.primary : null;
  site.leadership = { epoch: state.ballot.epoch, primary, reason };
  site.beats.granted = stage.kind === "primary";
}

/** A primary that no majority has answered for T steps down (Raft's CheckQuorum). */
function watchQuorum(state: Consensus): void {
  const { site, stage } = state;
  if (stage.kind !== "primary" || !(site.view?.cluster.raft.checkQuorum ?? true)) return;
  const leftMs = quorumDeadline(state, stage) - site.now.mono;
  if (leftMs > 0) {
    setTimer(site, "election", Math.ceil(leftMs));
    return;
  }
  const city = cityOf(site.identity.site);
  stepDown(state, `${city} stepped down after ${seconds(timeoutMs(state))} without a majority.`);
}

/** Increments the term and persists a vote for itself before requesting others. */
function campaign(state: Consensus): void {
  const { site } = state;
  const me = site.identity.site;
  const epoch = state.ballot.epoch + 1;
  persistBallot(state, { epoch, votedFor: me });
  const stage: Stage = { kind: "campaign", epoch, granted: new Set() };
  enterStage(state, stage, `${cityOf(me)} started an election for term ${epoch}.`);
  whenDurable(site, () => {
    if (state.stage !== stage) return;
    stage.granted.add(me);
    askForVotes(state);
    tallyVotes(state);
  });
}

function tallyVotes(state: Consensus): void {
  const { stage, site } = state;
  if ((stage.kind !== "trial" && stage.kind !== "campaign") || stage.granted.size < majorityOf(state)) return;
  if (stage.kind === "trial") {
    campaign(state);
    return;
  }
  const votes = `${stage.granted.size} of ${voters(state).length}`;
  const reason = `${cityOf(site.identity.site)} won the election for term ${stage.epoch} with ${votes} votes.`;
  becomeLeader(state, [...stage.granted], (tenure) => enterStage(state, tenure, reason));
  watchQuorum(state);
  atEnd(site, state.calls.serveUnanswered);
}

/** True while this site leads or has heard a primary within T. */
function hasPrimary(state: Consensus): boolean {
  const { stage, upstream, site } = state;
  if (stage.kind === "primary") return true;
  return upstream.lastContactMono !== null && site.now.mono - upstream.lastContactMono < timeoutMs(state);
}

export function persistBallot(state: Consensus, ballot: Ballot): void {
  const { site } = state;
  state.ballot = ballot;
  state.ballotDurable = false;
  site.epochSeen = Math.max(site.epochSeen, ballot.epoch);
  persist(site, [{ type: "ballot", ballot }]);
  whenDurable(site, () => {
    if (state.ballot === ballot) state.ballotDurable = true;
  });
}

function answerVote(
  { site }: Consensus,
  to: SiteId,
  answer: { readonly trial: boolean; readonly granted: boolean; readonly epoch: number },
): void {
  send(site, to, { type: "vote", generation: site.generation, ...answer }, "replication");
}

function whyTrial(state: Consensus, epoch: number): string {
  return `${silence(state)} It started a pre-vote for term ${epoch}.`;
}

/** A former leader counts from when it stepped down. */
function silence({ upstream: { sinceMono, lastContactMono }, site }: Consensus): string {
  const since =
    lastContactMono === null ? "" : ` for ${seconds(site.now.mono - Math.max(sinceMono, lastContactMono))}`;
  return `${cityOf(site.identity.site)} has not heard from a leader${since}.`;
}
