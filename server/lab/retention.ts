/** How long a lab is kept in the store, and how long in memory. */

import { tryLimits } from "../catalogue";
import type { LabEventOf } from "./events";
import { type LabState, runnersOf } from "./state";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

/** By default, a class is kept for this long after its last use: a term, its marking and its resits. */
export const keptForDays = 200;
export const keptForMs = keptForDays * dayMs;

/** A new lab's expiry. Any explicit limit is counted from now, and is never extended. */
export function firstExpiry(
  { kind, ttlMinutes }: { readonly kind?: "try" | undefined; readonly ttlMinutes?: number | undefined },
  labTtlMs: number | null,
  nowMs: number,
): Pick<LabEventOf<"created">, "expiry" | "expiresAtMs"> {
  const minutes = Math.min(ttlMinutes ?? Infinity, kind === "try" ? tryLimits.ttlMinutes : Infinity);
  if (minutes === Infinity && labTtlMs === null)
    return { expiry: "after-use", expiresAtMs: renewalAt(nowMs).expiresAtMs };
  const lifeMs = Math.min(labTtlMs ?? keptForMs, Math.round(minutes * minuteMs));
  return { expiry: "fixed", expiresAtMs: nowMs + lifeMs };
}

/** With an hour to spare, so that a lab in use stores one event an hour. */
export function renewalAt(nowMs: number): LabEventOf<"renewed"> {
  return { type: "renewed", expiresAtMs: nowMs + keptForMs + hourMs };
}

/** Whether a use at this time must be stored. */
export function needsRenewal(lab: LabState, nowMs: number): boolean {
  return lab.expiry === "after-use" && lab.expiresAtMs < nowMs + keptForMs;
}

/** Long enough for a request to get from loading a lab to waking it. */
export const leastStayMs = minuteMs;

/**
 * How long a lab stays in memory once it rests. To a running cluster, unloading is a server restart: its counts become
 * lower bounds, and its bots lose their disks.
 */
export function stayMs(lab: LabState): number {
  const runners = lab.pods.flatMap(({ id, isClosed }) => (isClosed ? [] : runnersOf(lab, id)));
  if (runners.some(({ isBot }) => isBot)) return 14 * dayMs;
  return runners.length > 0 ? dayMs : leastStayMs;
}
