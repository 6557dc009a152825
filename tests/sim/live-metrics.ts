import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import type { City } from "../../lib/cluster/presets/cities";
import type { MeasuredResult } from "../../lib/protocol/lab/lesson";
import type { FullReport } from "../../lib/protocol/report";
import type { TraceEvent } from "../../lib/protocol/trace";

/** The figures of a result that the report has too, under the report's names. */
export function sharedFiguresOf({ outage, primaryChanges, writes }: MeasuredResult) {
  const { count = 0, falseFailovers = 0, twoPrimariesMs = 0 } = primaryChanges ?? {};
  return {
    downMs: outage?.downMs ?? 0,
    failovers: count,
    falseFailovers,
    splitBrainMs: twoPrimariesMs,
    lostWrites: writes.lost,
  };
}

/** The metrics computed from the trace alone, as during a live run. */
export function liveMetricsOf(cities: readonly City[], events: readonly TraceEvent[]) {
  const live = createPodWatch(cities);
  for (const event of events) live.add(event);
  const { silentConflicts, writesOk } = live.figures();
  const { result } = live.act(events.at(-1)?.atMs ?? 0);
  return { ...sharedFiguresOf(result), worstMs: result.waits.worstMs, silentConflicts, writesOk };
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
