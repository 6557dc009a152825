/** Notices that an experiment is about to fail, while the class can still save it. */

import type { Cluster } from "../../protocol/cluster";
import { isCertified } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { Blocker } from "../../protocol/lab/lesson";
import type { Progress } from "./events";
import { sitesNeededFor } from "./formation";
import type { Act } from "./schema";
import type { PlayingRun } from "./state";

/** How long an injected heal is put off for a side that has not written. */
export const writesGraceMs = 15_000;
/** How long the sides get to write before anybody is reminded. */
const remindAfterMs = 8_000;

/** True if the act is about merging what students write on different sides of a partition. */
export function mergesSides({ task, result, break: steps }: Act, cluster: Cluster): boolean {
  const partitions = steps.some((step) => step.do === "partition" || step.do === "isolate");
  return (
    result === "merge" && task.do !== "none" && task.by === "site" && isMultiWriter(cluster) && partitions
  );
}

/** True if the act is about merging what its own script writes on both sides of a partition. */
export function mergesScriptedWrites({ result, break: steps }: Act, cluster: Cluster): boolean {
  const writers = new Set<string>();
  let isPartitioned = false;
  for (const step of steps) {
    if (step.do === "partition" || step.do === "heal") isPartitioned = step.do === "partition";
    if (isPartitioned && step.do === "op" && step.op.f !== "get") writers.add(step.site);
  }
  return result === "merge" && isMultiWriter(cluster) && writers.has("$few") && writers.has("$many");
}

export function isMultiWriter(cluster: Cluster): boolean {
  return cluster.mode === "active-active" && !isCertified(cluster);
}

export function blockerOf(
  act: Act,
  run: PlayingRun,
  atMs: number,
  { phones, failed }: Progress,
): PlayingRun["blockedBy"] {
  if (phones === undefined || failed === undefined) return null;
  if (phones.isBlackedOut) return "blackout";
  if (!run.isPlayed) {
    if (run.hasLeaderFailed) return null;
    const isReady = run.readiness === "ready";
    const awake = isReady ? phones.awake.length : run.sites.length - failed.unreachable.length;
    if (awake < run.sites.length && awake < (sitesNeededFor(act) ?? 0)) return "too-few-awake";
    return isReady && !phones.isPrimaryAwake ? "primary-asleep" : null;
  }
  const isHealNext = (act.break[run.done]?.do ?? "heal") === "heal";
  if (!phones.needsWrites || !isHealNext) return null;
  // What an offline phone has written is unknown until it reconnects.
  const isBack = (site: SiteId) => !failed.unreachable.includes(site);
  // With no side left online, the first phone to return is bound to be the only known writer.
  const wereAllSent = act.break.some((step) => step.do === "isolate" && step.site === "$all");
  const isKnown =
    failed.isolated.every(isBack) || failed.isolated.filter(isBack).length > (wereAllSent ? 1 : 0);
  const isLate = run.manualStep !== null || atMs - run.lastMs >= remindAfterMs;
  return isKnown && isLate ? "needs-writes" : null;
}

const texts: Readonly<Record<Blocker, { readonly status: string; readonly say: string }>> = {
  "too-few-awake": {
    status: "Waiting for more sites to connect.",
    say: "Too few sites are running for this act. Unlock your phone, and keep the page open.",
  },
  "primary-asleep": {
    status: "Waiting for a working primary.",
    say: "We have lost the primary too early. Unlock your phone, and keep the page open.",
  },
  "needs-writes": {
    status: "Waiting for writes on both sides of the partition.",
    say: "There is nothing to merge yet. Everybody, on every side, use your phone now.",
  },
};

/** `status` is for every page, and `say` is the teacher's line. */
export function describeBlocker(blocker: Blocker): (typeof texts)[Blocker] {
  return texts[blocker];
}

/** Nobody is told to vote while a button may be closed, and a blackout asks nothing of the class. */
export function shownBlocker({ blockedBy, voting }: PlayingRun): Blocker | null {
  if (blockedBy === "blackout") return null;
  return voting.is === "waiting" || voting.is === "extended" ? blockedBy : null;
}
