import type { EngineSnapshot } from "../cluster/engine/types";
import type { LinkInfo } from "../cluster/net/link";
import type { PageDocument } from "../cluster/net/page";
import type { PageRun } from "../cluster/net/page-versions";
import type { PodId, SiteId } from "../protocol/ids";
import type { ApiError } from "../protocol/lab/api-error";
import type { Command } from "../protocol/lab/command";
import type { Decision, OperatorVerb } from "../protocol/lab/hand-step";
import type { ActQuestion, ActStep, ActTask, MergeAttempt } from "../protocol/lab/lesson";
import type { Poll } from "../protocol/lab/poll";
import type { SideAnswer } from "../protocol/lab/room";
import type { LossCause, LostWrite, MissedAct, PrivateSeatState } from "../protocol/lab/seat";
import type { SeatPod, SeatSnapshot } from "../protocol/lab/seat-snapshot";
import type { LabSnapshot } from "../protocol/lab/snapshot";
import type { Voting } from "../protocol/lab/voting";
import type { CommandDone } from "../protocol/lab/wire";
import type { Operation, Outcome } from "../protocol/operation";
import type { TraceEvent } from "../protocol/trace";
import type { TaskAction } from "../teaching/lesson/tasks";

/**
 * A store outside React: `useSyncExternalStore(store.subscribe, store.get)`. `get` returns the same
 * object until something changed, and changes at most 20 times a second.
 */
export type Store<T> = { readonly get: () => T; readonly subscribe: (listener: () => void) => () => void };

/** The seat page's view model, by lifecycle phase. */
export type SeatView =
  /** `retryingAfter` is the transient error being retried, if any. */
  | { readonly phase: "joining"; readonly retryingAfter: ApiError | null }
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: "kicked" | "superseded" | "lab-ended" }
  /** To the lab this is a closed tab, but the page is still open. */
  | { readonly phase: "shut-down"; readonly city: string }
  /** The site has stopped and left the lab, and its journal is untouched. */
  | { readonly phase: "storage-failed"; readonly why: string }
  | ({ readonly phase: "running" } & RunningSeat);

/** Fields common to all seat assignments. */
type SeatBase = {
  readonly lab: {
    readonly code: string;
    readonly title: string;
    readonly frozen: boolean;
    readonly locked: boolean;
  };
  readonly site: SiteId;
  readonly city: string;
  readonly seatId: string;
  /** Tells this seat's lines and bookings from those of classmates in the same city. */
  readonly seatName: string;
  /** True when the claim wanted an older seat and got a new one (duplicated tab, expired seat). */
  readonly freshSeat: boolean;
  readonly recovery?: PrivateSeatState["recovery"];
  readonly server: "connected" | "connecting" | "away";
  /** When the server connection was lost, on the page's clock. Null while connected. */
  readonly serverAwaySince: number | null;
  /** When the teacher last looked for this student, on the page's clock. */
  readonly foundAtMs?: number | undefined;
  /** Set while the device is offline: the start time on the page's clock, and the writes acknowledged since. */
  readonly offline: { readonly sinceMs: number; readonly saved: number } | null;
  /** An act that ended while the student was away, until the student dismisses it. */
  readonly missedAct: MissedAct | null;
  /** One sentence: why a write here would not be acknowledged now; null when it would. */
  readonly cannotWrite: string | null;
  /** The latest lab snapshot from the server, or null before the first. */
  readonly snapshot: SeatSnapshot | null;
  /** The pod in which this seat is a site or a client, or null. */
  readonly podSnapshot: SeatPod | null;
  /** The act under way; null in the lobby and in a lab without a lesson. */
  readonly act: SeatAct | null;
  /** What a `byHand` step, or the teacher, asks this student to do now. */
  readonly prompt: "close-tab" | "go-offline" | "reconnect" | OperatorVerb | null;
  /** This seat's last 100 operations, newest first. */
  readonly ops: readonly OpLine[];
  /** False if `ops` may be incomplete for this act, because of truncation or a reload. */
  readonly hasAllOps: boolean;
  /** Its acknowledged votes in this act or cluster. A page that was opened again knows only those since then. */
  readonly ownVotes: { readonly saved: number; readonly isSinceReturn: boolean };
  /** This seat's lost acknowledged writes, newest first. */
  readonly lost: readonly LostWrite[];
  /** The total, since `lost` is truncated at 100. */
  readonly lostCount: number;
  readonly tally?: PrivateSeatState["tally"];
  readonly droppedVotes?: PrivateSeatState["droppedVotes"];
  readonly predicted?: PrivateSeatState["predicted"];
  readonly stopAnswers?: PrivateSeatState["stopAnswers"];
  readonly roomSide?: PrivateSeatState["roomSide"];
  readonly host?: PrivateSeatState["host"];
  readonly predictions?: PrivateSeatState["predictions"];
  readonly sideTotals?: PrivateSeatState["sideTotals"];
  readonly serving?: PrivateSeatState["serving"];
  /** Largest first. */
  readonly lossCauses: readonly LossCause[];
  /** User-facing warnings, such as missing storage, a corrupt journal or an unexpected stop. */
  readonly notices: readonly string[];
  /** Dropped message counts by error name. */
  readonly dropped: Readonly<Record<string, number>>;
};

/** A seat that runs a site, and so has an engine, links and data. */
export type SiteSeat = SeatBase & {
  readonly part: "site";
  readonly pod: PodId;
  readonly state: "running" | "crashed" | "paused";
  readonly engine: EngineSnapshot;
  readonly links: readonly LinkInfo[];
  /** The site's last 200 timeline events (role, view, detect, fault, discard, note), newest first. */
  readonly timeline: readonly TraceEvent[];
  readonly page: SharedPageView;
  readonly clock: { readonly offsetMs: number; readonly errMs: number; readonly skewMs: number };
};

/** A client-only seat. Its operations go to its city's site or the nearest, or wherever the task routes them. */
export type ClientSeat = SeatBase & {
  readonly part: "customer";
  readonly pod: PodId;
  readonly servedBy: SiteId | null;
};

/** A seat in the lobby, which joins the next act. */
export type WaitingSeat = SeatBase & { readonly part: "waiting"; readonly pod: null };

export type RunningSeat = SiteSeat | ClientSeat | WaitingSeat;

/** What an act asks of this seat. */
export type SeatAct = {
  readonly id: string;
  readonly step: ActStep;
  readonly task: ActTask;
  /** The cluster is still starting up. */
  readonly isForming: boolean;
  readonly voting?: SeatVoting | undefined;
  readonly question: ActQuestion | null;
  readonly poll?: Poll | undefined;
  /** This seat's prediction, or null. */
  readonly answer: number | null;
  readonly votes?: PrivateSeatState["votes"];
  /** This seat's attempt at the merge exercise, or null. */
  readonly tried: MergeAttempt | null;
  /** This city's side of the partition, or null if there is none. */
  readonly side: { readonly name: string; readonly cities: readonly SiteId[] } | null;
};

/** A seat's place in its voting window. `secondsLeft` counts down to the opening, and then to the close. */
export type SeatVoting = {
  readonly is: Exclude<Voting["is"], "last-call">;
  readonly secondsLeft: number | null;
};

/** One entry in the student's operation log. */
export type OpLine = {
  readonly id: string;
  readonly op: Operation;
  /** Null while it is under way. */
  readonly outcome: Outcome | null;
  readonly startedAt: number;
  readonly tookMs: number | null;
  /** It was rejected for a reason that has since ended. */
  readonly isOutdated?: true;
};

/** The pod's shared page: the same text by y-webrtc + Yjs, and as one last-write-wins value. */
export type SharedPageView = {
  readonly ready: boolean;
  readonly text: string;
  /** The same, by author. */
  readonly crdtRuns: readonly PageRun[];
  /** The last-write-wins version of the page. */
  readonly lwwText: string;
  /** The same, with the edits that it dropped. */
  readonly lwwRuns: readonly PageRun[];
  /** The other cities that have a cursor on the page. */
  readonly editors: readonly string[];
};

/** What a student's page can do. Every promise resolves; failures are outcomes, not exceptions. */
export type Seat = {
  readonly store: Store<SeatView>;
  /** An unthrottled view, so that a script never sees state older than the result it has just received. */
  readonly currentView: () => SeatView;
  /** `held` resolves a conflict: the write replaces all of the key's versions at this site, even unread ones. */
  readonly run: (op: Operation, context?: "held") => Promise<Outcome & { readonly tookMs: number }>;
  /** Performs one action of the act's task. Fails if there is no task. */
  readonly perform: (action: TaskAction) => Promise<Outcome & { readonly tookMs: number }>;
  /** Answers the open prediction or check. False if the question is closed or the server did not reply. */
  readonly answer: (index: number) => Promise<boolean>;
  /** The same for an option of the open choice. */
  readonly pick: (index: number) => Promise<boolean>;
  /** Says which side of the room the student is on. False if it was not stored. */
  readonly chooseSide: (side: SideAnswer) => Promise<boolean>;
  /** Asks the teacher for one of the sites in `recovery`. */
  readonly requestSeat: (site: SiteId) => void;
  /** Submits a tested merge function. False if the server did not accept it. */
  readonly tried: (tried: MergeAttempt) => Promise<boolean>;
  /** Asks the lab to do what `prompt` asks of the student. */
  readonly assist: () => void;
  /** Answers the prompt `promote` with a site, and `op` or `resolve` with a number. False if it was not accepted. */
  readonly decide: (choice: Decision) => Promise<boolean>;
  /**
   * Decides how the student closes the page or goes offline. A tab closed on a `touch` device often gets no `pagehide`,
   * so its site has to shut down beforehand. A `frame` has controls for both on the page around it.
   */
  readonly device: "touch" | "laptop" | "frame";
  /** Does what closing the tab should: synchronously releases the lease and leaves the lab. */
  readonly shutDown: () => void;
  /** Takes the seat again after `shutDown`. */
  readonly comeBack: () => Promise<void>;
  /** After a storage failure, takes the seat again with an empty disk. */
  readonly abandonDisk: () => Promise<void>;
  /** Drops or restores the server connection of a seat that runs no site, which has no other link to cut. */
  readonly setConnected: (isConnected: boolean) => void;
  readonly dismissMissedAct: () => void;
  /** Crashes this site. `disk: "lost"` also wipes the journal. Resolves once the view reflects it. */
  readonly crash: (disk: "kept" | "lost") => Promise<void>;
  readonly restart: () => Promise<void>;
  /** Rejoins a diverged site, discarding its divergent writes. Returns null, or the reason for a refusal. */
  readonly rejoin: () => Promise<string | null>;
  readonly dismissDiscarded: () => void;
  /** Loads the CRDT page here and across the pod. `page.ready` signals completion. */
  readonly openPage: () => void;
  /** Null until the page has loaded, and while it cannot be edited. A reset or restart replaces it. */
  readonly pageDocument: () => PageDocument | null;
  readonly close: () => void;
};

/** `preference` comes from `?site=` and `?pod=`. The seat to resume is in the URL fragment. */
export type SeatOptions = {
  readonly code: string;
  readonly preference: { readonly site?: string; readonly pod?: string };
};

export type LabView =
  | { readonly phase: "connecting" }
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: "lab-ended" }
  | {
      readonly phase: "open";
      readonly server: "connected" | "away";
      readonly snapshot: LabSnapshot;
      /** Per pod, oldest first, at most 500. */
      readonly timeline: Readonly<Record<string, readonly TraceEvent[]>>;
    };

/** The lab connection of the console and projector. Only the console may send commands. */
export type LabClient = {
  readonly store: Store<LabView>;
  readonly command: (
    command: Command,
  ) => Promise<({ readonly ok: true } & CommandDone) | { readonly ok: false; readonly error: ApiError }>;
  readonly close: () => void;
};
