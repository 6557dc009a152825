/** Two primaries, and how to stop the old one. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { afterFirstWrites, type LibraryAct, type Question, setPrice, vote } from "./parts";

/** The `a2-*` scenarios for a class: the primary keeps half of the students, but loses the coordinator. */
const primaryCutOff: Omit<LibraryAct, "id" | "title" | "say"> = {
  leader: "few",
  task: { ...vote, by: "site" },
  traffic: { ratePerSec: 6 },
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$few"], ["$many", "coordinator"]] }],
  seeMs: 18_000,
  result: "failover",
};

const whoWrites: Pick<Question, "answers" | "truth"> = {
  answers: ["Neither", "Only the new primary", "Both primaries"],
  truth: { metric: "sidesThatSaved", upTo: [0, 1, 2] },
};

export const noFencing: LibraryAct = {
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
  row: { label: "Two primaries without fencing", figure: "two-primaries" },
  expect: [
    { metric: "sidesThatSaved", equals: 2 },
    { metric: "splitBrainMs", atLeast: 10_000 },
    { metric: "lostWrites", atLeast: 10 },
  ],
};

export const lease: LibraryAct = {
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
  check: checks.safePromotion,
  row: { label: "Two primaries with a lease", figure: "two-primaries" },
  expect: [
    { metric: "sidesThatSaved", equals: 1 },
    { metric: "splitBrainMs", equals: 0 },
    { metric: "failovers", equals: 1 },
    { metric: "lostWrites", atLeast: 1 },
  ],
};

export const leaseAndSync: LibraryAct = {
  ...primaryCutOff,
  id: "fencing-and-sync",
  title: "Fencing and a sync replica",
  figures: ["lost-writes", "two-primaries"],
  picture: "logs",
  cluster: { preset: "postgres-sync" },
  cities: 3,
  view: "board",
  // The primary is alone, so its synchronous replica is always on the side that can promote it.
  break: [{ ...afterFirstWrites, do: "partition", groups: [["$leader"], ["$replicas", "coordinator"]] }],
  say: {
    predict:
      "Now three sites hold the data. We keep the lease and add synchronous replication: a replica must confirm each vote.",
    break:
      "The primary is cut off from both replicas and the coordinator. Keep voting, and note which of your votes say “saved”.",
    see: "Try voting at the old primary. Can it acknowledge a vote without a replica?",
    explain:
      "Fencing prevents two primaries, and synchronous replication prevents lost writes. The cut-off side pays with downtime.",
  },
  premises: [
    "The primary says “saved” only once a replica has confirmed the vote.",
    "It is cut off from both replicas, and its lease runs out.",
    "The replica with the longest log is promoted.",
  ],
  predict: {
    ask: "Replication is now synchronous. The primary is cut off and replaced. Which saved votes are lost?",
    answers: ["None", "Those from its last seconds"],
    whyNot: ["", "With no replica in reach, it never acknowledged those."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  harmless: true,
  takeaway: takeawayFor("sync-replication"),
  row: { label: "Saved votes lost with a lease and a synchronous replica", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { metric: "lostWrites", equals: 0 },
    { metric: "splitBrainMs", equals: 0 },
    { metric: "failovers", equals: 1 },
  ],
};

export const pausedPrimary: LibraryAct = {
  id: "paused-primary",
  title: "A long pause",
  figures: ["values"],
  picture: "pause",
  cluster: { preset: "postgres-async", ack: "off", fencing: ["lease-tick"] },
  cities: 3,
  task: { do: "none", ask: "What does it cost?" },
  say: {
    predict: "This primary checks its lease on a timer. We will pause it for longer than the lease.",
    break:
      "The primary is paused, as in a long garbage collection. A replica takes over, but one write still goes to the old primary.",
    see: "The old primary has resumed, and found that write in its queue. Did the price change to 12?",
    explain:
      "It could not know that it had paused. Checking more often is no cure: a pause can fall between the check and the write.",
  },
  premises: [
    "The primary checks its 3 s lease on a timer, not before each write.",
    "It is paused for 9 s, and a replica takes over. Replication is asynchronous.",
    "It resumes with a write waiting, which it handles before the timer fires.",
  ],
  view: "board",
  predict: {
    ask: "The paused primary resumes. What happens to that write?",
    answers: ["It is rejected", "It is acknowledged, then lost"],
    whyNot: ["The primary answers before it checks its lease again.", ""],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    setPrice("first-branch", "$leader", 10),
    { afterMs: 3000, when: { saved: 1, byMs: 8000 }, do: "pause", site: "$leader" },
    // Otherwise the news of its successor would be ahead of the write in its queue.
    { do: "cut", from: "$leader", to: "coordinator" },
    { afterMs: 5500, ...setPrice("next-branch", "$leader", 12) },
    // The client gives up after five seconds.
    { afterMs: 3500, do: "resume", site: "$leader" },
    { afterMs: 3000, do: "heal" },
  ],
  seeMs: 6000,
  result: "failover",
  takeaway: takeawayFor("process-pause"),
  remedy: {
    term: "Fencing token",
    text: "A number that rises with every promotion, and goes with every write. Our sites each save to their own disk, so nothing checked it in time. Storage that both primaries share can refuse the old token, before anybody hears “saved”.",
    diagram: "fencing-token",
  },
  row: { label: "Saved writes lost after a long pause", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", equals: 0.5 },
    { key: "price", everywhere: 10 },
  ],
};
