import { MergeBars } from "@/app/_shared/mechanisms/merged-votes";
import { ruleNames, ruleOf } from "@/app/_shared/results/figures/merges";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { itemsInValue, lostUnder, mergedItemsOf } from "@/lib/analysis/results/merged";
import { describeLww } from "@/lib/analysis/watch/experiments/summary";
import { abridge, listOf } from "@/lib/protocol/format";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";

import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { PredictionSummary } from "./predictions";
import { staggerDelay } from "./projector-frame";
import { SideBySide } from "./side-by-side";
import { Slide } from "./slide";

type Props = { readonly lab: LabSnapshot; readonly act: PlayedAct };

/** Shows what the merge rules in the act's figures make of a partition's votes. */
export function MergeResult({ lab, act }: Props) {
  const { figures, result } = accountOf(act, namesOfClass(lab));
  const { merge } = result;
  if (!merge?.votes) return null;
  const rules = figures.flatMap(({ name }) =>
    name === "votes-kept" || name === "votes-kept-otherwise" ? ruleOf(name, merge) : [],
  );
  return (
    <MergeFrame lab={lab} act={act}>
      <div className="in-turn" style={staggerDelay(3)}>
        <MergeBars merge={merge.votes} rules={rules} />
        {rules.includes("lww") && <p className="mt-[0.4em] leading-tight">{describeLww(merge.votes)}</p>}
      </div>
      <div className="in-turn" style={staggerDelay(4)}>
        <PredictionSummary act={act} lab={lab} />
      </div>
    </MergeFrame>
  );
}

/** The height that the lines of the headline share. */
const headlineRem = 15;

function MergeFrame({ lab, act, children }: Props & { readonly children: React.ReactNode }) {
  const { headline } = accountOf(act, namesOfClass(lab));
  return (
    <Slide
      lab={lab}
      headline={headline}
      largest={Math.min(9.25, headlineRem / headline.length)}
      note={describeHealing(lab, act)}
    >
      <SideBySide lab={lab} act={act} />
      {children}
      <Disruptions lab={lab} act={act} />
    </Slide>
  );
}

function describeHealing({ pods }: LabSnapshot, { result }: ActSnapshot): string | undefined {
  const isHealed =
    pods[0]?.sides.length === 0 && !result?.missing.length && !result?.writes.undelivered.length;
  return isHealed ? "The partition has healed" : undefined;
}

type Merged = NonNullable<ActResult["merged"]>;
const rules = ["own", "lww", "crdt"] as const;

const maxListedItems = 14;
const maxResurrected = 6;

/** Compares the class's merge function with last-write-wins and a CRDT on the same writes. */
export function CustomMergeResult({ lab, act, merged }: Props & { readonly merged: Merged }) {
  const all = mergedItemsOf(merged);
  return (
    <MergeFrame lab={lab} act={act}>
      <section className="in-turn grid grid-cols-3 gap-12 portrait:grid-cols-1" style={staggerDelay(3)}>
        {rules.map((of) => (
          <div key={of}>
            <h2 className="mb-5 font-strong text-wall-says tracking-[-0.02em]">{ruleNames[of]}</h2>
            <ItemList all={all} kept={itemsInValue(merged[of])} lost={lostUnder(merged, of)} />
            <p className="mt-5 text-wall-city text-muted">{describeResurrected(merged, of)}</p>
          </div>
        ))}
      </section>
    </MergeFrame>
  );
}

/** Lists items that survived the merge although one side removed them. */
function describeResurrected(merged: Merged, of: (typeof rules)[number]): string | null {
  const resurrected = itemsInValue(merged[of]).filter((item) => merged.takenOut?.includes(item));
  if (resurrected.length === 0) return null;
  const items = resurrected.length > maxResurrected ? `${resurrected.length} items` : listOf(resurrected);
  return `Removed, but still there: ${items}.`;
}

/** Items have the same position under every rule, so that missing ones stand out. */
function ItemList({
  all,
  kept,
  lost,
}: {
  readonly all: readonly string[];
  readonly kept: readonly string[];
  readonly lost: readonly string[];
}) {
  if (all.length === 0) return <p className="text-wall-city text-muted">Empty</p>;
  const { shown, more } = abridge(all, maxListedItems);
  return (
    <ul className="flex flex-wrap gap-3">
      {shown.map((item) => (
        <li
          key={item}
          className={cx(
            "max-w-full truncate rounded-[1.4rem] border-3 px-6 py-2 text-wall-city font-strong",
            kept.includes(item) ? "border-text bg-surface" : "border-dashed line-through",
            !kept.includes(item) &&
              (lost.includes(item) ? "border-diverged text-diverged" : "border-outline text-muted"),
          )}
        >
          {!kept.includes(item) && (
            <span className="sr-only">{lost.includes(item) ? "lost: " : "removed: "}</span>
          )}
          {item}
        </li>
      ))}
      {more > 0 && <li className="px-2 py-2 text-wall-city text-muted">and {more} more</li>}
    </ul>
  );
}
