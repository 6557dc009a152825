import { cities } from "@/lib/cluster/presets/cities";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ActSnapshot, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { spreadOut } from "@/lib/teaching/lesson/distance";
import {
  aCity,
  aLab,
  aLesson,
  aPod,
  aResult,
  aResultSide,
  aSide,
  aSite,
  type ResultOverrides,
} from "./lab-builders";
import { aReport } from "./report-states";

const fortyCities = spreadOut(cities, 40);

const question = {
  ask: "Will every saved vote still be there?",
  answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
  soon: "In a moment we crash the primary.",
};

/** The occupied cities, with the students spread evenly over them. */
function seatingOf(students: number) {
  const occupied = fortyCities.slice(0, students);
  return occupied.map((city, i) => ({ ...city, seats: Math.ceil((students - i) / occupied.length) }));
}

function halvesOf(students: number) {
  const ids = seatingOf(students)
    .toSorted((a, b) => a.lon - b.lon)
    .map(({ id }) => id);
  const middle = Math.floor(ids.length / 2);
  return { west: ids.slice(0, middle), east: ids.slice(middle) };
}

/** Results that grow with the class, and reach five digits at 300 students. */
function actsOf(students: number) {
  const { west, east } = halvesOf(students);
  const losses = (each: number, more: ResultOverrides["writes"]) => ({
    writes: {
      saved: students * 160,
      lost: students * each,
      lostBy: seatingOf(students).map(({ id, seats }) => ({ site: id, count: seats * each })),
      ...more,
    },
    requests: { reads: students * 160, staleReads: students * 68 },
    verdict: { truth: 1 },
  });
  const sides = [aResultSide("West", west, true), aResultSide("East", east, true)];
  const [lost, kept] = [students * 76, students * 80];
  const bySide = [
    { name: "West", cast: lost, kept: 0, crdt: lost },
    { name: "East", cast: kept, kept, crdt: kept },
  ];
  const expected = [students / 5, (students * 3) / 5, students / 5];
  const failover = aResult({
    ...losses(36, { cause: "The primary had not replicated them yet" }),
    outage: { downMs: 4200, phases: { noticedMs: 3100, decidedMs: 400, savedMs: 700 } },
    crash: {
      sites: seatingOf(students)
        .slice(0, 1)
        .map(({ id }) => id),
    },
    primaryChanges: { count: 1 },
  });
  const merge = aResult({
    ...losses(76, { conflicts: students * 34 }),
    partition: { sides },

    merge: { votes: { cast: lost + kept, lww: kept, crdt: lost + kept, siblings: [lost, kept], bySide } },
  });
  const majority = aResult({
    outage: { downMs: 4400 },
    partition: { sides: sides.map((side) => ({ ...side, canSave: side.sites.length > west.length })) },
    verdict: { truth: 1 },
  });
  return {
    failover: { does: "vote", expected, result: failover, takeaway: takeawayFor("async-replication") },
    merge: {
      does: "vote",
      shows: "merge",
      figures: ["votes-cast", "votes-kept", "votes-kept-otherwise"],
      expected,
      result: merge,
      takeaway: takeawayFor("lww"),
    },
    majority: {
      asks: "sidesThatSaved",
      figures: ["writable-sides", "lost-writes"],
      expected,
      result: majority,
    },
  } satisfies Record<string, Partial<ActSnapshot>>;
}

function labOf(students: number, lesson: LessonSnapshot, pod?: PodSnapshot): LabSnapshot {
  const seating = seatingOf(students);
  const classCities = seating.map(({ id, seats }): CitySnapshot => {
    const hasSite = pod?.sites.some((site) => site.id === id) === true;
    return aCity(id, {
      ...(!hasSite && { part: pod ? "customer" : "waiting", servedBy: pod?.sites[0]?.id ?? null }),
      ...(seats > 1 && { clients: seats - Number(hasSite) }),
    });
  });
  return aLab({
    cities: classCities,
    students: { here: students, joined: students },
    lesson,
    pods: pod ? [pod] : [],
    teacher: {
      say: "Keep voting.",
      next: "Crash the primary",
      counts: actsOf(students).failover.expected,
      quiet: seating
        .flatMap(({ id, seats }) => Array.from({ length: seats }, () => id))
        .slice(0, students / 5),
      forward: { do: "next", position: "" },
      backward: { do: "back", position: "" },
      isStopped: false,
    },
  });
}

/** The scenes of a lesson with this many students, a multiple of five. */
export function labsWith(students: number) {
  const ids = seatingOf(students).map(({ id }) => id);
  const { west, east } = halvesOf(students);
  const { failover, merge, majority } = actsOf(students);
  const sites = ids.map((id, i) => aSite(id, { role: i === 0 ? "primary" : "replica" }));
  const crashed = sites.map((site, i) =>
    i === 0 ? aSite(site.id, { ...site, status: "dead", presence: "crashed" as const }) : site,
  );
  const outage = { lastOkMs: 56_600, firstOkMs: 60_000, failed: students * 36 };
  const sides = [
    aSide("West", west, { leaders: west, saved: students * 76 }),
    aSide("East", east, { leaders: east, saved: students * 80 }),
  ];
  const writers = ids.map((id) => aSite(id, { role: "primary" }));
  const raft = aPod(sites, {}, "etcd-raft");
  const cluster = { ...raft.view.cluster, raft: { ...raft.view.cluster.raft, voters: ids.length } };
  const most = (students * 4) / 5;
  const during = (now: Parameters<typeof aLesson>[1], act: Partial<ActSnapshot> = {}, pod = aPod(sites)) =>
    labOf(students, aLesson(1, { question, ...now }, [{}, act]), pod);
  const played = aLesson(null, {}, [failover, failover, majority, merge, merge]);
  return {
    lobby: labOf(students, aLesson(null)),
    predict: during({ step: "predict", poll: { id: "1", kind: "prediction" }, answered: most }),
    "map-calm": during({}),
    "map-outage": during({}, {}, aPod(crashed, { outage })),
    "map-one-server": during({}, {}, aPod(crashed.slice(0, 1), { outage })),
    "map-partition": during({}, {}, aPod(writers, { sides, cutSinceMs: 22_000 }, "yjs")),
    "hands-on": during({ byHand: { do: "restart", sites: ids, done: west } }),
    exercise: during({
      question: null,
      solved: most,
      task: { do: "merge", exercise: "cart", ask: "Merge two carts", key: "cart", by: "site" },
    }),
    "failover-result": during({ step: "explain" }, failover),
    "merge-result": during({ step: "explain" }, merge),
    "majority-result": during({ step: "explain" }, majority, { ...raft, view: { ...raft.view, cluster } }),
    "failover-takeaway": during({ step: "explain", showsTakeaway: true }, failover),
    "merge-takeaway": during({ step: "explain", showsTakeaway: true }, merge),
    summary: labOf(students, { ...played, isOver: true, reportToken: "abcdefghijkl" }),
  };
}

export function reportWith(students: number): ClassReport {
  const { failover, merge } = actsOf(students);
  const results: Record<string, Partial<ActSnapshot>> = { "leader-dies": failover, "room-splits": merge };
  return {
    ...aReport,
    students,
    acts: aReport.acts.map((act) => ({
      ...act,
      expected: failover.expected,
      ...results[act.id],
      does: "vote",
    })),
    cities: seatingOf(students).map(({ id, city, lat, lon, seats }) => ({
      site: id,
      city,
      lat,
      lon,
      isBot: false,
      ...(seats > 1 && { students: seats }),
      deeds: [
        { act: "leader-dies", saved: seats * 160, lost: seats * 36 },
        { act: "room-splits", saved: seats * 160, lost: seats * 76 },
      ],
    })),
  };
}
