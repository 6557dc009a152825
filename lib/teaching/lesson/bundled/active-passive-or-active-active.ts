import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson, type Question } from "./bundled-lesson";

const vote = { do: "vote", ask: "Pizza on Friday?" } as const;

const oneServer: ActInput = {
  id: "one-server",
  title: "One server",
  figures: ["downtime"],
  picture: "outage",
  minutes: 5,
  cluster: { preset: "single" },
  task: { ...vote, by: "route" },
  say: {
    predict: "One site stores all your votes. In a moment its owner will close the tab. What do you expect?",
    break: "The server is down, so nobody can vote. Keep trying. What will it take to bring it back?",
    see: "Somebody had to restart it by hand. Can you vote now?",
    explain:
      "That server was a single point of failure. No data was lost, but we were down until somebody restarted it.",
  },
  premises: ["One server saves every vote to its disk.", "Nothing watches it, and there is no spare."],
  predict: {
    ask: "The only server crashes. When can you vote again?",
    answers: ["Within a few seconds", "When somebody restarts it", "Never, the data is gone"],
    whyNot: [
      "No other server has the data, so none can take over.",
      "",
      "The data was on its disk, and the disk survived.",
    ],
    truth: { metric: "downMs", upTo: [6000, 120_000, 3_600_000] },
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader", byHand: { withinMs: 20_000 } },
    { afterMs: 15_000, do: "restart", site: "$leader", byHand: { withinMs: 30_000 } },
  ],
  seeMs: 5000,
  result: "failover",
  takeaway: takeawayFor("single-point-of-failure"),
  expect: [
    { metric: "downMs", atLeast: 14_000, atMost: 18_000 },
    { metric: "failovers", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};

/**
 * The primary is partitioned from its replicas, then crashes. Students at replica sites cannot
 * reach it either, so most of the class should be clients.
 */
const partitionThenCrash: ActInput["break"] = [
  { ...afterFirstWrites, do: "partition", groups: [["$leader"]] },
  { afterMs: 6000, do: "crash", site: "$leader", byHand: { withinMs: 20_000 } },
  { afterMs: 8000, do: "heal" },
  { do: "restart", site: "$leader", byHand: { withinMs: 20_000 } },
];

export const primaryCrashes: ActInput = {
  id: "leader-dies",
  title: "The primary crashes",
  figures: ["lost-writes", "downtime"],
  picture: "logs",
  minutes: 10,
  cluster: { preset: "postgres-async" },
  cities: 3,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "Now we run active-passive: a primary and two replicas. The primary says “saved” first and replicates afterwards.",
    break:
      "First the primary is cut off from its replicas, and then it crashes. Keep voting, and watch for “saved”.",
    see: "A replica takes over after the timeout. What becomes of the votes that only the old primary had?",
    explain:
      "The new primary never received those votes. With asynchronous replication, a failover can lose the latest saved writes.",
  },
  premises: [
    "Replication is asynchronous: the primary says “saved”, then replicates.",
    "It is cut off from its replicas for a few seconds, and then crashes.",
    "Clients can reach it until the crash.",
  ],
  view: "board",
  predict: {
    ask: "A replica takes over. Does every saved vote survive?",
    answers: ["Yes, saved is saved", "No, some are gone", "No, all are gone"],
    whyNot: [
      "The latest votes were only on the primary’s disk.",
      "",
      "Votes replicated before the partition survive.",
    ],
    truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
  },
  break: partitionThenCrash,
  seeMs: 3000,
  result: "failover",
  takeaway: takeawayFor("async-replication"),
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.9 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 1000, atMost: 5000 },
  ],
};

const syncReplication: ActInput = {
  id: "copy-first",
  title: "Synchronous replication",
  figures: ["downtime", "lost-writes"],
  picture: "logs",
  minutes: 7,
  cluster: { preset: "postgres-sync" },
  cities: 3,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "The same faults, with one change: the primary waits for a replica to confirm each vote before it says “saved”.",
    break: "Again the primary is cut off from its replicas, and then it crashes. What happens when you vote?",
    see: "Your votes had to wait, because the primary will not acknowledge a write that it cannot replicate.",
    explain:
      "The replica with the longest log was promoted, so no saved vote was lost. The price is downtime, from the partition on.",
  },
  premises: [
    "The primary says “saved” only once a replica has confirmed the vote.",
    "Again it is cut off from both replicas, though not from clients, and then crashes.",
  ],
  view: "board",
  predict: {
    ask: "With synchronous replication, who sees “saved” during the partition?",
    answers: ["Nobody", "A few", "Everybody"],
    whyNot: [
      "",
      "Every vote waits for a replica, whoever casts it.",
      "A replica must confirm each vote, and none is reachable.",
    ],
    truth: { metric: "answeredWithin1sShare", upTo: [0.1, 0.8, 1] },
  },
  compareWith: primaryCrashes.id,
  break: partitionThenCrash,
  seeMs: 3000,
  result: "failover",
  takeaway: takeawayFor("sync-replication"),
  expect: [
    { metric: "answeredWithin1sShare", atMost: 0.1 },
    { metric: "lostWrites", equals: 0 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 5000, atMost: 12_000 },
  ],
};

const whichVotes: Question = {
  ask: "Both sides vote during the partition. Which of those votes count once it heals?",
  answers: ["All of them", "Only one side’s votes", "None of them"],
  truth: { metric: "lostBySide", upTo: [0, 2, 3] },
};

const lwwPartition: ActInput = {
  id: "room-splits",
  title: "A network partition",
  figures: ["votes-cast", "votes-kept"],
  picture: "lww",
  minutes: 10,
  cluster: { mode: "active-active", merge: "lww" },
  task: { ...vote, by: "site", apartMs: 15_000 },
  view: "board",
  say: {
    predict:
      "Now we run active-active: every site accepts votes. When two totals conflict, the last write wins.",
    break:
      "This is a network partition. Every server is up, but the two halves cannot reach each other. Get ready to vote.",
    see: "Both sides say “saved”, and each has its own total. Which total is right?",
    explain:
      "The total is one value, so last-write-wins kept one side’s and discarded the other. With a row per vote, none would be lost.",
  },
  predict: {
    ...whichVotes,
    whyNot: [
      "The total is one value: the later one replaced the other.",
      "",
      "The later write wins, so one side’s total survives.",
    ],
  },
  break: [{ afterMs: 2000, do: "partition", groups: [["$few"]] }],
  seeMs: 20_000,
  result: "merge",
  takeaway: takeawayFor("lww"),
  expect: [
    { metric: "lostBySide", atLeast: 1, atMost: 2 },
    { metric: "lostWrites", atLeast: 5 },
    { metric: "sidesThatSaved", equals: 2 },
    { check: "convergence", verdict: "holds" },
  ],
};

const withCrdt: ActInput = {
  ...lwwPartition,
  id: "same-with-a-crdt",
  title: "The same, with a CRDT",
  figures: ["votes-cast", "votes-kept", "votes-kept-otherwise"],
  picture: "crdt",
  minutes: 8,
  cluster: { mode: "active-active", merge: "crdt" },
  predict: {
    ...whichVotes,
    whyNot: [
      "",
      "The two counts are added, and neither replaces the other.",
      "Each site’s count is kept, and all are added up.",
    ],
  },
  say: {
    predict:
      "The same sites and the same partition, but now the total is a CRDT counter, with a separate count for each site.",
    break: "The network is partitioned again. Get ready to vote.",
    see: "Each side still sees only its own votes. Compare totals with your neighbour.",
    explain:
      "Merging keeps each site’s highest count, and the total is their sum. Limits cannot merge: the last seat could be sold twice.",
  },
  harmless: true,
  takeaway: takeawayFor("crdt"),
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
  figures: ["writable-sides", "lost-writes"],
  picture: null,
  minutes: 7,
  cluster: { preset: "etcd-raft" },
  leader: "few",
  task: { ...vote, by: "site" },
  traffic: { ratePerSec: 2 },
  say: {
    predict:
      "Choose a system under Details. The default is etcd, where a majority of five sites must accept every write.",
    break: "One more partition, and this time the leader is on the smaller side.",
    see: "Who can still write? Count the voting members on each side.",
    explain:
      "This is CAP: during a partition you give up consistency or availability. Which would you keep for money, and which for pizza?",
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
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"]] }],
  seeMs: 15_000,
  // The projector shows the comparison of all systems after the lesson anyway.
  result: "failover",
  takeaway: takeawayFor("cap-theorem"),
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "refusedShare", atLeast: 0.02 },
    { metric: "lostWrites", equals: 0 },
  ],
};

/** Compares active-passive with active-active, starting from one server and ending with a system the class chooses. */
export const activePassiveOrActiveActive: BundledLesson = {
  id: "active-passive-or-active-active",
  group: "Introductions",
  card: { title: "Active-passive or active-active?", line: "Replication, RTO and RPO, partitions, CAP" },
  lesson: {
    name: "Active-passive or active-active?",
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
    acts: [oneServer, primaryCrashes, syncReplication, lwwPartition, withCrdt, yourOwn],
  },
  facts: [
    {
      says: "etcd acknowledges a write once a majority of its members have it.",
      source: "etcd 3.6 documentation: API guarantees",
    },
  ],
};

export const taster: BundledLesson = {
  id: "taster",
  group: "Introductions",
  card: { title: "Two ways to lose a write", line: "Asynchronous replication, failover, last-write-wins" },
  lesson: {
    name: "Two ways to lose a write",
    minutes: 15,
    topics: ["Asynchronous replication", "Failover", "RPO", "Network partition", "Last-write-wins"],
    objectives: [
      "Explain how a failover can lose acknowledged writes.",
      "Explain why last-write-wins loses updates made during a partition.",
    ],
    acts: [
      { ...primaryCrashes, minutes: 7 },
      { ...lwwPartition, minutes: 7 },
    ],
  },
};
