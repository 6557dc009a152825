/** Finds the experiments of a lab without a lesson: its failovers and its merged partitions (H19). */

import { hasNoLog } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import { describeRecovery } from "../../../protocol/lab/recovery";
import { takeoverTimeline } from "../../diagrams/timelines/free-play";
import type { ExplainedChange } from "../../history/cluster/causes";
import { generationIn } from "../../history/cluster/history";
import { hasHealed } from "../../history/cluster/partitions";
import { isPromotionOf } from "../../history/cluster/primaries";
import { botLossesIn } from "../../history/writes/bot-disks";
import { reportedRecoveries } from "../../history/writes/recovery-losses";
import { mayHaveLostMore } from "../../history/writes/unseen-writes";
import { timeFailover } from "../../results/attribution";
import type { Candidate, Evidence, FoundExperiment } from "./evidence";
import { mergeExperimentOf } from "./merges";

/** In the order in which they ended. */
export function experimentsOf(evidence: Evidence): readonly Candidate[] {
  const { history, judge, changes, partitions } = evidence;
  const recoveries = reportedRecoveries(history, judge.lost());
  const failovers = changes
    .filter((change) => !recoveries.some(({ after }) => isPromotionOf(change, after)))
    .flatMap((change) => failoverOf(change, evidence) ?? [])
    .concat(recoveries.flatMap((each) => recoveryOf(each, evidence) ?? []))
    .map((found) => ({ ...found.figures, derive: () => found }));
  const { first, view } = generationIn(history);
  const healed =
    first && view && hasNoLog(view)
      ? partitions
          .all()
          .filter(hasHealed)
          .filter(({ sinceMs }) => sinceMs >= first.atMs)
      : [];
  const away = history.absences().filter(({ toMs }) => toMs === null);
  const merges = healed.map((each) => ({
    kind: "merge" as const,
    fromMs: each.sinceMs,
    toMs: each.healedMs,
    isInjected: each.isInjected,
    awaited: [
      away.filter(({ fromMs }) => fromMs <= each.healedMs).map(({ site }) => site),
      evidence.uploading(each.healedMs),
    ],
    derive: () => mergeExperimentOf(each, evidence),
  }));
  return [...failovers, ...merges]
    .filter(({ fromMs }) => fromMs >= judge.forgottenUntilMs())
    .sort((a, b) => a.toMs - b.toMs);
}

/** Leaves out the counts of later votes, which are no reason to draw and store a result again. */
export function essenceOf(figures: ExperimentFigures): string {
  const own =
    figures.kind === "failover"
      ? [
          figures.tookMs,
          figures.trigger,
          figures.isLowerBound,
          figures.recovery && describeRecovery(figures.recovery, String),
        ]
      : [
          figures.merges?.bySide.map(({ name, cast, kept }) => [name, cast, kept]),
          figures.merges?.before,
          figures.undelivered,
          figures.missing,
        ];
  return JSON.stringify([figures.fromMs, figures.toMs, figures.lostWrites, figures.lostWithBots, own]);
}

/** It has no diagram, since heartbeats and votes decided nothing. */
function recoveryOf(
  { recovery, atMs, before, after, lost }: ReturnType<typeof reportedRecoveries>[number],
  { history, uploading }: Evidence,
): FoundExperiment | null {
  if (before === undefined || after === undefined) return null;
  const [from, to] = [before.site as SiteId, after.site as SiteId];
  return {
    figures: {
      kind: "failover",
      from,
      to,
      fromMs: Math.min(atMs, after.atMs),
      toMs: after.atMs,
      tookMs: null,
      trigger: null,
      recovery,
      lostWrites: lost.length,
      ...botLossesIn(lost, history),
      isLowerBound: mayHaveLostMore({ from, decidedMs: atMs }, history, uploading(after.atMs)) || undefined,
    },
    draw: () => [],
  };
}

function failoverOf(change: ExplainedChange, evidence: Evidence): FoundExperiment | null {
  const { nameOf, history, judge, mechanisms, nowMs } = evidence;
  const { from, to, kind, epoch, promotedMs, failedMs, decidedMs, handover, verdict } = change;
  if (promotedMs === null || change.wasDrained || kind === "failback" || kind === "upgrade") return null;
  function triggerOf() {
    if (kind === "manual") return "operator";
    if (change.serverCause) return change.serverCause === "restart" ? "server-restart" : "lab-server";
    if (history.electionIn(epoch)) return "election";
    if (handover?.cause === "released") return "release";
    return verdict !== null || handover?.cause === "silent" ? "timeout" : null;
  }
  const lost = judge.lost().filter(({ droppedBy }) => isPromotionOf(change, droppedBy));
  return {
    figures: {
      kind: "failover",
      from,
      to,
      fromMs: failedMs ?? decidedMs,
      toMs: promotedMs,
      tookMs: timeFailover(change, [change])?.tookMs ?? null,
      trigger: triggerOf(),
      lostWrites: lost.length,
      ...botLossesIn(lost, history),
      isLowerBound: mayHaveLostMore(change, history, evidence.uploading(promotedMs)) || undefined,
    },
    draw() {
      const wasUnseen =
        !change.serverCause && history.reports.wasServerDown(failedMs ?? decidedMs, promotedMs);
      const own = mechanisms
        .explain(nowMs, null)
        .ofChange(change)
        .filter((each) => (each.kind === "logs" ? each.missed > 0 : each.kind === "raft" || !wasUnseen));
      // The first picture shows the interval in the headline, which Raft's logs do not.
      const timeline =
        own[0]?.kind === "raft" && !wasUnseen && takeoverTimeline({ history, endMs: nowMs, nameOf }, change);
      return timeline ? [timeline, ...own.filter(({ kind }) => kind !== "timeline")] : own;
    },
  };
}
