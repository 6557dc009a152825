import type { SiteLoad } from "@/lib/protocol/load";

/** Arriving work as a percentage of the site's capacity. Above 100, its queue is growing or full. */
export const loadPctOf = ({ offered }: SiteLoad) => Math.round(offered * 100);

/** "140% load, rejecting requests". */
export function describeSiteLoad(load: SiteLoad): string {
  const pct = loadPctOf(load);
  if (load.rejected > 0) return `${pct}% load, rejecting requests`;
  return pct > 100 ? `${pct}% load, over capacity` : `${pct}% load`;
}
