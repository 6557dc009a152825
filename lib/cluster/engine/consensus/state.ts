import { votersOf } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { Outcome } from "../../../protocol/operation";
import type { Position } from "../../../protocol/position";
import type { ConsensusEntry, ConsensusFullSync } from "../../../protocol/site/consensus";
import type { Election } from "../../../protocol/trace";
import { mergeVectors } from "../../clock/vector";
import type { ApplyQueue } from "../log/apply-queue";
import type { Forwarded, Forwarder } from "../log/forwarding";
import { type Keys, storedKeys } from "../log/keys";
import { appliedPositionOf, createLog, endOf, type Log, positionAt, restartAt } from "../log/log";
import { firstWaitMs, type SendWindow } from "../log/window";
import type { Site } from "../site";
import type { Ballot, Request } from "../types";

/** Only entries known to be committed are visible. */
type ConsensusLog = Log<ConsensusEntry>;

/** The last position at or before `lsn` written in `epoch` or earlier; the base where there is none. */
export function lastNotAfter(log: ConsensusLog, { epoch, lsn }: Position): Position {
  let at = positionAt(log, Math.min(lsn, endOf(log).lsn)) ?? log.base;
  while (at.lsn > log.base.lsn && at.epoch > epoch) at = positionAt(log, at.lsn - 1) ?? log.base;
  return at;
}

/** A snapshot of the applied state. */
export function shownCopy(site: Site, log: ConsensusLog): ConsensusFullSync {
  return copyAt(site, appliedPositionOf(log), log.appliedKeys);
}

/** A snapshot of the compacted prefix. */
export function baseCopy(site: Site, log: ConsensusLog): ConsensusFullSync {
  return copyAt(site, log.base, log.baseKeys);
}

/** Replaces the log with a snapshot. */
export function installLog(site: Site, log: ConsensusLog, copy: ConsensusFullSync): void {
  restartAt(log, copy.position, copy.keys);
  site.shadow = mergeVectors(site.shadow, copy.shadow);
}

function copyAt(site: Site, position: Position, keys: Keys): ConsensusFullSync {
  return { kind: "consensus", position, keys: [...storedKeys(keys)], shadow: site.shadow };
}

/** The leader's view of one follower. Until the logs match it probes, with one append in flight. */
export type Progress = SendWindow & {
  /** False for a learner, which counts towards no majority. */
  readonly votes: boolean;
  /** Set while its disk is joining. It is then a learner too, until it has the entry at `lsn`. */
  join: { readonly disk: number; readonly lsn: number } | null;
  /** Raft's matchIndex: the last durable entry known to match the leader's. */
  acked: number;
  /** The commit index that it was last sent. */
  sentCommitted: number;
  /** The latest heartbeat round it has acknowledged. */
  round: number;
};

/** Starts in probing state. */
export function newProgress(votes: boolean, next: number, now: number): Progress {
  return {
    votes,
    join: null,
    matched: false,
    next,
    acked: 0,
    sentCommitted: 0,
    round: 0,
    sentMono: now,
    waitMs: firstWaitMs,
    copySentMono: null,
  };
}

/** A read, or a state-dependent refusal, waiting for `round` to be acknowledged and `lsn` to be applied. */
export type PendingRead = {
  readonly round: number;
  readonly lsn: number;
  readonly request: Request;
  readonly answer: () => void;
};

/** The Raft role: follower (`replica`), pre-candidate (`trial`), candidate (`campaign`) or leader (`primary`). */
export type Stage =
  | {
      readonly kind: "replica";
      readonly primary: SiteId | null;
      /** Last LSN known to match the leader's log. */
      matchedLsn: number;
      /** Highest known LSN of the leader's log. */
      end: number | null;
      /** The latest round answered. */
      round: number;
    }
  | { readonly kind: "trial" | "campaign"; readonly epoch: number; readonly granted: Set<SiteId> }
  | {
      readonly kind: "primary";
      readonly progress: Map<SiteId, Progress>;
      readonly election: Election;
      /** LSN of this term's no-op entry. */
      readonly beginLsn: number;
      round: number;
      /** When the rounds not yet answered by a majority were sent; bounded. */
      readonly sentMono: Map<number, number>;
      /** The latest round that a majority has answered, and when it was sent. */
      quorum: { readonly round: number; readonly sentMono: number };
      pendingReads: PendingRead[];
      /** New entries and the commit index wait for the `ship` timer. */
      isBatching: boolean;
    };
export type PrimaryStage = Extract<Stage, { kind: "primary" }>;

/** An answer that is due once the entry at `lsn` is committed, whoever is primary then. */
type Waiting = {
  readonly lsn: number;
  readonly request: Request;
  readonly sinceMono: number;
  readonly outcome: () => Outcome;
};

/** Everything a site of a consensus cluster holds. */
export type Consensus = Forwarder & {
  readonly log: ConsensusLog;
  readonly applyQueue: ApplyQueue;
  /** Entries proposed by this incarnation, which are already in its trace. */
  readonly proposed: WeakSet<ConsensusEntry>;
  ballot: Ballot;
  /** Nothing that depends on the ballot is sent while this is false. */
  ballotDurable: boolean;
  stage: Stage;
  /** The last lsn known to be on a majority of disks. */
  committed: number;
  /** The current leader. A restart counts as recent leader contact. */
  upstream: Forwarder["upstream"];
  /** The election deadline. */
  electionMono: number;
  /** The randomised timeout in [T, 2T), redrawn for each election. */
  electionWaitMs: number;
  /** Last contact with each peer, for status messages. */
  readonly lastContact: Map<SiteId, number>;
  /** Requests waiting for their entry to commit. */
  waiting: Waiting[];
  /** `certify`: the last write of each key that this site has executed. */
  readonly executing: Map<string, Request>;
  readonly forwarded: Map<number, Forwarded>;
  /** `certify`: the time of the last tick, and the end of an expulsion caused by a pause. */
  tickedMono: number | null;
  expelledUntilMono: number;
  /** True once the first view of this generation has initialised the election state. */
  begun: boolean;
  readonly calls: Calls;
};

/** Callbacks with stable identity, so that `atEnd` can deduplicate them. */
type Calls = {
  readonly compact: () => void;
  readonly answerPrimary: () => void;
  readonly startRound: () => void;
  readonly ship: () => void;
  readonly serveUnanswered: () => void;
};

export const leaderlessFollower: Extract<Stage, { kind: "replica" }> = {
  kind: "replica",
  primary: null,
  matchedLsn: 0,
  end: null,
  round: 0,
};

export function createState(site: Site, calls: (state: () => Consensus) => Calls): Consensus {
  const state: Consensus = {
    site,
    log: createLog(({ write }) => write),
    applyQueue: { readyLsn: 0, queued: 0 },
    proposed: new WeakSet(),
    ballot: { epoch: 0, votedFor: null },
    ballotDurable: true,
    stage: { ...leaderlessFollower },
    committed: 0,
    upstream: { site: null, sinceMono: 0, lastContactMono: null },
    electionMono: 0,
    electionWaitMs: 0,
    lastContact: new Map(),
    waiting: [],
    executing: new Map(),
    forwarded: new Map(),
    tickedMono: null,
    expelledUntilMono: Number.NEGATIVE_INFINITY,
    begun: false,
    calls: calls(() => state),
  };
  return state;
}

/** The voting members; the rest are learners. */
export function voters({ site }: Consensus): readonly SiteId[] {
  return site.view === null ? [] : votersOf(site.view);
}

export function isVoter(state: Consensus): boolean {
  return state.site.joining === null && voters(state).includes(state.site.identity.site);
}

/** How many sites are more than half of the voters; sites never seen count. */
export function majorityOf(state: Consensus): number {
  return (voters(state).length >> 1) + 1;
}

/** The highest value reached by a majority of voters: `own` for this site, `of` for the others. */
export function reachedByMajority(
  state: Consensus,
  own: number,
  { progress }: PrimaryStage,
  of: (replica: Progress) => number,
): number {
  const needed = majorityOf(state);
  const all = [own];
  for (const replica of progress.values()) if (replica.votes && replica.join === null) all.push(of(replica));
  let reached = 0;
  for (const each of all) {
    if (each > reached && all.reduce((n, other) => (other >= each ? n + 1 : n), 0) >= needed) reached = each;
  }
  return reached;
}

/** The election timeout T: a primary must have been heard within it, in ms. */
export function timeoutMs({ site }: Consensus): number {
  return site.view?.cluster.detector.timeoutMs ?? 0;
}

/** etcd's Raft loop (etcdserver/raft.go) waits for each flush, so its leader sends not even heartbeats meanwhile. */
export function isBlockedByDisk({ site }: Consensus): boolean {
  // Certification shares this log, but its leader does not block on the disk.
  return site.flushDelayMs > 0 && site.view?.cluster.mode === "consensus";
}
