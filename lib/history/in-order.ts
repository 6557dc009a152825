import { limits } from "../protocol/limits";
import type { TraceEvent } from "../protocol/trace";

/** One node's events, and how many of them have their place. */
type Account = { readonly events: TraceEvent[]; placed: number };

/** The sites of a pod, its coordinator and its edge. */
const nodesMost = limits.sitesPerPod + 2;

/**
 * A trace in the order in which things happened. A live one is kept as it arrived: the server's own events at once,
 * those of each tab up to a second later. Clocks are only estimated, so time alone does not decide: each node's own
 * order stays, and nothing comes before what it names as its cause. A simulated trace stays as it is.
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
    // Causes in a circle, or through more nodes than a pod has, are somebody's invention.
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

  // By the latest moment that each may have had, so that a view comes before what a site did about it.
  for (const event of told.toSorted((a, b) => a.atMs + a.errMs - (b.atMs + b.errMs))) placeUpTo(event);
  return [...placed];
}

/**
 * A message is sent before it is received, a write accepted before it is applied or shown, and the edge asks before a
 * site is asked. Vector clocks alone would not do: the edge is in none, and a busy site records no messages.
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
