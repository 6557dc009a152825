import { every, type Timing } from "../../lib/net/timing";
import type { PodObservation } from "../../lib/snapshot/observation";
import { mayWriteUnseen, whyNobodyWrites } from "../../lib/snapshot/sides";
import { mayWriteOffline } from "../../lib/snapshot/unseen-sites";
import type { PodTrace } from "./pod-trace";

type WriteAvailability = {
  readonly downForMs: () => number;
  readonly isDown: () => boolean;
  /** True if the last outage ended only because the server could no longer confirm it, so writes may not have resumed. */
  readonly isEndUnconfirmed: () => boolean;
  readonly close: () => void;
};

const pollEveryMs = 250;
/** Peers report the loss of a site within this time. One that stays unseen for longer was really running. */
const witnessLagMs = 3_000;
const unseenText = "Sites that have lost the lab server may be accepting writes.";

/** Polls whether any site can accept a write, and traces each change. This drives the downtime stopwatch. */
export function watchWriteAvailability(options: {
  readonly timing: Timing;
  readonly observe: () => PodObservation;
  /** False until a site has sent a status report. */
  readonly isKnown: () => boolean;
  readonly trace: Pick<PodTrace, "record">;
}): WriteAvailability {
  let downForMs = 0;
  let unseenForMs = 0;
  let isKnown = false;
  let canWrite: boolean | null = null;
  /** The last reading. A change counts only after two equal readings, so that a passing state is not traced. */
  let last: "up" | "unseen" | "down" | null = null;
  let unconfirmedSinceMs: number | null = null;

  function poll(): void {
    isKnown ||= options.isKnown();
    if (!isKnown) return;
    const pod = options.observe();
    const why = whyNobodyWrites(pod);
    const isInDoubt = () => mayWriteUnseen(pod) || (canWrite !== false && mayWriteOffline(pod));
    const reading = why === null ? "up" : isInDoubt() ? "unseen" : "down";
    const isAvailable = reading !== "down";
    // `unseen` counts as either, because only two polls fit between the end of a lease and the promotion.
    if (isAvailable !== canWrite && (last === reading || last === "unseen")) {
      canWrite = isAvailable;
      unconfirmedSinceMs = reading === "unseen" ? pod.nowMs : null;
      const texts = {
        up: "The cluster accepts writes.",
        unseen: unseenText,
        down: `Nobody can write. ${why}`,
      };
      options.trace.record("coordinator", {
        kind: "note",
        text: texts[reading].slice(0, 500),
        canWrite,
        ...(!canWrite && unseenForMs > witnessLagMs && { wasUnseen: true }),
      });
    }
    if (reading === "up" || (pod.lastSavedMs ?? 0) > (unconfirmedSinceMs ?? 0)) unconfirmedSinceMs = null;
    last = reading;
    unseenForMs = reading === "unseen" ? unseenForMs + pollEveryMs : 0;
    downForMs = isAvailable ? 0 : downForMs + pollEveryMs;
  }

  return {
    downForMs: () => downForMs,
    isDown: () => canWrite === false,
    isEndUnconfirmed: () => unconfirmedSinceMs !== null,
    close: every(options.timing, pollEveryMs, poll),
  };
}
