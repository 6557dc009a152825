import { type Random, randomStream } from "../../kernel/random";
import type { PeerBelief, SiteToCoordinator } from "../../protocol/coordination/message";
import type { SiteId } from "../../protocol/ids";
import type { Outcome } from "../../protocol/operation";
import type { Tenure } from "../../protocol/position";
import type { SiteMessage } from "../../protocol/site/message";
import type { TraceBody } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Role, View } from "../../protocol/view";
import { type ElectionState, type Leadership, nobodyLeads } from "./leadership";
import type {
  DiscardedWrite,
  EngineIdentity,
  EngineOutput,
  JournalRecord,
  Now,
  Request,
  TimerId,
} from "./types";
import type { WorkQueue } from "./work-queue";

/** A callback that runs once persist number `seq` is durable. */
type Gate = { readonly seq: number; readonly run: () => void };

/** Heartbeat, grant and lease state. */
type Beats = {
  /** Number of the last heartbeat sent in this incarnation. */
  number: number;
  /** When unanswered heartbeats were sent, by number; bounded. */
  readonly sentMono: Map<number, number>;
  lastAnswered: number;
  /** When that answer arrived, and the length of the last lease granted. For display only. */
  answeredMono: number | null;
  leaseMs: number;
  /** Grants for earlier heartbeats are void: they predate this epoch or a challenge. */
  grantsFrom: number;
  /** True once this incarnation has been granted the current epoch. */
  granted: boolean;
  /** Monotonic time at which the lease ends; null when there is none. */
  leaseUntil: number | null;
  /** Whether the lease held at the last timer or grant. `lease-tick` uses only this. */
  heldAtTick: boolean;
  /** When lease expiry was noticed. */
  lapsedMono: number | null;
  /** A newer epoch that another site claims to know; fences until the coordinator grants again. */
  challengedBy: number | null;
};

/**
 * The state that the shell and the present mode share. It is changed in place inside `step`, by the
 * functions of this folder only; outputs collect in `outputs` and leave when the input is finished.
 */
export type Site = {
  readonly identity: EngineIdentity;
  readonly random: Random;
  /** The time of the input being handled. */
  now: Now;
  /** The highest-numbered view applied. */
  view: View | null;
  /** The primary according to the view, or to the sites' own election. */
  leadership: Leadership;
  /** A monitor's last vote and configuration (`failover: votes`). */
  vote: ElectionState["vote"];
  configuration: Leadership | null;
  /** What this site has found out about the others, for the coordinator (`monitors`). */
  peers: readonly PeerBelief[];
  /** Generation of the local data. Below `view.generation`, the site is rebuilding. */
  generation: number;
  /** The epoch in which this incarnation entered that generation. Earlier requests concern other data. */
  generationSince: number;
  /** The disk's identity: the incarnation in which it was new. */
  disk: number;
  /** The epochs up to this one began before the disk, which may hold only part of what the site wrote in them. */
  diskEpoch: number;
  /** The generation that this disk is joining, or null for a full member. A spare must join too. */
  joining: number | null;
  /** While joining without a log: the sites to copy from, once the coordinator has named them. */
  copyFrom: readonly SiteId[] | null;
  /** The highest known epoch. */
  epochSeen: number;
  /** The highest epoch at start. Epochs up to it belong to an earlier incarnation. */
  epochAtStart: number;
  /** Version vector of the writes made or seen here in this generation. Observer-only. */
  shadow: Vector;
  /** The primaries' tenures in this log, oldest first. Primary-replica only. */
  history: readonly Tenure[];
  /** `change.above` of the last configuration change traced, or null. */
  changeTraced: number | null;
  /** The role and epoch last recorded; null before the first. */
  role: { readonly role: Role; readonly epoch: number } | null;
  /** The browser tab is in the background. */
  hidden: boolean;
  /** How many entries a second this site can apply, as injected; null is without a limit. */
  applyPerSec: number | null;
  /** Null while the capacity is unlimited. */
  work: WorkQueue | null;
  /** `lease-tick` only: a demoting view, deferred until the primary notices that its lease has expired. */
  deferredView: View | null;
  /** Why this site, although named primary, must not act yet; null once it is ready. */
  preparing: string | null;
  /** True once the tab has closed. All further inputs are ignored. */
  left: boolean;
  readonly beats: Beats;
  /** Failsafe mode: a primary's lease may rest on this site's confirmation until then, so it accepts no grant. */
  pledge: { readonly primary?: SiteId; readonly untilMono: number };
  /** Open operations, by their `key`. */
  readonly requests: Map<string, Request>;
  /** Number of the last request forwarded by this incarnation, under whatever mode: no number comes twice. */
  lastRequest: number;
  /** Bounded cache of outcomes, to deduplicate forwarded writes. */
  readonly answered: Map<string, Outcome>;
  /** Members awaiting a snapshot of a generation that this site has not reached yet. */
  readonly snapshotRequesters: Set<SiteId>;
  /** Local writes missing from the surviving history, oldest first. Bounded. */
  discarded: readonly DiscardedWrite[];
  /** The last reported state of each link; absent if unknown. */
  readonly linkUp: Map<SiteId, boolean>;
  outputs: EngineOutput[];
  /** Sequence number of the last journal write issued; `persistedSeq` is the last one known to be durable. */
  persistSeq: number;
  persistedSeq: number;
  /** The delay that the `disk` fault adds to the journal write in progress, or 0. */
  flushDelayMs: number;
  /** How long the latest request waited for the processor. */
  waitedMs: number;
  /** The primary that last rejected a forwarded request as too busy, and when. */
  busyPrimary: { readonly site: SiteId; readonly mono: number } | null;
  gates: Gate[];
  /** Callbacks queued by `atEnd`. */
  readonly deferred: Set<() => void>;
  /** Records known to be on disk, counted for the trace. */
  persistedRecords: number;
  /** Records in the journal since it was last replaced; decides when to compact. */
  journalRecords: number;
};

/** Numbers of one incarnation's requests; the next incarnation starts above them. */
const requestsPerIncarnation = 1_000_000_000;

/** Creates an empty site. The random stream counts incarnations from the start of the run, so replays match. */
export function createSite(identity: EngineIdentity): Site {
  const { site, seed, incarnation, firstLife = 1 } = identity;
  return {
    identity,
    random: randomStream(seed, `${site}, life ${incarnation - firstLife + 1}`),
    now: { mono: 0, wall: 0 },
    view: null,
    leadership: nobodyLeads,
    vote: null,
    configuration: null,
    peers: [],
    generation: 0,
    generationSince: 0,
    disk: incarnation,
    diskEpoch: 0,
    joining: null,
    copyFrom: null,
    epochSeen: 0,
    epochAtStart: 0,
    shadow: {},
    history: [],
    changeTraced: null,
    role: null,
    hidden: false,
    applyPerSec: null,
    work: null,
    deferredView: null,
    preparing: null,
    left: false,
    beats: {
      number: 0,
      sentMono: new Map(),
      lastAnswered: 0,
      answeredMono: null,
      leaseMs: 0,
      grantsFrom: 1,
      granted: false,
      leaseUntil: null,
      heldAtTick: false,
      lapsedMono: null,
      challengedBy: null,
    },
    pledge: { untilMono: -Infinity },
    requests: new Map(),
    lastRequest: identity.incarnation * requestsPerIncarnation,
    answered: new Map(),
    snapshotRequesters: new Set(),
    discarded: [],
    linkUp: new Map(),
    outputs: [],
    persistSeq: 0,
    persistedSeq: 0,
    flushDelayMs: 0,
    waitedMs: 0,
    busyPrimary: null,
    gates: [],
    deferred: new Set(),
    persistedRecords: 0,
    journalRecords: 0,
  };
}

/** True for the site's first incarnation in this pod, which cannot have lost a disk. */
export function isFirstIncarnation({ identity: { incarnation, firstLife = 1 } }: Site): boolean {
  return incarnation === firstLife;
}

export function send(site: Site, to: SiteId, message: SiteMessage, lane: "replication" | "stream"): void {
  site.outputs.push({ type: "send", to, lane, message });
}

export function sendToCoordinator(site: Site, message: SiteToCoordinator): void {
  site.outputs.push({ type: "coordinate", message });
}

/**
 * Emits a trace event. A run's digest hashes the whole trace, so rewording a note, a reason or a refusal changes it.
 *
 * An object spread costs many times as much as a written-out literal, so hot paths list every field of their events
 * and messages.
 */
export function record(site: Site, event: TraceBody): void {
  site.outputs.push({ type: "record", event });
}

export function note(site: Site, text: string): void {
  record(site, { kind: "note", text: text.slice(0, 500) });
}

export function setTimer(site: Site, id: TimerId, afterMs: number): void {
  site.outputs.push({ type: "set-timer", id, afterMs });
}

export function cancelTimer(site: Site, id: TimerId): void {
  site.outputs.push({ type: "cancel-timer", id });
}

/** Appends records to the journal. What depends on them goes through `whenDurable`. */
export function persist(site: Site, records: readonly JournalRecord[]): void {
  site.journalRecords += records.length;
  emitPersist(site, records, false);
}

/** Makes the journal exactly these records. */
export function replaceJournal(site: Site, records: readonly JournalRecord[]): void {
  site.journalRecords = records.length;
  emitPersist(site, records, true);
}

function emitPersist(site: Site, records: readonly JournalRecord[], replace: boolean): void {
  site.persistSeq += 1;
  site.outputs.push({ type: "persist", seq: site.persistSeq, records, replace });
  whenDurable(site, () => {
    site.persistedRecords += records.length;
  });
}

/** Runs `run` once everything persisted so far is on disk; at once when nothing is on its way there. */
export function whenDurable(site: Site, run: () => void): void {
  if (isJournalFlushed(site)) run();
  else site.gates.push({ seq: site.persistSeq, run });
}

/** True when everything persisted so far is on disk. */
export function isJournalFlushed(site: Site): boolean {
  return site.persistedSeq === site.persistSeq;
}

/** Runs `run` once when the present input has been handled, however often that is asked for. */
export function atEnd(site: Site, run: () => void): void {
  site.deferred.add(run);
}

/** Runs what waited for the end of the input. */
export function runDeferred({ deferred }: Site): void {
  if (deferred.size === 0) return;
  for (const run of deferred) run();
  deferred.clear();
}

/** Handles the input `persisted`: opens every gate up to `seq`, in order. */
export function openGates(site: Site, seq: number): void {
  site.persistedSeq = Math.max(site.persistedSeq, Math.min(seq, site.persistSeq));
  while (site.gates.length > 0 && (site.gates[0]?.seq ?? 0) <= site.persistedSeq) site.gates.shift()?.run();
}

/** True when the present view counts this site among those that hold data. */
export function isMember(site: Site): boolean {
  return site.view?.members.includes(site.identity.site) ?? false;
}

/** Retry timeout for a snapshot transfer, which may be megabytes. */
export function fullSyncTimeoutMs(site: Site): number {
  return 3 * (site.view?.cluster.detector.timeoutMs ?? 0);
}

/** The members of the present view other than this site. */
export function peersOf(site: Site): readonly SiteId[] {
  return (site.view?.members ?? []).filter((member) => member !== site.identity.site);
}
