/** When the direct links between sites worked, according to the sites' own traces. */

import type { SiteId } from "../../protocol/ids";
import type { TraceEvent } from "../../protocol/trace";
import type { Interval } from "./availability";

type Change = { readonly site: string; readonly atMs: number; readonly direct: readonly SiteId[] };

/** A busy link misses an answer now and then. */
const minGapMs = 1_000;

/** Returns a lookup of the parts of a site's absence in which it did not hear a peer, or the peer did not hear it. */
export function directLinkGapsIn(events: readonly TraceEvent[]) {
  const changes = new Map<string, Change[]>();
  for (const event of events) {
    if (event.kind !== "note" || event.direct === undefined) continue;
    const own = changes.get(event.site) ?? [];
    own.push({ site: event.site, atMs: event.atMs, direct: event.direct });
    changes.set(event.site, own);
  }
  return (absent: SiteId, peer: SiteId, { fromMs, toMs }: Interval): readonly Interval[] => {
    // The absent site's last changes may never have been uploaded, so the peer decides how the absence began.
    const own = (changes.get(absent) ?? []).filter(({ atMs }) => atMs >= fromMs);
    const both = [...own, ...(changes.get(peer) ?? [])].sort((a, b) => a.atMs - b.atMs);
    const hearing = new Set<string>([absent]);
    const gaps: Interval[] = [];
    let downMs: number | null = Number.NEGATIVE_INFINITY;
    for (const { site, atMs, direct } of both) {
      if (direct.includes(site === absent ? peer : absent)) hearing.add(site);
      else hearing.delete(site);
      if (hearing.size < 2) downMs ??= atMs;
      else if (downMs !== null) {
        gaps.push({ fromMs: downMs, toMs: atMs });
        downMs = null;
      }
    }
    if (downMs !== null) gaps.push({ fromMs: downMs, toMs: Number.POSITIVE_INFINITY });
    return gaps
      .filter((gap) => gap.toMs - gap.fromMs >= minGapMs && gap.fromMs < toMs && gap.toMs > fromMs)
      .map((gap) => ({ fromMs: Math.max(fromMs, gap.fromMs), toMs: Math.min(toMs, gap.toMs) }));
  };
}
