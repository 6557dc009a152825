import type { CityCounts } from "../../../lib/history/act/by-city";
import { lossesFor } from "../../../lib/history/act/losses";
import { lessonPicture, teacherPicture } from "../../../lib/lesson/picture";
import type { Act } from "../../../lib/lesson/schema";
import { sitesAtLeast } from "../../../lib/lesson/sizes";
import { type LessonState, lobby, type Progress } from "../../../lib/lesson/state";
import type { SeatId, SiteId } from "../../../lib/protocol/ids";
import type { CityPicture, TeacherPicture } from "../../../lib/protocol/lab/lesson";
import type { LabPicture } from "../../../lib/protocol/lab/picture";
import { type LostWrite, lossesToldMost, type SeatWord } from "../../../lib/protocol/lab/seat";
import { cityOf } from "../../catalogue";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import type { Seating } from "../seating";
import { actPod, type LabState, placeOf, type SeatState, seatsOf, servedBy } from "../state";
import { reportTokenOf } from "./report";

/** What pages are told of a class beside its pods. `teacher` is for consoles alone. */
export function classPicture(
  lab: LabState,
  seating: Pick<Seating, "isHere">,
  progress: Progress | null,
  pod: Pod | undefined,
): Pick<LabPicture, "cities" | "lesson" | "teacher"> {
  const { class: running } = lab;
  const podBeganMs = actPod(lab)?.openedAtMs ?? 0;
  return {
    cities: lab.seats.map((seat) => cityPicture(lab, seat, seating.isHere(seat.seatId))),
    lesson: running && {
      ...lessonPicture(running.lesson, running.way, { podBeganMs, progress, isHere: seating.isHere }),
      ...(hasReport(running.way) && { reportToken: reportTokenOf(lab) }),
    },
    teacher: running && {
      ...teacherPicture(running.lesson, running.way),
      quiet: quietIn(lab, seating, pod?.savedByStudents() ?? {}),
      ...(pod && stallOf(lab, seating, pod)),
    },
  };
}

/** Longer than a failover takes. */
const stalledAfterMs = 5_000;

/** An act stalls when nobody can write while sites are away that it did not send away. */
function stallOf(
  { class: running, seats }: LabState,
  { isHere }: Pick<Seating, "isHere">,
  pod: Pod,
): Pick<TeacherPicture, "stalled"> {
  const run = running?.way.run;
  const act = running?.lesson.acts[run?.index ?? -1];
  if (run == null || act === undefined || pod.downForMs() < stalledAfterMs) return {};
  const unreachable = pod.reachability.unreachable();
  const missing = unreachable.filter((site) => !run.sentAway.includes(site));
  if (missing.length === 0) return {};
  const present = seats.filter(({ seatId, site }) => isHere(seatId) && !unreachable.includes(site));
  return { stalled: { missing, botsNeeded: Math.max(0, (sitesAtLeast(act.cluster) ?? 0) - present.length) } };
}

/** Students who are here and have not yet answered, or not yet saved anything. */
function quietIn(
  { class: running, seats }: LabState,
  { isHere }: Pick<Seating, "isHere">,
  savedByStudents: CityCounts,
): SiteId[] {
  const run = running?.way.run ?? null;
  const act = running?.lesson.acts[run?.index ?? -1];
  const isAsked = run?.step === "predict" && act?.predict !== null;
  const answers = (act && running?.way.answers[act.id]) ?? {};
  const tried = act?.task.do === "merge" ? (running?.way.written[act.id] ?? {}) : null;
  const isDone = ({ seatId, site }: SeatState) => {
    if (tried !== null) return tried[seatId] !== undefined;
    return isAsked ? answers[seatId] !== undefined : (savedByStudents[site] ?? 0) > 0;
  };
  return seats.filter((seat) => !seat.isBot && isHere(seat.seatId) && !isDone(seat)).map(({ site }) => site);
}

/** Whoever has left holds its place until the act is over; a customer who has left is nowhere. */
function cityPicture(lab: LabState, seat: SeatState, isHere: boolean): CityPicture {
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

/** There is something to read once an act was played, or a function written. */
function hasReport({ results, written }: LessonState): boolean {
  return Object.keys(results).length + Object.keys(written).length > 0;
}

/** What each seat alone is told: its answer, and which of its saved writes are gone. */
type Words = {
  readonly of: (seat: SeatState) => SeatWord;
  readonly close: () => void;
};

const lookEveryMs = 1_000;

/** `tell` sends a seat its word once more: something in it has changed. */
export function createWords(options: {
  readonly state: () => LabState;
  readonly pods: () => readonly Pod[];
  readonly clock: ServerClock;
  readonly tell: (seat: SeatId) => void;
}): Words {
  const { state, clock } = options;
  let lost: ReadonlyMap<SeatId, readonly LostWrite[]> = new Map();
  let cancel = clock.after(lookEveryMs, look);

  function look(): void {
    cancel = clock.after(lookEveryMs, look);
    const before = lost;
    lost = new Map(options.pods().flatMap((pod) => lossesIn(pod)));
    for (const { seatId } of state().seats) {
      if (toldOf(before.get(seatId)) !== toldOf(lost.get(seatId))) options.tell(seatId);
    }
  }

  function lossesIn(pod: Pod): (readonly [SeatId, readonly LostWrite[]])[] {
    if (pod.connections.all().length === 0) return [];
    const losses = pod.losses();
    if (losses.length === 0) return [];
    const onlyWatches = actNow()?.task.do === "none";
    return seatsOf(state(), pod.id).map(({ seatId, site }) => {
      const told = lossesFor(site, losses, onlyWatches);
      return [seatId, told.toReversed()];
    });
  }

  function actNow(): Act | undefined {
    const running = state().class;
    return running?.lesson.acts[running.way.run?.index ?? -1];
  }

  return {
    of({ seatId }) {
      const { answers, written } = state().class?.way ?? lobby;
      const act = actNow()?.id ?? "";
      const tried = written[act]?.[seatId];
      const losses = lost.get(seatId) ?? [];
      return {
        answer: answers[act]?.[seatId] ?? null,
        ...(tried && { tried }),
        lost: losses.slice(0, lossesToldMost),
        ...(losses.length > lossesToldMost && { moreLost: losses.length - lossesToldMost }),
      };
    },
    close: () => cancel(),
  };
}

/** A loss may be certain before it is known which write stands in its place. Then the seat is told again. */
function toldOf(losses: readonly LostWrite[] = []): string {
  return losses.map(({ op, why }) => `${op} ${why.kind} ${"by" in why ? why.by : ""}`).join(",");
}
