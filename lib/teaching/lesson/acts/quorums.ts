/** Leaderless replication with read and write quorums. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { definitions } from "./definitions";
import { afterFirstWrites, type LibraryAct } from "./parts";

const line = { do: "write", ask: "Write a line.", by: "site" } as const;

const traffic = { ratePerSec: 4 } as const;

const slowLinks = (delayMs: number): LibraryAct["break"] => [
  { do: "link", from: "$leader", to: "$replicas", delayMs },
  { do: "link", from: "$replicas", to: "$replicas", delayMs },
];

export const readOneWriteOne: LibraryAct = {
  id: "one-is-enough",
  title: "Read one, write one",
  terms: [{ ...takeawayFor("leaderless-replication"), diagram: "quorums" }, takeawayFor("quorum")],
  figures: ["stale-reads", "latency-by-city"],
  picture: "quorum",
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: 1, w: 1 } },
  cities: 5,
  view: "board",
  task: line,
  say: {
    predict:
      "Today there is no primary. Your nearest replica takes your request, and answers once enough replicas have: a quorum.",
    break: "Messages between replicas now take a second. That is exaggerated, so that you can see it.",
    see: "Keep writing. Your phone also reads another student’s page. How many reads miss a saved line?",
    explain:
      "Nobody waited for a distant replica. But with R + W ≤ N, a read can ask one that the latest write has not reached.",
  },
  premises: [
    "There are N = 5 replicas. A message between two takes 1 s.",
    "A write goes to all, but waits for W = 1. A read asks R = 1.",
  ],
  predict: {
    ask: "Nothing fails. Can a read miss a saved line?",
    answers: ["No", "Yes, for about a second", "Yes, for ever"],
    whyNot: [
      "For a second, other replicas answer without the new line.",
      "",
      "After a second, all five replicas have the line.",
    ],
    truth: { metric: "staleShare", upTo: [0, 0.95, 1] },
  },
  // A page is stale for this long after each line, and a student writes only a few.
  break: slowLinks(1000),
  seeMs: 20_000,
  // The distance is not a fault, so it holds for the last line too.
  heal: false,
  result: "failover",
  takeaway: takeawayFor("partial-quorum"),
  row: { label: "Stale reads with R = 1 and W = 1", figure: "stale-reads" },
  expect: [{ metric: "staleShare", atLeast: 0.03, atMost: 0.5 }],
};

export const majorityQuorums: LibraryAct = {
  ...readOneWriteOne,
  id: "they-meet",
  title: "Majority quorums",
  terms: undefined,
  figures: ["latency-by-city", "stale-reads"],
  compareWith: readOneWriteOne.id,
  picture: "quorum",
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  say: {
    predict:
      "Now a write waits for three replicas, and a read asks three. Follow the messages, and work out what that costs.",
    break: "Messages between replicas take 0.3 seconds this time. Keep writing.",
    see: "Write a line. How long does your phone take to say “saved”?",
    explain: "A write costs one round trip. In return, 3 + 3 > 5: every read meets every saved write.",
  },
  premises: [
    "There are N = 5 replicas. A message between two takes 0.3 s.",
    "Your replica sends a write to all, and waits until W = 3 confirm it.",
  ],
  predict: {
    ask: "You write at your nearest replica. How long until it says “saved”?",
    answers: ["Almost no time", "About 0.3 s", "About 0.6 s"],
    whyNot: [
      "Your replica is only one of the three that must confirm.",
      "The confirmations take another 0.3 seconds to come back.",
      "",
    ],
    truth: { metric: "writeP50Ms", upTo: [150, 450, 1200] },
  },
  // The round trip must fit well within a client's two-second timeout.
  break: slowLinks(300),
  takeaway: takeawayFor("quorum-overlap"),
  remedy: definitions.linearizability,
  check: checks.readQuorum,
  row: { label: "Stale reads with R = 3 and W = 3", figure: "stale-reads" },
  expect: [
    { metric: "writeP50Ms", atLeast: 590, atMost: 900 },
    { metric: "staleShare", atMost: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const smallerSide: LibraryAct = {
  id: "the-smaller-side",
  title: "Quorums in a partition",
  figures: ["writable-sides"],
  picture: "quorum-sides",
  cluster: { preset: "cassandra-one", quorum: { n: "all", r: "majority", w: "majority" } },
  cities: 5,
  task: line,
  traffic,
  view: "board",
  say: {
    predict:
      "All five replicas hold every line, and a read or a write needs three. I am going to cut off two of them.",
    break: "The partition leaves two replicas on one side and three on the other. Keep writing.",
    see: "Who still gets “saved”?",
    explain:
      "Two of five are no quorum, so they refuse. The two sides cannot disagree, but one of them is unavailable.",
  },
  premises: [
    "A write waits for W = 3 of the N = 5 replicas.",
    "A client can reach only the replicas on its own side.",
  ],
  predict: {
    ask: "Two replicas are cut off from the other three. How many sides can write?",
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
  takeaway: takeawayFor("majority"),
  remedy: {
    heading: "No system avoids this choice",
    term: "CAP theorem",
    text: `${takeawayFor("cap-theorem").text} Our quorums gave up A, and still fall short of C.`,
    diagram: "cap",
  },
  row: { label: "Sides that could write with majority quorums", figure: "writable-sides" },
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "refusedShare", atLeast: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const sloppyQuorums: LibraryAct = {
  id: "stand-ins",
  title: "Sloppy quorums",
  figures: ["stale-reads", "writable-sides"],
  picture: "quorum",
  cluster: { mode: "quorum", quorum: { n: 3, r: 2, w: 2, sloppy: true } },
  cities: 6,
  view: "board",
  task: line,
  say: {
    predict:
      "Now N = 3, R = 2 and W = 2, but the quorum is sloppy: if a replica is unreachable, another server stands in for it.",
    break: "The network is split in half, and each side uses fallback servers. Keep writing.",
    see: "Both sides can write. Read the note under “Saved” on your phone.",
    explain:
      "R + W > N guarantees an overlap only among the same N replicas. With fallback servers, a read can miss a write entirely.",
  },
  premises: [
    "N = 3 of the six servers store each page. Writes wait for W = 2, reads for R = 2.",
    "Any other server may stand in for an unreachable replica.",
  ],
  predict: {
    ask: "Six servers split into two halves. Is every read up to date?",
    answers: ["Yes", "No"],
    whyNot: ["The write may be on servers that your read cannot reach.", ""],
    truth: { metric: "staleShare", upTo: [0.01, 1] },
  },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  // Long enough for a class that takes turns to read across the partition.
  seeMs: 20_000,
  result: "failover",
  takeaway: takeawayFor("sloppy-quorum"),
  row: { label: "Stale reads with sloppy quorums, in a partition", figure: "stale-reads" },
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { metric: "sidesThatSaved", equals: 2 },
  ],
};
