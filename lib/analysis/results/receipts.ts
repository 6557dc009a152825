import type { SiteId } from "../../protocol/ids";
import {
  type CityLoss,
  isLostToClock,
  type LossCause,
  type LostWrite,
  maxReportedLosses,
} from "../../protocol/lab/seat";
import { type CityCounts, type SeatCounts, seatOfWrite } from "./by-city";

/** `count` is exact. `losses` explains them, oldest first, but may lack those that the trace no longer holds. */
export type Receipts = { readonly count: number; readonly losses: readonly LostWrite[] };

/** A pod's lost writes, grouped by who is told about them. */
export type PodReceipts = {
  /** A student's own writes, by seat name. */
  readonly bySeat: ReadonlyMap<string, Receipts>;
  /** Every write from a city, including scripted writes and background traffic. */
  readonly byCity: ReadonlyMap<string, Receipts>;
};

export const noReceipts: Receipts = { count: 0, losses: [] };

/** Takes time in proportion to losses plus seats. */
export function receiptsOf(losses: readonly CityLoss[], bySeat: SeatCounts, byCity: CityCounts): PodReceipts {
  function group(counts: SeatCounts, groupOf: (op: string, city: SiteId) => string | null) {
    const groups = new Map<string, { readonly count: number; readonly losses: LostWrite[] }>(
      Object.entries(counts).map(([name, count]) => [name, { count, losses: [] }]),
    );
    for (const { city, ...loss } of losses) groups.get(groupOf(loss.op, city) ?? "")?.losses.push(loss);
    return groups;
  }
  return {
    bySeat: group(bySeat, seatOfWrite),
    byCity: group(byCity, (_, city) => city),
  };
}

/** Counts losses, given oldest first, by cause. The largest comes first. */
export function causesOf(losses: readonly LostWrite[]): LossCause[] {
  const causes = new Map<string, LossCause>();
  for (const loss of losses) {
    const key = `${loss.why.kind} ${incidentOf(loss)}`;
    causes.set(key, { count: (causes.get(key)?.count ?? 0) + 1, savedBy: loss.savedBy, why: loss.why });
  }
  return [...causes.values()].sort((a, b) => b.count - a.count);
}

/** Tells apart causes of the same kind. Chance conflicts are one cause, whoever won each. */
function incidentOf({ why }: LostWrite): string {
  switch (why.kind) {
    case "not-copied":
      return `${why.leader} ${why.by} ${why.epoch}`;
    case "overwritten":
      return isLostToClock(why) ? why.by : "";
    case "other-side":
      return why.side;
    case "disk-lost":
      return why.site;
    case "recovery":
      return `${why.recovery.kind} ${why.recovery.site}`;
    case "rule":
    case "stranded":
      return "";
  }
}

/** The losses that outlive their trace: each city's most recent, and at least one for every seat. */
export function lossesToKeep(losses: readonly CityLoss[]): CityLoss[] {
  const counts = new Map<SiteId, number>();
  const seats = new Set<string>();
  return [...losses]
    .reverse()
    .filter(({ op, city }) => {
      const count = (counts.get(city) ?? 0) + 1;
      counts.set(city, count);
      const seat = seatOfWrite(op, city);
      const isLatestOfSeat = seat !== null && !seats.has(seat);
      if (isLatestOfSeat) seats.add(seat);
      return isLatestOfSeat || count <= maxReportedLosses;
    })
    .reverse();
}
