import type { ClusterHistory } from "../../lib/analysis/history/cluster/history";
import type { SiteId } from "../../lib/protocol/ids";

/** How far the sites' traces have arrived, on the pod's clock. Whatever waits for traces waits for this. */
export type Watermark = {
  /** The site has uploaded everything that it recorded up to `atMs`. */
  readonly advance: (site: string, atMs: number) => void;
  /** Every site in contact has uploaded its trace up to this time, or else is `uploading`. It never goes back. */
  readonly untilMs: () => number;
  /**
   * The sites in contact whose traces have yet to reach this time, which by default is the watermark. A site that was
   * away by then must also have reported the rest of its absence.
   */
  readonly uploading: (untilMs?: number) => readonly SiteId[];
};

/** One slow phone must not freeze the room's screens, so a site that is further behind is named instead of awaited. */
const maxLagMs = 2_000;

export function createWatermark(history: ClusterHistory, nowMs: () => number): Watermark {
  const reachedMs = new Map<string, number>();
  let markMs = 0;

  function inContact() {
    const latest = new Map(history.absences().map((absence) => [absence.site, absence]));
    return history.sites.flatMap((site) => {
      const [atMs, absence] = [reachedMs.get(site), latest.get(site)];
      return atMs === undefined || absence?.toMs === null ? [] : { site, atMs, absence };
    });
  }

  function untilMs(): number {
    const slowestMs = Math.min(nowMs(), ...inContact().map(({ atMs }) => atMs));
    markMs = Math.max(markMs, slowestMs, nowMs() - maxLagMs);
    return markMs;
  }

  return {
    advance: (site, atMs) => void reachedMs.set(site, atMs),
    untilMs,
    uploading: (endMs = untilMs()) =>
      inContact().flatMap(({ site, atMs, absence }) => {
        const returnedMs = absence && absence.fromMs <= endMs ? absence.toMs : null;
        return atMs < Math.max(endMs, returnedMs ?? 0) ? site : [];
      }),
  };
}
