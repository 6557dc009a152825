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
    id: "log",
    name: "Log",
    definition:
      "The numbered list of a server’s writes. A replica copies the entries and applies them in order.",
    synonyms: ["write-ahead log", "WAL"],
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
    synonyms: ["multi-master", "master-master", "multi-leader", "multi-primary"],
    example: { scenario: "votes-crdt" },
  },
  {
    id: "stateless-service",
    name: "Stateless service",
    definition:
      "A service that keeps no data of its own between requests, so that any copy can answer any request.",
    synonyms: ["application server"],
    note: "It is easy to run active-active, because its copies have nothing to disagree about. The state moves to the database, so many “active-active” systems run application servers in every region but have one primary database.",
    example: { lesson: "routing", act: "two-balancers" },
  },
  {
    id: "cdn",
    name: "Content delivery network",
    definition: "Servers in many cities that cache a site’s content and serve it to nearby clients.",
    synonyms: ["CDN"],
    note: "All of them are active, but they only serve reads. Writes still go to the origin, so nothing conflicts, though a cached copy can be stale.",
    example: { lesson: "standbys", act: "read-replicas" },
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
    definition:
      "The primary acknowledges a write only after a replica has confirmed it, so every write waits for a round trip.",
    synonyms: ["sync replication"],
    example: { scenario: "write-that-stayed" },
  },
  {
    id: "remote-apply",
    name: "Remote apply",
    definition:
      "The primary acknowledges a write only once replicas have applied it, so that reads there see it.",
    synonyms: [],
    example: { lesson: "own-writes", act: "copy-everywhere" },
  },
  {
    id: "semi-sync-replication",
    name: "Semi-synchronous replication",
    definition:
      "In MySQL, the primary waits for a replica to receive each write, but carries on alone after a timeout.",
    note: "Some textbooks use the word for one synchronous replica among asynchronous ones.",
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
    id: "write-latency",
    name: "Write latency",
    definition: "The time from sending a write until it is acknowledged.",
    synonyms: [],
    example: { lesson: "lecture-3", act: "distant-primary" },
  },
  {
    id: "cascading-replication",
    name: "Cascading replication",
    definition:
      "A replica gets its writes from another replica instead of the primary, and goes stale if that one fails.",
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
    id: "replay-backlog",
    name: "Replay backlog",
    definition:
      "Writes that a replica has yet to apply. While they arrive faster than it can replay them, its lag grows.",
    synonyms: [],
    example: { lesson: "lecture-2", act: "single-thread-replay" },
  },
  {
    id: "unmonitored-replication",
    name: "Unmonitored replication",
    definition:
      "Replication can stop while writes still succeed, and a failover then loses everything since it stopped.",
    synonyms: [],
    example: { lesson: "they-made-the-news", act: "gitlab-2017" },
  },
  {
    id: "backup",
    name: "Backup",
    definition: "A copy from an earlier time, which unlike a replica does not repeat later mistakes.",
    synonyms: [],
    example: { lesson: "standbys", act: "cold-standby" },
  },
  {
    id: "bootstrapping",
    name: "Bootstrapping",
    definition: "Copying the existing data to a new replica before it starts to serve requests.",
    synonyms: ["initial sync", "full resynchronisation"],
    example: { outage: "monzo-2019" },
  },
] as const satisfies readonly Term[];
