import { effectOf } from "../../faults/all";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import { intendedFault } from "../outages/absences";
import { createFailoverWatch, unrelatedMs } from "../outages/failovers";
import { siteOf } from "../outcomes";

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
  const aftermath = createAftermath();
  let disturbedUntilMs = -1;
  let vacantSinceMs: number | null = null;

  return {
    add(event: TraceEvent): void {
      const { atMs } = event;
      const failover = watch.add(event);
      aftermath.add(event);
      if (event.kind === "fault" && event.cause === "planned") {
        if (event.verb === "heal") disturbedUntilMs = Math.min(disturbedUntilMs, atMs + unrelatedMs);
        else if (effectOf(event.verb) === "interrupts" && !siteFaults.has(event.verb))
          disturbedUntilMs = Infinity;
      }
      if (event.kind !== "view") return;
      const { handover, primary } = event;
      const isSpontaneous =
        atMs > disturbedUntilMs &&
        (handover === undefined ? !aftermath.includes(vacantSinceMs ?? atMs) : handover.cause === "silent");
      if (failover !== null) aftermath.replaced(failover.from, atMs);
      if (failover !== null && primary !== null && isSpontaneous) {
        const tookMs = handover?.oldBeatsMs.at(-1) ?? atMs - (vacantSinceMs ?? atMs);
        found.push({ from: failover.from as SiteId, to: primary, atMs, tookMs });
      }
      vacantSinceMs = primary === null ? (vacantSinceMs ?? atMs) : null;
    },
    all: () => found.map((each) => ({ ...each, timedOut: true, isPhysical: true })),
  };
}

/**
 * The time that a cluster needs to settle after each planned fault or repair. Where the sites decide, one at any site
 * can move the primary: a Raft leader loses its majority, or a returning VRRP master preempts its backup.
 */
function createAftermath() {
  /** When each site was failed on purpose, until it is repaired. */
  const failedMs = new Map<string | null, number>();
  let lastStepMs = -Infinity;
  /** The trace does not state the failure timeout, so the first planned failover stands in for it. */
  let timeoutMs = 0;

  return {
    add(event: TraceEvent): void {
      // A student who was asked to leave may return at any time.
      const isAskedSite = event.kind === "fault" && failedMs.has(siteOf(event.fields));
      const step = isAskedSite ? event : intendedFault(event);
      if (step === null) return;
      const { forMs } = (step.fields ?? {}) as { readonly forMs?: unknown };
      lastStepMs = Math.max(lastStepMs, step.atMs + (typeof forMs === "number" ? forMs : 0));
      const site = siteOf(step.fields);
      if (siteFaults.has(step.verb)) failedMs.set(site, failedMs.get(site) ?? step.atMs);
      else if (event.kind === "fault" && effectOf(step.verb) === "repairs") failedMs.delete(site);
    },
    replaced(site: string, atMs: number): void {
      timeoutMs ||= atMs - (failedMs.get(site) ?? atMs);
    },
    includes: (atMs: number) => atMs <= lastStepMs + timeoutMs + unrelatedMs,
  };
}
