import { limits } from "../../protocol/limits";
import type { TraceEvent } from "../../protocol/trace";

/** The indices of one node's events, and how many of them have been emitted. */
type NodeLog = { readonly indices: number[]; placed: number };

/** The sites of a pod, its coordinator and its edge. */
const maxNodes = limits.sitesPerPod + 2;

/**
 * Sorts a trace causally. Live traces are stored in arrival order, with tabs up to a second behind the server.
 * Timestamps are estimates, so the sort also preserves each node's order and puts causes before effects. A simulated
 * trace is unchanged.
 */
export function inCausalOrder(received: readonly TraceEvent[]): TraceEvent[] {
  const eventAt = (i: number) => received[i] as TraceEvent;
  const causeOf = causesIn(received);
  const logs = new Map<string, NodeLog>();
  received.forEach(({ site }, i) => {
    const log = logs.get(site) ?? { indices: [], placed: 0 };
    log.indices.push(i);
    logs.set(site, log);
  });
  const ordered: TraceEvent[] = [];
  // A set of the events would take forty times the memory.
  const isPlaced = new Uint8Array(received.length);
  /** Nodes whose next event waits for its cause. */
  const waiting = new Set<NodeLog>();

  function placeUpTo(last: number | undefined): void {
    if (last === undefined || isPlaced[last] === 1) return;
    const log = logs.get(eventAt(last).site);
    // Only a malformed trace has a causal cycle, or a chain through more nodes than a pod has.
    if (log === undefined || waiting.has(log) || waiting.size === maxNodes) return;
    waiting.add(log);
    while (isPlaced[last] === 0) {
      const next = log.indices[log.placed] ?? last;
      log.placed += 1;
      placeUpTo(causeOf(eventAt(next)));
      isPlaced[next] = 1;
      ordered.push(eventAt(next));
    }
    waiting.delete(log);
  }

  // Sort by latest possible time, so that a view precedes the sites' reactions to it.
  const latestMs = received.map(({ atMs, errMs }) => atMs + errMs);
  const byTime = (a: number, b: number) => (latestMs[a] as number) - (latestMs[b] as number);
  for (const i of received.map((_, i) => i).sort(byTime)) placeUpTo(i);
  return ordered;
}

/**
 * Maps an event to the index of its cause: send before receive, append before apply or read, and the edge's invocation
 * before the site's. Vector clocks are not enough: they omit the edge, and a busy site records no messages.
 */
function causesIn(events: readonly TraceEvent[]): (event: TraceEvent) => number | undefined {
  const accepted = new Map<string, number>();
  const invoked = new Map<string, number>();
  const sent = new Map<string, number>();
  events.forEach((event, i) => {
    if (event.kind === "send") sent.set(`${event.site} ${event.e}`, i);
    else if (event.kind === "append" && !accepted.has(event.op)) accepted.set(event.op, i);
    else if (event.kind === "invoke" && event.site === "edge" && !invoked.has(event.id))
      invoked.set(event.id, i);
  });
  return (event) => {
    if (event.kind === "recv") return sent.get(`${event.from} ${event.vc[event.from]}`);
    if (event.kind === "apply") return accepted.get(event.op);
    if (event.kind === "ok") return accepted.get(event.version ?? "");
    return event.kind === "invoke" ? invoked.get(event.id) : undefined;
  };
}
