import { useCallback, useEffect, useRef, useState } from "react";
import type { Story } from "@/lib/exercise/accidents";
import { hash32 } from "@/lib/kernel/random";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import { accidents } from "@/lib/protocol/lab/lesson";
import type { Played } from "@/lib/tools/exercise";
import { createLastAsked, handsHere } from "../_kit/worker";
import type { Answer, Judged, Question } from "./judge-worker";

const hire = () => new Worker(new URL("./judge-worker.ts", import.meta.url), { type: "module" });

/** A Worker that runs test cases. A new request replaces the one in progress. */
const createJudge = () => createLastAsked<Question, Answer>(hire);
type Judge = ReturnType<typeof createJudge>;

const always = () => true;

const newCrowd = () => Array.from({ length: handsHere() }, createJudge);

/** A test case and its outcome. */
export type Shown = { readonly story: Story; readonly played: Played };

const seeds = Array.from({ length: accidents }, (_, n) => n + 1);

/** Behavioural fingerprint: equal for functions that reach the same final state in every test case. */
export function madeOf(judged: ReadonlyMap<number, Judged>): number {
  return hash32(seeds.map((seed) => judged.get(seed)?.made ?? 0).join());
}

/** Runs an exercise's tests in Workers. One Worker runs the displayed example; a pool shares the test suite. */
export function useJudging(exercise: string, first: Shown) {
  const judges = useRef<{ readonly all: readonly Judge[]; readonly one: Judge } | null>(null);
  judges.current ??= { all: newCrowd(), one: createJudge() };
  const [judged, setJudged] = useState<ReadonlyMap<number, Judged>>(new Map());
  const [shown, setShown] = useState<Shown>(first);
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
    const next = answer as Shown;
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
      const known = new Map<number, Judged>();
      setJudged(known);
      setSeed(null);
      const crowd = judges.current?.all ?? [];
      const onAnswer = (answer: Answer) => {
        if (!("judged" in answer)) return;
        const isFirst = ![...known.values()].some(({ isWrong }) => isWrong);
        for (const one of answer.judged) known.set(one.seed, one);
        setJudged(new Map(known));
        const stopped = answer.judged.find(({ runaway }) => runaway !== undefined);
        if (stopped !== undefined) for (const judge of crowd) judge.drop();
        const wrong = stopped ?? answer.judged.find(({ isWrong }) => isFirst && isWrong);
        if (wrong !== undefined) open(wrong.seed, cluster);
      };
      for (const [at, judge] of crowd.entries()) {
        const own = seeds.filter((one) => one % crowd.length === at);
        judge.ask({ ask: "accidents", exercise, cluster, seeds: own }, onAnswer, () =>
          own.every((one) => known.has(one)),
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
