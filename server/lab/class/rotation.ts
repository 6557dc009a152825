/** Decides which of a city's seats runs its site in the next act. */

import type { ClassCities } from "../../../lib/teaching/lesson/events";
import { cityById } from "../../catalogue";
import type { Pod } from "../../pod/pod";
import { isSeatingKnown, roomSideOf } from "../room";
import type { Seating } from "../seating";
import { type Runners, runsSite, type SeatState, seatsByCity, seatsInCity } from "../seats";
import { type LabState, podOf } from "../state";

type IsPresent = (seat: SeatState) => boolean;

/** Tests for a connected, reachable seat. An open socket is not enough: it lingers after a phone goes offline. */
export function presenceIn(
  lab: LabState,
  { isHere }: Pick<Seating, "isHere">,
  pod: Pod | undefined,
): IsPresent {
  const unreachable = {
    sites: pod?.reachability.unreachable() ?? [],
    runners: pod ? podOf(lab, pod.id).runners : {},
  };
  return (seat) => isHere(seat.seatId) && !runsSite(unreachable, seat);
}

/** Every occupied city, with the seat that would run its site. Those in `incumbents` keep theirs if they are awake. */
export function classCities(lab: LabState, isPresent: IsPresent, incumbents: Runners = {}): ClassCities {
  const isSeated = isSeatingKnown(lab);
  return [...seatsByCity(lab)].flatMap(([site, seats]) => {
    const turnsOf = ({ number, turns }: SeatState) => (number === incumbents[site] ? -1 : turns);
    const [runner] = seats.toSorted(
      (a, b) =>
        Number(isPresent(b)) - Number(isPresent(a)) ||
        Number(a.isBot) - Number(b.isBot) ||
        turnsOf(a) - turnsOf(b),
    );
    if (runner === undefined) return [];
    const { isBot, turns, number } = runner;
    const { lat, lon } = cityById(site);
    // A bot that shares its city with a student is about to leave.
    const present = seats.filter((seat) => isPresent(seat) && seat.isBot === isBot);
    const side = isSeated && roomSideOf(runner);
    return {
      site,
      lat,
      lon,
      isBot,
      runner: number,
      ...(side && { side }),
      // A bot that is not connected is still starting, and must be chosen before a sleeping phone.
      ...(!isBot && !isPresent(runner) && { isAsleep: true }),
      ...(seats.length > 1 && { turns, students: present.length }),
    };
  });
}

/** Bots whose city a student has joined. They leave when the next act forms. */
export function displacedBots(lab: LabState, isPresent: IsPresent, sites: ClassCities): readonly SeatState[] {
  return lab.seats.filter(
    ({ isBot, site }) =>
      isBot &&
      !sites.some((each) => each.site === site && each.isBot) &&
      seatsInCity(lab, site).some((seat) => !seat.isBot && isPresent(seat)),
  );
}
