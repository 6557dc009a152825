import { createPodWatch } from "../../lib/history/pod-watch";
import type { FullReport } from "../../lib/protocol/report";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { City } from "../../lib/scenario/cities";

/** The metrics computed from the trace alone, as during a live run. */
export function liveMetricsOf(cities: readonly City[], events: readonly TraceEvent[]) {
  const live = createPodWatch(cities);
  for (const event of events) live.add(event);
  const { lostWrites, silentConflicts, failovers, writesOk } = live.figures();
  return { lostWrites, silentConflicts, failovers, writesOk };
}

/** The same metrics from the final report. */
export function reportMetricsOf({ metrics, ledger }: Pick<FullReport, "metrics" | "ledger">) {
  const { lostWrites, silentConflicts, failovers } = metrics;
  return { lostWrites, silentConflicts, failovers, writesOk: ledger.ackedWrites };
}
