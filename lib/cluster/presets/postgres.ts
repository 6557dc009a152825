import type { ClientSide, Preset, RealParameter } from "./preset";
import type { Source } from "./source";

const patroniParameters: readonly RealParameter[] = [
  { name: "ttl", real: "30 s", classroom: "detector.timeoutMs 3000: the leader key expires after 3 s" },
  {
    name: "loop_wait",
    real: "10 s",
    classroom: "detector.heartbeatMs 1000: the lease is renewed every second",
  },
  { name: "retry_timeout", real: "10 s", classroom: "1 s: the next heartbeat serves as the retry" },
  {
    name: "use_pg_rewind",
    real: "false",
    classroom: "on: a former primary is rewound when it rejoins, and its lost writes are shown",
  },
  {
    name: "write sent to a replica",
    real: "rejected with 25006; drivers locate the primary (target_session_attrs)",
    classroom: "writeAt forward: forwarded to the primary for convenience; writeAt reject returns an error",
  },
  {
    name: "watchdog.mode",
    real: "automatic: used if the machine has a watchdog",
    classroom: "fencing lease-request models a watchdog; lease-tick alone models a machine without one",
  },
  {
    name: "watchdog safety_margin",
    real: "5 s",
    classroom: "500 ms: the primary's lease expires before the ttl",
  },
];

const patroniLeavesOut: readonly string[] = [
  "Patroni keeps its leader key in etcd, Consul or ZooKeeper; here the lab server plays that role.",
  "Patroni's replicas race for the leader key; here the coordinator compares their log positions and promotes one.",
  "With etcd's newer API (etcd3), Patroni 3.0.2 renews its leader key without a compare-and-set. In one of two runs, a paused primary reclaimed the key on resuming, and every write acknowledged by its successor was lost.",
  "On a clean shutdown, a real primary first sends its remaining log to the connected replicas. Here it stops at once, so asynchronous replication can lose its last writes.",
  "maximum_lag_on_failover and replication slots are not modelled.",
];

const behindHaproxy: ClientSide = {
  real: [
    "HAProxy checks each server every 3 s to see whether it is the primary. It marks a server down after 3 failed checks and up after 2 successful ones.",
    "Connections to a server that is marked down are closed. The connect timeout is 4 s, with two retries.",
  ],
  sources: [{ of: "Patroni", version: "4.1.4", pages: "haproxy.cfg" }],
};

const syncRep: readonly Source[] = [
  { of: "PostgreSQL", version: "18", pages: "src/backend/replication/syncrep.c" },
  { of: "PostgreSQL", version: "15", pages: "measured with the postgres-sync configuration" },
];

/** PostgreSQL with Patroni, and standalone PostgreSQL. */
export const postgres: readonly Preset[] = [
  {
    name: "postgres-async",
    title: "PostgreSQL with Patroni, asynchronous",
    shortTitle: "PostgreSQL, asynchronous",
    paragraph:
      "One primary accepts all writes. It acknowledges each write once it is on the local disk, then streams its log to hot standbys. If the primary stops responding, its lease expires and the most up-to-date replica is promoted. Writes that were acknowledged but not yet replicated are lost.",
    sites: 3,
    cluster: { mode: "active-passive", ack: "async", detector: { heartbeatMs: 1000, timeoutMs: 3000 } },
    clients: behindHaproxy,
    realParameters: [
      ...patroniParameters,
      { name: "synchronous_mode", real: "off", classroom: "ack: async" },
      { name: "synchronous_commit", real: "on, with no synchronous standby", classroom: "local disk only" },
      {
        name: "initialize",
        real: "once this key exists, a member with an empty data directory waits for a leader to copy from",
        classroom: "a site with an empty disk is not promoted",
      },
    ],
    leavesOut: patroniLeavesOut,
    sources: [
      { of: "Patroni", version: "4.1.4", pages: "dynamic configuration, replication modes, watchdog" },
      { of: "Patroni", version: "4.1.4", pages: "patroni/ha.py, including Ha.bootstrap" },
    ],
  },
  {
    name: "postgres-sync",
    title: "PostgreSQL with Patroni, synchronous",
    shortTitle: "PostgreSQL, synchronous",
    paragraph:
      "The primary acknowledges a write only after a synchronous standby has also flushed it to disk, and only a synchronous standby can be promoted. No single failure loses an acknowledged write. With synchronous_mode_strict, writes block indefinitely when no standby is left; without it, Patroni lets the primary continue alone.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "first", count: 1, strict: true },
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: behindHaproxy,
    realParameters: [
      ...patroniParameters,
      { name: "synchronous_mode", real: "off by default; on for this preset", classroom: "ack: sync" },
      {
        name: "synchronous_mode_strict",
        real: "false",
        classroom: "sync.strict true; false lets the primary continue without a standby",
      },
      { name: "synchronous_node_count", real: "1", classroom: "sync.count 1" },
      {
        name: "commit with no standby",
        real: "blocks indefinitely with synchronous_mode_strict; otherwise the primary continues alone",
        classroom: "blocks indefinitely; guard.replicas 1 rejects the write instead",
      },
      {
        name: "pg_cancel_backend, Ctrl-C",
        real: "ends the wait with success and a warning: the row is committed locally but may not be replicated (statement_timeout does not end the wait)",
        classroom: "NOT_REPLICATED: the same warning, and the outcome is unknown",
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
    shortTitle: "PostgreSQL, quorum commit",
    paragraph:
      "The primary acknowledges a write once any two of its four replicas have flushed it to disk, so one slow data centre does not delay every write. Any replica can be promoted, but enough of the others must first report their log positions to prove that it has every acknowledged write.",
    sites: 5,
    cluster: {
      mode: "active-passive",
      ack: "sync",
      sync: { rule: "any", count: 2, strict: true },
      detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    },
    clients: behindHaproxy,
    realParameters: [
      ...patroniParameters,
      {
        name: "synchronous_mode",
        real: "off by default; quorum for this preset (since Patroni 4.0)",
        classroom: "ack: sync, sync.rule any",
      },
      {
        name: "synchronous_mode_strict",
        real: "false by default; true for this preset",
        classroom: "sync.strict true",
      },
      {
        name: "synchronous_standby_names",
        real: "ANY k (names), managed by Patroni",
        classroom: "ANY 2 of the four replicas",
      },
      { name: "synchronous_node_count", real: "1", classroom: "sync.count 2" },
    ],
    leavesOut: patroniLeavesOut,
    sources: [
      {
        of: "Patroni",
        version: "4.1.4",
        pages: "replication modes, quorum commit mode, 4.0.0 release notes",
      },
      { of: "PostgreSQL", version: "18", pages: "synchronous replication" },
    ],
    documented: [
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "Patroni cannot renew its leader key and restarts PostgreSQL read-only; a quorum standby is promoted.",
        sources: [{ of: "Patroni", version: "4.1.4", pages: "replication modes, patroni/ha.py" }],
      },
      {
        fault: "alone",
        inside: "no answer",
        world: "no answer",
        text: "Commits wait indefinitely for the standbys unless they are cancelled.",
        sources: syncRep,
      },
    ],
  },
  {
    name: "single",
    title: "Single server, no replica",
    shortTitle: "Single server, no replica",
    paragraph:
      "One database on one disk: a single point of failure. Nothing is replicated, so a crash means downtime until the server restarts, and losing the disk loses all data. This is the baseline for every other preset.",
    sites: 1,
    cluster: { mode: "single" },
    clients: {
      real: ["There is only one address, so a client either retries it or gives up."],
      sources: [{ of: "PostgreSQL", version: "18", pages: "libpq, connection strings" }],
    },
    realParameters: [
      {
        name: "fsync",
        real: "on",
        classroom: "every write is journalled in the tab before it is acknowledged",
      },
    ],
    leavesOut: ["Backups and point-in-time recovery are not modelled, so a lost disk cannot be restored."],
    sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "refused",
        text: "Clients cannot connect until the server restarts and recovers from its log.",
        sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
      },
      {
        fault: "isolate",
        inside: "saved",
        world: "no answer",
        text: "The server needs no lease or quorum, so it keeps serving any client that can reach it.",
        sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead logging" }],
      },
    ],
  },
];
