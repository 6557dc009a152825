import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson } from "./bundled-lesson";

const line = { do: "write", ask: "Write a line.", by: "site" } as const;
const traffic = { ratePerSec: 4 } as const;

/** Slow enough to feel. Adding a line takes two round trips, which must fit in a client's two-second timeout. */
const slowLinks: ActInput["break"] = [
  { ...afterFirstWrites, do: "link", from: "$leader", to: "$replicas", delayMs: 300 },
  { do: "link", from: "$replicas", to: "$replicas", delayMs: 300 },
];

const readOneWriteOne: ActInput = {
  id: "one-is-enough",
  title: "Read one, write one",
  figures: ["stale-reads", "write-latency"],
  picture: "quorum",
  minutes: 6,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: 1, w: 1 } },
  cities: 5,
  task: line,
  say: {
    predict:
      "Every line has five replicas, so N = 5. A read or a write waits for just one of them: R = 1 and W = 1.",
    break: "Messages between cities now take 0.3 seconds. That is exaggerated, so that you can feel it.",
    see: "Your phone also reads another city’s page. Do its lines appear at once?",
    explain:
      "Reads and writes were fast, but some reads were stale. With R + W ≤ N, a read can miss the latest write.",
  },
  predict: {
    ask: "Five replicas are 0.3 seconds apart, with R = 1 and W = 1. Is every read up to date?",
    answers: ["Yes", "No"],
    whyNot: ["For 0.3 seconds, other replicas answer without the new line.", ""],
    truth: { metric: "staleShare", upTo: [0, 1] },
  },
  break: slowLinks,
  seeMs: 20_000,
  result: "failover",
  takeaway: takeawayFor("stale-read"),
  expect: [{ metric: "staleShare", atLeast: 0.03 }],
};

const majorityQuorums: ActInput = {
  ...readOneWriteOne,
  id: "they-meet",
  title: "Majority quorums",
  figures: ["write-latency", "stale-reads"],
  picture: "quorum",
  minutes: 5,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  say: {
    predict:
      "Now W = 3 and R = 3. Since R + W > N, every read quorum shares at least one replica with every write quorum.",
    break: "The network delay is the same as before. Keep writing.",
    see: "Write a line, and count the seconds until it says “saved”.",
    explain:
      "The stale reads are gone, at a price in latency. Adding a line takes two round trips: a read, then a write.",
  },
  predict: {
    ask: "A write needs three of five replicas, which are 0.3 seconds apart. Who sees “saved” within a second?",
    answers: ["Nobody", "Everybody"],
    whyNot: ["", "Adding a line takes two round trips: a read, then a write."],
    truth: { metric: "answeredWithin1sShare", upTo: [0.5, 1] },
  },
  takeaway: takeawayFor("quorum"),
  expect: [
    { metric: "answeredWithin1sShare", atMost: 0.45 },
    { metric: "staleShare", atMost: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const smallerSide: ActInput = {
  id: "the-smaller-side",
  title: "Quorums in a partition",
  figures: ["writable-sides"],
  picture: "quorum-sides",
  minutes: 5,
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  cities: 5,
  task: line,
  traffic,
  say: {
    predict:
      "All five cities hold every line, and the quorum is still three. I am going to cut off two of them.",
    break: "The partition leaves two cities on one side and three on the other. Keep writing.",
    see: "Who still gets “saved”?",
    explain:
      "Two of five are no quorum, so they refuse. To be linearizable, acting like a single copy, a system must do at least that.",
  },
  predict: {
    ask: "Two cities are cut off from the other three. How many sides can still write?",
    answers: ["None", "One", "Both"],
    whyNot: [
      "Three replicas are still connected, and three is a quorum.",
      "",
      "The smaller side has two replicas, and a write needs three.",
    ],
    truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "failover",
  takeaway: takeawayFor("cap-theorem"),
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "refusedShare", atLeast: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const sloppyQuorums: ActInput = {
  id: "stand-ins",
  title: "Sloppy quorums",
  figures: ["stale-reads", "writable-sides"],
  picture: "quorum",
  minutes: 6,
  cluster: { mode: "quorum", quorum: { n: 3, r: 2, w: 2, sloppy: true } },
  cities: 6,
  task: line,
  say: {
    predict:
      "Now N = 3, R = 2 and W = 2, but the quorum is sloppy: if a replica is unreachable, another server stands in for it.",
    break: "The network is split in half, and each side uses fallback servers. Keep writing.",
    see: "Both sides can write. Read the note under “Saved” on your phone.",
    explain:
      "R + W > N guarantees an overlap only among the same N replicas. With fallback servers, a read can miss a write entirely.",
  },
  predict: {
    ask: "Both sides of a partition reach a quorum using fallback servers. Is every read up to date?",
    answers: ["Yes", "No"],
    whyNot: ["The write may be on servers that your read cannot reach.", ""],
    truth: { metric: "staleShare", upTo: [0.01, 1] },
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "failover",
  takeaway: takeawayFor("sloppy-quorum"),
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { metric: "sidesThatSaved", equals: 2 },
  ],
};

export const quorums: BundledLesson = {
  id: "quorums",
  group: "Quorums and consensus",
  card: { title: "Quorums", line: "R + W > N, stale reads, sloppy quorums" },
  lesson: {
    name: "Quorums",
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
    acts: [readOneWriteOne, majorityQuorums, smallerSide, sloppyQuorums],
  },
  facts: [
    {
      says: "Riak counts fallback nodes towards its quorums. Cassandra stores hints for unreachable replicas, but never counts them towards a quorum.",
      source:
        "Riak KV 2.2.3 documentation: eventual consistency; Apache Cassandra documentation: Dynamo, hints",
    },
  ],
};
