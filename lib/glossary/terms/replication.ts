import type { Term } from "../term";

export const replicationTerms = [
  {
    id: "replication",
    name: "Replication",
    definition:
      "Keeping copies of the same data on several servers, so that the service can survive the loss of one.",
    synonyms: [],
    example: { scenario: "healthy-async" },
  },
  {
    id: "primary",
    name: "Primary",
    definition: "The one server that accepts writes and sends them on to the replicas.",
    synonyms: ["leader", "master"],
    example: { scenario: "healthy-async" },
  },
  {
    id: "replica",
    name: "Replica",
    definition: "A server that holds a copy of the data by applying the writes made elsewhere.",
    synonyms: ["standby", "follower", "secondary", "slave"],
    example: { scenario: "healthy-async" },
  },
  {
    id: "active-passive",
    name: "Active-passive",
    definition: "One primary accepts all writes, while the other servers stand by to replace it.",
    synonyms: ["active-standby", "primary-replica", "leader-follower", "master-slave", "single-leader"],
    example: { scenario: "write-that-vanished" },
  },
  {
    id: "active-active",
    name: "Active-active",
    definition: "Several sites accept writes at the same time, so conflicting writes must be resolved.",
    synonyms: ["multi-master", "multi-leader", "multi-primary"],
    example: { scenario: "votes-crdt" },
  },
  {
    id: "async-replication",
    name: "Asynchronous replication",
    definition: "The primary acknowledges a write without waiting for any replica to have it.",
    synonyms: ["async replication"],
    example: { scenario: "write-that-vanished" },
  },
  {
    id: "sync-replication",
    name: "Synchronous replication",
    definition: "The primary acknowledges a write only after a replica has confirmed it.",
    synonyms: ["sync replication"],
    example: { scenario: "write-that-stayed" },
  },
  {
    id: "semi-sync-replication",
    name: "Semi-synchronous replication",
    definition:
      "The primary waits for a replica to receive each write, but carries on alone after a timeout.",
    synonyms: ["semi-sync", "semisynchronous replication"],
    example: { scenario: "a19-silent-degrade" },
  },
  {
    id: "replication-lag",
    name: "Replication lag",
    definition: "How far a replica is behind the primary, in time or in writes.",
    synonyms: ["replica lag"],
    example: { scenario: "a12-lag-under-load" },
  },
  {
    id: "cascading-replication",
    name: "Cascading replication",
    definition: "A replica gets its writes from another replica instead of from the primary.",
    synonyms: ["chained replication"],
    example: { scenario: "a17-cascade-left-behind" },
  },
  {
    id: "acknowledged-write",
    name: "Acknowledged write",
    definition: "A write that the database has reported to the client as saved.",
    synonyms: [],
    example: { scenario: "a1-acknowledged-write-lost" },
  },
  {
    id: "durability",
    name: "Durability",
    definition: "The guarantee that an acknowledged write survives a failure.",
    synonyms: [],
    example: { scenario: "lost-disk" },
  },
  {
    id: "backup",
    name: "Backup",
    definition: "A copy from an earlier time, which unlike a replica does not repeat later mistakes.",
    synonyms: [],
    example: { lesson: "they-made-the-news", act: "gitlab-2017" },
  },
  {
    id: "bootstrapping",
    name: "Bootstrapping",
    definition: "Copying the existing data to a new replica before it starts to serve requests.",
    synonyms: ["initial sync", "full resynchronisation"],
    example: { outage: "monzo-2019" },
  },
] as const satisfies readonly Term[];
