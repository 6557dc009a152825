import type { SiteId } from "../../protocol/ids";
import type { TimedFailover } from "../../protocol/lab/lesson";
import type { TraceEvent } from "../../protocol/trace";
import { faultStartMs, heartbeatGapMs } from "../outages/absences";
import { type EventOf, siteOf } from "../outcomes";
import type { PrimaryChange } from "./tenures";

/** `atMs` is the time of the promotion. `isPhysical`: the primary's phone left, rather than the lab failing it. */
export type ObservedFailover = TimedFailover & { readonly atMs: number; readonly isPhysical: boolean };

/** Times each failover, from the primary's failure to its successor's promotion. Needs no client traffic. */
type FailoverTimer = {
  readonly add: (event: TraceEvent) => void;
  readonly all: (changes: readonly PrimaryChange[]) => readonly ObservedFailover[];
  /** The time from a `failback` command to the promotion of its site. Null without one. */
  readonly failbackMs: (changes: readonly PrimaryChange[]) => number | null;
};

type Signal = {
  readonly site: string | null;
  readonly atMs: number;
  readonly kind: "timeout" | "vacancy" | "failback";
};

/** A period in which a site was crashed or isolated. */
type Failure = {
  readonly site: string | null;
  readonly fromMs: number;
  toMs: number | null;
  readonly isPhysical: boolean;
};

const maxSignals = 2_000;
/** A closing tab releases its lease first, so its connection may close up to this long after the promotion. */
const closingMs = 1_000;
/** A failure that ended longer than this before its site was deposed is not the reason. */
const unrelatedMs = 5_000;

export function createFailoverTimer(): FailoverTimer {
  const signals: Signal[] = [];
  const failures: Failure[] = [];
  let primary: SiteId | null = null;
  const lastAnswerMs = new Map<string | null, number>();

  /** A silent site is dated from its last heartbeat, unless it answered a client before the next one was due. */
  function failedAtMs(event: EventOf<"fault">): number {
    const startMs = faultStartMs(event);
    const answeredMs = Math.min(lastAnswerMs.get(siteOf(event.fields)) ?? 0, event.atMs);
    return answeredMs > startMs && answeredMs - startMs <= heartbeatGapMs ? answeredMs : startMs;
  }

  function onFault(event: EventOf<"fault">): void {
    const { verb, atMs, cause } = event;
    const site = siteOf(event.fields);
    const open = failures.filter(
      (each) => each.toMs === null && (verb === "heal" ? !each.isPhysical : each.site === site),
    );
    if (verb === "failback") signals.push({ kind: "failback", site, atMs });
    else if (verb === "restart" || verb === "reconnect" || verb === "heal")
      for (const each of open) each.toMs = atMs;
    // Isolating a phone that is already offline does not restart the clock.
    else if ((verb === "crash" || verb === "isolate") && open.length === 0)
      failures.push({ site, fromMs: failedAtMs(event), toMs: null, isPhysical: cause === "accident" });
  }

  return {
    add(event) {
      if (signals.length + failures.length >= maxSignals) return;
      const { atMs } = event;
      if (event.kind === "fault") onFault(event);
      else if (event.kind === "ok" && event.site === "edge") lastAnswerMs.set(event.servedBy, atMs);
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
    all: (changes) =>
      changes.flatMap(({ before: from, site: to, atMs }) => {
        const last = (kind: Signal["kind"]) =>
          signals.findLast(
            (signal) => signal.kind === kind && signal.site === from && signal.atMs <= atMs + closingMs,
          )?.atMs;
        const deposedMs = Math.min(last("vacancy") ?? atMs, atMs);
        const failure = failures.findLast(({ site, fromMs }) => site === from && fromMs <= atMs + closingMs);
        if (failure === undefined || (failure.toMs ?? atMs) < deposedMs - unrelatedMs) return [];
        const failedMs = Math.min(failure.fromMs, deposedMs);
        const timedOut = (last("timeout") ?? -1) >= failedMs;
        return { from, to, tookMs: atMs - failedMs, timedOut, atMs, isPhysical: failure.isPhysical };
      }),
  };
}
