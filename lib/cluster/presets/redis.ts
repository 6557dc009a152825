import { noSwitchover, type Preset } from "./preset";

const cleanShutdown =
  "On a clean shutdown, a primary of Redis 7 or later waits for lagging replicas (shutdown-timeout). Here it stops at once, and can lose its last writes.";

import type { Source } from "./source";

const redisCluster: readonly Source[] = [
  { of: "Valkey", version: "9.0", pages: "cluster specification" },
  { of: "Valkey", version: "8.0.1", pages: "cluster_legacy.c" },
];

/** Primary-replica Redis, monitored by Sentinel or by the other shards of a Redis Cluster. */
export const redis: readonly Preset[] = [
  {
    name: "redis-sentinel",
    title: "Redis with Sentinel",
    shortTitle: "Redis with Sentinel",
    paragraph:
      "The primary acknowledges writes immediately and replicates asynchronously. Sentinels at each site monitor it: when a quorum of them cannot reach it, they elect one Sentinel to promote a replica. There is no fencing, so an old primary that was isolated with its clients, or restarted, keeps acknowledging writes. A few seconds after it reconnects, it is demoted to a replica and discards its data, and those writes are lost.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "async",
      failover: "votes",
      detector: { kind: "monitors", heartbeatMs: 1000, timeoutMs: 3000 },
      monitors: { count: 3, quorum: 2, majority: true },
      fencing: [],
      rejoin: "discard",
      route: "ask-monitors",
      writeAt: "reject",
    },
    clients: {
      real: [
        "The client queries the Sentinels in turn, allowing a few hundred ms each, and trusts the first reply.",
        "It queries them again after every lost connection. Jedis times out a request after 2 s.",
      ],
      sources: [
        { of: "Redis documentation", readIn: "December 2026", pages: "Sentinel client spec" },
        { of: "Jedis", version: "8.0.0-beta1", pages: "Protocol.java" },
      ],
    },
    realParameters: [
      { name: "down-after-milliseconds", real: "30 000", classroom: "detector.timeoutMs 3000" },
      { name: "quorum", real: "chosen by the operator; 2 of 3 here", classroom: "monitors.quorum 2" },
      { name: "failover-timeout", real: "180 000 ms", classroom: "18 000 ms between attempts" },
      { name: "PING period", real: "1000 ms", classroom: "detector.heartbeatMs 1000" },
      { name: "hello publish period", real: "2000 ms", classroom: "1000 ms" },
      {
        name: "delay before demoting an old primary",
        real: "4 publish periods, 8 s",
        classroom: "8 s: writes that it accepts in this window after reconnecting are also lost",
      },
      {
        name: "restarted primary",
        real: "comes back as a primary, following its own configuration file",
        classroom: "the same; fencing epoch makes it wait for a new election",
      },
      {
        name: "primary restarted without its data",
        real: "comes back as the primary, and its replicas sync the empty dataset",
        classroom: "the same, after the monitors assign a new epoch (a second or two)",
      },
      {
        name: "SENTINEL get-master-addr-by-name",
        real: "the client trusts the first Sentinel that replies",
        classroom: "route ask-monitors; ask-most-monitors models a client that checks with a majority",
      },
      { name: "min-replicas-to-write", real: "0 (off)", classroom: "guard.replicas 0" },
      {
        name: "min-replicas-max-lag",
        real: "10 s; a closed connection counts immediately",
        classroom: "guard.maxLagMs 3000; the same",
      },
      {
        name: "replica-priority",
        real: "100",
        classroom: "equal; the most up-to-date replica wins, then the first by name",
      },
    ],
    leavesOut: [
      noSwitchover("SENTINEL FAILOVER"),
      cleanShutdown,
      "parallel-syncs is not modelled: all replicas switch to the new primary at the same time.",
      "Partial resynchronisation with a secondary replication id is not modelled: a diverged site does a full resync.",
    ],
    sources: [
      {
        of: "Redis documentation",
        readIn: "December 2026",
        pages: "high availability with Sentinel, replication",
      },
      { of: "Redis", version: "7.4.1", pages: "sentinel.c, redis.conf" },
    ],
  },
  {
    name: "redis-cluster",
    title: "Redis Cluster, Valkey Cluster",
    shortTitle: "Redis Cluster, asynchronous",
    paragraph:
      "Each shard has a primary that acknowledges writes from memory and replicates asynchronously. The primaries monitor each other, and when a majority cannot reach one, they authorise one of its replicas to take over. A primary that cannot reach a majority stops accepting writes after the same timeout. Any writes it acknowledged while isolated are lost.",
    sites: 3,
    cluster: {
      mode: "active-passive",
      ack: "async",
      failover: "votes",
      detector: { kind: "monitors", heartbeatMs: 1000, timeoutMs: 3000 },
      monitors: { count: 3, quorum: 2, majority: true },
      fencing: ["majority"],
      rejoin: "discard",
      readFrom: "primary",
      writeAt: "redirect",
      route: "ask-monitors",
    },
    clients: {
      real: [
        "A client fetches the slot map from one of a few seed nodes, then connects directly to the primary.",
        "It refreshes the map after MOVED or a lost connection.",
      ],
      sources: [
        {
          of: "Valkey",
          version: "9.0",
          pages: "cluster specification, client first connection and redirections",
        },
      ],
    },
    realParameters: [
      {
        name: "cluster-node-timeout",
        real: "15 000 ms, after which a primary is considered failed and an isolated primary stops accepting writes",
        classroom: "detector.timeoutMs 3000, for both",
      },
      {
        name: "failover voters",
        real: "the primaries of all shards; replicas do not vote",
        classroom: "monitors at the first three sites play that role",
      },
      {
        name: "rejoin delay after a partition",
        real: "5 s before a previously isolated primary accepts writes again",
        classroom: "1 s, during which it learns whether it has been replaced",
      },
      {
        name: "WAIT replicas ms",
        real: "reports how many replicas have received a write; it never rejects or rolls back the write",
        classroom: "ack semi is the closest match: wait for one replica or a timeout",
      },
      {
        name: "appendonly",
        real: "no: writes are not logged to disk; everysec when enabled",
        classroom: "every write is flushed on the primary; ack off corresponds to everysec",
      },
      {
        name: "min-replicas-to-write",
        real: "0 (off)",
        classroom: "guard.replicas 0",
      },
      {
        name: "READONLY",
        real: "a replica serves reads only on connections that opt in",
        classroom: "readFrom primary; local corresponds to READONLY",
      },
    ],
    leavesOut: [
      "The lab models one shard. A real cluster has several, and by default all of them stop serving if any has no primary (cluster-require-full-coverage).",
      "cluster-replica-validity-factor, which stops a long-disconnected replica from standing for election, is not modelled.",
      noSwitchover("CLUSTER FAILOVER"),
      cleanShutdown,
      "Hash slots and resharding are not modelled.",
    ],
    sources: [
      { of: "Valkey", version: "9.0", pages: "cluster specification, WAIT, WAITAOF" },
      { of: "Valkey", version: "8.0.1", pages: "cluster_legacy.c, valkey.conf" },
    ],
    documented: [
      {
        fault: "crash",
        inside: "refused",
        world: "saved",
        text: "A majority of primaries agree that it has failed, and one of its replicas is promoted.",
        sources: redisCluster,
      },
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "The primary cannot reach a majority of primaries and stops after cluster-node-timeout (CLUSTERDOWN). Writes that it acknowledged while isolated are lost.",
        isLossy: true,
        sources: redisCluster,
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "With the other two shards' primaries down, it is in the minority and stops serving.",
        sources: redisCluster,
      },
    ],
  },
];
