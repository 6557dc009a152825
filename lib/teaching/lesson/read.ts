import * as z from "zod/mini";
import { resolveCluster } from "../../cluster/presets/cluster";
import { jsonPath, type Problem, problemOf, withFoundValue } from "../../cluster/presets/problem";
import { must } from "../../kernel/assert";
import { canonicalJson, type Json } from "../../kernel/json";
import { err, ok, type Result } from "../../kernel/result";
import { restoreSettings } from "../../protocol/restore/settings";
import { exercises } from "../exercise/exercises";
import { withOption } from "./choice";
import { correctionOf } from "./edits";
import { restoreSummary } from "./restore-summary";
import { type Act, type BreakVerb, type Lesson, type LessonInput, lessonSchema } from "./schema";
import { minSitesFor, resolveSizes } from "./sizes";
import { allowsMergeFunction } from "./submissions";
import { canVoteApart } from "./voting";

/** The class size against which an act's cluster is validated if the act sets none. */
const typicalClassSize = 12;

/** The current lesson file version. A file without one is version 1. */
export const lessonVersion = 1;

/** Validates a lesson from parsed JSON or YAML. An error is the first problem found. */
export function lessonOf(value: unknown): Result<Lesson, Problem> {
  const declared = versioned.safeParse(value).data;
  // Reject newer versions, since the fields we would ignore might matter.
  if (declared !== undefined && declared.version > lessonVersion) return err(tooNew);
  const lesson = lessonFrom(declared === undefined ? value : withoutVersion(declared));
  return lesson.ok ? lesson : err(withFoundValue(lesson.error, value));
}

const versioned = z.looseObject({ version: z.number() });
const withoutVersion = ({ version: _, ...lesson }: z.infer<typeof versioned>): unknown => lesson;
const tooNew: Problem = {
  path: "$.version",
  expected: `expected a lesson of version ${lessonVersion}: this one was made with a newer Faultline`,
};

function lessonFrom(value: unknown): Result<Lesson, Problem> {
  const parsed = lessonSchema.safeParse(restoreSettings(value));
  if (!parsed.success) return err(problemOf(parsed.error));
  const { acts } = parsed.data;
  for (const [i, act] of acts.entries()) {
    const problem =
      duplicateIdProblem(acts, i) ??
      clusterProblem(act) ??
      loadProblem(act) ??
      choiceProblem(act) ??
      truthProblem(act) ??
      byHandProblem(act) ??
      votingProblem(act) ??
      typoProblem(act) ??
      functionProblem(acts, i);
    if (problem !== null) {
      return err({ path: jsonPath(["acts", i]) + problem.path.slice(1), expected: problem.expected });
    }
  }
  const problem = summaryProblem(parsed.data) ?? stopProblem(parsed.data);
  return problem === null ? ok(restoreSummary(parsed.data)) : err(problem);
}

function stopProblem({ acts, stops = [] }: Lesson): Problem | null {
  for (const [i, { id, after }] of stops.entries()) {
    if ([...acts, ...stops.slice(0, i)].some((other) => other.id === id))
      return { path: `$.stops[${i}].id`, expected: "expected an id that no act or earlier stop uses" };
    if (after !== undefined && !acts.some((act) => act.id === after))
      return { path: `$.stops[${i}].after`, expected: "expected the id of an act" };
  }
  return null;
}

/** A row may name an act that has since been removed, and is then left out. */
function summaryProblem({ summary }: Lesson): Problem | null {
  const at = summary?.rows.findIndex(({ cells }) => cells.length !== summary.columns.length) ?? -1;
  return at === -1
    ? null
    : { path: `$.summary.rows[${at}].cells`, expected: "expected one cell for each column" };
}

function duplicateIdProblem(acts: readonly Act[], i: number): Problem | null {
  const isFirst = acts.findIndex(({ id }) => id === acts[i]?.id) === i;
  return isFirst ? null : { path: "$.id", expected: "expected an id that no earlier act uses" };
}

function loadProblem({ cluster, capacityPerStudent, traffic }: Act): Problem | null {
  if (cluster.capacity) return null;
  const expected = "expected cluster.capacity to be set as well";
  if (capacityPerStudent !== undefined) return { path: "$.capacityPerStudent", expected };
  return traffic?.load === undefined ? null : { path: "$.traffic.load", expected };
}

function byHandProblem(act: Act): Problem | null {
  const at = act.break.findIndex(
    (line) => line.byHand !== undefined && line.do === "crash" && line.disk === "lost",
  );
  return at === -1
    ? null
    : { path: `$.break[${at}].disk`, expected: "expected kept with byHand: a closed tab keeps its disk" };
}

function typoProblem({ task: { typo, words = [] } }: Act): Problem | null {
  if (typo === undefined || (words.length > 0 && words.every((word) => correctionOf(typo, word) !== null)))
    return null;
  return {
    path: "$.task.typo",
    expected: "expected task.words to correct it by adding letters in one place",
  };
}

function votingProblem(act: Act): Problem | null {
  if (act.task.apartMs === undefined || canVoteApart(act)) return null;
  return {
    path: "$.task.apartMs",
    expected: "expected only with a vote or edit by site, in an act that has a partition or isolate step",
  };
}

/** Validates an act that sets a merge exercise or runs a function from one. */
function functionProblem(acts: readonly Act[], i: number): Problem | null {
  const act = must(acts[i], "an act of the lesson");
  const { task, runs, cluster } = act;
  const known = exercises.map(({ id }) => id);
  if (task.do === "merge" && !known.some((id) => id === task.exercise))
    return { path: "$.task.exercise", expected: `expected one of ${known.join(", ")}` };
  if (runs === undefined) return null;
  if (!acts.slice(0, i).some(({ id, task: { do: does } }) => id === runs && does === "merge"))
    return { path: "$.runs", expected: "expected the id of an earlier act whose task is merge" };
  if (!allowsMergeFunction(act))
    return {
      path: "$.task.do",
      expected:
        "expected vote, write or cart, or none with scripted writes, in an act that runs a merge function",
    };
  return cluster.mode === "active-active" && cluster.merge === "app"
    ? null
    : {
        path: "$.cluster.merge",
        expected: "expected app, with mode active-active, in an act that runs a merge function",
      };
}

function clusterProblem({ cluster, cities }: Act): Problem | null {
  const resolved = resolveCluster(resolveSizes(cluster, cities ?? typicalClassSize));
  if (!resolved.ok)
    return { path: `$.cluster${resolved.error.path.slice(1)}`, expected: resolved.error.expected };
  const atLeast = minSitesFor(cluster);
  if (atLeast === null)
    return { path: "$.cluster", expected: "expected settings that are valid for at least one cluster size" };
  return cities === undefined || cities >= atLeast
    ? null
    : { path: "$.cities", expected: `expected at least ${atLeast}, the minimum for this system` };
}

/** Every option must be able to run, since any may win the vote. */
export function choiceProblem(act: Act): Problem | null {
  if (act.choice === undefined) return null;
  if (act.task.do === "merge" || act.runs !== undefined)
    return { path: "$.choice", expected: "expected no choice in an act that sets or runs a merge exercise" };
  for (const i of act.choice.options.keys()) {
    const chosen = withOption(act, i);
    const problem = clusterProblem(chosen) ?? loadProblem(chosen);
    if (problem === null) continue;
    return problem.path.startsWith("$.cluster")
      ? { ...problem, path: `$.choice.options[${i}]${problem.path.slice(1)}` }
      : { ...problem, expected: `${problem.expected} (option ${i + 1})` };
  }
  return null;
}

/** Each answer needs a bound greater than the previous one, or it could never be correct. */
function truthProblem({ predict }: Act): Problem | null {
  if (predict === null) return null;
  const { answers, truth, whyNot = [] } = predict;
  if (whyNot.length > answers.length) {
    const path = `$.predict.whyNot[${answers.length}]`;
    return { path, expected: `expected ${answers.length} sentences at most, one for each answer` };
  }
  const path = "$.predict.truth.upTo";
  if (truth.upTo.length !== answers.length) {
    return { path, expected: `expected ${answers.length} bounds, one for each answer` };
  }
  const firstNonIncreasing = truth.upTo.findIndex(
    (bound, i) => i > 0 && bound <= (truth.upTo[i - 1] ?? bound),
  );
  return firstNonIncreasing === -1
    ? null
    : { path: `${path}[${firstNonIncreasing}]`, expected: "expected more than the previous bound" };
}

/** Must match the schema's defaults. */
const actDefaults: Partial<Act> = {
  cluster: {},
  traffic: null,
  predict: null,
  break: [],
  seeMs: 20_000,
  heal: true,
  result: "systems",
  expect: [],
};
const taskDefaults: Partial<Act["task"]> = { ask: "", by: "site" };
const verbDefaults: Readonly<Record<string, unknown>> = { afterMs: 0, disk: "kept", oneWay: false };

/** Omits default values, as an author would. Parsing the result gives the same lesson. */
export function plainLesson({ acts, ...lesson }: Lesson): LessonInput {
  return { ...lesson, acts: acts.map(plainAct) };
}

function plainAct(act: Act): LessonInput["acts"][number] {
  const plain = omitDefaults(act, actDefaults);
  const lines = plain.break?.map((line: BreakVerb) => omitDefaults(line, verbDefaults));
  // Only values that the schema restores are omitted.
  return {
    ...plain,
    task: omitDefaults(act.task, taskDefaults),
    ...(lines && { break: lines }),
  } as ReturnType<typeof plainAct>;
}

function omitDefaults<Whole extends object>(whole: Whole, defaults: object): Whole {
  const known = new Map(Object.entries(defaults).map(([field, value]) => [field, serialise(value)]));
  const declared = Object.entries(whole).filter(
    ([field, value]) => value !== undefined && known.get(field) !== serialise(value),
  );
  return Object.fromEntries(declared) as Whole;
}

const serialise = (value: unknown) => canonicalJson((value ?? null) as Json);
