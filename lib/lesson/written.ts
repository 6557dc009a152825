import { exercises } from "../exercise/exercises";
import { unreachable } from "../kernel/assert";
import type { SeatId } from "../protocol/ids";
import type { ClassReport } from "../protocol/lab/class-report";
import type { ActTask, ClassFunction, Tried } from "../protocol/lab/lesson";
import { presets } from "../scenario/presets/all";
import type { Act, ActCluster, Lesson } from "./schema";
import type { LessonState } from "./state";

/**
 * The task of an act, and the key that it is about. Where writes of several cities to one key could not be
 * merged, everybody has a page of their own: `$city` stands for its name until a seat has the task.
 */
export function taskOf({ task, cluster }: Pick<Act, "task" | "cluster">): ActTask {
  return { ...task, key: keyOf(task.do, modeOf(cluster) === "active-active") };
}

export function modeOf(cluster: ActCluster): ActCluster["mode"] {
  return cluster.mode ?? presets.find(({ name }) => name === cluster.preset)?.cluster.mode;
}

function keyOf(task: ActTask["do"], isMerged: boolean): string {
  switch (task) {
    case "vote":
      return "votes";
    case "write":
      return isMerged ? "page" : "page-$city";
    case "book":
      return "seat";
    case "cart":
      return "cart";
    case "merge":
    case "none":
      return "";
    default:
      return unreachable(task);
  }
}

/** So many of a class's functions are told; the rest are of one city each. */
const toldMost = 12;

type Written = Pick<LessonState, "written" | "chosen">;

/** The act for which a class writes the functions that this act is about: itself, or the one whose function it runs. */
export function writingAct(lesson: Lesson, act: Act | undefined): Act | null {
  if (act === undefined) return null;
  if (act.task.do === "merge") return act;
  return lesson.acts.find(({ id }) => id === act.runs) ?? null;
}

/**
 * What the class has written in an act, the most common first. Functions that make the same of every accident are one,
 * however they are typed: it is told in its shortest form.
 */
export function functionsIn({ written, chosen }: Written, act: string): readonly ClassFunction[] {
  const groups = new Map<number, Tried[]>();
  for (const tried of Object.values(written[act] ?? {}))
    groups.set(tried.made, [...(groups.get(tried.made) ?? []), tried]);
  const functions = [...groups.values()].map((same) => {
    const [shortest] = same.toSorted((a, b) => a.code.length - b.code.length || (a.code < b.code ? -1 : 1));
    const { code = "", wrong = 0 } = shortest ?? {};
    return { code, wrong, cities: same.length };
  });
  const inOrder = functions.sort(
    (a, b) => b.cities - a.cities || a.wrong - b.wrong || (a.code < b.code ? -1 : 1),
  );
  const runs = chosen[act] ?? inOrder[0]?.code;
  return inOrder.slice(0, toldMost).map((each) => ({ ...each, isChosen: each.code === runs }));
}

/** Who has a function with which nothing goes wrong. */
export function whoHasIt({ written }: Written, act: string): readonly SeatId[] {
  return Object.entries(written[act] ?? {}).flatMap(([seat, { wrong }]) =>
    wrong === 0 ? [seat as SeatId] : [],
  );
}

/** Everything that a class has written, act by act, for its report. */
export function writtenIn({ acts }: Lesson, state: LessonState): NonNullable<ClassReport["written"]> {
  return acts.flatMap(({ id, title, task }) => {
    const tried = Object.keys(state.written[id] ?? {}).length;
    if (tried === 0) return [];
    const hasRun = acts.some(({ id: other, runs }) => runs === id && state.played[other] !== undefined);
    const functions = functionsIn(state, id).map((each) => ({ ...each, isChosen: each.isChosen && hasRun }));
    const ask = exercises.find((exercise) => exercise.id === task.exercise)?.title ?? title;
    return [{ act: title, ask, tried, solved: whoHasIt(state, id).length, functions }];
  });
}

/**
 * The system of an act. Where it runs what the class has written, that is the function that the teacher chose, else the
 * most common one; a class that has written nothing sees the one that is right.
 */
export function clusterOf(lesson: Lesson, state: Written, act: Act): ActCluster {
  const { cluster } = act;
  const source = act.runs === undefined ? null : writingAct(lesson, act);
  if (source === null) return cluster;
  const right = exercises.find(({ id }) => id === source.task.exercise)?.answers[0]?.code;
  const code = state.chosen[source.id] ?? functionsIn(state, source.id)[0]?.code ?? right;
  if (code === undefined) return cluster;
  const rules = [{ key: taskOf(act).key, rule: "code" as const, code }, ...(cluster.app?.rules ?? [])];
  return { ...cluster, app: { rules } };
}
