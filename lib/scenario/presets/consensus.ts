import type { Preset } from "./preset";
import type { Source } from "./source";

const mongoElections: readonly Source[] = [
  { of: "MongoDB", version: "8.3", pages: "replica set elections" },
  { of: "mongodb/mongo", readIn: "December 2026", pages: "src/mongo/base/error_codes.yml" },
];
const mysqlFailures: readonly Source[] = [
  { of: "MySQL", version: "8.4", pages: "Group Replication, responses to failure detection" },
];
const cockroachReplication: readonly Source[] = [
  {
    of: "CockroachDB",
    version: "26.3",
    pages: "replication layer, common errors, cluster set-up troubleshooting",
  },
];

/** Systems in which a majority agrees on every write. */
export const consensus: readonly Preset[] = [
  {
    name: "etcd-raft",
    title: "etcd, Raft",
    plainly: "etcd, Raft consensus",
    paragraph:
      "Every write is agreed on by a majority before it is answered, and a majority elects the leader, so nothing acknowledged is ever lost and there are never two leaders that can both be obeyed. The price is a round trip to the nearest majority for every write, and that the smaller side of a partition stands still.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "read-index" },
    },
    driver: { route: "round-robin" },
    clients: {
      real: [
        "Every member is an address, each request goes to the next (round_robin), and a member passes it on to the leader.",
        "What was surely not carried out is sent again after 25 ms, up to 100 times; a write that may have been is not.",
      ],
      sources: [{ of: "etcd", version: "3.8.0-alpha", pages: "client/v3/options.go, retry.go" }],
    },
    realParameters: [
      { name: "heartbeat-interval", real: "100 ms", classroom: "detector.heartbeatMs 500" },
      {
        name: "election-timeout",
        real: "1000 ms",
        classroom: "detector.timeoutMs 3000, then as much again at random",
      },
      { name: "pre-vote", real: "true", classroom: "raft.preVote true" },
      { name: "CheckQuorum", real: "on", classroom: "raft.checkQuorum true" },
      {
        name: "request without a leader",
        real: "held for 5 s and two election time-outs, 7 s as delivered; etcdctl gives up after 5 s",
        classroom: "writeAt forward: the same; reject refuses at once",
      },
      { name: "linearizable reads", real: "ReadIndex", classroom: "raft.reads read-index" },
      {
        name: "snapshot-count",
        real: "10 000 entries since 3.6, 100 000 before",
        classroom: "5000 entries or 8 MB of log",
      },
    ],
    leavesOut: [
      "Changes of membership and leases of keys.",
      "A learner refuses its clients all but serializable reads; here (raft.voters) it passes their requests on.",
      "Leader transfer before a planned shutdown.",
    ],
    sources: [
      { of: "etcd", version: "3.6", pages: "tuning, API guarantees, changelog" },
      { of: "etcd", version: "3.8.0-alpha", pages: "server/config/config.go, etcdctl/ctlv3/ctl.go" },
      { of: "etcd’s Raft library", version: "3.7.0-rc.0", pages: "raft.go, read_only.go" },
    ],
  },
  {
    name: "cockroachdb",
    title: "CockroachDB (YugabyteDB, TiDB)",
    plainly: "CockroachDB, Raft with leases",
    paragraph:
      "Every node takes requests, and one of them decides: the leaseholder of a range, which answers a write once a majority has it, and a read by its lease, without asking anybody. When it dies the others elect the next one, which does not begin before the old lease has ended. So nothing acknowledged is lost, and a read is the latest as long as clocks run evenly. The side without a majority gets no answer.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "lease" },
    },
    driver: { route: "round-robin" },
    clients: {
      real: [
        "Any node will do: a load balancer shares clients out, and leaves a node alone that says it is not ready (/health?ready=1).",
        "A lost connection during COMMIT is ambiguous (40003); the application must look what became of it.",
      ],
      sources: [{ of: "CockroachDB", version: "26.3", pages: "common errors, production checklist" }],
    },
    realParameters: [
      {
        name: "election time-out",
        real: "2 s, then up to as much again at random; YugabyteDB 3 s, TiKV 10 s",
        classroom: "detector.timeoutMs 3000, then as much again at random",
      },
      {
        name: "lease of the one who answers",
        real: "6 s; YugabyteDB 2 s, TiKV at most 9 s",
        classroom: "raft.reads lease, 3 s",
      },
      {
        name: "request without a majority",
        real: "held for up to 60 s, then refused (kv.replica_circuit_breaker.slow_replication_threshold)",
        classroom: "writeAt forward: held until the client gives up",
      },
      {
        name: "an answered write",
        real: "on the disks of a majority; YugabyteDB in their memory (durable_wal_write false)",
        classroom: "on the disks of a majority",
      },
      {
        name: "--max-offset",
        real: "500 ms: a node whose clock is off by more stops itself; TiDB takes its time from one server",
        classroom: "clocks decide nothing here",
      },
      {
        name: "non-voting replicas",
        real: "one in each further region, for reads of the past",
        classroom: "raft.voters: the first so many cities vote, the others learn",
      },
    ],
    leavesOut: [
      "One range is shown; a database has many, each with a leaseholder of its own.",
      "Follower reads (AS OF SYSTEM TIME, at least 4.2 s ago), which go on in a cut and show the past.",
      "Transactions over several rows, and those that the server asks an application to repeat (40001).",
      "Ranges that are copied elsewhere when a node has been away for 5 minutes.",
    ],
    sources: [
      { of: "CockroachDB", version: "26.3", pages: "replication layer, follower reads, common errors" },
      { of: "YugabyteDB documentation", readIn: "December 2026", pages: "yb-tserver flags" },
      { of: "TiDB documentation", readIn: "December 2026", pages: "TiKV configuration file" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The others elect the next leaseholder within seconds, and any other node leads there.",
        sources: cockroachReplication,
      },
      {
        ...{ fault: "isolate", inside: "no answer", world: "saved" },
        text: "Its clients hang until the circuit breaker trips after 60 s; the others lead on.",
        sources: cockroachReplication,
      },
      {
        ...{ fault: "alone", inside: "no answer", world: "no answer" },
        text: "One of three is no majority: requests hang, and are refused after 60 s.",
        sources: cockroachReplication,
        inLab: { world: "refused", why: "Here a client of the world is led to nobody while nobody leads." },
      },
    ],
  },
  {
    name: "mongodb-replica-set",
    title: "MongoDB replica set",
    plainly: "MongoDB",
    paragraph:
      "An elected primary takes all writes and answers when a majority has them. Reads at the primary are answered from its own data without asking the others, so a primary that has been replaced and does not know it yet can answer with the past. It steps down once it has heard no majority for a while.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "lease" },
      writeAt: "redirect",
    },
    clients: {
      real: [
        "Drivers ask every member every 10 s who is primary, and every 0.5 s once one is missed.",
        "A write waits up to 30 s for a primary, and is tried once more by itself (retryWrites).",
      ],
      sources: [
        {
          of: "MongoDB driver specifications",
          readIn: "August 2026",
          pages: "server monitoring, server selection, retryable writes",
        },
      ],
    },
    realParameters: [
      { name: "settings.electionTimeoutMillis", real: "10 000", classroom: "detector.timeoutMs 3000" },
      { name: "settings.heartbeatIntervalMillis", real: "2000", classroom: "detector.heartbeatMs 500" },
      {
        name: "writeConcern",
        real: "majority since 5.0, 1 before, and still with some arbiters",
        classroom: "a majority, always",
      },
      {
        name: "readConcern",
        real: "local, at the primary",
        classroom: "raft.reads lease; read-index stands for linearizable",
      },
      { name: "median time to a new primary", real: "at most 12 s", classroom: "3 to 6 s" },
    ],
    leavesOut: [
      "Writes with a lower concern (w: 1), which a failover may roll back: here a member shows only what a majority has, and has nothing to roll back. postgres-async shows such a loss.",
      "Arbiters, which vote and hold nothing. With two members that hold data and one arbiter the default is w: 1, so a failover may lose writes.",
      "Priorities, hidden and delayed members, chained replication and catch-up.",
      "A driver looks for a primary for 30 s; here for as long as its client waits, and one without a home is refused while nobody leads.",
    ],
    sources: [
      { of: "MongoDB", version: "8.3", pages: "replica set elections" },
      { of: "MongoDB", version: "7.3", pages: "replica set configuration, default read and write concerns" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The others elect a primary after electionTimeoutMillis, and drivers find it.",
        sources: mongoElections,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "A primary that hears no majority for that long steps down: not primary (10107).",
        sources: mongoElections,
      },
      {
        ...{ fault: "alone", inside: "refused", world: "refused" },
        text: "One of three is no majority, so it steps down and serves reads only.",
        sources: mongoElections,
      },
    ],
  },
  {
    name: "mysql-group-replication",
    title: "MySQL Group Replication, single primary",
    plainly: "MySQL, Group Replication",
    paragraph:
      "The members of a group agree on the order of all transactions; one of them takes the writes. A member that is silent for five seconds is suspected and, after as long again, expelled, and the others choose the next primary. A minority blocks: its clients wait until it can hear the others.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 1000, timeoutMs: 5000 },
      raft: { preVote: true, checkQuorum: false, reads: "read-index" },
      readFrom: "local",
      writeAt: "reject",
    },
    clients: {
      real: [
        "MySQL Router asks the group every 0.5 s who is primary, and gives a server 1 s to accept a connection.",
      ],
      sources: [{ of: "MySQL Router", version: "8.0.12", pages: "cache_api.cc, routing.cc" }],
    },
    realParameters: [
      { name: "detection of silence", real: "5 s", classroom: "3 s of detector.timeoutMs 5000" },
      {
        name: "group_replication_member_expel_timeout",
        real: "5 s",
        classroom: "the other 2 s of detector.timeoutMs",
      },
      {
        name: "group_replication_consistency",
        real: "BEFORE_ON_PRIMARY_FAILOVER since 8.4, EVENTUAL before: reads at the others may be old under both",
        classroom: "readFrom: local; primary is the safe choice",
      },
      { name: "super_read_only on the others", real: "ON", classroom: "writeAt: reject" },
      {
        name: "group_replication_unreachable_majority_timeout",
        real: "0: a minority keeps its writes waiting without end",
        classroom: "raft.checkQuorum false: the same; true refuses them after detector.timeoutMs",
      },
      { name: "group_replication_member_weight", real: "50", classroom: "equal" },
    ],
    leavesOut: [
      "Group Replication orders by a variant of Paxos; here Raft does. What clients can observe is the same.",
      "An expelled member leaves the group and must rejoin; here it stays a member and is asked for again.",
      "A group that has lost its majority to crashes stays blocked when they are back, until an administrator names its members anew (group_replication_force_members); here it goes on by itself.",
    ],
    sources: [
      {
        of: "MySQL",
        version: "8.4",
        pages: "Group Replication, responses to failure detection, consistency guarantees, loss of quorum",
      },
      { of: "MySQL worklog", version: "WL#9050", pages: "majority loss" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "The member is expelled 10 s after its last word, and the others choose a primary.",
        sources: mysqlFailures,
      },
      {
        ...{ fault: "isolate", inside: "no answer", world: "saved" },
        text: "A minority keeps its writes waiting. Back in reach it is told that it was expelled, and rolls them back (3101).",
        sources: mysqlFailures,
      },
      {
        ...{ fault: "alone", inside: "no answer", world: "no answer" },
        text: "The group blocks, and stays blocked until an administrator names its members anew.",
        sources: [{ of: "MySQL worklog", version: "WL#9050", pages: "majority loss" }],
      },
    ],
  },
];
