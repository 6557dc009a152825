import type { ClusterPatch, MergeRule } from "../protocol/cluster";
import type { Property } from "./invariants";
import {
  base,
  fewSeeds,
  keeperSeeds,
  machines,
  manySeeds,
  network,
  oneLog,
  type PromiseRow,
  steady,
  type Violable,
  whole,
} from "./invariants";
import { leaderPromises } from "./leader-promises";
import { shapeNames } from "./swarm/shapes";

/**
 * Guarantees of every merge rule. Strong convergence means that sites which have received the same writes always hold
 * the same data.
 */
const merging: readonly Property[] = [...whole, "none-erased", "strong-convergence", "no-thin-air"];
const guarantees = [
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
] as const;
const majority = (sites: number) => (sites >> 1) + 1;

/** Short timeouts, so that one run has several elections. */
const quick: ClusterPatch = { mode: "consensus", detector: { heartbeatMs: 200, timeoutMs: 800 } };

function manyWriters(merge: MergeRule, seeds: number, violable: readonly Violable[]): PromiseRow {
  const faults = [...network, ...machines];
  const cluster: ClusterPatch = { mode: "active-active", merge };
  return {
    ...{ name: `active-active ${merge}`, seeds },
    swarm: { ...base, work: "types", cluster, sites: [2, 4], faults },
    holds: merging,
    violable,
  };
}

/** The row for a merge rule that never drops a value no writer has read. It gives no session guarantees. */
function keepers(merge: MergeRule): PromiseRow {
  const row = manyWriters(merge, keeperSeeds, [
    { property: "linearizable", within: 30 },
    { property: "read-your-writes", within: 100 },
  ]);
  return { ...row, holds: [...merging, "none-silently-lost"] };
}

/** The table of guarantees that drives swarm and soak tests. Add a row for each new cluster type. */
export const promiseRows: readonly PromiseRow[] = [
  {
    name: "single",
    seeds: manySeeds,
    swarm: { ...base, cluster: { preset: "single" }, sites: [1, 1], faults: [...network, ...machines] },
    holds: [...oneLog, "no-acked-loss", "linearizable", ...guarantees],
    violable: [
      { property: "available", within: 50 },
      { property: "no-acked-loss", within: 50, faults: ["lost-disk"] },
      { property: "no-acked-loss", within: 200, cluster: { ack: "off" }, faults: ["crash", "slow-disk"] },
    ],
  },
  {
    name: "async",
    seeds: manySeeds,
    swarm: {
      ...{ ...base, cluster: { preset: "postgres-async" }, sites: [2, 5] },
      faults: [...network, ...machines, "promote"],
    },
    holds: oneLog,
    violable: [
      { property: "no-acked-loss", within: 100 },
      { property: "read-your-writes", within: 100 },
      { property: "monotonic-reads", within: 200 },
      { property: "linearizable", within: 50 },
      { property: "split-brain", within: 200, cluster: { fencing: [] }, faults: shapeNames },
    ],
  },
  {
    name: "async, primary reads, no failover",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, sites: [2, 5], faults: [...network, ...machines] },
      cluster: { preset: "postgres-async", readFrom: "primary", failover: "none" },
    },
    holds: [...oneLog, "no-acked-loss", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  },
  {
    name: "async, a core healed",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, cluster: { preset: "postgres-async" }, sites: [3, 5], core: majority },
      faults: [...network, ...machines],
    },
    // Writes that only sites outside the core held are lost, and those sites cannot report them.
    holds: oneLog.filter((property) => property !== "loss-is-told"),
    violable: [],
  },
  {
    name: "sync",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, cluster: { preset: "postgres-sync", readFrom: "primary" }, sites: [2, 5] },
      faults: [...network, ...machines, "promote"],
    },
    holds: [...oneLog, "no-acked-loss", "split-brain", "linearizable", ...guarantees],
    violable: [
      { property: "available", within: 50 },
      { property: "monotonic-reads", within: 300, cluster: { readFrom: "local" } },
    ],
  },
  {
    name: "consensus",
    seeds: manySeeds,
    swarm: { ...base, cluster: quick, sites: [3, 5], faults: [...network, ...machines] },
    holds: [...oneLog, "no-acked-loss", "linearizable"],
    violable: [
      { property: "available", within: 50 },
      { property: "linearizable", within: 50, cluster: { readFrom: "local" } },
      { property: "no-acked-loss", within: 100, faults: ["lost-disk", "crash", "slow-disk"] },
    ],
  },
  {
    name: "consensus with learners",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, sites: [4, 6], faults: [...network, ...machines] },
      cluster: { ...quick, raft: { voters: 3 } },
    },
    holds: [...oneLog, "no-acked-loss", "linearizable"],
    violable: [{ property: "linearizable", within: 50, cluster: { readFrom: "local" } }],
  },
  {
    name: "consensus, a core healed",
    seeds: fewSeeds,
    swarm: { ...base, cluster: quick, sites: [3, 5], core: majority, faults: [...network, ...machines] },
    holds: [...oneLog, "no-acked-loss", "linearizable"],
    violable: [],
  },
  ...leaderPromises,
  {
    name: "quorum R+W>N",
    seeds: fewSeeds,
    swarm: { ...base, cluster: { mode: "quorum" }, sites: [3, 5], faults: [...network, ...steady] },
    holds: [...merging, "regular"],
    violable: [
      { property: "available", within: 50 },
      // A failed write is seen by one read and missed by the next.
      { property: "linearizable", within: 300 },
      { property: "regular", within: 100, cluster: { quorum: { r: 1, w: 1 } } },
      { property: "regular", within: 300, cluster: { quorum: { sloppy: true } }, faults: shapeNames },
      { property: "regular", within: 100, faults: ["skew", "jump"] },
      { property: "none-silently-lost", within: 30 },
    ],
  },
  {
    name: "quorum R+W>N, every type",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, work: "types", sites: [2, 5], faults: [...network, ...machines] },
      cluster: { mode: "quorum", quorum: { sloppy: true }, repair: { readRepair: "async" } },
    },
    holds: [...whole, "none-erased"],
    // Two coordinators read the same count and both increment it, so one increment is lost.
    violable: [{ property: "lost-update", within: 50 }],
  },
  {
    name: "quorum by field",
    seeds: keeperSeeds,
    swarm: {
      ...{ ...base, work: "types", sites: [3, 5], faults: [...network, ...machines] },
      cluster: { mode: "quorum", lww: { unit: "field" } },
    },
    holds: [...whole, "none-erased"],
    violable: [],
  },
  {
    name: "quorum siblings",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, work: "types", sites: [3, 5], faults: [...network, ...machines] },
      cluster: { preset: "riak", quorum: { n: 3, r: 2, w: 2, sloppy: true } },
    },
    holds: [...whole, "none-erased"],
    violable: [
      { property: "linearizable", within: 30 },
      // The client's resolver keeps only the larger of two sibling counts.
      { property: "none-silently-lost", within: 30 },
    ],
  },
  manyWriters("lww", fewSeeds, [
    { property: "none-silently-lost", within: 30 },
    { property: "linearizable", within: 30 },
    { property: "lost-update", within: 50 },
    { property: "read-your-writes", within: 200, faults: ["jump", "skew"] },
  ]),
  manyWriters("lww-hlc", fewSeeds, [
    { property: "none-silently-lost", within: 30 },
    { property: "linearizable", within: 30 },
  ]),
  manyWriters("crdt", fewSeeds, [{ property: "linearizable", within: 30 }]),
  keepers("siblings"),
  keepers("siblings-vv"),
  keepers("app"),
  manyWriters("bounded", keeperSeeds, [{ property: "linearizable", within: 30 }]),
  manyWriters("revision-tree", fewSeeds, [{ property: "linearizable", within: 30 }]),
  {
    name: "active-active lww by field",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, work: "types", sites: [2, 4], faults: [...network, ...machines] },
      cluster: { preset: "active-directory" },
    },
    holds: [...whole, "none-erased"],
    violable: [{ property: "none-silently-lost", within: 30 }],
  },
  {
    name: "active-active deletions",
    seeds: keeperSeeds,
    swarm: {
      ...{ ...base, work: "deletions", sites: [2, 4], faults: [...network, ...machines, "lost-disk"] },
      cluster: {
        mode: "active-active",
        merge: "lww-hlc",
        repair: { tombstoneMs: "stable", antiEntropyMs: 500 },
      },
    },
    holds: [...whole, "strong-convergence", "none-resurrected"],
    violable: [
      {
        ...{ property: "none-resurrected", within: 200, faults: network },
        cluster: { repair: { tombstoneMs: 500, antiEntropyMs: 200 } },
      },
    ],
  },
  {
    name: "active-active certify",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, work: "types", sites: [3, 5], faults: [...network, ...machines] },
      cluster: { mode: "active-active", merge: "certify", detector: { heartbeatMs: 200, timeoutMs: 800 } },
    },
    holds: [...whole, "log-matching", "loss-is-told", "no-acked-loss"],
    violable: [
      { property: "available", within: 50 },
      // Other sites apply a committed write after a short lag.
      { property: "linearizable", within: 50 },
    ],
  },
  {
    name: "active-active with sessions",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, sites: [2, 4], faults: [...network, ...machines] },
      cluster: { mode: "active-active", merge: "lww-hlc", route: "round-robin", session: [...guarantees] },
    },
    holds: [...merging, ...guarantees],
    violable: [
      ...guarantees.map((property) => ({ property, within: 200, cluster: { session: [] } })),
      // When a sticky session's site fails, the next site may not have its writes.
      { property: "read-your-writes", within: 200, cluster: { session: ["sticky"] } },
      { property: "available", within: 50 },
    ],
  },
  {
    name: "active-active causal",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, sites: [2, 4], faults: [...network, ...machines] },
      cluster: { mode: "active-active", merge: "lww-hlc", causal: true, session: [...guarantees] },
    },
    holds: [...merging, "causal", "causal-convergence"],
    violable: [{ property: "causal", within: 200, cluster: { causal: false, session: [] } }],
  },
  {
    name: "quorum with sessions",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, sites: [3, 5], faults: [...network, ...steady] },
      cluster: {
        ...{ mode: "quorum", quorum: { r: 1, w: 1 }, route: "round-robin" },
        session: ["read-your-writes", "monotonic-reads"],
      },
    },
    holds: [...merging, "read-your-writes", "monotonic-reads"],
    violable: [
      { property: "read-your-writes", within: 200, cluster: { session: [] } },
      { property: "monotonic-reads", within: 200, cluster: { session: [] } },
    ],
  },
  {
    name: "active-active crdt, a core healed",
    seeds: fewSeeds,
    swarm: {
      ...{ ...base, work: "types", cluster: { mode: "active-active", merge: "crdt" }, sites: [3, 5] },
      ...{ faults: [...network, ...machines], core: majority },
    },
    holds: merging,
    violable: [],
  },
];
