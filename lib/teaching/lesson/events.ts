/** The inputs of the conductor. */

import type { Cluster } from "../../protocol/cluster";
import type { SeatId, SiteId } from "../../protocol/ids";
import type { Candidates, Decision } from "../../protocol/lab/hand-step";
import type { ActResult, ActStep, MergeAttempt } from "../../protocol/lab/lesson";
import type { Slide } from "../../protocol/lab/poll";
import type { RoomSide } from "../../protocol/lab/room";
import type { RoomSides } from "./aisle";

/** The class's cities, including bots. */
export type ClassCities = readonly {
  readonly site: SiteId;
  readonly lat: number;
  readonly lon: number;
  readonly isBot: boolean;
  /** Only for a city with several students: how often the one whose turn is next has run its site. */
  readonly turns?: number;
  /** How many of its seats are present. Default: 1. */
  readonly students?: number;
  /** The number of the seat that would run its site. Default: 1. */
  readonly runner?: number;
  /** None of its seats can be reached. */
  readonly isAsleep?: true;
  /** Where the student who would run its site sits, once most of the class has said. */
  readonly side?: RoomSide;
}[];

type CityCounts = Readonly<Record<string, number>>;

/** The status of the act's pod. The simulator has no students, and so leaves out what concerns them. */
export type Progress = {
  /** The current primary, or null if there is none or the mode has none. */
  readonly leader: SiteId | null;
  /** True when every site has joined and the pod accepts writes. */
  readonly isReady: boolean;
  /** The acknowledged writes that count towards a gate, by originating city, since the pod started. */
  readonly savedBy: CityCounts;
  /** The time between one student's writes. Absent if the class is not paced. */
  readonly turnMs?: number | undefined;
  /** With a cold standby: the age of the last log archive, or null before the first. */
  readonly archiveAgeMs?: number | null;
  /** Only in an act in which a student promotes a replica. */
  readonly candidates?: Candidates | undefined;
  /** Each city's steps by hand in earlier runs. */
  readonly timesAsked?: CityCounts;
  readonly roomSides?: RoomSides | null;
  /** See `lastCrashedSide`. */
  readonly crashedSide?: readonly SiteId[] | undefined;
  readonly failed?: {
    /** Its tab is closed, asleep or offline. */
    readonly unreachable: readonly SiteId[];
    /** Its tab is open, but its engine was stopped. */
    readonly crashed: readonly SiteId[];
    /** Cut off by an injected fault. */
    readonly isolated: readonly SiteId[];
  };
  readonly phones?: {
    /** Sites that are running and whose heartbeats are on time. */
    readonly awake: readonly SiteId[];
    /** The lab server has lost every student's site, so the other fields say nothing about the students. */
    readonly isBlackedOut?: true;
    /** Sites that announced their shutdown, which a sleeping phone never does. */
    readonly shutDown: readonly SiteId[];
    /** Sites away for longer than a reload takes. */
    readonly gone: readonly SiteId[];
    /** Also true in a mode without a primary. */
    readonly isPrimaryAwake: boolean;
    /** The act compares the sides of a partition, and fewer than two of them have written. */
    readonly needsWrites: boolean;
  };
};

/** Acknowledged writes by originating city, with and without background traffic. */
export type Tallies = { readonly savedBy: CityCounts; readonly savedByStudents: CityCounts };

/** Every event that may start an act carries the class. `atMs` is on a clock that survives restarts. */
type Starting = { atMs: number; here: ClassCities };

/** A vote that names an `act` or a `poll` counts only there. */
type Vote = { seat: SeatId; index: number; act?: string | undefined; poll?: string | undefined };

type EventFields = {
  /** `isSwitched`: the teacher has switched the pod's system, which overrules an open choice. */
  next: Starting & { showTerms?: boolean | undefined; skipOptional?: boolean | undefined; isSwitched?: true };
  /** Returns to this act's prediction step or, from there, to the end of the previous act. */
  back: Starting;
  /** Skips the rest of this act. */
  skip: Starting & { skipOptional?: boolean | undefined };
  includeOptional: { include: boolean };
  /** Goes to an act or a stop. At the step `explain`, an act that has a result is only shown again. */
  act: Starting & {
    id: string;
    step: ActStep;
    option?: number;
    maxSites?: number | undefined;
    showTerms?: boolean | undefined;
  };
  /** The server has observed that this site's network is too slow for the current run. */
  congested: { site: SiteId };
  /** The coordinator has refused a step of this round's script. `text` names the step and the reason. */
  refused: { round: number; text: string };
  closeChoice: Starting & { option?: number | undefined };
  discuss: object;
  slide: { show: Slide | null; page?: number | undefined };
  /** Forms the cluster again from those who are awake. `cluster` is the system that the teacher switched to. */
  regroup: Starting & { cluster?: Cluster };
  takeaway: { show: boolean };
  tick: { atMs: number; progress: Progress };
  answer: Vote;
  pick: Vote;
  /** The teacher has removed these seats. */
  removed: { seats: readonly SeatId[] };
  /** A student asks the lab to carry out a `byHand` step for them. */
  assist: { site: SiteId; do: string };
  /** A student answers the operator request with this id. */
  decide: { site: SiteId; request: string; choice: Decision };
  /** A student has run a merge function against all test cases. */
  tried: { seat: SeatId; act: string; tried: MergeAttempt };
  /** The teacher selects the merge function that the class will run. */
  choose: Starting & { code: string };
  /** Pauses the lesson clock, and with it all automatic steps. */
  stop: { atMs: number };
  go: { atMs: number };
  /** The result of a round so far. Supersedes earlier ones. */
  measured: { round: number; result: ActResult; tallies: Tallies };
};

export type LessonEventOf<Type extends keyof EventFields> = Type extends unknown
  ? Readonly<{ type: Type } & EventFields[Type]>
  : never;
export type LessonEvent = LessonEventOf<keyof EventFields>;
