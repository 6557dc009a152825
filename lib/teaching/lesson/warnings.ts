/** What cannot work in a valid lesson. These are not errors, because the rest of it can still be taught. */

import { measureTable } from "../../analysis/results/measures";
import { whyNoEffect } from "../../cluster/faults/no-effect";
import { resolveCluster } from "../../cluster/presets/cluster";
import type { Problem } from "../../cluster/presets/problem";
import { must } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import type { MeasureName, Measures } from "../../protocol/lab/measures";
import type { Judged } from "../../protocol/lab/poll";
import { whyAlwaysRefused } from "../../protocol/refusals";
import { correctAnswerOf } from "./answers";
import { hasPassed, withOption } from "./choice";
import { citiesWantedFor } from "./formation";
import type { Act, BreakVerb, Lesson } from "./schema";
import { resolveSizes } from "./sizes";
import { unknownCities } from "./unknown-cities";

export type SimulatedRun = {
  readonly measures: Measures;
  readonly hasPicture: boolean;
  /** For a choice: the option that ran, and the verdicts that the class would see. */
  readonly attempt?: { readonly option: number; readonly requirements: Judged };
};
type Warnings = Generator<readonly [field: string, text: string]>;

/** An act's warnings, for the editor and the command line. `runs` covers every option, or is empty. */
export function warningsOf({ acts }: Lesson, index: number, runs: readonly SimulatedRun[]): Problem[] {
  const act = must(acts[index], "an act of this lesson");
  const found = [...inFile(act, acts.slice(0, index)), ...(runs.length > 0 ? inRuns(act, runs) : [])];
  return found.map(([field, expected]) => ({ path: `$.acts[${index}].${field}`, expected }));
}

function* inFile(act: Act, earlier: readonly Act[]): Warnings {
  const { break: steps, choice, predict, compareWith } = act;
  const clusters = clustersOf(act);
  for (const [i, step] of steps.entries()) {
    for (const text of unknownCities(step)) yield [`break[${i}]`, text];
    const ineffective = whyIneffective(step, clusters);
    if (ineffective !== undefined) yield [`break[${i}]`, ineffective];
    const isReconfigured = steps.slice(0, i).some((each) => each.do === "configure");
    const refusal = clusters.map((cluster) => whyAlwaysRefused(step.do, cluster)).find(Boolean);
    if (refusal && !isReconfigured) yield [`break[${i}]`, refusal];
    if (choice && step.when && i > 0)
      yield [`break[${i}]`, `Step ${i + 1} will not wait for writes: every option must face the same fault.`];
  }
  for (const [i, { metric, atLeast = 0, atMost = 0 }] of choice?.requirements.entries() ?? [])
    yield* percentages(`choice.requirements[${i}]`, metric, [atLeast, atMost]);
  // The last bound only has to be large enough.
  if (predict) yield* percentages("predict.truth", predict.truth.metric, predict.truth.upTo.slice(0, -1));
  // The simulated class may have clients that a smaller class lacks.
  const isAboutClients = [predict?.truth, ...(choice?.requirements ?? [])].some(
    (each) => each?.metric === "customersWaitMs",
  );
  if (isAboutClients && act.task.by !== "route" && !act.traffic)
    yield [
      "task",
      "Without routed clients or background traffic, a small class has no client whose wait is measured.",
    ];
  for (const figure of act.figures ?? [])
    if (
      ["peak-load", "rejected-requests", "lag"].includes(figure) &&
      !clusters.some(({ capacity }) => capacity)
    )
      yield ["figures", `The figure "${figure}" needs cluster.capacity.`];
  if (compareWith !== undefined && !earlier.some(({ id }) => id === compareWith))
    yield ["compareWith", `No earlier act has the id "${compareWith}", so nothing is compared.`];
}

/** The act's cluster, or that of each option. */
function clustersOf(act: Act): readonly Cluster[] {
  return (act.choice?.options.map((_, option) => withOption(act, option)) ?? [act]).flatMap((each) => {
    const cluster = resolveCluster(resolveSizes(each.cluster, citiesWantedFor(each)));
    return cluster.ok ? cluster.value : [];
  });
}

/** A slow disk and clock drift may matter anywhere, and a choice may well offer one system that is immune. */
function whyIneffective(step: BreakVerb, clusters: readonly Cluster[]): string | undefined {
  if (step.do === "disk" || (step.do === "clock" && step.driftPpm)) return undefined;
  const reasons = clusters.map((cluster) => whyNoEffect(step.do, cluster));
  return reasons.includes(undefined) ? undefined : reasons[0];
}

function* percentages(field: string, metric: MeasureName, bounds: readonly number[]): Warnings {
  const bound = bounds.find((each) => each > 1);
  if (bound && measureTable[metric].unit === "share")
    yield [field, `${metric} runs from 0 to 1 (100%), so it never reaches ${bound}.`];
}

function* inRuns({ picture, predict, choice }: Act, runs: readonly SimulatedRun[]): Warnings {
  if (picture && !runs.some(({ hasPicture }) => hasPicture))
    yield ["picture", `The simulation gave the diagram "${picture}" nothing to show, so it is left out.`];
  if (predict && runs.every(({ measures }) => correctAnswerOf(predict, measures) === null)) {
    const why = whyUnmeasured(predict.truth.metric, runs) ?? "Raise the last answer’s bound.";
    yield ["predict.truth", `No answer was right in the simulation. ${why}`];
  }
  if (choice === undefined) return;
  for (const [option, { label, passes }] of choice.options.entries()) {
    const own = runs.filter(({ attempt }) => attempt?.option === option);
    if (
      passes !== undefined &&
      own.some(({ attempt }) => attempt && hasPassed(attempt.requirements) === !passes)
    )
      yield [`choice.options[${option}]`, `"${label}" has passes: ${passes}, but the simulation disagrees.`];
    for (const [i, { text, metric }] of choice.requirements.entries()) {
      if (own.some(({ attempt }) => attempt?.requirements[i]?.passed !== null)) continue;
      const why =
        whyUnmeasured(metric, own) ??
        "The run was inconclusive, or ended before the limit: try a longer seeMs.";
      yield [`choice.requirements[${i}]`, `"${label}" got no verdict on "${text}". ${why}`];
    }
  }
  if (!runs.some(({ attempt }) => attempt && hasPassed(attempt.requirements)))
    yield ["choice", "No option met every requirement in the simulation."];
}

function whyUnmeasured(metric: MeasureName, runs: readonly SimulatedRun[]): string | null {
  if (runs.some(({ measures }) => measures[metric] !== null)) return null;
  const { needs } = measureTable[metric];
  return needs ? `${metric} needs ${needs}.` : `The act did not measure ${metric}.`;
}
