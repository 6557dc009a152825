import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Frame } from "./playhead";

/** The timeline's mark for writes that were lost at one moment. */
export type LossMarker = Frame & { readonly lost: number };

/** Marks each frame with more lost writes than any before it. */
export function lossMarkersOf(frames: readonly (Frame & { readonly snapshot: PodSnapshot })[]): LossMarker[] {
  let marked = 0;
  return frames.flatMap(({ atMs, snapshot }) => {
    const lost = snapshot.figures.lostWrites - marked;
    if (lost <= 0) return [];
    marked += lost;
    return { atMs, lost };
  });
}
