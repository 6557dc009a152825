import type { ActResult } from "../../lib/protocol/lab/lesson";

/** Where each field of a release's flat result is now. */
function flatten(result: ActResult): object {
  const { writes, foreground, outage, merge, primaryChanges } = result;
  return {
    ...result,
    ...writes,
    ...result.requests,
    ...result.waits,
    ...result.verdict,
    ...result.notes,
    ...(outage ?? { downMs: 0, phases: null }),
    ...(primaryChanges ?? { falseFailovers: 0, twoPrimariesMs: 0 }),
    lostWrites: writes.lost,
    refused: writes.failed,
    leaderChanges: primaryChanges?.count ?? 0,
    unplannedFailovers: primaryChanges?.unplanned,
    sides: result.partition?.sides ?? [],
    gone: result.crash?.sites ?? [],
    merges: merge?.votes ?? null,
    mergeRule: merge?.rule,
    failover: result.failover && { ...result.failover, timedOut: result.failover.trigger === "timeout" },
    foreground: typeof foreground === "object" && {
      ...foreground,
      ...foreground.requests,
      refused: foreground.failed,
    },
  };
}

/** Gives every act's result in a report or a snapshot the names that the releases used, to compare their figures. */
export function withReleasedNames(served: unknown): unknown {
  return JSON.parse(JSON.stringify(served), (name, value) =>
    name === "result" && value?.verdict ? flatten(value) : value,
  );
}
