import { independentSiteRuns } from "./documented";
import type { ClientSide, Preset } from "./preset";
import type { Source } from "./source";

const cassandraSources: readonly Source[] = [
  {
    of: "Apache Cassandra documentation",
    readIn: "December 2026",
    pages: "Dynamo, hints, read repair, repair, compaction (tombstones)",
  },
  {
    of: "apache/cassandra",
    readIn: "December 2026",
    pages: "ConsistencyLevel.java, Cells.java, ReadRepairStrategy.java",
  },
];

const cassandraLeavesOut = [
  "A record keeps separate timestamps for at most 12 fields. A patch of a further field rewrites the whole record, and can lose a concurrent patch of another. Cassandra has no such limit.",
  "Record fields model columns. Here a set, text or counter is one value with one timestamp, whereas Cassandra timestamps each element and has a dedicated counter type.",
  "Updating one field first does a quorum read to check that the key is a record; Cassandra knows this from its schema.",
  "Lightweight transactions are not modelled: cas does a quorum read followed by a quorum write, and another write can occur in between.",
  "Timestamps come from the coordinating node; a real client can supply its own.",
  "Repair cannot be started manually; repair.antiEntropyMs runs it on a schedule.",
  "Consistency level ANY, where a hint alone counts as a write, is not modelled.",
  "A real driver switches to another coordinating node when its own is down; here requests from a client local to a crashed site fail.",
];

const cassandraClients: ClientSide = {
  real: [
    "Requests time out after 2 s. The driver skips a node that is down and reconnects with exponential backoff, from 1 s up to 60 s.",
    "Nodes in a remote data centre are not used unless explicitly enabled.",
  ],
  sources: [{ of: "Apache Cassandra Java driver", version: "4.18", pages: "reference.conf" }],
};

const cassandraSource: readonly Source[] = [
  { of: "Apache Cassandra documentation", readIn: "December 2026", pages: "Dynamo, tunable consistency" },
  {
    of: "apache/cassandra",
    readIn: "December 2026",
    pages: "UnavailableException.java, RequestTimeoutException.java",
  },
];
const riakSource: readonly Source[] = [
  { of: "Riak core", version: "3.0.9", pages: "riak_core_apl.erl and its tests" },
];

/** Leaderless systems that read and write through quorums of a key's replicas. */
export const quorums: readonly Preset[] = [
  {
    name: "cassandra-local-quorum",
    title: "Apache Cassandra, LOCAL_QUORUM in two data centres",
    shortTitle: "Cassandra, two data centres",
    paragraph:
      "Any site can coordinate a request. A write is sent to all six replicas and acknowledged once two of the three in the local data centre have it. A read uses the same quorum and returns the value with the newest timestamp, so within one data centre it sees the last acknowledged write. If the data centres are partitioned, both keep accepting writes, and one of two conflicting writes is lost when the partition heals.",
    sites: 6,
    cluster: {
      mode: "quorum",
      lww: { unit: "field" },
      quorum: { n: 6, r: 2, w: 2, scope: "local" },
      repair: { hintMs: 30_000, readRepair: "blocking", antiEntropyMs: 60_000, tombstoneMs: 30_000 },
    },
    clients: cassandraClients,
    realParameters: [
      {
        name: "replication factor",
        real: "3 in each data centre",
        classroom: "3 in each half of the cluster",
      },
      { name: "consistency level", real: "LOCAL_QUORUM: 2 of 3 local", classroom: "r 2, w 2, scope local" },
      {
        name: "write timestamp",
        real: "one per column",
        classroom: "lww.unit field: one per record field",
      },
      { name: "max_hint_window", real: "3 h", classroom: "30 s" },
      { name: "read_repair", real: "BLOCKING (table default)", classroom: "blocking" },
      { name: "gc_grace_seconds", real: "864 000 (10 days)", classroom: "30 s" },
      { name: "repair", real: "run by the operator", classroom: "every 60 s" },
      {
        name: "phi_convict_threshold",
        real: "8, gossip every 1 s",
        classroom: "3 s failure timeout, ping every 1 s",
      },
    ],
    leavesOut: cassandraLeavesOut,
    sources: cassandraSources,
    documented: [
      {
        fault: "isolate",
        inside: "refused",
        world: "saved",
        text: "Requests to the isolated node time out until it marks the others down, then fail immediately. Drivers switch to another node.",
        sources: cassandraSource,
      },
      {
        fault: "alone",
        inside: "refused",
        world: "refused",
        text: "One replica out of three is not a local quorum.",
        sources: cassandraSource,
      },
    ],
  },
  {
    name: "cassandra-one",
    title: "Apache Cassandra, consistency level ONE",
    shortTitle: "Cassandra",
    paragraph:
      "A write is acknowledged as soon as one of three replicas has it, and a read returns the first replica's response. This is fast and almost always available. However, the read and the write may use different replicas (R + W ≤ N), so a read can miss a recently acknowledged write.",
    sites: 3,
    cluster: {
      mode: "quorum",
      lww: { unit: "field" },
      quorum: { n: 3, r: 1, w: 1 },
      repair: { hintMs: 30_000, readRepair: "none", antiEntropyMs: 60_000, tombstoneMs: 30_000 },
    },
    clients: cassandraClients,
    realParameters: [
      { name: "replication factor", real: "3", classroom: "n 3" },
      { name: "consistency level", real: "ONE for reads and writes", classroom: "r 1, w 1" },
      {
        name: "write timestamp",
        real: "one per column",
        classroom: "lww.unit field: one per record field",
      },
      { name: "max_hint_window", real: "3 h", classroom: "30 s" },
      { name: "read_repair", real: "blocking, with nothing to compare at ONE", classroom: "none" },
      { name: "gc_grace_seconds", real: "864 000 (10 days)", classroom: "30 s" },
      { name: "repair", real: "run by the operator", classroom: "every 60 s" },
    ],
    leavesOut: cassandraLeavesOut,
    sources: cassandraSources,
    documented: independentSiteRuns(
      {
        text: "The local replica satisfies ONE, and hints are stored for the others.",
        sources: cassandraSource,
      },
      { world: "saved", text: "One replica is enough, and drivers find it.", sources: cassandraSource },
    ),
  },
  {
    name: "riak",
    title: "Riak KV, sloppy quorums",
    shortTitle: "Riak, siblings",
    paragraph:
      "Each key is stored on three of the five sites. If one of them is unreachable, the next site on the ring acts as a fallback and delivers the write later (hinted handoff). Both sides of a network partition can keep writing, but read and write quorums may not overlap, so a read can miss an acknowledged write. Concurrent writes are kept as siblings until a client reads them and writes back one value.",
    sites: 5,
    cluster: {
      mode: "quorum",
      merge: "siblings",
      quorum: { n: 3, r: 2, w: 2, sloppy: true },
      repair: { hintMs: 3_600_000, readRepair: "async", antiEntropyMs: 1000, tombstoneMs: 3000 },
      // A replaced node answers "not found" until repair has filled it.
      trustEmptyDisk: true,
      route: { proxyCheckMs: 1000, fall: 3, rise: 2 },
    },
    clients: {
      real: [
        "The Java client makes three attempts. HAProxy health-checks the nodes and routes requests away from any that are down.",
        "The client resolves siblings: it fetches them, merges them and stores one value.",
      ],
      sources: [
        { of: "Riak KV", version: "2.2.3", pages: "load balancing, conflict resolution" },
        { of: "Riak Java client", version: "2.1.1", pages: "RiakCluster.java" },
      ],
    },
    realParameters: [
      { name: "n_val", real: "3", classroom: "n 3" },
      { name: "r, w, dw", real: "quorum (2)", classroom: "r 2, w 2, each on disk" },
      { name: "pr, pw", real: "0: fallback nodes count towards the quorum", classroom: "sloppy" },
      {
        name: "isolated node",
        real: "acts as the fallback for all other nodes and accepts every write",
        classroom: "the same",
      },
      {
        name: "clients",
        real: "behind a load balancer, such as HAProxy",
        classroom: "route: a proxy that checks every second and marks a node down after three failures",
      },
      {
        name: "allow_mult",
        real: "true for bucket types, false for the default bucket",
        classroom: "siblings",
      },
      {
        name: "ConflictResolver",
        real: "supplied by the application; the client library runs it on fetch, before storing",
        classroom: "for increment, add and remove: the union of sets, the larger of two counts",
      },
      { name: "dvv_enabled", real: "true: dotted version vectors", classroom: "the same" },
      {
        name: "small_vclock, big_vclock",
        real: "50: the oldest entries beyond that are pruned",
        classroom: "12 actor epochs per site",
      },
      { name: "siblings: warn, max", real: "25, 100", classroom: "5, 12" },
      { name: "notfound_ok", real: "true: “not found” counts as a response", classroom: "the same" },
      { name: "handoff", real: "held until the owner recovers", classroom: "hints kept for an hour" },
      { name: "read repair", real: "after responding", classroom: "async" },
      {
        name: "active anti-entropy",
        real: "on; hash trees are exchanged periodically",
        classroom: "every 1 s",
      },
      { name: "delete_mode", real: "3 000 ms", classroom: "tombstones for 3 s" },
    ],
    leavesOut: [
      "Riak forwards a put to one of the key's owners, which versions it. Here any site coordinates, and holds writes for keys it does not own until the owners have them.",
      "Riak starts a new actor epoch when a vnode writes a key that it does not hold. Here a site starts one after a restart, and a context is split wherever its reader has missed a write.",
      "Riak data types (maps, sets, counters, flags) are not modelled: a counter here is a single value, updated by read-modify-write.",
      "Vnodes are not modelled: each site has sixteen positions on the ring, and the whole site acts as a fallback.",
      "Strong consistency (riak_ensemble) and bitcask are not modelled.",
      "Riak reaps a tombstone only after all primaries have seen the delete. Here tombstones expire by time alone, so a site that is offline for longer resurrects the key.",
    ],
    sources: [
      {
        of: "Riak KV",
        version: "2.2.3",
        pages:
          "replication properties, eventual consistency, conflict resolution, object deletion, active anti-entropy",
      },
      { of: "DeCandia et al.", version: "2007", pages: "Dynamo: Amazon's Highly Available Key-value Store" },
    ],
    documented: independentSiteRuns(
      {
        text: "The isolated node acts as the fallback for every other node, and counts once for each towards the quorum.",
        sources: riakSource,
      },
      {
        world: "saved",
        text: "The surviving node acts as the fallback for all the others, and a load balancer routes clients to it.",
        sources: [
          ...riakSource,
          { of: "Riak KV", version: "2.2.3", pages: "load balancing and proxy configuration" },
        ],
      },
    ),
  },
];
