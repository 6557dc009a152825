import { takeawayFor } from "../../glossary/glossary";
import { type ActInput, afterFirstWrites, type BundledLesson, type Question } from "./bundled-lesson";

const slowReplicas: ActInput["break"] = [
  { ...afterFirstWrites, do: "disk", site: "$replicas", delayMs: 1500 },
];

const isItThere: Question = {
  ask: "Everybody reads their saved write back at once. Is it there?",
  answers: ["Yes, always", "Not always"],
  truth: { metric: "staleShare", upTo: [0, 1] },
};

const staleReads: ActInput = {
  id: "missing",
  title: "Reading from a replica",
  figures: ["own-stale-reads"],
  picture: "stale-log",
  minutes: 6,
  cluster: { preset: "postgres-async", readFrom: "local", route: "local" },
  cities: 5,
  task: { do: "write", ask: "Write a line, then look for it.", by: "site" },
  traffic: { ratePerSec: 6 },
  say: {
    predict: "All writes go to the primary, but you read from your nearest replica.",
    break: "I have slowed the replicas’ disks, so they lag by up to three seconds.",
    see: "Write a line and look for it straight away. Whose line is missing?",
    explain:
      "Those were stale reads, caused by replication lag. The primary had your write, but your replica had not applied it yet.",
  },
  premises: [
    "You write to the primary, and read from your nearest site: usually a replica.",
    "Replication is asynchronous, and the replicas are up to 3 s behind.",
  ],
  view: "board",
  predict: {
    ...isItThere,
    whyNot: ["Most clients read from a replica, which may be lagging.", ""],
  },
  break: slowReplicas,
  seeMs: 20_000,
  result: "failover",
  takeaway: takeawayFor("replication-lag"),
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { check: "read-your-writes", verdict: "violated" },
  ],
};

const primaryReads: ActInput = {
  ...staleReads,
  id: "read-the-leader",
  title: "Read from the primary",
  figures: ["own-stale-reads"],
  picture: null,
  minutes: 5,
  cluster: { preset: "postgres-async", readFrom: "primary", route: "local" },
  premises: ["Reads and writes all go to the primary.", "The replicas are still up to 3 s behind."],
  predict: { ...isItThere, whyNot: ["", "You read from the primary, which already has your write."] },
  say: {
    predict: "The first fix is to send all reads to the primary too.",
    break: "The replicas are lagging again.",
    see: "Write a line and look for it straight away. Is anything missing?",
    explain:
      "Now you read your own writes, unless a failover loses them. But the primary carries all the load.",
  },
  harmless: true,
  takeaway: takeawayFor("read-your-writes"),
  expect: [
    { metric: "staleShare", equals: 0 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

const remoteApply: ActInput = {
  ...staleReads,
  id: "copy-everywhere",
  title: "Wait for every replica",
  figures: ["write-latency", "own-stale-reads"],
  picture: "latency",
  minutes: 6,
  cluster: {
    preset: "postgres-async",
    readFrom: "local",
    route: "local",
    ack: "remote-apply",
    sync: { count: "all" },
  },
  say: {
    predict:
      "The second fix goes beyond synchronous replication: wait until every replica has applied the write.",
    break: "The replicas are lagging again. Write something, and wait for “saved”.",
    see: "Once your line is saved, it is visible at every site.",
    explain: "Reads are local and up to date, but every write now waits for the slowest replica.",
  },
  premises: ["Each replica takes 1.5 s to store a write."],
  predict: {
    ask: "Every replica must apply a write before it is saved. Who sees “saved” within a second?",
    answers: ["Nobody", "Everybody"],
    whyNot: ["", "Every write waits for the slowest replica."],
    truth: { metric: "answeredWithin1sShare", upTo: [0.5, 1] },
  },
  takeaway: takeawayFor("remote-apply"),
  expect: [{ metric: "answeredWithin1sShare", atMost: 0.2 }],
};

const sessionTokens: ActInput = {
  ...staleReads,
  id: "bring-a-token",
  title: "Session tokens",
  figures: ["own-stale-reads", "other-stale-reads"],
  compareWith: staleReads.id,
  traffic: undefined,
  picture: "waiting-read",
  minutes: 5,
  // A replica holds a read for one heartbeat, which has to outlast its lag.
  cluster: {
    preset: "postgres-async",
    readFrom: "token",
    route: "local",
    detector: { heartbeatMs: 4000, timeoutMs: 12_000 },
  },
  say: {
    predict:
      "The usual fix is a session token: with every read, your phone sends the log position of its latest write.",
    break: "The replicas are lagging again.",
    see: "Write a line and look for it straight away. How long does your read wait?",
    explain:
      "That is read-your-writes consistency: you wait only for your own writes, so other people’s may still be missing.",
  },
  premises: [
    "Each read carries a token: the log position of your latest write.",
    "A replica answers once it has reached that position. It lags by up to 3 s.",
  ],
  predict: {
    ask: "You read with a session token. Can any lines still be missing?",
    answers: ["No, the page is complete", "Yes, other people’s"],
    whyNot: ["The replica waits for your writes, but not for later ones.", ""],
    truth: { metric: "staleShare", upTo: [0, 1] },
  },
  takeaway: takeawayFor("session-token"),
  expect: [
    { metric: "staleShare", atLeast: 0.01 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

const lostUpstream: ActInput = {
  ...staleReads,
  id: "lost-upstream",
  title: "A replica loses its upstream",
  figures: ["stale-reads"],
  picture: null,
  minutes: 5,
  cascade: true,
  say: {
    predict:
      "To spare the primary, only one replica follows it. That replica is the upstream of all the others.",
    break: "The upstream replica has crashed. The primary is healthy, so there is no failover.",
    see: "Write a line and look for it. Does it appear if you wait?",
    explain:
      "The replicas below it kept serving reads but received no writes. Monitor replication lag, not only heartbeats.",
  },
  premises: [
    "You read from your nearest replica.",
    "The primary stays up, and nothing gives the replicas a new source.",
  ],
  view: "map",
  predict: {
    ask: "One replica feeds all the others, and it crashes. What do reads from the others return?",
    answers: ["Up-to-date data", "Increasingly stale data"],
    whyNot: ["Nothing tells them to follow the primary instead.", ""],
    truth: { metric: "staleShare", upTo: [0.03, 1] },
  },
  break: [{ ...afterFirstWrites, do: "crash", site: "$upstream" }],
  takeaway: takeawayFor("cascading-replication"),
  expect: [
    { metric: "staleShare", atLeast: 0.05 },
    { metric: "failovers", equals: 0 },
  ],
};

export const ownWrites: BundledLesson = {
  id: "own-writes",
  group: "One primary",
  card: { title: "Replication lag", line: "Stale reads, read-your-writes, session tokens" },
  lesson: {
    name: "Replication lag",
    minutes: 27,
    topics: [
      "Replication lag",
      "Stale read",
      "Read-your-writes",
      "Remote apply",
      "Session token",
      "Cascading replication",
    ],
    objectives: [
      "Explain why a client may not see its own write on a replica.",
      "Compare three ways to guarantee read-your-writes, and the cost of each.",
      "Describe what a cascading replica serves after its upstream fails.",
    ],
    acts: [staleReads, primaryReads, remoteApply, sessionTokens, lostUpstream],
  },
  facts: [
    {
      says: "Azure Cosmos DB clients send a session token that covers their writes. Rails sends a client’s reads to the primary for two seconds after it writes.",
      source:
        "Azure Cosmos DB documentation, September 2024: consistency levels; Rails guides: multiple databases",
    },
  ],
};
