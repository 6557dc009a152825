import { loadSummaryOf } from "@/app/_shared/results/load-text";
import {
  hasSlowWrites,
  minDowntimeMs,
  totalWaitMs,
  waitColumnLabel,
} from "@/app/_shared/results/result-text";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";

/** A cost is shown in bold, and a loss also gets a mark. */
type Cell = { readonly text: string; readonly isCost: boolean; readonly isLoss?: boolean };
export type Column = { readonly name: string; readonly cellOf: (result: ActResult) => Cell };

export const unmeasuredCell: Cell = { text: "–", isCost: false };

const countCell = (count: number): Cell => ({ text: String(count), isCost: count > 0 });

function waitCell(result: ActResult): Cell {
  if (result.downMs < minDowntimeMs) return countCell(0);
  return { text: (totalWaitMs(result) / 1000).toFixed(1), isCost: true };
}

/** "?" marks a lower bound: some writes are unaccounted for. */
function lossCell({ lostWrites, unknownWrites }: ActResult): Cell {
  const isLoss = lostWrites > 0;
  return { text: `${lostWrites}${unknownWrites === undefined ? "" : "?"}`, isCost: isLoss, isLoss };
}

function latencyCell(result: ActResult): Cell {
  const ms = result.writeP50Ms ?? 0;
  return { text: `${(ms / 1000).toFixed(ms < 95 ? 2 : 1)} s`, isCost: hasSlowWrites(result) };
}

function loadCell({ load }: ActResult, figure: "peak" | "rejected"): Cell {
  const summary = load && loadSummaryOf(load);
  return { text: summary?.[figure] ?? "–", isCost: summary?.hasRejections ?? false };
}

/** The comparison table's four columns. The last two depend on what the acts were about. */
export function columnsOf(acts: readonly ActSnapshot[]): readonly Column[] {
  const results = acts.flatMap(({ result }) => result ?? []);
  const first = [
    { name: waitColumnLabel(acts), cellOf: waitCell },
    { name: "writes lost", cellOf: lossCell },
  ];
  if (results.some(({ load }) => load !== undefined))
    return [
      ...first,
      { name: "busiest site", cellOf: (result) => loadCell(result, "peak") },
      { name: "requests rejected", cellOf: (result) => loadCell(result, "rejected") },
    ];
  const comparesLatency = results.some(hasSlowWrites) && results.every(({ merges }) => merges === null);
  return [
    ...first,
    { name: "stale reads", cellOf: ({ staleReads }) => countCell(staleReads) },
    comparesLatency
      ? { name: "write latency", cellOf: latencyCell }
      : { name: "conflicts", cellOf: ({ conflicts }) => countCell(conflicts) },
  ];
}
