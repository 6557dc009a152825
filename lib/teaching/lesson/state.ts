import * as z from "zod/mini";
import { clusterSchema } from "../../protocol/cluster";
import { type PodId, type SiteId, seatIdSchema, siteIdSchema } from "../../protocol/ids";
import { candidatesSchema, type Decision, decisionSchema } from "../../protocol/lab/hand-step";
import {
  type ActResult,
  actResultSchema,
  actStepSchema,
  type Blocker,
  type HandStep,
  type MergeAttempt,
  mergeAttemptSchema,
} from "../../protocol/lab/lesson";
import { type Slide, slideSchema } from "../../protocol/lab/poll";
import type { Verb } from "../../protocol/verb";
import type { Formation } from "./formation";
import type { ResolvedPlaceholders } from "./placeholders";
import type { Act } from "./schema";

const atMs = z.number();
const count = z.int().check(z.gte(0));

/** The class's cities, including bots. Carried by every event that may start an act. */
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
      /** The number of the seat that would run its site. Default: 1. */
      runner: z.optional(count),
      /** None of its seats can be reached. */
      isAsleep: z.optional(z.literal(true)),
    }),
  )
  .check(z.maxLength(100));

export type ClassCities = z.infer<typeof here>;

/** The status of the act's pod. */
const progressSchema = z.object({
  /** The current primary, or null if there is none or the mode has none. */
  leader: z.nullable(siteIdSchema),
  /** True when every site has joined and the pod accepts writes. */
  isReady: z.boolean(),
  /** The acknowledged writes that count towards a gate, by originating city, since the pod started. */
  savedBy: z.record(z.string(), count),
  /** The time between one student's writes. Absent if the class is not paced. */
  turnMs: z.optional(z.number()),
  /** With a cold standby: the age of the last log archive, or null before the first. Absent in the simulator. */
  archiveAgeMs: z.optional(z.nullable(z.number())),
  /** Only in an act in which a student promotes a replica. */
  candidates: z.optional(candidatesSchema),
  /** Each city's steps by hand in earlier runs. Absent in the simulator and in older logs, which left turns to chance. */
  timesAsked: z.optional(z.record(z.string(), count)),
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
  /** Absent in the simulator and in logs of format 3 and earlier, whose acts did not wait for phones. */
  phones: z.optional(
    z.object({
      /** Sites that are running and whose heartbeats are on time. */
      awake: z.array(siteIdSchema),
      /** The lab server has lost the whole class, so the other fields say nothing about the students. */
      isBlackedOut: z.optional(z.literal(true)),
      /** Sites that announced their shutdown, which a sleeping phone never does. */
      shutDown: z.array(siteIdSchema),
      /** Sites away for longer than a reload takes. Absent in older logs, which asked only the sites that a step names. */
      gone: z.optional(z.array(siteIdSchema)),
      /** Also true in a mode without a primary. */
      isPrimaryAwake: z.boolean(),
      /** The act compares the sides of a partition, and fewer than two of them have written. */
      needsWrites: z.boolean(),
    }),
  ),
});
export type Progress = z.infer<typeof progressSchema>;

const cityCounts = z.record(z.string(), count);
/** Acknowledged writes by originating city, with and without background traffic. */
const talliesSchema = z.object({ savedBy: cityCounts, savedByStudents: cityCounts });
export type Tallies = z.infer<typeof talliesSchema>;

/** A vote that names an `act` or a `poll` counts only there. */
const vote = { seat: seatIdSchema, index: count, act: z.optional(z.string()), poll: z.optional(z.string()) };

/**
 * The lesson state is a pure fold of these events. `atMs` is on a clock that survives restarts. Events that change
 * nothing, such as most ticks, need not be stored. Stored logs are replayed, so an event must keep its meaning: new
 * behaviour needs a new event or a new optional field.
 */
export const lessonEventSchema = z.discriminatedUnion("type", [
  /** Logs up to format 4 may lack `isExact`. Such a Next is ignored just after an automatic step. */
  z.object({
    type: z.literal("next"),
    atMs,
    here,
    isExact: z.optional(z.literal(true)),
    showTerms: z.optional(z.boolean()),
    skipOptional: z.optional(z.boolean()),
    /** The teacher has switched the pod's system, which overrules an open choice. */
    isSwitched: z.optional(z.literal(true)),
  }),
  /** Returns to this act's prediction step or, from there, to the end of the previous act. */
  z.object({ type: z.literal("back"), atMs, here }),
  /** Skips the rest of this act. */
  z.object({ type: z.literal("skip"), atMs, here, skipOptional: z.optional(z.boolean()) }),
  z.object({ type: z.literal("includeOptional"), include: z.boolean() }),
  z.object({
    type: z.literal("act"),
    atMs,
    here,
    id: z.string(),
    step: actStepSchema,
    option: z.optional(count),
    maxSites: z.optional(count),
    showTerms: z.optional(z.boolean()),
  }),
  /** The server has observed that this site's network is too slow for the current run. */
  z.object({ type: z.literal("congested"), site: siteIdSchema }),
  /** The coordinator has refused a step of this round's script. `text` names the step and the reason. */
  z.object({ type: z.literal("refused"), round: count, text: z.string() }),
  z.object({ type: z.literal("closeChoice"), atMs, here, option: z.optional(count) }),
  z.object({ type: z.literal("discuss") }),
  z.object({ type: z.literal("slide"), show: z.nullable(slideSchema), page: z.optional(count) }),
  /** Shows the result of a finished run again. */
  z.object({ type: z.literal("review"), round: count }),
  /** Forms the cluster again from those who are awake. `cluster` is the system that the teacher switched to. */
  z.object({ type: z.literal("regroup"), atMs, here, cluster: z.optional(clusterSchema) }),
  z.object({ type: z.literal("takeaway"), show: z.boolean() }),
  z.object({ type: z.literal("tick"), atMs, progress: progressSchema }),
  z.object({ type: z.literal("answer"), ...vote }),
  z.object({ type: z.literal("pick"), ...vote }),
  /** Withdraws a seat's prediction. Only in logs of format 2 and earlier. */
  z.object({ type: z.literal("left"), seat: seatIdSchema }),
  /** The teacher has removed these seats. */
  z.object({ type: z.literal("removed"), seats: z.array(seatIdSchema) }),
  /** A student asks the lab to carry out a `byHand` step for them. */
  z.object({ type: z.literal("assist"), site: siteIdSchema, do: z.string() }),
  /** A student answers the operator request with this id. */
  z.object({ type: z.literal("decide"), site: siteIdSchema, request: z.string(), choice: decisionSchema }),
  /** A student has run a merge function against all test cases. */
  z.object({ type: z.literal("tried"), seat: seatIdSchema, act: z.string(), tried: mergeAttemptSchema }),
  /** The teacher selects the merge function that the class will run. */
  z.object({ type: z.literal("choose"), atMs, here, code: mergeAttemptSchema.shape.code }),
  /** Pauses the lesson clock, and with it all automatic steps. */
  z.object({ type: z.literal("stop"), atMs }),
  z.object({ type: z.literal("go"), atMs }),
  /** The result of a round so far. Supersedes earlier ones. */
  z.object({
    type: z.literal("measured"),
    act: z.string(),
    round: count,
    result: actResultSchema,
    tallies: z.optional(talliesSchema),
  }),
]);
export type LessonEvent = z.infer<typeof lessonEventSchema>;
export type LessonEventOf<Type extends LessonEvent["type"]> = Extract<LessonEvent, { type: Type }>;

/** A step of an act's `break` script, as it was carried out. */
export type PlayedStep = {
  readonly do: Verb["do"];
  /** The sites that it names or, for an operator's step, the one that was asked. */
  readonly sites: readonly SiteId[];
  /** Those of them whose phones really went offline. */
  readonly offline: readonly SiteId[];
  /** When it was asked for or injected, and when it was complete. */
  readonly fromMs: number;
  readonly toMs: number | null;
  /** What was chosen in an operator's step. `behind` is set if a promoted replica had fewer writes than the best one. */
  readonly decision?: {
    readonly choice: Decision;
    readonly by: "student" | "lab";
    readonly behind?: { readonly site: SiteId; readonly writes: number };
  };
};

/** A way in which a run has departed from its script. */
export type Deviation =
  /** The teacher did not wait for a step or for the result. */
  | "hurried"
  /** Students failed or restored a site at an unplanned time. */
  | "off-script"
  /** A step found the site that it should have failed already away, or the primary that it should have replaced back. */
  | "missed-target";

/** What a run keeps through all its phases: its pod, what was done to it, and what was measured. */
export type RunRecord = {
  readonly index: number;
  /** Identifies this run. Incremented whenever an act starts or restarts. */
  readonly round: number;
  readonly pod: PodId;
  /** The pod's clock counts from here. */
  readonly startedAtMs: number;
  /** When the current step began. */
  readonly sinceMs: number;
  /** The same if it began automatically, but not shifted by a pause. Only needed to replay a Next without `isExact`. */
  readonly autoAdvancedAtMs: number | null;
  readonly formation: Formation;
  /** The formation has the teacher's choice of system in place of the act's. */
  readonly isSwitched: boolean;
  /** The option of the act's choice that it runs. */
  readonly option?: number | undefined;
  readonly sites: ClassCities;
  /** The students who were present when it began, whether as sites or as clients. */
  readonly attendance: number;
  /** The sites whose real network was too slow. */
  readonly slowSites?: readonly SiteId[];
  readonly hasTraffic: boolean;
  /** The steps of the script that have begun, and how many of them are complete. */
  readonly steps: readonly PlayedStep[];
  readonly done: number;
  readonly deviations: readonly Deviation[];
  /** The first step that was refused, and why. */
  readonly refusal?: string;
  /** The experiment has begun, so the run may have a result. */
  readonly isPlayed: boolean;
  readonly result: ActResult | null;
  readonly tallies: Tallies;
};

/** The pod is open, and the class answers the question. */
export type PredictingRun = RunRecord & {
  readonly step: "predict";
  /** The site that `$leader` will name. It follows failovers, but stays with a primary that closes before its turn. */
  readonly leader: SiteId | null;
};

/** Where an act with `task.apartMs` is in its voting window. `SPEC.md` has the diagram. */
export type VotingPhase =
  | { readonly is: "waiting" | "closed" | "extended" }
  | { readonly is: "opening" | "open" | "last-call"; readonly untilMs: number }
  | { readonly is: "closing" | "reporting"; readonly untilMs: number };

/** The script runs. It goes on in `see` if the teacher left `break` early. */
export type PlayingRun = RunRecord & {
  readonly step: "break" | "see";
  readonly leader: PredictingRun["leader"];
  /** That primary has failed already, which counts as the step that would have failed it. */
  readonly hasLeaderFailed: boolean;
  /** Faults and timers wait until the pod has been ready once. */
  readonly readiness: "unchecked" | "starting" | "ready";
  readonly blockedBy: Blocker | "blackout" | null;
  /** The sites behind placeholders such as `$leader`. Null until the act's first verb needs them. */
  readonly places: ResolvedPlaceholders | null;
  /** When the latest step of the script began or was completed. Before the first, when the wait for it began. */
  readonly lastMs: number;
  /** Index of the step that the teacher fast-forwarded, which is due at once. */
  readonly fastForwardedStep: number | null;
  /** Acknowledged writes per city when the last step was completed. */
  readonly savedBefore: Readonly<Record<string, number>>;
  /** The step that students are being asked to carry out, since `lastMs`. */
  readonly manualStep: (HandStep & { readonly isOverdue: boolean }) | null;
  /** Sites whose request was passed on to another. Their students may have closed the tab. */
  readonly passedOver: readonly SiteId[];
  /** Sites whose students asked to be reconnected before the act could allow it. */
  readonly reconnecting: readonly SiteId[];
  readonly voting: VotingPhase;
};

/** The experiment is over, and the class looks at its result or its takeaway. */
export type ExplainingRun = RunRecord & {
  readonly step: "explain";
  /** From the script's last step to the end of the experiment. */
  readonly watched: { readonly fromMs: number; readonly toMs: number };
  readonly isHealed: boolean;
  readonly showsTakeaway: boolean;
};

/** One run of an act. `phases.ts` has the transitions, and `SPEC.md` their rules. */
export type ActRun = PredictingRun | PlayingRun | ExplainingRun;

/** The chosen index, by seat. */
export type Votes = Readonly<Record<string, number>>;

/** A class's progress through a lesson, as plain data. */
export type LessonState = {
  /** The only run whose pod is open. Null in the lobby and after the last act. */
  readonly run: ActRun | null;
  /** The finished runs, oldest first. */
  readonly past: readonly ActRun[];
  /** The finished run that the class is looking at instead. */
  readonly review: Pick<ExplainingRun, "round" | "showsTakeaway"> | null;
  readonly isOver: boolean;
  readonly rounds: number;
  /** The slide that covers the current step's own screen. */
  readonly slide: Slide | null;
  /** Counts from 0. See `recapOf`. */
  readonly recapPage: number;
  /** `polls.ts` makes the keys. */
  readonly polls: Readonly<Record<string, Votes | undefined>>;
  /** The acts whose check question has been answered and revealed. */
  readonly finalChecks: readonly string[];
  /** The latest passing merge function, or else the latest attempt, by act and seat. */
  readonly written: Readonly<Record<string, Readonly<Record<string, MergeAttempt>>>>;
  /** The teacher's chosen merge function, by the act in which it was written. */
  readonly chosen: Readonly<Record<string, string>>;
  /** The most sites that the teacher allows, by the act's index. */
  readonly maxSites?: Readonly<Record<number, number>>;
  readonly includesOptional?: boolean;
  /** When the lesson clock was paused, or null while it runs. */
  readonly stoppedAtMs: number | null;
};

/** The initial state. */
export const lobby: LessonState = {
  run: null,
  past: [],
  review: null,
  isOver: false,
  rounds: 0,
  slide: null,
  recapPage: 0,
  polls: {},
  finalChecks: [],
  written: {},
  chosen: {},
  stoppedAtMs: null,
};

/** An effect on the current run's pod. Order matters. A teacher's event has none: the next tick derives them. */
export type LessonCommand =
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
  | { readonly do: "heal" };

/** The state after an event, and the commands to run. */
export type LessonTurn = { readonly state: LessonState; readonly commands: readonly LessonCommand[] };

/** The same for one run. */
export type RunTurn<Run = PlayingRun> = { readonly run: Run; readonly commands: readonly LessonCommand[] };

export function isTakeawayNext({ takeaway }: Act, run: ActRun): boolean {
  return run.step === "explain" && takeaway !== undefined && !run.showsTakeaway;
}
