import { type Findings, findingsOf } from "@/lib/history/act/findings";
import { loadTotalsOf } from "@/lib/history/act/load-totals";
import { formatDuration } from "@/lib/protocol/format";
import { formatShare } from "./load-text";
import type { PlayedAct } from "./wording";

/** A cost is shown in bold, and a loss also gets a mark. */
export type Cell = { readonly text: string; readonly isCost: boolean; readonly isLoss?: boolean };

/** A write latency that students notice. */
const slowWriteMs = 500;
const unmeasured: Cell = { text: "–", isCost: false };
const countCell = (count: number): Cell => ({ text: String(count), isCost: count > 0 });

function loadCell({ result: { load } }: Findings, figure: "peak" | "rejected"): Cell {
  if (load === undefined) return unmeasured;
  const { peakLoad, rejected, requests } = loadTotalsOf(load.sites);
  return {
    text: formatShare(figure === "peak" ? peakLoad : rejected / Math.max(1, requests)),
    isCost: rejected > 0,
  };
}

const cells = {
  "recovery time": ({ wait: { kind, ms } }) =>
    kind === "no-wait" || kind === "city-wait" ? countCell(0) : { text: formatDuration(ms), isCost: true },
  // "?" marks a lower bound: some writes are unaccounted for.
  "writes lost": ({ result: { lostWrites: lost, unknownWrites } }) => ({
    text: `${lost}${unknownWrites ? "?" : ""}`,
    isCost: lost > 0,
    isLoss: lost > 0,
  }),
  "stale reads": ({ result }) => countCell(result.staleReads),
  conflicts: ({ result }) => countCell(result.conflicts),
  "write latency": ({ result: { writeP50Ms: ms } }) =>
    ms === null ? unmeasured : { text: formatDuration(ms), isCost: ms >= slowWriteMs },
  "busiest site": (findings) => loadCell(findings, "peak"),
  "requests rejected": (findings) => loadCell(findings, "rejected"),
} satisfies Record<string, (findings: Findings) => Cell>;

/** The table that compares acts on the projector and in the report. Each row covers a whole act. */
export function comparisonOf(acts: readonly PlayedAct[]) {
  const hasLoad = acts.some(({ result }) => result.load !== undefined);
  const isAboutLatency =
    acts.some(({ result }) => (result.writeP50Ms ?? 0) >= slowWriteMs) &&
    acts.every(({ result }) => result.merges === null);
  const columns: readonly (keyof typeof cells)[] = hasLoad
    ? ["recovery time", "writes lost", "busiest site", "requests rejected"]
    : ["recovery time", "writes lost", "stale reads", isAboutLatency ? "write latency" : "conflicts"];
  const hasRepeatedSystem = new Set(acts.map(({ system }) => system)).size < acts.length;
  const rows = acts.map((act) => {
    const findings = findingsOf(act);
    const row = columns.map(
      (column): Cell => (findings.view === "none" ? unmeasured : cells[column](findings)),
    );
    return { act, name: hasRepeatedSystem ? act.title : act.system, cells: row };
  });
  const hasCosts = rows.length > 1 && rows.every((row) => row.cells.some(({ isCost }) => isCost));
  return {
    columns,
    rows,
    headline: rows.length === 0 ? "No results yet." : hasCosts ? "Nothing is free." : "What we measured.",
  };
}
