import { checks } from "../acts/checks";
import { fiveLoseTwo, fourLoseTwo, leaderInMinority } from "../acts/consensus";
import { majorityQuorums, readOneWriteOne, sloppyQuorums, smallerSide } from "../acts/quorums";
import { bundle } from "./bundled-lesson";

const group = "Quorums and consensus";

const quorums = bundle({
  id: "quorums",
  group,
  title: "Quorums",
  line: "R + W > N, stale reads, sloppy quorums",
  opening: "How many replicas must a write reach, and how many must a read ask?",
  conclusion: "Enough that they overlap: R + W > N. That costs latency, and a minority cannot work.",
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
  acts: [{ act: readOneWriteOne }, { act: majorityQuorums }, { act: smallerSide }, { act: sloppyQuorums }],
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
  opening: "With no coordinator, how do servers agree on one leader?",
  conclusion: "By majority. So 2f + 1 servers survive f crashes, and a minority must wait.",
  topics: ["Consensus", "Raft", "Majority", "Leader election", "Fault tolerance", "Network partition"],
  objectives: [
    "Predict which side of a partition can elect a leader.",
    "Calculate how many failures a cluster of a given size tolerates.",
    "Explain why a deposed leader cannot commit a write.",
  ],
  acts: [{ act: leaderInMinority }, { act: fourLoseTwo }, { act: fiveLoseTwo, check: checks.clusterSize }],
  facts: [
    {
      says: "etcd acknowledges a write once a majority has it.",
      source: "etcd 3.6 documentation: API guarantees",
    },
  ],
});

export const quorumsAndConsensus = [quorums, consensus];
