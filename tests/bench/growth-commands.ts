import { replayOf } from "../../lib/analysis/history/writes/replay";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { readLesson } from "../../lib/cli/command-line";
import { must } from "../../lib/kernel/assert";
import { readHistories } from "../../lib/simulator/formats/histories/read-histories";
import { openFile } from "../../lib/simulator/playback/replay";
import type { Script } from "../../lib/simulator/playback/scripts";
import { createSoloRun } from "../../lib/simulator/playback/solo";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { playAct } from "../../lib/teaching/rehearsal/play";
import { cpuMs, emit, round } from "./results";

const sites = ["mumbai", "pune", "frankfurt", "lima"];

/** Twenty clients write and read one key in four cities, a hundred operations a second. */
const busyKey = (durationMs: number): Script => ({
  name: "A busy key",
  seed: 1,
  durationMs,
  settleMs: 5000,
  sites,
  cluster: { mode: "active-active" },
  traffic: Array.from({ length: 20 }, (_, i) => {
    const site = must(sites[i % sites.length], "a site");
    return { session: `c${i}`, site, everyMs: 200, mix: { put: 50, get: 50 }, keys: ["x"] };
  }),
});

/**
 * Runs each command and each page's Worker at 1, 3 and 10 times the usual workload. A constant cost per item means
 * linear scaling.
 */
export function benchCommandScaling(): void {
  // JIT warm-up.
  runPlan(must(planOrNull(busyKey(1000)), "a plan"));
  for (const times of [1, 3, 10]) {
    growRun(times);
    growVotes(times);
    growLesson(4 * times);
  }
}

function growRun(times: number): void {
  const script = busyKey(3600 * times);
  const plan = must(planOrNull(script), "a plan");
  const run = runPlan(plan);
  const operations = run.report.ops.length;
  const report = JSON.stringify(run.report);
  const trace = [run.header, ...run.events].map((line) => JSON.stringify(line)).join("\n");
  const measure = (metric: string, work: () => unknown) => {
    const value = round((cpuMs(work) * 1000) / operations, 0);
    emit({
      bench: "growth",
      metric,
      value,
      unit: "µs an operation",
      n: operations,
      notes: `${times}x workload`,
    });
  };
  measure("sim", () => {
    const again = runPlan(plan);
    return replayOf(again.events, again.report.config);
  });
  measure("check, a report", () => checkHistory(report));
  measure("check, a trace", () => checkHistory(trace));
  measure("/replay, a trace", () => openFile(trace));
  measure("/solo", () => createSoloRun(script).advance(script.durationMs));
}

/** Cost of the metrics in each lab snapshot as increments accumulate on one CRDT counter. */
function growVotes(times: number): void {
  const { traffic = [], ...script } = busyKey(10_000 * times);
  const votes = traffic.map((each) => ({ ...each, mix: { increment: 1 } }));
  const plan = must(planOrNull({ ...script, cluster: { preset: "yjs" }, traffic: votes }), "a plan");
  const watch = createPodWatch([]);
  for (const event of runPlan(plan, { detail: "outline", checks: [] }).events) watch.add(event);
  const ms = cpuMs(watch.figures);
  const n = watch.tally().writesOk;
  const value = round((ms * 1000) / n, 1);
  emit({
    bench: "growth",
    metric: "a picture's figures",
    value,
    unit: "µs a vote",
    n,
    notes: `${times}x workload`,
  });
}

function growLesson(students: number): void {
  const read = readLesson("taster");
  if (!read.ok) throw new Error(read.error);
  const lesson = read.value;
  for (const [index, { title }] of lesson.acts.entries()) {
    let events = 0;
    const ms = cpuMs(() => {
      const played = playAct(lesson, index, { seed: 1, students });
      if (played.ok) events = played.value.events.length;
    });
    const value = round((ms * 1000) / events, 0);
    const notes = `${title}, ${students} students`;
    emit({ bench: "growth", metric: "sim --lesson", value, unit: "µs an event", n: events, notes });
  }
}

function checkHistory(text: string): void {
  const read = readHistories(text);
  if (!read.ok) throw new Error(read.error);
  for (const { checkers } of read.value.subjects) for (const ask of checkers) ask();
}

function planOrNull(script: Script) {
  const plan = planOf(script);
  return plan.ok ? plan.value : null;
}
