import { type NodeId, outsiders } from "../../lib/protocol/ids";
import { type EntityRandom, shuffled } from "./tables";

/** One blocked direction of a link. */
export type BlockedDirection = { readonly from: NodeId; readonly to: NodeId };

/** The shapes of a partition (Jepsen's nemeses, TigerBeetle's modes). */
export const shapeNames = [
  "halves",
  "random-halves",
  "isolate",
  "one-way",
  "bridge",
  "majorities-ring",
] as const;
export type ShapeName = (typeof shapeNames)[number];

/** Starting draw index for each random decision. */
const draws = { outsiders: 20, shuffle: 30, side: 60 } as const;

/**
 * The link directions that a partition of this shape blocks. The coordinator and the edge each either stay connected
 * to both sides or join one.
 */
export function blockedDirections(
  shape: ShapeName,
  sites: readonly NodeId[],
  random: EntityRandom,
): readonly BlockedDirection[] {
  const grouped = outsiders.filter((_, i) => random.isLikely(50, draws.outsiders + i));
  const mixed = shuffled(sites, random, draws.shuffle);
  const half = Math.max(1, mixed.length >> 1);
  switch (shape) {
    case "halves":
      return blockBetween(withOutsiders([mixed.slice(0, half), mixed.slice(half)], grouped, random), true);
    case "random-halves":
      return blockBetween(withOutsiders(sides(sites, random), grouped, random), true);
    case "isolate":
      return blockBetween([mixed.slice(0, 1), [...mixed.slice(1), ...outsiders]], true);
    case "one-way":
      return blockBetween(withOutsiders(sides(sites, random), grouped, random), false);
    case "bridge":
      // The first of the shuffled sites sees both halves.
      return blockBetween([mixed.slice(1, 1 + half), mixed.slice(1 + half)], true);
    case "majorities-ring":
      return ring(mixed);
  }
}

function sides(sites: readonly NodeId[], random: EntityRandom): [NodeId[], NodeId[]] {
  const isLeft = sites.map((_, i) => random.isLikely(50, draws.side + i));
  return [sites.filter((_, i) => isLeft[i]), sites.filter((_, i) => !isLeft[i])];
}

function withOutsiders(
  [left, right]: readonly [readonly NodeId[], readonly NodeId[]],
  grouped: readonly NodeId[],
  random: EntityRandom,
): [NodeId[], NodeId[]] {
  const isLeft = (_: NodeId, i: number) => random.isLikely(50, draws.outsiders + 4 + i);
  const isRight = (node: NodeId, i: number) => !isLeft(node, i);
  return [
    [...left, ...grouped.filter(isLeft)],
    [...right, ...grouped.filter(isRight)],
  ];
}

function blockBetween(
  [left, right]: readonly [readonly NodeId[], readonly NodeId[]],
  both: boolean,
): BlockedDirection[] {
  return left.flatMap((a) =>
    right.flatMap((b) => [{ from: a, to: b }, ...(both ? [{ from: b, to: a }] : [])]),
  );
}

/** Every site sees a majority, and no two see the same one: neighbours on a ring, as far as a majority reaches. */
function ring(sites: readonly NodeId[]): BlockedDirection[] {
  const reach = Math.max(1, sites.length >> 2);
  return sites.flatMap((from, i) =>
    sites.flatMap((to, j) => {
      const distance = Math.min(Math.abs(i - j), sites.length - Math.abs(i - j));
      return distance > reach ? [{ from, to }] : [];
    }),
  );
}
