/** From one server to automatic failover. */

import { takeawayFor } from "../../glossary/glossary";
import { checks } from "./checks";
import { definitions, primaryAndCoordinator } from "./definitions";
import {
  afterFirstWrites,
  byHand,
  comeBack,
  type LibraryAct,
  primaryGoesOffline,
  type Question,
  vote,
} from "./parts";

export const oneServer: LibraryAct = {
  id: "one-server",
  title: "One server",
  terms: [takeawayFor("primary"), takeawayFor("replica")],
  figures: ["downtime"],
  picture: "outage",
  cluster: { preset: "single" },
  task: { ...vote, by: "route" },
  say: {
    predict: "One site stores all your votes. In a moment its owner will close the tab. What do you expect?",
    break: "The server is down, so nobody can vote. Keep trying. What will it take to bring it back?",
    see: "Somebody had to restart it by hand. Can you vote now?",
    explain:
      "That server was a single point of failure. No data was lost, but we were down until somebody restarted it.",
  },
  premises: ["One server saves every vote to its disk.", "Nothing watches it, and there is no spare."],
  predict: {
    ask: "The only server crashes. When can you vote again?",
    answers: ["Within a few seconds", "When somebody restarts it", "Never, the data is gone"],
    whyNot: [
      "No other server has the data, so none can take over.",
      "",
      "The data was on its disk, and the disk survived.",
    ],
    truth: { metric: "downMs", upTo: [6000, 120_000, 3_600_000] },
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader", byHand: { withinMs: 20_000 } },
    { afterMs: 15_000, do: "restart", site: "$leader", byHand: { withinMs: 30_000 } },
  ],
  seeMs: 5000,
  result: "failover",
  takeaway: takeawayFor("single-point-of-failure"),
  remedy: definitions.availability,
  row: { label: "Downtime with one server", figure: "downtime" },
  expect: [
    { metric: "downMs", atLeast: 14_000, atMost: 18_000 },
    { metric: "failovers", equals: 0 },
    { metric: "lostWrites", equals: 0 },
  ],
};

export const manualFailover: LibraryAct = {
  id: "a-copy-by-hand",
  title: "Add replicas",
  terms: [definitions.activePassive, takeawayFor("log")],
  figures: ["downtime", "operator-time", "lost-writes"],
  picture: "operator",
  cluster: { preset: "postgres-async", failover: "manual" },
  cities: 5,
  task: { ...vote, by: "route" },
  traffic: { ratePerSec: 5 },
  say: {
    predict: "Now other sites keep copies of the data. We have added replication, and nothing else.",
    break:
      "One of you is on call. When the primary stops, only that operator can promote a replica. Keep voting.",
    see: "The replicas were running all along. What were we waiting for?",
    explain:
      "A replica does not end an outage by itself. A recovery target must allow time to notice and to decide.",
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
    // One replica lags, so that the operator's choice matters. With more delay, late replies would restart the outage clock.
    { do: "link", from: "$leader", to: "$random", oneWay: true, delayMs: 400 },
    { ...afterFirstWrites, do: "crash", site: "$leader", byHand },
    // The alert follows the failure timeout.
    { afterMs: 3500, do: "promote", site: "$replicas", byHand },
    { afterMs: 6000, do: "restart", site: "$leader", byHand },
  ],
  seeMs: 4000,
  result: "failover",
  takeaway: takeawayFor("rto"),
  row: { label: "Downtime with replicas and an operator", figure: "downtime" },
  expect: [{ metric: "downMs", atLeast: 3200 }],
};

const failover = {
  cluster: { preset: "postgres-async" },
  task: { ...vote, by: "route" },
  // Downtime is measured between acknowledged writes, so they must be frequent even in a class of two.
  traffic: { ratePerSec: 10 },
  seeMs: 3000,
  result: "failover",
} as const;

const howLong: Pick<Question, "answers" | "truth"> = {
  answers: ["Under 1.5 seconds", "1.5 to 10 seconds", "More than 10 seconds"],
  truth: { metric: "failoverMs", upTo: [1500, 10_000, 3_600_000] },
};

const detection = "Heartbeats go every second. The lease times out 3 s after the last one.";

export const closeTab: LibraryAct = {
  ...failover,
  id: "close-the-tab",
  title: "Close the primary’s tab",
  terms: primaryAndCoordinator,
  figures: ["failover-time"],
  picture: "heartbeats",
  say: {
    predict:
      "The blue phone is the primary: every vote goes through it. Other sites are replicas. The primary’s owner will close the tab.",
    break: "The primary has left, so the coordinator grants the lease to a replica. Whose phone turns blue?",
    see: "A replica was promoted. An old primary that returns becomes a replica.",
    explain: "That was a failover. A closing tab releases its lease, so a replica could be promoted at once.",
  },
  premises: [detection, "Here, closing the tab is a clean shutdown: it releases the lease."],
  predict: {
    ...howLong,
    ask: "The primary closes its tab. How long until a replica takes over?",
    whyNot: [
      "",
      "The primary released its lease, so nobody waited for a timeout.",
      "A replica is promoted automatically.",
    ],
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$leader", graceful: true, byHand },
    { afterMs: 8000, do: "restart", site: "$leader", byHand: comeBack },
  ],
  takeaway: takeawayFor("failover"),
  row: { label: "Failover after a clean shutdown", figure: "failover-time" },
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "failoverMs", atMost: 1500 },
  ],
};

export const primaryOffline: LibraryAct = {
  ...failover,
  id: "primary-offline",
  title: "Take the primary offline",
  figures: ["failover-time"],
  picture: "heartbeats",
  compareWith: closeTab.id,
  say: {
    predict: "Now the new primary loses its network. This time it cannot tell anybody that it is leaving.",
    break:
      "The phone is still running, but its heartbeats no longer arrive. Why can the coordinator not replace it at once?",
    see: "Its lease expired, so it comes back as a replica. Any vote that only it had is lost.",
    explain:
      "A silent failure is detected by a timeout. A shorter timeout means faster failover, and more false alarms.",
  },
  premises: [detection, "An offline phone cannot release its lease."],
  predict: {
    ...howLong,
    ask: "The primary goes offline without warning. How long until a replica takes over?",
    whyNot: [
      "The timeout must run out, 3 s after the last heartbeat.",
      "",
      "The timeout ends only 3 s after the last heartbeat.",
    ],
  },
  break: [
    { ...afterFirstWrites, do: "isolate", site: "$leader", byHand },
    { afterMs: 8000, do: "heal", byHand: comeBack },
  ],
  headlines: [{ when: { lostWrites: true }, text: "Writes that only the primary had were lost." }],
  takeaway: takeawayFor("failure-detector"),
  check: checks.silence,
  row: { label: "Failover after a silent failure", figure: "failover-time" },
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "failoverMs", atLeast: 2000, atMost: 10_000 },
  ],
};

export const halfFails: LibraryAct = {
  ...failover,
  id: "half-the-room",
  title: "Half the room fails",
  // A clean shutdown pauses writes too briefly to count as downtime.
  figures: ["failover-time", "lost-writes"],
  view: "board",
  leader: "few",
  say: {
    predict:
      "A power cut takes out a whole region. This time the primary’s half of the room closes its tabs, and the other half keeps voting.",
    break: "That half of the cluster is gone. Whose phone is blue now? Keep voting.",
    see: "The failed half comes back as replicas, and catches up.",
    explain:
      "Replicas beside the primary failed with it. The service survived because it also had replicas somewhere else.",
  },
  premises: [
    "Half of the sites share the primary’s power supply. The coordinator stays up.",
    "It promotes any replica that is still running, and needs no majority.",
  ],
  predict: {
    ask: "The primary’s half shuts down. For how long can nobody write?",
    answers: ["A few seconds at most", "Until that half returns", "Until a backup is restored"],
    order: [2, 1, 0],
    truth: { metric: "downMs", upTo: [12_000, 600_000, 3_600_000] },
    whyNot: [
      "",
      "One running replica is enough, and the other half had one.",
      "The other half’s replicas already had the data.",
    ],
  },
  break: [
    { ...afterFirstWrites, do: "crash", site: "$few", graceful: true, byHand },
    { afterMs: 13_000, do: "restart", site: "$few", byHand: comeBack },
  ],
  harmless: true,
  headlines: [{ when: { crash: true }, text: "The primary’s whole side had failed." }],
  takeaway: takeawayFor("failure-domain"),
  picture: null,
  row: { label: "Failover when half the room failed", figure: "failover-time" },
  expect: [
    { metric: "failovers", atLeast: 1 },
    { metric: "downMs", atMost: 12_000 },
  ],
};

export const readsDuringFailover: LibraryAct = {
  id: "reads-during-failover",
  title: "While the primary is away",
  figures: ["reads-while-down", "lost-writes"],
  picture: "reads",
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
  row: { label: "Reads answered during the failover", figure: "reads-while-down" },
  expect: [
    { metric: "readsWhileDown", atLeast: 1 },
    { metric: "downMs", atLeast: 2000 },
  ],
};
