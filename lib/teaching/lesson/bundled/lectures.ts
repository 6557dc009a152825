import { takeawayFor } from "../../glossary/glossary";
import { distantPrimary, offlineCrdt, offlineLww, writeAnywhere } from "../acts/active-active";
import { checks } from "../acts/checks";
import { chooseArchitecture, chooseForShop, chooseQuorums, chooseTimeout } from "../acts/choices";
import { fiveLoseTwo, fourLoseTwo, leaderInMinority } from "../acts/consensus";
import { primaryCrashes, syncReplication } from "../acts/data-loss";
import { definitions } from "../acts/definitions";
import { shortTimeout } from "../acts/detection";
import { closeTab, manualFailover, oneServer, primaryOffline, readsDuringFailover } from "../acts/failover";
import { lease, noFencing, pausedPrimary } from "../acts/fencing";
import { sessionTokens, singleThreadReplay, staleReads } from "../acts/lag";
import { survivor, writeScaling } from "../acts/load";
import { gitlab2017 } from "../acts/outages";
import { keptConflict, oldPrice, rejectedConflict } from "../acts/prices";
import { majorityQuorums, readOneWriteOne, smallerSide } from "../acts/quorums";
import { dnsFailover } from "../acts/routing";
import { coldStandby } from "../acts/standbys";
import { manyAuthors, sameTypo } from "../acts/text";
import { bundle, measured, type Outline } from "./bundled-lesson";
import { offlineText } from "./introductions";

/** `tests/sim/four-systems.test.ts` simulates each row. Counts would clash with those that the class measured. */
const simulated = (label: string, { refuses = false, losesAtHeal = false, losesInFire = false }) => ({
  label,
  cells: [
    { text: refuses ? "some refused" : "none refused", passed: !refuses },
    ...[losesAtHeal, losesInFire].map((isLost) => ({
      text: isLost ? "some lost" : "none lost",
      passed: !isLost,
    })),
  ],
});

const outlines: readonly Omit<Outline, "id" | "group">[] = [
  {
    title: "From one server to failover",
    line: "Replicas, heartbeats, timeouts, RTO and RPO",
    opening: "Your server dies. How long are you down, and what do you lose?",
    conclusion: "You are down until a replica takes over, and lose any saved writes it lacks.",
    summary: {
      columns: ["Down from", "Downtime", "Saved votes lost"],
      rows: [
        {
          label: "Asynchronous",
          cells: ["the crash", ...measured(primaryCrashes, "downtime", "lost-writes")],
        },
        {
          label: "Synchronous",
          cells: ["the partition", ...measured(syncReplication, "downtime", "lost-writes")],
        },
      ],
      source: "The primary is cut off, then crashes",
    },
    topics: ["Single point of failure", "Active-passive", "Failover", "Heartbeat", "RTO", "RPO"],
    objectives: [
      "Describe how a failover detects a failure and promotes a replica.",
      "Choose a failure timeout by weighing false failovers against downtime.",
      "Compare asynchronous and synchronous replication against an RTO and an RPO.",
    ],
    acts: [
      { act: oneServer },
      { act: manualFailover, reversed: true },
      {
        act: closeTab,
        intro:
          "Now failover is automatic. So far a closed tab stood for a crash. This time the primary tells the coordinator as it leaves.",
        terms: [takeawayFor("coordinator"), { ...takeawayFor("lease"), diagram: "coordinator" }],
      },
      { act: primaryOffline },
      { act: shortTimeout, optional: true },
      { act: chooseTimeout },
      { act: readsDuringFailover, optional: true, reversed: true },
      {
        act: primaryCrashes,
        intro:
          "Now we count data. Our replication is asynchronous: the primary says “saved” first, and replicates afterwards.",
      },
      { act: syncReplication, reversed: true },
    ],
  },
  {
    title: "Active-passive in production",
    line: "Split brain, fencing, replication lag, disaster recovery",
    opening: "You have replicas and automatic failover. What can still go wrong?",
    conclusion: "Plenty: failover alone protects neither your data nor your clients.",
    summary: {
      columns: ["Remedy"],
      rows: [
        { label: "Two primaries accept writes", cells: ["A lease"], act: lease.id },
        { label: "A paused primary outlives its lease", cells: ["A fencing token"], act: pausedPrimary.id },
        { label: "A replica lacks your own write", cells: ["A session token"], act: sessionTokens.id },
        { label: "Clients keep the old address", cells: ["A shorter TTL"], act: dnsFailover.id },
        {
          label: "A cold standby is slow and behind",
          cells: ["A running replica, plus backups"],
          act: coldStandby.id,
        },
      ],
    },
    topics: ["Split brain", "Fencing", "Lease", "Replication lag", "DNS failover", "Disaster recovery"],
    objectives: [
      "Explain how two primaries arise, and why a lease needs a fencing token as well.",
      "Predict what a client reads from a lagging replica.",
      "Explain why a promoted replica is not yet a recovered service, and why a replica is not a backup.",
    ],
    acts: [
      { act: noFencing },
      { act: lease },
      { act: pausedPrimary, reversed: true },
      { act: staleReads, reversed: true },
      { act: sessionTokens, reversed: true },
      { act: singleThreadReplay, optional: true, reversed: true },
      { act: dnsFailover },
      { act: coldStandby },
      { act: gitlab2017, optional: true },
    ],
  },
  {
    title: "Active-active",
    line: "Local writes, conflicts, last-write-wins, CRDTs",
    opening: "Why not let every site accept writes?",
    conclusion: "You can: writes stay fast and available, but a merge can lose some.",
    summary: {
      columns: ["In this class"],
      rows: [
        { label: "Write latency with one primary", cells: measured(distantPrimary, "latency-by-city") },
        { label: "Write latency at an active site", cells: measured(writeAnywhere, "latency-by-city") },
        { label: "Votes accepted despite the partition", cells: measured(offlineCrdt, "votes-cast") },
        { label: "Of those, the CRDT counter kept", cells: measured(offlineCrdt, "votes-kept") },
        { label: "Last-write-wins would keep", cells: measured(offlineCrdt, "votes-kept-otherwise") },
      ],
    },
    topics: ["Active-active", "Network partition", "Last-write-wins", "CRDT", "Clock skew", "Headroom"],
    objectives: [
      "State what active-active gains in latency and availability, and why each site needs spare capacity.",
      "Predict which writes survive a partition under last-write-wins and in a CRDT counter, and say what no CRDT can do.",
      "Explain how a wrong clock makes last-write-wins keep an older write.",
    ],
    acts: [
      { act: distantPrimary },
      { act: writeAnywhere },
      {
        act: offlineLww,
        reversed: true,
        intro:
          "The delay is gone, and a site accepts votes even while it is cut off. When two totals conflict, the last write wins.",
        terms: [definitions.writeConflict],
        remedy: definitions.eventualConsistency,
      },
      { act: offlineCrdt, reversed: true, remedy: undefined },
      {
        act: manyAuthors,
        intro:
          "There are CRDTs for text too. Up to six of you will edit one sentence offline, using the Yjs library.",
        terms: undefined,
        remedy: definitions.invariant,
      },
      { act: sameTypo, optional: true },
      {
        act: oldPrice,
        reversed: true,
        intro:
          "Back to last-write-wins. Two of you run branches of a shop. One sets a price, and then the other changes it.",
      },
      { act: keptConflict, optional: true, reversed: true },
      { act: rejectedConflict, optional: true, reversed: true },
      { act: writeScaling, optional: true },
      { act: survivor },
    ],
    facts: [
      {
        says: "CouchDB picks the same winning revision on every node, and keeps the others as conflicts for the application to resolve.",
        source: "Apache CouchDB documentation: replication and conflict model",
      },
      {
        says: "Galera certifies transactions in one global order, and rolls back the later of two that conflict.",
        source: "Galera Cluster documentation: certification-based replication",
      },
      ...(offlineText.facts ?? []),
      {
        says: "Cassandra partitions its data by key, and stores each partition on only some of its nodes.",
        source: "Apache Cassandra documentation: Dynamo",
      },
    ],
  },
  {
    title: "Quorums and consensus",
    line: "R + W > N, CAP, Raft, and choosing an architecture",
    opening: "Can a system never lose a write, and never refuse one?",
    conclusion: "No. A site that is cut off must refuse, or hold the only copy.",
    summary: {
      columns: ["A site is cut off", "If it returns", "If it burns"],
      rows: [
        simulated("Active-passive, asynchronous", { refuses: true, losesAtHeal: true, losesInFire: true }),
        simulated("Synchronous replication or Raft", { refuses: true }),
        simulated("Active-active with a CRDT", { losesInFire: true }),
      ],
      source: "Simulated: the same faults for all four",
    },
    topics: ["Quorum", "CAP theorem", "Consensus", "Raft", "Majority", "RPO"],
    objectives: [
      "Choose R and W so that every read overlaps every acknowledged write.",
      "Work out how many crashes a Raft cluster survives, and which side of a partition can write.",
      "Choose an architecture for given requirements, and defend the choice.",
    ],
    acts: [
      { act: readOneWriteOne, reversed: true },
      { act: majorityQuorums },
      { act: chooseQuorums, optional: true },
      { act: smallerSide },
      { act: leaderInMinority },
      { act: fourLoseTwo, optional: true },
      { act: fiveLoseTwo, optional: true },
      { act: chooseArchitecture, reversed: true, check: { ...checks.clusterSize, order: [2, 1, 0] } },
      { act: chooseForShop },
    ],
  },
];

/** A two-week course. Without its optional acts, each lecture leaves time for two discussions. */
export const lectures = outlines.map((outline, i) =>
  bundle({
    ...outline,
    id: `lecture-${i + 1}`,
    group: "The course: four lectures",
    title: `${i + 1}. ${outline.title}`,
    minutes: 50,
  }),
);
