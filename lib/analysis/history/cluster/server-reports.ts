/** What the lab server or the simulator recorded about the cluster's ability to write, and about its own outages. */

import { keep } from "../../../kernel/recent";
import type { Note } from "../../../protocol/note";
import type { Interval, OpenInterval } from "../interval";

/** It is `unknown` while sites that have lost the lab server may be accepting writes. */
export type Availability = "up" | "down" | "unknown";

/** `wasUnseen`: writes may have been acknowledged until it began, although the trace has none. */
export type AvailabilityPeriod = OpenInterval & { readonly state: Availability; readonly wasUnseen: boolean };

/** The lab server had lost its class. `away` are the sites that had not reconnected when it stopped waiting. */
export type Blackout = Interval & { readonly away: readonly string[] };

const maxKept = 2_000;

const overlapsAnyOf = (outages: readonly Interval[]) => (fromMs: number, toMs: number) =>
  outages.some((each) => each.fromMs < toMs && each.toMs >= fromMs);

export function createServerReports() {
  const readings: AvailabilityPeriod[] = [];
  const serverOutages: Interval[] = [];
  const storeOutages: Interval[] = [];
  const blackouts: Blackout[] = [];
  const stops: number[] = [];
  let isClass = false;
  return {
    add(note: Note, atMs: number): void {
      if (note.is === "server-outage") {
        const outage = { fromMs: atMs - note.forMs, toMs: atMs };
        keep(serverOutages, outage, maxKept);
        if (note.isStoreDown) keep(storeOutages, outage, maxKept);
        if (note.isRestart) keep(stops, atMs - note.forMs, maxKept);
      }
      if (note.is === "blackout")
        keep(blackouts, { fromMs: atMs - note.forMs, toMs: atMs, away: note.away }, maxKept);
      if (note.is !== "availability") return;
      isClass = !note.isScenario;
      const last = readings.at(-1);
      if (last !== undefined) last.toMs = atMs;
      keep(readings, { state: note.state, fromMs: atMs, toMs: null, wasUnseen: note.wasUnseen }, maxKept);
    },
    readings: readings as readonly AvailabilityPeriod[],
    /** In a class, a student can write at any site that accepts writes. */
    isClass: () => isClass,
    wasServerDown: overlapsAnyOf(serverOutages),
    wasBlackedOut: overlapsAnyOf(blackouts),
    /** True if the coordinator was waiting for its store for part of this time. */
    wasStoreDown: overlapsAnyOf(storeOutages),
    /** When the lab server last stopped before a restart, or minus infinity. */
    stoppedMs: () => stops.at(-1) ?? -Infinity,
    /** From each such stop until the restarted server's first reading. */
    unobserved: (): readonly Interval[] =>
      stops.map((ms) => ({
        fromMs: ms,
        toMs: readings.find(({ fromMs }) => fromMs > ms)?.fromMs ?? Infinity,
      })),
    stops: stops as readonly number[],
    blackouts: blackouts as readonly Blackout[],
    serverOutages: serverOutages as readonly Interval[],
  };
}
