import { fractions } from "@/lib/analysis/results/measures";
import { describeBusiest, formatProportion, formatShare } from "../load-text";
import { type Figure, measureFigure, timeFigure } from "./figure";

export const loadFigures = {
  "peak-load": measureFigure("peakLoad", "load on the busiest site", (amount, { load }, { nameOf }) => ({
    sentence: describeBusiest(load?.sites ?? [], "was", nameOf),
    value: formatShare(amount),
    amount,
  })),
  "rejected-requests": measureFigure("rejectedShare", "requests rejected", (amount, result) => ({
    sentence:
      amount === 0
        ? "No request was rejected."
        : `${formatProportion(...fractions.rejectedShare(result))} requests failed.`,
    value: formatShare(amount),
    label: "of requests rejected",
    amount,
  })),
  lag: timeFigure("replicaLagMs", "replication lag", (time) => `Replication lag reached ${time}.`),
} satisfies Record<string, Figure>;
