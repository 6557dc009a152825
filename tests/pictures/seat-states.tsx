import { useEffect, useState } from "react";
import { CustomerDetails } from "@/app/_seat/details/customer-details";
import { Details } from "@/app/_seat/details/details";
import { SeatNow } from "@/app/_seat/seat-now";
import { namesOfClass } from "@/app/_site/names";
import { takeawayFor } from "@/lib/glossary/glossary";
import type { SidePicture } from "@/lib/protocol/lab/lesson";
import type { LossReason } from "@/lib/protocol/lab/seat";
import type { OpLine, RunningSeat, SiteSeat } from "@/lib/session/view-model";
import { aResult } from "./a-lab";
import {
  act,
  aVote,
  customerSeat,
  lab,
  lost,
  op,
  pod,
  showingTakeaway,
  sides,
  site,
  siteSeat,
  stillSeat,
  vote,
  waitingSeat,
} from "./seat-fixtures";
import { seatLimitStates } from "./seat-limit-states";
import type { PageState } from "./state";

const both = ["phone", "laptop"] as const;
const sinceTheCut = (line: OpLine): OpLine => ({ ...line, startedAt: Number.POSITIVE_INFINITY });

function now(name: string, view: RunningSeat): PageState {
  const draw = () => (
    <SeatNow seat={stillSeat} view={view} nameOf={namesOfClass(view.picture)} onDetails={() => undefined} />
  );
  return { name: `seat-${name}`, on: both, draw };
}

/** Renders a seat during a partition, then after it heals. */
function Healed({ before, after }: { readonly before: RunningSeat; readonly after: RunningSeat }) {
  const [view, setView] = useState(before);
  useEffect(() => setView(after), [after]);
  return now("", view).draw();
}

function healed(name: string, id: string, more: Parameters<typeof siteSeat>[2]): PageState {
  const [before, after] = [siteSeat(id, torn, more), siteSeat(id, whole, more)];
  return { name: `seat-${name}`, on: both, draw: () => <Healed before={before} after={after} /> };
}

function details(name: string, view: SiteSeat): PageState {
  const draw = () => (
    <Details
      seat={stillSeat}
      view={view}
      asked={null}
      nameOf={namesOfClass(view.picture)}
      onClose={() => undefined}
    />
  );
  return { name: `seat-${name}`, on: both, draw };
}

const whole = lab([pod("postgres-async", "mumbai")]);
const torn = lab([pod("postgres-async", "mumbai", { sides: sides() })]);
const dark = lab([
  pod("postgres-async", null, { sides: sides({ canWrite: false, why: "2 of the 5 that decide" }) }),
]);
const [north, south] = sides();
const alone = lab([
  pod("postgres-async", "mumbai", {
    sides: [
      { ...south, name: "Mumbai", cities: [site("mumbai")] },
      { ...north, name: "The rest", canWrite: false, why: "Nobody leads here" },
    ] as SidePicture[],
  }),
]);
const agreed = pod("etcd-raft", "mumbai");
const { cluster } = agreed.view;
const fiveDecide = {
  ...agreed,
  view: { ...agreed.view, cluster: { ...cluster, raft: { ...cluster.raft, voters: 5 } } },
};
const everyWriter = lab([pod("dynamodb-global-tables", null)]);
const tornWriters = lab([pod("dynamodb-global-tables", null, { sides: sides() })]);
const question = {
  ask: "Will every saved vote still be there?",
  answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
  soon: "In a moment we crash the leader.",
};
/** A lab whose act has a result. */
const told = lab([pod("postgres-async", "mumbai")], {
  acts: [
    {
      ...{ id: "a", title: "The leader dies", minutes: 8, system: "PostgreSQL", asks: "lostShare" },
      ...{ shows: "failover", expected: [8, 4, 2], result: aResult({ lostWrites: 3, truth: 1 }) },
      whyNot: [
        "The last votes were on the leader’s disk only.",
        "",
        "What was copied before is still there.",
      ],
    },
  ],
});
const links = [
  ["london", 62, "direct"],
  ["helsinki", 74, "direct"],
  ["almaty", 91, "relay"],
  ["mumbai", 46, "direct"],
  ["singapore", 84, "direct"],
  ["sydney", 136, "relay"],
  ["lagos", 38, "direct"],
  ["sao-paulo", 122, "direct"],
  ["beijing", 112, "relay"],
  ["istanbul", 48, "direct"],
].map(
  ([to, rttMs, via]) => ({ to, rttMs, via, status: "up", relayReason: null }) as SiteSeat["links"][number],
);
const cutLink = { to: site("lima"), rttMs: null, via: "direct", status: "cut", relayReason: null } as const;

function lostSeat(name: string, ...reasons: readonly LossReason[]): PageState {
  const view = siteSeat("tokyo", whole, { act: act(), lost: reasons.map((why, i) => lost(i, why)) });
  return now(`lost-${name}`, view);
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
  now("lobby", waitingSeat("nairobi", lab([]))),
  now(
    "task",
    siteSeat("nairobi", whole, {
      act: act(),
      ops: [op(3, aVote, "mumbai"), op(2, aVote, "mumbai"), op(1, aVote, "mumbai")],
      engine: { keys: {} },
    }),
  ),
  now("customer", customerSeat("nairobi", whole, { act: act(), ops: [op(1, aVote, "unknown")] })),
  now("hands-on-close-tab", siteSeat("mumbai", whole, { act: act({ prompt: "close-tab" }) })),
  now("hands-on-go-offline", siteSeat("nairobi", whole, { act: act({ prompt: "go-offline" }) })),
  ...([null, "reconnect"] as const).map((prompt) =>
    now(
      `hands-on-${prompt ?? "offline"}`,
      siteSeat("nairobi", everyWriter, {
        act: act({ prompt, task: { ...act().task, by: "site" } }),
        engine: { role: "primary" },
        offline: { sinceMs: 0, saved: 7 },
      }),
    ),
  ),
  now("learner", siteSeat("nairobi", lab([fiveDecide]), { act: act(), ops: [op(1, aVote, "mumbai")] })),
  now("predict", siteSeat("nairobi", whole, { act: act({ step: "predict", question, answer: 1 }) })),
  now("predict-as-leader", siteSeat("mumbai", whole, { act: act({ step: "predict", question, answer: 1 }) })),
  now("was-wrong", siteSeat("nairobi", told, { act: act({ step: "explain", question, answer: 0 }) })),
  now("was-right", siteSeat("nairobi", told, { act: act({ step: "explain", question, answer: 1 }) })),
  now(
    "was-wrong-and-leads",
    siteSeat("mumbai", told, { act: act({ step: "explain", question, answer: 0 }) }),
  ),
  now(
    "takeaway",
    siteSeat("nairobi", whole, {
      act: act({ step: "explain" }),
      picture: showingTakeaway({
        id: "a",
        title: "The primary fails",
        minutes: 8,
        system: "PostgreSQL",
        does: "vote",
        asks: "lostShare",
        shows: "failover",
        expected: [8, 4, 2],
        result: aResult({ lostWrites: 3, downMs: 4_200, leaderChanges: 1 }),
        takeaway: takeawayFor("async-replication"),
      }),
      lost: [lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("london") })],
    }),
  ),
  now("you-lead", siteSeat("mumbai", whole, { act: act(), ops: [op(1, aVote, "mumbai")] })),
  now(
    "cut-off",
    siteSeat("sydney", torn, {
      act: act({ step: "break" }),
      ops: [sinceTheCut(op(2, aVote, "mumbai")), op(1, aVote, "refused")],
    }),
  ),
  now(
    "cut-off-dark",
    siteSeat("sydney", dark, {
      act: act({ step: "break" }),
      ops: [op(1, aVote, "refused")],
      engine: { role: "replica" },
    }),
  ),
  now(
    "cut-off-from-the-leader",
    siteSeat("tokyo", alone, {
      act: act({ step: "break" }),
      ops: [sinceTheCut(op(2, aVote, "mumbai")), sinceTheCut(op(1, aVote, "mumbai"))],
      engine: { role: "replica" },
    }),
  ),
  now(
    "cut-off-dark-write",
    siteSeat("sydney", dark, {
      act: act({ step: "break", task: write }),
      ops: [op(1, aVote, "refused")],
      engine: { role: "replica", keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  now("cut-off-book", siteSeat("sydney", tornWriters, { act: act({ step: "see", task: book }) })),
  now(
    "cut-off-cart",
    siteSeat("sydney", tornWriters, {
      act: act({ step: "see", task: { ...vote, do: "cart", ask: "What do we pack?", key: "cart-9" } }),
      ops: [sinceTheCut(op(1, { f: "add", key: "cart-9", value: "Tent" }, "sydney"))],
      engine: { keys: { "cart-9": { value: ["Tent", "Rope"], type: "set", version: "lagos.2:7" } } },
    }),
  ),
  now(
    "write-not-here-yet",
    siteSeat("tokyo", whole, {
      act: act({ task: write }),
      ops: [op(1, { f: "add", key: "page", value: { line: "Matches", by: "tokyo" } }, "mumbai")],
      engine: { keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  now("you-lead-alone", siteSeat("mumbai", alone, { act: act({ step: "break" }) })),
  now("you-lead-book", siteSeat("mumbai", whole, { act: act({ task: book }) })),
  now(
    "you-lead-write",
    siteSeat("mumbai", whole, {
      act: act({ task: write }),
      engine: { keys: { page: { value: page, type: "set", version: null } } },
    }),
  ),
  now(
    "you-lead-south",
    siteSeat("mumbai", torn, { act: act({ step: "break" }), ops: [op(1, aVote, "mumbai")] }),
  ),
  now(
    "nobody-can-write",
    siteSeat(
      "sydney",
      lab([
        pod("postgres-async", null, {
          outage: { lastOkMs: 1, firstOkMs: null, failed: 9 },
          sites: pod("postgres-async", null).sites.map((each) => ({ ...each, cannotWrite: "Nobody leads." })),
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
  lostSeat("to-the-other-side", {
    kind: "other-side",
    by: site("lima"),
    side: "South",
    mineMs: 7_000,
    theirsMs: 9_000,
  }),
  lostSeat("to-a-rule", { kind: "rule", by: site("lima"), rule: "app" }),
  lostSeat("with-the-disk", { kind: "disk-lost", site: site("mumbai") }),
  healed("booked-twice", "lima", {
    act: act({ task: book }),
    ops: [op(1, { f: "cas", key: "seat-12", from: null, to: "lima" }, "mumbai")],
    engine: {
      keys: { "seat-12": { value: { siblings: ["tokyo", "lima"] }, type: "value", version: "lima.1:1" } },
    },
  }),
  now(
    "book",
    siteSeat("nairobi", whole, {
      act: act({ task: book }),
    }),
  ),
  now(
    "cart",
    siteSeat("nairobi", whole, {
      act: act({ task: { ...vote, do: "cart", ask: "What do we pack?", key: "cart-9" } }),
      engine: { keys: { "cart-9": { value: ["Tent", "Rope"], type: "set", version: "lagos.2:7" } } },
    }),
  ),
  healed("write", "sydney", {
    act: act({ task: write }),
    ops: [op(1, { f: "add", key: "page", value: { line: "Torches", by: "sydney" } }, "sydney")],
    engine: { merges: { crdt: { page }, lww: { page: page.filter((_, i) => i % 2 === 1) } } },
  }),
  now("down", siteSeat("nairobi", whole, { state: "crashed" })),
  now("frozen", siteSeat("nairobi", { ...whole, frozen: true })),
  now(
    "server-away",
    siteSeat("nairobi", whole, { act: act(), server: "away", ops: [op(1, aVote, "mumbai")] }),
  ),
  now(
    "lesson-over",
    siteSeat(
      "nairobi",
      lab([], { isOver: true }).pods.length === 0
        ? { ...whole, lesson: lab([], { isOver: true }).lesson }
        : whole,
    ),
  ),
  now("free", siteSeat("nairobi", { ...whole, lesson: null }, { engine: { keys: {} } })),
  details(
    "details",
    siteSeat("nairobi", whole, {
      links: [...links, cutLink],
      engine: {
        discarded: [1, 2, 3].map((n) => ({
          ...{
            opId: lost(n, { kind: "disk-lost", site: site("mumbai") }).op,
            op: aVote,
            position: { epoch: 2, lsn: 1195 + n },
          },
          ...{ acknowledged: true, why: "London had not sent it on." },
        })),
      },
    }),
  ),
  {
    name: "seat-details-customer",
    on: both,
    draw: () => (
      <CustomerDetails
        view={customerSeat("nairobi", lab([pod("single", "mumbai")]), {
          act: act(),
          ops: [op(2, aVote, "refused"), op(1, aVote, "mumbai")],
        })}
        nameOf={namesOfClass(whole)}
        onClose={() => undefined}
      />
    ),
  },
  details(
    "details-cart",
    siteSeat("nairobi", everyWriter, {
      links,
      engine: {
        merges: {
          ...{
            lww: { cart: ["Bread", "Rope"] },
            crdt: { cart: ["Bread", "Rope", "Stove", "Tent", "Torch", "Water"] },
          },
          siblings: {
            cart: {
              siblings: [
                ["Bread", "Rope"],
                ["Stove", "Tent", "Torch", "Water"],
              ],
            },
          },
        },
      },
    }),
  ),
  details(
    "details-many-writers",
    siteSeat("nairobi", everyWriter, {
      links,
      engine: {
        merges: {
          ...{ lww: { pizza: 9 }, "lww-hlc": { pizza: 9 }, siblings: { pizza: { siblings: [14, 9] } } },
          ...{ crdt: { pizza: 23 }, app: { pizza: 23 }, "siblings-vv": { pizza: 9 }, bounded: { pizza: 23 } },
        },
      },
    }),
  ),
];
