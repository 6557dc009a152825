import { findWording } from "@/lib/cluster/faults/describe";
import type { TimedAction } from "@/lib/simulator/playback/scripts";
import type { NameOf } from "../site/names";

/** The timeline label of an action, or null if it is not marked there. */
export function labelOnTimeline(action: TimedAction, nameOf: NameOf): string | null {
  return findWording(action.do).timelineLabel?.(action, nameOf) ?? null;
}
