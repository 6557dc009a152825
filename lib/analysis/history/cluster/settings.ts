import type { Cluster } from "../../../protocol/cluster";
import type { TraceEvent } from "../../../protocol/trace";

/** The settings in force after these events. A trace's header has only the `initial` ones. */
export function settingsAfter(events: readonly TraceEvent[], initial: Cluster): Cluster {
  return events.findLast((event) => event.kind === "view")?.cluster ?? initial;
}
