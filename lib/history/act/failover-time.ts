import type { SiteId } from "../../protocol/ids";
import type { TimedFailover } from "../../protocol/lab/lesson";
import type { TraceEvent } from "../../protocol/trace";
import { faultStartMs } from "../outages/absences";
import { siteOf } from "../outcomes";
import type { PrimaryChange } from "./tenures";

/** Times an act's first failover, from the primary's failure to its successor's promotion. Needs no client traffic. */
type FailoverTimer = {
  readonly add: (event: TraceEvent) => void;
  readonly first: (changes: readonly PrimaryChange[]) => TimedFailover | null;
  /** The time from a `failback` command to the promotion of its site. Null without one. */
  readonly failbackMs: (changes: readonly PrimaryChange[]) => number | null;
};

type Signal = {
  readonly site: string | null;
  readonly atMs: number;
  readonly kind: "fault" | "timeout" | "vacancy" | "failback";
};

const maxSignals = 500;
/** A closing tab releases its lease first, so its connection may close up to this long after the promotion. */
const closingMs = 1_000;

export function createFailoverTimer(): FailoverTimer {
  const signals: Signal[] = [];
  let primary: SiteId | null = null;
  return {
    add(event) {
      if (signals.length >= maxSignals) return;
      const { atMs } = event;
      if (event.kind === "fault" && (event.verb === "crash" || event.verb === "isolate"))
        signals.push({ kind: "fault", site: siteOf(event.fields), atMs: faultStartMs(event) });
      else if (event.kind === "fault" && event.verb === "failback")
        signals.push({ kind: "failback", site: siteOf(event.fields), atMs });
      else if (event.kind === "detect" && (event.state === "dead" || event.state === "asleep"))
        signals.push({ kind: "timeout", site: event.target, atMs });
      else if (event.kind === "view") {
        if (event.primary !== primary) signals.push({ kind: "vacancy", site: primary, atMs });
        primary = event.primary;
      }
    },
    failbackMs(changes) {
      for (const { site, atMs } of changes) {
        const command = signals.findLast(
          (signal) => signal.kind === "failback" && signal.site === site && signal.atMs <= atMs,
        );
        if (command !== undefined) return atMs - command.atMs;
      }
      return null;
    },
    first(changes) {
      for (const { before: from, site: to, atMs } of changes) {
        const last = (kind: Signal["kind"]) =>
          signals.findLast(
            (signal) => signal.kind === kind && signal.site === from && signal.atMs <= atMs + closingMs,
          )?.atMs;
        const faultMs = last("fault");
        if (faultMs === undefined) continue;
        const failedMs = Math.min(faultMs, last("vacancy") ?? atMs, atMs);
        return { from, to, tookMs: atMs - failedMs, timedOut: (last("timeout") ?? -1) >= failedMs };
      }
      return null;
    },
  };
}
