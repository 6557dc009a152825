import { every, type Timing } from "../../lib/net/timing";
import type { TraceBody } from "../../lib/protocol/trace";

/** Polls whether any site can accept a write, and traces each change. This drives the downtime stopwatch. */
export function watchWriteAvailability(options: {
  readonly timing: Timing;
  readonly whyNobodyWrites: () => string | null;
  /** True if a site that the server cannot hear may be accepting writes. That neither begins nor ends an outage. */
  readonly mayWriteUnseen: () => boolean;
  /** False until a site has sent a status report. */
  readonly isKnown: () => boolean;
  readonly record: (body: TraceBody) => void;
}): { readonly downForMs: () => number; readonly isDown: () => boolean; readonly close: () => void } {
  let downForMs = 0;
  let isKnown = false;
  let canWrite: boolean | null = null;
  /** The last reading. A change counts only after two equal readings, so that a passing state is not traced. */
  let seen: boolean | null = null;

  function poll(): void {
    isKnown ||= options.isKnown();
    if (!isKnown) return;
    const why = options.whyNobodyWrites();
    const isAvailable = why === null || (canWrite !== false && options.mayWriteUnseen());
    if (isAvailable === seen && isAvailable !== canWrite) {
      canWrite = isAvailable;
      const text = isAvailable ? "The cluster accepts writes." : `Nobody can write. ${why}`.slice(0, 500);
      options.record({ kind: "note", text, canWrite });
    }
    seen = isAvailable;
    downForMs = isAvailable ? 0 : downForMs + pollEveryMs;
  }

  return {
    downForMs: () => downForMs,
    isDown: () => canWrite === false,
    close: every(options.timing, pollEveryMs, poll),
  };
}

const pollEveryMs = 250;
