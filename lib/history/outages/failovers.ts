import { faultsAfter } from "../../faults/intervals";
import { connectedComponents } from "../../faults/sides";
import { everySiteWrites } from "../../protocol/deciders";
import { type FaultState, noFaults, siteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { siteOf } from "../outcomes";

/** A closing tab releases its lease first, so its connection may close up to this long after the promotion. */
export const closingMs = 1_000;
/** A failure that ended longer than this before its site was deposed is not the reason. */
export const unrelatedMs = 5_000;

/** `isFalse` marks a false positive: the deposed primary was healthy. */
export type JudgedFailover = Failover & { readonly isFalse: boolean };

/**
 * Lists all failovers. One is false (A14) if the fault log shows that the old primary had not crashed, was not paused
 * and was not in a minority.
 */
export function failoversOf(events: readonly TraceEvent[]): readonly JudgedFailover[] {
  const watch = createFailoverWatch();
  /** Primaries that crashed during their epoch. Replacing one is justified even if it has restarted. */
  const crashed = new Set<string>();
  let epoch = -1;
  const faultsBefore = followFaults(events);
  const found: JudgedFailover[] = [];
  events.forEach((event, i) => {
    const failover = watch.add(event);
    if (event.kind === "view") {
      if (failover !== null) {
        const isGone = crashed.has(failover.from) || isAway(failover.from, faultsBefore(i), event.members);
        found.push({ ...failover, isFalse: !isGone });
      }
      if (event.epoch > epoch && event.primary !== null) crashed.delete(event.primary);
      epoch = Math.max(epoch, event.epoch);
    } else if (event.kind === "fault" && event.verb === "crash") crashed.add(siteOf(event.fields) ?? "");
  });
  return found;
}

/** Returns a lookup of the faults in force before event `end`. Lazy, because most runs have no failover. */
function followFaults(events: readonly TraceEvent[]): (end: number) => FaultState {
  let faults: FaultState = noFaults;
  let members: readonly SiteId[] = [];
  let next = 0;
  return (end) => {
    for (const event of events.slice(next, end)) {
      if (event.kind === "view") members = event.members;
      else if (event.kind === "fault") faults = faultsAfter(faults, event, members);
    }
    next = end;
    return faults;
  };
}

/** True if the site is paused, or partitioned into a side without a majority. */
function isAway(site: string, faults: FaultState, members: readonly SiteId[]): boolean {
  const own = connectedComponents(faults, members).find((part) => part.some((each) => each === site));
  const isCutOff = own !== undefined && own.length < members.length && 2 * own.length <= members.length;
  return isCutOff || siteCondition(faults, site as SiteId).paused;
}

/** An automatic change of primary. */
type Failover = {
  readonly atMs: number;
  readonly from: string;
  readonly to: string;
  readonly epoch: number;
};

/** Finds failovers in the coordinator's views, one event at a time. */
type FailoverWatch = {
  /** Returns the failover that this event represents, if any. */
  readonly add: (event: TraceEvent) => Failover | null;
};

export function createFailoverWatch(): FailoverWatch {
  let primary: string | null = null;
  let epoch = -1;
  /** The target of a manual promotion, which does not count as a failover. */
  let requested: string | null = null;

  return {
    add(event) {
      if (event.kind === "fault" && event.verb === "promote") requested = siteOf(event.fields) ?? "";
      if (event.kind !== "view") return null;
      // Multi-writer modes have no failover.
      if (everySiteWrites(event.mode)) primary = null;
      if (event.primary === null || event.epoch <= epoch) return null;
      const from = primary;
      primary = event.primary;
      epoch = event.epoch;
      const isRequested = requested === event.primary;
      if (isRequested) requested = null;
      if (from === null || from === event.primary || isRequested) return null;
      return { atMs: event.atMs, from, to: event.primary, epoch };
    },
  };
}
