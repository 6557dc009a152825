/** Scales an act's capacity and load to the size of the class, or to a slow network. */

import type { Cluster } from "../../protocol/cluster";
import { citiesIn } from "./formation";
import { turnMsOf } from "./pace";
import { type Act, type ActCluster, maxTrafficPerSec } from "./schema";
import type { LessonCommand, LessonState } from "./state";
import { backgroundKeys, orderKeys } from "./task-actions";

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

/**
 * Requests a second for the class, and as many for the background, in a run that the teacher has limited to fewer
 * sites. Fewer sites alone do not relieve a primary, since the other cities go on writing as clients. An act that
 * sets its own budget or capacity is about its load, and keeps it.
 */
export function rateLimitOf(act: Act, { run, maxSites }: LessonState): number | undefined {
  if (run === null || act.writesPerSec !== undefined || run.formation.cluster.capacity) return undefined;
  // A limit of N sites also allows N requests a second.
  const limit = maxSites?.[run.index];
  return limit !== undefined && limit < citiesIn(run.formation) ? limit : undefined;
}

/** A fault lasts until everybody has had a turn, so a hall exceeds the rate limit rather than wait for longer. */
const maxLimitedTurnMs = 20_000;

/** The time between one seat's writes under the run's rate limit, if it has one. `seats` includes bots. */
export function limitedTurnMsOf(act: Act, state: LessonState, seats: number): number | undefined {
  const writesPerSec = rateLimitOf(act, state);
  if (state.run === null || writesPerSec === undefined) return undefined;
  const { mode } = state.run.formation.cluster;
  const turnMs = turnMsOf({ ...act, writesPerSec }, mode, seats);
  return turnMs && Math.max(Math.min(turnMs, maxLimitedTurnMs), turnMsOf(act, mode, seats) ?? 0);
}

/** The command that starts the act's background traffic, if it has any. */
export function trafficCommands(
  act: Act | undefined,
  { capacity }: Cluster,
  maxPerSec = maxTrafficPerSec,
): readonly Extract<LessonCommand, { do: "traffic" }>[] {
  const { ratePerSec: fixedRate, load = 0, readShare } = act?.traffic ?? {};
  const ratePerSec = Math.min(maxPerSec, fixedRate ?? load * (capacity?.opsPerSec ?? 0));
  if (ratePerSec === 0) return [];
  const mix = readShare !== undefined && { put: 100 * (1 - readShare), get: 100 * readShare };
  // Reads need keys that already exist. An act about load would fill its sites with a key for each write.
  const keys = readShare === 0 && fixedRate !== undefined ? orderKeys : backgroundKeys;
  return [{ do: "traffic", ratePerSec, keys, ...(mix && { mix }) }];
}
