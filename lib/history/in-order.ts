import { limits } from "../protocol/limits";
import type { TraceEvent } from "../protocol/trace";

/** One node's events, and how many of them have been emitted. */
type Account = { readonly events: TraceEvent[]; placed: number };

/** The sites of a pod, its coordinator and its edge. */
const nodesMost = limits.sitesPerPod + 2;

/**
 * Sorts a trace causally. Live traces are stored in arrival order, with tabs up to a second behind the server.
 * Timestamps are estimates, so the sort also preserves each node's order and puts causes before effects. A simulated
 * trace is unchanged.
 */
export function inCausalOrder(told: readonly TraceEvent[]): TraceEvent[] {
  const causeOf = causesIn(told);
  const accounts = new Map<string, Account>();
  for (const event of told) {
    const account = accounts.get(event.site) ?? { events: [], placed: 0 };
    account.events.push(event);
    accounts.set(event.site, account);
  }
  const placed = new Set<TraceEvent>();
  /** Nodes whose next event waits for its cause. */
  const waiting = new Set<Account>();

  function placeUpTo(last: TraceEvent | undefined): void {
    const account = accounts.get(last?.site ?? "");
    if (last === undefined || account === undefined) return;
    // Only a malformed trace has a causal cycle, or a chain through more nodes than a pod has.
    if (waiting.has(account) || waiting.size === nodesMost) return;
    waiting.add(account);
    while (!placed.has(last)) {
      const event = account.events[account.placed] ?? last;
      account.placed += 1;
      placeUpTo(causeOf(event));
      placed.add(event);
    }
    waiting.delete(account);
  }

  // Sort by latest possible time, so that a view precedes the sites' reactions to it.
  for (const event of told.toSorted((a, b) => a.atMs + a.errMs - (b.atMs + b.errMs))) placeUpTo(event);
  return [...placed];
}

/**
 * Maps an event to its cause: send before receive, append before apply or read, and the edge's invocation before the
 * site's. Vector clocks are not enough: they omit the edge, and a busy site records no messages.
 */
function causesIn(events: readonly TraceEvent[]): (event: TraceEvent) => TraceEvent | undefined {
  const accepted = new Map<string, TraceEvent>();
  const asked = new Map<string, TraceEvent>();
  const sent = new Map<string, TraceEvent>();
  for (const event of events) {
    if (event.kind === "send") sent.set(`${event.site} ${event.e}`, event);
    else if (event.kind === "append" && !accepted.has(event.op)) accepted.set(event.op, event);
    else if (event.kind === "invoke" && event.site === "edge" && !asked.has(event.id))
      asked.set(event.id, event);
  }
  return (event) => {
    if (event.kind === "recv") return sent.get(`${event.from} ${event.vc[event.from]}`);
    if (event.kind === "apply") return accepted.get(event.op);
    if (event.kind === "ok") return accepted.get(event.version ?? "");
    return event.kind === "invoke" ? asked.get(event.id) : undefined;
  };
}
