/** Which writes were made apart in a partition, and on which side (H24). Every count and picture of a merge asks here. */

import { mergeVectors } from "../../../cluster/clock/vector";
import type { Side } from "../../../cluster/faults/sides";
import { authorOf } from "../../../cluster/merge/write";
import { addToGroup, maxBy } from "../../../kernel/lists";
import { onlineSide } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { Vector } from "../../../protocol/vector";
import { conditionAt, stalledMs, stopOf } from "../cluster/conditions";
import { type ClusterHistory, generationIn } from "../cluster/history";
import { isNear, type Partition, type Separation } from "../cluster/partitions";
import { isInPastOf, madeAtMs, siteOf, type Write } from "./write";

export type Divergence = {
  readonly partition: Partition;
  /** In the order in which they are drawn. */
  readonly sides: readonly Side[];
  /** Undefined for a write that was not made apart. */
  readonly sideOf: (write: Write) => Side | undefined;
  /** The same by the clock alone, for a write that the judge has forgotten. */
  readonly sideAt: (site: string, atMs: number) => Side | undefined;
  /** True for a write that was made once the sides had merged, and false for one that they had in common. */
  readonly isLater: (write: Write) => boolean;
  /** Its site joined after the heal, and so was on no side, however little it had seen. */
  readonly isByLatecomer: (write: Write) => boolean;
};

/** A write with the place and time at which it was made. */
type Made = { readonly write: Write; readonly site: string; readonly atMs: number };

/** What the sites on one side of a separation had written before they heard from the others again. */
type Half = {
  /** The last write of each. */
  readonly tips: readonly Made[];
  /** Everything that those had seen or, if they are all older, that was written before the separation. */
  readonly seen: Vector;
  /** The other half had not seen some of them. */
  readonly hasNews: boolean;
  /** The merge brought some of those across. */
  readonly isAwaited: boolean;
};

type Divide = Separation & { readonly inside: Half; readonly outside: Half };

export function divergenceOf(
  partition: Partition,
  all: readonly Write[],
  history: ClusterHistory,
): Divergence {
  const { view, first } = generationIn(history, partition.healedMs ?? Infinity);
  const latecomers = new Set<string>(history.sites);
  for (const site of history.sitesAt(partition.healedMs ?? Infinity)) latecomers.delete(site);
  const isByLatecomer = (write: Write) => latecomers.has(siteOf(write));
  const made = all
    .filter((write) => write.epoch >= (first?.epoch ?? 0) && !isByLatecomer(write))
    .map((write) => ({ write, site: siteOf(write), atMs: view ? madeAtMs(write, view) : write.atMs }))
    .sort((a, b) => a.atMs - b.atMs);
  // A quorum site sees only the keys that it owns, so its vectors say nothing about the network.
  const causal = view?.mode === "quorum" ? null : made;
  const divides = partition.separations.flatMap((each) => divideOf(each, causal, partition, history) ?? []);
  const { sides, sideFor } = sidesAmong(partition, divides);
  const apart = new Map<string, Side>();
  const firstApart = new Map<string, Write>();
  const lastMs = new Map<Side, number>();
  for (const each of made.filter(({ atMs }) => isNear(partition, atMs))) {
    const side = sideFor(each.site, (divide) => (causal ? isApart(divide, each) : lasts(divide, each.atMs)));
    if (side === undefined) continue;
    apart.set(each.write.op, side);
    if (!firstApart.has(each.site)) firstApart.set(each.site, each.write);
    lastMs.set(side, each.atMs);
  }
  const firsts = [...firstApart.values()];
  const isBuiltOnAny = (write: Write) =>
    write.atMs >= (partition.surroundings?.fromMs ?? 0) && firsts.some((each) => isInPastOf(write, each));
  return {
    partition,
    sides: sides(lastMs),
    sideOf: ({ op }) => apart.get(op),
    sideAt: (site, atMs) => sideFor(site, (divide) => lasts(divide, atMs)),
    isLater: (write) =>
      isByLatecomer(write) || (causal ? isBuiltOnAny(write) : write.atMs > partition.sinceMs),
    isByLatecomer,
  };
}

const isIn = ({ sites }: Side, { site }: Pick<Made, "site">) => sites.includes(site as SiteId);

const lasts = ({ fromMs, toMs }: Separation, atMs: number) => fromMs <= atMs && atMs <= (toMs ?? Infinity);

const tipsOf = (made: readonly Made[]) => [...new Map(made.map((each) => [each.site, each])).values()];

const isSeenBy = (tips: readonly Made[], { write }: Made) => tips.some((tip) => isInPastOf(tip.write, write));

/** True if its site had received a write from across the separation that `seen` lacks. */
function hasHeard(separation: Separation, made: Made, seen: Vector): boolean {
  const isAcross = (stream: string) =>
    isIn(separation, { site: authorOf(stream) }) !== isIn(separation, made);
  return Object.entries(made.write.shadow).some(
    ([stream, seq]) => seq > (seen[stream] ?? 0) && isAcross(stream),
  );
}

/** True if the far half had not seen the write before the merge, and its own site had not heard from that half. */
function isApart(divide: Divide, made: Made): boolean {
  const [near, far] = isIn(divide, made) ? [divide.inside, divide.outside] : [divide.outside, divide.inside];
  // A half that wrote nothing has left no record of what it saw, so then only the clock can tell.
  const isInTime = lasts(divide, made.atMs) || (made.atMs < divide.fromMs ? far.hasNews : far.isAwaited);
  return (
    isInTime && !gotThrough(divide, made) && !isSeenBy(far.tips, made) && !hasHeard(divide, made, near.seen)
  );
}

/** A split takes a moment to reach the sites, and a write can cross it meanwhile. */
function gotThrough(divide: Divide, made: Made): boolean {
  if (divide.kind !== "group") return false;
  const untilMs = Math.min(divide.fromMs + stalledMs, divide.toMs ?? Infinity);
  return [...made.write.holders].some(
    ([site, atMs]) => atMs < untilMs && isIn(divide, { site }) !== isIn(divide, made),
  );
}

/** `made` is in order of time, or null if vectors cannot be used. Null for an absence in which nothing was held back. */
function divideOf(
  separation: Separation,
  made: readonly Made[] | null,
  { separations }: Partition,
  history: ClusterHistory,
): Divide | null {
  const endMs = separation.toMs ?? Number.MAX_VALUE;
  let before = made?.filter(({ atMs }) => atMs <= endMs) ?? [];
  let { fromMs } = separation;
  if (made !== null && separation.kind === "absence" && separation.sites.length === 1) {
    const first = firstHeldBack(separation, before);
    if (first === undefined) return null;
    fromMs = first.atMs;
    before = before.filter((each) =>
      isIn(separation, each)
        ? !hasHeard(separation, each, first.write.shadow)
        : !isInPastOf(each.write, first.write),
    );
  }
  const tips = tipsOf(before);
  const isRecent = ({ atMs }: Made) => atMs >= fromMs;
  // Writes that merely crossed before the separation began are no part of it.
  const hasWrites = tips.some(isRecent);
  const atEnd = conditionAt(history.conditions(), endMs);
  const isAway = (tip: Made, atMs: number) =>
    separations.some(
      (each) => each.kind !== "group" && each !== separation && lasts(each, atMs) && isIn(each, tip),
    );
  const isPresent = (tip: Made) =>
    (separation.kind !== "group" && isIn(separation, tip)) ||
    (stopOf(atEnd, tip.site) === null && !isAway(tip, endMs));

  function halfOf(isInside: boolean): Half {
    const isOwn = (site: string) => isIn(separation, { site }) === isInside;
    const own = tips.filter(({ site }) => isOwn(site));
    const others = tips.filter(({ site }) => !isOwn(site));
    const news = hasWrites ? own.filter((tip) => !isSeenBy(others, tip)) : [];
    const known = own.some(isRecent) ? own : [...own, ...tipsOf(before.filter((each) => !isRecent(each)))];
    const hasCrossed = ({ write }: Made) => write.holders.keys().some((site) => !isOwn(site));
    return {
      tips: own,
      seen: known.map(({ write }) => write.shadow).reduce(mergeVectors, {}),
      // A site that was already away at a split says nothing about what its group had seen.
      hasNews: news.some((tip) => separation.kind !== "group" || !isAway(tip, fromMs)),
      isAwaited: news.some((tip) => isPresent(tip) && hasCrossed(tip)),
    };
  }
  return { ...separation, fromMs, inside: halfOf(true), outside: halfOf(false) };
}

/**
 * The lab dates an absence only roughly, so writes at either end may have got through. The one that stayed on the phone
 * longest is the first that did not, if it stayed until the phone's return.
 */
function firstHeldBack(absence: Separation, made: readonly Made[]): Made | undefined {
  const { fromMs, toMs } = absence;
  const during = made.filter(({ atMs }) => atMs >= fromMs);
  const waitOf = ({ write, atMs }: Made) => write.leftMs - atMs;
  const first = maxBy(
    during.filter((each) => isIn(absence, each)),
    waitOf,
  );
  if (first === undefined || first.write.leftMs - fromMs < (toMs ?? Infinity) - first.write.leftMs)
    return undefined;
  const missedAny = during.some((each) => each.atMs < first.atMs && !isSeenBy([first], each));
  return missedAny || waitOf(first) > stalledMs ? first : undefined;
}

/**
 * A write belongs to the absent site that made it, or else to its group. One that only absent sites missed belongs to
 * those that were online. Sides that consist of the same sites are one side.
 */
function sidesAmong(partition: Partition, divides: readonly Divide[]) {
  const groups = divides.filter(({ kind }) => kind === "group");
  const absences = divides.filter(({ kind }) => kind !== "group");
  const away = new Set(absences.flatMap(({ sites }) => sites));
  const bySites = new Map<string, Side>();
  function sideOf({ name, sites }: Side): Side {
    const stayed = sites.filter((site) => !away.has(site));
    const side = { name, sites: stayed.length > 0 ? stayed : sites };
    const key = side.sites.toSorted().join();
    if (!bySites.has(key)) bySites.set(key, side);
    return bySites.get(key) ?? side;
  }
  const ofGroups = groups.map(sideOf);
  const stayed = partition.sides.flatMap(({ sites }) => sites).filter((site) => !away.has(site));
  // Of several absent sites, one that returns early votes with those that stayed, so no city can lend them its name.
  const only =
    stayed.length === 1 &&
    away.size === 1 &&
    partition.sides.find(({ sites }) => sites.join() === stayed.join());
  const online = sideOf(only || { name: onlineSide, sites: stayed });
  const placeOf = ({ sites: [site] }: Side) =>
    partition.sides.findIndex((side) => site && isIn(side, { site }));
  const ofAbsences = absences.toSorted((a, b) => placeOf(a) - placeOf(b)).map(sideOf);
  return {
    /** Of many absent sites, those that wrote last come first, because only they are named. */
    sides(lastMs: ReadonlyMap<Side, number>): readonly Side[] {
      const byRecency = (a: Side, b: Side) => (lastMs.get(b) ?? 0) - (lastMs.get(a) ?? 0);
      const absent = ofAbsences.length > 3 ? ofAbsences.toSorted(byRecency) : ofAbsences;
      const injected = groups.length > 0 ? divides.filter(({ kind }) => kind !== "absence").map(sideOf) : [];
      const hasOnline = lastMs.has(online) || (groups.length === 0 && stayed.length > 0);
      return [...new Set([...injected, ...(hasOnline ? [online] : []), ...absent])];
    },
    sideFor(site: string, isAcross: (divide: Divide) => boolean): Side | undefined {
      const absence = absences.find((each) => isIn(each, { site }) && isAcross(each));
      if (absence) return sideOf(absence);
      const group = ofGroups[groups.findIndex((each) => isIn(each, { site }))];
      if (group && groups.some(isAcross)) return group;
      return divides.some(isAcross) ? online : undefined;
    },
  };
}

/** The sides that made any of these writes apart, each with its own. */
export function groupBySide(apart: Divergence | null, writes: Iterable<Write>): ReadonlyMap<Side, Write[]> {
  const bySide = new Map<Side, Write[]>();
  for (const write of writes) {
    const side = apart?.sideOf(write);
    if (side !== undefined) addToGroup(bySide, side, write);
  }
  return bySide;
}

/** True if two sides made writes apart, and one of those has reached the other side. */
export function haveMet(bySide: ReadonlyMap<Side, readonly Write[]>): boolean {
  return [...bySide].some(([side, own]) => {
    const others = [...bySide.keys()]
      .flatMap(({ sites }) => sites)
      .filter((site) => !side.sites.includes(site));
    return own.some(({ holders }) => others.some((site) => holders.has(site)));
  });
}
