import { assert } from "../../../../lib/kernel/assert";
import type { CoordinatorToSite, Heartbeat } from "../../../../lib/protocol/coordination/message";
import { isDecidedBySites } from "../../../../lib/protocol/deciders";
import type { SiteId } from "../../../../lib/protocol/ids";
import type { Position } from "../../../../lib/protocol/position";
import type { View } from "../../../../lib/protocol/view";

/** One incarnation of a fake site. It speaks the coordination protocol but replicates nothing. */
export type FakeSite = {
  readonly site: SiteId;
  readonly incarnation: number;
  /** Cut from the coordinator: everything in both directions is lost. */
  cut: boolean;
  /** Frozen: handles nothing, sends nothing, and its lease runs on. */
  frozen: boolean;
  gone: boolean;
  /** True once the coordinator knows of the connection. */
  told: boolean;
  view: View | null;
  beat: number;
  nextBeat: number;
  /** When each unanswered beat was sent, and in which epoch. */
  readonly sent: Map<number, { readonly mono: number; readonly epoch: number }>;
  leaseUntil: number;
  /** Every lease it has held, by its own clock. */
  readonly leases: { readonly from: number; until: number }[];
  /** Every view it applied: the time and the primary. */
  readonly obeyed: { readonly at: number; readonly primary: SiteId | null }[];
  /** What arrived while it was frozen. */
  readonly inbox: CoordinatorToSite[];
  /** True once it has sent its release. */
  released: boolean;
  isWiped: boolean;
  disk: number;
  /** A test ends the join by clearing this. */
  joining: number | undefined;
  position: Position;
  seenDigest: string;
  /** Null means the view's generation. */
  generation: number | null;
  syncSet: readonly SiteId[];
  /** What the coordinator last echoed. */
  echoed: readonly SiteId[];
  role: Heartbeat["role"];
  hidden: boolean;
  /** Null means fully applied. */
  appliedLsn: number | null;
  upstream: Heartbeat["upstream"];
  peers: Heartbeat["peers"];
  /** How often it was asked to rejoin. */
  rejoins: number;
  /** The epoch it claims where the sites decide; null follows the view. */
  claim: number | null;
};

/** Creates the next incarnation, with the previous one's disk unless that was wiped. */
export function createFakeSite(site: SiteId, former: FakeSite | undefined): FakeSite {
  const incarnation = (former?.incarnation ?? 0) + 1;
  const kept = former?.isWiped ? undefined : former;
  return {
    site,
    incarnation,
    isWiped: false,
    cut: former?.cut ?? false,
    frozen: false,
    gone: false,
    told: false,
    view: null,
    beat: 0,
    nextBeat: Number.POSITIVE_INFINITY,
    sent: new Map(),
    leaseUntil: -1,
    leases: [],
    obeyed: [],
    inbox: [],
    released: false,
    disk: kept?.disk ?? incarnation,
    joining: kept?.joining,
    position: kept?.position ?? { epoch: 0, lsn: 0 },
    seenDigest: kept?.seenDigest ?? "",
    generation: null,
    syncSet: [],
    echoed: [],
    role: "replica",
    hidden: false,
    appliedLsn: null,
    upstream: null,
    peers: [],
    claim: null,
    rejoins: 0,
  };
}

type ViewMessage = Extract<CoordinatorToSite, { type: "view" }>;

/** Applies a view. Returns false if it is not newer. */
export function applyView(life: FakeSite, { view, joinsFrom = Infinity }: ViewMessage, now: number): boolean {
  if (life.view !== null && view.number <= life.view.number) return false;
  if (life.view?.epoch !== view.epoch || life.view.primary !== view.primary) dropLease(life, now);
  if (life.view === null && life.disk === life.incarnation && life.disk >= joinsFrom)
    life.joining = view.generation;
  if (life.joining !== view.generation) life.joining = undefined;
  const wasDecided = life.view !== null && isDecidedBySites(life.view.cluster);
  life.view = view;
  life.obeyed.push({ at: now, primary: view.primary });
  life.role = roleAfter(life, view, wasDecided);
  return true;
}

/** Where sites elect the primary, the view does not assign roles. */
function roleAfter({ site, role }: FakeSite, view: View, wasDecided: boolean): Heartbeat["role"] {
  if (role === "rebuilding" || (isDecidedBySites(view.cluster) && wasDecided)) return role;
  return view.primary === site && !isDecidedBySites(view.cluster) ? "primary" : "replica";
}

/** Handles a heartbeat reply. A lease counts from the send time, within the same epoch only. */
export function handleBeatReply(
  life: FakeSite,
  reply: Extract<CoordinatorToSite, { type: "beat-reply" }>,
  now: number,
): void {
  const beat = life.sent.get(reply.beat);
  life.sent.delete(reply.beat);
  life.echoed = reply.syncSet;
  if (beat === undefined || !reply.granted) return;
  if (life.view?.primary !== life.site || beat.epoch !== life.view.epoch) return;
  assert(beat.mono === reply.sentMono, "the coordinator echoes what the beat said");
  life.joining = undefined;
  life.leaseUntil = Math.max(life.leaseUntil, reply.sentMono + reply.leaseMs);
  life.leases.push({ from: now, until: life.leaseUntil });
}

export function dropLease(life: FakeSite, now: number): void {
  life.leaseUntil = -1;
  for (const lease of life.leases) lease.until = Math.min(lease.until, now);
}

export function heartbeatOf(life: FakeSite, view: View, now: number): Heartbeat {
  return {
    type: "heartbeat",
    incarnation: life.incarnation,
    beat: life.beat,
    sentMono: now,
    viewNumber: view.number,
    epoch: life.claim ?? view.epoch,
    generation: life.generation ?? view.generation,
    disk: life.disk,
    joining: life.joining,
    role: life.role,
    position: life.position,
    seenDigest: life.seenDigest,
    syncSet: [...life.syncSet],
    hidden: life.hidden,
    appliedLsn: life.appliedLsn ?? life.position.lsn,
    upstream: life.upstream,
    peers: life.peers,
  };
}
