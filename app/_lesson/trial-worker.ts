import type { Lesson } from "@/lib/lesson/schema";
import { type Tried, tryAct } from "@/lib/tools/lesson/play";
import { type ActShown, showAct } from "@/lib/tools/lesson/trial";
import { openForAct } from "../_replay/for-act";

export type TrialQuestion = {
  readonly lesson: Lesson;
  readonly at: number;
  readonly students: number;
  readonly seeds: readonly number[];
  /** Also produce the one detailed run that the panel draws. */
  readonly isShown: boolean;
};
export type TrialAnswer =
  | { readonly shown: ActShown }
  | { readonly runs: readonly Tried[] }
  /** Why the act cannot run. */
  | { readonly problem: string };

/** Results are posted at most this often: progress stays visible, without a message for each run. */
const tellEveryMs = 100;
const tell = (answer: TrialAnswer) => self.postMessage(answer);

self.onmessage = async ({ data }: MessageEvent<TrialQuestion>) => {
  const { lesson, at, students, seeds, isShown } = data;
  await openForAct(lesson.acts[at]);
  if (isShown) {
    const shown = showAct(lesson, at, { seed: 1, students });
    if (!shown.ok) return tell({ problem: shown.error });
    tell({ shown: shown.value });
  }
  let runs: Tried[] = [];
  let toldAt = performance.now();
  for (const seed of seeds) {
    const tried = tryAct(lesson, at, { seed, students });
    if (!tried.ok) return tell({ problem: tried.error });
    runs.push(tried.value);
    if (performance.now() - toldAt < tellEveryMs && seed !== seeds.at(-1)) continue;
    toldAt = performance.now();
    tell({ runs });
    runs = [];
  }
};
