import type { SessionId, SiteId } from "./ids";

/** A seat's place in the class. `number` counts from 1 within the city, and is 1 if absent. */
type NumberedSeat = { readonly site: SiteId; readonly number?: number | undefined };

/** Identifies a seat in sessions and in the data that it writes: `lima` for the city's first seat, then `lima.2`. */
export function seatNameOf({ site, number = 1 }: NumberedSeat): string {
  return number === 1 ? site : `${site}.${number}`;
}

export function cityOfSeat(seatName: string): string {
  return seatName.split(".")[0] ?? seatName;
}

/** Each incarnation has its own session, so a reloaded tab never repeats an operation id. */
export function sessionOf(seat: NumberedSeat, incarnation: number): SessionId {
  return `${seatNameOf(seat)}.${incarnation}` as SessionId;
}

/** The name of the seat that owns a session or an operation id. Null for background traffic. */
export function authorOf(id: string): string | null {
  const end = id.lastIndexOf(".");
  return end === -1 ? null : id.slice(0, end);
}

/** True for a session or an operation id of the background traffic. An act's scripted writes are not background. */
export function isBackground(id: string): boolean {
  return id.startsWith("edge-");
}
