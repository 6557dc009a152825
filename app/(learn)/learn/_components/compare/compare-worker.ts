import { serve } from "@/app/_shared/worker/serve";
import type { Frame } from "@/lib/simulator/playback/playhead";
import { type ComparisonFrame, framesOf } from "@/lib/teaching/compare/frames";
import type { Architecture, SituationId } from "@/lib/teaching/compare/situations";

export type FramePair = Frame & Record<Architecture, ComparisonFrame>;

/** Runs both halves in step and posts each moment, so playback need not wait for the whole run. */
serve<SituationId, void, FramePair>((id, post) => {
  const active = framesOf(id, "active-active");
  for (const passive of framesOf(id, "active-passive")) {
    const { value } = active.next();
    if (value) post({ atMs: passive.pod.nowMs, "active-passive": passive, "active-active": value });
  }
});
