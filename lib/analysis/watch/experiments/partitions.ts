/** The experiment of a healed partition. */

import { hasNoLog } from "../../../protocol/deciders";
import { generationIn } from "../../history/cluster/history";
import { type HealedPartition, sideOf } from "../../history/cluster/partitions";
import type { Candidate, Evidence, FoundExperiment, Span } from "./evidence";
import { drawFailover, isTakeover, lossesTo, measureFailover, type Takeover } from "./failovers";
import { describeFaults, type EndedFault } from "./faults";
import { findLossesDuring, isDuring, isUnfinished, measureExperiment } from "./measure";
import { findMerge } from "./merges";
import { measureSides } from "./sides";

/** `takeovers` are the failovers that it caused, and `faults` the others that its heal ended. */
export function findPartition(
  partition: HealedPartition,
  takeovers: readonly Takeover[],
  faults: readonly EndedFault[],
  evidence: Evidence,
): Candidate {
  const { history, mechanisms, nowMs } = evidence;
  const { sinceMs, healedMs, isInjected } = partition;
  const span: Span = { kind: "partition", fromMs: sinceMs, toMs: healedMs, isInjected };
  const isPending = isUnfinished(span, evidence);
  const dropped = lossesTo(takeovers, evidence);

  function derive(): FoundExperiment | null {
    if (isPending) return null;
    const { view } = generationIn(history);
    const merging = view && hasNoLog(view) ? findMerge(partition, evidence) : undefined;
    if (merging === null || !(isInjected || merging?.findings.merge)) return null;
    const lostMeanwhile = merging?.lost ?? findLossesDuring(span, evidence);
    const lost = [...new Set([...dropped.lost, ...lostMeanwhile])];
    const during = evidence.changes.filter(isTakeover).filter(({ promotedMs }) => isDuring(span, promotedMs));
    const crossing = during.find(({ from, to }) => sideOf(partition, from) !== sideOf(partition, to));
    const first = crossing ?? takeovers[0];
    const findings = {
      ...merging?.findings,
      lost,
      mayHaveSaved: dropped.mayHaveSaved,
      faults: describeFaults(faults, evidence),
      partition: measureSides(partition, { takeovers: during, lost }, evidence),
      ...(first && { failover: measureFailover(first, evidence) }),
    };
    return {
      figures: measureExperiment(span, findings, evidence),
      isSettling: merging?.isSettling === true,
      draw() {
        const { ofLoss, ofFailedElection } = mechanisms.explain(nowMs, null);
        const own = first ? drawFailover(first, evidence) : (merging?.draw() ?? ofFailedElection(span));
        const last = lost.at(-1);
        return own.length === 0 && last && !merging?.findings.merge?.votes ? ofLoss(last) : own;
      },
    };
  }

  const away = history.absences().filter(({ fromMs, toMs }) => toMs === null && fromMs <= healedMs);
  const awaited = [
    isPending,
    away.map(({ site }) => site),
    evidence.uploading(healedMs),
    [takeovers.length, faults.length, dropped.lost.length],
  ];
  const candidate = { ...span, awaited };
  return { ...candidate, derive };
}
