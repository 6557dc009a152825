"use client";
import { useEffect, useState } from "react";
import { createWorkerClient, workerPoolSize } from "@/app/_shared/worker/client";
import { must } from "@/lib/kernel/assert";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Act, Lesson } from "@/lib/teaching/lesson/schema";
import type { ActPreviewData } from "@/lib/teaching/rehearsal/trial";
import type { Runs } from "./question";
import { botsFor } from "./sentences";
import type { TrialRequest, TrialResponse } from "./trial-worker";

/** Enough runs to reveal outcomes that occur only occasionally. */
export const runsPerTrial = 100;
/** Avoids simulating a half-typed number. */
const debounceMs = 150;

export type Trial = {
  readonly shown: ActPreviewData | null;
  readonly runs: Runs;
  readonly problem: string | null;
};
const emptyTrial: Trial = { shown: null, runs: [], problem: null };

const createWorker = () => new Worker(new URL("./trial-worker.ts", import.meta.url), { type: "module" });
const createPool = () =>
  Array.from({ length: workerPoolSize() }, () =>
    createWorkerClient<TrialRequest, void, TrialResponse>(createWorker),
  );

/** Simulates the selected act in a Worker pool whenever a field that affects the outcome changes. */
export function useTrial(lesson: Lesson, at: number, isEnabled: boolean): Trial {
  const act = must(lesson.acts[at], "an act of this lesson");
  const [trials, setTrials] = useState<Trials>(new Map());
  const [pool] = useState(createPool);
  const cacheKey = cacheKeyOf(act);
  const isCached = trials.get(cacheKey)?.runs.length === runsPerTrial;
  useEffect(
    () => () => {
      for (const worker of pool) worker.close();
    },
    [pool],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cache key covers every input of a run.
  useEffect(() => {
    if (isCached || !isEnabled) return;
    function onAnswer(answer: TrialResponse): void {
      setTrials((cache) => withTrial(cache, cacheKey, withAnswer(cache.get(cacheKey) ?? emptyTrial, answer)));
    }
    const timer = setTimeout(() => {
      setTrials((cache) => withTrial(cache, cacheKey, emptyTrial));
      for (const [n, worker] of pool.entries()) {
        const seeds = Array.from({ length: runsPerTrial }, (_, i) => i + 1).filter(
          (seed) => seed % pool.length === n,
        );
        worker.cancel();
        void worker
          .request({ lesson, at, students: botsFor(act), seeds, isShown: n === 0 }, onAnswer)
          .then((result) => result.ok || onAnswer({ problem: result.error }));
      }
    }, debounceMs);
    return () => clearTimeout(timer);
  }, [cacheKey, isEnabled]);
  return trials.get(cacheKey) ?? emptyTrial;
}

/** Results are cached so that Undo shows them immediately. */
const maxCachedTrials = 20;

type Trials = ReadonlyMap<string, Trial>;

function withTrial(cache: Trials, cacheKey: string, trial: Trial): Trials {
  const others = [...cache].filter(([each]) => each !== cacheKey).slice(1 - maxCachedTrials);
  return new Map([...others, [cacheKey, trial]]);
}

function withAnswer(trial: Trial, answer: TrialResponse): Trial {
  if ("shown" in answer) return { ...trial, shown: answer.shown };
  if ("problem" in answer) return { ...trial, problem: answer.problem };
  return { ...trial, runs: [...trial.runs, ...answer.runs] };
}

/** Omits only what cannot affect a run, so editing text triggers no simulation and a new field is covered by default. */
export function cacheKeyOf(act: Act): string {
  const {
    id,
    title,
    minutes,
    say,
    predict,
    takeaway,
    result,
    task,
    check,
    terms,
    optional,
    choice,
    row,
    ...inputs
  } = act;
  const options = choice?.options.map(({ label, ...option }) => option);
  const requirements = choice?.requirements.map(({ text, ...requirement }) => requirement);
  return canonicalJson(
    JSON.parse(JSON.stringify({ ...inputs, options, requirements, task: { ...task, ask: "" } })) as Json,
  );
}
