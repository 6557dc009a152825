import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

const vote = { do: "vote", ask: "Pizza on Friday?" } as const;

const oneServer: ActInput = {
  id: "one-server",
  title: "One server",
  minutes: 5,
  cluster: { preset: "single" },
  task: { ...vote, by: "route" },
  say: {
    predict: "One city keeps all your votes. In a moment its owner closes the tab. What do you expect?",
    break: "It is gone. Nobody can vote, anywhere. Keep trying. Who can help us?",
    see: "Somebody had to go there and start it again. Can you vote now?",
    explain: "Everything ended in one city. Nothing was lost, but everybody waited until somebody came.",
  },
  predict: {
    ask: "The only server dies. When can you vote again?",
    answers: ["Soon, another takes over", "When somebody restarts it", "Never, the data is gone"],
    whyNot: [
      "There is no other: only one city had the data.",
      "",
      "The data was on its disk, and the disk survived.",
    ],
    truth: { metric: "downMs", upTo: [6000, 120_000, 3_600_000] },
  },
  break: [
    { ...onceBegun, do: "crash", site: "$leader", byHand: { withinMs: 20_000 } },
    { afterMs: 15_000, do: "restart", site: "$leader", byHand: { withinMs: 30_000 } },
  ],
  seeMs: 5000,
  result: "failover",
  expect: [
    { metric: "downMs", atLeast: 14_000, atMost: 18_000 },
    { metric: "failovers", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};

/**
 * Cut off from its copies for a while, a leader has saved what nobody else has; then it dies. Who lives in the city of
 * a copy is cut off with it, so most of the class are customers who do not.
 */
const cutThenCrash: ActInput["break"] = [
  { ...onceBegun, do: "partition", groups: [["$leader"]] },
  {
    afterMs: 5000,
    do: "crash",
    site: "$leader",
    when: { saved: 10, fromCities: 3, byMs: 15_000 },
    byHand: { withinMs: 20_000 },
  },
];

export const leaderDies: ActInput = {
  id: "leader-dies",
  title: "The leader dies",
  minutes: 10,
  cluster: { preset: "postgres-async" },
  cities: 3,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "Now three cities have a copy. The leader says “saved”, then it copies. One city may die: the leader.",
    break: "The leader still answers you, but its copies no longer hear it. Keep voting. Then it dies.",
    see: "Another city takes over. Look at your phone: are your votes still there?",
    explain: "“Saved” meant: saved in one city. The next leader never heard of those votes.",
  },
  predict: {
    ask: "The leader is cut off, goes on saying “saved”, and dies. Is every saved vote still there?",
    answers: ["Yes, saved is saved", "No, some are gone", "No, all are gone"],
    whyNot: [
      "The last votes were on the leader’s disk only.",
      "",
      "What was copied before the cut is still there.",
    ],
    truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
  },
  break: cutThenCrash,
  seeMs: 12_000,
  result: "failover",
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.9 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 1000, atMost: 5000 },
  ],
};

const copyFirst: ActInput = {
  id: "copy-first",
  title: "Copy first",
  minutes: 7,
  cluster: { preset: "postgres-sync" },
  cities: 3,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict: "The same again, with one change: the leader copies first, and only then says “saved”.",
    break: "Its copies do not hear it any more. What does it tell you now?",
    see: "No answer is an answer, too: the leader does not promise what it cannot keep.",
    explain: "Not one saved vote is gone. You paid for that with your time.",
  },
  predict: {
    ask: "The leader cannot reach its copies. Who still gets “saved” within a second?",
    answers: ["Nobody", "A few", "Everybody"],
    whyNot: [
      "",
      "It waits for a copy with every vote, whoever casts it.",
      "“Saved” needs a copy’s answer, and no copy can answer.",
    ],
    truth: { metric: "answeredWithin1sShare", upTo: [0.1, 0.8, 1] },
  },
  break: [
    { ...onceBegun, do: "partition", groups: [["$leader"]] },
    { afterMs: 5000, do: "crash", site: "$leader" },
  ],
  seeMs: 12_000,
  result: "failover",
  expect: [
    { metric: "answeredWithin1sShare", atMost: 0.1 },
    { metric: "lostWrites", equals: 0 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 5000, atMost: 12_000 },
  ],
};

const whichVotes: Question = {
  ask: "Both halves go on voting. Which votes count when they meet again?",
  answers: ["All of them", "Those of one half", "None of them"],
  truth: { metric: "lostBySide", upTo: [0, 2, 3] },
};

const roomSplits: ActInput = {
  id: "room-splits",
  title: "The room splits",
  minutes: 10,
  cluster: { mode: "active-active", merge: "lww" },
  task: { ...vote, by: "site" },
  say: {
    predict: "No more waiting for a leader: every city takes votes. Where two disagree, the later one wins.",
    break: "Nothing is broken. Half of the room just cannot hear the other half. Keep voting.",
    see: "Both halves say “saved”. Both halves count. Which total is right?",
    explain:
      "All votes are one number here, and one number replaced the other. With a row for each vote none would be gone.",
  },
  predict: {
    ...whichVotes,
    whyNot: [
      "The total is one number: the later one replaced the other.",
      "",
      "The later write wins, so one half’s total stays.",
    ],
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  result: "merge",
  expect: [
    { metric: "lostBySide", atLeast: 1, atMost: 2 },
    { metric: "lostWrites", atLeast: 5 },
    { metric: "sidesThatSaved", equals: 2 },
    { check: "convergence", verdict: "holds" },
  ],
};

const withCrdt: ActInput = {
  ...roomSplits,
  id: "same-with-a-crdt",
  title: "The same, with a CRDT",
  minutes: 8,
  cluster: { mode: "active-active", merge: "crdt" },
  predict: {
    ...whichVotes,
    whyNot: [
      "",
      "The two counts are added, and neither replaces the other.",
      "Each city’s count is kept, and all are added up.",
    ],
  },
  say: {
    predict: "The same cities, the same cut. But now a total is made of votes that can be added up.",
    break: "Cut again. Keep voting.",
    see: "Each half still sees its own votes only. Compare with your neighbour.",
    explain:
      "14 and 9 make 23 if the data knows how to add. Lists and texts merge, too. A limit does not: the last seat is still sold twice.",
  },
  expect: [
    { metric: "lostBySide", equals: 0 },
    { metric: "lostWrites", equals: 0 },
    { metric: "sidesThatSaved", equals: 2 },
    { check: "convergence", verdict: "holds" },
  ],
};

const yourOwn: ActInput = {
  id: "your-own-system",
  title: "Your own system",
  minutes: 7,
  cluster: { preset: "etcd-raft" },
  leader: "few",
  task: { ...vote, by: "site" },
  traffic: { ratePerSec: 2 },
  say: {
    predict: "Choose a system under Details. If you do not, five cities vote on every write, as in etcd.",
    break: "The room splits once more, and the leader is on the smaller side.",
    see: "Who can still save? Count the cities on each side that vote.",
    explain: "Nothing is free. Which row would you trust with your money, and which with the pizza?",
  },
  predict: {
    ask: "The leader is on the smaller side. Which side can save votes?",
    answers: ["Neither", "Only one", "Both"],
    whyNot: [
      "The larger side still has a majority, and that is enough.",
      "",
      "Two sides cannot both have a majority.",
    ],
    truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  // The table of all systems stands on the wall once the lesson is over.
  result: "failover",
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "lostWrites", equals: 0 },
  ],
};

/** Active-passive and active-active side by side, from one server to a system of the class's own. */
export const oneOrTwo: BundledLesson = {
  id: "active-passive-or-active-active",
  group: "Start here",
  card: { title: "One leader or two?", line: "Replication, RTO and RPO, partitions, CAP" },
  lesson: {
    name: "One leader or two?",
    minutes: 50,
    topics: [
      "Active-passive",
      "Active-active",
      "Single point of failure",
      "Asynchronous replication",
      "Synchronous replication",
      "Failover",
      "RTO",
      "RPO",
      "Network partition",
      "Last-write-wins",
      "CRDT",
      "CAP theorem",
    ],
    objectives: [
      "Compare asynchronous and synchronous replication against an RTO and an RPO.",
      "State the trade-off that the CAP theorem describes.",
      "Choose between active-passive and active-active for an application.",
    ],
    acts: [oneServer, leaderDies, copyFirst, roomSplits, withCrdt, yourOwn],
  },
  facts: [
    {
      says: "etcd answers once a majority of its members has a write.",
      source: "etcd 3.6 documentation: API guarantees",
    },
  ],
};

export const taster: BundledLesson = {
  id: "taster",
  group: "Start here",
  card: { title: "The leader dies", line: "Asynchronous replication, failover, last-write-wins" },
  lesson: {
    name: "The leader dies",
    minutes: 15,
    topics: ["Asynchronous replication", "Failover", "RPO", "Network partition", "Last-write-wins"],
    objectives: [
      "Explain how a failover can lose acknowledged writes.",
      "Explain why last-write-wins loses updates made during a partition.",
    ],
    acts: [
      { ...leaderDies, minutes: 7 },
      { ...roomSplits, minutes: 7 },
    ],
  },
};
