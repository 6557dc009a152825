import type { ClientSide, Preset, RealParameter } from "./preset";
import type { Source } from "./source";

const patroniPace: readonly RealParameter[] = [
  { name: "ttl", real: "30 s", classroom: "detector.timeoutMs 3000: the leader key expires after 3 s" },
  {
    name: "loop_wait",
    real: "10 s",
    classroom: "detector.heartbeatMs 1000: the lease is renewed every second",
  },
  { name: "retry_timeout", real: "10 s", classroom: "1 s: a lost heartbeat is followed by the next one" },
  {
    name: "use_pg_rewind",
    real: "false",
    classroom: "on: a returning primary is rewound, its lost writes shown",
  },
  {
    name: "a write at a replica",
    real: "refused, 25006; drivers look for the primary (target_session_attrs)",
    classroom: "writeAt forward: passed on, a convenience of the lab; reject refuses it",
  },
  {
    name: "watchdog.mode",
    real: "automatic: where the machine has one",
    classroom: "fencing lease-request: there is one; lease-tick alone is a machine without",
  },
  {
    name: "watchdog safety_margin",
    real: "5 s",
    classroom: "500 ms: the holder's lease ends before the ttl",
  },
];

const patroniLeavesOut: readonly string[] = [
  "Patroni keeps its leader key in etcd, Consul or ZooKeeper; here the lab server is that store.",
  "Patroni's replicas race for the key; here the coordinator compares their positions and appoints one.",
  "Patroni 3.0.2 on etcd's newer interface (etcd3) renews its key without comparing: in one of two runs a primary that had been frozen took it back, and all that its successor had saved was lost.",
  "maximum_lag_on_failover, failsafe_mode, cascading replicas and replication slots are left out.",
];

const behindHaproxy: ClientSide = {
  real: [
    "HAProxy asks each server every 3 s whether it is primary: out after 3 failures, in after 2 good answers.",
    "Connections to a server that is out are closed; connecting takes 4 s at most, and is tried twice more.",
  ],
  sources: [{ of: "Patroni", version: "4.1.4", pages: "haproxy.cfg" }],
};

const syncRep: readonly Source[] = [
  { of: "PostgreSQL", version: "18", pages: "src/backend/replication/syncrep.c" },
  { of: "PostgreSQL", version: "15", pages: "measured here with postgres-sync" },
];

/** PostgreSQL under Patroni, and a single server of it. */
export const postgres: readonly Preset[] = [
  {
    name: "postgres-async",
    title: "PostgreSQL with Patroni, asynchronous",
    plainly: "PostgreSQL, asynchronous",
    paragraph:
      "One primary takes every write, keeps it on its own disk, answers, and ships its log to hot replicas afterwards. When the primary falls silent its lease runs out and the replica that is furthest ahead takes over. Writes that were acknowledged but not yet shipped are then lost: that is the price of not waiting.",
    sites: 3,
    cluster: { mode: "active-passive", ack: "async", detector: { heartbeatMs: 1000, timeoutMs: 3000 } },
    clients: behindHaproxy,
    realParameters: [
      ...patroniPace,
      { name: "synchronous_mode", real: "off", classroom: "ack: async" },
      { name: "synchronous_commit", real: "on, with no synchronous standby", classroom: "own disk only" },
    ],
    leavesOut: patroniLeavesOut,
    sources: [
      { of: "Patroni", version: "4.1.4", pages: "dynamic configuration, replication modes, watchdog" },
      { of: "Patroni", version: "4.1.4", pages: "patroni/ha.py" },
    ],
  },
  {
    name: "postgres-sync",
    title: "PostgreSQL with Patroni, synchronous",
    plainly: "PostgreSQL, synchronous",
    paragraph:
      "As before, but the primary answers only once a replica of the sync set has the write on its disk too, and only a member of that set may succeed it. No single failure loses an acknowledged write. When no replica is left, writes wait, however long that takes, rather than break the promise: that is synchronous_mode_strict, and without it Patroni lets the primary go on alone.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "first", count: 1, strict: true },
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: behindHaproxy,
    realParameters: [
      ...patroniPace,
      { name: "synchronous_mode", real: "off; here on", classroom: "ack: sync" },
      {
        name: "synchronous_mode_strict",
        real: "false",
        classroom: "sync.strict true; false lets a lone primary go on",
      },
      { name: "synchronous_node_count", real: "1", classroom: "sync.count 1" },
      {
        name: "waiting without a standby",
        real: "without end with synchronous_mode_strict; without it the primary goes on alone",
        classroom: "without end; guard.replicas 1 refuses instead",
      },
      {
        name: "pg_cancel_backend, Ctrl-C",
        real: "ends the wait with success and a warning: the row is there and perhaps nowhere else (statement_timeout does not end it)",
        classroom: "NOT_REPLICATED: the same is said, and the outcome is unknown",
      },
      {
        name: "synchronous_commit",
        real: "on: flushed by the standby",
        classroom: "flushed and applied by the replica",
      },
    ],
    leavesOut: patroniLeavesOut,
    sources: [{ of: "Patroni", version: "4.1.4", pages: "replication modes" }],
  },
  {
    name: "postgres-quorum-commit",
    title: "PostgreSQL with Patroni, quorum commit",
    plainly: "PostgreSQL, quorum commit",
    paragraph:
      "The primary answers once any two of its four replicas have the write on their disks, whichever are fastest: one slow data centre no longer slows every write down. Any of them may succeed it, provided that enough of the others have been asked how far their logs reach, because only together do they prove that nothing acknowledged is missing.",
    sites: 5,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "any", count: 2, strict: true },
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: behindHaproxy,
    realParameters: [
      ...patroniPace,
      {
        name: "synchronous_mode",
        real: "off; here quorum, which Patroni has since 4.0",
        classroom: "ack: sync, sync.rule any",
      },
      { name: "synchronous_mode_strict", real: "false; here true", classroom: "sync.strict true" },
      {
        name: "synchronous_standby_names",
        real: "ANY k (names), kept by Patroni",
        classroom: "ANY 2 of the four replicas",
      },
      { name: "synchronous_node_count", real: "1", classroom: "sync.count 2" },
    ],
    leavesOut: patroniLeavesOut,
    sources: [
      {
        of: "Patroni",
        version: "4.1.4",
        pages: "replication modes, quorum commit mode, release notes of 4.0.0",
      },
      { of: "PostgreSQL", version: "18", pages: "synchronous replication" },
    ],
    documented: [
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "Patroni cannot renew its key and restarts PostgreSQL read-only; a voter is promoted.",
        sources: [{ of: "Patroni", version: "4.1.4", pages: "replication modes, patroni/ha.py" }],
      },
      {
        ...{ fault: "alone", inside: "no answer", world: "no answer" },
        text: "A commit waits for its standbys without end; only a cancel ends the wait.",
        sources: syncRep,
      },
    ],
  },
  {
    name: "single",
    title: "One site, no replica",
    plainly: "Single server, no replica",
    paragraph:
      "One database and one disk. Nothing is replicated, so a crash makes everything unavailable until the same site is back, and a lost disk loses everything. Every other preset is an answer to this one.",
    sites: 1,
    cluster: { mode: "single" },
    clients: {
      real: ["There is one address. A client tries it again, or gives up."],
      sources: [{ of: "PostgreSQL", version: "18", pages: "libpq, connection strings" }],
    },
    realParameters: [
      {
        name: "fsync",
        real: "on",
        classroom: "every write is journalled in the tab before it is acknowledged",
      },
    ],
    leavesOut: ["Backups and point-in-time recovery are left out: a lost disk stays lost."],
    sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "refused" },
        text: "Nobody can connect until the server runs again; then it recovers from its log.",
        sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
      },
      {
        ...{ fault: "isolate", inside: "saved", world: "no answer" },
        text: "It asks nobody for leave, and goes on for whoever reaches it.",
        sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
      },
    ],
  },
];
