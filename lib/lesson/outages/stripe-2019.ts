import { onceBegun } from "../bundled/bundled-lesson";
import { inSeconds, type Outage, people, type Source } from "./outage";

const report: Source = {
  title: "Root cause analysis: significantly elevated error rates on 2019‑07‑10",
  publisher: "Stripe",
  date: "12 July 2019",
  url: "https://stripe.com/rcas/2019-07-10",
};

const sites = ["virginia", "oregon", "chicago", "dallas", "dublin"] as const;
const asleep = ["chicago", "dallas"] as const;
const woken = (atMs: number) => asleep.map((site) => ({ atMs, do: "resume", site }) as const);
const before: NonNullable<Outage["incident"]["timeline"]> = [
  ...asleep.map((site) => ({ atMs: 3000, do: "pause", site }) as const),
  { atMs: 8000, do: "crash", site: "virginia" },
];

const incident: Outage["incident"] = {
  name: "Stripe 2019: two copies asleep, and no new leader",
  durationMs: 24_000,
  sites: [...sites],
  cluster: { preset: "mongodb-replica-set" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: people(["virginia", "oregon", "dublin"], { keys: ["payments"], toMs: 23_000 }),
  timeline: [...before, ...woken(13_500)],
  expect: [
    { metric: "downMs", atLeast: 7000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const stripe2019: Outage = {
  id: "stripe-2019",
  who: "Stripe",
  when: "10 July 2019",
  title: "Two copies were asleep",
  lasted: "2 hours",
  facts: [
    { says: "Several copies of the data vote on who leads.", source: report },
    { says: "Two of them stopped working four days ago, and still say that they are well.", source: report },
    { says: "Now the leader fails.", source: report },
  ],
  question: {
    ask: "Two of five copies sleep, and the leader is gone. Who takes over?",
    answers: ["One of the two that are awake", "Nobody: two of five are no majority", "One that was asleep"],
    right: 1,
    byMs: 7900,
  },
  cameTo: {
    says: "Most requests failed for 27 minutes, until all copies were started again, and for 93 more that evening.",
    source: report,
  },
  measured: ({ metrics }) => `Nobody could pay for ${inSeconds(metrics.downMs)}.`,
  simplified:
    "There a fault in the database’s program kept the others from choosing: here it is a missing majority.",
  clock: { atMs: 8000, utc: "2019-07-10T16:35:00Z", timesAsFast: 150 },
  incident,
  cure: {
    says: "Somebody looks whether each copy works, not only whether it answers, and wakes them in time.",
    scenario: {
      ...incident,
      name: "Stripe 2019: two copies asleep, and woken in time",
      timeline: [...before, ...woken(7000)],
      expect: [
        { metric: "downMs", atMost: 7000 },
        { metric: "lostWrites", equals: 0 },
      ],
    },
  },
  act: {
    id: "stripe-2019",
    title: "Two copies were asleep",
    minutes: 7,
    cluster: { preset: "mongodb-replica-set" },
    cities: 5,
    leader: "many",
    task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
    traffic: { ratePerSec: 2 },
    say: {
      predict: "Stripe, 2019. Five cities have your votes, and three of them must agree on who leads.",
      break: "Two copies sleep, and nobody notices. Keep voting. Now the leader fails, too.",
      see: "The sleepers wake. Two were awake all along: why did neither of them lead?",
      explain: "A spare that has failed unnoticed costs nothing, until the day you need it.",
    },
    predict: {
      ask: "Two of five copies sleep, and the leader fails. When can you vote again?",
      answers: ["Soon, another takes over", "When the sleepers wake", "Never"],
      whyNot: [
        "Three of five must agree, and two are awake.",
        "",
        "With the sleepers awake there is a majority again.",
      ],
      truth: { metric: "downMs", upTo: [7500, 120_000, 3_600_000] },
    },
    break: [
      { ...onceBegun, do: "pause", site: "$few" },
      { afterMs: 4000, do: "crash", site: "$leader" },
      { afterMs: 12_000, do: "resume", site: "$few" },
    ],
    seeMs: 10_000,
    result: "failover",
    expect: [
      { metric: "downMs", atLeast: 10_000, atMost: 30_000 },
      { metric: "lostWrites", equals: 0 },
    ],
  },
};
