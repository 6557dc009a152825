import type { ClassResult } from "@/lib/analysis/results/class-result";
import { measureTable } from "@/lib/analysis/results/measures";
import { formatCount, formatDuration } from "@/lib/protocol/format";
import type { MeasureName } from "@/lib/protocol/lab/measures";
import { notMeasured } from "@/lib/protocol/lab/result/parts";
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
  /** Replaces the value in a conclusion's table, where it has no label. */
  readonly brief?: string;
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

/** A figure that shows a measure. It only words the value, and is left out if there is none. */
export const measureFigure = (
  metric: MeasureName,
  label: string,
  word: (value: number, result: ClassResult, words: Words) => FigureValue | null,
): Figure => ({
  label,
  read(result, words) {
    // A class's result has already chosen whose requests count, so the measure must not choose again.
    const value = measureTable[metric].value({ ...result, foreground: notMeasured });
    return value === null ? null : word(value, result, words);
  },
});

export const timeFigure = (metric: MeasureName, label: string, say: (time: string) => string) =>
  measureFigure(metric, label, (ms) => duration(ms, say));

export const counted = (count: number) => ({ value: String(count), amount: count });
export const plural = (count: number, unit: string) => (count === 1 ? unit : `${unit}s`);
export const countOrNo = (count: number, unit: string) =>
  count === 0 ? `No ${unit}s` : formatCount(count, unit);
export const were = (count: number) => (count === 1 ? "was" : "were");
