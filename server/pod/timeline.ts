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

const turningPoints: readonly TraceKind[] = ["role", "view", "detect", "fault", "discard", "note"];
const completions: readonly TraceKind[] = ["ok", "fail", "unknown"];
/** Retention is per source, so a flooding site displaces only its own events. */
const mostOfServer = 200;
const mostOfSite = 30;
const recentMax = 300;
/** Longer events are not broadcast. They appear only in the trace. */
const longestChars = 4_000;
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
type Told = Map<string, readonly TraceEvent[]>;

export function createTimeline(): Timeline {
  const kept: Told = new Map();
  const news: Readonly<Record<Audience, News>> = {
    operators: createNews(isFor.operators),
    seats: createNews(isFor.seats),
  };

  return {
    add(events) {
      for (const event of events) {
        const isPoint = turningPoints.includes(event.kind);
        if (!isPoint && !completions.includes(event.kind)) continue;
        if (isPoint && isLong(event)) continue;
        if (isPoint) keep(kept, event);
        for (const each of Object.values(news)) each.add(event, isPoint);
      }
      return events.some(({ kind }) => turningPoints.includes(kind));
    },
    take: (audience) => news[audience].take(),
    recent: (audience) => story(kept).filter(isFor[audience]),
  };
}

/** Events not yet sent to one audience. */
type News = {
  readonly add: (event: TraceEvent, isPoint: boolean) => void;
  readonly take: () => readonly TraceEvent[];
};

function createNews(isTold: (event: TraceEvent) => boolean): News {
  const fresh: Told = new Map();
  let sampled = 0;
  return {
    add(event, isPoint) {
      if (!isTold(event)) return;
      if (!isPoint && (sampled === sampleMax || isLong(event))) return;
      if (!isPoint) sampled += 1;
      keep(fresh, event);
    },
    take() {
      const taken = story(fresh);
      fresh.clear();
      sampled = 0;
      return taken;
    },
  };
}

function isLong(event: TraceEvent): boolean {
  return JSON.stringify(event).length > longestChars;
}

function keep(told: Told, event: TraceEvent): void {
  const { site } = event;
  const most = isOutsider(site) ? mostOfServer : mostOfSite;
  told.set(site, [...(told.get(site) ?? []), event].slice(-most));
}

function story(told: Told): readonly TraceEvent[] {
  return [...told.values()]
    .flat()
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-recentMax);
}
