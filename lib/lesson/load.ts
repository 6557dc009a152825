/** Scales an act's capacity and background traffic to the size of the class. */

import type { Cluster } from "../protocol/cluster";
import { type Act, type ActCluster, maxTrafficPerSec } from "./schema";
import type { LessonCommand } from "./state";
import { backgroundKeys } from "./task-actions";

/** The cluster's own `opsPerSec` is the minimum, so that a request in a tiny class still finishes before it times out. */
export function scaleCapacity(
  cluster: ActCluster,
  perStudent: number | undefined,
  students: number,
): ActCluster {
  const { capacity } = cluster;
  if (perStudent === undefined || !capacity?.opsPerSec) return cluster;
  const opsPerSec = Math.max(capacity.opsPerSec, Math.round(perStudent * students));
  return { ...cluster, capacity: { ...capacity, opsPerSec } };
}

/** The command that starts the act's background traffic, if it has any. */
export function trafficCommands(act: Act | undefined, { capacity }: Cluster): readonly LessonCommand[] {
  const { ratePerSec: fixedRate, load = 0, readShare } = act?.traffic ?? {};
  const ratePerSec = fixedRate ?? Math.min(maxTrafficPerSec, load * (capacity?.opsPerSec ?? 0));
  if (ratePerSec === 0) return [];
  const mix = readShare !== undefined && { put: 100 * (1 - readShare), get: 100 * readShare };
  return [{ do: "traffic", ratePerSec, keys: backgroundKeys, ...(mix && { mix }) }];
}
