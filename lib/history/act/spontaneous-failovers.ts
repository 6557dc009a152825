import { effectOf } from "../../faults/all";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { createFailoverWatch, unrelatedMs } from "../outages/failovers";

const siteFaults = new Set(["crash", "pause", "isolate"]);

/**
 * Collects the failovers that no command or injected network fault explains. They are read from the coordinator's
 * views, because a slow site may be replaced before it records its own promotion.
 */
export function createSpontaneousFailovers() {
  const watch = createFailoverWatch();
  const found: {
    readonly from: SiteId;
    readonly to: SiteId;
    readonly atMs: number;
    readonly tookMs: number;
  }[] = [];
  let isUntouched = true;
  let disturbedUntilMs = -1;
  let vacantSinceMs: number | null = null;

  return {
    add(event: TraceEvent): void {
      const { atMs } = event;
      const failover = watch.add(event);
      if (event.kind === "note" && event.byHand !== undefined) isUntouched = false;
      if (event.kind === "fault" && event.cause === "planned") {
        isUntouched = false;
        if (event.verb === "heal") disturbedUntilMs = Math.min(disturbedUntilMs, atMs + unrelatedMs);
        else if (effectOf(event.verb) === "interrupts" && !siteFaults.has(event.verb))
          disturbedUntilMs = Infinity;
      }
      if (event.kind !== "view") return;
      const { handover, primary } = event;
      // Where the sites decide, a fault at any of them can move the primary, even much later.
      const isSpontaneous =
        handover === undefined ? isUntouched : handover.cause === "silent" && atMs > disturbedUntilMs;
      if (failover !== null && primary !== null && isSpontaneous) {
        const tookMs = handover?.oldBeatsMs.at(-1) ?? atMs - (vacantSinceMs ?? atMs);
        found.push({ from: failover.from as SiteId, to: primary, atMs, tookMs });
      }
      vacantSinceMs = primary === null ? (vacantSinceMs ?? atMs) : null;
    },
    all: () => found.map((each) => ({ ...each, timedOut: true, isPhysical: true })),
  };
}
