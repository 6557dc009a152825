import { type SiteId, siteIdSchema } from "../../protocol/ids";
import type { FastClock } from "../../protocol/lab/result/fast-clock";
import { type CityLoss, isLostToClock } from "../../protocol/lab/seat";
import type { PartitionTracker } from "../history/cluster/partitions";
import type { Write } from "../history/writes/write";

type Evidence = {
  /** The maximum skew per site, in ms. */
  readonly fast: ReadonlyMap<SiteId, number>;
  readonly losses: readonly CityLoss[];
  /** Operation ids of acknowledged writes. */
  readonly saved: Iterable<string>;
  readonly write: (op: string) => Write | undefined;
  readonly rule: string;
};

/** Sites follow the server's clock, so only one that was changed while offline is this far ahead by itself. */
export const changedClockMs = 5_000;

/** The sites that the lab set ahead or, if it skewed no clock, those whose changed clock let an older write win. */
export function fastSitesOf({ fast, slow }: PartitionTracker, losses: readonly CityLoss[]): Evidence["fast"] {
  if (fast().size + slow().size > 0) return fast();
  return new Map(
    losses.flatMap(({ why }) =>
      why.kind === "overwritten" && isLostToClock(why) && why.aheadMs >= changedClockMs
        ? [[why.by, Math.round(why.aheadMs / 1000) * 1000] as const]
        : [],
    ),
  );
}

/**
 * The clock that was furthest ahead, or null if none was fast. `beat` is a newer write that lost because of it;
 * `learned` is one that still won thanks to its hybrid logical clock.
 */
export function fastClockOf({ fast, losses, saved, write, rule }: Evidence): FastClock | null {
  const [first] = [...fast].sort(([, a], [, b]) => b - a);
  if (first === undefined) return null;
  const [site, aheadMs] = first;
  const beat = beatenBy(site, losses);
  if (beat !== null || rule !== "lww-hlc") return { site, aheadMs, beat, learned: null };
  for (const op of saved) {
    const learned = learnedFrom(site, write(op), write);
    if (learned !== null) return { site, aheadMs, beat, learned };
  }
  return { site, aheadMs, beat, learned: null };
}

/** Among the writes that lost to an older write from `site`, the one with the largest time gap. */
function beatenBy(site: SiteId, losses: readonly CityLoss[]): FastClock["beat"] {
  const beaten = losses.flatMap(({ savedBy, why }) =>
    savedBy !== site && why.kind === "overwritten" && why.by === site && why.theirsMs < why.mineMs
      ? [{ site: savedBy, atMs: why.mineMs, byMs: why.theirsMs }]
      : [],
  );
  const [longest = null] = beaten.sort((a, b) => b.atMs - b.byMs - (a.atMs - a.byMs));
  return longest;
}

/**
 * Detects a write that correctly replaced one from the fast site despite having an earlier wall time, because its
 * hybrid logical clock had advanced.
 */
function learnedFrom(fast: SiteId, later: Write | undefined, write: Evidence["write"]): FastClock["learned"] {
  const older = write(later?.over ?? "");
  const site = siteIdSchema.safeParse(later?.author);
  if (later === undefined || older?.author !== fast || !site.success || site.data === fast) return null;
  const leadMs = older.wallMs - later.wallMs;
  return leadMs > 0 ? { site: site.data, atMs: later.atMs, seenMs: later.atMs + leadMs } : null;
}
