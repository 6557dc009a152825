/** Decides whether a run answers its act's question. */

import { measureTable } from "../../analysis/results/measures";
import { isDisruptive } from "../../cluster/faults/all";
import type { Cluster } from "../../protocol/cluster";
import type { Inconclusive } from "../../protocol/lab/inconclusive";
import type { MeasuredResult } from "../../protocol/lab/lesson";
import type { MeasureName, Measures } from "../../protocol/lab/measures";
import type { Judged } from "../../protocol/lab/poll";
import { known } from "../../protocol/lab/result/parts";
import type { ActVerdict } from "../../protocol/lab/result/verdict";
import { markedAnswerOf } from "./answers";
import { mergesScriptedWrites, mergesSides } from "./blockers";
import { failsPrimary } from "./by-hand";
import { hasPassed } from "./choice";
import { citiesIn, citiesMeantFor } from "./formation";
import { choseSameValue } from "./operator";
import type { Act, BreakVerb } from "./schema";
import type { ActRun } from "./state";

/** What the trace says about a run. */
type Observed = {
  readonly cluster: Cluster;
  readonly result: MeasuredResult;
  readonly measures: Measures;
  /** Some site has received writes from two sides of the partition. */
  readonly hasMerged: boolean;
  /** A site was away without being asked, or the lab server was down. */
  readonly hadAccident: boolean;
};

/**
 * The answer to announce as correct and the requirements that were met, or the reason why the run cannot tell. A verdict
 * needs an experiment that took place, and a measurement that bears out what the act expects.
 */
export function verdictOf(act: Act, run: ActRun, observed: Observed): ActVerdict {
  const { predict, choice } = act;
  if (predict === null && choice === undefined && run.refusal === undefined)
    return { truth: null, requirements: null, inconclusive: null };
  const truth = markedAnswerOf(act, observed.measures);
  const requirements = judgeRequirements(act, run, observed);
  const passed = hasPassed(requirements ?? []);
  const passes = run.option === undefined ? undefined : choice?.options[run.option]?.passes;
  // An option that fails may leave the prediction nothing to measure, and has failed all the same.
  const isUnmeasurable =
    predict !== null && observed.measures[predict.truth.metric] === null && passed === false;
  const asked = isUnmeasurable ? { ...act, predict: null } : act;
  const isBorneOut =
    (asked.predict === null || truth !== null) && (passes === undefined || passes === passed);
  const inconclusive =
    whyNoExperiment(asked, run, observed) ?? (isBorneOut ? null : whyUnexpected(act, run, observed));
  if (inconclusive === null) return { truth, requirements, inconclusive };
  return {
    truth: null,
    requirements: requirements?.map(({ value }) => ({ value, passed: null })) ?? null,
    inconclusive,
  };
}

function judgeRequirements(act: Act, run: ActRun, observed: Observed): Judged | null {
  if (act.choice === undefined) return null;
  const { measures, result } = observed;
  const isStillDown = result.outage?.isStillDown;
  const leastServed = known(result.readings)?.leastServed;
  return act.choice.requirements.map(({ metric, atLeast = -Infinity, atMost = Infinity }) => {
    // The latency of the acknowledged writes says nothing about a system that has stopped acknowledging.
    const value = metric === "writeP50Ms" && isStillDown ? null : measures[metric];
    if (value === null)
      return { value, passed: waitedMs(metric, act, run, observed) > atMost ? false : null };
    const passed = atLeast <= value && value <= atMost;
    if (metric === "servedShare" && leastServed) return { value, requests: leastServed, passed };
    return { value, passed: passed && isStillDown && measureTable[metric].growsWhileDown ? null : passed };
  });
}

/** A lower bound for a time that is unmeasured because the event that ends it never came. */
function waitedMs(metric: MeasureName, act: Act, run: ActRun, { measures, result }: Observed): number {
  if (run.step !== "explain" || result.waits.wasInterrupted || result.primaryChanges?.unplanned.length)
    return 0;
  const endMs = run.watched.toMs;
  const since = (isStart: (step: BreakVerb) => boolean) =>
    endMs - (run.steps[act.break.findIndex(isStart)]?.toMs ?? endMs);
  const downMs = measures.downMs ?? 0;
  if (metric === "failbackMs") return since((step) => step.do === "failback");
  if (metric === "lastClientMs" || metric === "writeP50Ms") return downMs;
  // A failover that a partition caused is untimed, but did happen.
  const hasFailedOver = measures.failovers !== 0 && !result.outage?.isStillDown;
  return metric === "failoverMs" && !hasFailedOver ? since(failsPrimary) || downMs : 0;
}

export function pendingFaultOf(act: Act, { done }: ActRun): BreakVerb | undefined {
  return act.break.slice(done).find((step) => isDisruptive(step.do));
}

function wasHurried({ step, deviations }: ActRun): boolean {
  return step !== "explain" || deviations.includes("hurried");
}

function whyNoExperiment(
  act: Act,
  run: ActRun,
  { cluster, result, measures, hasMerged, hadAccident }: Observed,
): Inconclusive | null {
  if (run.refusal !== undefined) return "refused";
  if (pendingFaultOf(act, run) !== undefined) return "cut-short";
  if (run.deviations.includes("missed-target") || result.writes.lostWithBots > 0) return "disturbed";
  if (result.recovery?.kind === "forced" && !act.break.some((step) => step.do === "recover"))
    return "disturbed";
  const { wasInterrupted } = result.waits;
  // Nobody knows how long an outage lasted while the lab server was not watching.
  if (wasInterrupted && act.figures?.some((name) => name === "downtime" || name === "last-client"))
    return "disturbed";
  if (choseSameValue(act, run)) return "same-value";
  if (act.heal && (mergesSides(act, cluster) || mergesScriptedWrites(act, cluster)) && !hasMerged)
    return run.step === "explain" ? "nothing-to-merge" : "cut-short";
  const metric = act.predict?.truth.metric;
  if (metric !== undefined && measures[metric] === null) {
    if (wasHurried(run)) return "cut-short";
    if (wasInterrupted) return "disturbed";
    if (metric === "failoverMs" || metric === "failbackMs") return "no-failover";
    // Background traffic is always sent, so it can be missing only because its sites were down.
    return act.traffic !== null && hadAccident ? "disturbed" : "no-requests";
  }
  const asked = act.break.find(failsPrimary);
  if (metric !== "failoverMs" || asked?.byHand === undefined || cluster.failover !== "lease") return null;
  const timedOut = result.failover?.trigger === "timeout";
  const isWrong = asked.do === "crash" ? asked.graceful === true && timedOut : !timedOut;
  return isWrong ? "wrong-fault" : null;
}

/** Only words the reason: an unexpected outcome marks nobody, whether or not anything is known to have caused it. */
function whyUnexpected(act: Act, run: ActRun, { hadAccident }: Observed): Inconclusive {
  if (wasHurried(run)) return "cut-short";
  if (citiesIn(run.formation) < citiesMeantFor(act)) return "too-few-cities";
  return hadAccident || run.deviations.includes("off-script") ? "disturbed" : "unexpected";
}
