/** What a failure timeout gets wrong, and the way back to the first primary. */

import { takeawayFor } from "../../glossary/glossary";
import { afterFirstWrites, type LibraryAct } from "./parts";

/**
 * Length of each of the three heartbeat gaps: well above the failure timeout, even on a busy network.
 * The time between gaps allows for failback.
 */
const heartbeatGapMs = 4500;

const dropHeartbeats = { do: "cut", from: "$leader", to: "coordinator" } as const;

const heartbeatGaps: LibraryAct["break"] = [
  { ...afterFirstWrites, ...dropHeartbeats },
  { afterMs: heartbeatGapMs, do: "heal" },
  { afterMs: 8500, ...dropHeartbeats },
  { afterMs: heartbeatGapMs, do: "heal" },
  { afterMs: 8500, ...dropHeartbeats },
  { afterMs: heartbeatGapMs, do: "heal" },
];

export const shortTimeout: LibraryAct = {
  id: "nervous",
  title: "A two-second timeout",
  figures: ["false-failovers"],
  picture: "flapping",
  // No PostgreSQL preset, because Patroni does not fail back.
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
      "After two seconds without a heartbeat, we declare the primary dead and fail over. When it reappears, we fail back.",
    break: "The primary is healthy, but its link to the coordinator will drop out three times.",
    see: "Count how many times the primary changes.",
    explain:
      "Nothing crashed, so every failover was a false alarm that only added disruption. This is called flapping.",
  },
  premises: [
    "The failure timeout is 2 s.",
    "When the old primary is heard again, it gets its role back (failback).",
  ],
  predict: {
    ask: "The primary is healthy, but its heartbeats drop out three times for 4.5 s. How often do we fail over?",
    answers: ["Never", "Once", "Twice or more"],
    truth: { metric: "failovers", upTo: [0, 1, 1000] },
    whyNot: [
      "Each gap was longer than the two-second timeout.",
      "After each failback, the next gap causes another failover.",
      "",
    ],
  },
  break: heartbeatGaps,
  seeMs: 5000,
  result: "failover",
  takeaway: takeawayFor("flapping"),
  row: { label: "False failovers with a 2 s timeout", figure: "false-failovers" },
  expect: [{ metric: "failovers", atLeast: 2 }],
};

export const plannedFailback: LibraryAct = {
  id: "planned-failback",
  title: "A planned failback",
  figures: ["failback-time", "failover-time"],
  picture: "failback",
  cluster: { preset: "postgres-async", detector: { heartbeatMs: 1000, timeoutMs: 8000 } },
  cities: 5,
  task: { do: "write", ask: "Write a line.", by: "site" },
  traffic: { ratePerSec: 4 },
  say: {
    predict: "The primary will crash. We restart it, let it catch up, and then give it its role back.",
    break:
      "First the failover, then the restart, then the failback. Keep writing, and compare the two pauses.",
    see: "We are failing back now. Did you notice?",
    explain:
      "A planned failback has no failure to detect. The primary pauses writes, the replica catches up, and they swap roles.",
  },
  premises: [
    "The primary crashes, and the 8 s failure timeout has to run out.",
    "It restarts as a replica, and catches up. Then an operator swaps the roles.",
  ],
  predict: {
    ask: "Failover takes about eight seconds. For how long does the planned swap back pause writes?",
    answers: ["Much less", "About the same", "Much longer"],
    whyNot: [
      "",
      "Both servers are healthy, so no timeout has to expire.",
      "The repaired server had already caught up as a replica.",
    ],
    truth: { metric: "failbackMs", upTo: [5000, 12_000, 3_600_000] },
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader" },
    { afterMs: 14_000, do: "restart", site: "$leader" },
    { afterMs: 10_000, do: "failback", site: "$leader" },
  ],
  seeMs: 8000,
  result: "failover",
  takeaway: takeawayFor("failback"),
  row: { label: "Pause for a planned failback", figure: "failback-time" },
  expect: [
    { metric: "failbackMs", atMost: 3000 },
    { metric: "failoverMs", atLeast: 6500 },
  ],
};
