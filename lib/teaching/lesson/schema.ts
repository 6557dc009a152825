import * as z from "zod/mini";
import { clusterPatchSchema, clusterSchema } from "../../protocol/cluster";
import { type NodeId, nodeIdSchema, siteIdSchema } from "../../protocol/ids";
import { figureNames, maxFigures } from "../../protocol/lab/figures";
import { type HandStep, handVerbs } from "../../protocol/lab/hand-step";
import { slideTermSchema, takeawaySchema } from "../../protocol/lab/lesson";
import { measureNames } from "../../protocol/lab/measures";
import { pictureNames } from "../../protocol/lab/mechanism";
import { actRowSchema, summarySchema } from "../../protocol/lab/summary";
import { actTaskSchema } from "../../protocol/lab/task";
import { limits } from "../../protocol/limits";
import { type Verb, verbSchema } from "../../protocol/verb";
import { expectSchema } from "../../simulator/scenario/schema";

/** Placeholders for sites that are unknown until an act runs. See `resolvePlaceholders`. */
export const placeholderNames = [
  "$leader",
  "$replicas",
  "$random",
  "$few",
  "$many",
  "$spared",
  "$upstream",
  "$all",
] as const;
const placeholderSchema = z.enum(placeholderNames);
export type PlaceholderName = z.infer<typeof placeholderSchema>;

const text = z.string().check(z.minLength(1), z.maxLength(300));
const title = z.string().check(z.minLength(1), z.maxLength(100));
const id = z
  .string()
  .check(z.regex(/^[a-z][a-z0-9-]{0,63}$/, "expected an id: lower-case letters, digits and dashes"));
const minutes = z.number().check(z.gt(0), z.lte(180));
const waitMs = z.number().check(z.gte(0), z.lte(600_000));
const count = z.int().check(z.gte(1), z.lte(10_000));

/** A size that depends on how many cities take part. */
const relativeSize = z.enum(["majority", "all"]);
const quorum = clusterSchema.shape.quorum;
const size = z.union([relativeSize, quorum.shape.n]);
const actClusterSchema = z.extend(clusterPatchSchema, {
  sync: z.optional(
    z.partial(
      z.extend(clusterSchema.shape.sync, {
        count: z.union([relativeSize, clusterSchema.shape.sync.shape.count]),
      }),
    ),
  ),
  quorum: z.optional(z.partial(z.extend(quorum, { n: size, r: size, w: size }))),
});
export type ActCluster = z.infer<typeof actClusterSchema>;

/** A scenario verb that also accepts placeholders in place of sites. */
type Placed<V> = V extends unknown
  ? {
      readonly [Field in keyof V]: Field extends "site"
        ? V[Field] | PlaceholderName
        : Field extends "from" | "to"
          ? NodeId | PlaceholderName
          : Field extends "groups"
            ? readonly (readonly (NodeId | PlaceholderName)[])[]
            : V[Field];
    }
  : never;
export type PlacedVerb = Placed<Verb>;

/**
 * Delays a verb until `saved` writes from `fromCities` cities are acknowledged after the previous one, or `byMs`
 * passes.
 */
const gateSchema = z.strictObject({
  saved: z._default(count, 1),
  fromCities: z._default(count, 1),
  /** With a cold standby, `afterMs` counts from the primary's next log archive. */
  afterArchive: z.optional(z.boolean()),
  byMs: waitMs,
});
export type Gate = z.infer<typeof gateSchema>;

/** Asks the affected students to carry out the step. After `withinMs`, if set, the lab does it for the rest. */
const byHandSchema = z.strictObject({ withinMs: z.optional(waitMs) });

export function canBeByHand(verb: string | undefined): verb is HandStep["do"] {
  return handVerbs.some((each) => each === verb);
}

export type BreakVerb = PlacedVerb & {
  readonly afterMs: number;
  readonly when?: Gate | undefined;
  readonly byHand?: z.infer<typeof byHandSchema> | undefined;
};

/** Whether students carry out this line of the act's break script themselves. */
export function isByHand(
  line: BreakVerb,
): line is BreakVerb & { readonly do: HandStep["do"]; readonly byHand: object } {
  return line.byHand !== undefined && canBeByHand(line.do);
}

const node = z.union([placeholderSchema, nodeIdSchema]);
const site = z.union([placeholderSchema, siteIdSchema]);
const placedFields = {
  site,
  from: node,
  to: node,
  groups: z.array(z.array(node).check(z.minLength(1))).check(z.minLength(1), z.maxLength(14)),
} as const;

const [first, ...others] = verbSchema.def.options.map((option) => {
  const placed = Object.entries(placedFields).filter(([field]) => field in option.shape);
  const own = option.shape.do.def.values[0] === "op" ? { site: z.union([z.literal("route"), site]) } : {};
  return z.extend(option, {
    afterMs: z._default(waitMs, 0),
    when: z.optional(gateSchema),
    ...(canBeByHand(option.shape.do.def.values[0]) && { byHand: z.optional(byHandSchema) }),
    ...Object.fromEntries(placed),
    ...own,
  });
});
// The mapped options keep their shapes, which the compiler cannot follow through `map`.
const breakVerbSchema = z.discriminatedUnion("do", [
  first as NonNullable<typeof first>,
  ...others,
]) as unknown as z.ZodMiniType<BreakVerb>;

const answer = z.pipe(
  z.transform((given) => (typeof given === "number" || typeof given === "boolean" ? String(given) : given)),
  title,
);

const questionFields = {
  ask: text,
  answers: z.array(answer).check(z.minLength(2), z.maxLength(4)),
  /** The answers' indexes in display order. Everything else counts them as they are listed here. */
  order: z.optional(z.array(z.int())),
};

const listsEachAnswer = z.refine<{ answers: string[]; order?: number[] | undefined }>(
  ({ answers, order }) =>
    order === undefined || (order.length === answers.length && answers.every((_, i) => order.includes(i))),
  { path: ["order"], error: "expected each answer's index once, counting from 0" },
);

const predictSchema = z
  .strictObject({
    ...questionFields,
    /** The correct answer is the first whose bound the measured value does not exceed. */
    truth: z.strictObject({ metric: z.enum(measureNames), upTo: z.array(z.number()) }),
    /** Why each answer is wrong, shown with the result. Empty strings are skipped. */
    whyNot: z.optional(z.array(z.string().check(z.maxLength(100))).check(z.maxLength(4))),
  })
  .check(listsEachAnswer);
export type Prediction = z.infer<typeof predictSchema>;

const answerIndex = z.int().check(z.gte(0));
const explanations = z.array(z.string().check(z.maxLength(300)));

type Solved = { answers: string[]; right?: number | undefined; why?: string[] | undefined };
const solvesItsAnswers = [
  z.refine<Solved>(({ answers, right = 0 }) => right < answers.length, {
    path: ["right"],
    error: "expected the index of an answer, counting from 0",
  }),
  z.refine<Solved>(({ answers, why = answers }) => why.length === answers.length, {
    path: ["why"],
    error: "expected one explanation for each answer",
  }),
];

/** A question that applies the act's idea to a new case. `why` explains each answer, including the right one. */
const checkSchema = z
  .strictObject({ ...questionFields, right: answerIndex, why: explanations })
  .check(listsEachAnswer, ...solvesItsAnswers);

const bound = z.optional(z.number());
const measureExpectation = z.strictObject({
  metric: z.enum(measureNames),
  atMost: bound,
  atLeast: bound,
  equals: bound,
});
export type MeasureExpectation = z.infer<typeof measureExpectation>;

const requirementSchema = z
  .strictObject({ text: title, metric: z.enum(measureNames), atMost: bound, atLeast: bound })
  .check(
    z.refine(({ atMost, atLeast }) => atMost !== undefined || atLeast !== undefined, {
      path: ["atMost"],
      error: "expected atMost or atLeast",
    }),
    z.refine(({ atMost = Infinity, atLeast = -Infinity }) => atLeast <= atMost, {
      path: ["atMost"],
      error: "expected no less than atLeast",
    }),
  );

const optionSchema = z.strictObject({
  label: answer,
  /** Applied over the act's cluster. See `withOption`. */
  cluster: actClusterSchema,
  /** The verdict that the author expects. A run that contradicts it gets no verdict. */
  passes: z.optional(z.boolean()),
  /** Why it passes or fails. The takeaway shows it if the class did not try this option. */
  why: z.optional(title),
});

/** The class votes for a configuration, and its run is measured against the requirements. */
const choiceSchema = z.strictObject({
  ask: text,
  requirements: z.array(requirementSchema).check(z.minLength(1), z.maxLength(3)),
  options: z.array(optionSchema).check(z.minLength(2), z.maxLength(4)),
});
export type Choice = z.infer<typeof choiceSchema>;

export const maxTrafficPerSec = 200;
export const maxTrafficLoad = 40;
export const maxCapacityPerStudent = 10;

const trafficSchema = z
  .strictObject({
    ratePerSec: z.optional(z.number().check(z.gte(0), z.lte(maxTrafficPerSec))),
    /** The total rate as a multiple of one site's capacity. */
    load: z.optional(z.number().check(z.gte(0), z.lte(maxTrafficLoad))),
    /** Default: half of the requests are reads. */
    readShare: z.optional(z.number().check(z.gte(0), z.lte(1))),
  })
  .check(
    z.refine(({ ratePerSec, load }) => (ratePerSec === undefined) !== (load === undefined), {
      path: ["ratePerSec"],
      error: "expected either ratePerSec or load",
    }),
  );

const outcome = z.optional(z.boolean());
/** A sentence that follows the figures, used if the run had (true) or did not have (false) each outcome in `when`. */
const headlineSchema = z.strictObject({
  when: z.optional(
    z.strictObject({
      lostWrites: outcome,
      failedWrites: outcome,
      downtime: outcome,
      crash: outcome,
      splitBrain: outcome,
    }),
  ),
  text: z.string().check(z.minLength(1), z.maxLength(60)),
});

/**
 * One act of a lesson. `say` is the teacher's script for each step, `predict` is the question for the class, and
 * `break` lists the faults to inject. `result` selects the result view, and `expect` holds assertions that are
 * checked when the act is simulated. Those on the predicted metric also limit which answer a run can mark.
 */
const actSchema = z.strictObject({
  id,
  title,
  minutes,
  /** The Next button passes over it, unless the teacher includes optional acts. */
  optional: z.optional(z.boolean()),
  /** Defined on the projector before the question. */
  terms: z.optional(z.array(slideTermSchema).check(z.maxLength(2))),
  cluster: z._default(actClusterSchema, {}),
  /** How many cities hold data. The rest are clients. Defaults to as many as the system allows. */
  cities: z.optional(z.int().check(z.gte(1), z.lte(limits.sitesPerPod))),
  /** The side of a partition that has the primary. */
  leader: z.optional(z.enum(["few", "many"])),
  /** One replica, `$upstream`, follows the primary and feeds all the others. */
  cascade: z.optional(z.boolean()),
  task: z.strictObject({
    do: actTaskSchema.shape.do,
    ask: z._default(z.string().check(z.maxLength(300)), ""),
    by: z._default(actTaskSchema.shape.by, "site"),
    /** In a `vote` task, each student has a counter that nobody else writes. */
    ownCounter: z.optional(z.boolean()),
    /** In a `vote` or `edit` task, students write only while the class is partitioned, and for this long. */
    apartMs: z.optional(waitMs.check(z.gte(1000))),
    /** For an `edit` task, whose sentence is the one that the script inserts. */
    words: actTaskSchema.shape.words,
    typo: actTaskSchema.shape.typo,
    /** The exercise id, for a `merge` task. */
    exercise: actTaskSchema.shape.exercise,
  }),
  /** Id of an earlier merge exercise act. One of the functions written there merges this act's key. */
  runs: z.optional(id),
  /** An earlier act. The site that it promoted starts as primary, and the result shows the figures that both name. */
  compareWith: z.optional(id),
  /** Raises `cluster.capacity.opsPerSec` to this many operations a second for each student present. */
  capacityPerStudent: z.optional(z.number().check(z.gte(0), z.lte(maxCapacityPerStudent))),
  /** The whole class's write budget, which students share by taking turns. Default: see `turnMsOf`. */
  writesPerSec: z.optional(z.number().check(z.gte(1), z.lte(maxTrafficPerSec))),
  traffic: z._default(z.nullable(trafficSchema), null),
  say: z.strictObject({ predict: text, break: text, see: text, explain: text }),
  /** What a student must know to reason about the question or the choice, and is shown with it. */
  premises: z.optional(z.array(title).check(z.maxLength(3))),
  choice: z.optional(choiceSchema),
  predict: z._default(z.nullable(predictSchema), null),
  break: z._default(z.array(breakVerbSchema).check(z.maxLength(100)), []),
  /** The act shows that its fault does no harm, so its answer is the same without the fault. */
  harmless: z.optional(z.boolean()),
  /** What the projector draws while the act runs. Default: the map. */
  view: z.optional(z.enum(["map", "board"])),
  seeMs: z._default(waitMs, 20_000),
  heal: z._default(z.boolean(), true),
  /** What the result reports, most important first. Default: see `figuresOf`. */
  figures: z.optional(z.array(z.enum(figureNames)).check(z.minLength(1), z.maxLength(maxFigures))),
  result: z._default(z.enum(["failover", "merge", "systems", "load"]), "systems"),
  headlines: z.optional(z.array(headlineSchema).check(z.maxLength(4))),
  /** The picture on the takeaway, or null for none. Default: see `pictureOf`. */
  picture: z.optional(z.nullable(z.enum(pictureNames))),
  takeaway: z.optional(takeawaySchema),
  /** Follows the takeaway: a cure that the lab cannot demonstrate or, under its own heading, a further point. */
  remedy: z.optional(slideTermSchema),
  check: z.optional(checkSchema),
  /** The act's row in the conclusion's table. See `conclusionTablesOf`. */
  row: z.optional(actRowSchema),
  expect: z._default(z.array(z.union([measureExpectation, expectSchema])).check(z.maxLength(100)), []),
});
export type Act = z.infer<typeof actSchema>;

/** A place for the teacher's own slides or, with `question`, for a question that needs no experiment. */
const stopSchema = z.strictObject({
  id,
  title,
  minutes,
  /** The act that it follows. Without one, it comes before the first act. */
  after: z.optional(id),
  /** A speaking note, which only the teacher sees. */
  say: z.optional(text),
  question: z.optional(
    z
      .strictObject({ ...questionFields, right: z.optional(answerIndex), why: z.optional(explanations) })
      .check(listsEachAnswer, ...solvesItsAnswers),
  ),
});
export type Stop = z.infer<typeof stopSchema>;

/** The lesson's language tag, for line breaking and screen readers. */
const lang = z
  .string()
  .check(z.regex(/^[a-z]{2,3}(-[a-z0-9]{2,8}){0,3}$/i, "expected a language such as de, hi or ar"));

/** A lesson file, apart from its optional `version`, which `lessonOf` handles. */
export const lessonSchema = z.strictObject({
  name: title,
  lang: z.optional(lang),
  minutes,
  /** The question that opens the lecture. */
  opening: z.optional(text),
  /** Its answer, which ends the lesson in place of the table of results and the recap. */
  conclusion: z.optional(text),
  summary: z.optional(summarySchema),
  /** The terms under which the catalogue lists the lesson. */
  topics: z.optional(z.array(title).check(z.maxLength(20))),
  /** What students should be able to do afterwards. */
  objectives: z.optional(z.array(text).check(z.maxLength(20))),
  acts: z.array(actSchema).check(z.minLength(1), z.maxLength(30)),
  stops: z.optional(z.array(stopSchema).check(z.maxLength(30))),
});
export type Lesson = z.infer<typeof lessonSchema>;
/** A lesson before defaults are applied. */
export type LessonInput = z.input<typeof lessonSchema>;
export type ActInput = LessonInput["acts"][number];

/** The most common language for each script. */
const byScript: readonly (readonly [lang: string, letters: RegExp])[] = [
  ["ar", /\p{Script=Arabic}/u],
  ["he", /\p{Script=Hebrew}/u],
  ["hi", /\p{Script=Devanagari}/u],
  ["bn", /\p{Script=Bengali}/u],
  ["ta", /\p{Script=Tamil}/u],
  ["te", /\p{Script=Telugu}/u],
  ["th", /\p{Script=Thai}/u],
  ["el", /\p{Script=Greek}/u],
  ["ru", /\p{Script=Cyrillic}/u],
  ["ja", /[\p{Script=Hiragana}\p{Script=Katakana}]/u],
  ["ko", /\p{Script=Hangul}/u],
  ["zh", /\p{Script=Han}/u],
];

/** The declared language, or a guess from the script. Undefined for Latin and unlisted scripts. */
export function languageOf({ lang, name, acts }: Lesson): string | undefined {
  if (lang !== undefined) return lang;
  const words = [
    name,
    ...acts.map(({ title, task, predict }) => `${title} ${task.ask} ${predict?.ask}`),
  ].join(" ");
  return byScript.find(([, letters]) => letters.test(words))?.[0];
}
