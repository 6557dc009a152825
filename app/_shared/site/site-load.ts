import type { SiteLoad } from "@/lib/protocol/load";

/** Arriving work as a percentage of the site's capacity. Above 100, its queue is growing or full. */
export const loadPctOf = ({ offered }: SiteLoad) => Math.round(offered * 100);

/** "140% load, turning requests away". */
export function describeSiteLoad(load: SiteLoad): string {
  const pct = loadPctOf(load);
  if (load.rejected > 0) return `${pct}% load, turning requests away`;
  return pct > 100 ? `${pct}% load, over capacity` : `${pct}% load`;
}
