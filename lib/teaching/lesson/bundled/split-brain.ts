import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson, type Question } from "./bundled-lesson";

/** The `a2-*` scenarios for a class: the primary keeps half of the students, but loses the coordinator. */
const primaryCutOff: Omit<ActInput, "id" | "title" | "say"> = {
  minutes: 5,
  leader: "few",
  task: { do: "vote", ask: "Pizza on Friday?", by: "site" },
  traffic: { ratePerSec: 6 },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"], ["$many", "coordinator"]] }],
  seeMs: 18_000,
  result: "failover",
};

const whoWrites: Pick<Question, "answers" | "truth"> = {
  answers: ["Neither", "Only the new primary", "Both primaries"],
  truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
};

const noFencing: ActInput = {
  ...primaryCutOff,
  id: "no-fencing",
  title: "Failover without fencing",
  figures: ["two-primaries", "lost-writes"],
  picture: "fork",
  cluster: { mode: "active-passive", fencing: [] },
  say: {
    predict:
      "We will cut the primary off from the coordinator and half the class. The other half can still reach it.",
    break: "The coordinator gets no heartbeats, so it will promote a replica. Keep voting.",
    see: "Count the primaries on the map. Each side shows the votes that it has saved since the partition.",
    explain:
      "That was split brain: two primaries with different histories. When the partition healed, the old one’s votes were discarded.",
  },
  premises: [
    "The coordinator promotes a replica after 3 s without a heartbeat.",
    "There is no lease: a primary carries on until it is told to stop.",
    "Each half of the class reaches only its own side.",
  ],
  predict: {
    ...whoWrites,
    ask: "The primary is cut off, and a replica is promoted. Who accepts votes?",
    whyNot: ["Nothing stops either of them.", "The coordinator cannot reach the old primary to stop it.", ""],
  },
  takeaway: takeawayFor("split-brain"),
  expect: [
    { metric: "sidesThatSaved", equals: 2 },
    { metric: "splitBrainMs", atLeast: 10_000 },
    { metric: "lostWrites", atLeast: 10 },
  ],
};

const lease: ActInput = {
  ...primaryCutOff,
  id: "fencing-with-a-lease",
  title: "Fencing with a lease",
  figures: ["two-primaries", "lost-writes"],
  picture: "lease",
  cluster: { preset: "postgres-async" },
  compareWith: noFencing.id,
  say: {
    predict: "Now the primary needs a three-second lease from the coordinator. Everything else is the same.",
    break: "Another partition. The primary can no longer renew its lease. Keep voting.",
    see: "The old primary’s lease runs out before the new one starts. That is fencing. But what happens to its last votes?",
    explain:
      "There were never two primaries. But votes that the old one saved before its lease ran out never reached the new one.",
  },
  premises: [
    "A primary needs a lease, which the coordinator renews for 3 s at a time.",
    "The coordinator waits for it to expire before it promotes a replica.",
  ],
  predict: {
    ...whoWrites,
    ask: "The primary is cut off again. Who accepts votes after the promotion?",
    whyNot: [
      "The new primary gets a lease once the old one expires.",
      "",
      "The old primary stops when its lease expires.",
    ],
  },
  takeaway: takeawayFor("fencing"),
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "splitBrainMs", equals: 0 },
    { metric: "failovers", equals: 1 },
    { metric: "lostWrites", atLeast: 1 },
  ],
};

const leaseAndSync: ActInput = {
  ...primaryCutOff,
  id: "fencing-and-sync",
  title: "Fencing and a sync replica",
  figures: ["lost-writes", "two-primaries"],
  picture: "logs",
  cluster: { preset: "postgres-sync" },
  // With three sites the primary ends up alone, so its synchronous replica is always on the side that can promote it.
  cities: 3,
  say: {
    predict:
      "Now three sites hold the data. We keep the lease and add synchronous replication: a replica must confirm each vote.",
    break:
      "The primary is cut off from both replicas and the coordinator. Keep voting, and note which of your votes say “saved”.",
    see: "Try voting at the old primary. Can it acknowledge a vote without a replica?",
    explain:
      "Fencing prevents two primaries, and synchronous replication prevents lost writes. The cut-off side pays with downtime.",
  },
  predict: {
    ask: "Replication is now synchronous. The primary is cut off and replaced. Which saved votes are lost?",
    answers: ["None", "Those from its last seconds"],
    whyNot: ["", "With no replica in reach, it never acknowledged those."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  harmless: true,
  takeaway: takeawayFor("sync-replication"),
  expect: [
    { metric: "lostShare", equals: 0 },
    { metric: "lostWrites", equals: 0 },
    { metric: "splitBrainMs", equals: 0 },
    { metric: "failovers", equals: 1 },
  ],
};

export const splitBrain: BundledLesson = {
  id: "split-brain",
  group: "One primary",
  card: { title: "Split brain and fencing", line: "Two primaries at once, and how a lease prevents it" },
  lesson: {
    name: "Split brain and fencing",
    minutes: 15,
    topics: ["Split brain", "Fencing", "Lease", "Network partition", "Synchronous replication"],
    objectives: [
      "Explain how a network partition and a failover can produce two primaries.",
      "Describe how a lease fences a primary that nobody can reach.",
      "Explain why fencing alone does not prevent lost writes.",
    ],
    acts: [noFencing, lease, leaseAndSync],
  },
};
