import type { Experiment } from "../../lib/protocol/lab/experiment";
import type { LabEventOf } from "./events";

/** The durable part of a lab's experiments. */
export type ExperimentLog = {
  readonly experiments: readonly Experiment[];
  /** By group. */
  readonly shown: Readonly<Record<string, LabEventOf<"result-shown">>>;
  /** By pod, the end of the last experiment that had to make room, so that it is not recorded again. */
  readonly forgottenMs: Readonly<Record<string, number>>;
};

export const noExperiments: ExperimentLog = { experiments: [], shown: {}, forgottenMs: {} };

const maxExperiments = 100;

export function withExperiment(
  log: ExperimentLog,
  { experiment, absorbs }: LabEventOf<"experiment">,
): ExperimentLog {
  const others = log.experiments.filter(({ id }) => id !== experiment.id && !absorbs.includes(id));
  const experiments = [...others, experiment].sort((a, b) => a.id - b.id);
  const oldest = experiments.length > maxExperiments ? experiments.shift() : undefined;
  const shown = Object.values(log.shown).map((each) =>
    absorbs.includes(each.id ?? 0) ? { ...each, id: experiment.id } : each,
  );
  return {
    experiments,
    shown: Object.fromEntries(shown.map((each) => [each.group, each])),
    forgottenMs: {
      ...log.forgottenMs,
      ...(oldest && { [oldest.pod]: Math.max(oldest.result.untilMs, log.forgottenMs[oldest.pod] ?? 0) }),
    },
  };
}
