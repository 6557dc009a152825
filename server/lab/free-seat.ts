import { err, ok, type Result } from "../../lib/kernel/result";
import type { PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import type { ClaimRequest } from "../../lib/protocol/lab/wire";
import { limits } from "../../lib/protocol/limits";
import { seatNameOf } from "../../lib/protocol/seat-name";
import { isFinished } from "../../lib/teaching/lesson/runs";
import { apiError } from "../api-error";
import { tryLimits } from "../catalogue";
import { countStudents, runnerIn, type SeatState, seatsInCity } from "./seats";
import { activeLesson, classPod, hasGroups, type LabState, seatAt } from "./state";

/** Where a newcomer goes: a free site, in a pod that may have to be opened first, or a city of a class. */
export type FreeSeat = {
  readonly pod: PodId | null;
  readonly site: SiteId;
  readonly isNewPod: boolean;
  /** The seat's number within its city; 1 if absent. */
  readonly number?: number;
  /** A bot that has to leave first. */
  readonly replaces?: SeatState | undefined;
};
type SeatPreference = Pick<ClaimRequest, "pod" | "site">;

/** What the lab's log does not record. */
type LiveState = {
  readonly isHere: (seat: SeatId) => boolean;
  /** Whether a seat of this name has acknowledged writes in the current act. */
  readonly hasWritten: (seatName: string) => boolean;
};

const capacityOf = ({ kind }: LabState) => (kind === "try" ? tryLimits.seats : limits.studentsPerLesson);
const classFullMessage = (lab: LabState) =>
  `This class is full: it has room for ${capacityOf(lab)} students. Share a neighbour's phone, or try again in a few minutes.`;

/** Picks a place for a new seat, honouring its preference where possible. */
export function findFreeSeat(
  lab: LabState,
  newcomer: SeatPreference & { readonly isBot: boolean },
  live: LiveState,
): Result<FreeSeat, ApiError> {
  if (lab.locked) return err(apiError("LAB_LOCKED"));
  if (hasGroups(lab)) return findFreePodSite(lab, newcomer);
  if (newcomer.isBot) return findCityForBot(lab, live);
  // A seat comes with the report's token, and the lab's code may have travelled since the class.
  if (lab.class !== null && isFinished(lab.class.lessonState)) return err(apiError("LESSON_OVER"));
  return findCityForStudent(lab, newcomer, live);
}

export function isClassFull(lab: LabState): boolean {
  return countStudents(lab.seats) >= capacityOf(lab);
}

function findCityForBot(lab: LabState, live: LiveState): Result<FreeSeat, ApiError> {
  const site = lab.sites.find((each) => seatsInCity(lab, each).length === 0);
  if (site === undefined)
    return err(apiError("LAB_FULL", "Every site is taken, so there is no room for a bot."));
  return ok({ pod: null, site, isNewPod: false, number: freeNumberIn(lab, site, live) });
}

/** Spreads students evenly: empty cities first, then those of bots, then those with the fewest students. */
function findCityForStudent(
  lab: LabState,
  preference: SeatPreference,
  live: LiveState,
): Result<FreeSeat, ApiError> {
  const cities = lab.sites.map((site) => {
    const seats = seatsInCity(lab, site);
    return {
      site,
      seats,
      students: countStudents(seats),
      present: seats.filter(({ seatId }) => live.isHere(seatId)).length,
    };
  });
  const [city] = cities.sort(
    (a, b) =>
      a.students - b.students ||
      a.seats.length - b.seats.length ||
      Number(b.site === preference.site) - Number(a.site === preference.site) ||
      a.present - b.present,
  );
  if (city === undefined || isClassFull(lab)) return err(apiError("LAB_FULL", classFullMessage(lab)));
  const { site, seats } = city;
  // A bot stays until its act ends, since it would take the site's data with it.
  const replaces = activeLesson(lab)?.lessonState.run === null ? seats.find(({ isBot }) => isBot) : undefined;
  return ok({
    pod: null,
    site,
    isNewPod: false,
    number: replaces?.number ?? freeNumberIn(lab, site, live),
    replaces,
  });
}

/** The lowest free number, except that a newcomer may take over a site whose runner the teacher has removed. */
function freeNumberIn(lab: LabState, city: SiteId, { hasWritten }: LiveState): number {
  const taken = seatsInCity(lab, city).map(({ number }) => number);
  // Reusing the number of a student who has left would give the newcomer their votes and receipts.
  const isFree = (number: number) =>
    !taken.includes(number) && !hasWritten(seatNameOf({ site: city, number }));
  const pod = classPod(lab);
  const runner = pod && runnerIn(pod, city);
  // A lesson fills the site in its next act. Without one, it would stay vacant.
  if (runner !== null && (activeLesson(lab) === null ? !taken.includes(runner) : isFree(runner)))
    return runner;
  let number = 1;
  while (!isFree(number)) number += 1;
  return number;
}

/** The next free site in the order of pods and sites; when all are taken, a further pod opens. */
function findFreePodSite(lab: LabState, preference: SeatPreference): Result<FreeSeat, ApiError> {
  const pods = [...lab.pods].sort(
    (a, b) => Number(b.id === preference.pod) - Number(a.id === preference.pod),
  );
  const free = pods.flatMap(({ id, sites }) =>
    sites
      .filter((site) => seatAt(lab, id, site) === null)
      .map((site) => ({ pod: id, site, isNewPod: false })),
  );
  const sameId = (site: SiteId) => site === preference.site;
  const preferred = free.find(
    (place) => sameId(place.site) && (preference.pod === undefined || place.pod === preference.pod),
  );
  const next = preferred ?? free[0];
  if (next !== undefined) return ok(next);
  if (lab.pods.length >= limits.podsPerLab) return err(apiError("LAB_FULL"));
  const site = lab.sites.find(sameId) ?? lab.sites[0];
  if (site === undefined) return err(apiError("LAB_FULL"));
  return ok({ pod: `pod-${lab.pods.length + 1}` as PodId, site, isNewPod: true });
}
