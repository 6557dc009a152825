import { loadRuntimeForAct } from "@/app/_shared/replay/act-runtime";
import { serve } from "@/app/_shared/worker/serve";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import type { RecordedAct } from "@/lib/teaching/rehearsal/record";
import { actsAfter, recordAct } from "@/lib/teaching/rehearsal/record";

export type ActPlay = { readonly id: string; readonly option?: number; readonly seed?: number };
export type PlaysRequest = { readonly lesson: Lesson; readonly plays: readonly ActPlay[] };
/** The frames of the last play, and the lesson's acts after all of them. */
export type PlaysResponse = Omit<RecordedAct, "run"> & { readonly acts: readonly ActSnapshot[] };

/** A Worker serves one lecture, whose runs are asked for again in comparisons and in its conclusion. */
const recordings = new Map<string, RecordedAct>();

serve(async ({ lesson, plays }: PlaysRequest): Promise<PlaysResponse> => {
  for (const play of plays) await loadRuntimeForAct(lesson.acts.find(({ id }) => id === play.id));
  const recorded = plays.map(({ id, option = 0, seed = 1 }) => {
    const key = `${id} ${option} ${seed}`;
    const recording = recordings.get(key) ?? recordAct(lesson, id, option, seed);
    recordings.set(key, recording);
    return recording;
  });
  return {
    frames: recorded.at(-1)?.frames ?? [],
    flights: recorded.at(-1)?.flights ?? [],
    acts: actsAfter(
      lesson,
      recorded.map(({ run }) => run),
    ),
  };
});
