import { faultIntervalsOf } from "@/lib/faults/intervals";
import type { SiteId } from "@/lib/protocol/ids";
import type { Script } from "@/lib/solo/scripts";
import { timelineLabelOf } from "./timeline-label";

/** A labelled interval from a fault's injection to its repair. */
export type LabelledFaultSpan = { readonly label: string; readonly fromMs: number; readonly toMs: number };

/** The fault intervals of a scenario. Of overlapping faults, only the first is included. */
export function labelledFaultSpansOf(
  { timeline = [], sites, durationMs }: Pick<Script, "timeline" | "sites" | "durationMs">,
  nameOf: (site: string) => string,
): readonly LabelledFaultSpan[] {
  const actions = timeline.map((action) => {
    const { atMs, do: verb, ...fields } = action;
    return { atMs, verb, fields, action };
  });
  const ids = sites.map((site) => (typeof site === "string" ? site : site.id) as SiteId);
  const spans: LabelledFaultSpan[] = [];
  for (const { action, fromMs, toMs } of faultIntervalsOf(actions, ids)) {
    const label = timelineLabelOf(action.action, nameOf);
    if (label !== null && fromMs >= (spans.at(-1)?.toMs ?? 0))
      spans.push({ label, fromMs, toMs: Math.min(toMs ?? durationMs, durationMs) });
  }
  return spans;
}
