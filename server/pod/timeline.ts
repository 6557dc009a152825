import { createEventLog, isListed } from "../../lib/protocol/lab/timeline";
import type { TraceEvent } from "../../lib/protocol/trace";

/** Recipients of the timeline. Each group is updated at its own rate. */
export type Audience = "operators" | "seats";

/** The key events shown on pages. */
export type Timeline = {
  /** Returns whether any of them is a key event. */
  readonly add: (events: readonly TraceEvent[]) => boolean;
  /** Adds an event from before a server restart, which the seats have already been sent. */
  readonly restore: (event: TraceEvent) => void;
  /** Drains the events not yet sent to this audience, oldest first. */
  readonly take: (audience: Audience) => readonly TraceEvent[];
  /** The retained events, for a page that has just connected. */
  readonly recent: (audience: Audience) => readonly TraceEvent[];
};

/** Longer events are not broadcast. They appear only in the trace. */
const maxEventChars = 4_000;
const maxSeatEvents = 200;

export function createTimeline(): Timeline {
  const kept = createEventLog();
  const unsent = { operators: createEventLog(), seats: createEventLog() };

  function addTo(logs: readonly (typeof kept)[], traced: TraceEvent): void {
    // Pages get the settings with the snapshot.
    const event = traced.kind === "view" ? { ...traced, cluster: undefined } : traced;
    if (!isListed(event) || JSON.stringify(event).length > maxEventChars) return;
    for (const log of logs) log.add(event);
  }

  return {
    add(events) {
      for (const event of events) addTo([kept, unsent.operators, unsent.seats], event);
      return events.some(isListed);
    },
    restore: (event) => addTo([kept, unsent.operators], event),
    take(audience) {
      const events = unsent[audience].events();
      unsent[audience].clear();
      return selectFor(audience, events);
    },
    recent: (audience) => selectFor(audience, kept.events()),
  };
}

/** A seat records its own site's events. Of all others it is sent only the faults, since there may be forty seats. */
function selectFor(audience: Audience, events: readonly TraceEvent[]): readonly TraceEvent[] {
  if (audience === "operators") return events;
  return events.filter(({ site, kind }) => site === "coordinator" && kind === "fault").slice(-maxSeatEvents);
}
