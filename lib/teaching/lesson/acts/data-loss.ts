/** Which saved writes survive a failure. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { afterFirstWrites, type LibraryAct, vote } from "./parts";

/**
 * The lab injects the crash, because a closing tab would release its lease and so hide the downtime. Students at
 * replica sites cannot reach the primary either, so most of the class should be clients.
 */
const partitionThenCrash: LibraryAct["break"] = [
  { ...afterFirstWrites, do: "partition", groups: [["$leader"]] },
  { afterMs: 6000, do: "crash", site: "$leader" },
];

export const primaryCrashes: LibraryAct = {
  id: "leader-dies",
  title: "Asynchronous replication",
  terms: [takeawayFor("async-replication"), takeawayFor("network-partition")],
  figures: ["lost-writes", "downtime"],
  picture: "recovery-point",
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
  seeMs: 10_000,
  result: "failover",
  takeaway: takeawayFor("rpo"),
  check: checks.lostWrites,
  row: { label: "Saved votes lost, asynchronous", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.9 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 1000, atMost: 5000 },
  ],
};

export const syncReplication: LibraryAct = {
  id: "copy-first",
  title: "Synchronous replication",
  figures: ["lost-writes", "downtime"],
  picture: "logs",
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
    "Replication is synchronous: the primary says “saved” only once a replica confirms.",
    "Again it is cut off from both replicas, though not from clients, and then crashes.",
  ],
  view: "board",
  predict: {
    ask: "Who sees “saved” between the partition and the crash?",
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
  seeMs: 10_000,
  result: "failover",
  headlines: [{ when: { crash: true }, text: "Nobody saw “saved” until the failover." }],
  takeaway: takeawayFor("sync-replication"),
  check: checks.lostReplica,
  row: { label: "Saved votes lost, synchronous", figure: "lost-writes" },
  expect: [
    { metric: "answeredWithin1sShare", atMost: 0.1 },
    { metric: "lostWrites", equals: 0 },
    { metric: "failovers", equals: 1 },
    { metric: "downMs", atLeast: 5000, atMost: 12_000 },
  ],
};

export const diskLoss: LibraryAct = {
  id: "a-burnt-disk",
  title: "Disk loss",
  figures: ["lost-writes"],
  picture: null,
  cluster: { preset: "single" },
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 5 },
  say: {
    predict:
      "Being up is not everything. We have one server and no backup, and it will come back with an empty disk.",
    break: "A fire in the data centre has destroyed the disk.",
    see: "The server is back, with no data. What does your phone say about your votes?",
    explain:
      "Availability and durability are different guarantees. The service came back, but your data did not.",
  },
  premises: [
    "One server saves every vote to its disk, and there is no other copy.",
    "A fire destroys the disk. The server restarts with a new one.",
  ],
  predict: {
    ask: "The service is up again. Does every saved vote survive?",
    answers: ["Yes", "No"],
    whyNot: ["They were on that disk, and nowhere else.", ""],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader", disk: "lost" },
    { afterMs: 5000, do: "restart", site: "$leader" },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("durability"),
  row: { label: "Saved votes lost with the only disk", figure: "lost-writes" },
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { metric: "downMs", atMost: 12_000 },
  ],
};
