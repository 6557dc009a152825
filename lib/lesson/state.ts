import * as z from "zod/mini";
import { type SiteId, seatIdSchema, siteIdSchema } from "../protocol/ids";
import {
  type ActResult,
  type ActStep,
  actResultSchema,
  actStepSchema,
  type HandStep,
  type MergeAttempt,
  mergeAttemptSchema,
} from "../protocol/lab/lesson";
import type { Verb } from "../protocol/verb";
import type { Formation } from "./formation";
import type { PlacedSite, ResolvedPlaceholders } from "./placeholders";
import type { Act } from "./schema";

const atMs = z.number();
const count = z.int().check(z.gte(0));

/** The cities present, including bots. Carried by every event that may start an act. */
const here = z
  .array(
    z.object({
      site: siteIdSchema,
      lat: z.number(),
      lon: z.number(),
      isBot: z.boolean(),
      /** Only for a city with several students: how often the one whose turn is next has run its site. */
      turns: z.optional(count),
      /** How many of its seats are present. Default: 1. */
      students: z.optional(count),
    }),
  )
  .check(z.maxLength(100));

/** The status of the act's pod. */
const progressSchema = z.object({
  /** The current primary, or null if there is none or the mode has none. */
  leader: z.nullable(siteIdSchema),
  /** True when every site has joined and the pod accepts writes. */
  isReady: z.boolean(),
  /** Acknowledged writes since the pod started, by originating city. */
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
 * The lesson state is a pure fold of these events. `atMs` is on a clock that survives restarts. Events that change
 * nothing, such as most ticks, need not be stored.
 */
export const lessonEventSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("next"), atMs, here }),
  /** Returns to this act's prediction step or, from there, to the previous act's result. */
  z.object({ type: z.literal("back"), atMs, here }),
  /** Skips the rest of this act. */
  z.object({ type: z.literal("skip"), atMs, here }),
  z.object({ type: z.literal("act"), atMs, here, id: z.string(), step: actStepSchema }),
  z.object({ type: z.literal("takeaway"), show: z.boolean() }),
  z.object({ type: z.literal("tick"), atMs, progress: progressSchema }),
  z.object({ type: z.literal("answer"), seat: seatIdSchema, index: count }),
  /** Withdraws a seat's prediction. Only in logs of format 2 and earlier. */
  z.object({ type: z.literal("left"), seat: seatIdSchema }),
  /** A student asks the lab to carry out a `byHand` step for them. */
  z.object({ type: z.literal("assist"), site: siteIdSchema, do: z.string() }),
  /** A student has run a merge function against all test cases. */
  z.object({ type: z.literal("tried"), seat: seatIdSchema, act: z.string(), tried: mergeAttemptSchema }),
  /** The teacher selects the merge function that the class will run. */
  z.object({ type: z.literal("choose"), atMs, here, code: mergeAttemptSchema.shape.code }),
  /** Pauses the lesson clock, and with it all automatic steps. */
  z.object({ type: z.literal("stop"), atMs }),
  z.object({ type: z.literal("go"), atMs }),
  /** The result of a round so far. Supersedes earlier ones. */
  z.object({ type: z.literal("measured"), act: z.string(), round: count, result: actResultSchema }),
]);
export type LessonEvent = z.infer<typeof lessonEventSchema>;
export type LessonEventOf<Type extends LessonEvent["type"]> = Extract<LessonEvent, { type: Type }>;

/** The state of the current act. */
export type ActRun = {
  readonly index: number;
  /** Identifies this run. Incremented whenever an act starts or restarts. */
  readonly round: number;
  readonly step: ActStep;
  /** Within the step `explain`: the takeaway has replaced the result. */
  readonly showsTakeaway: boolean;
  readonly sinceMs: number;
  readonly formation: Formation;
  readonly sites: readonly PlacedSite[];
  /** Faults and timers wait until the pod has been ready once. */
  readonly pod: "unchecked" | "starting" | "ready";
  /** The sites behind placeholders such as `$leader`. Null until the act's first verb needs them. */
  readonly places: ResolvedPlaceholders | null;
  /** The number of completed break steps. `lastMs` is the time of the latest, or of the start of the break. */
  readonly done: number;
  readonly lastMs: number;
  /** Index of the step that the teacher fast-forwarded, which is due at once. Null if there is none. */
  readonly fastForwardedStep: number | null;
  /** Acknowledged writes per city when the last break step completed. */
  readonly savedBefore: Readonly<Record<string, number>>;
  /** When this step started, if it did so automatically. Used to debounce Next. */
  readonly autoAdvancedAtMs: number | null;
  /** The step that students are being asked to carry out, since `lastMs`. */
  readonly manualStep: (HandStep & { readonly isOverdue: boolean }) | null;
  /** The site that `$leader` will name. It follows failovers, but stays with a primary that fails before its turn. */
  readonly leader: SiteId | null;
  /** That primary has failed already, which counts as the step that would have failed it. */
  readonly hasLeaderFailed: boolean;
  /** Sites that are away because the act asked for it. */
  readonly scriptedAbsences: readonly SiteId[];
  /** Students failed or restored a site at another time than the act planned. */
  readonly isOffScript: boolean;
};

type Measured = { readonly round: number; readonly result: ActResult };

/** A class's progress through a lesson, as plain data. */
export type LessonState = {
  /** Null in the lobby and after the last act. */
  readonly run: ActRun | null;
  readonly isOver: boolean;
  readonly rounds: number;
  /** The predicted answer's index, by act and seat. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The latest passing merge function, or else the latest attempt, by act and seat. */
  readonly written: Readonly<Record<string, Readonly<Record<string, MergeAttempt>>>>;
  /** The teacher's chosen merge function, by the act in which it was written. */
  readonly chosen: Readonly<Record<string, string>>;
  /** The latest round in which faults were injected, by act. */
  readonly played: Readonly<Record<string, number>>;
  readonly results: Readonly<Record<string, Measured>>;
  /** Per city, the number of acts in which it held data or voted (`held`) and was primary (`led`). */
  readonly held: Readonly<Record<string, number>>;
  readonly led: Readonly<Record<string, number>>;
  /** When the lesson clock was paused, or null while it runs. */
  readonly stoppedAtMs: number | null;
};

/** The initial state. */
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

/** A side effect for the host of the lesson to run. Order matters. */
export type LessonCommand =
  /** Creates a pod for this act, moves the seats to it and closes the previous pod. */
  | { readonly do: "form"; readonly act: string; readonly round: number; readonly formation: Formation }
  /** Starts the pod's background traffic. */
  | {
      readonly do: "traffic";
      readonly ratePerSec: number;
      readonly keys: readonly string[];
      readonly mix?: { readonly put: number; readonly get: number };
    }
  | { readonly do: "perform"; readonly verb: Verb }
  /** A student has carried out a step: the trace should say that the fault was intended. */
  | { readonly do: "note"; readonly verb: HandStep["do"]; readonly site: SiteId }
  /** Repairs every fault: network, clocks, disks, pauses and crashes. */
  | { readonly do: "heal" }
  /** Closes the pod and returns to the lobby. */
  | { readonly do: "disband" };

/** The state after an event, and the commands to run. */
export type LessonTurn = { readonly state: LessonState; readonly commands: readonly LessonCommand[] };

export function isTakeawayNext({ takeaway }: Act, { step, showsTakeaway }: ActRun): boolean {
  return step === "explain" && takeaway !== undefined && !showsTakeaway;
}
