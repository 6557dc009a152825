import { isRead } from "../../cluster/trace/outcomes";
import { authorOf, cityOfSeat } from "../../protocol/seat-name";
import type { TraceEvent } from "../../protocol/trace";

/** A student who has not tried for this long has stopped waiting. */
export const stillTryingMs = 5_000;

/** A student's last write at one site, their tries since, and their first write at another. */
type Stay = {
  readonly site: string;
  readonly savedMs: number;
  tries: number;
  triedMs: number;
  movedMs?: number;
};

export type Rerouting = ReturnType<typeof createRerouting>;

/** Follows the students' routed writes from a failed primary to its successor. */
export function createRerouting() {
  const current = new Map<string, Stay>();
  const previous = new Map<string, Stay>();
  const siteByCity = new Map<string, string>();
  const isAnyoneAt = (site: string, atMs: number) =>
    [...current].some(
      ([seat, stay]) =>
        stay.site === site &&
        cityOfSeat(seat) !== site &&
        atMs - Math.max(stay.savedMs, stay.triedMs) <= stillTryingMs,
    );
  return {
    /** The site that saved the latest write of a city's clients. */
    siteOf: (city: string) => siteByCity.get(city),
    add(event: TraceEvent): void {
      if (
        event.site !== "edge" ||
        (event.kind !== "invoke" && event.kind !== "ok" && event.kind !== "fail" && event.kind !== "unknown")
      )
        return;
      const seat = authorOf(event.session);
      if (seat === null || isRead(event.f)) return;
      const stay = current.get(seat);
      if (event.kind === "ok") {
        // Somebody whose first try succeeds has not waited.
        if (stay && stay.tries > 1 && stay.site !== event.servedBy)
          previous.set(seat, { ...stay, movedMs: event.atMs });
        siteByCity.set(cityOfSeat(seat), event.servedBy);
        current.set(seat, { site: event.servedBy, savedMs: event.atMs, tries: 0, triedMs: -Infinity });
      } else if (stay !== undefined) {
        stay.tries += 1;
        // Once everybody has moved or given up, only a request that fails can reopen the outage.
        if (event.kind !== "invoke" || isAnyoneAt(stay.site, event.atMs)) stay.triedMs = event.atMs;
      }
    },
    /** The outage until the last student is back. Null before a failover. */
    read(nowMs: number, primary: string | null) {
      // Those in the failed primary's own city may be offline with it.
      const stays = [...previous, ...current].flatMap(([seat, stay]) =>
        stay.site !== primary && stay.site !== cityOfSeat(seat) && stay.triedMs > 0 ? stay : [],
      );
      const [latest] = stays.toSorted((a, b) => b.savedMs - a.savedMs);
      if (primary === null || latest === undefined) return null;
      const ends = stays.map(({ triedMs, movedMs = Infinity }) => Math.min(movedMs, triedMs + stillTryingMs));
      const backMs = Math.max(...ends);
      return {
        outage: { lastOkMs: latest.savedMs, firstOkMs: backMs > nowMs ? null : backMs },
        ms: Math.min(backMs, nowMs) - latest.savedMs,
      };
    },
  };
}
