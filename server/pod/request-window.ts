/** Flow control of the requests to one page. See `lib/decisions/slow-phones.md`. */

import { clientTimeoutMs, limits } from "../../lib/protocol/limits";

type HeldRequest = { readonly send: () => void; readonly reject: () => void };
type Options = {
  readonly now: () => number;
  /** Asks the page to confirm once it has started every earlier request. `hasRejected` tells it that it is slow. */
  readonly requestCredit: (hasRejected: boolean, confirm: () => void) => void;
};

/** Requests that a page may have yet to start. */
export const windowSize = 8;
const maxHoldMs = 500;

export function createRequestWindow({ now, requestCredit }: Options): (request: HeldRequest) => void {
  let held: (HeldRequest & { readonly sinceMs: number })[] = [];
  /** Bots never confirm, and so are not limited. */
  let room = Infinity;

  function sendHeld(hasRejected: boolean): void {
    const due = held.splice(0, room);
    room -= due.length;
    for (const { send } of due) send();
    if (room === 0 && due.length > 0) requestCredit(hasRejected, onConfirmed);
  }

  function onConfirmed(): void {
    const ageMs = (sinceMs: number) => now() - sinceMs;
    const late = held.filter(({ sinceMs }) => ageMs(sinceMs) > maxHoldMs);
    held = held.slice(late.length);
    // A page that was silent for a whole timeout was away rather than slow, so its clients time out.
    const rejected = late.some(({ sinceMs }) => ageMs(sinceMs) > clientTimeoutMs) ? [] : late;
    for (const { reject } of rejected) reject();
    room = windowSize;
    sendHeld(rejected.length > 0);
  }

  requestCredit(false, onConfirmed);
  return (request) => {
    held.push({ ...request, sinceMs: now() });
    // Bounds the queue of a page that stays connected but never confirms. The oldest request times out.
    if (held.length > limits.pendingOps) held.shift();
    sendHeld(false);
  };
}
