import type { SeatCounts } from "../../../lib/analysis/results/by-city";
import { candidatesIn } from "../../../lib/cluster/coordinator/candidates";
import { isDisruptive } from "../../../lib/cluster/faults/all";
import type { SiteId } from "../../../lib/protocol/ids";
import type { CitySnapshot } from "../../../lib/protocol/lab/city";
import type { LabSnapshot } from "../../../lib/protocol/lab/snapshot";
import type { SeatRequest, TeacherSnapshot } from "../../../lib/protocol/lab/teacher";
import { seatNameOf } from "../../../lib/protocol/seat-name";
import { turnMsWithin } from "../../../lib/teaching/lesson/pace";
import { openPollIn, polledIn, votesIn } from "../../../lib/teaching/lesson/polls";
import { switchedClusterOf } from "../../../lib/teaching/lesson/result";
import { actOf, plannedAbsences, runsOf } from "../../../lib/teaching/lesson/runs";
import { minSitesFor } from "../../../lib/teaching/lesson/sizes";
import { lessonSnapshot } from "../../../lib/teaching/lesson/snapshot";
import { reportedQuestions } from "../../../lib/teaching/lesson/stops";
import { teacherSnapshot } from "../../../lib/teaching/lesson/teacher-snapshot";
import { offersWhatIf } from "../../../lib/teaching/lesson/what-if";
import { cityById } from "../../catalogue";
import type { Pod } from "../../pod/pod";
import { hostOf, servedBy } from "../room";
import type { Seating } from "../seating";
import { seatsByCity } from "../seats";
import {
  activeLesson,
  type ClassState,
  classPod,
  hasGroups,
  hasOneCluster,
  type LabState,
  placeOf,
  type SeatState,
} from "../state";
import { progressOf } from "./progress";
import { reportTokenOf } from "./report";
import { classCities, presenceIn } from "./rotation";

/** The class-level part of the lab snapshot. `teacher` is for consoles only. */
export function classSnapshot(
  lab: LabState,
  seating: Pick<Seating, "isHere" | "refusedJoins">,
  pod: Pod | undefined,
  seatRequests: SeatRequest[],
): Pick<LabSnapshot, "cities" | "students" | "oneCluster" | "lesson" | "teacher"> {
  const classState = activeLesson(lab);
  const students = lab.seats.filter(({ isBot }) => !isBot);
  const isBlackedOut = pod?.reachability.blackout.isOn() === true;
  const asleep = classState === null || isBlackedOut ? 0 : absentStudentsOf(lab, seating, pod).length;
  const run = classState?.lessonState.run;
  const switched = run && pod ? switchedClusterOf(run, pod.coordinator.snapshot().view.cluster) : null;
  const refusedJoins = seating.refusedJoins();
  // Each group has its own city of the same name.
  const cities = hasGroups(lab) ? lab.seats.map((seat) => [seat]) : [...seatsByCity(lab).values()];
  const hosts = students.flatMap((seat) => (seating.isHere(seat.seatId) && hostOf(lab, seat)) || []);
  return {
    cities: cities.flatMap((seats) => citySnapshot(lab, seats, hosts, seating, pod) ?? []),
    students: {
      here: students.filter(({ seatId }) => seating.isHere(seatId)).length,
      joined: students.length,
      ...(asleep > 0 && { asleep }),
    },
    ...(hasOneCluster(lab) && { oneCluster: { turnMs: turnMsWithin(students.length) } }),
    lesson: classState && {
      ...lessonSnapshot(classState.lesson, classState.lessonState, {
        progress: pod === undefined ? null : progressOf(pod, lab),
        isHere: seating.isHere,
        switched,
      }),
      ...((hasReport(classState) || lab.experiments.length > 0) && {
        reportToken: reportTokenOf(lab),
      }),
    },
    teacher: classState && {
      ...teacherSnapshot(classState.lesson, classState.lessonState, {
        ...(!isBlackedOut && { cities: citiesAwake(lab, seating, pod) }),
        isSwitched: switched !== null,
      }),
      ...turnoutOf(lab, (seat) => isBlackedOut || seating.isHere(seat), pod?.counts().savedBySeat() ?? {}),
      ...(offersWhatIf(classState.lessonState) && { offersWhatIf: true }),
      ...(seatRequests.length > 0 && { seatRequests }),
      ...(refusedJoins > 0 && { refusedJoins }),
      ...(pod && !isBlackedOut && stallOf(lab, seating, pod)),
    },
  };
}

/** The students who are away without having been asked. A locked phone looks like one that has left. */
export function absentStudentsOf(lab: LabState, seating: Pick<Seating, "isHere">, pod: Pod | undefined) {
  const isPresent = presenceIn(lab, seating, pod);
  const run = lab.class?.lessonState.run;
  const asked = run == null ? [] : plannedAbsences(run);
  return lab.seats.filter(
    (seat) =>
      !seat.isBot && !isPresent(seat) && !(asked.includes(seat.site) && placeOf(lab, seat).part === "site"),
  );
}

function citiesAwake(lab: LabState, seating: Pick<Seating, "isHere">, pod: Pod | undefined): number {
  return classCities(lab, presenceIn(lab, seating, pod)).filter(({ isAsleep }) => !isAsleep).length;
}

/** Longer than a failover takes. */
const stalledAfterMs = 5_000;

/** An act is stalled if writes are unavailable while sites are unreachable for reasons outside the lesson. */
function stallOf(
  lab: LabState,
  seating: Pick<Seating, "isHere">,
  pod: Pod,
): Pick<TeacherSnapshot, "stalled"> {
  const { class: classState } = lab;
  const run = classState?.lessonState.run;
  const act = classState ? actOf(classState.lesson, run) : undefined;
  if (run == null || act === undefined || lab.frozen || pod.downForMs() < stalledAfterMs) return {};
  const unreachable = pod.reachability.unreachable();
  const missing = unreachable.filter(
    (site) => !run.steps.some((step) => isDisruptive(step.do) && step.sites.includes(site)),
  );
  if (missing.length === 0 || canRecover(pod)) return {};
  return {
    stalled: {
      missing,
      botsNeeded: Math.max(0, (minSitesFor(act.cluster) ?? 0) - citiesAwake(lab, seating, pod)),
    },
  };
}

/** The sites that are left will do: the outage waits only for an operator, or for a standby to take over. */
function canRecover(pod: Pod): boolean {
  const { situation, view } = pod.snapshot();
  const kind = situation.reason?.kind;
  if (kind !== "failover-pending") return kind === "restoring" || kind === "awaiting-primary";
  return view.cluster.failover === "manual" && candidatesIn(pod.coordinator.snapshot()).length > 0;
}

/** Which of the students who are here have answered, or have had a write acknowledged. */
function turnoutOf(
  { class: classState, seats }: LabState,
  isHere: Seating["isHere"],
  savedBySeat: SeatCounts,
): Pick<TeacherSnapshot, "done" | "quiet"> {
  const run = classState?.lessonState.run ?? null;
  const act = classState?.lesson.acts[run?.index ?? -1];
  const polled = classState && polledIn(classState.lesson, classState.lessonState);
  const poll = polled && openPollIn(polled);
  const votes = polled && poll && (votesIn(polled, poll.kind) ?? {});
  const tried = act?.task.do === "merge" ? (classState?.lessonState.written[act.id] ?? {}) : null;
  const isDone = ({ seatId, site, number }: SeatState) => {
    if (tried !== null && poll?.kind !== "check") return tried[seatId] !== undefined;
    return votes !== null
      ? votes[seatId] !== undefined
      : (savedBySeat[seatNameOf({ site, number })] ?? 0) > 0;
  };
  const students = seats.filter(({ isBot, seatId }) => !isBot && isHere(seatId));
  const quiet = students.filter((seat) => !isDone(seat)).map(({ site }) => site);
  return { done: students.length - quiet.length, quiet };
}

/**
 * A disconnected site keeps its role until the act ends. A disconnected client shows as waiting. A client whose
 * city's site is across the aisle counts at the site that serves it, which `hosts` lists once for each.
 */
function citySnapshot(
  lab: LabState,
  seats: readonly SeatState[],
  hosts: readonly SiteId[],
  seating: Pick<Seating, "isHere">,
  pod: Pod | undefined,
): CitySnapshot | null {
  const [first] = seats;
  if (first === undefined) return null;
  const runner = seats.find((each) => placeOf(lab, each).part === "site");
  const clients = seats.filter((each) => each !== runner && !each.isBot && seating.isHere(each.seatId));
  const seat = runner ?? clients[0] ?? first;
  const { site, isBot } = seat;
  const { city, lat, lon } = cityById(site);
  // A site whose runner was removed is still a site, although only clients are left in its city.
  const isVacant = runner === undefined && classPod(lab)?.sites.includes(site) === true;
  const part = isVacant ? "site" : placeOf(lab, seat).part;
  const isHere = !isVacant && seating.isHere(seat.seatId);
  const guests = hosts.filter((host) => host === site).length;
  const savedBy = part !== "waiting" && pod?.trackers().rerouting.siteOf(site);
  return {
    site,
    city,
    lat,
    lon,
    isHere,
    isBot,
    part: isHere || part === "site" ? part : "waiting",
    servedBy: isHere && part === "customer" ? servedBy(lab, site) : null,
    ...(savedBy && { savedBy, sentTo: pod?.edge.entryOf(site) }),
    ...(seats.length + guests > 1 && {
      clients: clients.filter((each) => !hostOf(lab, each)).length + guests,
    }),
    joinedMs: Math.max(0, first.joinedAtMs - lab.createdAtMs),
  };
}

/** A report exists once an act has been played, a merge function submitted or a stop's question answered. */
function hasReport({ lesson, lessonState: state }: ClassState): boolean {
  return (
    runsOf(state).some(({ result }) => result !== null) ||
    Object.keys(state.written).length > 0 ||
    reportedQuestions(lesson, state).length > 0
  );
}
