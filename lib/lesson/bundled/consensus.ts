import { type ActInput, type BundledLesson, onceBegun } from "./bundled-lesson";

const common = {
  cluster: { preset: "etcd-raft" },
  leader: "few",
  task: { do: "vote", ask: "Pizza on Friday?", by: "site" },
  traffic: { ratePerSec: 4 },
} as const;

const leaderWithTheFew: ActInput = {
  ...common,
  id: "leader-with-the-few",
  title: "The leader is with the few",
  minutes: 5,
  cities: 5,
  say: {
    predict: "Five cities decide together: a vote counts when three have it. One of them leads.",
    break: "The leader and one more are cut off from the other three.",
    see: "Two sides. Who leads where?",
    explain: "The old leader had no majority behind it. The three chose another, and nothing was lost.",
  },
  predict: {
    ask: "The leader and one more city are cut off from three. How many sides can save?",
    answers: ["Neither", "One", "Both"],
    whyNot: [
      "Three of five are a majority, and choose a new leader.",
      "",
      "Two of five are no majority, even with the leader.",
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

const twoHalves: ActInput = {
  ...common,
  id: "two-halves",
  title: "Two halves",
  minutes: 4,
  cities: 4,
  say: {
    predict: "Four cities decide now. The cut leaves two here and two there.",
    break: "Two and two. Keep voting.",
    see: "Every city works. Nobody can vote.",
    explain: "Half is not a majority. An even number buys you nothing.",
  },
  predict: {
    ask: "Two halves of the same size. How many of them go on?",
    answers: ["Neither", "One", "Both"],
    whyNot: [
      "",
      "The leader’s half stops too: two of four are no majority.",
      "A majority of four is three, and each half has two.",
    ],
    truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
  },
  break: [{ ...onceBegun, do: "partition", groups: [["$few"]] }],
  seeMs: 13_000,
  result: "failover",
  expect: [
    { metric: "sidesThatSaved", equals: 0 },
    { metric: "downMs", atLeast: 10_000 },
  ],
};

const fourLoseTwo: ActInput = {
  ...common,
  id: "four-lose-two",
  title: "Four lose two",
  minutes: 4,
  cities: 4,
  say: {
    predict: "Four servers instead of three: that must be safer. Two of them will die.",
    break: "The leader and one more are gone.",
    see: "Two are left. Can they decide?",
    explain: "Two of four is not a majority. Four survive as many deaths as three: one.",
  },
  predict: {
    ask: "Two of four cities die. How long can nobody vote?",
    answers: ["Until they are back", "A few seconds"],
    whyNot: ["", "Choosing a leader takes three of four, and two are left."],
    truth: { metric: "sidesThatSaved", upTo: [0, 1] },
  },
  break: [
    { ...onceBegun, do: "crash", site: "$leader" },
    { do: "crash", site: "$random" },
  ],
  seeMs: 13_000,
  result: "failover",
  expect: [
    { metric: "sidesThatSaved", equals: 0 },
    { metric: "downMs", atLeast: 11_000 },
  ],
};

const fiveLoseTwo: ActInput = {
  ...fourLoseTwo,
  id: "five-lose-two",
  title: "Five lose two",
  cities: 5,
  say: {
    predict: "One city more. Again two of them will die, the leader among them.",
    break: "The leader and one more are gone.",
    see: "Three are left. Watch them choose.",
    explain: "Three of five is a majority. The fifth city is the one that mattered.",
  },
  predict: {
    ask: "Two of five cities die. How long can nobody vote?",
    answers: ["Until they are back", "A few seconds"],
    whyNot: ["Three of five are left, enough to choose a leader.", ""],
    truth: { metric: "sidesThatSaved", upTo: [0, 1] },
  },
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "downMs", atLeast: 2000, atMost: 8000 },
    { metric: "lostWrites", equals: 0 },
  ],
};

const leaderFreezes: ActInput = {
  ...common,
  // Its driver looks for the leader itself: a copy takes no writes.
  cluster: { preset: "mongodb-replica-set" },
  task: { ...common.task, by: "route" },
  id: "leader-freezes",
  title: "The leader freezes",
  minutes: 5,
  cities: 5,
  say: {
    predict:
      "MongoDB: is it active-active? Count its leaders. One falls asleep, and wakes up believing that it leads.",
    break: "It sleeps. Keep voting.",
    see: "It wakes up. Two leaders?",
    explain:
      "It had to ask a majority before it could say “saved”, and they told it the news. With write concern 1 it would not have asked.",
  },
  predict: {
    ask: "“Saved” means that most cities have it. The old leader wakes up. How many saved votes does that cost?",
    answers: ["None", "Those that it takes in"],
    whyNot: ["", "It confirms none: the majority follows another leader."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { ...onceBegun, do: "pause", site: "$leader" },
    { afterMs: 10_000, do: "resume", site: "$leader" },
  ],
  seeMs: 7000,
  result: "failover",
  expect: [
    { metric: "lostShare", equals: 0 },
    { metric: "failovers", atLeast: 1 },
    { metric: "splitBrainMs", equals: 0 },
  ],
};

export const consensus: BundledLesson = {
  id: "consensus",
  group: "Quorums and consensus",
  card: { title: "Who may decide?", line: "Majorities, elections, and why clusters have an odd size" },
  lesson: {
    name: "Who may decide?",
    minutes: 22,
    topics: [
      "Consensus",
      "Raft",
      "Majority",
      "Leader election",
      "Fault tolerance",
      "Network partition",
      "Epoch",
    ],
    objectives: [
      "Predict which side of a partition can elect a leader.",
      "Calculate how many failures a cluster of a given size tolerates.",
      "Explain why a deposed leader cannot commit a write.",
    ],
    acts: [leaderWithTheFew, twoHalves, fourLoseTwo, fiveLoseTwo, leaderFreezes],
  },
  facts: [
    {
      says: "MongoDB has one primary, and confirms a write once a majority has it: the default write concern since 5.0. With write concern 1 the primary alone is enough, and a failover may roll the write back.",
      source: "MongoDB manual 7.3: default read and write concerns, write concern for replica sets",
    },
    {
      says: "etcd, too, answers once a majority has a write.",
      source: "etcd 3.6 documentation: API guarantees",
    },
  ],
};
