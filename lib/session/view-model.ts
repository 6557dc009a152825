import type { EngineSnapshot } from "../engine/types";
import type { TaskDeed } from "../lesson/deeds";
import type { LinkInfo } from "../net/link";
import type { PageDocument } from "../net/page";
import type { PodId, SiteId } from "../protocol/ids";
import type { Command } from "../protocol/lab/command";
import type { ActQuestion, ActStep, ActTask, Tried } from "../protocol/lab/lesson";
import type { LabPicture } from "../protocol/lab/picture";
import type { LostWrite, MissedAct } from "../protocol/lab/seat";
import type { SeatPicture, SeatPod } from "../protocol/lab/seat-picture";
import type { ApiError } from "../protocol/lab/wire";
import type { Operation, Outcome } from "../protocol/operation";
import type { TraceEvent } from "../protocol/trace";

/**
 * A store outside React: `useSyncExternalStore(store.subscribe, store.get)`. `get` returns the same
 * object until something changed, and changes at most 20 times a second.
 */
export type Store<T> = { readonly get: () => T; readonly subscribe: (listener: () => void) => () => void };

/** Where a seat is in its life; each variant carries only what is true then. */
export type SeatView =
  /** `trouble`: why it takes longer; the page goes on trying. */
  | { readonly phase: "joining"; readonly trouble: ApiError | null }
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: "kicked" | "superseded" | "lab-ended" }
  | ({ readonly phase: "running" } & RunningSeat);

/** What every seat shows, whatever its part in the act under way. */
type SeatFacts = {
  readonly lab: {
    readonly code: string;
    readonly title: string;
    readonly frozen: boolean;
    readonly locked: boolean;
  };
  readonly site: SiteId;
  readonly city: string;
  readonly seatId: string;
  /** True when the claim wanted an older seat and got a new one (duplicated tab, expired seat). */
  readonly freshSeat: boolean;
  readonly server: "connected" | "connecting" | "away";
  /** Since when the server is away, ms on the page's clock; null while connected. */
  readonly serverAwaySince: number | null;
  /** Set while this device reaches nobody: since when on the page's clock, and how many writes it has saved since. */
  readonly offline: { readonly sinceMs: number; readonly saved: number } | null;
  /** An act that ended while the student was away, until the student dismisses it. */
  readonly missedAct: MissedAct | null;
  /** One sentence: why a write here would not be acknowledged now; null when it would. */
  readonly cannotWrite: string | null;
  /** The class as the server last described it: every city, the lesson, this seat's pod; null before the first picture. */
  readonly picture: SeatPicture | null;
  /** The pod that this seat is a part or a customer of; null while there is none. */
  readonly podPicture: SeatPod | null;
  /** The act under way; null in the lobby and in a lab without a lesson. */
  readonly act: SeatAct | null;
  /** This seat's own operations, newest first, at most 100. `outcome.servedBy` is the city that saved it. */
  readonly ops: readonly OpLine[];
  /** False where the seat may have run more in this act than `ops` has: too many, or before the page was loaded again. */
  readonly hasAllOps: boolean;
  /** Writes of this seat that were saved and are gone, newest first. */
  readonly lost: readonly LostWrite[];
  /** How many there are in all: the list is cut off at 100. */
  readonly lostCount: number;
  /** Sentences about what this tab cannot do: no disk, a damaged journal, why the site stopped. */
  readonly notices: readonly string[];
  /** Counted, named errors of messages that were dropped. */
  readonly dropped: Readonly<Record<string, number>>;
};

/** A seat that runs its city's site: it alone has an engine, links and keys. */
export type SiteSeat = SeatFacts & {
  readonly part: "site";
  readonly pod: PodId;
  readonly state: "running" | "crashed" | "paused";
  readonly engine: EngineSnapshot;
  readonly links: readonly LinkInfo[];
  /** This site's story (role, view, detect, fault, discard, note), newest first, at most 200. */
  readonly story: readonly TraceEvent[];
  readonly page: SharedPageView;
  readonly clock: { readonly offsetMs: number; readonly errMs: number; readonly skewMs: number };
};

/** A seat that holds nothing and asks the nearest city, or wherever the act's task sends its customers. */
export type CustomerSeat = SeatFacts & {
  readonly part: "customer";
  readonly pod: PodId;
  readonly servedBy: SiteId | null;
};

/** A seat in the lobby: the next act begins with it. */
export type WaitingSeat = SeatFacts & { readonly part: "waiting"; readonly pod: null };

export type RunningSeat = SiteSeat | CustomerSeat | WaitingSeat;

/** What an act asks of this seat. */
export type SeatAct = {
  readonly id: string;
  readonly step: ActStep;
  readonly task: ActTask;
  /** The act's cities are still getting to know each other. */
  readonly isForming: boolean;
  /** What a `byHand` step asks this student to do now. */
  readonly prompt: "close-tab" | "go-offline" | "reconnect" | null;
  readonly question: ActQuestion | null;
  /** What this seat has answered; null before. */
  readonly answer: number | null;
  /** The function that this seat has tried, where the act is to write one; null before. */
  readonly tried: Tried | null;
  /** The part of a cut network that this city is in; null while the network is whole. */
  readonly side: { readonly name: string; readonly cities: readonly SiteId[] } | null;
};

export type OpLine = {
  readonly id: string;
  readonly op: Operation;
  /** Null while it is under way. */
  readonly outcome: Outcome | null;
  readonly startedAt: number;
  readonly tookMs: number | null;
};

/** The pod's shared page: the same text by y-webrtc + Yjs, and as one last-write-wins value. */
export type SharedPageView = {
  readonly ready: boolean;
  readonly text: string;
  /** The same page kept as one LWW value in the pod (key `page`). */
  readonly lwwText: string;
  /** The other cities that have a cursor on the page. */
  readonly editors: readonly string[];
};

/** What a student's page can do. Every promise resolves; failures are outcomes, not exceptions. */
export type Seat = {
  readonly store: Store<SeatView>;
  /** The view as it is now: a script must not see a state older than the answer it just got. */
  readonly look: () => SeatView;
  /** `held` settles: the write replaces everything that this site holds of the key, read or not. */
  readonly run: (op: Operation, context?: "held") => Promise<Outcome & { readonly tookMs: number }>;
  /** Does the task of the act once; refused in words where there is none to do. */
  readonly perform: (deed: TaskDeed) => Promise<Outcome & { readonly tookMs: number }>;
  /** Answers the question of the act, or changes the answer. False where it is too late, or nobody heard it. */
  readonly answer: (index: number) => Promise<boolean>;
  /** Tells the class of a function that was tried on all accidents. False where nobody heard it. */
  readonly tried: (tried: Tried) => Promise<boolean>;
  /** Asks the lab to do what `act.prompt` asks of the student. */
  readonly assist: () => void;
  readonly dismissMissedAct: () => void;
  /** Fail my site: like a crashed process. `disk: "lost"` also wipes the journal. The view shows it when this resolves. */
  readonly crash: (disk: "kept" | "lost") => Promise<void>;
  readonly restart: () => Promise<void>;
  /** Lets a diverged site back in, without the writes that it alone holds. Null when it was, else one sentence why not. */
  readonly rejoin: () => Promise<string | null>;
  readonly dismissDiscarded: () => void;
  /** Loads the merged page, for this seat and for its whole pod; `page.ready` once it is there. */
  readonly openPage: () => void;
  /** Null until the page has loaded, and while it cannot be edited. A reset or restart replaces it. */
  readonly pageDocument: () => PageDocument | null;
  /** Keeps the LWW copy of the page as a whole value. */
  readonly writeLwwPage: (text: string) => void;
  readonly close: () => void;
};

/** What the page asks for: from `?site=` and `?pod=`; the seat it resumes is in the fragment. */
export type SeatOptions = {
  readonly code: string;
  readonly wish: { readonly site?: string; readonly pod?: string };
};

export type LabView =
  | { readonly phase: "connecting" }
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: "lab-ended" }
  | {
      readonly phase: "open";
      readonly server: "connected" | "away";
      readonly picture: LabPicture;
      /** Per pod, oldest first, at most 500. */
      readonly timeline: Readonly<Record<string, readonly TraceEvent[]>>;
    };

/** What the console's and the screen's pages hold; only the console's `command` is obeyed. */
export type LabClient = {
  readonly store: Store<LabView>;
  readonly command: (command: Command) => Promise<
    | {
        readonly ok: true;
        readonly tookMs: number;
        readonly unreached: readonly SiteId[];
        /** One sentence: what follows from it, or why nothing does. */
        readonly follows: string | null;
        readonly outcome?: Outcome;
      }
    | { readonly ok: false; readonly error: ApiError }
  >;
  readonly close: () => void;
};
