import { type Problem, stepsOf } from "../../cluster/presets/problem";
import { err, ok, type Result } from "../../kernel/result";
import { takeawayFor } from "../glossary/glossary";
import { findTerm } from "../glossary/lookup";
import { lessonOf } from "./read";
import type { Act, Lesson } from "./schema";

/** The default act of a new lesson. It is playable as it is and demonstrates data loss. */
export const newAct: Act = {
  id: "new-act",
  title: "The primary crashes",
  minutes: 8,
  cluster: { preset: "postgres-async" },
  cities: 3,
  task: { do: "vote", ask: "Tea or coffee?", by: "route" },
  traffic: { ratePerSec: 2 },
  say: {
    predict: "Three sites store your votes. One is the primary, and it is about to crash.",
    break: "Keep voting. Watch the projector.",
    see: "A replica is promoted. Are your votes still there?",
    explain: "With asynchronous replication, “saved” only means that the primary has the write.",
  },
  predict: {
    ask: "Will every saved vote still be there?",
    answers: ["Yes, all of them", "No, a few are lost", "No, all are lost"],
    truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
  },
  break: [
    {
      do: "partition",
      groups: [["$leader"]],
      afterMs: 6000,
      when: { saved: 10, fromCities: 3, byMs: 15_000 },
    },
    {
      do: "crash",
      site: "$leader",
      disk: "kept",
      afterMs: 5000,
      when: { saved: 10, fromCities: 3, byMs: 15_000 },
    },
  ],
  seeMs: 12_000,
  heal: true,
  result: "failover",
  takeaway: takeawayFor("failover"),
  row: { label: "Saved votes lost in the crash", figure: "lost-writes" },
  expect: [],
};

/** Returns `wanted`, with a numeric suffix if an act or a stop already has that id. */
export function freeId(wanted: string, acts: readonly { readonly id?: unknown }[]): string {
  const taken = new Set(acts.map(({ id }) => id));
  const base = wanted.replace(/-\d+$/, "").slice(0, 60);
  let id = wanted;
  for (let n = 2; taken.has(id); n += 1) id = `${base}-${n}`;
  return id;
}

/** A playable lesson, and the problems that were repaired to get it. */
export type RepairedLesson = { readonly lesson: Lesson; readonly problems: readonly Problem[] };

/** Repair gives up after this many problems. */
const maxProblems = 50;
/** The schema's length limits for strings and lists, largest first. */
const textLimits = [300, 100, 60];
const listLimits = [100, 30, 20, 14, 4];

export const missing = "(missing)";
/** Stand-ins for required fields. None may look like content, or a class could be shown it as the teacher's own. */
export const blankAct = {
  title: missing,
  minutes: 5,
  task: { do: "none" },
  say: { predict: missing, break: missing, see: missing, explain: missing },
};
const placeholders = {
  name: missing,
  minutes: 10,
  acts: [blankAct],
  stops: [{ title: missing, minutes: 5 }],
};

type PathSegment = string | number;

/**
 * Reads a lesson and reports each invalid field. The field is corrected if its meaning is plain; otherwise it is left
 * out or, if required, gets a placeholder. Fails for other kinds of file and for lessons of a later version.
 */
export function repairLesson(value: unknown): Result<RepairedLesson, string> {
  const problems: Problem[] = [];
  let draft = structuredClone(value);
  let read = lessonOf(draft);
  if (!read.ok && read.error.path === "$.version")
    return err("This lesson was made with a newer version of Faultline.");
  if (!Array.isArray(Object(draft).acts)) return err("This is not a lesson: it has no list of acts.");
  while (!read.ok && problems.length < maxProblems) {
    problems.push(read.error);
    const repaired = withoutProblem(draft, stepsOf(read.error.path));
    if (repaired === null) break;
    draft = repaired.draft;
    read = repaired.read;
  }
  return read.ok
    ? ok({ lesson: read.value, problems })
    : err(`This lesson has too many errors to open, such as ${read.error.path}: ${read.error.expected}.`);
}

type Read = ReturnType<typeof lessonOf>;

/** Tries replacements at the problem's path, then at each enclosing path, until the problem is gone. */
function withoutProblem(draft: unknown, at: readonly PathSegment[]): { draft: unknown; read: Read } | null {
  for (let steps = at; steps.length > 0; steps = steps.slice(0, -1)) {
    const replacements = replacementsFor(draft, steps).map((replacement) =>
      replaceAt(draft, steps, replacement),
    );
    for (const next of [...withKeyRecased(draft, steps), ...replacements]) {
      const read = lessonOf(next);
      const left = read.ok ? [] : stepsOf(read.error.path);
      // A deeper problem counts as progress: a truncated list may still contain an invalid item.
      const isNested = steps === at && left.length > at.length;
      if (read.ok || isNested || !isWithin(left, steps)) return { draft: next, read };
    }
  }
  return null;
}

/** The draft with a key such as `Answers` renamed, if that is what is missing or unknown at this path. */
function withKeyRecased(draft: unknown, steps: readonly PathSegment[]): readonly unknown[] {
  const key = steps.at(-1);
  if (typeof key !== "string") return [];
  const parent = steps.slice(0, -1);
  const keys = Object.keys(Object(valueAt(draft, parent)));
  const wanted = key.replace(/^[A-Z]+/, (capitals) => capitals.toLowerCase());
  const found = keys.find((each) => each.toLowerCase() === key.toLowerCase());
  if (found === undefined || keys.includes(wanted)) return [];
  const from = [...parent, found];
  return [replaceAt(replaceAt(draft, from, removal), [...parent, wanted], valueAt(draft, from))];
}

const removal = Symbol("nothing");

/** Replacements for an invalid value, closest to the author's intent first. Removal is the last resort. */
function replacementsFor(draft: unknown, steps: readonly PathSegment[]): readonly unknown[] {
  const given = valueAt(draft, steps);
  const last = steps.at(-1);
  // Without one bound, the rest would belong to the wrong answers. The list is repaired as a whole instead.
  if (steps.at(-2) === "upTo") return respellings(given);
  const shorter = typeof given === "string" ? textLimits.map((limit) => given.slice(0, limit)) : [];
  const bounds =
    last === "upTo" ? [boundsFor(valueAt(draft, [...steps.slice(0, -2), "answers"]), given)] : [];
  const placeholder = placeholderAt(draft, steps);
  return [
    ...shorter.filter((each) => each !== given && each !== ""),
    ...pollRepairs(last, given, Object(valueAt(draft, steps.slice(0, -1)))),
    ...respellings(given),
    ...bounds,
    ...shorthands(steps, given),
    ...(Array.isArray(given) ? listsLike(given, placeholder) : []),
    ...(placeholder === undefined ? [] : [placeholder]),
    removal,
  ];
}

/** Repairs for choices, checks and the order of answers. Which answer is right is never guessed. */
function pollRepairs(
  field: PathSegment | undefined,
  given: unknown,
  parent: Record<string, unknown>,
): readonly unknown[] {
  const answers = Array.isArray(parent.answers) ? parent.answers.map(String) : [];
  const items: readonly unknown[] = Array.isArray(given) ? given : [];
  switch (field) {
    case "right": {
      const named = answers.indexOf(String(given));
      // The number of answers could also mean the last one, counted from 1.
      if (named !== -1) return given === answers.length ? [] : [named];
      return parent.order === undefined ? [[..."ABCD"].indexOf(String(given).toUpperCase())] : [];
    }
    case "why":
      return [
        answers.map((_, i) => (typeof given === "string" && i === parent.right ? given : (items[i] ?? ""))),
      ];
    case "order":
      // Counted from 1.
      return [items.map((index) => Number(index) - 1)];
    case "requirements":
      return [Array.isArray(given) ? given.slice(0, 3) : [given]];
    default:
      return [];
  }
}

/** The same value in another case or type: `Etcd-Raft`, `"5"` for a number, `1984` for a title. */
function respellings(given: unknown): readonly unknown[] {
  if (typeof given === "number" || typeof given === "boolean") return [String(given)];
  if (typeof given !== "string") return [];
  return /^\d+(\.\d+)?$/.test(given)
    ? [Number(given)]
    : [
        given
          .trim()
          .toLowerCase()
          .replaceAll(/[\s_]+/g, "-"),
      ];
}

/** Converts a takeaway, term, topic or objective written in shorthand, such as a bare string, to the schema's shape. */
function shorthands(steps: readonly PathSegment[], given: unknown): readonly unknown[] {
  if (steps.at(-1) === "optional" && /^(yes|true)$/i.test(String(given))) return [true];
  if (steps.at(-1) === "terms" && given)
    return [(typeof given === "string" ? given.split(/\s*,\s*/) : [given].flat()).slice(0, 2)];
  if (steps.at(-2) === "terms" && typeof given === "string")
    return [{ term: given, text: findTerm(given)?.definition ?? missing }];
  if (steps.at(-1) === "takeaway" && typeof given === "string") {
    const known = findTerm(given);
    return [known ? { term: given, text: known.definition } : { term: missing, text: given }];
  }
  const [field, index] = steps;
  if (field !== "topics" && field !== "objectives") return [];
  if (index === undefined) {
    if (Array.isArray(given)) return [given.filter((item) => item !== null && item !== "")];
    return typeof given === "string" ? [given.trim().split(field === "topics" ? /\s*[,\n]\s*/ : /\n+/)] : [];
  }
  // YAML reads the item `- RPO: what it measures` as a map.
  const isMap = typeof given === "object" && !Array.isArray(given);
  return Object.entries((isMap && given) || {}).flatMap(([key, text]) =>
    typeof text === "string" ? [`${key}: ${text}`] : [],
  );
}

function placeholderAt(draft: unknown, steps: readonly PathSegment[]): unknown {
  const { acts, stops } = draft as { readonly acts: readonly unknown[]; readonly stops?: unknown };
  const id = freeId(
    steps[0] === "stops" ? "stop" : "act",
    [acts, stops].flat().map((part) => Object(part)),
  );
  const shape = steps.map((step) => (typeof step === "number" ? 0 : step));
  switch (shape.join(".")) {
    case "acts":
      return [{ ...blankAct, id }];
    case "acts.0":
      return { ...blankAct, id };
    case "stops":
    case "stops.0":
      return undefined;
    case "acts.0.id":
    case "stops.0.id":
      return id;
    case "acts.0.predict.answers":
    case "stops.0.question.answers":
      return [missing, missing];
    case "acts.0.terms.0.text":
    case "acts.0.takeaway.text":
      return findTerm(String(valueAt(draft, [...steps.slice(0, -1), "term"])))?.definition ?? missing;
    case "acts.0.takeaway.term":
    case "acts.0.predict.answers.0":
    case "acts.0.predict.ask":
    case "acts.0.terms.0.term":
    case "stops.0.question.ask":
    case "stops.0.question.answers.0":
    case "stops.0.question.why.0":
    case "acts.0.row.label":
    case "acts.0.check.ask":
    case "acts.0.check.answers.0":
    case "acts.0.check.why.0":
    case "acts.0.choice.ask":
    case "acts.0.choice.options.0.label":
    case "acts.0.choice.requirements.0.text":
      return missing;
    default:
      return valueAt(placeholders, shape);
  }
}

/** The same list, cut to a limit or padded with placeholders. */
function listsLike(given: readonly unknown[], known: unknown): readonly (readonly unknown[])[] {
  const shorter = listLimits.filter((limit) => limit < given.length).map((limit) => given.slice(0, limit));
  return Array.isArray(known) ? [...shorter, [...given, ...known.slice(given.length)]] : shorter;
}

/** One strictly increasing bound per answer, reusing the given bounds where possible. */
export function boundsFor(answers: unknown, given: unknown): readonly number[] {
  const bounds: number[] = [];
  for (let i = 0; i < (Array.isArray(answers) ? answers.length : 0); i += 1) {
    const wanted: unknown = Array.isArray(given) ? given[i] : undefined;
    const before = bounds.at(-1);
    const rises = typeof wanted === "number" && (before === undefined || wanted > before);
    bounds.push(rises ? wanted : before === undefined ? 0 : before + 1);
  }
  return bounds;
}

function isWithin(steps: readonly PathSegment[], place: readonly PathSegment[]): boolean {
  return place.every((step, i) => steps[i] === step);
}

function valueAt(value: unknown, steps: readonly PathSegment[]): unknown {
  return steps.reduce<unknown>((at, step) => (Object(at) as Record<PathSegment, unknown>)[step], value);
}

/** Returns a copy with the value at a path replaced, or deleted if the replacement is `removal`. */
function replaceAt(value: unknown, [step, ...rest]: readonly PathSegment[], replacement: unknown): unknown {
  if (step === undefined) return replacement;
  if (Array.isArray(value)) {
    const index = Number(step);
    if (rest.length === 0 && replacement === removal) return value.filter((_, i) => i !== index);
    return value.map((each, i) => (i === index ? replaceAt(each, rest, replacement) : each));
  }
  const { [step]: given, ...others } = Object(value) as Record<PathSegment, unknown>;
  if (rest.length === 0 && replacement === removal) return others;
  return { ...Object(value), [step]: replaceAt(given, rest, replacement) };
}
