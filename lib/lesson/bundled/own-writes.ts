import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

const slowCopies: ActInput["break"] = [{ ...onceBegun, do: "disk", site: "$replicas", delayMs: 1500 }];

const isItThere: Question = {
  ask: "It says “saved”. You look at once. Is it there?",
  answers: ["Yes, always", "Not always"],
  truth: { metric: "staleShare", upTo: [0, 1] },
};

const missing: ActInput = {
  id: "missing",
  title: "I saved it. Where is it?",
  minutes: 6,
  cluster: { preset: "postgres-async", readFrom: "local", route: "local" },
  cities: 5,
  task: { do: "write", ask: "Write a line, and look at once.", by: "site" },
  traffic: { ratePerSec: 6 },
  say: {
    predict: "You write at the leader, wherever you are. You read the copy next to you.",
    break: "The copies’ disks are slow now, by a second and a half.",
    see: "Write, and look at once. Who misses a line?",
    explain: "It was saved, and it was not there. Both are true, in two cities.",
  },
  predict: {
    ...isItThere,
    whyNot: ["You read a copy, and it may not have it yet.", ""],
  },
  break: slowCopies,
  seeMs: 20_000,
  result: "failover",
  expect: [
    { metric: "staleShare", atLeast: 0.03 },
    { check: "read-your-writes", verdict: "violated" },
  ],
};

const readTheLeader: ActInput = {
  ...missing,
  id: "read-the-leader",
  title: "Ask the leader",
  minutes: 5,
  cluster: { preset: "postgres-async", readFrom: "primary", route: "local" },
  predict: { ...isItThere, whyNot: ["", "You read where it was saved, so it was there."] },
  say: {
    predict: "First remedy: everybody reads at the leader, too.",
    break: "The copies are slow again.",
    see: "Write, and look at once. Anything missing?",
    explain: "Nothing is missing. But what are the copies for, if nobody may ask them?",
  },
  expect: [
    { metric: "staleShare", equals: 0 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

const copyEverywhere: ActInput = {
  ...missing,
  id: "copy-everywhere",
  title: "Copy everywhere first",
  minutes: 6,
  cluster: {
    preset: "postgres-async",
    readFrom: "local",
    route: "local",
    ack: "remote-apply",
    sync: { count: "all" },
  },
  say: {
    predict: "Second remedy: “saved” means that every copy shows it.",
    break: "The copies are slow again. Write something, and wait for “saved”.",
    see: "Now look. It is there, everywhere.",
    explain: "Reading is free again, and every write pays for the slowest city. No remedy is free.",
  },
  predict: {
    ask: "“Saved” now means: shown in every city. Who gets it within a second?",
    answers: ["Nobody", "Everybody"],
    whyNot: ["", "The slowest copy takes 1.5 seconds, and all wait for it."],
    truth: { metric: "answeredWithin1sShare", upTo: [0.5, 1] },
  },
  expect: [{ metric: "answeredWithin1sShare", atMost: 0.2 }],
};

const bringAToken: ActInput = {
  ...missing,
  id: "bring-a-token",
  title: "Say what you have written",
  minutes: 5,
  cluster: { preset: "postgres-async", readFrom: "token", route: "local" },
  say: {
    predict:
      "Third remedy, and the usual one: your phone says what it has written, and the copy waits for that.",
    break: "The copies are slow again.",
    see: "Write, and look at once. Is yours there? And your neighbour’s?",
    explain:
      "You wait for your own lines and for nobody else’s. Others keep each person at one copy for a while.",
  },
  predict: {
    ask: "A copy waits until it has what you have written yourself. Is any line still missing?",
    answers: ["No", "Yes, but never your own"],
    whyNot: ["The copy waits for your lines, not for other people’s.", ""],
    truth: { metric: "staleShare", upTo: [0, 1] },
  },
  expect: [
    { metric: "staleShare", atLeast: 0.01 },
    { check: "read-your-writes", verdict: "holds" },
  ],
};

export const ownWrites: BundledLesson = {
  id: "own-writes",
  group: "One primary",
  card: { title: "I saved it. Where is it?", line: "Stale reads, read-your-writes, session tokens" },
  lesson: {
    name: "I saved it. Where is it?",
    minutes: 22,
    topics: ["Replication lag", "Stale read", "Read-your-writes", "Synchronous replication", "Session token"],
    objectives: [
      "Explain why a client may not see its own write on a replica.",
      "Compare three ways to guarantee read-your-writes, and the cost of each.",
    ],
    acts: [missing, readTheLeader, copyEverywhere, bringAToken],
  },
  facts: [
    {
      says: "Azure Cosmos DB’s clients bring a token of what they have written; Rails keeps who has written at the primary for two seconds.",
      source:
        "Azure Cosmos DB documentation, September 2024: consistency levels; Rails guides: multiple databases",
    },
  ],
};
