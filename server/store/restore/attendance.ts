import { type SeatState, seatById, seatsByCity, seatsInCity, type WithSeats } from "../../lab/seats";
import { isMove, type OldEvent } from "./old-events";

/** The seats that an event of an act shows to be present. The old formats did not record connections. */
export function seatsPresentAt(lab: WithSeats, event: OldEvent): readonly SeatState[] {
  if (event.type === "incarnated" && !event.byStandIn) return [seatById(lab, event.seatId) ?? []].flat();
  if (event.type === "answer" || event.type === "pick" || event.type === "tried")
    return [seatById(lab, event.seat) ?? []].flat();
  // Writes are counted by city, so they identify only a student who has one alone.
  if (event.type === "measured")
    return [...seatsByCity(lab)].flatMap(([site, seats]) =>
      seats.length === 1 && event.tallies?.savedByStudents[site] ? seats : [],
    );
  if (!isMove(event)) return [];
  return event.here.flatMap(({ site, isBot, isAsleep, students, runner }) => {
    if (isBot || isAsleep) return [];
    const seats = seatsInCity(lab, site).filter((seat) => !seat.isBot);
    // If some of a city's students are away, only its runner is known to be here.
    return students >= seats.length ? seats : seats.filter(({ number }) => number === runner);
  });
}
