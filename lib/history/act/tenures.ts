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

const maxTenures = 200;

/**
 * A tenure ends when the next begins, because a crashed primary never records stepping down and a partitioned one may
 * do so very late.
 */
export function createTenures(): Tenures {
  const promotions: { readonly site: SiteId; readonly sinceMs: number }[] = [];
  let tenures = promotions;
  let isMultiWriter = false;
  return {
    add(event) {
      if (event.kind === "view") isMultiWriter = everySiteWrites(event.mode);
      if (event.kind !== "role" || event.role !== "primary" || isMultiWriter) return;
      // A slow site may report its promotion after its successor has.
      const place = promotions.findLastIndex(({ sinceMs }) => sinceMs <= event.atMs) + 1;
      promotions.splice(place, 0, { site: event.site as SiteId, sinceMs: event.atMs });
      if (promotions.length > maxTenures) promotions.shift();
      tenures = promotions.filter(({ site }, i) => site !== promotions[i - 1]?.site);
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
