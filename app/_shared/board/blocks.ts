/** Turns the parts of a site's writes into the labelled blocks of its bar. */

import { addToGroup } from "@/lib/kernel/lists";
import { usesConsensus } from "@/lib/protocol/deciders";
import { countIn, type Part } from "@/lib/protocol/lab/since";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Block } from "./bar";

export function blocksOf(
  parts: readonly Part[],
  sides: readonly string[],
  { view, situation, sites }: PodSnapshot,
): readonly Block[] {
  const term = usesConsensus(view.cluster) ? "committed" : "confirmed";
  const cities = sites.map(({ city }) => city);
  // Under consensus a write in the total is committed, whether or not its client heard so.
  const shown = parts.map(
    (part): Part =>
      term === "committed" && part.state === "unconfirmed" ? { ...part, state: "kept" } : part,
  );
  return fold(shown, sides, cities).map(({ state, count, side, origin }): Block => {
    const figure = `+${count}`;
    const block = { count, figure, origin };
    switch (state) {
      case "kept":
        return { ...block, fate: state, side, ...(term === "committed" && { label: term }) };
      case "only-here":
        // Both primaries of a split brain still serve their writes, and no result counts them as lost yet.
        return {
          ...block,
          fate: "lost",
          label: situation.is === "split-brain" ? "only here" : "lost (only here)",
        };
      case "lost":
        return { ...block, fate: state, figure: `${count} lost` };
      case "unconfirmed":
        // Solid, because it is in the site's total.
        return { ...block, fate: "kept", side, label: "timed out" };
      default: {
        const label = `${state === "discarded" ? "never" : "not"} ${term}`;
        return { ...block, fate: "pending", figure: `${count}`, label };
      }
    }
  });
}

const maxOrigins = 4;

/** Names each part's origin, if they have several. Of many sides, the `single` sites are added up by outcome. */
function fold(parts: readonly Part[], sides: readonly string[], single: readonly string[]) {
  const { size } = new Set(parts.map(({ side }) => side));
  const groups = new Map<string, Part[]>();
  // They share the first colour that no larger side has.
  const colour = sides.filter((name) => !single.includes(name)).length;
  for (const part of parts) {
    const isFolded = size > maxOrigins && single.includes(sides[part.side ?? -1] ?? "");
    addToGroup(groups, `${isFolded || part.side} ${part.state}`, part);
  }
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((first) => {
      const count = countIn(group, first.state);
      if (group.some(({ side }) => side !== first.side))
        return { ...first, side: colour, count, origin: `${group.length} sites` };
      return { ...first, count, origin: size > 1 ? (sides[first.side ?? -1] ?? "Later") : undefined };
    }),
  );
}
