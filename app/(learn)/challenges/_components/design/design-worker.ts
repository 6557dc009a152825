import { serve } from "@/app/_shared/worker/serve";
import { createSoloRun, type Moment } from "@/lib/simulator/playback/solo";
import { type DesignVerdict, judgeDesign, type SearchProgress } from "@/lib/teaching/challenge/design/judge";
import type { Brief, Design } from "@/lib/teaching/challenge/design/schema";

export type DesignRequest = { readonly brief: Brief; readonly design: Design };
/** `frames` show the counterexample on the map. */
export type Judgement = DesignVerdict & { readonly frames: readonly Moment[] };

const startUpMs = 1000;

serve<DesignRequest, Judgement, SearchProgress>(({ brief, design }, onProgress) => {
  const verdict = judgeDesign(brief, design, { onProgress });
  const scenario = verdict.counterexample?.scenario;
  const moments = scenario ? createSoloRun(scenario, scenario.durationMs).moments() : [];
  return { ...verdict, frames: moments.filter(({ atMs }) => atMs >= startUpMs) };
});
