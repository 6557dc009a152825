import type { CityCounts } from "../../../lib/history/act/by-city";
import { lossesFor } from "../../../lib/history/act/losses";
import type { Act } from "../../../lib/lesson/schema";
import { minSitesFor } from "../../../lib/lesson/sizes";
import { lessonSnapshot, teacherSnapshot } from "../../../lib/lesson/snapshot";
import { type LessonState, lobby, type Progress } from "../../../lib/lesson/state";
import type { SeatId, SiteId } from "../../../lib/protocol/ids";
import type { CitySnapshot, TeacherSnapshot } from "../../../lib/protocol/lab/lesson";
import { type LostWrite, maxReportedLosses, type PrivateSeatState } from "../../../lib/protocol/lab/seat";
import type { LabSnapshot } from "../../../lib/protocol/lab/snapshot";
import { cityOf } from "../../catalogue";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import type { Seating } from "../seating";
import { actPod, type LabState, placeOf, type SeatState, seatsOf, servedBy } from "../state";
import { reportTokenOf } from "./report";

/** The class-level part of the lab snapshot. `teacher` is for consoles only. */
export function classSnapshot(
  lab: LabState,
  seating: Pick<Seating, "isHere">,
  progress: Progress | null,
  pod: Pod | undefined,
): Pick<LabSnapshot, "cities" | "lesson" | "teacher"> {
  const { class: classState } = lab;
  const podBeganMs = actPod(lab)?.openedAtMs ?? 0;
  return {
    cities: lab.seats.map((seat) => citySnapshot(lab, seat, seating.isHere(seat.seatId))),
    lesson: classState && {
      ...lessonSnapshot(classState.lesson, classState.lessonState, {
        podBeganMs,
        progress,
        isHere: seating.isHere,
      }),
      ...(hasReport(classState.lessonState) && { reportToken: reportTokenOf(lab) }),
    },
    teacher: classState && {
      ...teacherSnapshot(classState.lesson, classState.lessonState),
      quiet: inactiveStudents(lab, seating, pod?.savedByStudents() ?? {}),
      ...(pod && stallOf(lab, seating, pod)),
    },
  };
}

/** Longer than a failover takes. */
const stalledAfterMs = 5_000;

/** An act is stalled if writes are unavailable while sites are unreachable for reasons outside the lesson. */
function stallOf(
  { class: classState, seats }: LabState,
  { isHere }: Pick<Seating, "isHere">,
  pod: Pod,
): Pick<TeacherSnapshot, "stalled"> {
  const run = classState?.lessonState.run;
  const act = classState?.lesson.acts[run?.index ?? -1];
  if (run == null || act === undefined || pod.downForMs() < stalledAfterMs) return {};
  const unreachable = pod.reachability.unreachable();
  const missing = unreachable.filter((site) => !run.scriptedAbsences.includes(site));
  if (missing.length === 0) return {};
  const present = seats.filter(({ seatId, site }) => isHere(seatId) && !unreachable.includes(site));
  return { stalled: { missing, botsNeeded: Math.max(0, (minSitesFor(act.cluster) ?? 0) - present.length) } };
}

/** Connected students who have not yet answered or have no acknowledged write. */
function inactiveStudents(
  { class: classState, seats }: LabState,
  { isHere }: Pick<Seating, "isHere">,
  savedByStudents: CityCounts,
): SiteId[] {
  const run = classState?.lessonState.run ?? null;
  const act = classState?.lesson.acts[run?.index ?? -1];
  const isPredicting = run?.step === "predict" && act?.predict !== null;
  const answers = (act && classState?.lessonState.answers[act.id]) ?? {};
  const tried = act?.task.do === "merge" ? (classState?.lessonState.written[act.id] ?? {}) : null;
  const isDone = ({ seatId, site }: SeatState) => {
    if (tried !== null) return tried[seatId] !== undefined;
    return isPredicting ? answers[seatId] !== undefined : (savedByStudents[site] ?? 0) > 0;
  };
  return seats.filter((seat) => !seat.isBot && isHere(seat.seatId) && !isDone(seat)).map(({ site }) => site);
}

/** A disconnected site keeps its role until the act ends. A disconnected client shows as waiting. */
function citySnapshot(lab: LabState, seat: SeatState, isHere: boolean): CitySnapshot {
  const { site, isBot } = seat;
  const { city, lat, lon } = cityOf(site);
  const { part } = placeOf(lab, seat);
  return {
    site,
    city,
    lat,
    lon,
    isHere,
    isBot,
    part: isHere || part === "site" ? part : "waiting",
    servedBy: isHere && part === "customer" ? servedBy(lab, site) : null,
    joinedMs: Math.max(0, seat.joinedAtMs - lab.createdAtMs),
  };
}

/** A report exists once an act has been played or a merge function submitted. */
function hasReport({ results, written }: LessonState): boolean {
  return Object.keys(results).length + Object.keys(written).length > 0;
}

/** Private feedback for each seat: its answer, and its acknowledged writes that were lost. */
type FeedbackTracker = {
  readonly of: (seat: SeatState) => PrivateSeatState;
  readonly close: () => void;
};

const pollEveryMs = 1_000;

/** Polls for lost writes and calls `notify` for each seat whose feedback has changed. */
export function createFeedbackTracker(options: {
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly clock: ServerClock;
  readonly notify: (seat: SeatId) => void;
}): FeedbackTracker {
  const { state, clock } = options;
  let lost: ReadonlyMap<SeatId, readonly LostWrite[]> = new Map();
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    const before = lost;
    lost = new Map(options.pods().flatMap((pod) => lossesIn(pod)));
    for (const { seatId } of state().seats) {
      if (lossesKey(before.get(seatId)) !== lossesKey(lost.get(seatId))) options.notify(seatId);
    }
  }

  function lossesIn(pod: Pod): (readonly [SeatId, readonly LostWrite[]])[] {
    if (pod.connections.all().length === 0) return [];
    const losses = pod.losses();
    if (losses.length === 0) return [];
    const onlyWatches = currentAct()?.task.do === "none";
    return seatsOf(state(), pod.id).map(({ seatId, site }) => {
      const seatLosses = lossesFor(site, losses, onlyWatches);
      return [seatId, seatLosses.toReversed()];
    });
  }

  function currentAct(): Act | undefined {
    const classState = state().class;
    return classState?.lesson.acts[classState.lessonState.run?.index ?? -1];
  }

  return {
    of({ seatId }) {
      const { answers, written } = state().class?.lessonState ?? lobby;
      const act = currentAct()?.id ?? "";
      const tried = written[act]?.[seatId];
      const losses = lost.get(seatId) ?? [];
      return {
        answer: answers[act]?.[seatId] ?? null,
        ...(tried && { tried }),
        lost: losses.slice(0, maxReportedLosses),
        ...(losses.length > maxReportedLosses && { moreLost: losses.length - maxReportedLosses }),
      };
    },
    close: () => cancel(),
  };
}

/** A key for change detection. It includes the winning write, which may be known only after the loss is. */
function lossesKey(losses: readonly LostWrite[] = []): string {
  return losses.map(({ op, why }) => `${op} ${why.kind} ${"by" in why ? why.by : ""}`).join(",");
}
