import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

/** Five nines allow 315 s a year. So often may an outage of this length happen. */
const howOften: Omit<Question, "ask"> = {
  answers: ["Every day", "Every week", "About once a month", "Once a year"],
  whyNot: [
    "That would allow less than a second for each.",
    "That would allow six seconds for each.",
    "That would allow 26 seconds for each.",
    "Then each could last five minutes.",
  ],
  truth: { metric: "downMs", upTo: [863, 6058, 26_250, 315_000] },
};

const common = {
  task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
  traffic: { ratePerSec: 5 },
  result: "failover",
} as const;

const byHand: ActInput = {
  ...common,
  id: "somebody-comes",
  title: "Somebody comes",
  minutes: 5,
  cluster: { preset: "single" },
  say: {
    predict:
      "99.999 % means: five minutes and fifteen seconds a year. The only server dies, and is back after 20 seconds.",
    break: "It is gone. Imagine that somebody runs.",
    see: "Twenty seconds. That was quick, for a person.",
    explain: "Once a month, and the year’s five minutes are gone.",
  },
  predict: { ...howOften, ask: "Away for 20 seconds. How often may that happen with five nines?" },
  break: [
    { ...onceBegun, do: "crash", site: "$leader" },
    { afterMs: 20_000, do: "restart", site: "$leader" },
  ],
  seeMs: 5000,
  expect: [{ metric: "downMs", atLeast: 18_000, atMost: 25_000 }],
};

const copyByHand: ActInput = {
  ...common,
  id: "a-copy-by-hand",
  title: "A copy, and a button",
  minutes: 5,
  cluster: { preset: "postgres-async", failover: "manual" },
  cities: 5,
  say: {
    predict: "Now there are copies. Somebody has to decide that one of them leads.",
    break: "The leader dies. Nobody has pressed the button yet.",
    see: "Somebody has pressed it. All that time the data was there, and nobody could use it.",
    explain: "A copy shortens nothing. A decision does.",
  },
  predict: {
    ask: "There is a copy now, and a button to let it lead. How long is the outage?",
    answers: ["There is none", "Until somebody presses it"],
    whyNot: ["The copy has the data, but does not lead by itself.", ""],
    truth: { metric: "downMs", upTo: [3000, 3_600_000] },
  },
  break: [
    { ...onceBegun, do: "crash", site: "$leader" },
    { afterMs: 12_000, do: "promote", site: "$random" },
  ],
  seeMs: 6000,
  expect: [{ metric: "downMs", atLeast: 10_000, atMost: 16_000 }],
};

const automatic: ActInput = {
  ...common,
  id: "by-itself",
  title: "It takes over by itself",
  minutes: 4,
  cluster: { preset: "postgres-async" },
  cities: 5,
  say: {
    predict: "Nobody is asked any more: after three seconds of silence a copy takes over.",
    break: "The leader dies.",
    see: "Keep voting, and count the seconds. Nobody runs this time.",
    explain:
      "A few seconds in class: twice a week. With Patroni’s own timers it takes some 40, and may happen every six weeks.",
  },
  predict: {
    ...howOften,
    ask: "A copy takes over after three seconds. How often may the leader die with five nines?",
  },
  break: [{ ...onceBegun, do: "crash", site: "$leader" }],
  seeMs: 10_000,
  expect: [
    { metric: "downMs", atLeast: 1000, atMost: 5500 },
    { metric: "failovers", equals: 1 },
  ],
};

const everybodyLeads: ActInput = {
  ...common,
  id: "nobody-takes-over",
  title: "Nobody has to take over",
  minutes: 4,
  cluster: { mode: "active-active", merge: "crdt" },
  cities: 5,
  say: {
    predict: "Now every city takes votes. One of them dies.",
    break: "It is gone. Keep voting.",
    see: "Who had to wait?",
    explain: "There was nothing to decide, and no outage to count. You have seen what that costs elsewhere.",
  },
  predict: {
    ask: "Every city takes votes, and one of them dies. How long can nobody vote?",
    answers: ["Not at all", "A few seconds", "Until it is back"],
    whyNot: ["", "Nobody has to take over: every city takes votes.", "The other cities go on without it."],
    truth: { metric: "downMs", upTo: [1000, 9000, 3_600_000] },
  },
  break: [{ ...onceBegun, do: "crash", site: "$random" }],
  seeMs: 10_000,
  expect: [{ metric: "downMs", atMost: 1000 }],
};

const fire: NonNullable<ActInput["break"]> = [
  { ...onceBegun, do: "crash", site: "$leader", disk: "lost" },
  { afterMs: 5000, do: "restart", site: "$leader" },
];

const burntDisk: ActInput = {
  ...common,
  id: "a-burnt-disk",
  title: "The disk burns",
  minutes: 4,
  cluster: { preset: "single" },
  say: {
    predict: "One server again. This time it comes back with an empty disk.",
    break: "Fire in the data centre.",
    see: "It is back, and it knows of nothing. What does your phone say of your votes?",
    explain: "Being there is one thing. Still having your data is another.",
  },
  predict: {
    ask: "The disk burns, nobody has a backup, and the server is back. Is every saved vote still there?",
    answers: ["Yes", "No"],
    whyNot: ["They were on that disk, and nowhere else.", ""],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  // Whoever starts it has to say that it may begin with nothing.
  break: [...fire, { afterMs: 2000, do: "promote", site: "$leader" }],
  seeMs: 8000,
  expect: [
    { metric: "lostShare", atLeast: 0.1 },
    { metric: "downMs", atMost: 12_000 },
  ],
};

const burntWithCopy: ActInput = {
  ...burntDisk,
  id: "a-burnt-disk-with-copies",
  title: "The disk burns, with copies",
  minutes: 4,
  cluster: { preset: "postgres-sync" },
  cities: 5,
  say: {
    predict: "The same fire. But the leader copied first, every time.",
    break: "Fire in the data centre.",
    see: "Another city leads. Look at the total.",
    explain: "Nothing saved is gone. A wrong write would be on every copy, too: copies are no backup.",
  },
  break: fire,
  predict: {
    ask: "The leader’s disk burns, and its copies have everything. Is every saved vote still there?",
    answers: ["Yes", "No"],
    whyNot: ["", "Every saved vote was on another city’s disk, too."],
    truth: { metric: "lostShare", upTo: [0, 1] },
  },
  seeMs: 5000,
  expect: [
    { metric: "lostShare", equals: 0 },
    { metric: "failovers", equals: 1 },
  ],
};

export const fiveNines: BundledLesson = {
  id: "five-nines",
  group: "In production",
  card: { title: "Five minutes a year", line: "Downtime budgets, RTO and RPO, disaster recovery" },
  lesson: {
    name: "Five minutes a year",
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
    acts: [byHand, copyByHand, automatic, everybodyLeads, burntDisk, burntWithCopy],
  },
  facts: [
    {
      says: "Patroni’s leader key lives for 30 s and is looked at every 10 s, so a crashed primary is replaced within some 40 s.",
      source: "Patroni 4.1.4 documentation: dynamic configuration (ttl, loop_wait)",
    },
  ],
};
