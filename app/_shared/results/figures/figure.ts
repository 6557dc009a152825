import type { ClassResult } from "@/lib/analysis/results/class-result";
import { measureTable } from "@/lib/analysis/results/measures";
import { formatCount, formatDuration } from "@/lib/protocol/format";
import type { MeasureName } from "@/lib/protocol/lab/measures";
import type { NameOf } from "../../site/names";

/** Measures, words and formats one quantity. */
export type Figure = {
  /** Names the figure in the lesson editor, and follows its value: "4.2 s" "downtime". */
  readonly label: string;
  /** Null if the run could not measure it. */
  readonly read: (result: ClassResult, words: Words) => FigureValue | null;
};

type Words = {
  /** The noun for a write, such as "vote". */
  readonly unit: string;
  /** "client " if the requests were those of the lab's clients, otherwise empty. */
  readonly whose: string;
  readonly nameOf: NameOf;
};

export type FigureValue = {
  /** One line of a headline. */
  readonly sentence: string;
  /** Stands for the whole result in the closing table, which otherwise has its first sentence. */
  readonly summary?: string;
  readonly value: string;
  /** Replaces the figure's label. */
  readonly label?: string;
  /** The length of its bar, where acts are compared. */
  readonly amount?: number;
  readonly isLoss?: boolean;
};

export function duration(ms: number | null | undefined, say: (time: string) => string): FigureValue | null {
  if (ms == null) return null;
  const value = formatDuration(ms);
  return { sentence: say(value), value, amount: ms };
}

/** The figure of a measure that is a time. */
export const timeFigure = (metric: MeasureName, label: string, say: (time: string) => string): Figure => ({
  label,
  read: (result) => duration(measureTable[metric].value(result), say),
});

export const counted = (count: number) => ({ value: String(count), amount: count });
export const plural = (count: number, unit: string) => (count === 1 ? unit : `${unit}s`);
export const countOrNo = (count: number, unit: string) =>
  count === 0 ? `No ${unit}s` : formatCount(count, unit);
export const were = (count: number) => (count === 1 ? "was" : "were");
