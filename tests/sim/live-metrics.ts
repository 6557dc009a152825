import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import type { City } from "../../lib/cluster/presets/cities";
import type { ActResult } from "../../lib/protocol/lab/lesson";
import type { FullReport } from "../../lib/protocol/report";
import type { TraceEvent } from "../../lib/protocol/trace";

/** The figures of a result that the report has too, under the report's names. */
export function sharedFiguresOf(result: Omit<ActResult, "truth">) {
  const { downMs, leaderChanges, falseFailovers, twoPrimariesMs, lostWrites } = result;
  return { downMs, failovers: leaderChanges, falseFailovers, splitBrainMs: twoPrimariesMs, lostWrites };
}

/** The metrics computed from the trace alone, as during a live run. */
export function liveMetricsOf(cities: readonly City[], events: readonly TraceEvent[]) {
  const live = createPodWatch(cities);
  for (const event of events) live.add(event);
  const { silentConflicts, writesOk } = live.figures();
  const { result } = live.act(events.at(-1)?.atMs ?? 0);
  return { ...sharedFiguresOf(result), worstMs: result.worstMs, silentConflicts, writesOk };
}

/** The same metrics from the final report. */
export function reportMetricsOf({ metrics, ledger }: Pick<FullReport, "metrics" | "ledger">) {
  const { downMs, worstMs, failovers, falseFailovers, splitBrainMs, lostWrites, silentConflicts } = metrics;
  return {
    downMs,
    worstMs,
    failovers,
    falseFailovers,
    splitBrainMs,
    lostWrites,
    silentConflicts,
    writesOk: ledger.ackedWrites,
  };
}
