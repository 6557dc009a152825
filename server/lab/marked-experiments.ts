/** Pairs each prediction with the experiment that answers it. */

import type { Experiment } from "../../lib/protocol/lab/experiment";
import { markPrediction } from "../../lib/teaching/lesson/mark-prediction";
import { predictionQuestions } from "../../lib/teaching/lesson/prediction-questions";
import type { Prediction } from "./prediction-log";
import type { LabState } from "./state";

/** A phone that locked, or the lab server's own outage, is not the fault that the class was asked about. */
function isAccident({ kind, isInjected, result }: Experiment): boolean {
  const trigger = result.failover?.trigger;
  return (kind === "merge" && !isInjected) || trigger === "server-restart" || trigger === "lab-server";
}

/** The first result of a fault that followed the question. That fault may have joined one that was already in place. */
export function resultFor(lab: LabState, prediction: Prediction): Experiment | undefined {
  const { pod, askedMs, closedMs, abandonedMs } = prediction;
  if (abandonedMs !== undefined) return undefined;
  return lab.experiments.find(
    (each) =>
      each.pod === pod &&
      !isAccident(each) &&
      (each.fromMs >= askedMs || each.result.untilMs >= (closedMs ?? Infinity)),
  );
}

export function countAnswers({ topic, answers }: Prediction): number[] {
  const given = Object.values(answers);
  return predictionQuestions[topic].answers.map((_, i) => given.filter((index) => index === i).length);
}

export function questionOf(prediction: Prediction) {
  const { poll, topic } = prediction;
  return { poll, ...predictionQuestions[topic], counts: countAnswers(prediction) };
}

/** The lab's experiments as every page and report gets them. */
export function markedExperiments(lab: LabState): Experiment[] {
  const asked = new Map(lab.predictions.map((each) => [resultFor(lab, each), each]));
  return lab.experiments.map((experiment) => {
    const prediction = asked.get(experiment);
    if (prediction === undefined) return experiment;
    const mark = markPrediction(prediction.topic, experiment);
    return { ...experiment, prediction: { ...questionOf(prediction), ...mark } };
  });
}
