import type { Preset } from "./preset";
import type { Source } from "./source";

const kafkaReplication: readonly Source[] = [
  { of: "Apache Kafka", version: "4.1", pages: "replication, broker configuration" },
  { of: "Apache Kafka", version: "3.8", pages: "Partition.scala" },
];

/** A replicated log whose leader waits for every copy that keeps up. */
export const replicatedLogs: readonly Preset[] = [
  {
    name: "kafka",
    title: "Apache Kafka, acks=all",
    plainly: "Kafka, acks=all",
    paragraph:
      "One broker leads a partition, and answers a record once every copy that is in sync has it: all of them, not a majority. A copy that falls behind is dropped from that list, so writes go on, if need be with the leader alone. Only a copy of the list may succeed the leader. With the default minimum of one, a saved record may be in one place; with a minimum of two such a write is refused instead.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "remote-write",
      sync: { rule: "all", strict: false },
      fencing: ["epoch"],
      readFrom: "primary",
      writeAt: "redirect",
      failback: "preempt",
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    driver: { attemptMs: 3000, attempts: 100, longestPauseMs: 1000 },
    clients: {
      real: [
        "A producer asks any broker that it knows who leads, and again after an error or a lost connection.",
        "It sends a record again by itself: an answer is awaited for 30 s, pauses grow from 0.1 s to 1 s, and after 120 s it gives up (delivery.timeout.ms).",
      ],
      sources: [{ of: "Apache Kafka", version: "4.1", pages: "producer configuration" }],
    },
    realParameters: [
      {
        name: "acks",
        real: "all",
        classroom: "sync.rule all: every copy in sync has received it; 1 is ack async",
      },
      {
        name: "min.insync.replicas",
        real: "1, the leader included; mostly set to 2",
        classroom: "guard.replicas 0; 1 refuses a leader that is alone",
      },
      {
        name: "unclean.leader.election.enable",
        real: "false",
        classroom: "sync.unclean: false; true lets a copy lead that lacks records",
      },
      {
        name: "broker.session.timeout.ms",
        real: "9000, a heartbeat every 2000",
        classroom: "detector.timeoutMs 3000, a heartbeat every 1000",
      },
      {
        name: "replica.lag.time.max.ms",
        real: "30 000",
        classroom: "3000: a silent copy leaves the list once the coordinator has recorded it",
      },
      {
        name: "auto.leader.rebalance.enable",
        real: "true, looked at every 300 s",
        classroom: "failback preempt: the first city leads again after 3 s in step",
      },
      {
        name: "enable.idempotence",
        real: "true: a record that is sent again is not written twice",
        classroom: "a write has an id, and counts once",
      },
      {
        name: "flushing",
        real: "left to the operating system: an answer means “in the log”, not “on the disk”",
        classroom: "the leader has it on its disk, the others have received it",
      },
    ],
    leavesOut: [
      "One partition is shown; a topic has many, each with a leader of its own.",
      "The controllers (KRaft) are a Raft group of their own; here the coordinator stands for them, and is on the larger side of a cut.",
      "min.insync.replicas counts copies in sync; guard.replicas counts those that were heard lately.",
      "Eligible leader replicas (KIP-966, on in new clusters since 4.1) let more copies succeed safely.",
      "Consumer groups, transactions and reading from the nearest copy.",
    ],
    sources: [
      {
        of: "Apache Kafka",
        version: "4.1",
        pages: "replication, eligible leader replicas, broker and producer configuration",
      },
      { of: "Apache Kafka", version: "3.8", pages: "Partition.scala, ReplicationConfigs.java" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "After broker.session.timeout.ms the controller lets another copy in sync lead, and producers find it.",
        sources: kafkaReplication,
      },
      {
        ...{ fault: "isolate", inside: "no answer", world: "saved" },
        text: "It cannot drop the others from the list without the controller, so it waits for them without end. A successor leads elsewhere.",
        sources: kafkaReplication,
      },
      {
        ...{ fault: "alone", inside: "saved", world: "saved" },
        text: "The list shrinks to the leader, and with min.insync.replicas 1 that is “all”.",
        sources: kafkaReplication,
      },
    ],
  },
];
