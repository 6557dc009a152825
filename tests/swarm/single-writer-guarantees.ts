import {
  baseSwarm,
  fewSeeds,
  type GuaranteeRow,
  machineFaults,
  networkFaults,
  singleLogInvariants,
} from "./row";

/** Builds the row for a single-writer preset under network and machine faults. */
function presetRow(
  name: string,
  sites: readonly [number, number],
  { holds, violable }: Pick<GuaranteeRow, "holds" | "violable">,
): GuaranteeRow {
  const faults = [...networkFaults, ...machineFaults];
  return {
    name,
    swarm: { ...baseSwarm, cluster: { preset: name }, sites, faults },
    seeds: fewSeeds,
    holds,
    violable,
  };
}

/** Guarantees and expected violations of each single-writer preset. */
export const singleWriterGuarantees: readonly GuaranteeRow[] = [
  presetRow("postgres-quorum-commit", [4, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain"],
    violable: [
      { property: "available", within: 50 },
      { property: "monotonic-reads", within: 100 },
    ],
  }),
  presetRow("mysql-semisync", [3, 4], {
    holds: ["accounted", "one-acknowledging-primary", "election-safety", "log-matching", "loss-is-told"],
    violable: [
      // Semi-sync silently falls back to async, and a diverged replica cannot rejoin.
      { property: "no-acked-loss", within: 200 },
      { property: "convergence", within: 200 },
    ],
  }),
  presetRow("redis-sentinel", [3, 5], {
    holds: ["accounted", "one-acknowledging-primary", "election-safety", "log-matching", "loss-is-told"],
    violable: [
      { property: "no-acked-loss", within: 200 },
      { property: "split-brain", within: 200 },
    ],
  }),
  presetRow("redis-cluster", [3, 5], {
    holds: ["accounted", "one-acknowledging-primary", "election-safety", "log-matching", "loss-is-told"],
    violable: [{ property: "no-acked-loss", within: 200 }],
  }),
  presetRow("rds-multi-az", [2, 2], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("rds-multi-az-cluster", [3, 3], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain"],
    violable: [{ property: "read-your-writes", within: 100 }],
  }),
  presetRow("oracle-data-guard", [2, 3], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("sql-server-always-on", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("kafka", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("keepalived-pair", [2, 2], {
    holds: ["accounted", "settles", "convergence"],
    violable: [
      // There is no quorum, so both sides of a partition can claim the virtual IP in the same epoch.
      { property: "election-safety", within: 200 },
      { property: "log-matching", within: 200 },
      { property: "split-brain", within: 200 },
      { property: "no-acked-loss", within: 200 },
    ],
  }),
  presetRow("etcd-raft", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("cockroachdb", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("zookeeper", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "read-your-writes", "monotonic-reads"],
    violable: [{ property: "linearizable", within: 100 }],
  }),
  presetRow("consul", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain"],
    violable: [{ property: "monotonic-reads", within: 200 }],
  }),
  presetRow("mongodb-replica-set", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain", "linearizable"],
    violable: [{ property: "available", within: 50 }],
  }),
  presetRow("mysql-group-replication", [3, 5], {
    holds: [...singleLogInvariants, "no-acked-loss", "split-brain"],
    violable: [{ property: "read-your-writes", within: 100 }],
  }),
];
