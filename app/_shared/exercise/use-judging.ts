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

/** A test case (`story`) and its outcome (`played`), in the format of the precomputed initial examples. */
export type DisplayedExample = { readonly story: MergeTestCase; readonly played: MergeTestReplay };

const seeds = Array.from({ length: mergeTestCount }, (_, n) => n + 1);

/** Behavioural fingerprint: equal for functions that reach the same final state in every test case. */
export function behaviourHashOf(testResults: ReadonlyMap<number, TestCaseResult>): number {
  return hash32(seeds.map((seed) => testResults.get(seed)?.stateHash ?? 0).join());
}

/** Runs an exercise's tests in Workers. One Worker runs the displayed example; a pool shares the test suite. */
export function useJudging(exercise: string, first: DisplayedExample) {
  const judges = useRef<{ readonly all: readonly Judge[]; readonly one: Judge } | null>(null);
  judges.current ??= { all: createPool(), one: createJudge() };
  const [testResults, setTestResults] = useState<ReadonlyMap<number, TestCaseResult>>(new Map());
  const [shown, setShown] = useState<DisplayedExample>(first);
  const [seed, setSeed] = useState<number | null>(null);
  const [isPlaying, setPlaying] = useState(false);
  const story = useRef(first.story);
  useEffect(
    () => () => {
      for (const judge of judges.current?.all ?? []) judge.terminate();
      judges.current?.one.terminate();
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
      judges.current?.one.send({ type: "replay", exercise, cluster, story: story.current }, show, always);
    },
    [exercise, show],
  );
  const open = useCallback(
    (wanted: number, cluster: ClusterPatch) => {
      setSeed(wanted);
      judges.current?.one.send({ type: "shrink", exercise, cluster, seed: wanted }, show, always);
    },
    [exercise, show],
  );
  const runSuite = useCallback(
    (cluster: ClusterPatch) => {
      const results = new Map<number, TestCaseResult>();
      setTestResults(results);
      setSeed(null);
      const pool = judges.current?.all ?? [];
      const onAnswer = (answer: JudgeResponse) => {
        if (!("testResults" in answer)) return;
        const isFirstFailure = ![...results.values()].some(({ hasFailed }) => hasFailed);
        for (const one of answer.testResults) results.set(one.seed, one);
        setTestResults(new Map(results));
        const stopped = answer.testResults.find(({ runaway }) => runaway !== undefined);
        if (stopped !== undefined) for (const judge of pool) judge.cancel();
        const wrong = stopped ?? answer.testResults.find(({ hasFailed }) => isFirstFailure && hasFailed);
        if (wrong !== undefined) open(wrong.seed, cluster);
      };
      for (const [at, judge] of pool.entries()) {
        const assignedSeeds = seeds.filter((one) => one % pool.length === at);
        judge.send({ type: "suite", exercise, cluster, seeds: assignedSeeds }, onAnswer, () =>
          assignedSeeds.every((one) => results.has(one)),
        );
      }
    },
    [exercise, open],
  );
  /** Cancels the test run and clears its results. Call when the code changes. */
  const clearResults = useCallback(() => {
    for (const judge of judges.current?.all ?? []) judge.cancel();
    setTestResults(new Map());
    setSeed(null);
  }, []);
  return { testResults, shown, isPlaying, seed, replay, open, runSuite, clearResults };
}
