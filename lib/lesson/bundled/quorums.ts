import { type ActInput, type BundledLesson, onceBegun } from "./bundled-lesson";

const line = { do: "write", ask: "Write a line.", by: "site" } as const;
const traffic = { ratePerSec: 4 } as const;

/** Longer than to any other place on Earth, so that a hand feels what a question costs: 1.2 s there and back. */
const farApart: ActInput["break"] = [
  { ...onceBegun, do: "link", from: "$leader", to: "$replicas", delayMs: 600 },
  { do: "link", from: "$replicas", to: "$replicas", delayMs: 600 },
];

const oneIsEnough: ActInput = {
  id: "one-is-enough",
  title: "One answer is enough",
  minutes: 6,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: 1, w: 1 } },
  cities: 5,
  task: line,
  traffic: { ratePerSec: 10 },
  say: {
    predict: "Five cities keep every line. Whoever answers first is believed.",
    break: "The cities are now 0.6 seconds apart: farther than on Earth, so that you can feel it.",
    see: "Hold your phone beside your neighbour’s. Do both have as many lines?",
    explain: "Saving was fast, and looking was fast. Some of you were shown the past.",
  },
  predict: {
    ask: "Every city answers for itself, and news takes 0.6 seconds to the next. Is every answer up to date?",
    answers: ["Yes", "No"],
    whyNot: ["For 0.6 seconds the other cities answer without the new line.", ""],
    truth: { metric: "staleShare", upTo: [0, 1] },
  },
  break: farApart,
  seeMs: 20_000,
  result: "failover",
  expect: [{ metric: "staleShare", atLeast: 0.03 }],
};

const theyMeet: ActInput = {
  ...oneIsEnough,
  id: "they-meet",
  title: "Ask three of five",
  minutes: 5,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  say: {
    predict:
      "Now three of five must have a line, and three of five are asked. Two groups of three always share one.",
    break: "The same distance as before. Write, and count the seconds.",
    see: "Write a line, and count until it says “saved”.",
    explain: "No old line any more. The price is a trip to the others and back, each time.",
  },
  predict: {
    ask: "Three of five must have a line, and the next city is 0.6 seconds away. Who saves within a second?",
    answers: ["Nobody", "Everybody"],
    whyNot: ["", "Two others must answer: 0.6 seconds there, 0.6 back."],
    truth: { metric: "answeredWithin1sShare", upTo: [0.5, 1] },
  },
  expect: [
    { metric: "answeredWithin1sShare", atMost: 0.45 },
    { metric: "staleShare", atMost: 0.02 },
  ],
};

const smallerSide: ActInput = {
  id: "the-smaller-side",
  title: "The smaller side",
  minutes: 5,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  cities: 5,
  task: line,
  traffic,
  say: {
    predict: "Every city has every line. I cut two of the five off.",
    break: "Two cities here, three there. Keep writing.",
    see: "Who still gets “saved”?",
    explain: "Two cannot be a majority of five. They have the data, and may not use it.",
  },
  predict: {
    ask: "Two cities are cut off from three. How many sides can still save?",
    answers: ["None", "One", "Both"],
    whyNot: [
      "Three of five are still together, and three are enough.",
      "",
      "The other side has two cities, and a save needs three.",
    ],
    truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "failover",
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const standIns: ActInput = {
  id: "stand-ins",
  title: "Stand-ins help out",
  minutes: 6,
  cluster: { mode: "quorum", quorum: { n: 3, r: 2, w: 2, sloppy: true } },
  cities: 6,
  task: line,
  traffic,
  say: {
    predict:
      "Two of three write, two of three are asked. Who cannot be reached is stood in for by a neighbour.",
    break: "Half of the cities are cut off. Neighbours stand in. Keep writing.",
    see: "Everybody can save. Read what stands under “Saved”.",
    explain: "Two and two is more than three only among the same three. Stand-ins are others.",
  },
  predict: {
    ask: "Stand-ins help out on both sides. Is every answer up to date?",
    answers: ["Yes", "No"],
    whyNot: ["The new line may be with stand-ins that you did not ask.", ""],
    truth: { metric: "staleShare", upTo: [0.01, 1] },
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "failover",
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { metric: "sidesThatSaved", equals: 2 },
  ],
};

export const quorums: BundledLesson = {
  id: "quorums",
  group: "Quorums and consensus",
  card: { title: "How many must agree?", line: "R + W > N, stale reads, sloppy quorums" },
  lesson: {
    name: "How many must agree?",
    minutes: 22,
    topics: [
      "Quorum",
      "Stale read",
      "Eventual consistency",
      "Network partition",
      "CAP theorem",
      "Sloppy quorum",
    ],
    objectives: [
      "Choose R and W so that every read overlaps every acknowledged write.",
      "Describe what a larger quorum costs in latency and availability.",
      "Explain why a sloppy quorum can return stale data.",
    ],
    acts: [oneIsEnough, theyMeet, smallerSide, standIns],
  },
  facts: [
    {
      says: "Riak counts stand-ins towards its quorums. Cassandra writes hints for who is away, and never counts them.",
      source:
        "Riak KV 2.2.3 documentation: eventual consistency; Apache Cassandra documentation: Dynamo, hints",
    },
  ],
};
