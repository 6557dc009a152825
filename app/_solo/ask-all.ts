import { firstRun } from "@/lib/tools/solo/first-run";
import type { Script } from "@/lib/tools/solo/scripts";
import type { WhatIfRow } from "@/lib/tools/solo/what-if";
import type { Variant } from "./variants";
import type { Question, WhatIfAnswer } from "./what-if-worker";

/**
 * Beyond six the simulations are limited by memory bandwidth, not by cores. The page's own run is paused meanwhile.
 */
const workersMost = 6;
const crowd = () => Math.min(workersMost, Math.max(1, navigator.hardwareConcurrency ?? 2));

/** Idle Workers are reused, because a new one takes half a second to load and compile. */
const idle: Worker[] = [];

const hire = () =>
  idle.pop() ?? new Worker(new URL("./what-if-worker.ts", import.meta.url), { type: "module" });

let asked = 0;
function ask(worker: Worker, question: Omit<Question, "id">): number {
  asked += 1;
  worker.postMessage({ ...question, id: asked } satisfies Question);
  return asked;
}

/** One preset per engine mode. Code that the JIT optimised for a single mode would be deoptimised by the next. */
const rehearsed = ["riak", "yjs", "etcd-raft", "redis-sentinel"];

/** Starts two Workers early and runs short simulations to warm up the JIT. */
export function wakeWorkers(): void {
  if (idle.length > 0) return;
  const woken = Array.from({ length: Math.min(2, crowd()) }, hire);
  for (const preset of rehearsed) {
    const scenario = { ...firstRun, cluster: { preset }, durationMs: 5_000 };
    for (const worker of woken) ask(worker, { scenario, preset, chance: null });
  }
  idle.push(...woken);
}

/**
 * Simulates the variants in parallel, those marked `isFirst` first, and calls `onRow` as each ends. Returns a cancel
 * function.
 */
export function askAll(
  variants: readonly Pick<Variant, "id" | "script" | "isFirst">[],
  onRow: (row: WhatIfRow) => void,
  onEnd: () => void,
): () => void {
  const questionOf = ({ id, script }: Pick<Variant, "id" | "script">) => {
    return { preset: id, scenario: script, chance: null };
  };
  const first = variants.filter(({ isFirst }) => isFirst).map(questionOf);
  const others = variants.filter(({ isFirst }) => !isFirst).map(questionOf);
  return askEach(others, onRow, onEnd, first);
}

/** Simulates one scenario with `times` different seeds. Returns a cancel function. */
export function askOften(scenario: Script, times: number, onRow: (row: WhatIfRow) => void): () => void {
  const questions = Array.from({ length: times }, (_, i) => ({ preset: "", scenario, chance: i + 1 }));
  return askEach(questions, onRow, () => {});
}

function askEach(
  questions: readonly Omit<Question, "id">[],
  onRow: (row: WhatIfRow) => void,
  onEnd: () => void,
  /** Run before `requests`. */
  urgent: readonly Omit<Question, "id">[] = [],
): () => void {
  if (questions.length + urgent.length === 0) {
    const timer = setTimeout(onEnd);
    return () => clearTimeout(timer);
  }
  const first = [...urgent];
  const waiting = [...questions];
  const busy = new Set<Worker>();
  /**
   * Workers take requests from both ends of the queue. Similar systems are adjacent, so each Worker keeps running the
   * same engine code and the JIT optimises it sooner.
   */
  function work(worker: Worker, isFromEnd: boolean): void {
    const question = first.shift() ?? (isFromEnd ? waiting.pop() : waiting.shift());
    if (question === undefined) {
      worker.onmessage = null;
      idle.push(worker);
      leave(worker);
      return;
    }
    const id = ask(worker, question);
    // If a Worker fails to load, requeue its request for the others.
    worker.onerror = () => {
      waiting.unshift(question);
      leave(worker);
    };
    worker.onmessage = ({ data }: MessageEvent<WhatIfAnswer>) => {
      // Ignore late responses to warm-up requests.
      if (data.id !== id) return;
      if (data.row !== null) onRow(data.row);
      work(worker, isFromEnd);
    };
  }
  function leave(worker: Worker): void {
    busy.delete(worker);
    if (busy.size === 0) onEnd();
  }
  for (let i = 0; i < Math.min(crowd(), questions.length + urgent.length); i += 1) {
    const worker = hire();
    busy.add(worker);
    work(worker, i % 2 === 1);
  }
  return () => {
    for (const worker of busy) worker.terminate();
    busy.clear();
  };
}
