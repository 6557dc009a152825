import type { SiteId } from "../../../protocol/ids";
import type { Outcome } from "../../../protocol/operation";
import type { Position } from "../../../protocol/position";
import type { LogEntry } from "../../../protocol/site/log-entry";
import type { SiteMessageOf } from "../../../protocol/site/message";
import type { Leadership } from "../leadership";
import type { ApplyQueue } from "../log/apply-queue";
import type { Forwarded } from "../log/forwarding";
import { createLog } from "../log/log";
import type { SendWindow } from "../log/window";
import type { Site } from "../site";
import type { Request } from "../types";
import type { WriterLog } from "./tenures";

/** What the primary knows of one replica. */
export type Progress = SendWindow & {
  /** The replica's flushed position. */
  acked: Position;
  /** Its last LSN when it asked to follow. Entries up to here need not be sent, flushed or not. */
  heldLsn: number;
  /** The replica's received position, which may not be durable yet. */
  received: Position;
  appliedLsn: number;
  /** True from when it had caught up; only then may it join the sync set. */
  streaming: boolean;
  lastContactMono: number;
  /** When entries were last sent to it. */
  shippedMono: number;
  /** The entry whose round trip is being measured. */
  probe: { readonly lsn: number; readonly mono: number } | null;
  rttMs: number | null;
};

/** An answer that is due once the log is acknowledged up to `lsn`. */
type Waiting = { readonly lsn: number; readonly request: Request; readonly outcome: Outcome };

/** Which sites may succeed this primary under `ack: sync`, as far as this primary knows. */
type SyncState = {
  /** The set the coordinator has recorded; null until its first reply in this tenure. */
  recorded: readonly SiteId[] | null;
  /** Replies to earlier heartbeats are ignored. */
  recordsFrom: number;
  /** Proposals awaiting the coordinator's reply, each with the last heartbeat that carried it. */
  readonly proposals: Map<string, { readonly set: readonly SiteId[]; lastBeat: number }>;
  /** The most recent proposal. */
  proposed: readonly SiteId[];
  /** The target set. Writes already wait for it. */
  wanted: readonly SiteId[];
  /** No replica is healthy. */
  isAlone: boolean;
};

/** A read waiting for its session's position to be applied. */
type PendingRead = { readonly request: Request; readonly sinceMono: number };

/** What a replica knows of the site whose log it follows, and of the primary behind it. */
type Upstream = {
  /** The site being followed, if any, and since when. */
  readonly site: SiteId | null;
  readonly sinceMono: number;
  /** Time of the last append from the upstream, or null. */
  lastContactMono: number | null;
  /** The highest known position of the primary in this epoch. */
  end: Position | null;
  /** The primary's position at first contact. It covers whatever a lost disk of this site had confirmed. */
  firstEnd: Position | null;
  /** The highest known position of the upstream itself. Differs from `end` under cascading replication. */
  reach: Position | null;
  /** True once this log is known to be a prefix of the upstream's. */
  joined: boolean;
  followRequestedMono: number;
  fullSyncRequestedMono: number;
};

export const noUpstream: Upstream = {
  site: null,
  sinceMono: 0,
  lastContactMono: null,
  end: null,
  firstEnd: null,
  reach: null,
  joined: false,
  followRequestedMono: Number.NEGATIVE_INFINITY,
  fullSyncRequestedMono: Number.NEGATIVE_INFINITY,
};

/** Why a replica is not replicating: it diverged and may not rewind, or it awaits a full sync. */
type Detachment =
  | { readonly kind: "diverged"; readonly from: SiteId; readonly message: SiteMessageOf<"diverged"> }
  | { readonly kind: "copying"; readonly from: SiteId };

/** What `ack: semi` remembers (MySQL's semi-synchronous replication, wait point AFTER_SYNC). */
type SemiSyncState = {
  /** The farthest entry that any one replica has received. */
  confirmedLsn: number;
  /** When replica acknowledgements last made progress; null while none is outstanding. */
  sinceMono: number | null;
  /** The last LSN when the primary fell back to asynchronous replication; null unless degraded. */
  degradedLsn: number | null;
};

export const freshSemi: SemiSyncState = { confirmedLsn: 0, sinceMono: null, degradedLsn: null };

/** The part of a primary's log not yet persisted or archived. */
type Tail = {
  /** `ack: off`: appended and acknowledged, and not yet handed to the disk. */
  unwritten: LogEntry[];
  /** `standby: cold`: the end of what has been archived, and when that was. */
  archivedLsn: number;
  archivedMono: number;
  /** The end of the last batch shipped, while later entries wait for the next. Null while none has to wait. */
  batchedLsn: number | null;
};

/** A factory, because `unwritten` is mutated in place. */
function emptyTail(): Tail {
  return { unwritten: [], archivedLsn: 0, archivedMono: 0, batchedLsn: null };
}

/** Progress of applying durable entries. */
type Applying = {
  /** When the entry that is being applied will be done; null while nothing is. */
  doneMono: number | null;
  /** When the base image of a cold standby that is being promoted will be restored; null where none is. */
  restoredMono: number | null;
  /** The last primary known to this incarnation. A site that succeeds itself needs no cold restore. */
  lastPrimary: SiteId | null;
};

const idle: Applying = { doneMono: null, restoredMono: null, lastPrimary: null };

/** State of a primary-replica site. It covers both roles, since the role can change. */
export type PrimaryReplica = {
  readonly site: Site;
  readonly log: WriterLog;
  /** The epoch in which this site is acting as primary, or null. */
  tenureEpoch: number | null;
  /** The leadership that was last acted on. */
  appliedLeadership: Leadership | null;
  readonly replicas: Map<SiteId, Progress>;
  /** When the last failsafe request that each member confirmed was sent. */
  readonly confirmedMono: Map<SiteId, number>;
  readonly sync: SyncState;
  semi: SemiSyncState;
  readonly tail: Tail;
  readonly applying: Applying;
  readonly applyQueue: ApplyQueue;
  waiting: Waiting[];
  pendingReads: PendingRead[];
  readonly forwarded: Map<number, Forwarded>;
  upstream: Upstream;
  /** Null while replicating normally. */
  detachment: Detachment | null;
  /** Sends a heartbeat now instead of at its time. */
  readonly beatNow: () => void;
  /** Has a stable identity, so that `atEnd` sends one acknowledgement per input. */
  readonly acknowledgeUpstream: () => void;
};

export function createState(
  site: Site,
  calls: Pick<PrimaryReplica, "beatNow" | "acknowledgeUpstream">,
): PrimaryReplica {
  return {
    site,
    log: createLog((entry) => entry),
    tenureEpoch: null,
    appliedLeadership: null,
    replicas: new Map(),
    confirmedMono: new Map(),
    sync: {
      recorded: null,
      recordsFrom: 1,
      proposals: new Map(),
      proposed: [],
      wanted: [],
      isAlone: false,
    },
    semi: { ...freshSemi },
    tail: emptyTail(),
    applying: { ...idle },
    applyQueue: { readyLsn: 0, queued: 0 },
    waiting: [],
    pendingReads: [],
    forwarded: new Map(),
    upstream: { ...noUpstream },
    detachment: null,
    ...calls,
  };
}
