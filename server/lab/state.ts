import type { CoordinatorMemory } from "../../lib/cluster/coordinator/types";
import { reduceFaults } from "../../lib/cluster/faults/reducer";
import { assert, must, unreachable } from "../../lib/kernel/assert";
import type { Cluster } from "../../lib/protocol/cluster";
import { type FaultState, noFaults } from "../../lib/protocol/faults";
import type { LabCode, PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import type { Projector } from "../../lib/protocol/lab/projector";
import type { SeatAssignment } from "../../lib/protocol/lab/seat";
import type { Lesson } from "../../lib/teaching/lesson/schema";
import { type LessonState, lobby } from "../../lib/teaching/lesson/state";
import { applyEdit } from "./edits";
import type { LabEvent, LabEventOf, Traffic } from "./events";
import type { ExperimentLog } from "./experiment-log";
import { noExperiments, withExperiment } from "./experiment-log";
import { type Prediction, reducePredictions } from "./prediction-log";
import { type Runners, runsSite, type SeatState, seatById, seatsInCity } from "./seats";

export type { SeatState };

/** The durable record of a pod. `memory` is its coordinator's persisted state. */
export type LabPod = {
  readonly id: PodId;
  readonly sites: readonly SiteId[];
  /** How many of them it opened with. The others joined later. */
  readonly founders: number;
  readonly runners: Runners;
  /** Wall clock of the server when the pod opened; its clock counts from here. */
  readonly openedAtMs: number;
  readonly cluster: Cluster;
  readonly faults: FaultState;
  /** When each site's timed pause ends, on the server's wall clock. */
  readonly resumesAtMs: Readonly<Record<string, number>>;
  readonly memory: CoordinatorMemory | null;
  readonly traffic: Traffic;
  /** Cities that are only clients of this pod, and the site that serves each. */
  readonly customers: readonly { readonly site: SiteId; readonly servedBy: SiteId }[];
  /** The first incarnation of each site in this pod; 1 where none is named. */
  readonly firstLives: Readonly<Record<string, number>>;
  /** The id of the pod's act. Null in a lab without a lesson, and in a "What if?". */
  readonly act: string | null;
  readonly whatIf?: LabEventOf<"pod-opened">["whatIf"];
  /** The act is over. */
  readonly isClosed: boolean;
  /** The sites that were unreachable when the act ended. */
  readonly missing: readonly SiteId[];
};

/** A lesson and the class's progress through it. */
export type ClassState = { readonly lesson: Lesson; readonly lessonState: LessonState };

/** The `textId` of each text that the teacher has shown or written, and of each that they have removed. */
export type TextDecisions = { readonly shown: readonly string[]; readonly removed: readonly string[] };

/** Everything durable about one lab. */
export type LabState = ExperimentLog & {
  readonly code: LabCode;
  readonly title: string;
  readonly cluster: Cluster;
  /** The sites of each of its pods. */
  readonly sites: readonly SiteId[];
  readonly oneCluster?: boolean | undefined;
  /** Without a lesson, bots only run their sites unless this is set. */
  readonly botsVote?: true;
  readonly kind?: "try" | undefined;
  readonly isVisitor?: true | undefined;
  readonly latencyMs?: number | undefined;
  readonly projector?: Projector;
  readonly keyHash: string;
  readonly replayTokenHash: string;
  readonly createdAtMs: number;
  readonly expiresAtMs: number;
  readonly expiry: LabEventOf<"created">["expiry"];
  readonly phase: string;
  readonly locked: boolean;
  readonly frozen: boolean;
  readonly text: TextDecisions;
  readonly predictions: readonly Prediction[];
  readonly pods: readonly LabPod[];
  readonly seats: readonly SeatState[];
  /** The last incarnation of each freed seat, by pod, city and number. A new seat there continues from it. */
  readonly incarnations: Readonly<Record<string, number>>;
  /** Null in a lab without a lesson. */
  readonly class: ClassState | null;
};

const noTraffic: Traffic = { ratePerSec: 0, mix: { put: 50, get: 50 }, keys: ["x", "y", "z"] };

/** Rebuilds a lab's state from its events. The first must be `created`. */
export function foldLab(events: readonly LabEvent[]): LabState {
  const [first, ...rest] = events;
  assert(first?.type === "created", "a lab's log begins with its creation");
  return rest.reduce(reduceLab, initialLabState(first));
}

/** A lab that has just been created: no pods, no seats. */
export function initialLabState(event: LabEventOf<"created">): LabState {
  const { type: _, atMs, lesson, ...facts } = event;
  return {
    ...facts,
    ...noExperiments,
    createdAtMs: atMs,
    phase: "lobby",
    locked: false,
    frozen: false,
    predictions: [],
    pods: [],
    seats: [],
    incarnations: {},
    text: { shown: [], removed: [] },
    class: lesson === null ? null : { lesson, lessonState: lobby },
  };
}

/** Applies one event. Must stay pure, so that replay after a restart gives the same state. */
export function reduceLab(lab: LabState, event: LabEvent): LabState {
  switch (event.type) {
    case "created":
      return initialLabState(event);
    case "renewed":
      return { ...lab, expiry: "after-use", expiresAtMs: event.expiresAtMs };
    case "pod-opened":
      return { ...lab, pods: [...lab.pods, initialPodState(lab, event)], seats: seatsMovedInto(lab, event) };
    case "pod-closed":
      return withPod(lab, event.pod, (pod) => ({ ...pod, isClosed: true, missing: event.missing }));
    case "site-added":
      return withSite(lab, event);
    case "seat-claimed": {
      const { type: _, atMs: joinedAtMs, ...claim } = event;
      const incarnation = lab.incarnations[incarnationKey(claim)] ?? 0;
      const seat = {
        ...claim,
        turns: 0,
        joinedAtMs,
        hasAttended: activeLesson(lab)?.lessonState.run != null,
        incarnation,
        claimedAs: incarnation + 1,
      };
      return { ...lab, seats: [...lab.seats, seat] };
    }
    case "attended": {
      const arrived = new Set(event.seats);
      const seats = lab.seats.map((seat) =>
        arrived.has(seat.seatId) ? { ...seat, hasAttended: true } : seat,
      );
      return { ...lab, seats };
    }
    case "side-chosen": {
      const { seatId, side } = event;
      return { ...lab, seats: lab.seats.map((seat) => (seat.seatId === seatId ? { ...seat, side } : seat)) };
    }
    case "incarnated":
      return applyIncarnation(lab, event);
    case "seat-freed":
      return withoutSeat(lab, event.seatId);
    case "fault":
      return withPod(lab, event.pod, (pod) => ({
        ...pod,
        faults: reduceFaults(pod.faults, event.verb, pod.sites),
        resumesAtMs: resumesAfter(pod.resumesAtMs, event),
      }));
    case "faults-cleared":
      return withPod(lab, event.pod, (pod) => ({
        ...pod,
        faults: { ...noFaults, version: pod.faults.version + 1 },
        resumesAtMs: {},
      }));
    case "remembered":
      return withPod(lab, event.pod, (pod) => ({ ...pod, memory: event.memory }));
    case "traffic":
      return withPod(lab, event.pod, (pod) => ({ ...pod, traffic: event.traffic }));
    case "locked":
      return { ...lab, locked: event.locked };
    case "frozen":
      return { ...lab, frozen: event.frozen };
    case "projected":
      return { ...lab, projector: event.projector };
    case "experiment":
      return { ...lab, ...withExperiment(lab, event) };
    case "result-shown":
      return { ...lab, shown: { ...lab.shown, [event.group]: event } };
    case "prediction-asked":
    case "prediction-answered":
    case "prediction-closed":
    case "prediction-abandoned":
    case "prediction-withdrawn":
      return { ...lab, predictions: reducePredictions(lab.predictions, event) };
    case "bots-vote":
      return { ...lab, botsVote: true };
    case "renamed":
      return { ...lab, title: event.title };
    case "phase":
      return { ...lab, phase: event.name };
    case "text-moderated": {
      const others = lab.text.removed.filter((id) => id !== event.id);
      return { ...lab, text: { ...lab.text, removed: event.isRemoved ? [...others, event.id] : others } };
    }
    case "text-shown":
      return { ...lab, text: { ...lab.text, shown: lab.text.shown.concat(event.ids) } };
    case "lesson-changed": {
      const { lesson, lessonState } = must(lab.class, "only a lab with a lesson stores one");
      return { ...lab, class: { lesson, lessonState: event.edits.reduce(applyEdit, lessonState) } };
    }
    default:
      return unreachable(event);
  }
}

/** The pod of that id, which must exist. */
export function podOf(lab: LabState, id: PodId): LabPod {
  return must(
    lab.pods.find((pod) => pod.id === id),
    `no ${id}`,
  );
}

/** The seat that runs a site of a pod, if any. */
export function seatAt(lab: LabState, pod: PodId, site: SiteId): SeatState | null {
  const present = classPod(lab)?.id;
  const isRunner = (seat: SeatState) => (seat.pod ?? present) === pod && runsSite(podOf(lab, pod), seat);
  return seatsInCity(lab, site).find(isRunner) ?? null;
}

/** The seats that run a pod's sites. */
export function runnersOf(lab: LabState, id: PodId): readonly SeatState[] {
  const pod = podOf(lab, id);
  return lab.seats.filter((seat) => (seat.pod ?? id) === id && runsSite(pod, seat));
}

/** A pod's seats, both sites and clients. */
export function seatsOf(lab: LabState, pod: PodId): readonly SeatState[] {
  const present = classPod(lab)?.id;
  return lab.seats.filter((seat) => (seat.pod ?? present) === pod);
}

/** True if students are seated in separate, fixed clusters. */
export function hasGroups(lab: LabState): boolean {
  return lab.class === null && !lab.oneCluster;
}

/** Null unless the teacher has set the lesson aside for experiments. */
export function whatIfOf({ pods }: LabState): NonNullable<LabPod["whatIf"]> | null {
  const last = pods.at(-1);
  return last?.isClosed === false ? (last.whatIf ?? null) : null;
}

/** The lesson that the class is following. Null while the lab is experimenting: it has none, or has set it aside. */
export function activeLesson(lab: LabState): ClassState | null {
  return whatIfOf(lab) === null ? lab.class : null;
}

/** True while the whole class experiments on one growing cluster. */
export function hasOneCluster(lab: LabState): boolean {
  return activeLesson(lab) === null && !hasGroups(lab);
}

/** The highest number that a pod has had, or that a run has taken for its pod. */
export function lastPodNumber({ pods, class: classState }: LabState): number {
  return Math.max(
    classState?.lessonState.rounds ?? 0,
    ...pods.map(({ id }) => Number(id.replace("pod-", ""))),
  );
}

/** The pod that the whole class is in. Null in a lesson's lobby, and in a lab with groups. */
export function classPod(lab: LabState): LabPod | null {
  const id = hasOneCluster(lab) ? lab.pods.at(-1)?.id : lab.class?.lessonState.run?.pod;
  return lab.pods.find((pod) => pod.id === id && !pod.isClosed) ?? null;
}

/** A seat's current placement: a site in a pod, a client of one, or waiting. */
export function placeOf(lab: LabState, seat: SeatState): SeatAssignment {
  const pod = seat.pod === null ? classPod(lab) : podOf(lab, seat.pod);
  if (pod === null) return { part: "waiting" };
  const { id, openedAtMs, firstLives } = pod;
  if (!runsSite(pod, seat)) return { part: "customer", pod: id, openedAtMs };
  const index = pod.sites.indexOf(seat.site);
  const firstLife = firstLives[seat.site] ?? 1;
  return { part: "site", pod: id, index, openedAtMs, disk: `${id}.0`, firstLife };
}

/** Only the last pause of a site counts, and only until it is resumed. */
function resumesAfter(
  resumesAtMs: LabPod["resumesAtMs"],
  { verb, resumeAtMs }: LabEventOf<"fault">,
): LabPod["resumesAtMs"] {
  if (verb.do !== "pause" && verb.do !== "resume") return resumesAtMs;
  const { [verb.site]: _ended, ...others } = resumesAtMs;
  return resumeAtMs === null ? others : { ...others, [verb.site]: resumeAtMs };
}

/** Each site of the new pod gets a new incarnation, so that late messages of the previous act are refused. */
function seatsMovedInto({ seats }: LabState, event: LabEventOf<"pod-opened">): LabState["seats"] {
  const formation = event.act ?? event.formation;
  return formation === undefined
    ? seats
    : withNewRunners(seats, { sites: event.sites, runners: formation.runners });
}

function withNewRunners(seats: LabState["seats"], pod: Pick<LabPod, "sites" | "runners">): LabState["seats"] {
  return seats.map((seat) =>
    runsSite(pod, seat) ? { ...seat, incarnation: seat.incarnation + 1, turns: seat.turns + 1 } : seat,
  );
}

function withSite(lab: LabState, { pod: id, site, runner }: LabEventOf<"site-added">): LabState {
  const added = { sites: [site], runners: { [site]: runner } };
  const seats = withNewRunners(lab.seats, added);
  const firstLife = seats.find((seat) => runsSite(added, seat))?.incarnation ?? 1;
  return withPod({ ...lab, seats }, id, (pod) => ({
    ...pod,
    sites: [...pod.sites, site],
    runners: { ...pod.runners, ...added.runners },
    firstLives: { ...pod.firstLives, [site]: firstLife },
  }));
}

function initialPodState(lab: LabState, event: LabEventOf<"pod-opened">): LabPod {
  const formation = event.act ?? event.formation;
  const members = { sites: event.sites, runners: formation?.runners ?? {} };
  const moved =
    formation === undefined ? [] : seatsMovedInto(lab, event).filter((seat) => runsSite(members, seat));
  return {
    ...members,
    founders: event.sites.length,
    firstLives: Object.fromEntries(moved.map(({ site, incarnation }) => [site, incarnation])),
    id: event.pod,
    openedAtMs: event.atMs,
    cluster: formation?.cluster ?? lab.cluster,
    customers: event.act?.customers ?? [],
    act: event.act?.id ?? null,
    ...(event.whatIf && { whatIf: event.whatIf }),
    isClosed: false,
    missing: [],
    faults: noFaults,
    resumesAtMs: {},
    memory: null,
    traffic: noTraffic,
  };
}

/** Key into `incarnations`. */
function incarnationKey({ pod, site, number }: Pick<SeatState, "pod" | "site" | "number">): string {
  return `${pod ?? "class"}/${site}/${number}`;
}

function withoutSeat(lab: LabState, id: SeatId): LabState {
  const seat = seatById(lab, id);
  if (seat === null) return lab;
  return {
    ...lab,
    incarnations: { ...lab.incarnations, [incarnationKey(seat)]: seat.incarnation },
    seats: lab.seats.filter((known) => known !== seat),
  };
}

function applyIncarnation(lab: LabState, event: LabEventOf<"incarnated">): LabState {
  const { seatId, incarnation, isClaim } = event;
  const seat = must(seatById(lab, seatId), "no such seat");
  const claim = isClaim && { claimedAs: incarnation, version: event.version };
  const next = { ...seat, ...claim, incarnation };
  return { ...lab, seats: lab.seats.map((known) => (known === seat ? next : known)) };
}

function withPod(lab: LabState, id: PodId, change: (pod: LabPod) => LabPod): LabState {
  return { ...lab, pods: lab.pods.map((pod) => (pod.id === id ? change(pod) : pod)) };
}
