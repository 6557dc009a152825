import { cellsOf, ValueBoard, valueRowsOf } from "@/app/_shared/board/value-board";
import { type Chip, ValueRows } from "@/app/_shared/board/value-rows";
import { MergeBars } from "@/app/_shared/mechanisms/merged-votes";
import { ruleNames, ruleOf } from "@/app/_shared/results/figures/merges";
import { describeAddWins } from "@/app/_shared/results/value-text";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { compareMerged } from "@/lib/analysis/diagrams/values/set";
import { backUnder, itemsInValue, lostUnder } from "@/lib/analysis/results/merged";
import { describeLww } from "@/lib/analysis/watch/experiments/summary";
import { abridge } from "@/lib/protocol/format";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Values } from "@/lib/protocol/lab/values";
import { Disruptions } from "./disruptions";
import { Mistake, PredictionSummary } from "./predictions";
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
/** As on the live board. */
const valueHeadlineRem = 7;

type FrameProps = Props & { readonly largest?: number; readonly children: React.ReactNode };

function MergeFrame({ lab, act, largest = 9.25, children }: FrameProps) {
  const { headline } = accountOf(act, namesOfClass(lab));
  return (
    <Slide
      lab={lab}
      headline={headline}
      largest={Math.min(largest, headlineRem / headline.length)}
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
    result?.partition &&
    pods[0]?.sides.length === 0 &&
    !result?.missing.length &&
    !result?.writes.undelivered.length;
  return isHealed ? "The partition has healed" : undefined;
}

/** The board as the act left it, and why. */
export function ValueResult({ lab, act, values }: Props & { readonly values: Values }) {
  return (
    <MergeFrame lab={lab} act={act} largest={valueHeadlineRem}>
      <div className="in-turn text-wall-words" style={staggerDelay(3)}>
        <ValueBoard values={values} nameOf={namesOfClass(lab)} />
      </div>
      <div className="in-turn grid gap-4" style={staggerDelay(4)}>
        <PredictionSummary act={act} lab={lab} />
        <Mistake act={act} lab={lab} />
      </div>
    </MergeFrame>
  );
}

type Merged = NonNullable<ActResult["merged"]>;
const rules = ["own", "lww", "crdt"] as const;

const maxListedItems = 14;

/** Compares the class's merge function with last-write-wins and a CRDT on the same writes. */
export function CustomMergeResult({ lab, act, merged }: Props & { readonly merged: Merged }) {
  const nameOf = namesOfClass(lab);
  const { mechanism } = accountOf(act, nameOf);
  const values = mechanism?.kind === "values" ? { ...mechanism, merged: null } : null;
  const outcomes = rules.map((rule) => ({
    title: ruleNames[rule],
    notes: [],
    cells: values
      ? cellsOf(compareMerged(values.versions, itemsInValue(merged[rule])), { values, nameOf })
      : [chipsUnder(merged, rule)],
  }));
  return (
    <MergeFrame lab={lab} act={act} largest={valueHeadlineRem}>
      <div className="in-turn text-[2.4rem]" style={staggerDelay(3)}>
        <ValueRows rows={[...(values ? valueRowsOf({ values, nameOf }) : []), ...outcomes]} />
        <p className="mt-[0.5em] leading-tight">{values && describeAddWins(values.versions)}</p>
      </div>
    </MergeFrame>
  );
}

/** The outcome of a rule, where the sides' own versions are unknown. */
function chipsUnder(merged: Merged, rule: (typeof rules)[number]): Chip[] {
  const back = backUnder(merged, rule);
  const kept = itemsInValue(merged[rule]).filter((item) => !back.includes(item));
  const chips = [
    ...lostUnder(merged, rule).map((item): Chip => ({ text: `${item}, lost`, look: "lost" })),
    ...back.map((item): Chip => ({ text: `${item}, back`, look: "stale" })),
    ...kept.map((text): Chip => ({ text, look: "before" })),
  ];
  const total = typeof merged[rule] === "number" ? String(merged[rule]) : "empty";
  if (chips.length === 0) return [{ text: total, look: "absent" }];
  const { shown, more } = abridge(chips, maxListedItems);
  return more > 0 ? [...shown, { text: `and ${more} more`, look: "absent" }] : [...shown];
}
