import { covers, mergeVectors } from "../../clock/vector";
import type { SiteId } from "../../protocol/ids";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Vector } from "../../protocol/vector";
import { type Cut, sideOf } from "../outages/cuts";
import type { JudgedLoss } from "../writes/judge";
import type { Write } from "../writes/write";
import { lastWhileOf } from "./service";

/** A write that its client was told is saved. */
export type Saved = {
  /** The city whose student or customer made it; null where its session does not tell. */
  readonly by: SiteId | null;
  readonly servedBy: string;
  readonly isVote: boolean;
  readonly atMs: number;
  readonly tookMs: number;
};

/**
 * Elements that somebody removed, unless somebody who knew of that added them again before the heal. Whether the merged
 * value has them is the merge rule's decision, so none of them counts as lost. What was known decides, not the order
 * of the trace: live, the cities tell of their writes up to a second apart.
 */
export function takenOutOf(
  cut: Cut | null,
  saved: ReadonlyMap<string, Saved>,
  write: (op: string) => Write | undefined,
): readonly string[] {
  if (cut === null) return [];
  const made = (f: string, untilMs = Number.POSITIVE_INFINITY) =>
    [...saved].flatMap(([op, { atMs }]) => {
      const one = write(op);
      return one?.f === f && atMs <= untilMs ? { thing: String(one.arg), shadow: one.shadow } : [];
    });
  const removals = made("remove");
  if (removals.length === 0) return [];
  const knownToAdders = new Map<string, Vector>();
  for (const { thing, shadow } of made("add", cut.healedMs ?? undefined))
    knownToAdders.set(thing, mergeVectors(knownToAdders.get(thing) ?? {}, shadow));
  const standing = removals.filter(({ thing, shadow }) => !covers(knownToAdders.get(thing) ?? {}, shadow));
  return [...new Set(standing.map(({ thing }) => thing))];
}

/** What the votes of a cut network came to; `gone` are the saved writes that are lost. */
type Votes = {
  readonly saved: ReadonlyMap<string, Saved>;
  readonly gone: ReadonlySet<string>;
  /** Those of them that never left an unreachable site. No merge rule could have kept these. */
  readonly stranded: ReadonlySet<string>;
  /** The rule that decided between them. */
  readonly rule: string;
  readonly keptUnderLww: () => ReadonlySet<string>;
};

/**
 * The same votes under three rules, where several sides of a cut counted some: what the cluster's own rule kept was
 * counted, the others are replayed. A CRDT adds all of them up, and siblings leave each side's total standing.
 */
export function mergesOf(
  cut: Cut | null,
  { saved, gone, stranded, rule, keptUnderLww }: Votes,
): ActResult["merges"] {
  if (cut === null) return null;
  const { sinceMs, healedMs, sides } = cut;
  const isIn = ({ isVote, atMs }: Saved) =>
    isVote && atMs >= sinceMs && (healedMs === null || atMs <= healedMs);
  const cast = [...saved].filter(([, write]) => isIn(write));
  const bySide = sides.map(({ name, sites }) => {
    const own = cast.filter(([, { servedBy }]) => sites.some((site) => site === servedBy));
    return { name, own: own.map(([op]) => op) };
  });
  if (bySide.filter(({ own }) => own.length > 0).length < 2) return null;
  const kept = rule.startsWith("lww") && healedMs !== null ? null : keptUnderLww();
  const keptOf = (ops: readonly string[]) =>
    ops.filter((op) => (kept === null ? !gone.has(op) : kept.has(op) && !stranded.has(op))).length;
  const all = cast.map(([op]) => op);
  return {
    cast: all.length,
    lww: keptOf(all),
    crdt: all.filter((op) => !(rule === "crdt" ? gone : stranded).has(op)).length,
    siblings: bySide.map(({ own }) => own.length).filter((count) => count > 0),
    bySide: bySide.map(({ name, own }) => ({ name, cast: own.length, kept: keptOf(own) })),
  };
}

/** Which side of a cut lost most acknowledged writes: 0 is none, 1 the one that wrote last, 2 another one. */
export function lostBySide(
  cut: Cut | null,
  lost: readonly JudgedLoss[],
  savedAt: (op: string) => string,
): number | null {
  if (cut === null) return null;
  const counts = cut.sides.map((side) => ({
    side,
    lost: lost.filter(({ op }) => sideOf(cut, savedAt(op)) === side).length,
  }));
  const loser = counts.reduce((a, b) => (b.lost > a.lost ? b : a));
  if (loser.lost === 0) return 0;
  const wroteLater = cut.sides.some(({ lastMs }) => (lastMs ?? 0) > (loser.side.lastMs ?? 0));
  return wroteLater ? 2 : 1;
}

/** The sides of a cut, and which of them still saved something shortly before it ended. */
export function sidesOfCut(cut: Cut | null, nowMs: number): NonNullable<ActResult["sides"]> {
  if (cut === null) return [];
  const sinceMs = lastWhileOf(cut.sinceMs, cut.healedMs ?? nowMs);
  return cut.sides.map(({ name, sites, lastMs }) => ({
    ...{ name, sites: [...sites] },
    canSave: lastMs !== null && lastMs >= sinceMs,
  }));
}
