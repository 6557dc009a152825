import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { Experiment } from "@/lib/protocol/lab/experiment";

/** Every act in lesson order, each preceded by its earlier attempts. */
export function runsInOrder({ acts, earlierAttempts = [] }: ClassReport): ClassReport["acts"] {
  return [...earlierAttempts, ...acts].sort((a, b) => (a.number ?? 0) - (b.number ?? 0));
}

/** Each act's row, followed by those of the experiments made after it. Experiments that follow none of them come last. */
export function withExperiments<Row>(
  acts: readonly { readonly id: string }[],
  rows: readonly Row[],
  whatIf: NonNullable<ClassReport["whatIf"]>,
  rowOf: (experiment: Experiment) => Row,
): Row[] {
  const after = (index: number) =>
    whatIf
      .filter(({ afterAct }) => acts.findIndex(({ id }) => id === afterAct) === index)
      .map(({ experiment }) => rowOf(experiment));
  return [...rows.flatMap((row, i) => [row, ...after(i)]), ...after(-1)];
}
