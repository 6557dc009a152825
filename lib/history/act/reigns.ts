import { everySiteWrites } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";

/** `site` replaced `before` as primary. */
export type NewLeader = { readonly site: SiteId; readonly before: SiteId; readonly atMs: number };

/** The succession of primaries. */
export type Reigns = {
  readonly add: (event: TraceEvent) => void;
  /** The successor of the site that was primary at `atMs`. Null if there is none, or if every site writes. */
  readonly after: (site: SiteId, atMs: number) => SiteId | null;
  readonly changes: () => readonly NewLeader[];
};

const reignsKept = 200;

/**
 * A tenure ends when the next begins, because a crashed primary never records stepping down and a partitioned one may
 * do so very late.
 */
export function createReigns(): Reigns {
  const reigns: { readonly site: SiteId; readonly sinceMs: number }[] = [];
  let isMany = false;
  return {
    add(event) {
      if (event.kind === "view") isMany = everySiteWrites(event.mode);
      if (event.kind !== "role" || event.role !== "primary" || isMany) return;
      if (reigns.at(-1)?.site === event.site) return;
      reigns.push({ site: event.site as SiteId, sinceMs: event.atMs });
      if (reigns.length > reignsKept) reigns.shift();
    },
    after(site, atMs) {
      const own = reigns.findLastIndex((reign) => reign.site === site && reign.sinceMs <= atMs);
      return own === -1 ? null : (reigns[own + 1]?.site ?? null);
    },
    changes: () =>
      reigns.flatMap(({ site, sinceMs }, i) => {
        const before = reigns[i - 1]?.site;
        return before === undefined ? [] : [{ site, before, atMs: sinceMs }];
      }),
  };
}
