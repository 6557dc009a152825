import { loadTotalsOf } from "@/lib/analysis/results/load-totals";
import type { ActSiteLoad } from "@/lib/protocol/lab/act-load";
import { LoadBars } from "./load-bars";
import { headroomRowsOf, loadRowsOf } from "./load-rows";
import { type DiagramProps, Figure } from "./parts";

/** Replication that takes this much of a site's capacity is worth pointing out. */
const heavyReplication = 0.2;

function LoadDiagram({ data: { sites }, nameOf }: DiagramProps<"load">) {
  return (
    <Figure kind="load" caption={captionOf(sites)}>
      <LoadBars
        rows={headroomRowsOf(sites, nameOf) ?? loadRowsOf(sites, nameOf)}
        className="@[36em]:text-[0.82em]"
      />
    </Figure>
  );
}

function captionOf(sites: readonly ActSiteLoad[]): string {
  const { running, rejected, peakLoad } = loadTotalsOf(sites);
  if (running.some(({ inheritedShare }) => inheritedShare !== undefined))
    return `The ${running.length > 1 ? "survivors" : "survivor"} had ${rejected > 0 || peakLoad > 1 ? "too little" : "enough"} spare capacity for the clients of a failed site.`;
  if (running.every(({ replication = 0 }) => replication >= heavyReplication))
    return "Every site also had to apply the writes that the others accepted.";
  if (rejected > 0) return "Requests beyond a site’s capacity were rejected once its queue was full.";
  return peakLoad > 1
    ? "Requests beyond a site’s capacity had to queue."
    : "Every site stayed within its capacity.";
}

export const loadDiagrams = { load: LoadDiagram };
