import { loadTotalsOf } from "@/lib/analysis/results/load-totals";
import { measureTable } from "@/lib/analysis/results/measures";
import { describeBusiest, formatProportion, formatShare } from "../load-text";
import { type Figure, timeFigure } from "./figure";

export const loadFigures = {
  "peak-load": {
    label: "load on the busiest site",
    read({ load }, { nameOf }) {
      if (load === undefined) return null;
      const { peakLoad } = loadTotalsOf(load.sites);
      return {
        sentence: describeBusiest(load.sites, "was", nameOf),
        value: formatShare(peakLoad),
        amount: peakLoad,
      };
    },
  },
  "rejected-requests": {
    label: "requests rejected",
    read(result) {
      if (result.load === undefined) return null;
      const { rejected, requests } = loadTotalsOf(result.load.sites);
      const amount = measureTable.rejectedShare.value(result) ?? 0;
      return {
        sentence:
          rejected === 0
            ? "No request was rejected."
            : `${formatProportion(rejected, requests)} requests failed.`,
        value: formatShare(amount),
        label: "of requests rejected",
        amount,
      };
    },
  },
  lag: timeFigure("replicaLagMs", "replication lag", (time) => `Replication lag reached ${time}.`),
} satisfies Record<string, Figure>;
