import { everySiteWrites } from "../../protocol/deciders";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Outage } from "../../protocol/lab/snapshot";
import type { TraceEvent } from "../../protocol/trace";

/** Splits an outage into detection, promotion and recovery time. */
export type FailoverPhases = {
  readonly add: (event: TraceEvent) => void;
  /** Null if the outage is ongoing or included no failover. */
  readonly of: (outage: Outage | null) => ActResult["phases"];
};

type Step = { atMs: number; readonly kind: "detected" | "promoted"; readonly site: string };

const maxSteps = 200;

/** Tracks failure detections and promotions. */
export function createFailoverPhases(): FailoverPhases {
  const steps: Step[] = [];
  let leader: string | null = null;
  /** Every site accepts writes, so there is no failover. */
  let isMultiWriter = false;

  function note(step: Step): void {
    if (steps.push(step) > maxSteps) steps.shift();
  }

  function onLeader(site: string, atMs: number): void {
    if (isMultiWriter) return;
    const last = steps.findLast(({ kind }) => kind === "promoted");
    if (site !== leader && leader !== null) note({ atMs, kind: "promoted", site });
    // In a live run the coordinator's view may be traced before the site's own event, although it is later: the
    // earlier time counts.
    else if (last?.site === site) last.atMs = Math.min(last.atMs, atMs);
    leader = site;
  }

  return {
    add(event) {
      const { atMs, site } = event;
      if (event.kind === "detect" && event.state === "dead" && event.target === leader)
        note({ atMs, kind: "detected", site: event.target });
      // Under consensus, becoming a candidate marks detection of the leader's failure.
      else if (event.kind === "role" && event.role === "candidate") note({ atMs, kind: "detected", site });
      else if (event.kind === "role" && event.role === "primary") onLeader(site, atMs);
      else if (event.kind === "view") {
        isMultiWriter = everySiteWrites(event.mode);
        if (isMultiWriter) leader = null;
        else if (event.primary !== null) onLeader(event.primary, atMs);
      }
    },
    of(outage) {
      if (outage === null || outage.firstOkMs === null) return null;
      const { lastOkMs, firstOkMs } = outage;
      const within = steps.filter(({ atMs }) => atMs >= lastOkMs && atMs <= firstOkMs);
      const decided = within.findLast(({ kind }) => kind === "promoted");
      if (decided === undefined) return null;
      const noticed = within.find(({ kind, atMs }) => kind === "detected" && atMs <= decided.atMs) ?? decided;
      return {
        noticedMs: noticed.atMs - lastOkMs,
        decidedMs: decided.atMs - noticed.atMs,
        savedMs: firstOkMs - decided.atMs,
      };
    },
  };
}
