import { etcdDiskModel, noSwitchover, type Preset } from "./preset";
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
    shortTitle: "etcd, Raft consensus",
    paragraph:
      "A majority elects the leader and must store each write before it is acknowledged. Acknowledged writes are never lost, and two leaders can never both commit. In return, every write costs a round trip to the nearest majority, and the minority side of a network partition is unavailable.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "read-index" },
    },
    driver: { route: "round-robin" },
    clients: {
      real: [
        "The client spreads requests across all members (round_robin), and each member forwards them to the leader.",
        "A request that definitely did not execute is retried after 25 ms, up to 100 times. A write that may have executed is not retried.",
      ],
      sources: [{ of: "etcd", version: "3.8.0-alpha", pages: "client/v3/options.go, retry.go" }],
    },
    realParameters: [
      { name: "heartbeat-interval", real: "100 ms", classroom: "detector.heartbeatMs 500" },
      {
        name: "election-timeout",
        real: "1000 ms",
        classroom: "detector.timeoutMs 3000, randomised up to twice that",
      },
      { name: "pre-vote", real: "true", classroom: "raft.preVote true" },
      { name: "CheckQuorum", real: "on", classroom: "raft.checkQuorum true" },
      {
        name: "request without a leader",
        real: "held for 5 s plus two election timeouts (7 s by default); etcdctl times out after 5 s",
        classroom: "writeAt forward: the same; writeAt reject fails immediately",
      },
      { name: "linearizable reads", real: "ReadIndex", classroom: "raft.reads read-index" },
      {
        name: "snapshot-count",
        real: "10 000 entries since 3.6, 100 000 before",
        classroom: "5000 entries or 8 MB of log",
      },
    ],
    leavesOut: [
      "Membership changes and key leases are not modelled.",
      "An etcd learner rejects everything except serializable reads; here a learner (see raft.voters) forwards requests.",
      noSwitchover("etcdctl move-leader"),
      "On a clean shutdown, a real leader first transfers its leadership. Here the others wait for the election timeout.",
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
    shortTitle: "CockroachDB, Raft with leases",
    paragraph:
      "Any node accepts requests and forwards them to the range's leaseholder. The leaseholder acknowledges a write once a majority has it, and serves reads locally under its lease. If it fails, the others elect a successor, which waits for the old lease to expire. No acknowledged write is lost, and reads are up to date as long as clock drift is bounded. Requests on the minority side of a network partition time out.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "lease" },
    },
    driver: { route: "round-robin" },
    clients: {
      real: [
        "Clients can use any node. A load balancer distributes them and skips nodes that report not ready (/health?ready=1).",
        "A connection lost during COMMIT gives an ambiguous result (40003), so the application must check whether the transaction committed.",
      ],
      sources: [{ of: "CockroachDB", version: "26.3", pages: "common errors, production checklist" }],
    },
    realParameters: [
      {
        name: "election timeout",
        real: "2 s, randomised up to twice that; YugabyteDB 3 s, TiKV 10 s",
        classroom: "detector.timeoutMs 3000, randomised up to twice that",
      },
      {
        name: "lease duration",
        real: "6 s; YugabyteDB 2 s, TiKV at most 9 s",
        classroom: "raft.reads lease, 3 s",
      },
      {
        name: "request without a majority",
        real: "held for up to 60 s, then rejected (kv.replica_circuit_breaker.slow_replication_threshold)",
        classroom: "writeAt forward: held until the client times out",
      },
      {
        name: "acknowledged write",
        real: "on disk on a majority; in YugabyteDB, in memory on a majority (durable_wal_write false)",
        classroom: "on disk on a majority",
      },
      {
        name: "--max-offset",
        real: "500 ms: a node with a larger clock offset shuts down; TiDB gets its timestamps from one server",
        classroom: "clock offsets have no effect here",
      },
      {
        name: "non-voting replicas",
        real: "one in each additional region, for historical reads",
        classroom: "raft.voters: that many sites are voters, starting from the first; the rest are learners",
      },
    ],
    leavesOut: [
      "The lab models one range. A real database has many, each with its own leaseholder.",
      "Follower reads (AS OF SYSTEM TIME, at least 4.2 s ago), which return historical data and keep working during a partition, are not modelled.",
      "Multi-row transactions and transaction retry errors (40001) are not modelled.",
      noSwitchover("ALTER RANGE RELOCATE LEASE"),
      "On a clean shutdown, a real node first transfers its leases. Here the others wait for the election timeout.",
      "Re-replication of ranges after a node has been down for 5 minutes is not modelled.",
      etcdDiskModel,
    ],
    sources: [
      { of: "CockroachDB", version: "26.3", pages: "replication layer, follower reads, common errors" },
      { of: "CockroachDB", version: "1.1", pages: "stop a node" },
      { of: "YugabyteDB documentation", readIn: "December 2026", pages: "yb-tserver flags" },
      { of: "TiDB documentation", readIn: "December 2026", pages: "TiKV configuration file" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The other nodes elect a new leaseholder within seconds, and any of them can forward requests to it.",
        sources: cockroachReplication,
      },
      {
        fault: "isolate",
        inside: "no answer",
        world: "saved",
        text: "Requests to the isolated node hang until the circuit breaker trips after 60 s. The other nodes keep serving.",
        sources: cockroachReplication,
      },
      {
        fault: "alone",
        inside: "no answer",
        world: "no answer",
        text: "One node out of three is not a majority, so requests hang and are rejected after 60 s.",
        sources: cockroachReplication,
        inLab: {
          world: "refused",
          why: "Here external clients cannot be routed anywhere while there is no leader.",
        },
      },
    ],
  },
  {
    name: "mongodb-replica-set",
    title: "MongoDB replica set",
    shortTitle: "MongoDB",
    paragraph:
      "An elected primary accepts all writes and acknowledges them once a majority has them. It serves reads from local data without checking with the other members, so a primary that has unknowingly been replaced can return stale data. A primary steps down when it has not heard from a majority within the election timeout.",
    sites: 3,
    cluster: {
      mode: "consensus",
      detector: { heartbeatMs: 500, timeoutMs: 3000 },
      raft: { preVote: true, checkQuorum: true, reads: "lease" },
      writeAt: "redirect",
    },
    clients: {
      real: [
        "Drivers poll every member every 10 s to find the primary, and every 0.5 s while there is none.",
        "A write waits up to 30 s for a primary and is automatically retried once (retryWrites).",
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
        real: "majority since 5.0; 1 in earlier versions and in some deployments with arbiters",
        classroom: "always majority",
      },
      {
        name: "readConcern",
        real: "local, on the primary",
        classroom: "raft.reads lease; read-index models linearizable",
      },
      { name: "median time to a new primary", real: "at most 12 s", classroom: "3 to 6 s" },
    ],
    leavesOut: [
      noSwitchover("rs.stepDown"),
      "On a clean shutdown, a real primary hands over at once: in one run of MongoDB 8.3.7, writes paused for 0.2 s, against 10.1 s after a crash. Here the others wait for the election timeout.",
      "Real default reads show unacknowledged writes, which may be rolled back: in one run, a primary without its secondaries showed 13 such writes. Here reads show only majority-committed data.",
      "Lower write concerns (w: 1), whose writes a failover may roll back, are not modelled. Use postgres-async to see that kind of loss.",
      "Arbiters, which vote but hold no data, are not modelled. With two data-bearing members and one arbiter, the default is w: 1, so a failover may lose writes.",
      "Priorities, hidden and delayed members, chained replication and catch-up are not modelled.",
      "A real driver looks for a primary for 30 s. Here it looks until the client times out, and requests from a client with no home city are rejected while there is no primary.",
      etcdDiskModel,
    ],
    sources: [
      { of: "MongoDB", version: "8.3", pages: "replica set elections" },
      { of: "MongoDB", version: "7.3", pages: "replica set configuration, default read and write concerns" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The other members elect a primary after electionTimeoutMillis, and drivers discover it.",
        sources: mongoElections,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "A primary that cannot reach a majority for electionTimeoutMillis steps down: not primary (10107).",
        sources: mongoElections,
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "One member out of three is not a majority, so it steps down and serves only reads.",
        sources: mongoElections,
      },
    ],
  },
  {
    name: "mysql-group-replication",
    title: "MySQL Group Replication, single primary",
    shortTitle: "MySQL, Group Replication",
    paragraph:
      "The group agrees on a total order of transactions, and a single primary accepts writes. A member that does not respond for five seconds is suspected, and is expelled five seconds later. If it was the primary, the others elect a new one. A minority blocks: its clients wait until it can reach the rest of the group.",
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
        "MySQL Router polls the group every 0.5 s to find the primary, and has a connect timeout of 1 s.",
      ],
      sources: [{ of: "MySQL Router", version: "8.0.12", pages: "cache_api.cc, routing.cc" }],
    },
    realParameters: [
      { name: "failure detection period", real: "5 s", classroom: "3 s of detector.timeoutMs 5000" },
      {
        name: "group_replication_member_expel_timeout",
        real: "5 s",
        classroom: "the remaining 2 s of detector.timeoutMs",
      },
      {
        name: "group_replication_consistency",
        real: "BEFORE_ON_PRIMARY_FAILOVER since 8.4, EVENTUAL before; both allow stale reads on secondaries",
        classroom: "readFrom: local; choose primary to avoid stale reads",
      },
      { name: "super_read_only on secondaries", real: "ON", classroom: "writeAt: reject" },
      {
        name: "group_replication_unreachable_majority_timeout",
        real: "0: writes on a minority block indefinitely",
        classroom: "raft.checkQuorum false: the same; true rejects them after detector.timeoutMs",
      },
      { name: "group_replication_member_weight", real: "50", classroom: "equal" },
    ],
    leavesOut: [
      "Group Replication orders transactions with a Paxos variant; the lab uses Raft.",
      noSwitchover("group_replication_set_as_primary"),
      "On a clean shutdown, a real member leaves the group, which reconfigures at once. Here the others wait for the election timeout.",
      "An expelled member leaves the group and must rejoin; here it remains a member and the others keep trying to reach it.",
      "A group that loses its majority to crashes stays blocked after the members restart, until an administrator forces a new membership (group_replication_force_members). Here it recovers automatically.",
      etcdDiskModel,
    ],
    sources: [
      {
        of: "MySQL",
        version: "8.4",
        pages:
          "Group Replication, membership, responses to failure detection, consistency guarantees, loss of quorum",
      },
      { of: "MySQL worklog", version: "WL#9050", pages: "majority loss" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "The member is expelled 10 s after its last message, and the others elect a primary.",
        sources: mysqlFailures,
      },
      {
        fault: "isolate",
        inside: "no answer",
        world: "saved",
        text: "Writes on the minority side block. On reconnecting, the member learns that it was expelled and rolls them back (3101).",
        sources: mysqlFailures,
      },
      {
        fault: "alone",
        inside: "no answer",
        world: "no answer",
        text: "The group blocks until an administrator forces a new membership.",
        sources: [{ of: "MySQL worklog", version: "WL#9050", pages: "majority loss" }],
      },
    ],
  },
];
