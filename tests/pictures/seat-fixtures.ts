import { causesOf } from "@/lib/analysis/results/receipts";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import { cities } from "@/lib/cluster/presets/cities";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { noFaults } from "@/lib/protocol/faults";
import type { LabCode, OpId, PodId, SiteId } from "@/lib/protocol/ids";
import type { ActSnapshot, ActTask, LessonSnapshot, SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { LossReason, LostWrite } from "@/lib/protocol/lab/seat";
import type { SeatSnapshot } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Operation } from "@/lib/protocol/operation";
import type { View } from "@/lib/protocol/view";
import type { ClientSeat, OpLine, Seat, SeatAct, SiteSeat, WaitingSeat } from "@/lib/tab/view-model";
import { decided } from "./lab-builders";

export const site = (id: string) => id as SiteId;

const north = ["montreal", "london", "helsinki", "istanbul", "almaty", "beijing", "tokyo"].map(site);
const south = ["lima", "sao-paulo", "lagos", "nairobi", "mumbai", "singapore", "sydney"].map(site);
const everybody = [...north, ...south];

export const vote: ActTask = { do: "vote", ask: "Pizza on Friday?", key: "pizza", by: "route" };

function placeOf(id: SiteId) {
  const found = cities.find((city) => city.id === id);
  if (found === undefined) throw new Error(`no city ${id}`);
  return found;
}

function clusterOf(preset: string) {
  const cluster = resolveCluster({ preset });
  if (!cluster.ok) throw new Error(`no preset ${preset}`);
  return cluster.value;
}

export function viewOf(preset: string, primary: string | null): View {
  return {
    number: 3,
    epoch: 3,
    primary: primary === null ? null : site(primary),
    members: everybody,
    cluster: clusterOf(preset),
    generation: 1,
    seed: null,
    lastReset: 1,
    phase: "serving",
    change: null,
    reason: "",
  };
}

export function sides(south_: Partial<SideSnapshot> = {}): SideSnapshot[] {
  const side = { canWrite: true, why: null, saved: 14 };
  return [
    { ...side, name: "North", cities: north, leaders: north.slice(0, 1) },
    { ...side, name: "South", cities: south, leaders: south.slice(0, 1), ...south_ },
  ];
}

export function pod(
  preset: string,
  primary: string | null,
  overrides: Partial<PodSnapshot> = {},
): PodSnapshot {
  return decided({
    id: "pod-1" as PodId,
    preset,
    view: viewOf(preset, primary),
    links: [],
    faults: noFaults,
    sites: everybody.map((id) => ({
      ...placeOf(id),
      id,
      role: id === primary ? "primary" : "replica",
      status: "alive",
      presence: "running",
      epoch: 3,
      position: { epoch: 3, lsn: 1204 },
      via: "direct",
      incarnation: 1,
      hidden: false,
      lagOps: 0,
      cannotWrite: null,
    })),
    waitingFor: null,
    hints: [],
    trafficPerSec: 0,
    outage: null,
    conflicts: [],
    sides: [],
    figures: {
      writesOk: 0,
      writesFailed: 0,
      writesUnknown: 0,
      readsOk: 0,
      readsFailed: 0,
      lostWrites: 0,
      silentConflicts: 0,
      failovers: 0,
      availabilityPct: null,
    },
    cutSinceMs: null,
    nowMs: 60_000,
    ...overrides,
  });
}

export function lab(pods: readonly PodSnapshot[], lesson: Partial<LessonSnapshot> = {}): LabSnapshot {
  return {
    code: "K7QF3M" as LabCode,
    title: "Databases, week 6",
    phase: "",
    locked: false,
    frozen: false,
    expiresAt: "2026-12-20T12:00:00Z",
    cities: everybody.map((id, i) => ({
      ...placeOf(id),
      site: id,
      part: "site",
      servedBy: null,
      isHere: true,
      isBot: false,
      joinedMs: i * 1000,
    })),
    lesson: {
      name: "Active-passive or active-active?",
      minutes: 50,
      acts: [],
      act: null,
      isOver: false,
      ...lesson,
    },
    teacher: null,
    pods: [...pods],
  };
}

export function op(n: number, what: Operation, outcome: "waiting" | "refused" | "unknown" | string): OpLine {
  const line = { id: `tokyo.1:${n}`, op: what, startedAt: 0, tookMs: 41 };
  const failed = { value: null, servedBy: null, epoch: 3 };
  if (outcome === "waiting") return { ...line, outcome: null, tookMs: null };
  if (outcome === "refused")
    return {
      ...line,
      outcome: { ...failed, status: "fail", error: "NO_PRIMARY", why: "There is no primary." },
    };
  if (outcome === "unknown")
    return {
      ...line,
      tookMs: 5000,
      outcome: { ...failed, status: "unknown", error: "TIMEOUT", why: "The request timed out." },
    };
  return { ...line, outcome: { status: "ok", value: n, version: line.id, servedBy: outcome, epoch: 3 } };
}

export const aVote: Operation = { f: "increment", key: "pizza", by: 1 };

export function rejectedVote(by: string): OpLine {
  return {
    ...op(1, aVote, by),
    outcome: { status: "fail", error: "OVERLOADED", why: "", value: null, servedBy: site(by), epoch: 3 },
  };
}

export function lost(n: number, why: LossReason, what: Operation = aVote): LostWrite {
  const id = `tokyo.1:${n}` as OpId;
  return { op: id, what, savedBy: site("mumbai"), savedAtMs: 7_000, lostAtMs: 20_000, why };
}

export function act(overrides: Partial<SeatAct> = {}): SeatAct {
  return {
    id: "a",
    step: "see",
    task: vote,
    isForming: false,
    question: null,
    answer: null,
    tried: null,
    side: null,
    ...overrides,
  };
}

/** A lab whose teacher has moved on to this slide of the act. */
export function showing(slide: "result" | "takeaway", finished: ActSnapshot): SeatSnapshot {
  const current = {
    id: finished.id,
    step: "explain",
    ...(slide === "takeaway" && { showsTakeaway: true as const }),
    task: vote,
    question: null,
    isForming: false,
  } as const;
  return {
    ...lab([pod("postgres-async", "mumbai")]),
    lesson: { name: "Failover", minutes: 8, acts: [finished], act: current, isOver: false },
  };
}

function engineOf(id: SiteId, snapshot: PodSnapshot): EngineSnapshot {
  const isPrimary = snapshot.view.primary === id || snapshot.view.primary === null;
  return {
    site: id,
    role: isPrimary ? "primary" : "replica",
    epoch: 3,
    view: snapshot.view,
    primary: snapshot.view.primary,
    position: { epoch: 3, lsn: 1204 },
    reigns: [
      { epoch: 2, by: site("london"), beginLsn: 900 },
      { epoch: 3, by: site("mumbai"), beginLsn: 1196 },
    ],
    entries: [1195, 1196, 1197, 1198].map((lsn) => ({
      lsn,
      epoch: lsn < 1196 ? 2 : 3,
      op: { f: "increment", key: "pizza", by: 1 },
      opId: null,
      isApplied: lsn < 1198,
    })),
    crdtEntries: [
      { key: "pizza", type: "counter", site: site("mumbai"), value: 14 },
      { key: "pizza", type: "counter", site: site("nairobi"), value: 9 },
    ],
    lagOps: isPrimary ? 0 : 2,
    leaseUntilMono: null,
    ...(snapshot.view.primary !== null && {
      replication: {
        settledLsn: 1202,
        replicas: isPrimary ? 13 : null,
        upstream: snapshot.view.primary,
        inContact: 1,
      },
      classWrites: { count: 23, pending: isPrimary ? 2 : 0, isExact: true },
      unansweredSec: 0,
      ...(isPrimary && { lease: { leftSec: 1, fullSec: 3 } }),
    }),
    syncSet: [],
    merges: {},
    receipts: [],
    seen: {},
    keys: {
      pizza: { value: 23, type: "counter", version: "nairobi.1:12" },
      "seat-12": { value: "lima", type: "value", version: "lima.1:3" },
      "cart-9": { value: ["tent", "rope"], type: "set", version: "lagos.2:7" },
    },
    degraded: null,
    diverged: null,
    discarded: [],
    owed: 0,
    tombstones: 0,
    versions: null,
    pendingOps: 0,
    cannotWrite: null,
    monitor: null,
  };
}

function factsOf(id: SiteId, snapshot: LabSnapshot) {
  const { code, title, frozen, locked } = snapshot;
  return {
    lab: { code, title, frozen, locked },
    site: id,
    city: placeOf(id).city,
    seatId: "s",
    seatName: id,
    freshSeat: false,
    server: "connected" as const,
    serverAwaySince: null,
    prompt: null,
    offline: null,
    missedAct: null,
    cannotWrite: null,
    snapshot,
    podSnapshot: snapshot.pods[0] ?? null,
    act: null,
    ops: [],
    hasAllOps: true,
    ownVotes: { saved: 3, isSinceReturn: false },
    ...lossFacts({}),
    notices: [],
    dropped: {},
  };
}

function lossFacts({ lost = [] }: Partial<Pick<SiteSeat, "lost">>) {
  return { lost, lostCount: lost.length, lossCauses: causesOf(lost.toReversed()) };
}

type Change = Omit<Partial<SiteSeat>, "engine"> & { readonly engine?: Partial<EngineSnapshot> };

/** A seat that runs this city's site in the snapshot's first pod. */
export function siteSeat(id: string, snapshot: LabSnapshot, { engine, ...overrides }: Change = {}): SiteSeat {
  const [first] = snapshot.pods;
  if (first === undefined) throw new Error("no pod");
  return {
    ...factsOf(site(id), snapshot),
    part: "site",
    pod: first.id,
    state: "running",
    links: [],
    timeline: [],
    engine: { ...engineOf(site(id), first), ...engine },
    page: { ready: true, text: "", lwwText: "", crdtRuns: [], lwwRuns: [], editors: [] },
    clock: { offsetMs: 0, errMs: 3, skewMs: 0 },
    ...lossFacts(overrides),
    ...overrides,
  };
}

export function aClientSeat(
  id: string,
  snapshot: LabSnapshot,
  overrides: Partial<ClientSeat> = {},
): ClientSeat {
  return {
    ...factsOf(site(id), snapshot),
    part: "customer",
    pod: "pod-1" as PodId,
    servedBy: site("mumbai"),
    ...lossFacts(overrides),
    ...overrides,
  };
}

export function waitingSeat(id: string, snapshot: LabSnapshot): WaitingSeat {
  return { ...factsOf(site(id), snapshot), podSnapshot: null, part: "waiting", pod: null };
}

const refused = {
  status: "fail",
  error: "FROZEN",
  why: "",
  value: null,
  servedBy: null,
  epoch: 0,
  tookMs: 0,
} as const;

/** A no-op seat for static rendering. */
export const stubSeat: Seat = {
  store: { get: () => ({ phase: "joining", retryingAfter: null }), subscribe: () => () => undefined },
  currentView: () => ({ phase: "joining", retryingAfter: null }),
  run: async () => refused,
  perform: async () => refused,
  pick: async () => true,
  answer: async () => true,
  tried: async () => true,
  crash: async () => undefined,
  restart: async () => undefined,
  rejoin: async () => null,
  device: "laptop",
  setConnected: () => {},
  shutDown: () => {},
  comeBack: async () => {},
  abandonDisk: async () => {},
  assist: () => {},
  chooseSide: async () => true,
  decide: async () => true,
  requestSeat: () => {},
  dismissMissedAct: () => {},
  dismissDiscarded: () => undefined,
  pageDocument: () => null,
  openPage: () => undefined,
  close: () => undefined,
};
