import { everySiteWrites } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";

/** `site` replaced `before` as primary. */
export type PrimaryChange = { readonly site: SiteId; readonly before: SiteId; readonly atMs: number };

/** The succession of primaries. */
export type Tenures = {
  readonly add: (event: TraceEvent) => void;
  /** The successor of the site that was primary at `atMs`. Null if there is none, or if every site writes. */
  readonly after: (site: SiteId, atMs: number) => SiteId | null;
  readonly changes: () => readonly PrimaryChange[];
};

/** `endedMs` is when the site itself stepped down. */
type Promotion = {
  readonly site: SiteId;
  readonly epoch: number;
  readonly sinceMs: number;
  endedMs?: number;
};

const maxTenures = 200;
/** Two VRRP backups can claim the role at once. The loser gives way within this time. */
const raceMs = 1_000;

/** False for a deposed primary that restarts in its old epoch, and for a backup that loses a race. */
function tookOver({ site, epoch, endedMs }: Promotion, earlier: readonly Promotion[]): boolean {
  const isStale =
    earlier.some((each) => each.site === site && each.epoch === epoch) &&
    earlier.some((each) => each.epoch > epoch);
  const isWinner = (rival: Promotion) =>
    endedMs !== undefined &&
    rival.site !== site &&
    endedMs - rival.sinceMs < raceMs &&
    (rival.endedMs ?? endedMs) >= endedMs;
  return !isStale && !earlier.some(isWinner);
}

/**
 * A tenure ends when the next begins, because a crashed primary never records stepping down and a partitioned one may
 * do so very late.
 */
export function createTenures(): Tenures {
  const promotions: Promotion[] = [];
  let tenures = promotions;
  let isMultiWriter = false;
  return {
    add(event) {
      if (event.kind === "view") isMultiWriter = everySiteWrites(event.mode);
      if (event.kind !== "role" || isMultiWriter) return;
      if (event.role === "primary") {
        // A slow site may report its promotion after its successor has.
        const place = promotions.findLastIndex(({ sinceMs }) => sinceMs <= event.atMs) + 1;
        promotions.splice(place, 0, { site: event.site as SiteId, epoch: event.epoch, sinceMs: event.atMs });
        if (promotions.length > maxTenures) promotions.shift();
      } else {
        const open = promotions.filter(({ site, endedMs }) => site === event.site && endedMs === undefined);
        if (open.length === 0) return;
        for (const each of open) each.endedMs = event.atMs;
      }
      tenures = promotions
        .filter((each, i) => tookOver(each, promotions.slice(0, i)))
        .filter(({ site }, i, all) => site !== all[i - 1]?.site);
    },
    after(site, atMs) {
      const own = tenures.findLastIndex((tenure) => tenure.site === site && tenure.sinceMs <= atMs);
      return own === -1 ? null : (tenures[own + 1]?.site ?? null);
    },
    changes: () =>
      tenures.flatMap(({ site, sinceMs }, i) => {
        const before = tenures[i - 1]?.site;
        return before === undefined ? [] : [{ site, before, atMs: sinceMs }];
      }),
  };
}
