/** Turns the parts of a site's writes into the labelled blocks of its bar. */

import { usesConsensus } from "@/lib/protocol/deciders";
import type { Part } from "@/lib/protocol/lab/since";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Block } from "./bar";

export function blocksOf(
  parts: readonly Part[],
  sides: readonly string[],
  { view, situation }: PodSnapshot,
): readonly Block[] {
  const term = usesConsensus(view.cluster) ? "committed" : "confirmed";
  return fold(parts, sides).map(({ state, count, side, origin }): Block => {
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
        // It is in the site's total, so under consensus it is committed. Only its client does not know.
        return { ...block, fate: "pending", figure: `${count}`, label: "not confirmed" };
      default: {
        const label = `${state === "discarded" ? "never" : "not"} ${term}`;
        return { ...block, fate: "pending", figure: `${count}`, label };
      }
    }
  });
}

const maxOrigins = 4;

/** Names each part's origin, if they have several. Of many sides, all but the first two are added up by outcome. */
function fold(parts: readonly Part[], sides: readonly string[]) {
  const present = [...new Set(parts.flatMap(({ side }) => side ?? []))];
  const others = present.length > maxOrigins ? present.slice(2) : [];
  const isMerged = new Set(parts.map(({ side }) => side)).size > 1;
  const folded = new Map<string, Part & { readonly origin: string | undefined }>();
  for (const part of parts) {
    const { side = -1, state, count } = part;
    const origin = others.includes(side) ? `${others.length} others` : (sides[side] ?? "Later");
    const key = `${origin} ${state}`;
    folded.set(key, {
      ...part,
      count: count + (folded.get(key)?.count ?? 0),
      origin: isMerged ? origin : undefined,
    });
  }
  return [...folded.values()];
}
