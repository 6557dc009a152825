/** An act whose configuration the class chooses, and the requirements that judge it. */

import type { Measures } from "../protocol/lab/measures";
import type { Judged } from "../protocol/lab/poll";
import type { Act, ActCluster, Choice } from "./schema";

/** The act as it runs with one of its options. Its `expect` describes the first, which runs by default. */
export function withOption(act: Act, index: number | undefined): Act {
  const option = index === undefined ? undefined : act.choice?.options[index];
  if (option === undefined) return act;
  return { ...act, cluster: overlay(act.cluster, option.cluster), expect: index === 0 ? act.expect : [] };
}

/** An option that names a preset or a mode replaces both of the act's. */
function overlay(base: ActCluster, option: ActCluster): ActCluster {
  const { preset: _preset, mode: _mode, ...settings } = base;
  return {
    ...(option.preset === undefined && option.mode === undefined ? base : settings),
    ...option,
    ...(option.detector && { detector: { ...base.detector, ...option.detector } }),
    ...(option.quorum && { quorum: { ...base.quorum, ...option.quorum } }),
    ...(option.sync && { sync: { ...base.sync, ...option.sync } }),
  };
}

/** An outage that has not ended may yet exceed its limit, so it can fail but cannot pass. */
export function judgeRequirements(
  { requirements }: Choice,
  measures: Measures,
  isStillDown = false,
  leastServed?: Judged[number]["requests"],
): Judged {
  return requirements.map(({ metric, atLeast = -Infinity, atMost = Infinity }) => {
    const value = measures[metric];
    if (value === null) return { value, passed: null };
    const passed = atLeast <= value && value <= atMost;
    if (metric === "servedShare" && leastServed !== undefined)
      return { value, requests: leastServed, passed };
    return { value, passed: passed && isStillDown && metric === "downMs" ? null : passed };
  });
}

/** False if any requirement failed, true if all passed, and otherwise null. */
export function hasPassed(requirements: Judged): boolean | null {
  if (requirements.some(({ passed }) => passed === false)) return false;
  return requirements.every(({ passed }) => passed) ? true : null;
}
