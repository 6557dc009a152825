import { describeSiteLoad, loadPctOf } from "@/app/_shared/site/site-load";
import type { SiteLoad } from "@/lib/protocol/load";

/** The load on the student's own site. Keep it outside live regions: it changes every second. */
export function OwnLoad({ load }: { readonly load: SiteLoad }) {
  return (
    <div className="mb-3 shrink-0">
      <p className="text-note font-city tabular-nums">Your site: {describeSiteLoad(load)}</p>
      <div aria-hidden="true" className="mt-1 h-3 overflow-hidden rounded-full border border-text">
        <div className="h-full bg-text" style={{ width: `${Math.min(100, loadPctOf(load))}%` }} />
      </div>
    </div>
  );
}
