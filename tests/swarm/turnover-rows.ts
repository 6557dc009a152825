import { groundTruthProperties } from "../../lib/simulator/verify/ground-truth/judge";
import { guaranteeRows } from "./guarantees";
import type { GuaranteeRow } from "./row";
import { clusterOf } from "./turnover";

/** Failure timeouts in one run: enough for a failover, a return and a second failover. */
const timeoutsPerRun = 5;

/**
 * Every row of guarantees again, under turnover. The row's own guarantees still apply wherever they can (see
 * `isBinding`), except that `agreement` replaces `settles` and `convergence`.
 */
export const turnoverRows: readonly GuaranteeRow[] = guaranteeRows.map(({ name, swarm, holds }) => ({
  name: `${name}, turnover`,
  seeds: 4,
  swarm: {
    ...swarm,
    durationMs: Math.max(swarm.durationMs, timeoutsPerRun * clusterOf(swarm.cluster).detector.timeoutMs),
    turnover: name,
  },
  holds: [...groundTruthProperties, ...holds.filter((each) => each !== "settles" && each !== "convergence")],
  violable: [],
}));

/** The rows that a soak can play. */
export const soakRows: readonly GuaranteeRow[] = [...guaranteeRows, ...turnoverRows];
