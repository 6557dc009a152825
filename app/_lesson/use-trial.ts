"use client";
import { useEffect, useRef, useState } from "react";
import { must } from "@/lib/kernel/assert";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import type { Act, Lesson } from "@/lib/lesson/schema";
import type { ActShown } from "@/lib/tools/lesson/trial";
import { createLastAsked, handsHere } from "../_kit/worker";
import type { Runs } from "./question";
import { botsFor } from "./sentences";
import type { TrialAnswer, TrialQuestion } from "./trial-worker";

/** Enough runs to reveal outcomes that occur only occasionally. */
export const runsMost = 100;
/** Avoids simulating a half-typed number. */
const pauseMs = 150;

export type Trial = {
  readonly shown: ActShown | null;
  readonly runs: Runs;
  readonly problem: string | null;
};
const nothing: Trial = { shown: null, runs: [], problem: null };

const hire = () => new Worker(new URL("./trial-worker.ts", import.meta.url), { type: "module" });
const newBots = () =>
  Array.from({ length: handsHere() }, () => createLastAsked<TrialQuestion, TrialAnswer>(hire));

/** Simulates the selected act in a Worker pool whenever a field that affects the outcome changes. */
export function useTrial(lesson: Lesson, at: number, isEnabled: boolean): Trial {
  const act = must(lesson.acts[at], "an act of this lesson");
  const [trials, setTrials] = useState<Trials>(new Map());
  const bots = useRef<ReturnType<typeof newBots> | null>(null);
  const name = nameOf(act);
  const isKnown = trials.get(name)?.runs.length === runsMost;
  useEffect(
    () => () => {
      for (const bot of bots.current ?? []) bot.leave();
      bots.current = null;
    },
    [],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cache key covers every input of a run.
  useEffect(() => {
    if (isKnown || !isEnabled) return;
    bots.current ??= newBots();
    const crowd = bots.current;
    function onAnswer(answer: TrialAnswer): void {
      setTrials((known) => withTrial(known, name, withAnswer(known.get(name) ?? nothing, answer)));
    }
    const timer = setTimeout(() => {
      setTrials((known) => withTrial(known, name, nothing));
      for (const [n, bot] of crowd.entries()) {
        const seeds = Array.from({ length: runsMost }, (_, i) => i + 1).filter(
          (seed) => seed % crowd.length === n,
        );
        let left = seeds.length;
        bot.ask({ lesson, at, students: botsFor(act), seeds, isShown: n === 0 }, onAnswer, (answer) => {
          if ("runs" in answer) left -= answer.runs.length;
          return left === 0 || "problem" in answer;
        });
      }
    }, pauseMs);
    return () => clearTimeout(timer);
  }, [name, isEnabled]);
  return trials.get(name) ?? nothing;
}

/** Results are cached so that Undo shows them immediately. */
const trialsKept = 20;

type Trials = ReadonlyMap<string, Trial>;

function withTrial(known: Trials, name: string, trial: Trial): Trials {
  const others = [...known].filter(([each]) => each !== name).slice(1 - trialsKept);
  return new Map([...others, [name, trial]]);
}

function withAnswer(trial: Trial, answer: TrialAnswer): Trial {
  if ("shown" in answer) return { ...trial, shown: answer.shown };
  if ("problem" in answer) return { ...trial, problem: answer.problem };
  return { ...trial, runs: [...trial.runs, ...answer.runs] };
}

/** Covers only the fields that affect a run, so editing text or the question triggers no simulation. */
function nameOf({
  cluster,
  cities,
  leader,
  task,
  runs,
  traffic,
  break: lines,
  seeMs,
  heal,
  expect,
}: Act): string {
  const { do: deed, by } = task;
  return canonicalJson(
    JSON.parse(
      JSON.stringify({ cluster, cities, leader, deed, by, runs, traffic, lines, seeMs, heal, expect }),
    ) as Json,
  );
}
