/** Creates the record of a run, with a cluster formed from the students who are awake. */

import { membershipProblem } from "../../cluster/presets/combinations";
import { canonicalJson } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import { votersOf } from "../../protocol/deciders";
import type { PodId, SiteId } from "../../protocol/ids";
import type { ActStep } from "../../protocol/lab/lesson";
import { picksIn } from "./attempts";
import { withOption } from "./choice";
import type { ClassCities, LessonEventOf } from "./events";
import { type Formation, formationOf } from "./formation";
import { scaleCapacity } from "./load";
import { fastForward, startExplaining, startPlaying } from "./phases";
import { type Polled, withoutPredictions } from "./polls";
import { actOf, endRun, finishedRunOf } from "./runs";
import type { Act, Lesson } from "./schema";
import type { ActRun, LessonState, PredictingRun } from "./state";
import { clusterOf } from "./submissions";

type Start = { readonly atMs: number; readonly here: ClassCities; readonly option?: number | undefined };

/** Starts or restarts an act at the given step. An index past the last act ends the lesson. */
export function startRun(
  lesson: Lesson,
  before: LessonState,
  start: Start,
  index: number,
  step: ActStep,
): Result<LessonState, string> {
  const state = endRun(before);
  const act = lesson.acts[index];
  if (act === undefined) return ok({ ...state, isOver: true });
  const compared = finishedRunOf(
    state,
    lesson.acts.findIndex(({ id }) => id === act.compareWith),
  );
  const promoted = compared?.result?.failover?.to;
  // Latencies can be compared city by city only if the same cities run the sites.
  const kept = act.picture === "latency" ? (compared?.formation.sites ?? []) : [];
  const formed = form(
    lesson,
    state,
    withOption(act, start.option),
    start.here,
    promoted === undefined ? kept : [promoted, ...kept],
  );
  if (!formed.ok) return formed;
  const { option } = start;
  const run = newRun({ index, step, round: state.rounds + 1, formation: formed.value, option }, start);
  const started = { state: { ...state, run, rounds: run.round, isOver: false }, act, run };
  const previous = state.past.findLast((each) => each.index === index);
  const after = keepingPredictions(started, previous?.option, option);
  const needsOption =
    act.choice !== undefined && option === undefined && (step === "break" || step === "see");
  return needsOption ? runOption(lesson, { ...started, state: after }, start, step) : ok(after);
}

/** A prediction about one option says nothing about another. */
function keepingPredictions(
  polled: Polled,
  before: number | undefined,
  after: number | undefined,
): LessonState {
  return before === undefined || before === after ? polled.state : withoutPredictions(polled);
}

/**
 * Replaces a run that has not begun with one of the given option, or else of the class's winner. `mayKeepPod` spares
 * the phones a new pod if theirs already has that configuration.
 */
export function runOption(
  lesson: Lesson,
  polled: Polled,
  start: Start & { readonly mayKeepPod?: boolean },
  step: ActStep,
): Result<LessonState, string> {
  const { state, run: before } = polled;
  const { index, formation } = before;
  const { option = before.option ?? picksIn(polled).winner } = start;
  const act = lesson.acts[index];
  if (act?.choice?.options[option] === undefined) return err(`This act has no option ${option}.`);
  const formed = form(lesson, state, withOption(act, option), start.here, formation.sites);
  if (!formed.ok) return formed;
  const isSame = canonicalJson(formed.value.cluster) === canonicalJson(formation.cluster);
  if (start.mayKeepPod && isSame && before.step === "predict")
    return ok({ ...state, run: atStep({ ...before, option }, step, start.atMs), slide: null });
  const run = newRun({ index, step, round: state.rounds + 1, formation: formed.value, option }, start);
  return ok({ ...keepingPredictions(polled, before.option, option), run, rounds: run.round, slide: null });
}

/** Replaces a run that has not begun its experiment, if other seats should now run its sites. */
export function regroup(lesson: Lesson, state: LessonState, event: LessonEventOf<"regroup">): LessonState {
  const { run: before } = state;
  const act = actOf(lesson, before);
  if (before === null || act === undefined || before.isPlayed || before.step === "explain") return state;
  const { index, step, leader, formation, option } = before;
  const formed = form(
    lesson,
    state,
    act,
    event.here,
    leader === null ? formation.sites : [leader, ...formation.sites],
  );
  if (!formed.ok) return state;
  const { cluster = formed.value.cluster } = event;
  const run = newRun(
    { index, step, round: state.rounds + 1, formation: { ...formed.value, cluster }, option },
    event,
  );
  const isKept = ({ site, runner = 1 }: ClassCities[number]) =>
    before.sites.some((each) => each.site === site && (each.runner ?? 1) === runner);
  const isSame = run.sites.length === before.sites.length && run.sites.every(isKept);
  const isWorkable =
    run.sites.every(({ isAsleep }) => !isAsleep) && membershipProblem(cluster, formed.value.sites) === null;
  if (isSame || !isWorkable) return state;
  return { ...state, run: { ...run, isSwitched: event.cluster !== undefined }, rounds: run.round };
}

/** Roles rotate, so the cities that have had them least are chosen, after those that are `preferred` in that order. */
function form(
  lesson: Lesson,
  state: LessonState,
  act: Act,
  here: ClassCities,
  preferred: readonly SiteId[],
): Result<Formation, string> {
  const holders = state.past.flatMap(({ formation: { sites, cluster } }) =>
    votersOf({ members: [...sites], cluster }),
  );
  const primaries = state.past.map(({ formation }) => formation.sites[0]);
  const ranked = here.map((city) => {
    const rank = preferred.includes(city.site) ? preferred.indexOf(city.site) - preferred.length : undefined;
    return {
      ...city,
      held: rank ?? city.turns ?? holders.filter((site) => site === city.site).length,
      led: rank ?? primaries.filter((site) => site === city.site).length,
    };
  });
  const cluster = scaleCapacity(clusterOf(lesson, state, act), act.capacityPerStudent, seatsPresent(here));
  const maxSites = state.maxSites?.[lesson.acts.findIndex(({ id }) => id === act.id)];
  return formationOf({ ...act, cluster }, ranked, maxSites);
}

function seatsPresent(cities: ClassCities): number {
  return cities.reduce((sum, { students = 1, isAsleep }) => sum + (isAsleep ? 0 : students), 0);
}

type RunIdentity = Pick<ActRun, "index" | "round" | "formation" | "option">;

function newRun({ step, ...identity }: RunIdentity & Pick<ActRun, "step">, start: Start): ActRun {
  return atStep(newPredictingRun(identity, start), step, start.atMs);
}

export function newPredictingRun(identity: RunIdentity, { atMs, here }: Start): PredictingRun {
  return {
    ...identity,
    step: "predict",
    pod: `pod-${identity.round}` as PodId,
    sites: identity.formation.sites.flatMap((site) => here.filter((city) => city.site === site)),
    attendance: seatsPresent(here.filter(({ isBot }) => !isBot)),
    startedAtMs: atMs,
    sinceMs: atMs,
    isSwitched: false,
    hasTraffic: false,
    steps: [],
    done: 0,
    deviations: [],
    leader: null,
    isPlayed: false,
    result: null,
    tallies: { savedBy: {}, savedByStudents: {} },
  };
}

function atStep(run: PredictingRun, step: ActStep, atMs: number): ActRun {
  if (step === "predict") return run;
  if (step === "explain") return startExplaining(run, atMs);
  const playing = startPlaying(run, atMs);
  return step === "see" ? fastForward(playing, atMs) : playing;
}
