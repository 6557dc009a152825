import { faultIntervalsOf, plannedConditions } from "@/lib/analysis/history/cluster/fault-intervals";
import { verbOf } from "@/lib/analysis/history/cluster/faults";
import type { SiteId } from "@/lib/protocol/ids";
import type { Script } from "@/lib/simulator/playback/scripts";
import { labelOnTimeline } from "./timeline-label";

/** A labelled interval from a fault's injection to its repair. */
export type LabelledFaultSpan = { readonly label: string; readonly fromMs: number; readonly toMs: number };

/** The fault intervals of a scenario. Of overlapping faults, only the first is included. */
export function labelFaultSpans(
  { timeline = [], sites, durationMs }: Pick<Script, "timeline" | "sites" | "durationMs">,
  nameOf: (site: string) => string,
): readonly LabelledFaultSpan[] {
  const ids = sites.map((site) => (typeof site === "string" ? site : site.id) as SiteId);
  const spans: LabelledFaultSpan[] = [];
  for (const { fault, fromMs, toMs } of faultIntervalsOf(plannedConditions(timeline, ids))) {
    const verb = verbOf(fault);
    const label = verb && labelOnTimeline({ ...verb, atMs: fromMs }, nameOf);
    if (label !== null && fromMs >= (spans.at(-1)?.toMs ?? 0))
      spans.push({ label, fromMs, toMs: Math.min(toMs ?? durationMs, durationMs) });
  }
  return spans;
}
