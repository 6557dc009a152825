import type { ActResult, ActTask } from "../protocol/lab/lesson";

/** An act's result in which the losses are those of the students, as their phones report them. */
export type ClassResult = ActResult & {
  /** Lost writes of the background traffic, which nobody in the room made. */
  readonly backgroundLost: number;
};

/**
 * Separates the students' lost writes from background traffic. `does` is the act's task. Without one, phones report
 * their city's background writes, so those count as the students' own.
 */
export function classResultOf(result: ActResult, does: ActTask["do"] | undefined): ClassResult {
  if (does === undefined || does === "none") return { ...result, backgroundLost: 0 };
  const backgroundLost = result.lostBy.reduce((sum, { count, own = count }) => sum + count - own, 0);
  const lostBy = result.lostBy
    .flatMap(({ site, count, own = count }) => (own === 0 ? [] : [{ site, count: own }]))
    .sort((a, b) => b.count - a.count);
  return { ...result, lostBy, lostWrites: result.lostWrites - backgroundLost, backgroundLost };
}

export function describeBackgroundLoss({ backgroundLost }: ClassResult): string | null {
  if (backgroundLost === 0) return null;
  return `Background traffic lost ${backgroundLost} ${backgroundLost === 1 ? "write" : "writes"}.`;
}
