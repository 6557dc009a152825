/** Which writes of one generation of a single log the primary still has, and which promotion dropped the others. */

import type { EventOf } from "../../../cluster/trace/outcomes";
import type { Position } from "../../../protocol/position";
import type { Promotion } from "../cluster/primaries";
import type { Write } from "./write";

/** A site's time as the primary of one epoch. Its log ended at `end` when it last took the role. */
type Tenure = Promotion & { end: Position };

/** `writes` are those of this generation. Sites that are `away` cannot be reached, and may have stopped. */
export function createSurvivingLog(
  writes: () => readonly Write[],
  away: ReadonlySet<string>,
  onChange: () => void,
) {
  /** In order of time. */
  const tenures: Tenure[] = [];
  /** The log position at which each epoch started. */
  const starts = new Map<number, Position>();
  /** The sites that act as primary, by their own account. */
  const acting = new Map<string, Tenure>();
  /** The last tenure that had a write. */
  const keptBy = new WeakMap<Write, Tenure>();
  /** Whose log counts. Without a coordinator, several sites can claim one epoch. */
  let primaries: readonly Tenure[] = [];

  const isWithPrimary = ({ holders }: Write) => primaries.some(({ site }) => holders.has(site));

  /** True if a log ending at `end` contains the position. Each earlier epoch is truncated where the next began. */
  function isWithin(place: Position, end: Position): boolean {
    let last = end;
    while (place.epoch < last.epoch) {
      const before = starts.get(last.epoch);
      if (before === undefined) break;
      last = before;
    }
    return place.epoch <= last.epoch && place.lsn <= last.lsn;
  }

  /** A primary may have a write that it has not traced: one from a full sync, or its own while its trace is late. */
  function lacks(write: Write): boolean {
    const { place, author, absent } = write;
    const has = ({ epoch, end }: Tenure) =>
      write.epoch < epoch
        ? place !== null && !absent && isWithin(place, end)
        : write.epoch === epoch && !author;
    return !isWithPrimary(write) && !primaries.some(has);
  }

  function review(): void {
    for (const write of writes()) {
      write.absent = lacks(write);
      write.discarded &&= !isWithPrimary(write);
    }
    onChange();
  }

  function onPromotion({ site, epoch, atMs }: EventOf<"role">, end: Position): void {
    const known = tenures.find((each) => each.site === site && each.epoch === epoch);
    const tenure = Object.assign(known ?? { site, epoch, atMs }, { end });
    if (known === undefined)
      tenures.splice(tenures.findLastIndex((each) => each.atMs <= atMs) + 1, 0, tenure);
    if (end.epoch < epoch && end.lsn >= (starts.get(epoch)?.lsn ?? 0)) starts.set(epoch, end);
    acting.set(site, tenure);
    for (const write of writes()) {
      // Its own log ends before this write: a crash took it before it was durable.
      if (write.place !== null && !isWithin(write.place, end)) write.holders.delete(site);
      if (write.holders.has(site)) keep(write, tenure);
    }
    onChange();
  }

  function keep(write: Write, tenure: Tenure | undefined): void {
    if (tenure !== undefined && tenure.atMs >= (keptBy.get(write)?.atMs ?? 0)) keptBy.set(write, tenure);
  }

  /**
   * The latest epoch rules. Under VRRP no epoch fences another, so an older primary that has never stepped down rules
   * again once its rival is gone.
   */
  function choosePrimaries(isVrrp: boolean, promoted?: Tenure): void {
    const claims = isVrrp ? [...acting.values()].filter(({ site }) => !away.has(site)) : tenures;
    const latest = Math.max(...claims.map(({ epoch }) => epoch));
    const next = claims.filter(({ epoch }) => epoch === latest);
    const isSame = next.length === primaries.length && next.every((each) => primaries.includes(each));
    if (next.length === 0 || (isSame && promoted?.epoch !== latest)) return;
    primaries = next;
    review();
  }

  return {
    isWithPrimary,
    epoch: () => primaries[0]?.epoch ?? 0,
    isPrimaryOf: (site: string, of: number) =>
      primaries.some((each) => each.site === site && each.epoch >= of),
    onRole(event: EventOf<"role">, isVrrp: boolean): void {
      acting.delete(event.site);
      if (event.end !== undefined) onPromotion(event, event.end);
      choosePrimaries(isVrrp, acting.get(event.site));
    },
    /** A site has left or returned, or its process has ended. */
    onPresence(site: string, hasEnded: boolean, isVrrp: boolean): void {
      if (hasEnded) acting.delete(site);
      choosePrimaries(isVrrp);
    },
    /** Returns true for a write of a deposed primary that its successor lacks, as in a split brain. */
    onArrival(write: Write, site: string): boolean {
      keep(write, acting.get(site));
      return primaries.some(({ epoch }) => epoch > write.epoch) && lacks(write);
    },
    /** The promotion after the last primary that had the write. */
    droppedBy(write: Write): Promotion | undefined {
      const last = keptBy.get(write);
      return tenures.find(({ atMs, epoch }) => (last === undefined ? epoch > write.epoch : atMs > last.atMs));
    },
  };
}
