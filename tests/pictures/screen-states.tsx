import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { cities } from "@/lib/cluster/presets/cities";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { HandStep } from "../../lib/protocol/lab/hand-step";
import { BusyScreen } from "./busy-screen";
import {
  aCity,
  aLab,
  aLesson,
  aPod,
  aResult,
  aResultSide,
  aSide,
  aSite,
  fourteenSites,
} from "./lab-builders";
import type { PageState } from "./page-state";
import { failover, merge } from "./screen-results";

const north = ["london", "helsinki", "istanbul", "almaty", "beijing", "tokyo", "montreal"] as SiteId[];
const south = fourteenSites.filter((id) => !north.includes(id));
const primarySite = aSite("mumbai" as SiteId, { role: "primary" });
const replicas = fourteenSites.slice(1).map((id) => aSite(id));

const question = {
  ask: "Will every saved vote still be there?",
  answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
  soon: "In a moment we crash the primary.",
};
const whyNot = [
  "The latest votes were only on the primary’s disk.",
  "",
  "Votes replicated before the partition survive.",
];
const results = [
  { result: aResult({ outage: { downMs: 21_000 } }) },
  { result: failover, expected: [8, 4, 2], whyNot },
  { result: aResult({ outage: { downMs: 4600 }, requests: { staleReads: 2 } }) },
  { result: merge },
  { result: aResult({ requests: { staleReads: 11 } }), shows: "systems" as const },
];

const answered = { shows: "failover" as const, expected: [8, 4, 2] };
const undelivered = [{ site: "lima" as SiteId, count: 24 }];
const nap = { from: "tokyo" as SiteId, to: primarySite.id };

const fastClock = aResult({
  writes: { lost: 120, lostBy: [{ site: "lima" as SiteId, count: 120 }] },
  verdict: { truth: 1 },
  fastClock: {
    site: "london" as SiteId,
    aheadMs: 5000,
    beat: { site: "lima" as SiteId, atMs: 30_000, byMs: 29_000 },
    learned: null,
  },
});
const threeOfFive = aResult({ requests: { reads: 240 }, waits: { writeP50Ms: 1003 }, verdict: { truth: 0 } });
const oneSide = aResult({
  outage: { downMs: 4400, phases: { noticedMs: 3700, decidedMs: 400, savedMs: 300 } },
  verdict: { truth: 1 },
  partition: {
    sides: [aResultSide("North", north, true), aResultSide("South", south, false)],
  },
});

function partitionedPod(
  one: Parameters<typeof aSide>[2],
  other: Parameters<typeof aSide>[2],
  preset?: string,
) {
  const leaders = [one?.leaders ?? north.slice(0, 1), other?.leaders ?? south.slice(0, 1)].flat();
  return aPod(
    fourteenSites.map((id) =>
      aSite(id, { role: leaders.includes(id) ? "primary" : "replica", status: "partitioned" }),
    ),
    { sides: [aSide("North", north, one), aSide("South", south, other)], cutSinceMs: 22_000 },
    preset,
  );
}

/** The cities of a rehearsal (one student plus bots), where the primary is surrounded by its replicas on the map. */
const rehearsing =
  "mumbai frankfurt lagos cape-town jakarta sydney tokyo honolulu oregon virginia lima".split(
    " ",
  ) as SiteId[];
const alone = rehearsing.slice(0, 1);
const rest = rehearsing.slice(1);
const cutOff = aPod(
  rehearsing.map((id) =>
    aSite(id, { role: alone.includes(id) ? "primary" : "replica", status: "partitioned" }),
  ),
  {
    sides: [
      aSide("Mumbai", alone, { saved: 24 }),
      aSide("The rest", rest, { leaders: [], canWrite: false, why: "No primary is reachable." }),
    ],
    cutSinceMs: 55_000,
  },
);

/** Under consensus, five sites are voters and the rest are learners. */
const raftPod = aPod([primarySite, ...replicas], {}, "etcd-raft");
const { cluster } = raftPod.view;
const fiveVoters = {
  ...raftPod,
  view: { ...raftPod.view, cluster: { ...cluster, raft: { ...cluster.raft, voters: 5 } } },
};

const fullClass = cities.slice(0, 40).map(({ id }) => id);

/** A class of forty, of which `count` are prompted for a hands-on step. A third have done it. */
function handsOnLab(verb: HandStep["do"], count: number): LabSnapshot {
  const byHand = {
    do: verb,
    sites: fullClass.slice(-count),
    done: fullClass.slice(-count).filter((_, i) => i % 3 === 1),
  };
  return aLab({
    cities: fullClass.map((id) => aCity(id)),
    lesson: aLesson(3, { byHand }),
    pods: [
      aPod(
        fullClass.map((id) => aSite(id, { role: "primary" })),
        {},
        "yjs",
      ),
    ],
  });
}

const isolatedSides = north.map((name) => ({ name, cast: 2, kept: 0, crdt: 2 }));
const manySides = aResult({
  ...merge,
  missing: ["lima" as SiteId],
  merge: {
    votes: {
      cast: 23,
      lww: 9,
      crdt: 23,
      siblings: [9, ...isolatedSides.map(({ cast }) => cast)],
      bySide: [{ name: "The rest", cast: 9, kept: 9, crdt: 9 }, ...isolatedSides],
    },
  },
});

const labs: Readonly<Record<string, LabSnapshot>> = {
  "screen-lobby": aLab({
    cities: fourteenSites.map((id) => aCity(id, { part: "waiting", joinedMs: id === "nairobi" ? 9 : 0 })),
    lesson: aLesson(null),
  }),
  "screen-long-title": aLab({
    title: "Hochverfügbarkeitsarchitekturgrundlagenpraktikumswiederholungsveranstaltung2026W",
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-lobby-empty": aLab({ cities: [], lesson: aLesson(null) }),
  "screen-predict": aLab({
    lesson: aLesson(1, { step: "predict", question, answered: 9 }),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-outage": aLab({
    lesson: aLesson(1),
    pods: [
      aPod([{ ...primarySite, status: "dead", presence: "crashed" as const }, ...replicas], {
        outage: { lastOkMs: 56_600, firstOkMs: 60_000, failed: 9 },
        nowMs: 60_000,
        waitingFor: "The coordinator is collecting the replicas' log positions.",
      }),
    ],
  }),
  "screen-customers": aLab({
    lesson: aLesson(0),
    cities: fourteenSites.map((id) =>
      id === "lagos" ? aCity(id) : aCity(id, { part: "customer", servedBy: "lagos" as SiteId }),
    ),
    pods: [
      aPod([aSite("lagos" as SiteId, { role: "primary", status: "dead" })], {
        outage: { lastOkMs: 50_800, firstOkMs: 60_000, failed: 20 },
        nowMs: 60_000,
      }),
    ],
  }),
  "screen-rift": aLab({ lesson: aLesson(3), pods: [partitionedPod({ saved: 14 }, { saved: 9 })] }),
  "screen-rift-no-leader": aLab({
    lesson: aLesson(5),
    pods: [
      partitionedPod(
        {
          leaders: [],
          canWrite: false,
          why: "A majority is needed, but only 2 of the 5 voters can be reached.",
        },
        { saved: 9 },
      ),
    ],
  }),
  "screen-rift-all-lead": aLab({
    lesson: aLesson(4),
    pods: [partitionedPod({ leaders: north, saved: 14 }, { leaders: south, saved: 9 }, "yjs")],
  }),
  "screen-rift-leader-alone": aLab({
    lesson: aLesson(1),
    cities: rehearsing.map((id) => aCity(id)),
    pods: [cutOff],
  }),
  "screen-hands-on": handsOnLab("isolate", 8),
  "screen-hands-on-twenty": handsOnLab("heal", 20),
  "screen-hands-on-forty": handsOnLab("heal", 40),
  "screen-hands-on-unreachable": aLab({
    lesson: aLesson(1),
    pods: [
      aPod([
        primarySite,
        ...replicas.map((site, i) => (i < 2 ? aSite(site.id, { presence: "unreachable" }) : site)),
      ]),
    ],
  }),
  "screen-hands-on-provisional": aLab({
    lesson: aLesson(3, { step: "explain" }, [...results.slice(0, 3), { result: manySides }]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-rift-many-sides": aLab({
    lesson: aLesson(3),
    pods: [
      aPod(
        fourteenSites.map((id) => aSite(id, { role: "primary" })),
        {
          sides: [aSide("The rest", north, { leaders: north }), ...south.map((id) => aSide(id, [id]))],
          cutSinceMs: 22_000,
        },
        "yjs",
      ),
    ],
  }),
  "screen-calm": aLab({ lesson: aLesson(1), pods: [aPod([primarySite, ...replicas])] }),
  "screen-learners": aLab({ lesson: aLesson(5), pods: [fiveVoters] }),
  "screen-failover-result": aLab({
    lesson: aLesson(1, { step: "explain", question }, results.slice(0, 2)),
    pods: [
      aPod([aSite("london" as SiteId, { role: "primary" }), ...replicas.filter(({ id }) => id !== "london")]),
    ],
  }),
  "screen-failover-unanswered": aLab({
    lesson: aLesson(1, { step: "explain", question }, [{}, { ...results[1], expected: [0, 0, 0] }]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-failover-nothing-lost": aLab({
    lesson: aLesson(2, { step: "explain", question }, [
      {},
      {},
      {
        result: aResult({
          outage: { downMs: 7600, phases: { noticedMs: 6900, decidedMs: 300, savedMs: 400 } },
          verdict: { truth: 0 },
        }),
        expected: [3, 9, 2],
        whyNot: ["", "The primary replicates before it says “saved”."],
      },
    ]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-failover-restarted": aLab({
    lesson: aLesson(0, { step: "explain", question }, [
      { result: aResult({ outage: { downMs: 15_900 }, verdict: { truth: 1 } }), expected: [8, 4, 2] },
    ]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-stopped-early": aLab({
    lesson: aLesson(0, { step: "explain", question }, [
      { result: aResult({ outage: { downMs: 2100 }, verdict: { truth: null, inconclusive: "cut-short" } }) },
    ]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-disrupted-asleep": aLab({
    students: { here: 11, joined: 14, asleep: 3 },
    lesson: aLesson(1, { step: "break", blockedBy: "primary-asleep" }),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-disrupted-no-result": aLab({
    lesson: aLesson(0, { step: "explain", question }, [
      {
        result: aResult({
          verdict: { truth: null, inconclusive: "nothing-to-merge" },
          writes: { undelivered },
        }),
      },
    ]),
  }),
  "screen-disrupted-failover": aLab({
    lesson: aLesson(1, { step: "explain", question, isReview: true }, [
      {},
      { ...results[1], result: aResult({ ...failover, primaryChanges: { count: 2, unplanned: [nap] } }) },
    ]),
  }),
  "screen-disrupted-merge": aLab({
    lesson: aLesson(3, { step: "explain" }, [
      ...results.slice(0, 3),
      { result: { ...merge, writes: { ...merge.writes, undelivered } } },
    ]),
  }),
  "screen-clock-result": aLab({
    lesson: aLesson(3, { step: "explain", question }, [
      ...results.slice(0, 3),
      { ...answered, result: fastClock, figures: ["clock-skew", "lost-writes"] },
    ]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-majority-result": aLab({
    lesson: aLesson(5, { step: "explain", question }, [
      ...results,
      { ...answered, figures: ["writable-sides", "lost-writes"], result: oneSide },
    ]),
    pods: [fiveVoters],
  }),
  "screen-quorum-result": aLab({
    lesson: aLesson(5, { step: "explain", question }, [
      ...results,
      { ...answered, figures: ["fast-writes", "stale-reads"], picture: "quorum", result: threeOfFive },
    ]),
    pods: [aPod(replicas.slice(0, 5), {}, "cassandra-one")].map(({ view, ...pod }) => ({
      ...pod,
      view: { ...view, cluster: { ...view.cluster, quorum: { ...view.cluster.quorum, n: 5, r: 3, w: 3 } } },
    })),
  }),
  "screen-merge-result": aLab({ lesson: aLesson(3, { step: "explain" }, results.slice(0, 4)) }),
  "screen-own-merge": aLab({
    lesson: aLesson(3, { step: "explain" }, [
      ...results.slice(0, 3),
      {
        result: aResult({
          merged: {
            own: ["Rope", "Tent", "Torch"],
            lww: ["Rope", "Stove"],
            crdt: ["Bread", "Rope", "Stove", "Tent", "Torch", "Water"],
            takenOut: ["Bread", "Stove", "Water"],
          },
        }),
        figures: ["merged-own", "merged-lww", "merged-crdt"],
        shows: "merge",
      },
    ]),
  }),
  "screen-slow-clock-result": aLab({
    lesson: aLesson(3, { step: "explain", question }, [
      ...results.slice(0, 3),
      {
        asks: "lostShare",
        shows: "merge",
        expected: [8, 4],
        result: aResult({
          writes: {
            lost: 10,
            lostBy: [{ site: "lima" as SiteId, count: 10 }],
            cause: "Lima had a slow clock, so last-write-wins kept older writes over newer ones",
          },
          verdict: { truth: 1 },
        }),
      },
    ]),
    pods: [aPod([primarySite, ...replicas])],
  }),
  "screen-systems": aLab({ lesson: aLesson(4, { step: "explain" }, results) }),
  "screen-last": aLab({
    lesson: { ...aLesson(null, {}, results), isOver: true, reportToken: "abcdefghijkl" },
  }),
  "screen-no-lesson": aLab({
    title: "Databases, week 6",
    cities: [],
    pods: [aPod([primarySite, ...replicas.slice(0, 2)])],
  }),
  "screen-two-pods": aLab({
    cities: [],
    pods: [
      aPod([primarySite, ...replicas.slice(0, 4)]),
      { ...partitionedPod({ saved: 14 }, { saved: 9 }), id: "pod-2" as never },
    ],
  }),
};

const origin = "http://lab.example.edu";
/** Every state of the projector. On a phone it must still be usable. */
export const screenStates: readonly PageState[] = [
  ...Object.entries(labs).map(
    ([name, lab]): PageState => ({
      name,
      on: ["wall", "phone"],
      draw: () => <ScreenView lab={lab} server="connected" origin={origin} />,
    }),
  ),
  { name: "screen-forty", on: ["wall"], draw: () => <BusyScreen origin={origin} /> },
];
