import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson, type Question } from "./bundled-lesson";

/** Each bound is the yearly budget of 315 s divided by that answer's number of outages. */
const howOften: Omit<Question, "ask"> = {
  answers: ["Every day", "Every week", "About once a month", "Once a year"],
  whyNot: [
    "Each outage would have to be under a second.",
    "That rate allows six seconds per outage.",
    "That rate allows 26 seconds per outage.",
    "That rate allows a full five minutes per outage.",
  ],
  truth: { metric: "downMs", upTo: [863, 6058, 26_250, 315_000] },
};

const common = {
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 5 },
  result: "failover",
} as const;

const manualRestart: ActInput = {
  ...common,
  id: "somebody-comes",
  title: "Manual restart",
  figures: ["downtime"],
  picture: "outage",
  headlines: [{ when: { downtime: true }, text: "Five nines allow {outagesPerYear} of those a year." }],
  minutes: 5,
  cluster: { preset: "single" },
  say: {
    predict:
      "Five nines, or 99.999%, allows 5 minutes 15 seconds of downtime a year. Our only server will be down for 20 seconds.",
    break: "The server has crashed. Imagine the on-call engineer running to restart it.",
    see: "That took twenty seconds, which is very fast for a human.",
    explain: "About one such outage a month uses up the whole year’s downtime budget.",
  },
  predict: {
    ...howOften,
    ask: "The server is down for 20 seconds. How often can that happen within five nines?",
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader" },
    { afterMs: 20_000, do: "restart", site: "$leader" },
  ],
  seeMs: 5000,
  takeaway: takeawayFor("availability"),
  expect: [{ metric: "downMs", atLeast: 18_000, atMost: 25_000 }],
};

const manualFailover: ActInput = {
  ...common,
  id: "a-copy-by-hand",
  title: "Add replicas",
  figures: ["downtime", "operator-time"],
  picture: "operator",
  minutes: 5,
  cluster: { preset: "postgres-async", failover: "manual" },
  cities: 5,
  say: {
    predict: "Now other sites keep copies of the data. We have added replication, and nothing else.",
    break: "The primary has crashed, and the operator has not reacted yet.",
    see: "The operator has promoted a replica. It had the data all along, yet nobody could write.",
    explain:
      "A replica does not end an outage until somebody promotes it. A target for recovery must allow time to notice and to decide.",
  },
  premises: [
    "Every replica has a copy of the data.",
    "Only the primary accepts writes, and no software replaces it.",
  ],
  predict: {
    ask: "We add replicas, and nothing else. The primary crashes. How long is the outage?",
    answers: ["There is none", "Until an operator steps in"],
    whyNot: ["A replica has the data, but does not promote itself.", ""],
    truth: { metric: "downMs", upTo: [3000, 3_600_000] },
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader" },
    { afterMs: 12_000, do: "promote", site: "$random" },
  ],
  seeMs: 6000,
  takeaway: takeawayFor("rto"),
  expect: [{ metric: "downMs", atLeast: 10_000, atMost: 16_000 }],
};

const automatic: ActInput = {
  ...common,
  id: "by-itself",
  title: "Automatic failover",
  figures: ["downtime"],
  picture: "outage",
  headlines: manualRestart.headlines,
  minutes: 4,
  cluster: { preset: "postgres-async" },
  cities: 5,
  say: {
    predict: "Now failover is automatic: after three seconds without a heartbeat, a replica is promoted.",
    break: "The primary has crashed.",
    see: "Keep voting, and count the seconds. No operator is involved this time.",
    explain:
      "At a few seconds each, we can afford about two failovers a week. Patroni’s defaults can take up to 40 seconds: seven a year.",
  },
  predict: {
    ...howOften,
    ask: "Failover takes about three seconds. How often can the primary crash within five nines?",
  },
  break: [{ ...afterFirstWrites, do: "crash", site: "$leader" }],
  seeMs: 10_000,
  takeaway: takeawayFor("high-availability"),
  expect: [
    { metric: "downMs", atLeast: 1000, atMost: 5500 },
    { metric: "failovers", equals: 1 },
  ],
};

const activeActive: ActInput = {
  ...common,
  id: "nobody-takes-over",
  title: "An active site crashes",
  figures: ["downtime"],
  picture: "outage",
  minutes: 4,
  cluster: { mode: "active-active", merge: "crdt" },
  cities: 5,
  say: {
    predict: "Now we run active-active: every site accepts votes. One of them will crash.",
    break: "One site has crashed. Keep voting.",
    see: "Who had to wait?",
    explain:
      "No failover was needed, so the service stayed up. The price of active-active is having to resolve write conflicts.",
  },
  predict: {
    ask: "Every site accepts votes, and one of them crashes. How long is the whole service down?",
    answers: ["Not at all", "A few seconds", "Until that site restarts"],
    whyNot: ["", "No failover is needed: every site accepts votes.", "The other sites carry on without it."],
    truth: { metric: "downMs", upTo: [1000, 9000, 3_600_000] },
  },
  break: [{ ...afterFirstWrites, do: "crash", site: "$random" }],
  seeMs: 10_000,
  harmless: true,
  takeaway: takeawayFor("active-active"),
  expect: [{ metric: "downMs", atMost: 1000 }],
};

const loseDiskAndRestart: NonNullable<ActInput["break"]> = [
  { ...afterFirstWrites, do: "crash", site: "$leader", disk: "lost" },
  { afterMs: 5000, do: "restart", site: "$leader" },
];

const diskLoss: ActInput = {
  ...common,
  id: "a-burnt-disk",
  title: "Disk loss",
  figures: ["lost-writes"],
  picture: null,
  minutes: 4,
  cluster: { preset: "single" },
  say: {
    predict: "One server again. This time it comes back with an empty disk.",
    break: "A fire in the data centre has destroyed the disk.",
    see: "The server is back, with no data. What does your phone say about your votes?",
    explain:
      "Availability and durability are different guarantees. The service came back, but your data did not.",
  },
  predict: {
    ask: "The disk is destroyed and there is no backup. The server restarts. Does every saved vote survive?",
    answers: ["Yes", "No"],
    whyNot: ["They were on that disk, and nowhere else.", ""],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: loseDiskAndRestart,
  seeMs: 8000,
  takeaway: takeawayFor("durability"),
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { metric: "downMs", atMost: 12_000 },
  ],
};

const diskLossWithReplicas: ActInput = {
  ...diskLoss,
  id: "a-burnt-disk-with-copies",
  title: "Disk loss, with replicas",
  figures: ["lost-writes"],
  picture: "logs",
  minutes: 4,
  cluster: { preset: "postgres-sync" },
  cities: 5,
  say: {
    predict:
      "The same fire, but now the primary replicates every write synchronously to another data centre.",
    break: "A fire in the data centre has destroyed the disk.",
    see: "A replica has been promoted. Check the total.",
    explain:
      "No saved vote was lost, which meets an RPO of zero. But a mistake would be replicated too, so you still need backups.",
  },
  break: loseDiskAndRestart,
  predict: {
    ask: "Replication is synchronous, and the primary’s disk is destroyed. Does every saved vote survive?",
    answers: ["Yes", "No"],
    whyNot: ["", "Every saved vote was also on a replica’s disk."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  seeMs: 5000,
  harmless: true,
  takeaway: takeawayFor("rpo"),
  expect: [
    { metric: "lostShare", equals: 0 },
    { metric: "failovers", equals: 1 },
  ],
};

export const fiveNines: BundledLesson = {
  id: "five-nines",
  group: "In production",
  card: { title: "Five nines", line: "Downtime budgets, RTO and RPO, disaster recovery" },
  lesson: {
    name: "Five nines",
    minutes: 26,
    topics: [
      "Availability",
      "High availability",
      "RTO",
      "RPO",
      "Failover",
      "Active-active",
      "Durability",
      "Disaster recovery",
      "Backup",
    ],
    objectives: [
      "Turn an availability target into a yearly downtime budget.",
      "Compare the downtime of manual failover, automatic failover and active-active.",
      "Distinguish availability from durability, and replication from backup.",
    ],
    acts: [manualRestart, manualFailover, automatic, activeActive, diskLoss, diskLossWithReplicas],
  },
  facts: [
    {
      says: "Patroni’s leader key expires after 30 s and is checked every 10 s, so a crashed primary is replaced within about 40 s.",
      source: "Patroni 4.1.4 documentation: dynamic configuration (ttl, loop_wait)",
    },
  ],
};
