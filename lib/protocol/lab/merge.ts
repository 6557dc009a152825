/** The one record of a merge. Every figure and picture of the votes cast apart is read from it. */

import * as z from "zod/mini";
import { totalsSchema } from "./holding";

const count = z.int().check(z.gte(0));

export const mergeSideSchema = z.object({
  name: z.string().check(z.maxLength(300)),
  cast: count,
  /** Under last-write-wins. */
  kept: count,
  crdt: count,
  /** The lost votes that its own total left out, because a concurrent vote had overwritten them. */
  overwritten: z.optional(count),
  /** The surviving total is the one that it wrote. */
  hasWon: z.optional(z.literal(true)),
  /** The last total that it wrote under last-write-wins. Only the sides that `groupSides` names have one. */
  total: z.optional(
    z.object({
      sites: z.array(z.string()),
      /** The votes in it besides those that this side saved apart. */
      before: count,
      /** On the pod's clock. */
      stampMs: z.number(),
      /** How far its author's clock was ahead, if noticeably. */
      skewMs: z.optional(z.number()),
    }),
  ),
});
export type MergeSide = z.infer<typeof mergeSideSchema>;

export const mergeSchema = z.object({
  key: z.optional(z.string()),
  /** Last-write-wins compares update counts before timestamps. */
  isByUpdates: z.optional(z.boolean()),
  /** A quorum site runs only its own rule, and keeps no total for its side. */
  isQuorum: z.optional(z.literal(true)),
  /** The sums of `bySide`. */
  cast: count,
  lww: count,
  crdt: count,
  siblings: z.array(count),
  bySide: z.array(mergeSideSchema),
  /** The other votes in each rule's total. Absent if the counter holds unconfirmed votes, or more than the lab knows. An experiment stops counting once it is final. */
  before: z.optional(totalsSchema),
  after: z.optional(totalsSchema),
});
export type Merge = z.infer<typeof mergeSchema>;

/** A side, or several, as a picture shows it. `index` is its place in the record, which gives it its colour. */
export const drawnSideSchema = z.extend(mergeSideSchema, { index: count });
export type DrawnSide = z.infer<typeof drawnSideSchema>;

const maxDrawnSides = 4;

/** The sides that voted. Of many, the first two and the winner are named, and the others are added up. */
export function groupSides(bySide: readonly MergeSide[]): DrawnSide[] {
  const sides = bySide.map((side, index) => ({ ...side, index })).filter(({ cast }) => cast > 0);
  if (sides.length <= maxDrawnSides) return sides;
  const named = sides.filter(({ hasWon }, i) => i < 2 || hasWon);
  const others = sides.filter((side) => !named.includes(side));
  const sumOf = (of: (side: MergeSide) => number) => others.reduce((sum, side) => sum + of(side), 0);
  const group = {
    name: `${others.length} others`,
    index: bySide.length,
    cast: sumOf(({ cast }) => cast),
    kept: sumOf(({ kept }) => kept),
    crdt: sumOf(({ crdt }) => crdt),
    overwritten: sumOf(({ overwritten = 0 }) => overwritten),
  };
  return [...named, group];
}

/** What a side's counter showed under last-write-wins, just before the merge. */
export const totalOfSide = ({ total, cast, overwritten = 0 }: MergeSide) =>
  total && total.before + cast - overwritten;
