import { covers } from "../../../cluster/clock/vector";
import { type Arrival, type EventOf, isArrival, isCompletion } from "../../../cluster/trace/outcomes";
import { addToGroup } from "../../../kernel/lists";
import { comparePositions } from "../../../protocol/position";
import type { TraceEvent } from "../../../protocol/trace";
import type { Vector } from "../../../protocol/vector";
import { faultIn, lostDiskOf } from "../../history/cluster/faults";
import { findHomeCity } from "../../history/outages/waits";
import { replacesWholeValue } from "../../history/writes/write-kind";

/** An event on a node's timeline. `e` is the node's event counter. */
export type TimePoint = { readonly node: string; readonly atMs: number; readonly e: number };

/** The key events of one operation. */
export type OpLifecycle = {
  readonly op: string;
  readonly f: string;
  /** The client's city, or its session name if the city is unknown. */
  readonly by: string;
  /** The client's invocation. */
  readonly asked: TimePoint | null;
  /** Where the write was first appended. */
  readonly saved: TimePoint | null;
  /** The number of other sites that applied it. */
  readonly copies: number;
  /** The reply to the client. */
  readonly answered: (TimePoint & { readonly vc: Vector }) | null;
  /** The event at which a site lost the write, including any total that contained it. */
  readonly gone: (TimePoint & { readonly vc: Vector }) | null;
};

/** Indexes events by operation, without copying them. */
export function createLifecycles() {
  const eventsByOp = new Map<string, TraceEvent[]>();
  const promotions: EventOf<"role">[] = [];
  const diskLosses: TraceEvent[] = [];
  const values = createValues();

  function goneAt(events: readonly TraceEvent[], saved: Arrival): TraceEvent | null {
    const discarded = events.findLast(({ kind }) => kind === "discard");
    if (discarded !== undefined) return discarded;
    const lacksWrite = ({ atMs, end }: EventOf<"role">) =>
      atMs > saved.atMs && end !== undefined && comparePositions(end, saved.position) < 0;
    const losesOriginDisk = (event: TraceEvent) =>
      event.atMs > saved.atMs && faultIn(event)?.site === saved.site;
    // A quorum coordinator may not be a replica, so fall back to the sites that are.
    let overwrite = values.firstValueWithout(saved);
    for (const event of events) if (isArrival(event)) overwrite ??= values.firstValueWithout(event);
    const disk = diskLosses.find(losesOriginDisk);
    const first =
      overwrite === undefined || (disk !== undefined && disk.atMs < overwrite.atMs) ? disk : overwrite;
    return promotions.find(lacksWrite) ?? first ?? null;
  }

  return {
    add(event: TraceEvent): void {
      if (event.kind === "invoke" || isCompletion(event)) addToGroup(eventsByOp, event.id, event);
      else if (event.kind === "discard") addToGroup(eventsByOp, event.op, event);
      else if (isArrival(event)) {
        addToGroup(eventsByOp, event.op, event);
        values.add(event);
      } else if (event.kind === "role" && event.role === "primary") promotions.push(event);
      else if (lostDiskOf(faultIn(event))) diskLosses.push(event);
    },
    /** Null for an operation that the trace does not know. */
    of(op: string): OpLifecycle | null {
      const events = eventsByOp.get(op) ?? [];
      const invoked = events.find((event) => event.kind === "invoke");
      if (invoked === undefined) return null;
      const saved = events.find((event) => event.kind === "append");
      const answered = events.find((event) => isCompletion(event) && event.site === invoked.site);
      const gone = saved !== undefined && isArrival(saved) ? goneAt(events, saved) : null;
      return {
        op,
        f: invoked.f,
        by: findHomeCity(invoked) ?? invoked.session.replace(/\..*$/, ""),
        asked: pointOf(invoked),
        saved: saved === undefined ? null : pointOf(saved),
        copies: new Set(events.flatMap(({ kind, site }) => (kind === "apply" ? site : []))).size,
        answered: answered === undefined ? null : { ...pointOf(answered), vc: answered.vc },
        gone: gone === null ? null : { ...pointOf(gone), vc: gone.vc },
      };
    },
  };
}

/**
 * The values of each key at each site. An increment survives in the totals built on it, so only values that start a
 * new chain are stored. An event's `shows` is the id of the write visible after it.
 */
function createValues() {
  const keys = new Map<string, { shown: Arrival; readonly chainStarts: Arrival[] }>();
  const buildsOn = (later: Arrival, earlier: Arrival) =>
    later.shows === later.op && !replacesWholeValue(later.f) && covers(later.shadow, earlier.shadow);
  return {
    add(event: Arrival): void {
      const name = `${event.site} ${event.key}`;
      const key = keys.get(name);
      if (key === undefined) keys.set(name, { shown: event, chainStarts: [] });
      if (key === undefined || event.shows === key.shown.shows) return;
      if (!buildsOn(event, key.shown)) key.chainStarts.push(event);
      key.shown = event;
    },
    /** The first event at which the write's site showed a value that excludes it. */
    firstValueWithout(saved: Arrival): Arrival | undefined {
      if (saved.shows !== saved.op) return saved;
      const isLater = ({ atMs, e }: Arrival) => (atMs - saved.atMs || e - saved.e) > 0;
      const chainStarts = keys.get(`${saved.site} ${saved.key}`)?.chainStarts;
      return chainStarts?.find(
        (later) => isLater(later) && later.shows !== saved.op && !buildsOn(later, saved),
      );
    },
  };
}

const pointOf = ({ site, atMs, e }: TraceEvent): TimePoint => ({ node: site, atMs, e });
