import type { TraceEvent } from "../protocol/trace";
import type { EventOf } from "./outcomes";

/**
 * A key from before the operator emptied the pod is another register than the key of that name afterwards: a read that
 * finds nothing then has missed nothing. Gives the earlier ones names of their own; without a reset, the same events.
 */
export function withKeysApart(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const resets = resetsIn(events);
  if (resets.length === 0) return events;
  /** By operation, how many resets came before it. */
  const after = new Map<string, number>();
  for (const event of events) {
    if (event.kind === "invoke" && !after.has(event.id))
      after.set(event.id, resets.filter(({ atMs }) => atMs <= event.atMs).length);
    // The epoch knows better than the time: a site that is cut off goes on with the old data.
    else if (event.kind === "ok" || event.kind === "append")
      after.set(opOf(event), resets.filter(({ epoch }) => epoch <= event.epoch).length);
  }
  return events.map((event) => {
    if (!("key" in event)) return event;
    const before = after.get(opOf(event)) ?? resets.length;
    return before === resets.length ? event : { ...event, key: `${event.key} (before reset ${before + 1})` };
  });
}

const opOf = (event: Extract<TraceEvent, { key: string }>) => ("id" in event ? event.id : event.op);

/** The views with which a pod began anew, empty. Each follows its order, once the sites have paused their writes. */
export function resetsIn(events: readonly TraceEvent[]): readonly EventOf<"view">[] {
  const resets: EventOf<"view">[] = [];
  let isOrdered = false;
  let generation = 0;
  for (const event of events) {
    if (event.kind === "fault" && event.verb === "reset") isOrdered = true;
    if (event.kind !== "view" || (event.generation ?? 0) <= generation) continue;
    if (isOrdered) resets.push(event);
    isOrdered = false;
    generation = event.generation ?? 0;
  }
  return resets;
}
