/** The acts that only the course has. */

import { takeawayFor } from "../../glossary/glossary";
import type { ActInput, Question } from "../bundled/bundled-lesson";
import { byHand, primaryGoesOffline, setPrice } from "./steps";

const vote = { do: "vote", ask: "Pizza on Friday?", by: "site" } as const;
const watchPrice = { do: "none", ask: "What does it cost?" } as const;

/** A 1.2 s round trip, exaggerated so that students can feel it. */
const farPrimary = { do: "link", from: "$leader", to: "$replicas", delayMs: 600 } as const;
const farReplicas = { ...farPrimary, from: "$replicas" } as const;

export const readsDuringFailover: ActInput = {
  id: "reads-during-failover",
  title: "While the primary is away",
  figures: ["reads-while-down", "lost-writes"],
  picture: "reads",
  minutes: 5,
  // A long timeout, so that students have time to try both.
  cluster: {
    preset: "postgres-async",
    readFrom: "local",
    route: "local",
    detector: { heartbeatMs: 1000, timeoutMs: 10_000 },
    // Otherwise the offline primary would serve its own city until its lease ran out, and hide the outage.
    guard: { replicas: 1, maxLagMs: 2000 },
  },
  cities: 5,
  task: { do: "write", ask: "Write a line, and keep reading.", by: "site" },
  traffic: { ratePerSec: 10 },
  say: {
    predict: "Each of you now connects to the nearest site, whether it is the primary or a replica.",
    break:
      "The primary is offline, and today the failover takes ten seconds. Can you write a line? Can you still read the others?",
    see: "What could you still do while there was no primary?",
    explain:
      "Replicas answer reads without the primary, so the service was read-only rather than down. Such reads can be stale.",
  },
  premises: [
    "A replica answers from its own copy, and forwards changes to the primary.",
    "The failure timeout is 10 s.",
  ],
  predict: {
    ask: "You are connected to a replica, and the primary goes offline. What works until the failover is done?",
    answers: ["Nothing", "Reads, but not writes"],
    whyNot: ["A replica answers reads without asking the primary.", ""],
    truth: { metric: "readsWhileDown", upTo: [0, 1_000_000] },
  },
  break: primaryGoesOffline(16_000),
  seeMs: 4000,
  result: "failover",
  takeaway: takeawayFor("hot-standby"),
  expect: [
    { metric: "readsWhileDown", atLeast: 1 },
    { metric: "downMs", atLeast: 2000 },
  ],
};

export const pausedPrimary: ActInput = {
  id: "paused-primary",
  title: "A long pause",
  figures: ["values"],
  picture: "pause",
  minutes: 5,
  cluster: { preset: "postgres-async", ack: "off", fencing: ["lease-tick"] },
  cities: 3,
  task: watchPrice,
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
  expect: [
    { metric: "lostShare", equals: 0.5 },
    { key: "price", everywhere: 10 },
  ],
};

export const singleThreadReplay: ActInput = {
  id: "single-thread-replay",
  title: "Replay on one thread",
  figures: ["lag"],
  picture: "lag",
  minutes: 4,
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
  predict: {
    ask: "The primary takes ten writes a second, and a replica replays five. What happens to the lag?",
    answers: ["It settles at about a second", "It keeps growing"],
    whyNot: ["The backlog grows by five writes every second.", ""],
    truth: { metric: "replicaLagMs", upTo: [3000, 3_600_000] },
  },
  break: [{ afterMs: 3000, do: "apply", site: "$replicas", opsPerSec: 5 }],
  result: "load",
  takeaway: takeawayFor("replay-backlog"),
  expect: [
    { metric: "replicaLagMs", atLeast: 6000 },
    { metric: "rejectedShare", equals: 0 },
  ],
};

const whoIsFast: Omit<Question, "ask"> = {
  answers: ["Only one region", "Everybody"],
  truth: { metric: "fastBySite", upTo: [1, 2] },
};

export const distantPrimary: ActInput = {
  id: "distant-primary",
  title: "One primary, far away",
  figures: ["latency-by-city"],
  picture: "latency",
  minutes: 4,
  cluster: { preset: "postgres-async", route: "local" },
  cities: 5,
  task: vote,
  say: {
    predict: "We have sites around the world, but one primary. You send each vote to your nearest site.",
    break: "Messages between sites take 0.6 seconds. That is exaggerated, so that you can feel it.",
    see: "Vote, and count until it says “saved”. Compare with somebody at the primary’s site.",
    explain: "Every distant write pays a round trip to the primary. A nearby replica only helps with reads.",
  },
  premises: [
    "Your nearest site forwards each vote to the one primary.",
    "A message between two sites takes 0.6 s each way.",
  ],
  predict: {
    ...whoIsFast,
    ask: "With one primary, who sees “saved” within a second?",
    whyNot: ["", "From any other site, the round trip takes 1.2 seconds."],
  },
  break: [farPrimary],
  seeMs: 20_000,
  // The distance is not a fault, so it holds for the last vote too.
  heal: false,
  result: "failover",
  takeaway: takeawayFor("write-latency"),
  expect: [
    { metric: "fastBySite", equals: 1 },
    { metric: "answeredWithin1sShare", atMost: 0.75 },
  ],
};

export const writeAnywhere: ActInput = {
  ...distantPrimary,
  id: "write-anywhere",
  title: "The same, active-active",
  terms: [
    {
      ...takeawayFor("active-active"),
      heading: "What if every site accepts writes?",
      diagram: "active-active",
    },
  ],
  figures: ["latency-by-city"],
  picture: "latency",
  compareWith: distantPrimary.id,
  cluster: { mode: "active-active", merge: "crdt", route: "local" },
  say: {
    ...distantPrimary.say,
    predict: "Now we run active-active: there is no single primary. Replication is still asynchronous.",
    see: "Vote, and count until it says “saved”. Then compare times with your neighbour.",
    explain:
      "Nobody waits for a distant site. The price is that sites accept writes without knowing of each other’s.",
  },
  premises: [
    "Your nearest site saves each vote itself, and replicates afterwards.",
    "A message between two sites still takes 0.6 s each way.",
  ],
  predict: {
    ...whoIsFast,
    ask: "With active-active, who sees “saved” within a second?",
    whyNot: ["Each site answers without waiting for any other.", ""],
  },
  break: [farPrimary, farReplicas],
  harmless: true,
  takeaway: takeawayFor("local-writes"),
  expect: [
    { metric: "fastBySite", equals: 2 },
    { metric: "answeredWithin1sShare", atLeast: 0.95 },
  ],
};

export const keptConflict: ActInput = {
  id: "kept-conflict",
  title: "A conflict in CouchDB",
  figures: ["values"],
  picture: "versions",
  minutes: 5,
  cluster: { preset: "couchdb" },
  cities: 5,
  task: watchPrice,
  say: {
    predict: "Now we run CouchDB. During a partition, two of you will each set a different price.",
    break:
      "Compare prices with the other side. After the heal, every site shows the same one. Where is the other?",
    see: "The shop’s manager has decided. Look at your price.",
    explain:
      "CouchDB shows one version and keeps the other as a conflict. It stays hidden until a person or a program resolves it.",
  },
  premises: [
    "Each side of a partition sets a different price.",
    "CouchDB records which version each write replaces, and deletes no other.",
  ],
  predict: {
    ask: "After the partition, every site shows the same one of two prices. What happened to the other?",
    answers: ["It is kept until somebody decides", "It is gone"],
    whyNot: ["", "CouchDB stores the losing version as a conflict."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  break: [
    { afterMs: 2000, do: "partition", groups: [["$few"]] },
    { afterMs: 2000, ...setPrice("first-branch", "$few", 12), byHand },
    { afterMs: 2000, ...setPrice("next-branch", "$many", 15), byHand },
    { afterMs: 6000, do: "heal" },
    { afterMs: 10_000, do: "resolve", site: "$all", key: "price", value: 14, byHand },
  ],
  harmless: true,
  seeMs: 6000,
  result: "merge",
  takeaway: takeawayFor("siblings"),
  expect: [
    { metric: "lostShare", equals: 0 },
    { key: "price", everywhere: 14 },
  ],
};

export const rejectedConflict: ActInput = {
  id: "rejected-conflict",
  title: "A conflict in Galera",
  figures: ["values"],
  picture: "versions",
  minutes: 5,
  cluster: { preset: "galera" },
  cities: 5,
  task: watchPrice,
  say: {
    predict:
      "Galera accepts writes at every site too, but it is synchronous: all sites agree on the order of writes first.",
    break:
      "Sites are 0.6 seconds apart. Two branches change the price, each before it can hear of the other.",
    see: "Every site shows the same price. Look at the projector: were both changes saved?",
    explain:
      "The first write in the agreed order wins, and the other gets an error. Nothing is merged, but every write pays a round trip.",
  },
  premises: [
    "All sites agree on the order of writes before any is acknowledged.",
    "A write is valid only if its row has not changed since it was read.",
  ],
  predict: {
    ask: "Two sites change the same price at almost the same moment. What does Galera do?",
    answers: ["It saves both, and merges later", "It rejects one of them"],
    whyNot: ["Galera checks for conflicts before it acknowledges a write.", ""],
    truth: { metric: "refusedShare", upTo: [0, 1] },
  },
  break: [
    { afterMs: 2000, ...farPrimary },
    farReplicas,
    { afterMs: 4000, ...setPrice("first-branch", "$random", 12) },
    { afterMs: 200, ...setPrice("next-branch", "$leader", 15) },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("certification"),
  expect: [
    { metric: "refusedShare", equals: 0.5 },
    { metric: "lostWrites", equals: 0 },
  ],
};
