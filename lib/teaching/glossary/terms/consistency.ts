import type { Term } from "../term";

export const consistencyTerms = [
  {
    id: "network-partition",
    name: "Network partition",
    definition: "A network failure that splits running servers into groups that cannot reach each other.",
    synonyms: ["partition", "netsplit"],
    example: { scenario: "split-brain-prevented" },
  },
  {
    id: "cap-theorem",
    name: "CAP theorem",
    definition:
      "In a partition (P), a system loses consistency (C: acting as one copy) or availability (A: serving at every site).",
    synonyms: ["CAP"],
    note: "The C stands for consistency, which here means linearizability.",
    example: { lesson: "carts", act: "booking-with-consensus" },
  },
  {
    id: "write-availability",
    name: "Write availability",
    definition:
      "Every site takes writes, even while it is cut off. Its copy differs until the network heals: CAP’s A, at the cost of C.",
    synonyms: [],
    example: { lesson: "lecture-4", act: "choose-for-a-shop" },
  },
  {
    id: "local-writes",
    name: "Local writes",
    definition: "The nearest site answers by itself, so no write waits for a distant one.",
    synonyms: [],
    example: { lesson: "lecture-3", act: "write-anywhere" },
  },
  {
    id: "ap-system",
    name: "AP system",
    definition:
      "Stays available in a partition and lets its copies differ, as a CRDT does. A CP system, such as Raft, refuses requests to stay consistent.",
    synonyms: ["CP system"],
    note: "Many real systems are neither.",
    example: { scenario: "votes-crdt" },
  },
  {
    id: "consistency",
    name: "Consistency",
    definition: "What a replicated system promises about which writes a read will see.",
    synonyms: ["consistency model"],
    example: { scenario: "a3-stale-read" },
  },
  {
    id: "linearizability",
    name: "Linearizability",
    definition:
      "Each operation seems to happen at one instant between request and reply, so no read is older than an earlier one.",
    synonyms: ["linearizable", "strong consistency"],
    example: { scenario: "a3-prevented" },
  },
  {
    id: "eventual-consistency",
    name: "Eventual consistency",
    definition: "Replicas may disagree for a while, but converge once they have exchanged all writes.",
    synonyms: ["convergence"],
    example: { scenario: "votes-crdt" },
  },
  {
    id: "stale-read",
    name: "Stale read",
    definition: "A read that returns an old value although a newer write has already been acknowledged.",
    synonyms: [],
    example: { scenario: "a3-stale-read" },
  },
  {
    id: "read-your-writes",
    name: "Read-your-writes",
    definition: "The guarantee that a client always sees its own earlier writes.",
    synonyms: ["read-after-write"],
    example: { scenario: "a4-own-write-missing" },
  },
  {
    id: "monotonic-reads",
    name: "Monotonic reads",
    definition: "The guarantee that a client never sees older data than it has seen before.",
    synonyms: [],
    example: { scenario: "a5-back-in-time" },
  },
  {
    id: "session-token",
    name: "Session token",
    definition:
      "The latest log position that a client knows of, such as its own write’s, which a replica must reach before it answers.",
    synonyms: ["session consistency"],
    example: { scenario: "a4-prevented" },
  },
  {
    id: "leaderless-replication",
    name: "Leaderless replication",
    definition: "There is no primary: any replica takes a request, and answers once a quorum has replied.",
    synonyms: [],
    example: { lesson: "quorums", act: "one-is-enough" },
  },
  {
    id: "quorum",
    name: "Quorum",
    definition:
      "The number of replicas that must answer a request: W of the N replicas for a write, and R for a read.",
    synonyms: [],
    example: { scenario: "a16-prevented" },
  },
  {
    id: "partial-quorum",
    name: "Partial quorum",
    definition: "If R + W ≤ N, every replica that a read asks may lack the latest acknowledged write.",
    synonyms: [],
    example: { lesson: "quorums", act: "one-is-enough" },
  },
  {
    id: "quorum-overlap",
    name: "Quorum overlap",
    definition:
      "A read returns the newest of its R answers. If R + W > N, at least one of them has the latest acknowledged write.",
    synonyms: ["R + W > N"],
    example: { scenario: "a16-prevented" },
  },
  {
    id: "tunable-consistency",
    name: "Tunable consistency",
    definition:
      "Choosing R and W: larger quorums give fresher reads, and smaller ones survive more failures.",
    synonyms: [],
    example: { lesson: "quorums", act: "they-meet" },
  },
  {
    id: "sloppy-quorum",
    name: "Sloppy quorum",
    definition: "Other servers stand in for unreachable replicas, so writes succeed but reads may miss them.",
    synonyms: [],
    example: { lesson: "quorums", act: "stand-ins" },
  },
  {
    id: "read-repair",
    name: "Read repair",
    definition: "A read that finds an outdated replica writes the newer value back to it.",
    synonyms: [],
    example: { scenario: "a16-partial-write-prevented" },
  },
  {
    id: "consensus",
    name: "Consensus",
    definition:
      "Servers agree on one order of writes, and make progress as long as a majority can communicate.",
    synonyms: ["Raft", "Paxos"],
    example: { lesson: "consensus", act: "leader-with-the-few" },
  },
  {
    id: "majority",
    name: "Majority",
    definition: "More than half of the servers, which at most one side of a partition can have.",
    synonyms: [],
    note: "Learners do not count.",
    example: { lesson: "consensus", act: "four-lose-two" },
  },
  {
    id: "raft-term",
    name: "Raft term",
    definition:
      "A numbered period with at most one leader. Each log entry records the term in which it was written.",
    synonyms: [],
    example: { lesson: "consensus", act: "leader-with-the-few" },
  },
  {
    id: "leader-election",
    name: "Leader election",
    definition:
      "When the leader goes silent, a server with an up-to-date log asks a majority to vote for it.",
    synonyms: ["election"],
    example: { lesson: "consensus", act: "five-lose-two" },
  },
  {
    id: "idempotence",
    name: "Idempotence",
    definition: "Repeating an operation has the same effect as doing it once, which makes retries safe.",
    synonyms: ["idempotent", "idempotency key"],
    example: { scenario: "a21-prevented" },
  },
  {
    id: "partial-partition",
    name: "Partial partition",
    definition: "Two servers cannot reach each other, while a third can still reach both.",
    synonyms: [],
    example: { outage: "cloudflare-2020" },
  },
  {
    id: "pre-vote",
    name: "Pre-vote",
    definition:
      "A Raft server checks that it could win before it starts an election, so it cannot disrupt a healthy leader.",
    synonyms: [],
    example: { outage: "cloudflare-2020" },
  },
  {
    id: "invariant",
    name: "Invariant",
    definition: "A rule that the data must always satisfy, such as one owner per seat.",
    synonyms: [],
    example: { lesson: "carts", act: "one-seat-two-owners" },
  },
] as const satisfies readonly Term[];
