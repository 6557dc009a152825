import { type ActInput, type BundledLesson, onceBegun, type Question } from "./bundled-lesson";

/**
 * Three times the leader's line to whoever watches it is silent: well over the shorter patience and well under the
 * longer one, on a busy network too. In between the leader has the time to lead again.
 */
const silentMs = 4500;
const stutter = { do: "cut", from: "$leader", to: "coordinator" } as const;
const hiccups: ActInput["break"] = [
  { ...onceBegun, ...stutter },
  { afterMs: silentMs, do: "heal" },
  { afterMs: 8500, ...stutter },
  { afterMs: silentMs, do: "heal" },
  { afterMs: 8500, ...stutter },
  { afterMs: silentMs, do: "heal" },
];

const howOften: Question = {
  ask: "The leader is well, its line stutters three times. How often does somebody else come to lead?",
  answers: ["Never", "Once", "Twice or more"],
  truth: { metric: "failovers", upTo: [0, 1, 1000] },
};

const nervous: ActInput = {
  id: "nervous",
  title: "Two seconds of patience",
  minutes: 6,
  // No preset: PostgreSQL's Patroni leaves the lead where it is.
  cluster: {
    mode: "active-passive",
    failback: "preempt",
    detector: { heartbeatMs: 500, timeoutMs: 2000 },
  },
  cities: 5,
  task: { do: "write", ask: "Write a line.", by: "site" },
  traffic: { ratePerSec: 4 },
  say: {
    predict:
      "Who is silent for two seconds counts as dead, and another leads. Once the first is heard again, it leads again.",
    break: "The leader is well. Only its line stutters, three times.",
    see: "Count how often somebody else leads.",
    explain: "Nobody was ill. The cure was the disease: each change cost more than the silence.",
  },
  predict: {
    ...howOften,
    whyNot: [
      "Two seconds of silence count as death, and it was longer.",
      "It takes the lead back each time, and loses it again.",
      "",
    ],
  },
  break: hiccups,
  seeMs: 5000,
  result: "failover",
  expect: [{ metric: "failovers", atLeast: 2 }],
};

const calm: ActInput = {
  ...nervous,
  id: "calm",
  title: "Eight seconds of patience",
  minutes: 5,
  cluster: {
    mode: "active-passive",
    failback: "preempt",
    detector: { heartbeatMs: 1000, timeoutMs: 8000 },
  },
  predict: {
    ...howOften,
    whyNot: [
      "",
      "It was silent for 4.5 seconds, and eight were allowed.",
      "No silence reached eight seconds, so nobody took over.",
    ],
  },
  say: {
    predict: "The same stutter. This time we wait eight seconds before we judge.",
    break: "The line stutters again.",
    see: "Anybody new in the lead?",
    explain: "Patience is cheap as long as nobody dies.",
  },
  expect: [{ metric: "failovers", equals: 0 }],
};

const patient: ActInput = {
  id: "patient",
  title: "The same, and a death",
  minutes: 6,
  cluster: { preset: "postgres-async", detector: { heartbeatMs: 1000, timeoutMs: 8000 } },
  cities: 5,
  task: { do: "write", ask: "Write a line.", by: "site" },
  traffic: { ratePerSec: 4 },
  say: {
    predict: "Eight seconds served us well. We keep them.",
    break: "Now the leader really dies.",
    see: "Everybody waits, politely.",
    explain:
      "Too nervous convicts the living, too patient waits for the dead. There is no right number, only a price.",
  },
  predict: {
    ask: "We wait eight seconds before we judge, and the leader dies. How long can nobody write?",
    answers: ["A moment", "About four seconds", "About eight seconds"],
    whyNot: [
      "Nobody takes over before eight seconds of silence.",
      "Silence is no proof: the full eight seconds have to pass.",
      "",
    ],
    truth: { metric: "downMs", upTo: [2000, 6000, 60_000] },
  },
  break: [{ ...onceBegun, do: "crash", site: "$leader" }],
  seeMs: 15_000,
  result: "failover",
  expect: [{ metric: "downMs", atLeast: 6500, atMost: 12_000 }],
};

export const detectors: BundledLesson = {
  id: "detectors",
  group: "One primary",
  card: { title: "Dead, or only quiet?", line: "Heartbeats, timeouts, false failovers" },
  lesson: {
    name: "Dead, or only quiet?",
    minutes: 18,
    topics: ["Failure detector", "Heartbeat", "Flapping", "Failover", "Failback", "RTO"],
    objectives: [
      "Explain why a timeout cannot tell a crashed server from an unreachable one.",
      "Choose a failure timeout by weighing false failovers against downtime.",
    ],
    acts: [nervous, calm, patient],
  },
  facts: [
    {
      says: "Who led first leads again by itself with keepalived, unless it is told not to; Patroni leaves the lead where it is.",
      source: "keepalived.conf(5): nopreempt; Patroni 4.1.4 source: patroni/ha.py",
    },
  ],
};
