import { takeawayFor } from "../../glossary/glossary";
import { distantPrimary, offlineCrdt, offlineLww, writeAnywhere } from "../acts/active-active";
import { activeSiteCrashes } from "../acts/availability";
import { primaryCrashes, syncReplication } from "../acts/data-loss";
import { definitions } from "../acts/definitions";
import { closeTab, halfFails, primaryOffline } from "../acts/failover";
import { busyPrimary } from "../acts/load";
import { manyAuthors, sameTypo } from "../acts/text";
import { bundle, measured } from "./bundled-lesson";

const group = "Introductions";

const firstIntro =
  "We have a primary and two replicas. The primary says “saved” first, and replicates afterwards.";

/** The students cause every fault themselves. */
export const handsOn = bundle({
  id: "hands-on",
  group,
  title: "Failover, hands on",
  line: "Closing a tab, airplane mode, last-write-wins and CRDTs",
  opening: "A server disappears. How soon does another take over, and which writes survive?",
  conclusion:
    "As soon as the failure is noticed. A write survives if it was replicated and the merge keeps it.",
  minutes: 35,
  summary: {
    columns: ["In this class"],
    rows: [
      { label: "Failover after a clean shutdown", cells: measured(closeTab, "failover-time") },
      { label: "Failover after a silent failure", cells: measured(primaryOffline, "failover-time") },
      { label: "Votes cast in the last partition", cells: measured(offlineCrdt, "votes-cast") },
      { label: "Of those, the CRDT counter kept", cells: measured(offlineCrdt, "votes-kept") },
      { label: "Last-write-wins would keep", cells: measured(offlineCrdt, "votes-kept-otherwise") },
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
  acts: [
    { act: closeTab },
    { act: primaryOffline },
    { act: halfFails },
    { act: offlineLww },
    { act: offlineCrdt },
  ],
});

export const taster = bundle({
  id: "taster",
  group,
  title: "Two ways to lose a write",
  line: "Asynchronous replication, failover, last-write-wins",
  opening: "The database said “saved”. Can your write still be lost?",
  conclusion: "Yes: in a failover if it was not yet replicated, or in a merge that keeps only one value.",
  minutes: 15,
  summary: {
    columns: ["Saved votes lost"],
    rows: [
      { label: "A failover with asynchronous replication", cells: measured(primaryCrashes, "lost-writes") },
      { label: "A partition with last-write-wins", cells: measured(offlineLww, "lost-writes") },
    ],
  },
  topics: ["Asynchronous replication", "Failover", "RPO", "Network partition", "Last-write-wins"],
  objectives: [
    "Explain how a failover can lose acknowledged writes.",
    "Explain why last-write-wins loses updates made during a partition.",
  ],
  acts: [
    {
      act: primaryCrashes,
      intro: firstIntro,
      terms: [definitions.asyncPrimary, definitions.failover],
      order: [0, 2, 1],
      check: undefined,
    },
    { act: offlineLww, check: undefined },
  ],
});

const activePassiveOrActiveActive = bundle({
  id: "active-passive-or-active-active",
  group,
  title: "Active-passive or active-active?",
  line: "Failover, RTO and RPO, local writes, conflicts",
  opening: "Active-passive or active-active: should one site accept writes, or all of them?",
  conclusion: "Active-passive, unless every site must write and your data can be merged.",
  minutes: 50,
  summary: {
    columns: ["Active-passive", "Active-active"],
    rows: [
      {
        label: "Write latency",
        cells: [
          ...measured(distantPrimary, "latency-by-city"),
          ...measured(writeAnywhere, "latency-by-city"),
        ],
      },
      {
        label: "Downtime in a crash",
        cells: [...measured(primaryCrashes, "downtime"), ...measured(activeSiteCrashes, "downtime")],
      },
      {
        label: "Lost in a crash",
        cells: ["unreplicated writes", "unreplicated writes"],
        act: primaryCrashes.id,
      },
      { label: "In a partition", cells: ["one side writes", "every side writes"], act: offlineLww.id },
      { label: "Write conflicts", cells: ["none", "must be merged"], act: offlineLww.id },
    ],
    source: "Both asynchronous; latency with sites 0.6 s apart",
  },
  topics: [
    "Active-passive",
    "Active-active",
    "Asynchronous replication",
    "Synchronous replication",
    "Failover",
    "RTO",
    "RPO",
    "Network partition",
    "Last-write-wins",
    "CRDT",
  ],
  objectives: [
    "Compare asynchronous and synchronous replication against an RTO and an RPO.",
    "State what active-active gains in latency and availability, and what it costs.",
    "Choose between active-passive and active-active for an application.",
  ],
  acts: [
    {
      act: primaryCrashes,
      intro: `We start with active-passive. ${firstIntro}`,
      terms: [definitions.activePassiveInFull, takeawayFor("network-partition")],
      remedy: definitions.recoveryTime,
    },
    { act: syncReplication, terms: [takeawayFor("log")], reversed: true, check: undefined },
    {
      act: distantPrimary,
      intro:
        "Back to asynchronous replication. Our sites are now far apart, and you send each vote to the nearest one.",
    },
    { act: writeAnywhere },
    {
      act: activeSiteCrashes,
      terms: undefined,
      intro:
        "Active-passive was down for seconds when its primary crashed. Now one of our active sites will crash.",
    },
    {
      act: offlineLww,
      reversed: true,
      terms: [definitions.writeConflict],
      intro:
        "Now for the price. An active site accepts votes even while it is cut off. When two totals conflict, the last write wins.",
    },
    { act: offlineCrdt, reversed: true, remedy: definitions.invariant },
    {
      act: busyPrimary,
      optional: true,
      reversed: true,
      intro:
        "Back to active-passive, for one more cost. Each site now has a capacity, which we made tiny: real servers handle far more.",
    },
  ],
});

export const offlineText = bundle({
  id: "offline-text",
  group,
  title: "Editing text offline",
  line: "A real CRDT merges the class’s words",
  opening: "Several people edit one sentence offline. Can a program merge their edits?",
  conclusion: "Yes: a CRDT keeps every edit, but cannot know what the authors meant.",
  topics: ["CRDT", "Last-write-wins", "Sequence CRDT", "Semantic conflict"],
  objectives: [
    "Explain how a CRDT merges concurrent insertions into a text.",
    "Give an example of replicas that converge on a wrong result.",
  ],
  acts: [
    {
      act: manyAuthors,
      terms: [
        {
          term: "CRDT",
          text: "A conflict-free replicated data type: each site edits its own copy, or replica, and the copies merge in any order with the same result.",
        },
        takeawayFor("lww"),
      ],
    },
    { act: sameTypo },
  ],
  facts: [
    {
      says: "Yjs identifies each character by a client id and a clock, and stores the ids of an insertion’s neighbours.",
      source: "Yjs documentation: the CRDT algorithm, and the Item class",
    },
  ],
});

export const introductions = [handsOn, taster, activePassiveOrActiveActive, offlineText];
