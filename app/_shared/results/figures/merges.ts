import { backUnder, itemsInValue, lostUnder } from "@/lib/analysis/results/merged";
import { capitalise, formatCount, formatSetting } from "@/lib/protocol/format";
import type { MergePart } from "@/lib/protocol/lab/result/parts";
import { counted, type Figure, plural } from "./figure";

export const ruleNames = { own: "Your merge", lww: "Last-write-wins", crdt: "The CRDT" } as const;
const withRule = {
  own: "with your merge function",
  lww: "with last-write-wins",
  crdt: "with a CRDT",
} as const;

type VotesKept = "votes-kept" | "votes-kept-otherwise";

/** The rule under which a figure counts the votes. */
export function ruleOf(name: VotesKept, { rule }: MergePart): "lww" | "crdt" {
  const [ran, other] = rule === "crdt" ? (["crdt", "lww"] as const) : (["lww", "crdt"] as const);
  return name === "votes-kept" ? ran : other;
}

const votesKept = (name: VotesKept, label: string): Figure => ({
  label,
  read({ merge }) {
    if (!merge?.votes) return null;
    const rule = ruleOf(name, merge);
    const { cast, [rule]: kept } = merge.votes;
    const outcome = `${ruleNames[rule]} ${merge.rule.startsWith(rule) ? "kept" : "would keep"} ${kept}`;
    return {
      ...counted(kept),
      sentence: `${outcome}.`,
      summary: `${outcome} of ${formatCount(cast, "vote")}.`,
      label: `kept ${withRule[rule]}`,
      isLoss: kept < cast,
    };
  },
});

/** Counts items lost rather than kept, because a deliberate removal is not a loss. That needs the removals to be known. */
const mergedBy = (rule: keyof typeof ruleNames): Figure => ({
  label: `outcome ${withRule[rule]}`,
  read({ merged }) {
    if (merged === undefined) return null;
    const reading = (count: number, outcome: string, label: string) => ({
      ...counted(count),
      sentence: `${ruleNames[rule]} ${outcome}.`,
      label: `${label} ${withRule[rule]}`,
    });
    const value = merged[rule];
    if (typeof value === "number") return reading(value, `counts ${value}`, "in total");
    const kept = itemsInValue(value).length;
    if (merged.takenOut === null) return reading(kept, `keeps ${kept}`, `${plural(kept, "item")} kept`);
    const lost = lostUnder(merged, rule).length;
    const back = backUnder(merged, rule).length;
    const [loses, brings] = rule === "own" ? ["lost", "brought"] : ["loses", "brings"];
    const faults = [
      ...(lost > 0 ? [`${loses} ${formatCount(lost, "item")}`] : []),
      ...(back > 0 ? [`${brings} back ${lost > 0 ? back : formatCount(back, "removed item")}`] : []),
    ];
    const outcome = faults.join(" and ") || `${loses} nothing`;
    const brief = capitalise(outcome);
    return { ...reading(lost, outcome, `${plural(lost, "item")} lost`), brief, isLoss: faults.length > 0 };
  },
});

export const mergeFigures = {
  "votes-cast": {
    label: "votes during the partition",
    read({ merge }) {
      if (!merge?.votes) return null;
      const { cast } = merge.votes;
      return { ...counted(cast), sentence: `${formatCount(cast, "vote")} during the partition.` };
    },
  },
  "votes-kept": votesKept("votes-kept", "votes kept"),
  "votes-kept-otherwise": votesKept("votes-kept-otherwise", "votes that the other merge rule would keep"),
  "clock-skew": {
    label: "clock skew",
    read({ fastClock }, { nameOf }) {
      if (fastClock === undefined) return null;
      const value = formatSetting(fastClock.aheadMs);
      return { sentence: `${nameOf(fastClock.site)}’s clock was ${value} fast.`, value };
    },
  },
  "merged-own": mergedBy("own"),
  "merged-lww": mergedBy("lww"),
  "merged-crdt": mergedBy("crdt"),
} satisfies Record<string, Figure>;
