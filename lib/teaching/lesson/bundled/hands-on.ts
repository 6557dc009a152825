import { takeawayFor } from "../../glossary/glossary";
import {
  type ActInput,
  afterFirstWrites,
  type BundledLesson,
  firstVotes,
  measured,
  type Question,
} from "./bundled-lesson";
import { checks } from "./checks";

const vote = { do: "vote", ask: "Pizza on Friday?" } as const;
const byHand = { withinMs: 30_000 };
/** Rejoining Wi-Fi or scanning a code takes longer than leaving. */
const comeBack = { withinMs: 45_000 };

const failover = {
  minutes: 6,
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

const closeTab: ActInput = {
  ...failover,
  id: "close-the-tab",
  title: "Close the primary’s tab",
  terms: [
    {
      term: "Primary",
      text: "The one server that accepts writes, such as your votes. The others are replicas, which keep copies.",
    },
    {
      term: "Coordinator",
      text: "Hears each server’s heartbeat (“I\u00a0am\u00a0alive”), and grants one a lease: permission to be primary for a few seconds.",
      diagram: "coordinator",
    },
  ],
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
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "failoverMs", atMost: 1500 },
  ],
};

const primaryOffline: ActInput = {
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
  expect: [
    { metric: "failovers", equals: 1 },
    { metric: "failoverMs", atLeast: 2000, atMost: 10_000 },
  ],
};

const halfFails: ActInput = {
  ...failover,
  id: "half-the-room",
  title: "Half the room fails",
  minutes: 5,
  figures: ["downtime", "lost-writes"],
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
    "The coordinator is not in the room, and stays up.",
    "It promotes any replica that is still running, and needs no majority.",
  ],
  predict: {
    ask: "The primary’s half of the room shuts down. For how long can nobody write?",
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
  headlines: [{ when: { crash: true }, text: "The primary’s whole side had failed." }],
  takeaway: takeawayFor("failure-domain"),
  picture: null,
  expect: [
    { metric: "failovers", atLeast: 1 },
    { metric: "downMs", atMost: 12_000 },
  ],
};

const howMany: Question = {
  ask: "Phones go offline, vote and reconnect. How many saved votes survive?",
  answers: ["All of them", "Some of them", "None of them"],
  truth: { metric: "lostShare", upTo: [0, 0.999, 1] },
};

const offlineLww: ActInput = {
  id: "offline-lww",
  title: "Half the class goes offline",
  terms: [{ ...takeawayFor("active-active"), diagram: "active-active" }, takeawayFor("network-partition")],
  figures: ["votes-cast", "votes-kept"],
  picture: "lww",
  minutes: 6,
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
  expect: [
    { metric: "lostShare", atLeast: 0.05, atMost: 0.999 },
    { check: "convergence", verdict: "holds" },
  ],
};

const offlineCrdt: ActInput = {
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
  expect: [
    { metric: "lostShare", equals: 0 },
    { check: "convergence", verdict: "holds" },
  ],
};

/** The students cause every fault themselves. */
export const handsOn: BundledLesson = {
  id: "hands-on",
  group: "Introductions",
  card: { title: "Failover, hands on", line: "Closing a tab, airplane mode, last-write-wins and CRDTs" },
  lesson: {
    name: "Failover, hands on",
    minutes: 35,
    opening: "A server disappears. How soon does another take over, and which writes survive?",
    conclusion:
      "As soon as the failure is noticed. A write survives if it was replicated and the merge keeps it.",
    summary: {
      columns: ["In this class"],
      rows: [
        { label: "Failover after a clean shutdown", cells: measured("close-the-tab", "failover-time") },
        { label: "Failover after a silent failure", cells: measured("primary-offline", "failover-time") },
        { label: "Votes cast in the last partition", cells: measured("offline-crdt", "votes-cast") },
        { label: "Of those, the CRDT counter kept", cells: measured("offline-crdt", "votes-kept") },
        { label: "Last-write-wins would keep", cells: measured("offline-crdt", "votes-kept-otherwise") },
      ],
    },
    topics: [
      "Failover",
      "Heartbeat",
      "Lease",
      "Failure domain",
      "Network partition",
      "Active-active",
      "Last-write-wins",
      "CRDT",
    ],
    objectives: [
      "Explain why a silent failure takes longer to recover from than a clean shutdown.",
      "Predict which writes survive a network partition.",
    ],
    acts: [closeTab, primaryOffline, halfFails, offlineLww, offlineCrdt],
  },
};
