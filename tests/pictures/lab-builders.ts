import { situationOf } from "@/lib/analysis/snapshot/situation";
import { cities } from "@/lib/cluster/presets/cities";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { noFaults } from "@/lib/protocol/faults";
import type { LabCode, PodId, SiteId } from "@/lib/protocol/ids";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { ActResult, ActSnapshot, LessonSnapshot, SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { Requests } from "@/lib/protocol/lab/result/clients";
import { notMeasured, type PartitionPart } from "@/lib/protocol/lab/result/parts";
import type { LabSnapshot, PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { origin } from "@/lib/protocol/position";

/** Builders of lab snapshots for tests and screenshots. */
const ids =
  "mumbai london helsinki istanbul almaty beijing tokyo montreal lima sao-paulo lagos nairobi singapore sydney";
export const fourteenSites = ids.split(" ") as SiteId[];

const placeOf = (id: SiteId) => {
  const place = cities.find((city) => city.id === id);
  if (place === undefined) throw new Error(`no city ${id}`);
  return place;
};

export function aCity(id: SiteId, overrides: Partial<CitySnapshot> = {}): CitySnapshot {
  const { city, lat, lon } = placeOf(id);
  return {
    site: id,
    city,
    lat,
    lon,
    part: "site",
    servedBy: null,
    isHere: true,
    isBot: false,
    joinedMs: 0,
    ...(overrides.servedBy && { savedBy: overrides.servedBy }),
    ...overrides,
  };
}

export function aSite(id: SiteId, overrides: Partial<PodSiteSnapshot> = {}): PodSiteSnapshot {
  const { city, lat, lon } = placeOf(id);
  return {
    id,
    city,
    lat,
    lon,
    role: "replica",
    status: "alive",
    presence: overrides.status === "dead" ? "crashed" : overrides.status === "empty" ? "empty" : "running",
    epoch: 1,
    position: origin,
    via: "direct",
    incarnation: 1,
    hidden: false,
    lagOps: 0,
    cannotWrite: null,
    ...overrides,
  };
}

/** A serving pod. Its primary is the first site with that role. */
export function aPod(
  sites: readonly PodSiteSnapshot[],
  overrides: Partial<PodSnapshot> = {},
  preset = "postgres-async",
): PodSnapshot {
  const cluster = resolveCluster({ preset });
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const leader = sites.find(({ role }) => role === "primary");
  return decided({
    id: "pod-1" as PodId,
    preset,
    view: {
      number: 1,
      epoch: 1,
      primary: leader?.id ?? null,
      members: sites.map(({ id }) => id),
      cluster: cluster.value,
      generation: 0,
      seed: null,
      lastReset: 0,
      phase: "serving",
      change: null,
      reason: "",
    },
    sites: [...sites],
    links: [],
    faults: noFaults,
    waitingFor: null,
    hints: [],
    trafficPerSec: 0,
    outage: null,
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
    conflicts: [],
    sides: [],
    cutSinceMs: null,
    nowMs: 60_000,
    ...overrides,
  });
}

/** Gives a pod the situation that its other fields imply. */
export function decided(pod: Omit<PodSnapshot, "situation">): PodSnapshot {
  return { ...pod, situation: situationOf(pod, pod.outage?.firstOkMs === null ? "down" : "up", []) };
}

export function aSide(
  name: string,
  own: readonly SiteId[],
  overrides: Partial<SideSnapshot> = {},
): SideSnapshot {
  return {
    name,
    cities: [...own],
    leaders: own.slice(0, 1),
    canWrite: true,
    why: null,
    saved: 0,
    ...overrides,
  };
}

type Parts = "writes" | "requests" | "waits" | "verdict" | "notes" | "outage" | "merge" | "primaryChanges";
/** A part may name only the fields that matter. */
export type ResultOverrides = Partial<Omit<ActResult, Parts>> & {
  readonly [Part in Parts]?: Partial<NonNullable<ActResult[Part]>> | undefined;
};

const noRequests: Requests = {
  reads: 0,
  staleReads: 0,
  ownStaleReads: 0,
  readWaitMs: null,
  readsWhileDown: 0,
  atOnce: { asked: 0, saved: 0 },
  unknownWrites: 0,
};

export const aResultSide = (
  name: string,
  sites: SiteId[],
  canSave: boolean,
): PartitionPart["sides"][number] => ({
  name,
  sites,
  canSave,
  service: notMeasured,
});

export function aResult(overrides: ResultOverrides = {}): ActResult {
  const { writes, requests, waits, verdict, notes, outage, merge, primaryChanges, ...parts } = overrides;
  const saved = writes?.saved ?? 100;
  return {
    untilMs: 0,
    missing: [],
    foreground: notMeasured,
    readings: notMeasured,
    ...parts,
    writes: {
      saved,
      savedByStudents: saved,
      failed: 0,
      lost: 0,
      lostBy: [],
      lostWithBots: 0,
      mayHaveSaved: [],
      undelivered: [],
      conflicts: 0,
      cause: null,
      ...writes,
    },
    requests: { ...noRequests, ...requests },
    waits: {
      worstMs: outage?.downMs ?? 0,
      customersWaitMs: null,
      lastClientMs: null,
      writeP50Ms: 40,
      latencies: [],
      wasInterrupted: false,
      ...waits,
    },
    verdict: { truth: null, requirements: null, inconclusive: null, ...verdict },
    notes: {
      mechanism: null,
      system: null,
      shortfall: null,
      skippedFault: null,
      refusal: null,
      decidedByLab: [],
      returned: [],
      ...notes,
    },
    ...(outage && { outage: { downMs: 0, phases: null, isStillDown: false, ...outage } }),
    ...(merge && { merge: { rule: writes?.lost ? "lww" : "crdt", votes: null, ...merge } }),
    ...(primaryChanges && {
      primaryChanges: {
        count: 1,
        unplanned: [],
        failovers: 1,
        falseFailovers: 0,
        twoPrimariesMs: 0,
        operatorMs: null,
        failbackMs: null,
        ...primaryChanges,
      },
    }),
  };
}

export const figuresFor = (shows: ActSnapshot["shows"]): ActSnapshot["figures"] =>
  shows === "merge" ? ["votes-cast", "votes-kept", "votes-kept-otherwise"] : ["downtime", "lost-writes"];

const act = (id: string, title: string, system: string, shows: ActSnapshot["shows"]): ActSnapshot => ({
  id,
  title,
  minutes: 8,
  system,
  shows,
  figures: figuresFor(shows),
  asks: null,
  result: null,
  expected: null,
});
const acts = [
  act("one-server", "One server", "Single server, no replica", "failover"),
  act("leader-dies", "The primary crashes", "PostgreSQL, asynchronous", "failover"),
  act("copy-first", "Synchronous replication", "PostgreSQL, synchronous", "failover"),
  act("room-splits", "A network partition", "Active-active, last-write-wins", "merge"),
  act("crdt", "The same, with a CRDT", "Active-active, CRDT", "merge"),
  act("own", "Your own system", "etcd", "systems"),
];

/** A lesson at the act with this index, or in the lobby for null. `results` overrides the acts in order. */
export function aLesson(
  index: number | null,
  now: Partial<NonNullable<LessonSnapshot["act"]>> = {},
  results: readonly Partial<ActSnapshot>[] = [],
): LessonSnapshot {
  const played = acts.map((each, i) => ({ ...each, ...results[i] }));
  const present = index === null ? undefined : played[index];
  return {
    name: "Active-passive or active-active?",
    minutes: 50,
    isOver: false,
    acts: played,
    act:
      index === null || present === undefined
        ? null
        : {
            index,
            id: present.id,
            step: "see",
            sinceMs: 0,
            answered: 0,
            isForming: false,
            waitingFor: null,
            question: null,
            task: { do: "vote", ask: "Pizza on Friday?", key: "votes", by: "route" },
            ...now,
          },
  };
}

export function aLab(overrides: Partial<LabSnapshot> = {}): LabSnapshot {
  return {
    code: "VEMGCC" as LabCode,
    title: "",
    phase: "open",
    locked: false,
    frozen: false,
    expiresAt: "2030-01-01T00:00:00Z",
    cities: fourteenSites.map((id) => aCity(id)),
    lesson: null,
    teacher: null,
    pods: [],
    ...overrides,
  };
}
