import { useCallback, useEffect, useRef, useState } from "react";
import type { MergeTestCase } from "@/lib/exercise/test-cases";
import { hash32 } from "@/lib/kernel/random";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import { mergeTestCount } from "@/lib/protocol/lab/lesson";
import type { MergeTestReplay } from "@/lib/solo/exercise-judge";
import { createLatestOnlyWorker, workerPoolSize } from "../ui/worker-requests";
import type { JudgeRequest, JudgeResponse, TestCaseResult } from "./judge-worker";

const createWorker = () => new Worker(new URL("./judge-worker.ts", import.meta.url), { type: "module" });

/** A Worker that runs test cases. A new request replaces the one in progress. */
const createJudge = () => createLatestOnlyWorker<JudgeRequest, JudgeResponse>(createWorker);
type Judge = ReturnType<typeof createJudge>;

const always = () => true;

const createPool = () => Array.from({ length: workerPoolSize() }, createJudge);

/** A test case and its outcome. */
export type DisplayedExample = { readonly story: MergeTestCase; readonly played: MergeTestReplay };

const seeds = Array.from({ length: mergeTestCount }, (_, n) => n + 1);

/** Behavioural fingerprint: equal for functions that reach the same final state in every test case. */
export function behaviourHashOf(judged: ReadonlyMap<number, TestCaseResult>): number {
  return hash32(seeds.map((seed) => judged.get(seed)?.made ?? 0).join());
}

/** Runs an exercise's tests in Workers. One Worker runs the displayed example; a pool shares the test suite. */
export function useJudging(exercise: string, first: DisplayedExample) {
  const judges = useRef<{ readonly all: readonly Judge[]; readonly one: Judge } | null>(null);
  judges.current ??= { all: createPool(), one: createJudge() };
  const [judged, setJudged] = useState<ReadonlyMap<number, TestCaseResult>>(new Map());
  const [shown, setShown] = useState<DisplayedExample>(first);
  const [seed, setSeed] = useState<number | null>(null);
  const [isPlaying, setPlaying] = useState(false);
  const story = useRef(first.story);
  useEffect(
    () => () => {
      for (const judge of judges.current?.all ?? []) judge.leave();
      judges.current?.one.leave();
    },
    [],
  );

  const show = useCallback((answer: object) => {
    if (!("played" in answer)) return;
    const next = answer as DisplayedExample;
    story.current = next.story;
    setShown(next);
    setPlaying(false);
  }, []);

  /** Reruns the displayed example with another function. */
  const replay = useCallback(
    (cluster: ClusterPatch) => {
      setPlaying(true);
      judges.current?.one.ask({ ask: "story", exercise, cluster, story: story.current }, show, always);
    },
    [exercise, show],
  );
  const open = useCallback(
    (wanted: number, cluster: ClusterPatch) => {
      setSeed(wanted);
      judges.current?.one.ask({ ask: "smallest", exercise, cluster, seed: wanted }, show, always);
    },
    [exercise, show],
  );
  const tryAll = useCallback(
    (cluster: ClusterPatch) => {
      const results = new Map<number, TestCaseResult>();
      setJudged(results);
      setSeed(null);
      const pool = judges.current?.all ?? [];
      const onAnswer = (answer: JudgeResponse) => {
        if (!("judged" in answer)) return;
        const isFirstFailure = ![...results.values()].some(({ isWrong }) => isWrong);
        for (const one of answer.judged) results.set(one.seed, one);
        setJudged(new Map(results));
        const stopped = answer.judged.find(({ runaway }) => runaway !== undefined);
        if (stopped !== undefined) for (const judge of pool) judge.drop();
        const wrong = stopped ?? answer.judged.find(({ isWrong }) => isFirstFailure && isWrong);
        if (wrong !== undefined) open(wrong.seed, cluster);
      };
      for (const [at, judge] of pool.entries()) {
        const assignedSeeds = seeds.filter((one) => one % pool.length === at);
        judge.ask({ ask: "accidents", exercise, cluster, seeds: assignedSeeds }, onAnswer, () =>
          assignedSeeds.every((one) => results.has(one)),
        );
      }
    },
    [exercise, open],
  );
  /** Cancels the test run and clears its results. Call when the code changes. */
  const forget = useCallback(() => {
    for (const judge of judges.current?.all ?? []) judge.drop();
    setJudged(new Map());
    setSeed(null);
  }, []);
  return { judged, shown, isPlaying, seed, replay, open, tryAll, forget };
}
