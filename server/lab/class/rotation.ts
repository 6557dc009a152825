/** Decides which of a city's seats runs its site in the next act. */

import type { LessonEventOf } from "../../../lib/lesson/state";
import type { SiteId } from "../../../lib/protocol/ids";
import { cityOf } from "../../catalogue";
import type { Pod } from "../../pod/pod";
import type { Seating } from "../seating";
import { type Runners, type SeatState, seatsByCity, seatsInCity } from "../seats";
import { type LabState, placeOf } from "../state";

type IsPresent = (seat: SeatState) => boolean;

/** Tests for a connected, reachable seat. An open socket is not enough: it lingers after a phone goes offline. */
export function presenceIn(
  lab: LabState,
  { isHere }: Pick<Seating, "isHere">,
  pod: Pod | undefined,
): IsPresent {
  const unreachable = new Set(pod?.reachability.unreachable());
  return (seat) => isHere(seat.seatId) && !(unreachable.has(seat.site) && placeOf(lab, seat).part === "site");
}

/** The cities in which somebody could run a site. */
export function presentCities(lab: LabState, isPresent: IsPresent): LessonEventOf<"next">["here"] {
  return [...seatsByCity(lab).values()].flatMap((seats) => {
    const runner = nextRunner(seats, isPresent);
    if (runner === undefined || !isPresent(runner)) return [];
    const { site, isBot, turns } = runner;
    const { lat, lon } = cityOf(site);
    return [
      { site, lat, lon, isBot, ...(seats.length > 1 && { turns, students: seats.filter(isPresent).length }) },
    ];
  });
}

export function chooseRunners(lab: LabState, sites: readonly SiteId[], isPresent: IsPresent): Runners {
  return Object.fromEntries(
    sites.map((site) => [site, nextRunner(seatsInCity(lab, site), isPresent)?.number ?? 1]),
  );
}

/** Bots whose city a student has joined. They leave when the next act forms. */
export function displacedBots(lab: LabState, isPresent: IsPresent): readonly SeatState[] {
  return lab.seats.filter(
    ({ isBot, site }) => isBot && seatsInCity(lab, site).some((seat) => !seat.isBot && isPresent(seat)),
  );
}

function nextRunner(seats: readonly SeatState[], isPresent: IsPresent): SeatState | undefined {
  return seats.toSorted(
    (a, b) =>
      Number(isPresent(b)) - Number(isPresent(a)) || Number(a.isBot) - Number(b.isBot) || a.turns - b.turns,
  )[0];
}
