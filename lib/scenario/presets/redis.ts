import type { Preset } from "./preset";
import type { Source } from "./source";

const redisCluster: readonly Source[] = [
  { of: "Valkey", version: "9.0", pages: "cluster specification" },
  { of: "Valkey", version: "8.0.1", pages: "cluster_legacy.c" },
];

/** Redis with one writer: watched from beside, or by the other shards of its cluster. */
export const redis: readonly Preset[] = [
  {
    name: "redis-sentinel",
    title: "Redis with Sentinel",
    plainly: "Redis with Sentinel",
    paragraph:
      "The primary answers at once and replicates afterwards. Monitors beside the sites watch it: when a quorum of them cannot reach it they elect one among themselves, and that one promotes a replica. Nothing stops the old primary: cut off with its clients, or restarted, it goes on acknowledging by its own configuration. Some seconds after it is back it is told to follow, throws its data away, and those writes are gone.",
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
        "The Sentinels are asked in turn, some hundred ms each, and the first answer is believed.",
        "They are asked again after every lost connection. Jedis gives up an answer after 2 s.",
      ],
      sources: [
        { of: "Redis documentation", readIn: "December 2026", pages: "Sentinel client spec" },
        { of: "Jedis", version: "8.0.0-beta1", pages: "Protocol.java" },
      ],
    },
    realParameters: [
      { name: "down-after-milliseconds", real: "30 000", classroom: "detector.timeoutMs 3000" },
      { name: "quorum", real: "chosen by the operator; 2 of 3 here", classroom: "monitors.quorum 2" },
      { name: "failover-timeout", real: "180 000 ms", classroom: "18 000 ms between two attempts" },
      { name: "PING period", real: "1000 ms", classroom: "detector.heartbeatMs 1000" },
      { name: "hello publish period", real: "2000 ms", classroom: "1000 ms" },
      {
        name: "wait before a stray primary is converted",
        real: "4 publish periods, 8 s",
        classroom: "8 s: the window in which writes are still lost once it is back",
      },
      {
        name: "a primary that restarts",
        real: "leads by its own configuration file",
        classroom: "the same; fencing epoch makes it wait for a new election",
      },
      {
        name: "a primary that restarts without its data",
        real: "leads at once, and its replicas copy the emptiness",
        classroom: "the same, once the monitors have numbered its reign anew: a second or two",
      },
      {
        name: "SENTINEL get-master-addr-by-name",
        real: "the first Sentinel that answers is believed",
        classroom: "route ask-monitors; ask-most-monitors is the careful client",
      },
      { name: "min-replicas-to-write", real: "0 (off)", classroom: "guard.replicas 0" },
      {
        name: "min-replicas-max-lag",
        real: "10 s; a closed connection counts at once",
        classroom: "guard.maxLagMs 3000; the same",
      },
      {
        name: "replica-priority",
        real: "100",
        classroom: "equal; the furthest log wins, then the smaller name",
      },
    ],
    leavesOut: [
      "parallel-syncs: all replicas are pointed at the new primary at once.",
      "Partial resynchronisation by a second replication id: a site that left the history starts from a copy.",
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
    plainly: "Redis Cluster, asynchronous",
    paragraph:
      "Each shard has a primary, which answers at once from memory and replicates afterwards. The primaries of all shards watch each other: when most of them miss one, they let a replica of it take over. A primary that hears too few of the others stops by itself, after the same time in which it is replaced. What it saved alone until then is lost.",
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
        "A client knows a few nodes, asks one of them for the map of slots, and goes to the primary itself.",
        "After MOVED or a lost connection it asks for the map again.",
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
        real: "15 000 ms: then a primary counts as failed, and one that is cut off stops",
        classroom: "detector.timeoutMs 3000, for both",
      },
      {
        name: "who votes",
        real: "the primaries of all shards; replicas have no voice",
        classroom: "monitors in the first three cities, which stand for them",
      },
      {
        name: "wait after a cut",
        real: "5 s before a primary that was shut out takes writes again",
        classroom: "1 s; until then it hears who has replaced it",
      },
      {
        name: "WAIT replicas ms",
        real: "after a write: how many replicas have received it. It refuses nothing and undoes nothing",
        classroom: "ack semi comes nearest: one replica, or time is up",
      },
      {
        name: "appendonly",
        real: "no: nothing is on a disk; with it everysec",
        classroom: "every write is on the primary's disk; ack off is everysec",
      },
      {
        name: "min-replicas-to-write",
        real: "0 (off)",
        classroom: "guard.replicas 0",
      },
      {
        name: "READONLY",
        real: "a replica shows its data only to a connection that asked for it",
        classroom: "readFrom primary; local is READONLY",
      },
    ],
    leavesOut: [
      "One shard is shown; a cluster has several, and by default none of them serves while one has no primary (cluster-require-full-coverage).",
      "cluster-replica-validity-factor: a replica that was away for too long does not stand for election.",
      "The slots of keys, and moving them.",
    ],
    sources: [
      { of: "Valkey", version: "9.0", pages: "cluster specification, WAIT, WAITAOF" },
      { of: "Valkey", version: "8.0.1", pages: "cluster_legacy.c, valkey.conf" },
    ],
    documented: [
      {
        ...{ fault: "crash", inside: "refused", world: "saved" },
        text: "Most primaries agree that it failed, and a replica of its shard takes over.",
        sources: redisCluster,
      },
      {
        ...{ fault: "isolate", inside: "refused", world: "saved" },
        text: "It hears no majority of the primaries, and stops after cluster-node-timeout (CLUSTERDOWN). What it saved until then is lost.",
        isLossy: true,
        sources: redisCluster,
      },
      {
        ...{ fault: "alone", inside: "refused", world: "refused" },
        text: "With the primaries of two other shards gone it is in the minority, and stops.",
        sources: redisCluster,
      },
    ],
  },
];
