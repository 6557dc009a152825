import { takeawayFor } from "../../glossary/glossary";
import { checks } from "../acts/checks";
import { fiveLoseTwo, fourLoseTwo, leaderInMinority } from "../acts/consensus";
import { definitions } from "../acts/definitions";
import { majorityQuorums, readOneWriteOne, sloppyQuorums, smallerSide } from "../acts/quorums";
import { bundle } from "./bundled-lesson";

const group = "Quorums and consensus";

const quorums = bundle({
  id: "quorums",
  group,
  title: "Quorums",
  line: "R + W > N, stale reads, sloppy quorums",
  opening: "How many replicas must a write reach, and how many must a read ask?",
  conclusion: "Enough to overlap, R + W > N, at a cost in latency and availability.",
  topics: [
    "Quorum",
    "Stale read",
    "Eventual consistency",
    "Network partition",
    "CAP theorem",
    "Sloppy quorum",
  ],
  objectives: [
    "Choose R and W so that every read overlaps every acknowledged write.",
    "Describe what a larger quorum costs in latency and availability.",
    "Explain why a sloppy quorum can return stale data.",
  ],
  acts: [
    {
      act: readOneWriteOne,
      intro:
        "Five replicas store your lines. The nearest takes your request, and answers once enough of them have: a quorum.",
      terms: [
        {
          term: "Quorum",
          text: "N servers, the replicas, each keep a copy, and none is in charge. A write waits for a quorum of W of them, and a read for R.",
          diagram: "quorums",
        },
        takeawayFor("stale-read"),
      ],
    },
    { act: majorityQuorums },
    { act: smallerSide, terms: [takeawayFor("network-partition")] },
    { act: sloppyQuorums, reversed: true },
  ],
  facts: [
    {
      says: "Riak counts fallback nodes towards its quorums. Cassandra stores hints for unreachable replicas, but never counts them towards a quorum.",
      source:
        "Riak KV 2.2.3 documentation: eventual consistency; Apache Cassandra documentation: Dynamo, hints",
    },
  ],
});

export const consensus = bundle({
  id: "consensus",
  group,
  title: "Consensus with Raft",
  line: "Majorities, elections, and why clusters have an odd size",
  opening: "Any server may fail or be cut off. How can the rest agree on who is in charge?",
  conclusion: "By majority, so 2f + 1 servers survive f crashes and a minority must wait.",
  topics: ["Consensus", "Raft", "Majority", "Leader election", "Fault tolerance", "Network partition"],
  objectives: [
    "Predict which side of a partition can elect a leader.",
    "Calculate how many failures a cluster of a given size tolerates.",
    "Explain why a deposed leader cannot commit a write.",
  ],
  acts: [
    {
      act: leaderInMinority,
      intro: "Five servers use Raft to count our votes. I am going to cut off two of them.",
      terms: [
        {
          term: "Raft",
          text: "A protocol by which servers elect a leader. It takes every write, and the followers copy its log: the list of those writes.",
          diagram: "raft-roles",
        },
        definitions.raftTerm,
      ],
    },
    { act: fourLoseTwo, reversed: true },
    { act: fiveLoseTwo, check: checks.clusterSize },
  ],
  facts: [
    {
      says: "etcd acknowledges a write once a majority has it.",
      source: "etcd 3.6 documentation: API guarantees",
    },
  ],
});

export const quorumsAndConsensus = [quorums, consensus];
