/** What every site gains by accepting writes, and what a partition then does to a counter. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { definitions } from "./definitions";
import { byHand, comeBack, firstVotes, type LibraryAct, type Question, vote } from "./parts";

/** A 1.2 s round trip, exaggerated so that students can feel it. */
const farPrimary = { do: "link", from: "$leader", to: "$replicas", delayMs: 600 } as const;

const farReplicas = { ...farPrimary, from: "$replicas" } as const;

const whoIsFast: Omit<Question, "ask"> = {
  answers: ["Only one region", "Everybody"],
  truth: { metric: "fastBySite", upTo: [1, 2] },
};

export const distantPrimary: LibraryAct = {
  id: "distant-primary",
  title: "One primary, far away",
  figures: ["latency-by-city"],
  picture: "latency",
  cluster: { preset: "postgres-async", route: "local" },
  cities: 5,
  task: { ...vote, by: "site" },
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
  row: { label: "Write latency with one primary", figure: "latency-by-city" },
  expect: [
    { metric: "fastBySite", equals: 1 },
    { metric: "answeredWithin1sShare", atMost: 0.75 },
  ],
};

export const writeAnywhere: LibraryAct = {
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
  row: { label: "Write latency at an active site", figure: "latency-by-city" },
  expect: [
    { metric: "fastBySite", equals: 2 },
    { metric: "answeredWithin1sShare", atLeast: 0.95 },
  ],
};

const howMany: Question = {
  ask: "Phones go offline, vote and reconnect. How many saved votes survive?",
  answers: ["All of them", "Some of them", "None of them"],
  truth: { metric: "lostShare", upTo: [0, 0.999, 1] },
};

export const offlineLww: LibraryAct = {
  id: "offline-lww",
  title: "Half the class goes offline",
  terms: [definitions.activeActive, takeawayFor("network-partition")],
  figures: ["votes-cast", "votes-kept"],
  picture: "lww",
  cluster: { mode: "active-active", merge: "lww" },
  task: { ...vote, by: "site", apartMs: 21_000 },
  view: "board",
  say: {
    predict:
      "Now we run active-active: a site accepts votes even while it is cut off. When two totals conflict, the last write wins.",
    break:
      "This is a network partition: each offline phone is a side of its own, with its own total. Keep voting until your button closes.",
    see: "The sites are merging their totals. Look at yours.",
    explain:
      "Every side counted its own total. Last-write-wins keeps the latest total, whatever its size, and silently drops the others.",
  },
  premises: [
    "Each offline phone counts alone. The rest vote through one site.",
    "The total is one value, and the last write wins.",
  ],
  predict: {
    ...howMany,
    whyNot: ["The latest total replaced all the others.", "", "One side’s total survives."],
  },
  break: [
    ...firstVotes,
    { afterMs: 2000, do: "isolate", site: "$spared", byHand },
    { do: "heal", byHand: comeBack },
  ],
  seeMs: 3000,
  result: "merge",
  takeaway: takeawayFor("lww"),
  check: checks.lwwCounter,
  row: { label: "Votes that last-write-wins kept", figure: "votes-kept" },
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.999 },
    { check: "convergence", verdict: "holds" },
  ],
};

export const offlineCrdt: LibraryAct = {
  ...offlineLww,
  id: "offline-crdt",
  title: "Offline again, with a CRDT",
  terms: undefined,
  figures: ["votes-cast", "votes-kept", "votes-kept-otherwise"],
  picture: "crdt",
  cluster: { mode: "active-active", merge: "crdt" },
  say: {
    ...offlineLww.say,
    predict:
      "The same partition, but now the total is a different data type: a CRDT counter, with a separate count for each site.",
    explain:
      "Merging keeps each site’s highest count, and the total is their sum. No vote is lost or counted twice, in any order.",
  },
  premises: [
    "A CRDT is a data type whose copies can always be merged.",
    "A CRDT counter has a count for each site. The total is their sum.",
    "Merging two copies keeps each site’s higher count.",
  ],
  predict: {
    ...howMany,
    ask: "The same partition, but with a CRDT counter. How many saved votes survive?",
    whyNot: ["", "Each site has its own count, so none replaces another.", "Every site’s count is kept."],
  },
  harmless: true,
  takeaway: takeawayFor("crdt"),
  remedy: {
    heading: "Why the data type matters",
    term: "Counter or register",
    text: "A register holds one value, which each write replaces. With last-write-wins it is a CRDT too: its copies agree, but they drop votes. A counter keeps them all, because it records what each site added.",
  },
  check: checks.crdtCounter,
  row: { label: "Votes that a CRDT counter kept", figure: "votes-kept" },
  expect: [
    { metric: "lostShare", equals: 0 },
    { check: "convergence", verdict: "holds" },
  ],
};
