import { must } from "../../../kernel/assert";
import { type TermId, takeawayFor } from "../../glossary/glossary";
import { activePassiveOrActiveActive } from "../bundled/active-passive-or-active-active";
import type { ActInput, BundledLesson } from "../bundled/bundled-lesson";
import { measured } from "../bundled/bundled-lesson";
import { checks } from "../bundled/checks";
import { clocks } from "../bundled/clocks";
import { consensus } from "../bundled/consensus";
import { detectors } from "../bundled/detectors";
import { fiveNines } from "../bundled/five-nines";
import { handsOn } from "../bundled/hands-on";
import { offlineText } from "../bundled/offline-text";
import { ownWrites } from "../bundled/own-writes";
import { quorums } from "../bundled/quorums";
import { routing } from "../bundled/routing";
import { splitBrain } from "../bundled/split-brain";
import { standbys } from "../bundled/standbys";
import { gitlab2017 } from "../outages/gitlab-2017";
import { lessonSchema } from "../schema";
import {
  distantPrimary,
  keptConflict,
  pausedPrimary,
  readsDuringFailover,
  rejectedConflict,
  singleThreadReplay,
  writeAnywhere,
} from "./acts";
import {
  withClosedTabs,
  withInjectedPartition,
  withOfflineAddress,
  withOfflinePrimary,
  withSilentCrash,
  withStudentOnCall,
  withStudentsPrices,
} from "./by-hand";
import { chooseArchitecture, chooseForShop, chooseQuorums, chooseTimeout } from "./choices";
import { definitions } from "./definitions";
import { minutesNeeded } from "./timing";

/** An act of another lesson. `intro` replaces an opening line that follows on from a different act. */
function from({ lesson }: BundledLesson, id: string, intro?: string): ActInput {
  const act = must(
    lesson.acts.find((each) => each.id === id),
    `the act ${id}`,
  );
  return { ...act, say: { ...act.say, predict: intro ?? act.say.predict } };
}

/** Shows the prediction's answers in another order, so that no letter is a good guess. */
function inOrder(act: ActInput, order: number[]): ActInput {
  return { ...act, predict: { ...must(act.predict, "the act's question"), order } };
}

/** Reversing is the only reordering that keeps a scale in order. */
function reversed(act: ActInput): ActInput {
  return inOrder(act, [...must(act.predict, "the act's question").answers.keys()].reverse());
}

const optional = (act: ActInput): ActInput => ({ ...act, optional: true });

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

const define = (...ids: readonly TermId[]) => ids.map(takeawayFor);

type Lecture = Pick<BundledLesson, "facts"> &
  BundledLesson["card"] &
  Pick<BundledLesson["lesson"], "opening" | "conclusion" | "summary" | "topics" | "objectives" | "acts">;

const outlines: readonly Lecture[] = [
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
          cells: ["the crash", ...measured("leader-dies", "downtime", "lost-writes")],
        },
        {
          label: "Synchronous",
          cells: ["the partition", ...measured("copy-first", "downtime", "lost-writes")],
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
      {
        ...from(activePassiveOrActiveActive, "one-server"),
        terms: define("primary", "replica"),
        remedy: definitions.availability,
      },
      {
        ...reversed(withStudentOnCall(from(fiveNines, "a-copy-by-hand"))),
        terms: [{ ...takeawayFor("active-passive"), diagram: "replicas" }, takeawayFor("log")],
      },
      {
        ...from(
          handsOn,
          "close-the-tab",
          "Now failover is automatic. So far a closed tab stood for a crash. This time the primary tells the coordinator as it leaves.",
        ),
        terms: [takeawayFor("coordinator"), { ...takeawayFor("lease"), diagram: "coordinator" }],
      },
      from(handsOn, "primary-offline"),
      optional(from(detectors, "nervous")),
      chooseTimeout,
      optional(reversed(readsDuringFailover)),
      {
        ...withSilentCrash(
          from(
            activePassiveOrActiveActive,
            "leader-dies",
            "Now we count data. Our replication is asynchronous: the primary says “saved” first, and replicates afterwards.",
          ),
        ),
        title: "Asynchronous replication",
        picture: "recovery-point",
        takeaway: takeawayFor("rpo"),
        terms: define("async-replication", "network-partition"),
        check: checks.lostWrites,
      },
      {
        ...reversed(withSilentCrash(from(activePassiveOrActiveActive, "copy-first"))),
        figures: ["fast-writes", "lost-writes"],
        check: checks.lostReplica,
      },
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
        { label: "Two primaries accept writes", cells: ["A lease"] },
        { label: "A paused primary outlives its lease", cells: ["A fencing token"] },
        { label: "A replica lacks your own write", cells: ["A session token"] },
        { label: "Clients keep the old address", cells: ["A shorter TTL"] },
        { label: "A cold standby is slow and behind", cells: ["A running replica, plus backups"] },
      ],
    },
    topics: ["Split brain", "Fencing", "Lease", "Replication lag", "DNS failover", "Disaster recovery"],
    objectives: [
      "Explain how two primaries arise, and why a lease needs a fencing token as well.",
      "Predict what a client reads from a lagging replica.",
      "Explain why a promoted replica is not yet a recovered service, and why a replica is not a backup.",
    ],
    acts: [
      from(splitBrain, "no-fencing"),
      { ...from(splitBrain, "fencing-with-a-lease"), check: checks.safePromotion },
      reversed(pausedPrimary),
      { ...reversed(from(ownWrites, "missing")), terms: define("stale-read") },
      {
        ...reversed(from(ownWrites, "bring-a-token")),
        terms: define("consistency", "read-your-writes"),
        check: checks.missingComment,
      },
      optional(reversed(singleThreadReplay)),
      withOfflineAddress(from(routing, "by-name")),
      { ...withOfflinePrimary(from(standbys, "cold-standby")), check: checks.deletedTable },
      optional(gitlab2017.act),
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
        { label: "Write latency with one primary", cells: measured("distant-primary", "latency-by-city") },
        { label: "Write latency at an active site", cells: measured("write-anywhere", "latency-by-city") },
        { label: "Votes accepted despite the partition", cells: measured("offline-crdt", "votes-cast") },
        { label: "Of those, the CRDT counter kept", cells: measured("offline-crdt", "votes-kept") },
        { label: "Last-write-wins would keep", cells: measured("offline-crdt", "votes-kept-otherwise") },
      ],
    },
    topics: ["Active-active", "Network partition", "Last-write-wins", "CRDT", "Clock skew", "Headroom"],
    objectives: [
      "State what active-active gains in latency and availability, and why each site needs spare capacity.",
      "Predict which writes survive a partition under last-write-wins and in a CRDT counter, and say what no CRDT can do.",
      "Explain how a wrong clock makes last-write-wins keep an older write.",
    ],
    acts: [
      distantPrimary,
      writeAnywhere,
      {
        ...reversed(
          from(
            handsOn,
            "offline-lww",
            "The delay is gone, and a site accepts votes even while it is cut off. When two totals conflict, the last write wins.",
          ),
        ),
        terms: [definitions.writeConflict],
        remedy: definitions.eventualConsistency,
      },
      { ...reversed(withInjectedPartition(from(handsOn, "offline-crdt"))), remedy: undefined },
      {
        ...from(
          offlineText,
          "offline-text",
          "There are CRDTs for text too. Up to six of you will edit one sentence offline, using the Yjs library.",
        ),
        remedy: definitions.invariant,
      },
      optional(from(offlineText, "same-typo")),
      {
        ...reversed(withStudentsPrices(from(clocks, "old-price"))),
        takeaway: takeawayFor("clock-skew"),
      },
      optional(reversed(keptConflict)),
      optional(reversed(rejectedConflict)),
      optional(
        from(
          standbys,
          "write-scaling",
          "Do three active sites handle three times the writes? Here, applying another site’s write costs a quarter as much as your own.",
        ),
      ),
      { ...from(standbys, "survivor"), takeaway: takeawayFor("headroom"), check: checks.survivorsLoad },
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
      ...(standbys.facts ?? []).filter(({ says }) => says.startsWith("Cassandra")),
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
      reversed(from(quorums, "one-is-enough")),
      { ...from(quorums, "they-meet"), remedy: definitions.linearizability, check: checks.readQuorum },
      optional(chooseQuorums),
      from(quorums, "the-smaller-side"),
      {
        ...inOrder(from(consensus, "leader-with-the-few"), [2, 0, 1]),
        terms: [definitions.raft, definitions.raftTerm],
        remedy: definitions.electionRestriction,
        check: checks.evenSplit,
      },
      optional(withClosedTabs(from(consensus, "four-lose-two"))),
      optional(withClosedTabs(from(consensus, "five-lose-two"))),
      { ...reversed(chooseArchitecture), check: { ...checks.clusterSize, order: [2, 1, 0] } },
      chooseForShop,
    ],
  },
];

/** A two-week course. Without its optional acts, each lecture leaves time for two discussions. */
export const lectures = outlines.map(({ title, line, facts = [], ...lesson }, index): BundledLesson => {
  const name = `${index + 1}. ${title}`;
  const untimed = { name, minutes: 50, ...lesson };
  const minutes = lessonSchema.parse(untimed).acts.map(minutesNeeded);
  const acts = lesson.acts.map((act, i) => ({ ...act, minutes: must(minutes[i], "the act's minutes") }));
  return {
    id: `lecture-${index + 1}`,
    group: "The course: four lectures",
    card: { title: name, line },
    lesson: { ...untimed, acts },
    facts,
  };
});
