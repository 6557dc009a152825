import { presets } from "../../cluster/presets/all";
import type { SeatId } from "../../protocol/ids";
import type { ClassReport } from "../../protocol/lab/class-report";
import type { ActTask, ClassFunction, MergeAttempt } from "../../protocol/lab/lesson";
import { exercises } from "../exercise/exercises";
import { runsOf } from "./runs";
import type { Act, ActCluster, Lesson } from "./schema";
import type { LessonState } from "./state";
import { tasks } from "./tasks";

/** An act's task and its key. Outside active-active, each seat writes its own page, and `taskAt` fills in `$city`. */
export function taskOf({
  task: { ownCounter, apartMs: _, ...task },
  cluster,
  break: script,
  figures,
}: Pick<Act, "task" | "cluster" | "break" | "figures">): ActTask {
  // A class that only watches looks at the key that the act itself writes.
  if (task.do === "none") return { ...task, key: script.find((line) => line.do === "op")?.op.key ?? "" };
  if (task.do === "vote" && ownCounter) return { ...task, key: "votes-$city" };
  if (task.do === "edit") {
    const { typo, ...rest } = task;
    const [sentence = ""] = script.flatMap((line) =>
      line.do === "op" && line.op.f === "insert" && line.op.key === tasks.edit.key ? line.op.text : [],
    );
    return { ...rest, key: tasks.edit.key, sentence, ...(typo && sentence.includes(typo) && { typo }) };
  }
  const mode = modeOf(cluster);
  if (task.do !== "write" || mode === "active-active") return { ...task, key: tasks[task.do].key };
  const key = "page-$city";
  if (mode === "quorum") return { ...task, key, readsNeighbour: true, isQuorumPage: true };
  const readsNeighbour = cluster.readFrom === "token" || figures?.includes("reads-while-down");
  return { ...task, key, ...(readsNeighbour && { readsNeighbour }) };
}

/** Tests for the keys that students use in the act's task: its one key, or those of its students or bookable seats. */
export function taskKeyTest(act: Act): (key: string) => boolean {
  const task = taskOf(act);
  const prefix = task.do === "book" ? `${task.key}-` : task.key.replace("$city", "");
  return (key) => key === task.key || (prefix !== task.key && key.startsWith(prefix));
}

/** Whether a student's merge function has something to merge: the task's writes, or else the script's. */
export function allowsMergeFunction({ task, break: script }: Pick<Act, "task" | "break">): boolean {
  if (task.do === "none") return script.some((step) => step.do === "op");
  return tasks[task.do].allowsMergeFunction ?? false;
}

export function modeOf(cluster: ActCluster): ActCluster["mode"] {
  return cluster.mode ?? presets.find(({ name }) => name === cluster.preset)?.cluster.mode;
}

/** Only this many of the most common functions are listed. */
const maxListedFunctions = 12;

/**
 * `written` holds merge attempts by act and seat, and `chosen` holds the teacher's choice by act. In an attempt,
 * `wrong` counts the failed test cases and `made` is a digest of all results.
 */
type Submissions = Pick<LessonState, "written" | "chosen">;

/** The merge exercise that supplies this act's functions: the act itself, or the one named by `runs`. */
export function exerciseActFor(lesson: Lesson, act: Act | undefined): Act | null {
  if (act === undefined) return null;
  if (act.task.do === "merge") return act;
  return lesson.acts.find(({ id }) => id === act.runs) ?? null;
}

/**
 * The functions submitted in an act, most common first. Those with the same results on every test case are grouped
 * and represented by the shortest source.
 */
export function functionsIn({ written, chosen }: Submissions, act: string): readonly ClassFunction[] {
  const groups = new Map<number, MergeAttempt[]>();
  for (const tried of Object.values(written[act] ?? {})) {
    const same = groups.get(tried.made);
    if (same === undefined) groups.set(tried.made, [tried]);
    else same.push(tried);
  }
  const functions = [...groups.values()].map((same) => {
    const [shortest] = same.toSorted((a, b) => a.code.length - b.code.length || (a.code < b.code ? -1 : 1));
    const { code = "", wrong = 0 } = shortest ?? {};
    return { code, wrong, cities: same.length };
  });
  const inOrder = functions.sort(
    (a, b) => b.cities - a.cities || a.wrong - b.wrong || (a.code < b.code ? -1 : 1),
  );
  const runs = chosen[act] ?? inOrder[0]?.code;
  return inOrder.slice(0, maxListedFunctions).map((each) => ({ ...each, isChosen: each.code === runs }));
}

/** The seats whose function passes every test case. */
export function solvedBy({ written }: Submissions, act: string): readonly SeatId[] {
  return Object.entries(written[act] ?? {}).flatMap(([seat, { wrong }]) =>
    wrong === 0 ? [seat as SeatId] : [],
  );
}

/** The submitted functions of each act, for the class report. */
export function submissionsIn({ acts }: Lesson, state: LessonState): NonNullable<ClassReport["written"]> {
  return acts.flatMap(({ id, title, task }) => {
    const tried = Object.keys(state.written[id] ?? {}).length;
    if (tried === 0) return [];
    const hasRun = runsOf(state).some(({ index, isPlayed }) => isPlayed && acts[index]?.runs === id);
    const functions = functionsIn(state, id).map((each) => ({ ...each, isChosen: each.isChosen && hasRun }));
    const ask = exercises.find((exercise) => exercise.id === task.exercise)?.title ?? title;
    return [{ act: title, ask, tried, solved: solvedBy(state, id).length, functions }];
  });
}

/**
 * The act's cluster configuration. If it runs a student's function, that is the teacher's choice, or else the most
 * common submission, or else the model answer.
 */
export function clusterOf(lesson: Lesson, state: Submissions, act: Act): ActCluster {
  const { cluster } = act;
  const source = act.runs === undefined ? null : exerciseActFor(lesson, act);
  if (source === null) return cluster;
  const modelAnswer = exercises.find(({ id }) => id === source.task.exercise)?.answers[0]?.code;
  const code = state.chosen[source.id] ?? functionsIn(state, source.id)[0]?.code ?? modelAnswer;
  if (code === undefined) return cluster;
  const rules = [{ key: taskOf(act).key, rule: "code" as const, code }, ...(cluster.app?.rules ?? [])];
  return { ...cluster, app: { rules } };
}
