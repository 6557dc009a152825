import { useEffect, useState } from "react";
import type { ActSnapshot, SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { LossReason } from "@/lib/protocol/lab/seat";
import type { OpLine, RunningSeat } from "@/lib/tab/view-model";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { aResult } from "./lab-builders";
import type { PageState } from "./page-state";
import { seatDetailsStates } from "./seat-details-states";
import {
  aClientSeat,
  act,
  aVote,
  lab,
  lost,
  op,
  pod,
  rejectedVote,
  showing,
  sides,
  site,
  siteSeat,
  vote,
  waitingSeat,
} from "./seat-fixtures";
import { seatHabitStates } from "./seat-habit-states";
import { askedToReconnect, handsOnSeat, offlineWith } from "./seat-habits";
import { seatHallStates } from "./seat-hall-states";
import { seatLimitStates } from "./seat-limit-states";
import { seatRoomStates } from "./seat-room-states";
import { phoneAndLaptop, seatState } from "./seat-state";

const duringPartition = (line: OpLine): OpLine => ({ ...line, startedAt: Number.POSITIVE_INFINITY });

/** Renders a seat during a partition, then after it heals. */
function Healed({ before, after }: { readonly before: RunningSeat; readonly after: RunningSeat }) {
  const [view, setView] = useState(before);
  useEffect(() => setView(after), [after]);
  return seatState("", view).draw();
}

function healedState(name: string, id: string, more: Parameters<typeof siteSeat>[2]): PageState {
  const [before, after] = [siteSeat(id, partitioned, more), siteSeat(id, healthy, more)];
  return { name: `seat-${name}`, on: phoneAndLaptop, draw: () => <Healed before={before} after={after} /> };
}

const healthy = lab([pod("postgres-async", "mumbai")]);
const partitioned = lab([pod("postgres-async", "mumbai", { sides: sides() })]);
const noQuorum = lab([
  pod("postgres-async", null, {
    sides: sides({
      canWrite: false,
      why: "A majority is needed, but only 2 of the 5 voters can be reached.",
    }),
  }),
]);
const [north, south] = sides();
const isolatedPrimary = lab([
  pod("postgres-async", "mumbai", {
    sides: [
      { ...south, name: "Mumbai", cities: [site("mumbai")] },
      { ...north, name: "The rest", canWrite: false, why: "No primary is reachable." },
    ] as SideSnapshot[],
  }),
]);
const raftPod = pod("etcd-raft", "mumbai");
const { cluster } = raftPod.view;
const fiveVoters = {
  ...raftPod,
  view: { ...raftPod.view, cluster: { ...cluster, raft: { ...cluster.raft, voters: 5 } } },
};
const activeActive = lab([pod("dynamodb-global-tables", null)]);
const partitionedActiveActive = lab([pod("dynamodb-global-tables", null, { sides: sides() })]);
const question = {
  ask: "Will every saved vote still be there?",
  answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
  soon: "In a moment we crash the primary.",
};
/** A lab whose act has a result. */
const withResult = showing("result", {
  id: "a",
  title: "The primary crashes",
  minutes: 8,
  system: "PostgreSQL",
  asks: "lostShare",
  shows: "failover",
  expected: [8, 4, 2],
  result: aResult({ writes: { lost: 3 }, verdict: { truth: 1 } }),
  whyNot: [
    "The latest votes were only on the primary’s disk.",
    "",
    "Votes replicated before the partition survive.",
  ],
});

function lostSeat(name: string, ...reasons: readonly LossReason[]): PageState {
  const view = siteSeat("tokyo", healthy, { act: act(), lost: reasons.map((why, i) => lost(i, why)) });
  return seatState(`lost-${name}`, view);
}

/** The longest receipt: several votes and causes, followed by the class's result. */
function lostInMerge(name: string, more: Partial<ActSnapshot> = {}): PageState {
  const why = {
    kind: "other-side",
    by: site("lima"),
    side: "South",
    mineMs: 7_000,
    theirsMs: 9_000,
  } as const;
  const bySide = [
    { name: "North", cast: 3, kept: 0, crdt: 3 },
    { name: "South", cast: 5, kept: 5, crdt: 5 },
  ];
  const result = aResult({
    writes: { lost: 3 },
    merge: { rule: "lww", votes: { cast: 8, lww: 5, crdt: 8, siblings: [3, 5], bySide } },
  });
  const merged: ActSnapshot = {
    id: "a",
    title: "Half the class goes offline",
    minutes: 8,
    system: "DynamoDB",
    does: "vote",
    asks: "lostShare",
    figures: ["votes-cast", "votes-kept"],
    shows: "merge",
    expected: [],
    result,
    ...more,
  };
  const snapshot = showing("takeaway", merged);
  const view = siteSeat("tokyo", activeActive, {
    act: act({ step: "explain" }),
    snapshot,
    engine: { merges: { lww: { pizza: 5 }, crdt: { pizza: 8 } } },
    lost: [lost(3, { ...why, kind: "overwritten", aheadMs: 0 }), lost(2, why), lost(1, why)],
  });
  return seatState(`lost-${name}`, view);
}

const lines = [
  "Two big tents",
  "Water, 20 litres",
  "First-aid kit",
  "Bread for 30",
  "A long rope",
  "Torches",
];
const by = ["tokyo", "lima", "london", "lagos", "helsinki", "sydney"];
const page = lines.map((line, i) => ({ line, by: by[i] ?? "" }));
const book = { do: "book", ask: "Which seat do you take?", key: "seat", by: "site" } as const;
const write = { do: "write", ask: "What else do we pack?", key: "page", by: "site" } as const;

/** Every state of a student's page. */
export const seatStates: readonly PageState[] = [
  ...seatLimitStates,
  ...seatHallStates,
  ...seatRoomStates,
  ...seatHabitStates,
  seatState(
    "overloaded-gauge",
    siteSeat("mumbai", healthy, {
      act: act(),
      engine: {
        role: "primary",
        load: { utilization: 1, offered: 1.4, accepted: 60, rejected: 24, waitMs: 2000 },
      },
      ops: [rejectedVote("mumbai")],
    }),
  ),
  seatState("lobby", waitingSeat("nairobi", lab([]))),
  seatState(
    "task",
    siteSeat("nairobi", healthy, {
      act: act(),
      ops: [op(3, aVote, "mumbai"), op(2, aVote, "mumbai"), op(1, aVote, "mumbai")],
      engine: { keys: {} },
    }),
  ),
  seatState("customer", aClientSeat("delhi", healthy, { act: act(), ops: [op(1, aVote, "unknown")] })),
  seatState("hands-on-close-tab", siteSeat("mumbai", healthy, { prompt: "close-tab", act: act() })),
  seatState("hands-on-go-offline", siteSeat("nairobi", healthy, { prompt: "go-offline", act: act() })),
  ...([null, "reconnect"] as const).map((prompt) =>
    seatState(
      `hands-on-${prompt ?? "offline"}`,
      siteSeat("nairobi", activeActive, {
        prompt,
        act: act({ task: { ...act().task, by: "site" } }),
        engine: { role: "primary" },
        offline: { sinceMs: 0, saved: 7 },
      }),
    ),
  ),
  seatState("hands-on-reconnect-unvoted", handsOnSeat({}, { ...offlineWith(0), ...askedToReconnect })),
  seatState("learner", siteSeat("nairobi", lab([fiveVoters]), { act: act(), ops: [op(1, aVote, "mumbai")] })),
  seatState("predict", siteSeat("nairobi", healthy, { act: act({ step: "predict", question, answer: 1 }) })),
  seatState(
    "predict-as-leader",
    siteSeat("mumbai", healthy, { act: act({ step: "predict", question, answer: 1 }) }),
  ),
  seatState(
    "was-wrong",
    siteSeat("nairobi", healthy, {
      snapshot: withResult,
      act: act({ step: "explain", question, answer: 0 }),
    }),
  ),
  seatState(
    "was-right",
    siteSeat("nairobi", healthy, {
      snapshot: withResult,
      act: act({ step: "explain", question, answer: 1 }),
    }),
  ),
  seatState(
    "was-wrong-and-leads",
    siteSeat("mumbai", healthy, { snapshot: withResult, act: act({ step: "explain", question, answer: 0 }) }),
  ),
  seatState(
    "takeaway",
    siteSeat("nairobi", healthy, {
      act: act({ step: "explain" }),
      snapshot: showing("takeaway", {
        id: "a",
        title: "The primary crashes",
        minutes: 8,
        system: "PostgreSQL",
        does: "vote",
        asks: "lostShare",
        shows: "failover",
        expected: [8, 4, 2],
        result: aResult({ writes: { lost: 3 }, outage: { downMs: 4_200 }, primaryChanges: { count: 1 } }),
        takeaway: takeawayFor("async-replication"),
      }),
      lost: [lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("london") })],
    }),
  ),
  seatState("you-lead", siteSeat("mumbai", healthy, { act: act(), ops: [op(1, aVote, "mumbai")] })),
  seatState(
    "cut-off",
    siteSeat("sydney", partitioned, {
      act: act({ step: "break" }),
      ops: [duringPartition(op(2, aVote, "mumbai")), op(1, aVote, "refused")],
    }),
  ),
  seatState(
    "cut-off-dark",
    siteSeat("sydney", noQuorum, {
      act: act({ step: "break" }),
      ops: [op(1, aVote, "refused")],
      engine: { role: "replica" },
    }),
  ),
  seatState(
    "cut-off-from-the-leader",
    siteSeat("tokyo", isolatedPrimary, {
      act: act({ step: "break" }),
      ops: [duringPartition(op(2, aVote, "mumbai")), duringPartition(op(1, aVote, "mumbai"))],
      engine: { role: "replica" },
    }),
  ),
  seatState(
    "cut-off-dark-write",
    siteSeat("sydney", noQuorum, {
      act: act({ step: "break", task: write }),
      ops: [op(1, aVote, "refused")],
      engine: { role: "replica", keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  seatState(
    "cut-off-book",
    siteSeat("sydney", partitionedActiveActive, { act: act({ step: "see", task: book }) }),
  ),
  seatState(
    "cut-off-cart",
    siteSeat("sydney", partitionedActiveActive, {
      act: act({ step: "see", task: { ...vote, do: "cart", ask: "What do we pack?", key: "cart-9" } }),
      ops: [duringPartition(op(1, { f: "add", key: "cart-9", value: "Tent" }, "sydney"))],
      engine: { keys: { "cart-9": { value: ["Tent", "Rope"], type: "set", version: "lagos.2:7" } } },
    }),
  ),
  seatState(
    "write-not-here-yet",
    siteSeat("tokyo", healthy, {
      act: act({ task: write }),
      ops: [op(1, { f: "add", key: "page", value: { line: "Matches", by: "tokyo" } }, "mumbai")],
      engine: { keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  seatState("you-lead-alone", siteSeat("mumbai", isolatedPrimary, { act: act({ step: "break" }) })),
  seatState("you-lead-book", siteSeat("mumbai", healthy, { act: act({ task: book }) })),
  seatState(
    "you-lead-write",
    siteSeat("mumbai", healthy, {
      act: act({ task: write }),
      engine: { keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  seatState(
    "you-lead-south",
    siteSeat("mumbai", partitioned, { act: act({ step: "break" }), ops: [op(1, aVote, "mumbai")] }),
  ),
  seatState(
    "nobody-can-write",
    siteSeat(
      "sydney",
      lab([
        pod("postgres-async", null, {
          outage: { lastOkMs: 1, firstOkMs: null, failed: 9 },
          sites: pod("postgres-async", null).sites.map((each) => ({
            ...each,
            cannotWrite: "There is no primary.",
          })),
        }),
      ]),
      { act: act({ step: "break" }), ops: [op(1, aVote, "refused")], engine: { role: "replica" } },
    ),
  ),
  lostSeat("by-a-fast-clock", {
    kind: "overwritten",
    by: site("mumbai"),
    mineMs: 7_000,
    theirsMs: 5_000,
    aheadMs: 4_000,
  }),
  lostSeat("to-a-later-one", {
    kind: "overwritten",
    by: site("mumbai"),
    mineMs: 7_000,
    theirsMs: 7_400,
    aheadMs: 0,
  }),
  lostSeat(
    "with-the-leader",
    ...[1, 2, 3].map(() => ({ kind: "not-copied", leader: site("mumbai"), by: site("london") }) as const),
  ),
  lostSeat("with-too-few-copies", {
    kind: "not-copied",
    leader: site("mumbai"),
    by: site("london"),
    copies: 2,
  }),
  lostInMerge("to-the-other-side"),
  lostInMerge("before-the-crdt-act", { withholdsCrdt: true }),
  lostSeat("to-a-rule", { kind: "rule", by: site("lima"), rule: "app" }),
  seatState(
    "lost-with-the-disk",
    siteSeat("tokyo", healthy, {
      act: act(),
      engine: { merges: { crdt: {} } },
      lost: [lost(0, { kind: "disk-lost", site: site("mumbai") })],
    }),
  ),
  healedState("booked-twice", "lima", {
    act: act({ task: book, step: "explain" }),
    ops: [op(1, { f: "cas", key: "seat-12", from: null, to: "lima" }, "mumbai")],
    engine: {
      keys: { "seat-12": { value: { siblings: ["tokyo", "lima"] }, type: "value", version: "lima.1:1" } },
    },
  }),
  seatState(
    "book",
    siteSeat("nairobi", healthy, {
      act: act({ task: book }),
    }),
  ),
  seatState(
    "cart",
    siteSeat("nairobi", healthy, {
      act: act({ task: { ...vote, do: "cart", ask: "What do we pack?", key: "cart-9" } }),
      engine: { keys: { "cart-9": { value: ["Tent", "Rope"], type: "set", version: "lagos.2:7" } } },
    }),
  ),
  healedState("write", "sydney", {
    act: act({ task: write }),
    ops: [op(1, { f: "add", key: "page", value: { line: "Torches", by: "sydney" } }, "sydney")],
    engine: { merges: { crdt: { page }, lww: { page: page.filter((_, i) => i % 2 === 1) } } },
  }),
  seatState("down", siteSeat("nairobi", healthy, { state: "crashed" })),
  seatState("frozen", siteSeat("nairobi", { ...healthy, frozen: true })),
  seatState(
    "server-away",
    siteSeat("nairobi", healthy, { act: act(), server: "away", ops: [op(1, aVote, "mumbai")] }),
  ),
  seatState("lesson-over", siteSeat("nairobi", lab(healthy.pods, { isOver: true }))),
  seatState("free", siteSeat("nairobi", { ...healthy, lesson: null }, { engine: { keys: {} } })),
  ...seatDetailsStates,
];
