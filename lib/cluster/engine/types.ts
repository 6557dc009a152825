import type { Json } from "../../kernel/json";
import type { MergeRule } from "../../protocol/cluster";
import type { CoordinatorToSite, SiteToCoordinator } from "../../protocol/coordination/message";
import type { OpId, SessionId, SiteId } from "../../protocol/ids";
import type { SiteLoad } from "../../protocol/load";
import type { AnsweringQuorum, Operation, Outcome } from "../../protocol/operation";
import type { Position, Tenure } from "../../protocol/position";
import type { SessionToken } from "../../protocol/session-token";
import type { ConsensusEntry } from "../../protocol/site/consensus";
import type { LogEntry } from "../../protocol/site/log-entry";
import type { FullSync, SiteMessage } from "../../protocol/site/message";
import type { QuorumJournal } from "../../protocol/site/quorum";
import type { ReplicatedOp } from "../../protocol/site/replicated-op";
import type { TraceBody } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Role, View } from "../../protocol/view";
import type { KeyStamp } from "../merge/key-stamps";
import type { Receipt } from "../merge/receipts";
import type { CrdtEntry } from "../merge/store";
import type { Refusal } from "../merge/typed-value";
import type { ElectionState } from "./leadership";

/** The time an input carries, in ms. `mono` never goes back and counts sleep; `wall` is skewed by injected faults. */
export type Now = { readonly mono: number; readonly wall: number };

/** Raft's currentTerm and votedFor. Must be durable before any message depends on it. */
export type Ballot = { readonly epoch: number; readonly votedFor: SiteId | null };

/** Journal records, replayed in order on restart. */
export type JournalRecord =
  | { readonly type: "meta"; readonly meta: SiteMeta }
  | { readonly type: "entry"; readonly entry: LogEntry }
  | { readonly type: "truncate"; readonly after: Position; readonly discarded: readonly DiscardedWrite[] }
  | { readonly type: "op"; readonly op: ReplicatedOp }
  | { readonly type: "ballot"; readonly ballot: Ballot }
  | { readonly type: "consensus-entry"; readonly entry: ConsensusEntry }
  /** Active-active: the incarnation in which this disk was new. It names the site's stream of writes. */
  | { readonly type: "life"; readonly incarnation: number }
  /** Active-active: these keys' tombstones were purged. */
  | { readonly type: "forget"; readonly keys: readonly string[] }
  /** Active-active: no later write of this site is stamped lower. */
  | { readonly type: "stamps"; readonly wallMs: number }
  /** Leaderless: changes to owned and hinted versions. */
  | { readonly type: "quorum"; readonly record: QuorumJournal }
  /** A full snapshot, which supersedes earlier data records. */
  | { readonly type: "copy"; readonly copy: FullSync; readonly generation: number };

/** The durable facts about a site that are not data. */
export type SiteMeta = {
  readonly epochSeen: number;
  readonly generation: number;
  /** As in `Site`. */
  readonly disk: number;
  readonly diskEpoch?: number;
  readonly joining: number | null;
  readonly history: readonly Tenure[];
  /** The last view applied, so that the site can restart without its coordinator. */
  readonly view: View | null;
  /** Present where the sites decide among themselves who is primary. */
  readonly decided?: ElectionState;
};

/** A write that this site held and the surviving history does not: kept until its student has seen it. */
export type DiscardedWrite = {
  readonly opId: OpId;
  readonly op: Operation;
  readonly position: Position;
  readonly acknowledged: boolean;
  readonly why: string;
};

/** `index` is the site's zero-based place in its pod. The server assigns `incarnation`. */
export type EngineIdentity = {
  readonly site: SiteId;
  readonly index: number;
  readonly incarnation: number;
  /** The run's seed. With the site and incarnation it determines all randomness. */
  readonly seed: number;
  /** Its first incarnation in this pod, since numbering continues across acts. Defaults to 1. */
  readonly firstLife?: number;
  /** `none` skips merge receipts. */
  readonly receipts?: "kept" | "none";
  /** Active-active: maintain only this merge rule. Defaults to all. */
  readonly only?: MergeRule;
  /** Active-active: `none` skips tracing individual writes. */
  readonly traced?: "all" | "none";
};

/** Ids of the engine's own timers; setting one replaces the one of the same id. */
export type TimerId =
  | "heartbeat"
  | "resend"
  | "anti-entropy"
  | "apply"
  | "election"
  | "ship"
  | "watch"
  | "work"
  | `deadline:${OpId}`;

/** One thing that happens to a site. The engine handles one at a time, to the end. */
export type EngineInput =
  /** Always the first input: the records of the journal, oldest first (empty = a new or lost disk). */
  | { readonly type: "start"; readonly now: Now; readonly journal: readonly JournalRecord[] }
  | {
      readonly type: "message";
      readonly now: Now;
      readonly from: SiteId;
      readonly message: SiteMessage;
      readonly waitedMs?: number;
    }
  | { readonly type: "coordination"; readonly now: Now; readonly message: CoordinatorToSite }
  /** A client's operation at this site. `deadlineMs` from now its outcome becomes unknown. */
  | {
      readonly type: "client";
      readonly now: Now;
      readonly opId: OpId;
      readonly session: SessionId;
      readonly op: Operation;
      readonly deadlineMs: number;
      /** Absent for a new session. */
      readonly token?: SessionToken;
      /** How long it waited for the processor. A forwarded request has this too. */
      readonly waitedMs?: number;
    }
  | { readonly type: "timer"; readonly now: Now; readonly id: TimerId }
  /** Everything up to persist number `seq` is on disk. Releases the sends and replies that waited for it. */
  | { readonly type: "persisted"; readonly now: Now; readonly seq: number }
  /** A link came up or went down; a hint that speeds recovery, never a proof of anything. */
  | { readonly type: "link"; readonly now: Now; readonly peer: SiteId; readonly up: boolean }
  /** The page is going away cleanly: give the lease back. */
  | { readonly type: "leave"; readonly now: Now }
  /** The page became hidden or visible; travels with heartbeats so that a sleeping phone is told apart. */
  | { readonly type: "visibility"; readonly now: Now; readonly hidden: boolean }
  /** Injected limit on entries applied per second; null for none. */
  | { readonly type: "condition"; readonly now: Now; readonly applyPerSec: number | null }
  /** The `disk` fault holds up the write that has just begun, until the next `persisted`. */
  | { readonly type: "disk-delayed"; readonly now: Now; readonly delayMs: number }
  /** The student has seen the list of discarded writes. */
  | { readonly type: "dismiss-discarded"; readonly now: Now };

/** One thing the runtime must do, in the order given. Nothing here waits: durability is an input. */
export type EngineOutput =
  | {
      readonly type: "send";
      readonly to: SiteId;
      readonly lane: "replication" | "stream";
      readonly message: SiteMessage;
    }
  | { readonly type: "coordinate"; readonly message: SiteToCoordinator }
  | { readonly type: "reply"; readonly opId: OpId; readonly outcome: Outcome }
  /** Append `records` to the journal; when `replace` is true the journal becomes exactly these records. */
  | {
      readonly type: "persist";
      readonly seq: number;
      readonly records: readonly JournalRecord[];
      readonly replace: boolean;
    }
  | { readonly type: "set-timer"; readonly id: TimerId; readonly afterMs: number }
  | { readonly type: "cancel-timer"; readonly id: TimerId }
  | { readonly type: "record"; readonly event: TraceBody };

/** A site's replication state machine. Deterministic: equal inputs give equal outputs and snapshots. */
export type Engine = {
  readonly identity: EngineIdentity;
  readonly step: (input: EngineInput) => readonly EngineOutput[];
  /** Plain frozen data for the interface, tests and time travel; never fed back into the engine. */
  readonly snapshot: () => EngineSnapshot;
  /** The snapshot's view, without its cost. */
  readonly view: () => View | null;
  /** Equal at two sites exactly when they hold the same data. Separate from `snapshot` because it is expensive. */
  readonly dataDigest: () => string;
};

/** A key's visible value. `version` is the id of its write; `beside` lists the ids of all siblings. */
export type KeyState = {
  readonly value: Json;
  readonly type: string;
  readonly version: string | null;
  readonly beside?: readonly string[];
  /** Why the custom merge function failed. */
  readonly fault?: string;
  readonly isRunaway?: boolean;
  /** Revision tree: the values of branches that lost, until they are resolved. */
  readonly conflicts?: readonly Json[];
};

/** Versions retained for custom merge functions. */
export type KeptVersions = {
  readonly count: number;
  /** Peers that block garbage collection, and how many versions each lacks. */
  readonly lackedBy: readonly { readonly site: SiteId; readonly count: number }[];
};

/** A log entry. `op` is null for the empty entry with which a Raft leader begins its term. */
export type ShownEntry = Position & {
  readonly op: Operation | null;
  readonly opId: OpId | null;
  readonly isApplied: boolean;
};

/** What a site knows of its log's replication. */
export type Replication = {
  /** Later entries are not known to be committed (Raft), on no replica (at a primary) or not applied (at a replica). */
  readonly settledLsn: number;
  /** How many sites a primary ships to. Null at a replica. */
  readonly replicas: number | null;
  readonly upstream: SiteId | null;
  /** How many of those replicas it has heard from lately. A replica counts its upstream. */
  readonly inContact: number;
};

/** A log's writes without background traffic. `pending` lie after `settledLsn`. Compaction can make `count` too low. */
export type ClassWrites = { readonly count: number; readonly pending: number; readonly isExact: boolean };

export type EngineSnapshot = {
  readonly site: SiteId;
  readonly role: Role;
  readonly epoch: number;
  readonly view: View | null;
  /** The primary according to this site. May differ from the view where the sites elect it. */
  readonly primary: SiteId | null;
  readonly position: Position;
  /** The primaries' tenures in the log, oldest first. Primary-replica only. */
  readonly reigns: readonly Tenure[];
  /** The end of the log, oldest first. Empty in a mode without one. */
  readonly entries: readonly ShownEntry[];
  /** Under the `crdt` rule, what the Yjs document holds for each counter, set and text. Otherwise empty. */
  readonly crdtEntries: readonly CrdtEntry[];
  /** Both are absent in a mode without a log. */
  readonly replication?: Replication | undefined;
  readonly classWrites?: ClassWrites | undefined;
  readonly ballot?: Ballot | undefined;
  /** Raft's election timer as of the last input. A leader has none. */
  readonly election?: { readonly leftMs: number; readonly fullMs: number } | undefined;
  /** Active-active: who wrote each key's last-write-wins value, and when by the writer's clock. */
  readonly stamps?: readonly KeyStamp[] | undefined;
  /** A lease that fences this site. In whole seconds, so that a page renders only when they change. */
  readonly lease?: { readonly leftSec: number; readonly fullSec: number };
  /** Since the coordinator last answered a heartbeat: 0 until an answer is overdue, and absent before the first. */
  readonly unansweredSec?: number;
  /** Known distance to the primary's end of log, in entries; null where nothing is known or it means nothing. */
  readonly lagOps: number | null;
  /** When the lease ends, on the site's monotonic clock (primary of a leased mode), else null. */
  readonly leaseUntilMono: number | null;
  readonly syncSet: readonly SiteId[];
  readonly keys: Readonly<Record<string, KeyState>>;
  /** Active-active: the result of the same operations under each rule. Empty in other modes. */
  readonly merges: Readonly<Partial<Record<MergeRule, Readonly<Record<string, Json>>>>>;
  /** Active-active: what each rule made of each key's concurrent writes, newest first, bounded. */
  readonly receipts: readonly Receipt[];
  /** Version vector of the writes this site has seen. */
  readonly seen: Vector;
  /** Why a primary with `ack: semi` acknowledges writes that no other site has; null where it does not. */
  readonly degraded: string | null;
  /** Why this site stays out of replication until an operator lets it rejoin; null when it takes part. */
  readonly diverged: string | null;
  readonly discarded: readonly DiscardedWrite[];
  /** Leaderless: pending hints; 0 in other modes. */
  readonly owed: number;
  /** The fewest sites that must confirm its next write under a sloppy quorum. It shrinks as peers time out. */
  readonly sloppyQuorum?: number | undefined;
  /** Active-active and leaderless: retained tombstones; 0 in other modes. */
  readonly tombstones: number;
  /** Null if no versions are retained. */
  readonly versions: KeptVersions | null;
  readonly pendingOps: number;
  /** The delay that the `disk` fault adds to the flush in progress, if any. */
  readonly flushDelayMs?: number | undefined;
  /** Over the last few seconds. Absent without a capacity. */
  readonly load?: SiteLoad;
  /** Why a write here would not be acknowledged now, in one sentence; null when it would. */
  readonly cannotWrite: string | null;
  /** What this site believes of the others, where it watches them itself; null elsewhere. */
  readonly monitor: MonitorView | null;
};

/** Who is waiting for an answer: a client at this site, or another site that forwarded. */
export type Requester =
  | { readonly kind: "client" }
  | { readonly kind: "site"; readonly site: SiteId; readonly request: number; readonly hops: number };

/** One open operation. Every request is finished exactly once. */
export type Request = {
  /** Its name in `site.requests`: its operation's id, or the number that another site gave to what it forwarded. */
  readonly key: string;
  readonly opId: OpId;
  readonly session: SessionId;
  readonly op: Operation;
  readonly requester: Requester;
  /** What the client's session has seen and done before. */
  readonly token: SessionToken;
  /** True once appended or forwarded. From then on a timeout means `unknown`, not `fail`. */
  mayHaveHappened: boolean;
  /** True once it has entered the site's work queue, which it does at most once. */
  wasQueued?: boolean;
  /** A more specific refusal to use on timeout. */
  timeoutRefusal?: Refusal;
  /** Leaderless: the replicas that answered. */
  quorum?: AnsweringQuorum;
  /** `certify`: the key's version when the write was executed. */
  basis?: string | null;
  /** The first and last epoch in which it was forwarded; null if it never was. */
  forwardedEpochs: { readonly first: number; readonly last: number } | null;
};

/**
 * True for a write also sent to an earlier primary. That one may have applied and exposed it, or may yet forward a
 * delayed copy, so a later refusal does not prove failure.
 */
export function isRetriedAcrossEpochs({ forwardedEpochs, op }: Request): boolean {
  return forwardedEpochs !== null && forwardedEpochs.first < forwardedEpochs.last && op.f !== "get";
}

/** One site's assessment of a peer, for display. `agreed-down`: confirmed by a monitor quorum. */
export type SiteOpinion = {
  readonly site: SiteId;
  readonly state: "up" | "down" | "agreed-down";
  readonly silentMs: number | null;
};

/** A site's failure detection and election state, for display. */
export type MonitorView = {
  /** The highest epoch it has voted in, and for whom; null before its first vote. */
  readonly vote: { readonly epoch: number; readonly leader: SiteId } | null;
  /** True in tilt mode, after a local pause. */
  readonly tilted: boolean;
  readonly opinions: readonly SiteOpinion[];
  /** User-facing status of its failover attempt, or null. */
  readonly doing: string | null;
};

/** An election or failure detection protocol that runs on a site. */
export type DeciderPart = {
  /** Called after a new view is applied. */
  readonly onView: (before: View | null) => void;
  readonly onMessage: (from: SiteId, message: SiteMessage) => void;
  readonly onTick: () => void;
  /** In how many ms it wants the next tick; it comes after 10 ms at the earliest and `tickMs` at the latest. */
  readonly dueMs?: () => number;
  /** Its state for display; null on a site that runs no monitor. */
  readonly show: () => MonitorView | null;
};
