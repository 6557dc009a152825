/** Makes an act's result, whether the run is live, rehearsed or completed by a late trace. */

import { illustrate } from "../../analysis/diagrams/mechanisms/pictures";
import { lostByOperatorAt } from "../../analysis/results/act-metrics";
import { classResultOf } from "../../analysis/results/class-result";
import { measuresOf } from "../../analysis/results/measures";
import { mergedSentenceOf, type StoredSentence } from "../../analysis/results/sentence";
import type { WatchedAct } from "../../analysis/watch/pod-watch";
import { resolveCluster } from "../../cluster/presets/cluster";
import { canonicalJson } from "../../kernel/json";
import type { Cluster } from "../../protocol/cluster";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { ActResult, MeasuredResult } from "../../protocol/lab/lesson";
import type { ActNotes } from "../../protocol/lab/result/verdict";
import { withOption } from "./choice";
import { pictureOf } from "./defaults";
import { offeredInsertions } from "./edits";
import { describeAsClause } from "./labels";
import { labDecisionsIn } from "./operator";
import type { Act } from "./schema";
import type { ActRun } from "./state";
import { taskOf } from "./submissions";
import { chosenSystem } from "./system-label";
import { pendingFaultOf, verdictOf } from "./verdict";

type Evidence = {
  readonly metrics: WatchedAct;
  /** The pod's settings when the run ended. */
  readonly cluster: Cluster;
  /** The sites whose trace has not arrived. */
  readonly missing?: readonly SiteId[];
  /** The sites whose trace has arrived since the class saw the run's result. */
  readonly returned?: readonly SiteId[];
  /** What the sites made of the key that the class's own function merges. */
  readonly merged?: ActResult["merged"];
  /** What the sites made of the sentence of an `edit` task. */
  readonly sentence?: StoredSentence | undefined;
};

/** A cold standby receives the log only at each archive interval. */
const notArchived = "They were saved after the last log archive";

export function resultOf(written: Act, run: ActRun, evidence: Evidence): ActResult {
  const act = withOption(written, run.option);
  const { metrics, cluster, missing = [], returned = [], merged = run.result?.merged } = evidence;
  const shown = returned.length > 0 ? run.result : null;
  const measured = shown === null ? metrics.result : withTimesOf(shown, metrics.result);
  const switched = switchedClusterOf(run, cluster);
  const isOwn = switched === null || isScriptedCluster(act, run, switched);
  const original = taskOf(act).sentence;
  const sentence =
    evidence.sentence && original !== undefined
      ? mergedSentenceOf(evidence.sentence, original, offeredInsertions(taskOf(act)), metrics.evidence())
      : run.result?.sentence;
  const decidedByLab = labDecisionsIn(run);
  const pending = run.step === "explain" && pendingFaultOf(act, run);
  const skipped = pending && describeAsClause(pending);
  const { primaryChanges, writes, waits } = measured;
  const result: ActResult = {
    ...measured,
    missing: [...missing],
    ...(primaryChanges &&
      decidedByLab.includes("promote") && { primaryChanges: { ...primaryChanges, operatorMs: null } }),
    ...(merged && { merged }),
    ...(sentence && { sentence }),
    // An act's expectations apply only to the system that it was written for.
    verdict: verdictOf(isOwn ? act : { ...act, expect: [] }, isOwn ? run : { ...run, option: undefined }, {
      ...metrics,
      result: measured,
      measures: measuresOf(measured),
      cluster,
    }),
    notes: {
      mechanism: null,
      system: isOwn ? null : chosenSystem(switched),
      shortfall: shortfallOf(act, run, cluster),
      skippedFault: skipped ? `${skipped.subject} ${skipped.predicate}` : null,
      refusal: run.refusal ?? null,
      decidedByLab,
      returned: shown ? [...returned] : [],
    },
  };
  const counted = classResultOf({ result, does: act.task.do, asks: act.predict?.truth.metric ?? null });
  // The act's own picture may not exist in another kind of system.
  const isSameKind =
    cluster.mode === run.formation.cluster.mode && cluster.merge === run.formation.cluster.merge;
  const picture = pictureOf(
    isSameKind || act.picture === null ? act : { ...act, picture: undefined },
    cluster,
  );
  const { mechanism, latencies, values } = illustrate(picture, metrics.evidence(), counted, cluster);
  const cause = writes.cause !== null && cluster.standby === "cold" ? notArchived : writes.cause;
  return {
    ...result,
    writes: { ...writes, cause: betterChoiceOf(run, metrics, counted.writes.lost) ?? cause },
    waits: { ...waits, latencies },
    ...(values.length > 0 && { values }),
    notes: { ...result.notes, mechanism },
  };
}

/** Blames the operator's choice only for the lost writes that the trace shows on the replica that was passed over. */
function betterChoiceOf({ steps }: ActRun, metrics: WatchedAct, lostWrites: number): string | null {
  const best = steps.findLast((step) => step.do === "promote")?.decision?.behind;
  if (best === undefined) return null;
  const held = lostByOperatorAt(best.site, metrics.evidence());
  if (held === 0) return null;
  const all = held === 1 ? "it" : "them";
  return `Promoting ${cityOf(best.site)} would have kept ${held < lostWrites ? `${held} of them` : all}`;
}

/** Quorum sizes follow the class, so in a small one they differ from those in the question. */
function shortfallOf({ cities = 0 }: Act, { formation }: ActRun, { mode }: Cluster): ActNotes["shortfall"] {
  const sites = formation.sites.length;
  const hasQuorums = mode === "quorum" || mode === "consensus";
  return hasQuorums && sites < cities ? { sites, planned: cities } : null;
}

/** A site's return completes the counts. The outage and the failover stay as the class saw them. */
function withTimesOf({ outage, failover, waits }: ActResult, measured: MeasuredResult): MeasuredResult {
  const { outage: _, ...counted } = measured;
  return {
    ...counted,
    ...(outage && { outage }),
    ...(failover && { failover }),
    waits: { ...counted.waits, worstMs: waits.worstMs, customersWaitMs: waits.customersWaitMs },
  };
}

/** The system that the teacher chose in place of the act's, if any. */
export function switchedClusterOf({ isSwitched, formation }: ActRun, cluster: Cluster): Cluster | null {
  return isSwitched || canonicalJson(cluster) !== canonicalJson(formation.cluster) ? cluster : null;
}

/** Whether the act's own `configure` steps, and not the teacher, made the cluster what it is. */
function isScriptedCluster(act: Act, { isSwitched, formation, done }: ActRun, cluster: Cluster): boolean {
  const scripted = act.break.slice(0, done).reduce((base, step) => {
    const next = step.do === "configure" ? resolveCluster(step.cluster, base) : null;
    return next?.ok ? next.value : base;
  }, formation.cluster);
  return !isSwitched && canonicalJson(cluster) === canonicalJson(scripted);
}

/** The end of the period that a run's result covers, on its pod's clock. Infinity while the experiment goes on. */
export function watchedUntilMs(run: ActRun | null | undefined): number {
  return run?.step === "explain" ? run.watched.toMs - run.startedAtMs : Number.POSITIVE_INFINITY;
}

/** The result that only a missing site's return may change. One that was taken in mid-run is replaced at the end. */
export function standingResultOf(run: ActRun): ActResult | null {
  const endMs = watchedUntilMs(run);
  return run.step === "explain" && (run.result?.untilMs ?? endMs) === endMs ? run.result : null;
}
