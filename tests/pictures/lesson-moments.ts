import { bundledLessons, lessonNamed } from "../../lib/lesson/bundled/all";
import type { Lesson } from "../../lib/lesson/schema";
import { lessonSnapshot, teacherSnapshot } from "../../lib/lesson/snapshot";
import type { LessonState } from "../../lib/lesson/state";
import type { LabCode, SiteId } from "../../lib/protocol/ids";
import type { CitySnapshot } from "../../lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { type City, cities } from "../../lib/scenario/cities";
import { type ActReport, playAct } from "../../lib/solo/rehearsal/play";

/** The lab snapshot at one point in a lesson. */
export type Moment = { readonly name: string; readonly lab: LabSnapshot };

/** A worst case for layout: the cities with the longest names, led by Frankfurt, which lies under the headline. */
const longestNamedCities = [
  ...cities.filter(({ id }) => id === "frankfurt"),
  ...[...cities].sort((a, b) => b.city.length - a.city.length),
]
  .filter((city, i, all) => all.indexOf(city) === i)
  .slice(0, 12);

/** Each distinct act of the bundled lessons, by lesson id and index. */
export const acts = bundledLessons
  .flatMap(({ id, lesson }) => lesson.acts.map((act, index) => ({ id, index, act: act.id })))
  .filter(({ act }, i, all) => all.findIndex((other) => other.act === act) === i);

/** Simulates an act and returns the last snapshot of each visually distinct state. */
export function momentsOf({ id, index }: (typeof acts)[number]): readonly Moment[] {
  const lesson = lessonNamed(id);
  if (lesson === null) throw new Error(`no lesson ${id}`);
  const labs = simulateMoments(lesson, index);
  return [...labs, ...labs.slice(-1).map(atTakeaway)].map((lab, n) => ({
    name: `${id} ${index + 1}.${n + 1}`,
    lab,
  }));
}

/** Moves on from an act's result to its takeaway. */
export function atTakeaway({ lesson, ...lab }: LabSnapshot): LabSnapshot {
  return {
    ...lab,
    lesson: lesson && { ...lesson, act: lesson.act && { ...lesson.act, showsTakeaway: true } },
  };
}

/** The same for any lesson, with one student in each of the cities `from`. */
export function simulateMoments(
  lesson: Lesson,
  index: number,
  from = longestNamedCities,
): readonly LabSnapshot[] {
  const moments = new Map<string, LabSnapshot>();
  let tickCount = 0;
  let last: readonly [LessonState, PodSnapshot] | null = null;
  const look = (state: LessonState, takeSnapshot: () => PodSnapshot) => {
    tickCount += 1;
    // Sample twice a second: the projector's text changes no faster.
    if (tickCount % 5 !== 1 && state.run?.step !== "explain") return;
    const pod = takeSnapshot();
    last = [state, pod];
    moments.set(layoutKeyOf(state, pod), labOf(lesson, state, pod, from));
  };
  const played = playAct(lesson, index, {
    seed: 7,
    students: from.length,
    isBrief: true,
    from,
    look,
  });
  if (!played.ok) throw new Error(`${lesson.name} ${index + 1}: ${played.error}`);
  if (last === null) throw new Error("nothing was shown");
  moments.set("the result", labOf(lesson, withResult(last[0], played.value.report), last[1], from));
  return [...moments.values()];
}

function withResult(state: LessonState, { result }: ActReport): LessonState {
  return { ...state, run: state.run && { ...state.run, result } };
}

/** A key that changes with the layout but not with the metrics. */
function layoutKeyOf({ run }: LessonState, { view, sites, sides, outage, faults }: PodSnapshot): string {
  return JSON.stringify([
    run?.step,
    view.primary,
    outage && outage.firstOkMs === null,
    sites.map(({ role, status }) => [role, status]),
    faults.sites.map(({ site }) => site),
    sides.map(({ name, canWrite, why, leaders }) => [name, canWrite, why, leaders]),
  ]);
}

function labOf(lesson: Lesson, state: LessonState, pod: PodSnapshot, from: readonly City[]): LabSnapshot {
  const { run } = state;
  const act = lesson.acts[run?.index ?? -1];
  // Spread the predictions across all answers.
  const answers = Object.fromEntries(
    from.map(({ id }, i) => [id, i % Math.max(1, act?.predict?.answers.length ?? 1)]),
  );
  const withAnswers = { ...state, answers: act === undefined ? {} : { [act.id]: answers } };
  return {
    code: "VEMGCC" as LabCode,
    title: "",
    phase: "open",
    locked: false,
    frozen: false,
    expiresAt: "2030-01-01T00:00:00Z",
    pods: [pod],
    cities: from.map((city) => citySnapshot(city, state)),
    lesson: lessonSnapshot(lesson, withAnswers, { progress: null }),
    teacher: {
      ...teacherSnapshot(lesson, withAnswers),
      quiet: from.slice(0, 2).map(({ id }) => id),
    },
  };
}

function citySnapshot({ id, city, lat, lon }: City, { run }: LessonState): CitySnapshot {
  const client = run?.formation.customers.find(({ site }) => site === id);
  return {
    site: id as SiteId,
    city,
    lat,
    lon,
    isHere: true,
    isBot: false,
    joinedMs: 0,
    part: client === undefined ? "site" : "customer",
    servedBy: client?.servedBy ?? null,
  };
}
