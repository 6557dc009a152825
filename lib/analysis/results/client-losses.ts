/** Attributes the judge's lost writes to the clients that made them, and gives each its reason. */

import { createRecent } from "../../kernel/recent";
import type { SiteId } from "../../protocol/ids";
import type { CityLoss } from "../../protocol/lab/seat";
import type { TraceTotals } from "../../protocol/trace";
import { lostDiskOf } from "../history/cluster/faults";
import type { ClusterHistory } from "../history/cluster/history";
import type { OpFilter } from "../history/uncounted-requests";
import { type Judge, maxTrackedWrites } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import type { WinnerOver } from "../history/writes/winners";
import { createWriteCounts, isScripted, seatOfWrite } from "./by-city";
import type { AckedWrite } from "./by-side";
import { lossesOf } from "./losses";
import { lossesToKeep } from "./receipts";

type Sources = {
  readonly history: ClusterHistory;
  readonly judge: Judge;
  readonly saved: ReadonlyMap<string, AckedWrite>;
  readonly isUncounted: OpFilter;
  readonly merging: () => { readonly rule: string; readonly isByUpdates: boolean };
};

export function createClientLosses({ history, judge, saved, isUncounted, merging }: Sources) {
  /** Each session's city, for writes that `saved` has evicted before the judge. */
  const homes = createRecent<string, SiteId>(maxTrackedWrites);
  const lostWithCity = () => judge.lost().flatMap(({ op }) => withCity(op));
  const allClients = createWriteCounts(lostWithCity, (_, city) => city);
  const students = createWriteCounts(lostWithCity, seatOfWrite);
  const scripted = createWriteCounts(lostWithCity, (op, city) => (isScripted(op, city) ? city : null));
  const knownAt = createRecent<string, number>(maxTrackedWrites);
  /** Losses that the judge may not know: restored from a checkpoint, or evicted. */
  let olderLosses: readonly CityLoss[] = [];
  let lastExplained: readonly CityLoss[] = [];

  function withCity(op: string) {
    const by = saved.get(op)?.by ?? homes.get(op.slice(0, op.lastIndexOf(":")));
    return by === undefined || isUncounted(op) ? [] : [[op, by] as const];
  }

  function explain(writes: ReadonlyMap<string, AckedWrite>, nowMs: number, winnerOver: WinnerOver) {
    const lost = judge.lost();
    for (const { op } of lost) if (knownAt.get(op) === undefined) knownAt.set(op, nowMs);
    return lossesOf({
      ...merging(),
      lost,
      saved: writes,
      diskLostMs: new Map(history.conditions().map(({ fault, atMs }) => [lostDiskOf(fault), atMs])),
      recoveries: history.recoveries(),
      winnerOver,
      knownAtMs: (op) => knownAt.get(op) ?? nowMs,
    });
  }

  return {
    allClients,
    students,
    scripted,
    onSaved(op: string, session: string, city: SiteId): void {
      homes.set(session, city);
      for (const counts of [allClients, students]) counts.saved(op, city);
    },
    /**
     * The judge tracks only recent writes, and a full hall outgrows that within one act. It is about to forget the
     * lost writes `forgotten`, so their counts and reasons are kept here. `regained` are earlier ones that came back.
     */
    settle(forgotten: readonly string[], regained: readonly string[]): void {
      for (const counts of [allClients, students, scripted]) {
        for (const [op, city] of forgotten.flatMap(withCity)) counts.settleLoss(op, city, 1);
        for (const [op, city] of regained.flatMap(withCity)) counts.settleLoss(op, city, -1);
      }
      const older = new Set([...forgotten, ...olderLosses.map(({ op }) => op)]);
      olderLosses = lossesToKeep(lastExplained.filter(({ op }) => older.has(op)));
    },
    restore(counted: TraceTotals): void {
      const { losses } = counted;
      allClients.restore(counted);
      students.restore(counted.students);
      olderLosses = losses;
      lastExplained = losses;
      for (const { op, lostAtMs } of losses) if (knownAt.get(op) === undefined) knownAt.set(op, lostAtMs);
    },
    /** Lost acknowledged writes, each with its reason. */
    located(nowMs: number, winnerOver: WinnerOver): readonly CityLoss[] {
      const found = explain(saved, nowMs, winnerOver);
      const known = new Set<string>(found.map(({ op }) => op));
      const isStillLost = (op: string) => isLoss(judge.writeOutcomeOf(op) ?? "erased");
      lastExplained = [...olderLosses.filter(({ op }) => !known.has(op) && isStillLost(op)), ...found];
      return lastExplained;
    },
    /** Those that `located` omits because their client has no city. Each is placed at the site that served it. */
    unlocated(nowMs: number, winnerOver: WinnerOver): readonly CityLoss[] {
      const siteOf = ({ servedBy }: AckedWrite) => history.sites.find((id) => id === servedBy) ?? null;
      const placed = [...saved]
        .filter(([, { by }]) => by === null)
        .map(([op, write]) => [op, { ...write, by: siteOf(write) }] as const);
      return explain(new Map(placed), nowMs, winnerOver);
    },
  };
}
