/** Slides of definitions that need more than the glossary's sentence. */

import type { SlideTerm } from "../../../protocol/lab/lesson";
import { takeawayFor } from "../../glossary/glossary";

/** For a class that has met none of these words. */
const activePassiveInFull = {
  term: "Active-passive",
  text: "One server, the primary, accepts all writes, and replicas keep copies. If it fails, a coordinator promotes a replica: a failover.",
};

export const definitions = {
  activePassiveInFull: { ...activePassiveInFull, diagram: "replicas" },
  activePassive: { ...takeawayFor("active-passive"), diagram: "replicas" },
  activeActive: { ...takeawayFor("active-active"), diagram: "active-active" },
  asyncPrimary: {
    term: "Asynchronous replication",
    text: "One server, the primary, accepts writes. It says “saved” first, and copies the write to its replicas afterwards.",
    diagram: "replicas",
  },
  failover: {
    term: "Failover",
    text: "A replica is promoted to replace a failed primary. Here it waits for the old one’s lease (permission to write) to expire.",
  },
  recoveryTime: {
    heading: "The other target",
    term: takeawayFor("rto").term,
    text: `${takeawayFor("rto").text} A failover of a few seconds meets an RTO of one minute, however much data it loses.`,
  },
  availability: {
    heading: "What the outage cost",
    term: "Availability",
    text: `${takeawayFor("availability").text} A target of 99.99% allows 53 minutes of downtime a year.`,
  },
  writeConflict: {
    ...takeawayFor("write-conflict"),
    heading: "The price of local writes",
    diagram: "write-conflict",
  },
  eventualConsistency: {
    heading: "What the sites did achieve",
    term: "Eventual consistency",
    text: `${takeawayFor("eventual-consistency").text} It does not promise that the value they agree on includes your write.`,
  },
  invariant: {
    heading: "What a CRDT cannot do",
    term: "Invariant",
    text: `${takeawayFor("invariant").text} No merge can undo a second sale. The sites must agree who may sell the seat before either says “saved”.`,
    diagram: "last-seat",
  },
  linearizability: {
    heading: "What overlap does not promise",
    term: "Linearizability",
    text: "The system acts as one copy: once a write is saved, or any read has seen it, no later read returns older data. Overlap alone falls short: while a write is still spreading, one read can see it and the next can miss it.",
  },
  electionRestriction: {
    heading: "Why no saved vote was lost",
    term: "Election restriction",
    text: "A server backs only a candidate whose log is at least as up to date as its own. Any two majorities overlap, so every new leader has every committed write.",
    diagram: "two-majorities",
  },
  raftTerm: {
    term: "Raft term",
    text: "A numbered period with at most one leader. Here, a candidate starts one only if a majority would back it (pre-vote).",
  },
  raft: {
    heading: "If the coordinator fails, who chooses the primary?",
    term: "Raft",
    text: "A protocol that needs no coordinator: the servers elect their own primary, called the leader.",
    diagram: "raft-roles",
  },
} satisfies Record<string, SlideTerm>;

const coordinator: SlideTerm = {
  term: "Coordinator",
  text: "Hears each server’s heartbeat (“I\u00a0am\u00a0alive”), and grants one a lease: permission to be primary for a few seconds.",
  diagram: "coordinator",
};

export const activePassiveAndCoordinator: SlideTerm[] = [activePassiveInFull, coordinator];

export const primaryAndCoordinator: SlideTerm[] = [
  {
    term: "Primary",
    text: "The one server that accepts writes, such as your votes. The others are replicas, which keep copies.",
  },
  coordinator,
];
