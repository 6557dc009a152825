/** Finds the experiments outside an act: one for each fault that has ended (H19). */

import { canonicalJson } from "../../../kernel/json";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import { generationIn } from "../../history/cluster/history";
import { hasHealed, type Partition } from "../../history/cluster/partitions";
import { isPromotionOf } from "../../history/cluster/primaries";
import type { Interval } from "../../history/interval";
import { reportedRecoveries } from "../../history/writes/recovery-losses";
import { type Candidate, type Evidence, endTogether, overlap } from "./evidence";
import { findFailover, findRecovery, isTakeover, spanOfTakeover, type Takeover } from "./failovers";
import {
  describeFaults,
  type EndedFault,
  findEndedFaults,
  findRepair,
  groupByRepair,
  isWorthReporting,
} from "./faults";
import { findJointFault, reachOf } from "./joint-faults";
import { isDuring, outagesDuring, periodOf } from "./measure";
import { findPartition } from "./partitions";

/** In the order in which they ended. */
export function findExperiments(evidence: Evidence, forgottenUntilMs: number): readonly Candidate[] {
  const { history, judge, changes } = evidence;
  const recoveries = reportedRecoveries(history, judge.lost);
  const takeovers = changes
    .filter(isTakeover)
    .filter((change) => !recoveries.some(({ after }) => isPromotionOf(change, after)));
  const partitions = evidence.partitions.all();
  const ownTakeovers = takeovers.filter(
    (change) => !partitions.some((each) => isCausedBySplit(each, change)),
  );
  const generationMs = generationIn(history).first?.atMs ?? Infinity;
  const healed = partitions
    .filter(hasHealed)
    .filter(
      (each) =>
        each.sinceMs >= generationMs && !ownTakeovers.some((change) => cutsOffOnlyPrimary(each, change)),
    );

  /** From a fault until writes resumed. */
  function extendToRecovery(each: EndedFault): Interval {
    const outageEnds = outagesDuring(each, evidence).map(({ firstOkMs }) => firstOkMs ?? Infinity);
    return { fromMs: each.fromMs, toMs: Math.max(each.toMs, ...outageEnds) };
  }
  const reported = findEndedFaults(evidence).filter(
    (each) =>
      !(each.isCut && partitions.some((partition) => isDuring(periodOf(partition), each.fromMs))) &&
      isWorthReporting(each, evidence) &&
      !takeovers.some(({ cause }) => cause === each.fault) &&
      !recoveries.some(({ atMs }) => isDuring(extendToRecovery(each), atMs)),
  );
  const recoveredMs = new Map(reported.map((each) => [each, extendToRecovery(each).toMs]));
  const heldUpPromotion = (each: EndedFault, { promotedMs }: Takeover) =>
    promotedMs >= each.toMs && promotedMs <= (recoveredMs.get(each) ?? each.toMs);
  const faults = reported.filter((each) => !ownTakeovers.some((change) => heldUpPromotion(each, change)));
  const endedWith = (partition: Partition) =>
    faults.filter((each) => each.fromMs >= partition.sinceMs && endTogether(each, periodOf(partition)));
  const injected = healed.filter(({ isInjected }) => isInjected);
  const ownFaults = faults.filter(
    (each) => !injected.some((partition) => endedWith(partition).includes(each)),
  );

  const isRemembered = ({ fromMs, toMs }: Interval) =>
    fromMs >= forgottenUntilMs && toMs >= evidence.partitions.forgottenUntilMs();
  // A failover is measured at every poll, so the forgotten ones are left out first.
  const failovers = ownTakeovers
    .filter((change) => isRemembered(spanOfTakeover(change)))
    .map((change) => {
      const delays = reported.filter((each) => heldUpPromotion(each, change));
      return findFailover(change, { faults: describeFaults(delays, evidence), partitions }, evidence);
    });
  const single = [
    ...failovers,
    ...recoveries.flatMap((each) => findRecovery(each, evidence) ?? []),
    ...groupByRepair(ownFaults).map((group) => findRepair(group, evidence)),
    ...healed.map((each) => {
      const within = takeovers.filter((change) => isCausedBySplit(each, change));
      return findPartition(each, within, each.isInjected ? endedWith(each) : [], evidence);
    }),
  ];
  const joints = history.jointFaults.all();
  const reaches = joints.map((joint) => reachOf(joint, evidence));
  return [
    ...single.filter((each) => !reaches.some((reach) => overlap(each, reach))),
    ...joints.flatMap(
      (joint) => findJointFault(joint, { takeovers, faults: reported, healed }, evidence) ?? [],
    ),
  ]
    .filter(isRemembered)
    .sort((a, b) => a.toMs - b.toMs);
}

/** A failover that a split caused is told when the split ends, so that it does not hide the sides meanwhile. */
function isCausedBySplit(partition: Partition, { failedMs, cause, decidedMs }: Takeover): boolean {
  const isSplit = partition.separations.some(({ kind }) => kind === "group");
  const atMs = cause?.cause === "planned" ? cause.atMs : decidedMs;
  return isSplit && failedMs === null && isDuring(periodOf(partition), atMs);
}

/** Cutting off only the primary is one way to make it fail, so the failover is the result. */
function cutsOffOnlyPrimary(partition: Partition, { from, failedMs, decidedMs }: Takeover): boolean {
  const isAlone = partition.sides.some(({ sites }) => sites.length === 1 && sites[0] === from);
  return isAlone && partition.sides.length === 2 && isDuring(periodOf(partition), failedMs ?? decidedMs);
}

/** Leaves out the counts of other votes, which are no reason to draw and store a result again. */
export function essenceOf({ kind, fromMs, faults, unit, result }: ExperimentFigures): string {
  const { merge, ...parts } = result;
  const sides = merge?.votes?.bySide.map(({ name, cast, kept }) => [name, cast, kept]);
  return canonicalJson({ kind, fromMs, faults, unit, parts, sides, before: merge?.votes?.before });
}
