import { isOutsider } from "../../lib/protocol/ids";
import type { TraceEvent, TraceKind } from "../../lib/protocol/trace";

/** Recipients of the timeline. Each group is updated at its own rate. */
export type Audience = "operators" | "seats";

/** The event feed shown on pages: key events, and a sample of client outcomes. */
export type Timeline = {
  /** Returns whether any of them is a key event. */
  readonly add: (events: readonly TraceEvent[]) => boolean;
  /** Drains the events not yet sent to this audience, oldest first. */
  readonly take: (audience: Audience) => readonly TraceEvent[];
  /** Recent key events, for a page that has just connected. */
  readonly recent: (audience: Audience) => readonly TraceEvent[];
};

const keyEventKinds: readonly TraceKind[] = ["role", "view", "detect", "fault", "discard", "note"];
const completions: readonly TraceKind[] = ["ok", "fail", "unknown"];
/** Retention is per source, so a flooding site displaces only its own events. */
const maxServerEvents = 200;
const maxSiteEvents = 30;
const recentMax = 300;
/** Longer events are not broadcast. They appear only in the trace. */
const maxEventChars = 4_000;
/** Maximum completed operations per broadcast. */
const sampleMax = 5;

/**
 * A seat records its own site's events. Of all others it is sent only the injected faults, since there may be forty
 * seats.
 */
const isFor: Readonly<Record<Audience, (event: TraceEvent) => boolean>> = {
  operators: () => true,
  seats: ({ site, kind }) => site === "coordinator" && kind === "fault",
};

/** The latest events of each site. */
type EventsBySite = Map<string, readonly TraceEvent[]>;

export function createTimeline(): Timeline {
  const kept: EventsBySite = new Map();
  const outboxes: Readonly<Record<Audience, Outbox>> = {
    operators: createOutbox(isFor.operators),
    seats: createOutbox(isFor.seats),
  };

  return {
    add(events) {
      for (const event of events) {
        const isKeyEvent = keyEventKinds.includes(event.kind);
        if (!isKeyEvent && !completions.includes(event.kind)) continue;
        if (isKeyEvent && isLong(event)) continue;
        if (isKeyEvent) retain(kept, event);
        for (const each of Object.values(outboxes)) each.add(event, isKeyEvent);
      }
      return events.some(({ kind }) => keyEventKinds.includes(kind));
    },
    take: (audience) => outboxes[audience].take(),
    recent: (audience) => mergeByTime(kept).filter(isFor[audience]),
  };
}

/** Events not yet sent to one audience. */
type Outbox = {
  readonly add: (event: TraceEvent, isKeyEvent: boolean) => void;
  readonly take: () => readonly TraceEvent[];
};

function createOutbox(isRelevant: (event: TraceEvent) => boolean): Outbox {
  const fresh: EventsBySite = new Map();
  let sampled = 0;
  return {
    add(event, isKeyEvent) {
      if (!isRelevant(event)) return;
      if (!isKeyEvent && (sampled === sampleMax || isLong(event))) return;
      if (!isKeyEvent) sampled += 1;
      retain(fresh, event);
    },
    take() {
      const taken = mergeByTime(fresh);
      fresh.clear();
      sampled = 0;
      return taken;
    },
  };
}

function isLong(event: TraceEvent): boolean {
  return JSON.stringify(event).length > maxEventChars;
}

function retain(bySite: EventsBySite, event: TraceEvent): void {
  const { site } = event;
  const max = isOutsider(site) ? maxServerEvents : maxSiteEvents;
  bySite.set(site, [...(bySite.get(site) ?? []), event].slice(-max));
}

function mergeByTime(bySite: EventsBySite): readonly TraceEvent[] {
  return [...bySite.values()]
    .flat()
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-recentMax);
}
