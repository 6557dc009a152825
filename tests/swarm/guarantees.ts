import type { ClusterPatch, MergeRule } from "../../lib/protocol/cluster";
import type { Property } from "../../lib/simulator/verify/invariants";
import {
  baseSwarm,
  basicInvariants,
  fewestSeeds,
  fewSeeds,
  type GuaranteeRow,
  machineFaults,
  manySeeds,
  networkFaults,
  nonClockFaults,
  singleLogInvariants,
  type Violable,
} from "./row";
import { shapeNames } from "./shapes";
import { singleWriterGuarantees } from "./single-writer-guarantees";

/**
 * Guarantees of every merge rule. Strong convergence means that sites which have received the same writes always hold
 * the same data.
 */
const mergeGuarantees: readonly Property[] = [
  ...basicInvariants,
  "none-erased",
  "strong-convergence",
  "no-thin-air",
];
const sessionGuarantees = [
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
] as const;
const majority = (sites: number) => (sites >> 1) + 1;

/** Short timeouts, so that one run has several elections. */
const fastConsensus: ClusterPatch = { mode: "consensus", detector: { heartbeatMs: 200, timeoutMs: 800 } };

function activeActiveRow(merge: MergeRule, seeds: number, violable: readonly Violable[]): GuaranteeRow {
  const faults = [...networkFaults, ...machineFaults];
  const cluster: ClusterPatch = { mode: "active-active", merge };
  return {
    name: `active-active ${merge}`,
    seeds,
    swarm: { ...baseSwarm, work: "types", cluster, sites: [2, 4], faults },
    holds: mergeGuarantees,
    violable,
  };
}

/** The row for a merge rule that never drops a value no writer has read. It gives no session guarantees. */
function losslessMergeRow(merge: MergeRule): GuaranteeRow {
  const row = activeActiveRow(merge, fewestSeeds, [
    { property: "linearizable", within: 30 },
    { property: "read-your-writes", within: 100 },
  ]);
  return { ...row, holds: [...mergeGuarantees, "none-silently-lost"] };
}

/** The table of guarantees that drives swarm and soak tests. Add a row for each new cluster type. */
export const guaranteeRows: readonly GuaranteeRow[] = [
  {
    name: "single",
    seeds: manySeeds,
    swarm: {
      ...baseSwarm,
      cluster: { preset: "single" },
      sites: [1, 1],
      faults: [...networkFaults, ...machineFaults],
    },
    holds: [...singleLogInvariants, "no-acked-loss", "linearizable", ...sessionGuarantees],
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
      ...baseSwarm,
      cluster: { preset: "postgres-async" },
      sites: [2, 5],
      faults: [...networkFaults, ...machineFaults, "promote"],
    },
    holds: singleLogInvariants,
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
      ...baseSwarm,
      sites: [2, 5],
      faults: [...networkFaults, ...machineFaults],
      cluster: { preset: "postgres-async", readFrom: "primary", failover: "none" },
    },
    holds: [...singleLogInvariants, "no-acked-loss", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  },
  {
    name: "async, a core healed",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      cluster: { preset: "postgres-async" },
      sites: [3, 5],
      core: majority,
      faults: [...networkFaults, ...machineFaults],
    },
    // Writes that only sites outside the core held are lost, and those sites cannot report them.
    holds: singleLogInvariants.filter((property) => property !== "loss-is-told"),
    violable: [],
  },
  {
    name: "sync",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      cluster: { preset: "postgres-sync", readFrom: "primary" },
      sites: [2, 5],
      faults: [...networkFaults, ...machineFaults, "promote"],
    },
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable", ...sessionGuarantees],
    violable: [
      { property: "available", within: 50 },
      { property: "monotonic-reads", within: 300, cluster: { readFrom: "local" } },
    ],
  },
  {
    name: "consensus",
    seeds: manySeeds,
    swarm: {
      ...baseSwarm,
      cluster: fastConsensus,
      sites: [3, 5],
      faults: [...networkFaults, ...machineFaults],
    },
    holds: [...singleLogInvariants, "no-acked-loss", "linearizable"],
    violable: [
      { property: "available", within: 50 },
      { property: "linearizable", within: 50, cluster: { readFrom: "local" } },
    ],
  },
  {
    name: "consensus with learners",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      sites: [4, 6],
      faults: [...networkFaults, ...machineFaults],
      cluster: { ...fastConsensus, raft: { voters: 3 } },
    },
    holds: [...singleLogInvariants, "no-acked-loss", "linearizable"],
    violable: [{ property: "linearizable", within: 50, cluster: { readFrom: "local" } }],
  },
  {
    name: "consensus, a core healed",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      cluster: fastConsensus,
      sites: [3, 5],
      core: majority,
      faults: [...networkFaults, ...machineFaults],
    },
    holds: [...singleLogInvariants, "no-acked-loss", "linearizable"],
    violable: [],
  },
  ...singleWriterGuarantees,
  {
    name: "quorum R+W>N",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      cluster: { mode: "quorum" },
      sites: [3, 5],
      faults: [...networkFaults, ...nonClockFaults],
    },
    holds: [...mergeGuarantees, "regular"],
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
      ...baseSwarm,
      work: "types",
      sites: [2, 5],
      faults: [...networkFaults, ...machineFaults],
      cluster: { mode: "quorum", quorum: { sloppy: true }, repair: { readRepair: "async" } },
    },
    holds: [...basicInvariants, "none-erased"],
    // Two coordinators read the same count and both increment it, so one increment is lost.
    violable: [{ property: "lost-update", within: 50 }],
  },
  {
    name: "quorum by field",
    seeds: fewestSeeds,
    swarm: {
      ...baseSwarm,
      work: "types",
      sites: [3, 5],
      faults: [...networkFaults, ...machineFaults],
      cluster: { mode: "quorum", lww: { unit: "field" } },
    },
    holds: [...basicInvariants, "none-erased"],
    violable: [],
  },
  {
    name: "quorum siblings",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      work: "types",
      sites: [3, 5],
      faults: [...networkFaults, ...machineFaults],
      cluster: { preset: "riak", quorum: { n: 3, r: 2, w: 2, sloppy: true } },
    },
    holds: [...basicInvariants, "none-erased"],
    violable: [
      { property: "linearizable", within: 30 },
      // The client's resolver keeps only the larger of two sibling counts.
      { property: "none-silently-lost", within: 30 },
    ],
  },
  activeActiveRow("lww", fewSeeds, [
    { property: "none-silently-lost", within: 30 },
    { property: "linearizable", within: 30 },
    { property: "lost-update", within: 50 },
    { property: "read-your-writes", within: 200, faults: ["jump", "skew"] },
  ]),
  activeActiveRow("lww-hlc", fewSeeds, [
    { property: "none-silently-lost", within: 30 },
    { property: "linearizable", within: 30 },
  ]),
  activeActiveRow("crdt", fewSeeds, [{ property: "linearizable", within: 30 }]),
  losslessMergeRow("siblings"),
  losslessMergeRow("siblings-vv"),
  losslessMergeRow("app"),
  activeActiveRow("bounded", fewestSeeds, [{ property: "linearizable", within: 30 }]),
  activeActiveRow("revision-tree", fewSeeds, [{ property: "linearizable", within: 30 }]),
  {
    name: "active-active lww by field",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      work: "types",
      sites: [2, 4],
      faults: [...networkFaults, ...machineFaults],
      cluster: { preset: "active-directory" },
    },
    holds: [...basicInvariants, "none-erased"],
    violable: [{ property: "none-silently-lost", within: 30 }],
  },
  {
    name: "active-active deletions",
    seeds: fewestSeeds,
    swarm: {
      ...baseSwarm,
      work: "deletions",
      sites: [2, 4],
      faults: [...networkFaults, ...machineFaults, "lost-disk"],
      cluster: {
        mode: "active-active",
        merge: "lww-hlc",
        repair: { tombstoneMs: "stable", antiEntropyMs: 500 },
      },
    },
    holds: [...basicInvariants, "strong-convergence", "none-resurrected"],
    violable: [
      {
        property: "none-resurrected",
        within: 200,
        faults: networkFaults,
        cluster: { repair: { tombstoneMs: 500, antiEntropyMs: 200 } },
      },
    ],
  },
  {
    name: "active-active certify",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      work: "types",
      sites: [3, 5],
      faults: [...networkFaults, ...machineFaults],
      cluster: { mode: "active-active", merge: "certify", detector: { heartbeatMs: 200, timeoutMs: 800 } },
    },
    holds: [...basicInvariants, "log-matching", "loss-is-told", "no-acked-loss"],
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
      ...baseSwarm,
      sites: [2, 4],
      faults: [...networkFaults, ...machineFaults],
      cluster: {
        mode: "active-active",
        merge: "lww-hlc",
        route: "round-robin",
        session: [...sessionGuarantees],
      },
    },
    holds: [...mergeGuarantees, ...sessionGuarantees],
    violable: [
      ...sessionGuarantees.map((property) => ({ property, within: 200, cluster: { session: [] } })),
      // When a sticky session's site fails, the next site may not have its writes.
      { property: "read-your-writes", within: 200, cluster: { session: ["sticky"] } },
      { property: "available", within: 50 },
    ],
  },
  {
    name: "active-active causal",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      sites: [2, 4],
      faults: [...networkFaults, ...machineFaults],
      cluster: { mode: "active-active", merge: "lww-hlc", causal: true, session: [...sessionGuarantees] },
    },
    holds: [...mergeGuarantees, "causal", "causal-convergence"],
    violable: [{ property: "causal", within: 200, cluster: { causal: false, session: [] } }],
  },
  {
    name: "quorum with sessions",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      sites: [3, 5],
      faults: [...networkFaults, ...nonClockFaults],
      cluster: {
        mode: "quorum",
        quorum: { r: 1, w: 1 },
        route: "round-robin",
        session: ["read-your-writes", "monotonic-reads"],
      },
    },
    holds: [...mergeGuarantees, "read-your-writes", "monotonic-reads"],
    violable: [
      { property: "read-your-writes", within: 200, cluster: { session: [] } },
      { property: "monotonic-reads", within: 200, cluster: { session: [] } },
    ],
  },
  {
    name: "active-active crdt, a core healed",
    seeds: fewSeeds,
    swarm: {
      ...baseSwarm,
      work: "types",
      cluster: { mode: "active-active", merge: "crdt" },
      sites: [3, 5],
      faults: [...networkFaults, ...machineFaults],
      core: majority,
    },
    holds: mergeGuarantees,
    violable: [],
  },
];
