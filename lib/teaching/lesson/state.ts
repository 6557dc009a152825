import type { PodId, SiteId } from "../../protocol/ids";
import type { Decision, HandStep } from "../../protocol/lab/hand-step";
import type { ActResult, Blocker, MergeAttempt } from "../../protocol/lab/lesson";
import type { Slide } from "../../protocol/lab/poll";
import type { Verb } from "../../protocol/verb";
import type { ClassCities, Tallies } from "./events";
import type { Formation } from "./formation";
import type { ResolvedPlaceholders } from "./placeholders";
import type { Act } from "./schema";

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
  /** It replaces a run that could not be continued. */
  readonly isRestarted?: true;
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
  /** The times of its steps are not known, so it cannot be measured again. */
  readonly isSealed?: true;
  readonly showsTakeaway: boolean;
};

/** One run of an act. `phases.ts` has the transitions, and `SPEC.md` their rules. */
export type ActRun = PredictingRun | PlayingRun | ExplainingRun;

/** The chosen index, by seat. */
export type Votes = Readonly<Record<string, number>>;

/** A class's progress through a lesson, as plain data. The server stores it, so a change of shape needs a converter. */
export type LessonState = {
  /** The only run whose pod is open. Null in the lobby, at a stop and after the last act. */
  readonly run: ActRun | null;
  /** The finished runs, oldest first. */
  readonly past: readonly ActRun[];
  /** The finished run that the class is looking at instead. */
  readonly review: Pick<ExplainingRun, "round" | "showsTakeaway"> | null;
  /** The id of the stop that the class is at. */
  readonly atStop?: string;
  readonly isOver: boolean;
  readonly rounds: number;
  /** The slide that covers the current step's own screen. */
  readonly slide: Slide | null;
  /** Counts from 0. See `recapOf`. */
  readonly recapPage: number;
  /** `polls.ts` makes the keys. */
  readonly polls: Readonly<Record<string, Votes | undefined>>;
  /** The acts and stops whose question has been answered and revealed. */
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
