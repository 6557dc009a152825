/** Which writes of a single log its primary still has, and which promotion dropped the others (H20). */

import type { EventOf } from "../../../cluster/trace/outcomes";
import type { Position } from "../../../protocol/position";
import type { Promotion } from "../cluster/primaries";
import type { Write } from "./write";

/** A site's time as the primary of one epoch. Its log ended at `end` when it last took the role. */
type Tenure = Promotion & { end: Position };

type Sources = {
  /** Those of one generation. */
  readonly writes: () => readonly Write[];
  /** The sites that are out of contact. */
  readonly away: ReadonlySet<string>;
  readonly isVrrp: () => boolean;
  readonly onChange: () => void;
};

const maxTenures = 4_000;

/** Under VRRP a primary can outbid a rival in the instant in which that one takes the role. */
const byStart = (a: Promotion, b: Promotion) => a.atMs - b.atMs || a.epoch - b.epoch;

export function createSurvivingLog({ writes, away, isVrrp, onChange }: Sources) {
  let tenures: readonly Tenure[] = [];
  /** The sites that act as primary, by their own account. */
  const acting = new Map<string, Tenure>();
  /** The log position at which each epoch started. */
  const starts = new Map<number, Position>();
  /** The last primary that had a write. */
  const keepers = new WeakMap<Write, Tenure>();
  /** Whose log counts. Without a coordinator, several sites can claim one epoch. */
  let primaries: readonly Tenure[] = [];

  const isWithPrimary = ({ holders }: Write) => primaries.some(({ site }) => holders.has(site));

  /** True if a log ending at `end` contains the position. Each earlier epoch is truncated where the next began. */
  function isWithin(place: Position, end: Position): boolean {
    if (place.lsn > end.lsn) return false;
    const before = place.epoch < end.epoch ? starts.get(end.epoch) : undefined;
    return before ? isWithin(place, before) : place.epoch <= end.epoch;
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

  /** `keeper` is a primary that is now known to have had the write. */
  function findDropper(write: Write, keeper: Tenure | undefined): void {
    if (keeper !== undefined && byStart(keeper, keepers.get(write) ?? keeper) >= 0)
      keepers.set(write, keeper);
    const last = keepers.get(write);
    write.droppedBy = tenures.find((each) => (last ? byStart(each, last) > 0 : each.epoch > write.epoch));
  }

  /** A new primary executes the requests that it was holding before it traces its role, so its log ends after them. */
  function inheritedBy(site: string, epoch: number): Position | undefined {
    const held = writes().flatMap(({ place, holders }) => (place && holders.has(site) ? place : []));
    const own = held.filter((place) => place.epoch === epoch);
    if (own.length === 0) return undefined;
    const lsn = Math.min(...own.map((place) => place.lsn)) - 1;
    return held.findLast((place) => place.lsn === lsn && place.epoch < epoch) ?? { epoch: epoch - 1, lsn };
  }

  function onPromotion({ site, epoch, atMs, election }: EventOf<"role">, end: Position): void {
    const known = tenures.find((each) => each.site === site && each.epoch === epoch);
    const tenure = Object.assign(known ?? { site, epoch, atMs }, { end });
    if (known === undefined) tenures = [...tenures, tenure].sort(byStart).slice(-maxTenures);
    const start = end.epoch < epoch ? end : (starts.get(epoch) ?? inheritedBy(site, epoch));
    // A Raft log has untraced entries and can skip a term, so its writes do not tell where the previous term ended.
    if (election === undefined && start !== undefined && start.lsn >= (starts.get(epoch)?.lsn ?? 0))
      starts.set(epoch, start);
    acting.set(site, tenure);
    for (const write of writes()) {
      // Its own log ends before this write: a crash took it before it was durable.
      if (write.place !== null && !isWithin(write.place, end)) write.holders.delete(site);
      findDropper(write, write.holders.has(site) ? tenure : undefined);
    }
    onChange();
  }

  /** The latest epoch counts. Under VRRP none fences another, so an older one counts again once its rival is gone. */
  function choosePrimaries(promoted?: Tenure): void {
    const claims = isVrrp() ? [...acting.values()].filter(({ site }) => !away.has(site)) : tenures;
    const latest = Math.max(...claims.map(({ epoch }) => epoch));
    const next = claims.filter(({ epoch }) => epoch === latest);
    const isSame = next.length === primaries.length && next.every((each) => primaries.includes(each));
    if (next.length === 0 || (isSame && promoted?.epoch !== latest)) return;
    primaries = next;
    for (const write of writes()) {
      write.absent = lacks(write);
      write.discarded &&= !isWithPrimary(write);
    }
    onChange();
  }

  return {
    isWithPrimary,
    primaries: () => primaries,
    onRole(event: EventOf<"role">): void {
      acting.delete(event.site);
      if (event.end !== undefined) onPromotion(event, event.end);
      choosePrimaries(acting.get(event.site));
    },
    /** A site has left or returned, or its process has ended. */
    onPresence(site: string, hasEnded: boolean): void {
      if (hasEnded) acting.delete(site);
      choosePrimaries();
    },
    /** A deposed primary may go on writing, as in a split brain. Under VRRP, one that gives way receives the write. */
    onArrival(write: Write, site: string): void {
      const keeper = tenures.findLast((each) => each.site === site && each.epoch >= write.epoch);
      findDropper(write, keeper);
      write.absent ||= primaries.some(({ epoch }) => epoch > write.epoch) && lacks(write);
    },
  };
}
