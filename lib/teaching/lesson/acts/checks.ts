/** Check questions. Each applies an act's idea to a case that the class has not seen. */

import type { LibraryAct } from "./parts";

export const checks = {
  silence: {
    ask: "Heartbeats from the primary stop. What does the coordinator know?",
    answers: ["It has crashed", "Its network is down", "Only that it hears nothing"],
    right: 2,
    why: [
      "It may be running and cut off, as our primary was.",
      "A crash or a long pause would stop the heartbeats too.",
      "A crash, a pause and a broken link all look the same, so a timeout is a guess.",
    ],
  },
  lostWrites: {
    ask: "A primary saves 100 writes a second, then burns. Its replica lags 2 s; failover takes 30 s. How many saved writes are lost?",
    answers: ["None", "About 200", "About 3,000"],
    right: 1,
    why: [
      "The last 2 s of writes existed only on the primary.",
      "The lag decides the loss: 2 s at 100 writes a second.",
      "No write is acknowledged during the failover. That is downtime, not data loss.",
    ],
  },
  lostReplica: {
    ask: "A primary replicates synchronously to its only replica, which crashes. What happens to new writes?",
    answers: [
      "They are not acknowledged",
      "They are acknowledged as usual",
      "They are acknowledged, then lost",
    ],
    right: 0,
    why: [
      "No replica can confirm them, so losing either server now stops all writes.",
      "The primary is healthy, but it may not say “saved” until a replica confirms.",
      "That is the risk of asynchronous replication, which does not wait.",
    ],
  },
  safePromotion: {
    ask: "A 10 s lease was granted 4 s ago, and its holder goes silent. With accurate clocks, what is the earliest safe promotion?",
    answers: ["Now", "In 6 s", "In 10 s"],
    right: 1,
    why: [
      "The holder may only be cut off, and still accepting writes.",
      "The lease has 10 − 4 = 6 s left. Then its holder must stop by itself.",
      "Safe, but 4 s late: a lease runs from the grant, not from the silence.",
    ],
  },
  missingComment: {
    ask: "You post a comment and reload, and it is missing. Later it is back. What would prevent this?",
    answers: ["Adding more replicas", "Shortening the failure timeout", "Reading from the primary"],
    right: 2,
    why: [
      "The new replicas would lag too.",
      "Nothing failed. The comment had not reached your replica yet.",
      "The primary has your write as soon as it is saved. A session token also works.",
    ],
  },
  deletedTable: {
    ask: "Somebody deletes a table by mistake. You have three synchronous replicas. Where can you recover it from?",
    answers: ["Any replica", "A majority of replicas", "A backup"],
    right: 2,
    why: [
      "A deletion is a write, so every replica copies it.",
      "They all agree that the table is gone.",
      "Replicas copy mistakes too. Only a copy from before the mistake has the table.",
    ],
  },
  lwwCounter: {
    ask: "A counter is 10. During a partition, one side adds 5, and later the other adds 2. What does last-write-wins give?",
    answers: ["12", "15", "17"],
    right: 0,
    why: [
      "The later side wrote 10 + 2, and that replaces the other side’s 15.",
      "The later value wins, not the larger one.",
      "That needs both additions, but last-write-wins keeps only one side’s value.",
    ],
  },
  crdtCounter: {
    ask: "Two copies of a CRDT counter hold {A:\u00a03,\u00a0B:\u00a01} and {A:\u00a02,\u00a0B:\u00a04}. What is the merged total?",
    answers: ["6", "7", "10"],
    right: 1,
    why: [
      "That is the second copy alone, which misses A’s third vote.",
      "Keep each site’s highest count, then add them: 3 + 4.",
      "Adding the copies counts the votes that both have seen twice.",
    ],
  },
  survivorsLoad: {
    ask: "Three sites serve reads, each at 80% of its capacity. One fails. What load do the others face?",
    answers: ["80%", "100%", "120%"],
    right: 2,
    why: [
      "The failed site’s clients do not go away. They move to the other two.",
      "That is all they can serve, but their clients ask for more.",
      "Each takes half of the failed site’s load: 80% + 40%.",
    ],
  },
  readQuorum: {
    ask: "There are 7 replicas, and a write waits for 3. How many must a read ask to be sure of seeing it?",
    answers: ["3", "4", "5"],
    right: 2,
    why: [
      "Four replicas may lack the write, and all three could be among them.",
      "A majority is not enough: these could be the four that lack the write.",
      "At most four lack the write, so any five include it: 5 + 3 > 7.",
    ],
  },
  evenSplit: {
    ask: "Six Raft servers split into two groups of three. Who can commit a write?",
    answers: ["Neither group", "The leader’s group", "Both groups"],
    right: 0,
    why: [
      "A majority of six is four, and each group has only three.",
      "The leader counts as one server, so it cannot break a tie.",
      "If half were enough, the groups could commit conflicting writes.",
    ],
  },
  clusterSize: {
    ask: "What is the smallest Raft cluster that keeps working after three crashes?",
    answers: ["4", "6", "7"],
    right: 2,
    why: [
      "One server is left. A majority is counted among all four, crashed or not.",
      "Three of six are left, and half is not a majority.",
      "Four of seven are left, which is a majority: 2 × 3 + 1 = 7.",
    ],
  },
} satisfies Record<string, LibraryAct["check"]>;
