import * as z from "zod/mini";
import { exercises } from "../exercise/exercises";
import { canonicalJson, type Json } from "../kernel/json";
import { err, ok, type Result } from "../kernel/result";
import { resolveCluster } from "../scenario/cluster";
import { jsonPath, type Problem, problemOf, withGiven } from "../scenario/problem";
import { type Act, type BreakVerb, type Lesson, type LessonInput, lessonSchema } from "./schema";
import { sitesAtLeast, sized } from "./sizes";

/** The class size against which an act's cluster is validated if the act sets none. */
const usualClass = 12;

/** The current lesson file version. A file without one is version 1. */
export const lessonVersion = 1;

/** Validates a lesson from parsed JSON or YAML. An error is the first problem found. */
export function lessonOf(value: unknown): Result<Lesson, Problem> {
  const said = versioned.safeParse(value).data;
  // Reject newer versions, since the fields we would ignore might matter.
  if (said !== undefined && said.version > lessonVersion) return err(tooNew);
  const lesson = lessonFrom(said === undefined ? value : withoutVersion(said));
  return lesson.ok ? lesson : err(withGiven(lesson.error, value));
}

const versioned = z.looseObject({ version: z.number() });
const withoutVersion = ({ version: _, ...lesson }: z.infer<typeof versioned>): unknown => lesson;
const tooNew: Problem = {
  path: "$.version",
  expected: `expected a lesson of version ${lessonVersion}: this one was made with a newer Faultline`,
};

function lessonFrom(value: unknown): Result<Lesson, Problem> {
  const parsed = lessonSchema.safeParse(value);
  if (!parsed.success) return err(problemOf(parsed.error));
  const { acts } = parsed.data;
  for (const [i, act] of acts.entries()) {
    const problem =
      twice(acts, i) ??
      clusterProblem(act) ??
      truthProblem(act) ??
      byHandProblem(act) ??
      functionProblem(acts, i);
    if (problem !== null) {
      return err({ path: jsonPath(["acts", i]) + problem.path.slice(1), expected: problem.expected });
    }
  }
  return ok(parsed.data);
}

function twice(acts: readonly Act[], i: number): Problem | null {
  const isFirst = acts.findIndex(({ id }) => id === acts[i]?.id) === i;
  return isFirst ? null : { path: "$.id", expected: "expected an id that no earlier act uses" };
}

function byHandProblem(act: Act): Problem | null {
  const at = act.break.findIndex(
    (line) => line.byHand !== undefined && line.do === "crash" && line.disk === "lost",
  );
  return at === -1
    ? null
    : { path: `$.break[${at}].disk`, expected: "expected kept with byHand: a closed tab keeps its disk" };
}

/** Validates an act that sets a merge exercise or runs a function from one. */
function functionProblem(acts: readonly Act[], i: number): Problem | null {
  const { task, runs, cluster } = acts[i] ?? {};
  const known = exercises.map(({ id }) => id);
  if (task?.do === "merge" && !known.some((id) => id === task.exercise))
    return { path: "$.task.exercise", expected: `expected one of ${known.join(", ")}` };
  if (runs === undefined) return null;
  if (!acts.slice(0, i).some(({ id, task: { do: does } }) => id === runs && does === "merge"))
    return { path: "$.runs", expected: "expected the id of an earlier act whose task is merge" };
  const isOneKey = task?.do === "vote" || task?.do === "write" || task?.do === "cart";
  if (!isOneKey)
    return {
      path: "$.task.do",
      expected: "expected vote, write or cart in an act that runs a merge function",
    };
  return cluster?.mode === "active-active" && cluster.merge === "app"
    ? null
    : {
        path: "$.cluster.merge",
        expected: "expected app, with mode active-active, in an act that runs a merge function",
      };
}

function clusterProblem({ cluster, cities }: Act): Problem | null {
  const resolved = resolveCluster(sized(cluster, cities ?? usualClass));
  if (!resolved.ok)
    return { path: `$.cluster${resolved.error.path.slice(1)}`, expected: resolved.error.expected };
  const atLeast = sitesAtLeast(cluster);
  if (atLeast === null)
    return { path: "$.cluster", expected: "expected settings that are valid for at least one cluster size" };
  return cities === undefined || cities >= atLeast
    ? null
    : { path: "$.cities", expected: `expected at least ${atLeast}, the minimum for this system` };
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
  const falls = truth.upTo.findIndex((bound, i) => i > 0 && bound <= (truth.upTo[i - 1] ?? bound));
  return falls === -1
    ? null
    : { path: `${path}[${falls}]`, expected: "expected more than the previous bound" };
}

/** Must match the schema's defaults. */
const usual: Partial<Act> = {
  cluster: {},
  traffic: null,
  predict: null,
  break: [],
  seeMs: 20_000,
  heal: true,
  result: "systems",
  expect: [],
};
const usualTask: Partial<Act["task"]> = { ask: "", by: "site" };
const usualVerb: Readonly<Record<string, unknown>> = { afterMs: 0, disk: "kept", oneWay: false };

/** Omits default values, as an author would. Parsing the result gives the same lesson. */
export function plainLesson({ acts, ...lesson }: Lesson): LessonInput {
  return { ...lesson, acts: acts.map(plainAct) };
}

function plainAct(act: Act): LessonInput["acts"][number] {
  const plain = without(act, usual);
  const lines = plain.break?.map((line: BreakVerb) => without(line, usualVerb));
  // Only values that the schema restores are omitted.
  return { ...plain, task: without(act.task, usualTask), ...(lines && { break: lines }) } as ReturnType<
    typeof plainAct
  >;
}

function without<Whole extends object>(whole: Whole, common: object): Whole {
  const known = new Map(Object.entries(common).map(([field, value]) => [field, same(value)]));
  const said = Object.entries(whole).filter(
    ([field, value]) => value !== undefined && known.get(field) !== same(value),
  );
  return Object.fromEntries(said) as Whole;
}

const same = (value: unknown) => canonicalJson((value ?? null) as Json);
