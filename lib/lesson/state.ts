import * as z from "zod/mini";
import { type SiteId, seatIdSchema, siteIdSchema } from "../protocol/ids";
import {
  type ActResult,
  type ActStep,
  actResultSchema,
  actStepSchema,
  type HandStep,
  type Tried,
  triedSchema,
} from "../protocol/lab/lesson";
import type { Verb } from "../protocol/verb";
import type { Formation } from "./formation";
import type { PlacedSite, Places } from "./places";
import type { Act } from "./schema";

const atMs = z.number();
const count = z.int().check(z.gte(0));

/** The cities that are there when an act may begin, students' and bots'. */
const here = z
  .array(z.object({ site: siteIdSchema, lat: z.number(), lon: z.number(), isBot: z.boolean() }))
  .check(z.maxLength(100));

/** How the pod of the act is doing. */
const progressSchema = z.object({
  /** Who leads now; null where nobody does, or everybody. */
  leader: z.nullable(siteIdSchema),
  /** Whether every city of the pod is there and writes can be saved, so that there is something to break. */
  isReady: z.boolean(),
  /** Writes saved since the pod began, by the city that made them. */
  savedBy: z.record(z.string(), count),
  /** Absent in the simulator and in logs of format 2, where no student causes a fault. */
  failed: z.optional(
    z.object({
      /** Its tab is closed, asleep or offline. */
      unreachable: z.array(siteIdSchema),
      /** Its tab is open, but its engine was stopped. */
      crashed: z.array(siteIdSchema),
      /** Cut off by an injected fault. */
      isolated: z.array(siteIdSchema),
    }),
  ),
});
export type Progress = z.infer<typeof progressSchema>;

/**
 * Everything that moves a lesson on. Its state is the fold of these and nothing else. `atMs` is one clock
 * that survives a restart. An event that leaves the state as it was, as most ticks do, need not be kept.
 */
export const lessonEventSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("next"), atMs, here }),
  /** To the question of this act again; from there to the result of the act before. */
  z.object({ type: z.literal("back"), atMs, here }),
  /** Past the rest of this act. */
  z.object({ type: z.literal("skip"), atMs, here }),
  z.object({ type: z.literal("act"), atMs, here, id: z.string(), step: actStepSchema }),
  z.object({ type: z.literal("takeaway"), show: z.boolean() }),
  z.object({ type: z.literal("tick"), atMs, progress: progressSchema }),
  z.object({ type: z.literal("answer"), seat: seatIdSchema, index: count }),
  /** Withdraws a seat's prediction. Only in logs of format 2 and earlier. */
  z.object({ type: z.literal("left"), seat: seatIdSchema }),
  /** A student asks the lab to carry out a `byHand` step for them. */
  z.object({ type: z.literal("assist"), site: siteIdSchema, do: z.string() }),
  /** A city has tried a function on all accidents. */
  z.object({ type: z.literal("tried"), seat: seatIdSchema, act: z.string(), tried: triedSchema }),
  /** The function that the class runs: the teacher's choice. */
  z.object({ type: z.literal("choose"), atMs, here, code: triedSchema.shape.code }),
  /** The teacher's clock stands still: nothing happens by itself until it goes on. */
  z.object({ type: z.literal("stop"), atMs }),
  z.object({ type: z.literal("go"), atMs }),
  /** What the act of that round came to so far; the last one counts. */
  z.object({ type: z.literal("measured"), act: z.string(), round: count, result: actResultSchema }),
]);
export type LessonEvent = z.infer<typeof lessonEventSchema>;
export type LessonEventOf<Type extends LessonEvent["type"]> = Extract<LessonEvent, { type: Type }>;

/** The act under way. */
export type ActRun = {
  readonly index: number;
  /** Counts acts begun, repeated ones too: names this one among all. */
  readonly round: number;
  readonly step: ActStep;
  /** Within the step `explain`: the takeaway has replaced the result. */
  readonly showsTakeaway: boolean;
  readonly sinceMs: number;
  readonly formation: Formation;
  readonly sites: readonly PlacedSite[];
  /** Nothing breaks, and no waiting time runs, before the act's pod has been at work once. */
  readonly pod: "unseen" | "awaited" | "at-work";
  /** Null until the first verb of the act needs them. */
  readonly places: Places | null;
  /** How many lines of the act's break have been performed, and when the last one was or the break began. */
  readonly done: number;
  readonly lastMs: number;
  /** The line that the teacher did not wait for: it is due at once. Null while the act has taken its own time. */
  readonly hurried: number | null;
  /** What every city had saved by then. */
  readonly savedBefore: Readonly<Record<string, number>>;
  /** When the step began by itself: a Next pressed at that moment was meant for the step before. */
  readonly turnedAtMs: number | null;
  /** The step that students are being asked to carry out, since `lastMs`. */
  readonly asking: (HandStep & { readonly isOverdue: boolean }) | null;
  /** The site that `$leader` will name. It follows failovers, but stays with a primary that fails before its turn. */
  readonly leader: SiteId | null;
  /** That primary has failed already, which counts as the step that would have failed it. */
  readonly hasLeaderFailed: boolean;
  /** Sites that are away because the act asked for it. */
  readonly sentAway: readonly SiteId[];
  /** Students failed or restored a site at another time than the act planned. */
  readonly isOffScript: boolean;
};

type Measured = { readonly round: number; readonly result: ActResult };

/** A class on its way through a lesson: plain data, the fold of its events. */
export type LessonState = {
  /** Null in the lobby and after the last act. */
  readonly run: ActRun | null;
  readonly isOver: boolean;
  readonly rounds: number;
  /** By act, then by seat: which answer. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** By act, then by seat: the best function that it has tried, the last of equals. */
  readonly written: Readonly<Record<string, Readonly<Record<string, Tried>>>>;
  /** By the act in which it was written: the function that the teacher has chosen for the class. */
  readonly chosen: Readonly<Record<string, string>>;
  /** By act: the last round in which it was broken, and what each act came to. */
  readonly played: Readonly<Record<string, number>>;
  readonly results: Readonly<Record<string, Measured>>;
  /** In how many acts each city has held data (where a majority decides: has voted), and has led. */
  readonly held: Readonly<Record<string, number>>;
  readonly led: Readonly<Record<string, number>>;
  /** Since when the teacher's clock stands still. */
  readonly stoppedAtMs: number | null;
};

/** A class in the lobby. */
export const lobby: LessonState = {
  run: null,
  isOver: false,
  rounds: 0,
  answers: {},
  written: {},
  chosen: {},
  played: {},
  results: {},
  held: {},
  led: {},
  stoppedAtMs: null,
};

/** What whoever runs the class has to do now, in this order. */
export type LessonCommand =
  /** A pod of its own for this act: seats move to it, and the one before is closed. */
  | { readonly do: "form"; readonly act: string; readonly round: number; readonly formation: Formation }
  /** The world's clients of that pod. */
  | { readonly do: "traffic"; readonly ratePerSec: number; readonly keys: readonly string[] }
  | { readonly do: "perform"; readonly verb: Verb }
  /** A student has carried out a step: the trace should say that the fault was intended. */
  | { readonly do: "note"; readonly verb: HandStep["do"]; readonly site: SiteId }
  /** Everything that is broken: network, clocks, disks, pauses and crashed cities. */
  | { readonly do: "heal" }
  /** Back to the lobby: no pod is left. */
  | { readonly do: "disband" };

/** The state after an event, and what has to be done now. */
export type LessonTurn = { readonly state: LessonState; readonly commands: readonly LessonCommand[] };

export function isTakeawayNext({ takeaway }: Act, { step, showsTakeaway }: ActRun): boolean {
  return step === "explain" && takeaway !== undefined && !showsTakeaway;
}
