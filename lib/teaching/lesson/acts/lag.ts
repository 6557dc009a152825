/** Reading from replicas that are behind. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { afterFirstWrites, type LibraryAct, type Question } from "./parts";

const slowReplicas: LibraryAct["break"] = [
  { ...afterFirstWrites, do: "disk", site: "$replicas", delayMs: 1500 },
];

const isItThere: Question = {
  ask: "Everybody reads their saved write back at once. Is it there?",
  answers: ["Yes, always", "Not always"],
  truth: { metric: "staleShare", upTo: [0, 1] },
};

export const staleReads: LibraryAct = {
  id: "missing",
  title: "Reading from a replica",
  terms: [takeawayFor("stale-read")],
  figures: ["own-stale-reads"],
  picture: "stale-log",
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
  row: { label: "Own write missing at a replica", figure: "own-stale-reads" },
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { check: "read-your-writes", verdict: "violated" },
  ],
};

export const primaryReads: LibraryAct = {
  ...staleReads,
  id: "read-the-leader",
  title: "Read from the primary",
  terms: undefined,
  figures: ["own-stale-reads"],
  picture: null,
  cluster: { preset: "postgres-async", readFrom: "primary", route: "local" },
  premises: ["Reads and writes all go to the primary.", "The replicas are still up to 3 s behind."],
  predict: { ...isItThere, whyNot: ["", "You read from the primary, which already has your write."] },
  say: {
    predict: "The first fix is to send all reads to the primary too.",
    break: "The replicas are lagging again.",
    see: "Write a line and look for it straight away. Is anything missing?",
    explain:
      "Now you read your own writes, for as long as this primary stays up. But it carries all the load.",
  },
  harmless: true,
  takeaway: takeawayFor("read-your-writes"),
  row: { label: "Own write missing at the primary", figure: "own-stale-reads" },
  expect: [
    { metric: "staleShare", equals: 0 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

export const remoteApply: LibraryAct = {
  ...staleReads,
  id: "copy-everywhere",
  title: "Wait for every replica",
  terms: undefined,
  figures: ["write-latency", "own-stale-reads"],
  picture: "latency",
  cluster: {
    preset: "postgres-async",
    readFrom: "local",
    route: "local",
    ack: "remote-apply",
    sync: { count: "all" },
  },
  say: {
    predict:
      "The second fix lets you read from a replica again, and makes every write wait for the replicas instead.",
    break: "The replicas are lagging again. Write something, and wait for “saved”.",
    see: "Once your line is saved, it is visible at every site.",
    explain: "Reads are local and up to date, but every write now waits for the slowest replica.",
  },
  premises: [
    "The primary says “saved” only once every replica has applied the write.",
    "After a few seconds, we slow each replica down to at least 1.5 s a write.",
  ],
  predict: {
    ask: "Once the replicas are slow, who sees “saved” within a second?",
    answers: ["Nobody", "Everybody"],
    whyNot: ["", "Every write waits for the slowest replica."],
    truth: { metric: "answeredWithin1sShare", upTo: [0.5, 1] },
  },
  takeaway: takeawayFor("remote-apply"),
  row: { label: "Write latency if every replica must apply it", figure: "write-latency" },
  expect: [{ metric: "answeredWithin1sShare", atMost: 0.2 }],
};

export const sessionTokens: LibraryAct = {
  ...staleReads,
  id: "bring-a-token",
  title: "Session tokens",
  terms: [takeawayFor("consistency"), takeawayFor("read-your-writes")],
  figures: ["own-stale-reads", "other-stale-reads"],
  compareWith: staleReads.id,
  traffic: undefined,
  picture: "waiting-read",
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
  check: checks.missingComment,
  row: { label: "Own write missing with a session token", figure: "own-stale-reads" },
  expect: [
    { metric: "staleShare", atLeast: 0.01 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

export const lostUpstream: LibraryAct = {
  ...staleReads,
  id: "lost-upstream",
  title: "A replica loses its upstream",
  terms: undefined,
  figures: ["stale-reads"],
  picture: null,
  cascade: true,
  say: {
    predict:
      "To spare the primary, only one replica follows it. That replica is the upstream of all the others.",
    break: "The upstream replica has crashed. The primary is healthy, and still saves your lines.",
    see: "Write a line and look for it. Does it appear if you wait?",
    explain:
      "The replicas below it served reads but got no writes. So monitor replication lag: a server can be up and still be behind.",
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
  row: { label: "Stale reads below a crashed replica", figure: "stale-reads" },
  expect: [
    { metric: "staleShare", atLeast: 0.05 },
    { metric: "failovers", equals: 0 },
  ],
};

export const singleThreadReplay: LibraryAct = {
  id: "single-thread-replay",
  title: "Replay on one thread",
  figures: ["lag"],
  picture: "lag",
  cluster: { preset: "postgres-async", capacity: { opsPerSec: 20 } },
  cities: 3,
  task: { do: "none", ask: "Watch the replicas on the projector.", by: "route" },
  traffic: { load: 0.5, readShare: 0 },
  say: {
    predict:
      "The primary runs writes on many threads, and takes ten a second. A replica replays its log in order, on one thread.",
    break: "That thread manages five writes a second.",
    see: "No site is overloaded, and no write fails. Watch how far behind the replicas are.",
    explain:
      "Each second left five more writes waiting. The lag grows for as long as the load lasts, and a failover must wait for the replay.",
  },
  premises: [
    "The primary takes ten writes a second, on many threads.",
    "A replica replays its log in order, on one thread: five writes a second.",
  ],
  predict: {
    ask: "The load stays the same. What happens to the replicas’ lag?",
    answers: ["It settles at about a second", "It keeps growing"],
    whyNot: ["The backlog grows by five writes every second.", ""],
    truth: { metric: "replicaLagMs", upTo: [3000, 3_600_000] },
  },
  break: [{ afterMs: 3000, do: "apply", site: "$replicas", opsPerSec: 5 }],
  result: "load",
  takeaway: takeawayFor("replay-backlog"),
  row: { label: "Lag with replay on one thread", figure: "lag" },
  expect: [
    { metric: "replicaLagMs", atLeast: 6000 },
    { metric: "rejectedShare", equals: 0 },
  ],
};
