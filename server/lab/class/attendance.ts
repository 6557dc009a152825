/** Finds the seats that were present in an act. The log does not record connections, so each needs some evidence. */

import type { LessonEvent } from "../../../lib/teaching/lesson/state";
import type { LabEvent } from "../events";
import { type SeatState, seatById, seatsByCity, seatsInCity, type WithSeats } from "../seats";

/** Records whom an event of an act shows to be present. */
export function withAttendance<Lab extends WithSeats>(lab: Lab, event: LabEvent): Lab {
  const arrived = new Set(presentAt(lab, event).filter((seat) => seat?.hasAttended === false));
  if (arrived.size === 0) return lab;
  const seats = lab.seats.map((seat) => (arrived.has(seat) ? { ...seat, hasAttended: true } : seat));
  return { ...lab, seats };
}

function presentAt(lab: WithSeats, event: LabEvent): readonly (SeatState | null)[] {
  if (event.type === "lesson") return presentAtLessonEvent(lab, event.event);
  return event.type === "incarnated" && !event.byStandIn ? [seatById(lab, event.seatId)] : [];
}

function presentAtLessonEvent(lab: WithSeats, event: LessonEvent): readonly (SeatState | null)[] {
  if (event.type === "answer" || event.type === "pick" || event.type === "tried")
    return [seatById(lab, event.seat)];
  // Writes are counted by city, so they identify only a student who has one alone.
  if (event.type === "measured")
    return [...seatsByCity(lab)].flatMap(([site, seats]) =>
      seats.length === 1 && event.tallies?.savedByStudents[site] ? seats : [],
    );
  if (!("here" in event)) return [];
  return event.here.flatMap(({ site, isBot, isAsleep, students = 1, runner = 1 }) => {
    if (isBot || isAsleep) return [];
    const seats = seatsInCity(lab, site).filter((seat) => !seat.isBot);
    // If some of a city's students are away, only its runner is known to be here.
    return students >= seats.length ? seats : seats.filter(({ number }) => number === runner);
  });
}
