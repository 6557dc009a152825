import type { PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import type { SideAnswer } from "../../lib/protocol/lab/room";

/** The durable record of a claimed seat. */
export type SeatState = {
  readonly seatId: SeatId;
  /** The seat's group. Null where the whole class moves from one pod to the next. */
  readonly pod: PodId | null;
  readonly site: SiteId;
  /** The seat's number within its city, from 1. A group has only one seat in a city. */
  readonly number: number;
  /** The number of acts in which the seat was chosen to run its city's site. */
  readonly turns: number;
  readonly secretHash: string;
  readonly isBot: boolean;
  readonly joinedAtMs: number;
  /** Its student is known to have been present in an act. */
  readonly hasAttended: boolean;
  /** Number of the site's latest start; 0 before the first. */
  readonly incarnation: number;
  /** The incarnation with which the seat was last claimed. Lower ones belong to an earlier tab. */
  readonly claimedAs: number;
  /** What its student has said about their side of the room. */
  readonly side?: SideAnswer;
  /** The version of the page that claimed it. */
  readonly version?: string | undefined;
};

/** By site, the number of the seat that runs it; 1 where none is named. */
export type Runners = Readonly<Record<string, number>>;

type Members = { readonly sites: readonly SiteId[]; readonly runners: Runners };

/** The number of the seat that runs a city's site in this pod. Null if the city has no site there. */
export function runnerIn({ sites, runners }: Members, city: SiteId): number | null {
  return sites.includes(city) ? (runners[city] ?? 1) : null;
}

/** Whether the seat runs its city's site in this pod, or did so before the pod closed. */
export function runsSite(pod: Members, { site, number }: Pick<SeatState, "site" | "number">): boolean {
  return runnerIn(pod, site) === number;
}

export type WithSeats = { readonly seats: readonly SeatState[] };

export function seatById(lab: WithSeats, id: SeatId): SeatState | null {
  return indexOf(lab).byId.get(id) ?? null;
}

/** The occupied cities and their seats, both in order of joining. */
export function seatsByCity(lab: WithSeats): ReadonlyMap<SiteId, readonly SeatState[]> {
  return indexOf(lab).byCity;
}

export function seatsInCity(lab: WithSeats, city: SiteId): readonly SeatState[] {
  return seatsByCity(lab).get(city) ?? [];
}

export function countStudents(seats: readonly SeatState[]): number {
  return seats.filter(({ isBot }) => !isBot).length;
}

type SeatIndex = { readonly byId: Map<SeatId, SeatState>; readonly byCity: Map<SiteId, SeatState[]> };

/** Every message looks up its seat. The list is immutable and rarely replaced, so its index is memoised. */
const indexes = new WeakMap<readonly SeatState[], SeatIndex>();

function indexOf({ seats }: WithSeats): SeatIndex {
  const known = indexes.get(seats);
  if (known !== undefined) return known;
  const index: SeatIndex = { byId: new Map(), byCity: new Map() };
  for (const seat of seats) {
    index.byId.set(seat.seatId, seat);
    const inCity = index.byCity.get(seat.site);
    if (inCity === undefined) index.byCity.set(seat.site, [seat]);
    else inCity.push(seat);
  }
  indexes.set(seats, index);
  return index;
}
