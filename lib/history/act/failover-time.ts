import type { SiteId } from "../../protocol/ids";
import type { TimedFailover } from "../../protocol/lab/lesson";
import type { TraceEvent } from "../../protocol/trace";
import { faultStartMs, heartbeatGapMs } from "../outages/absences";
import { closingMs, unrelatedMs } from "../outages/failovers";
import { type EventOf, siteOf } from "../outcomes";
import { createSpontaneousFailovers } from "./spontaneous-failovers";
import type { PrimaryChange } from "./tenures";

/** `atMs` is the time of the promotion. `isPhysical`: the primary's phone left, rather than the lab failing it. */
export type ObservedFailover = TimedFailover & { readonly atMs: number; readonly isPhysical: boolean };

/** `timed` failovers follow a known failure. `spontaneous` ones do not, as when heartbeats queue on a slow network. */
export type ActFailovers = {
  readonly timed: readonly ObservedFailover[];
  readonly spontaneous: readonly ObservedFailover[];
};

/** Times each failover, from the primary's failure to its successor's promotion. Needs no client traffic. */
type FailoverTimer = {
  readonly add: (event: TraceEvent) => void;
  readonly all: (changes: readonly PrimaryChange[]) => readonly ObservedFailover[];
  /** The failovers of an act that ended at `endMs`. */
  readonly until: (endMs: number, changes: readonly PrimaryChange[]) => ActFailovers;
  /** The time from a `failback` command to the promotion of its site. Null without one. */
  readonly failbackMs: (changes: readonly PrimaryChange[]) => number | null;
};

type Signal = {
  readonly site: string | null;
  readonly atMs: number;
  /** `handover`: the coordinator replaced the site. `unheard`: the peer `by` lost its direct link to the absent site. */
  readonly kind: "timeout" | "vacancy" | "failback" | "handover" | "unheard";
  readonly by?: string;
};

/** A period in which a site was crashed, paused or isolated. */
type Failure = {
  readonly verb: string;
  readonly site: string | null;
  readonly fromMs: number;
  toMs: number | null;
  readonly isPhysical: boolean;
};

const maxSignals = 2_000;
/** A link that outlasted the server's connection by this long did not fail together with it. */
const separateFailureMs = 5_000;

/** The faults that silence one site, and what repairs each. */
const repairs: Readonly<Record<string, readonly string[]>> = {
  crash: ["restart"],
  isolate: ["reconnect", "heal"],
  pause: ["resume", "restart"],
};

export function createFailoverTimer(): FailoverTimer {
  const signals: Signal[] = [];
  const failures: Failure[] = [];
  const spontaneous = createSpontaneousFailovers();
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
      (each) => (each.toMs ?? Infinity) > atMs && (verb === "heal" ? !each.isPhysical : each.site === site),
    );
    if (verb === "failback") signals.push({ kind: "failback", site, atMs });
    for (const each of open) {
      // The server cannot tell why a phone is away, so any return ends its absence.
      const repairedBy = each.isPhysical ? ["restart", "reconnect"] : repairs[each.verb];
      if (repairedBy?.includes(verb)) each.toMs = atMs;
    }
    // Isolating a phone that is already offline does not restart the clock.
    if (!(verb in repairs) || open.length > 0) return;
    const { forMs } = (event.fields ?? {}) as { readonly forMs?: unknown };
    const toMs = typeof forMs === "number" ? atMs + forMs : null;
    failures.push({ verb, site, fromMs: failedAtMs(event), toMs, isPhysical: cause === "accident" });
  }

  const directPeers = new Map<string, readonly string[]>();

  function onDirectLinks(by: string, direct: readonly string[], atMs: number): void {
    for (const { site, toMs, isPhysical } of failures) {
      const isLost = site !== null && directPeers.get(by)?.includes(site) && !direct.includes(site);
      if (isLost && isPhysical && toMs === null) signals.push({ kind: "unheard", site, by, atMs });
    }
    directPeers.set(by, direct);
  }

  const time = (change: PrimaryChange) => timeFailover(change, signals, failures);

  return {
    add(event) {
      if (signals.length + failures.length >= maxSignals) return;
      const { atMs } = event;
      spontaneous.add(event);
      // Fencing follows a failure, so it starts no clock.
      if (event.kind === "fault" && event.cause !== "reaction") onFault(event);
      else if (event.kind === "ok" && event.site === "edge") lastAnswerMs.set(event.servedBy, atMs);
      else if (event.kind === "detect" && (event.state === "dead" || event.state === "asleep"))
        signals.push({ kind: "timeout", site: event.target, atMs });
      else if (event.kind === "note" && event.direct) onDirectLinks(event.site, event.direct, atMs);
      else if (event.kind === "view") {
        if (event.handover) signals.push({ kind: "handover", site: event.handover.from, atMs });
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
    all: (changes) => changes.flatMap((change) => time(change) ?? []),
    until: (endMs, changes) => ({
      timed: changes.flatMap((change) => time(change) ?? []),
      spontaneous: spontaneous.all().filter(({ from, to, atMs }) => {
        const known = time({ before: from, site: to, atMs });
        // A phone that left before it heard of its promotion is in no change of primary.
        return (
          atMs <= endMs &&
          (known === null || (known.isPhysical && !changes.some(({ before }) => before === from)))
        );
      }),
    }),
  };
}

/** Null if no failure of the old primary explains the change. */
function timeFailover(
  { before: from, site: to, atMs }: PrimaryChange,
  signals: readonly Signal[],
  failures: readonly Failure[],
): ObservedFailover | null {
  const last = (kind: Signal["kind"]) =>
    signals.findLast(
      (signal) => signal.kind === kind && signal.site === from && signal.atMs <= atMs + closingMs,
    )?.atMs;
  const deposedMs = Math.min(last("vacancy") ?? atMs, atMs);
  const failure = failures.findLast(({ site, fromMs }) => site === from && fromMs <= atMs + closingMs);
  if (failure === undefined || (failure.toMs ?? atMs) < deposedMs - unrelatedMs) return null;
  // Where the sites elect, a primary that has lost only the server leads until they lose it too.
  const unheardMs = signals.findLast(
    (signal) => signal.kind === "unheard" && signal.site === from && signal.by === to && signal.atMs <= atMs,
  )?.atMs;
  const ledOn = unheardMs !== undefined && unheardMs - failure.fromMs > separateFailureMs;
  const isElected = (last("handover") ?? -1) < failure.fromMs;
  const failedMs = Math.min(ledOn && isElected ? unheardMs : failure.fromMs, deposedMs);
  const timedOut = (last("timeout") ?? -1) >= failedMs;
  return { from, to, tookMs: atMs - failedMs, timedOut, atMs, isPhysical: failure.isPhysical };
}
