import { measuresOf } from "../../analysis/results/measures";
import { mergedOf } from "../../analysis/results/merged";
import { fullestSentenceOf } from "../../analysis/results/sentence";
import { createLiveMeter } from "../../analysis/snapshot/live-reading";
import type { ActScope, WatchedAct } from "../../analysis/watch/pod-watch";
import { createPodWatch, type PodWatch } from "../../analysis/watch/pod-watch";
import { candidatesIn } from "../../cluster/coordinator/candidates";
import { listRepairs } from "../../cluster/faults/reducer";
import { cities } from "../../cluster/presets/cities";
import type { Flight } from "../../cluster/runtime/flights";
import { inspectionOf } from "../../cluster/runtime/site-inspection";
import { must } from "../../kernel/assert";
import { err, ok, type Result } from "../../kernel/result";
import type { ActResult } from "../../protocol/lab/lesson";
import { type MeasureName, type Measures, measureNames } from "../../protocol/lab/measures";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Report } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import type { Verb } from "../../protocol/verb";
import type { Recording } from "../../simulator/formats/export/formats";
import { recordFlights } from "../../simulator/playback/record-flights";
import { simulatedPodSnapshot } from "../../simulator/playback/snapshot";
import { evaluateExpectations } from "../../simulator/scenario/expect";
import { type Plan, planOf } from "../../simulator/scenario/plan";
import { reportAvailability } from "../../simulator/sim/availability";
import type { SimOptions } from "../../simulator/sim/pod";
import { analyseRun } from "../../simulator/sim/run";
import { markEndOfRun, repairAndSettle } from "../../simulator/sim/settle";
import { createWorld, type World } from "../../simulator/sim/world";
import { offlineForMs } from "../lesson/by-hand";
import { withOption } from "../lesson/choice";
import { conduct } from "../lesson/conductor";
import type { LessonEvent, Progress } from "../lesson/events";
import type { Formation } from "../lesson/formation";
import { describeRefusal } from "../lesson/labels";
import { liveScriptOf } from "../lesson/live-script";
import { asksToPromote } from "../lesson/operator";
import { turnMsOf } from "../lesson/pace";
import { resultOf, watchedUntilMs } from "../lesson/result";
import { planOfRun } from "../lesson/runs";
import type { Act, Lesson, MeasureExpectation } from "../lesson/schema";
import { type ActRun, type LessonCommand, type LessonState, lobby } from "../lesson/state";
import { taskKeyTest, taskOf } from "../lesson/submissions";
import { votingOf } from "../lesson/voting";
import type { SimulatedRun } from "../lesson/warnings";
import { createSimClass, type SimClass, seatClass } from "./simulated-class";

/** The pod's report for a simulated act, plus the result that the class would see. */
export type ActReport = Report & {
  readonly act: string;
  readonly title: string;
  readonly measures: Measures;
  readonly result: ActResult;
};

const tickMs = 100;
/** Simulated time spent in the predict and explain steps. */
const predictMs = 2000;
const explainMs = 3000;
/** The longest interval at which a live server refreshes its metrics. */
const metricsIntervalMs = 1000;
const maxDurationMs = 600_000;

type PlayedAct = Recording & { readonly report: ActReport };

type ClassOptions = {
  readonly seed: number;
  readonly students: number;
  /** Each student's average pace. Default: 1, like a live bot. */
  readonly tapsPerSec?: number;
  /** One-way latency between phones. Default: 2, a quiet classroom LAN. */
  readonly delayMs?: number;
  /** Which option a choice runs. Default: the first. */
  readonly option?: number | undefined;
  readonly isBrief?: boolean;
  /** Receives the messages of the run. */
  readonly flights?: Flight[];
  /** Receives each step that the coordinator refuses, with the reason. */
  readonly onRefused?: (text: string) => void;
  readonly onHalt?: SimOptions["onHalt"];
  /** Observes the act on every tick, just before it performs `verbs`. */
  readonly look?: (state: LessonState, snapshot: () => PodSnapshot, verbs: readonly Verb[]) => void;
};

/** Deterministically simulates one act with a class of bots. `isBrief` runs only the checks that the act expects. */
export function playAct(
  lesson: Lesson,
  index: number,
  classOptions: ClassOptions,
): Result<PlayedAct, string> {
  const act = actOf(lesson, index, classOptions.option);
  const simulation = simulateAct(lesson, index, classOptions);
  if (!simulation.ok) return simulation;
  const { world, plan, figures } = simulation.value;
  const measures = measuresOf(figures.result);
  const checks = classOptions.isBrief === true ? checksIn(act) : undefined;
  const { report } = analyseRun(plan, world, checks);
  const actFields = { act: act.id, title: act.title, measures, result: resultIn(act, simulation.value) };
  return ok({
    report: { ...report, ...actFields, expect: judgeAct(act, () => report, measures) },
    header: world.header,
    events: world.trace.events(),
  });
}

export function resultIn(act: Act, { world, run, figures }: Simulation): ActResult {
  const sites = () => world.hosts.map((host) => inspectionOf(host.snapshot()));
  return resultOf(act, run, {
    metrics: figures,
    cluster: world.coordinator.view().cluster,
    merged: act.runs === undefined ? undefined : mergedOf(sites(), taskOf(act).key, figures.takenOut)?.value,
    ...(act.task.do === "edit" && { sentence: fullestSentenceOf(sites().map((site) => site?.sentence)) }),
  });
}

/** A trial run's metrics, and the expectations that it failed. */
export type ActTrial = SimulatedRun & { readonly broken: readonly Act["expect"][number][] };

/** A minimal `playAct`, fast enough for the editor to run a hundred times. Only `isBrief: false` draws the picture. */
export function tryAct(lesson: Lesson, index: number, classOptions: ClassOptions): Result<ActTrial, string> {
  const { option = 0, isBrief = true } = classOptions;
  const act = actOf(lesson, index, option);
  const simulation = simulateAct(lesson, index, { ...classOptions, isBrief });
  if (!simulation.ok) return simulation;
  const { world, plan, figures } = simulation.value;
  const measures = measuresOf(figures.result);
  const verdicts = judgeAct(act, () => analyseRun(plan, world, checksIn(act)).report, measures);
  const broken = act.expect.filter((_, i) => verdicts[i]?.ok === false);
  const picture = isBrief ? null : act.picture;
  const result = act.choice || picture ? resultIn({ ...act, picture }, simulation.value) : null;
  // The author is checking the act's expectations, and needs the verdicts that contradict them.
  const judged =
    result?.verdict.inconclusive === "unexpected"
      ? resultIn({ ...withoutExpectations(act), picture }, simulation.value)
      : result;
  const requirements = judged?.verdict.requirements;
  return ok({
    measures,
    hasPicture: judged?.notes.mechanism != null,
    broken,
    ...(requirements && { attempt: { option, requirements } }),
  });
}

const withoutExpectations = ({ choice, ...act }: Act): Act => ({
  ...act,
  expect: [],
  predict: null,
  ...(choice && { choice: { ...choice, options: choice.options.map(({ passes: _, ...option }) => option) } }),
});

const actOf = ({ acts }: Lesson, index: number, option = 0) =>
  withOption(must(acts[index], "an act of this lesson"), option);

const checksIn = ({ expect }: Act) => expect.flatMap((each) => ("check" in each ? [each.check] : []));

type Simulation = {
  readonly world: World;
  readonly plan: Plan;
  readonly run: ActRun;
  readonly figures: WatchedAct;
  /** The pod once it has settled. */
  readonly snapshot: () => PodSnapshot;
};

/** Runs an act from its prediction step until the pod has settled. */
export function simulateAct(
  lesson: Lesson,
  index: number,
  classOptions: ClassOptions,
): Result<Simulation, string> {
  const { seed, students, tapsPerSec = 1, delayMs = 2, option = 0, look, flights } = classOptions;
  const act = actOf(lesson, index, option);
  const here = seatClass(cities, students);
  const first = conduct(lesson, lobby, {
    type: "act",
    atMs: 0,
    here,
    id: act.id,
    step: "predict",
    ...(act.choice && { option }),
  });
  if (!first.ok) return first;
  const { formation, round } = must(first.value.state.run, "an act has begun");
  const plan = planFor(`${lesson.name} ${index + 1}: ${act.title}`, formation, seed, delayMs);
  if (!plan.ok) return plan;
  const world = createWorld(plan.value, {
    detail: classOptions.isBrief ? "outline" : "whole",
    clientDelayMs: delayMs,
    onHalt: classOptions.onHalt,
    onRefused(verb, reason) {
      const text = describeRefusal(verb, reason);
      dispatch({ type: "refused", round, text });
      classOptions.onRefused?.(text);
    },
  });
  if (flights) recordFlights(world, flights);
  const turnMs = turnMsOf(act, formation.cluster.mode, students);
  const voting = () => votingOf(act, must(state.run, "the act's run"), { turnMs, isStopped: false });
  const room = createSimClass(world, formation, {
    seed,
    here,
    turnMs,
    tapsPerSec,
    voting,
  });
  const task = taskOf(act);
  const meter =
    look &&
    createLiveMeter(
      act,
      liveScriptOf(act, () => state.run),
    );
  const scope = { endMs: () => watchedUntilMs(state.run), isTaskKey: taskKeyTest(act) };
  const watch = createWatch(world, plan.value, scope, meter?.add);
  let state: LessonState = first.value.state;

  function dispatch(event: LessonEvent): void {
    const turn = conduct(lesson, state, event);
    if (!turn.ok) return;
    state = turn.value.state;
    const { commands } = turn.value;
    look?.(
      state,
      snapshot,
      commands.flatMap((command) => (command.do === "perform" ? command.verb : [])),
    );
    for (const command of commands) runCommand(world, room, command);
  }

  const { sites } = plan.value;
  const atMs = () => world.schedule.nowMs();
  const routing = {
    clientCities: new Map(formation.customers.map(({ site, servedBy }) => [site, servedBy])),
    isRouted: act.task.by === "route",
    isHandsOn: offlineForMs(act) !== null,
  };
  function snapshot(): PodSnapshot {
    // Unlike a server, the simulator can see into a site that is offline.
    const pod = simulatedPodSnapshot(world, sites, watch.read(), {
      routing: { ...routing, isHandsOn: false, isAct: true },
      task,
    });
    return meter ? { ...pod, live: meter.read(atMs(), world.coordinator.snapshot(), watch.read()) } : pod;
  }
  reportAvailability(world, sites, () => state.run?.step === "explain", { routing, watch: watch.read });
  world.schedule.runUntil(predictMs);
  room.begin(task);
  dispatch({ type: "next", atMs: atMs(), here });
  while (state.run?.step !== "explain" && atMs() < maxDurationMs) {
    const candidates = asksToPromote(act) ? candidatesIn(world.coordinator.snapshot()) : undefined;
    dispatch({ type: "tick", atMs: atMs(), progress: { ...watch.progress(), turnMs, candidates } });
    if (watchedUntilMs(state.run) <= atMs()) markEndOfRun(world);
    world.schedule.runUntil(atMs() + tickMs);
  }
  const run = must(state.run, "the act's run");
  const played = planOfRun(run, atMs(), []);
  room.stop();

  world.schedule.runUntil(atMs() + explainMs);
  repairAndSettle(plan.value, world);
  world.clients.giveUp();
  const asPlayed = { ...plan.value, durationMs: played.watched.toMs };
  return ok({ world, plan: asPlayed, run, snapshot, figures: watch.read().act(atMs(), played) });
}

/** The limit on scenario names, which the lesson and act titles together can exceed. */
const maxNameChars = 200;

/** Uses classroom LAN latency rather than geographic distance. */
function planFor(
  name: string,
  { cluster, sites }: Formation,
  seed: number,
  delayMs: number,
): Result<Plan, string> {
  const network = { delayMs, jitterMs: 1 };
  const plan = planOf({
    name: name.slice(0, maxNameChars),
    seed,
    durationMs: maxDurationMs,
    settleMs: 30_000,
    sites,
    cluster,
    network,
  });
  return plan.ok ? plan : err(`${plan.error.path}: ${plan.error.expected}`);
}

function runCommand(world: World, room: SimClass, command: LessonCommand): void {
  if (command.do === "perform") world.perform(command.verb);
  else if (command.do === "traffic") room.startTraffic(command);
  else if (command.do === "heal") {
    const down = world.hosts.filter((host) => !host.isUp()).map(({ site }) => site);
    for (const verb of listRepairs({ faults: world.faults(), isWhole: false, down })) world.perform(verb);
  }
}

/** Reads the trace as it grows, as a server does. */
function createWatch(
  world: World,
  plan: Plan,
  act: ActScope,
  onEvent?: (event: TraceEvent) => void,
): { progress: () => Progress; read: () => PodWatch } {
  const watch = createPodWatch(plan.sites, act);
  let seen = 0;
  let nextMetricsAtMs = 0;
  function read(): PodWatch {
    const events = world.trace.events();
    for (; seen < events.length; seen += 1) {
      const event = must(events[seen], "an event");
      watch.add(event);
      onEvent?.(event);
    }
    return watch;
  }
  return {
    read,
    progress() {
      const { primary, phase } = world.coordinator.view();
      // Refresh the metrics periodically, as a server does: whether a read counts as stale depends on the losses
      // known at the time.
      if (world.schedule.nowMs() >= nextMetricsAtMs) {
        read().figures();
        nextMetricsAtMs += metricsIntervalMs;
      }
      return { leader: primary, isReady: phase === "serving", savedBy: read().counts().savedBy() };
    },
  };
}

type Verdict = Report["expect"][number];

/**
 * Checks the act's expectations. Act measures take precedence over report metrics of the same name, and `report` is
 * built only if needed.
 */
function judgeAct({ expect }: Act, report: () => Report, measures: Measures): Verdict[] {
  return expect.map((expectation) => {
    if (isMeasure(expectation)) return { expectation, ...judgeMeasure(expectation, measures) };
    const [verdict] = evaluateExpectations([expectation], report());
    return verdict ?? { expectation, ok: false, actual: null };
  }) as Verdict[];
}

function isMeasure(expectation: Act["expect"][number]): expectation is MeasureExpectation {
  return "metric" in expectation && measureNames.some((name) => name === expectation.metric);
}

function judgeMeasure(
  { metric, atMost, atLeast, equals }: MeasureExpectation,
  measures: Measures,
): Pick<Verdict, "ok" | "actual"> {
  const actual = measures[metric as MeasureName];
  const ok =
    actual !== null &&
    (atMost === undefined || actual <= atMost) &&
    (atLeast === undefined || actual >= atLeast) &&
    (equals === undefined || actual === equals);
  return { ok, actual };
}
