import * as z from "zod/mini";
import { type OwnPrediction, ownPredictionSchema } from "@/lib/protocol/lab/seat";
import { tabMemory } from "@/lib/tab/disk/tab-memory";

// A student's predictions reach the report through their own tab, because they may pass the report's link on.

const memoryName = (code: string, site: string) => `predictions:${code}:${site}`;

export function keepOwnPredictions(code: string, site: string, predictions: readonly OwnPrediction[]): void {
  tabMemory.save(memoryName(code, site), JSON.stringify(predictions));
}

export function keptOwnPredictions(code: string, site: string): readonly OwnPrediction[] {
  const kept: unknown = JSON.parse(tabMemory.find(memoryName(code, site)) ?? "[]");
  return z.array(ownPredictionSchema).safeParse(kept).data ?? [];
}

/** Null if none of them was marked. */
export function describeScore(predictions: readonly OwnPrediction[]): string | null {
  const marked = predictions.filter(({ truth }) => truth !== null).length;
  const right = predictions.filter(({ answer, truth }) => answer === truth).length;
  if (marked === 0) return null;
  if (marked === 1) return `Your prediction was ${right === 1 ? "right" : "wrong"}.`;
  return `${right || "None"} of your ${marked} predictions ${right > 1 ? "were" : "was"} right.`;
}
