import { textWidth } from "@/app/_shared/map/labels";
import { formatCount, hasOverwritten } from "@/app/_shared/results/result-text";
import { joinWithAnd } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { cx } from "@/app/_shared/ui/cx";
import { itemsInValue, lostUnder, mergedItemsOf } from "@/lib/history/act/merged";
import { classResultOf } from "@/lib/lesson/class-result";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { ActFooter, fitFontSize, ProjectorFrame, StaggeredLines, staggerDelay } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

type Merges = NonNullable<ActResult["merges"]>;
const tones = ["bg-ice-cliff", "bg-sand-vote", "bg-heath-cliff"] as const;
const toneOf = (i: number) => tones[i % tones.length] ?? tones[0];

/** Compares how last-write-wins, a CRDT and siblings handle the votes cast during a partition. */
export function MergeResult({ lab, act }: { readonly lab: LabSnapshot; readonly act: ActSnapshot }) {
  const merges = act.result?.merges;
  if (act.result === null || merges == null) return null;
  const { cast, lww, crdt } = merges;
  const result = classResultOf(act.result, act.does);
  const rows = rowsOf(merges);
  const widest = Math.max(...rows.map((row) => row.cast));
  // If the act's own system overwrote nothing, last-write-wins is only a hypothetical comparison.
  const isHypothetical = !hasOverwritten(act.result) && lww < cast;
  const kept = [
    <>
      Last-write-wins {isHypothetical ? "keeps" : "kept"} <Kept count={lww} of={cast} />.
    </>,
    <>
      The CRDT kept <Kept count={crdt} of={cast} />.
    </>,
  ];
  const lines = [<>{cast} votes were cast.</>, ...(isHypothetical ? kept.reverse() : kept)];
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-12 pb-10 portrait:px-10">
        <ShrinkToFit className="flex flex-col justify-between gap-8">
          <p className="sr-only">{act.title}</p>
          <h1
            style={{ fontSize: fitFontSize([`Last-write-wins keeps ${lww}.`], 9.25) }}
            className="-ml-1.5 font-strong leading-[1.02] tracking-[-0.045em]"
          >
            <StaggeredLines lines={lines} />
          </h1>
          <section className="in-turn grid grid-cols-3 gap-12 portrait:grid-cols-1" style={staggerDelay(3)}>
            <RuleColumn name="Last-write-wins" label={lwwCaption(merges, isHypothetical)}>
              {rows.map((side, i) => (
                <Votes key={side.name} {...side} widest={widest} tone={toneOf(i)} />
              ))}
            </RuleColumn>
            <RuleColumn name="CRDT" label={crdtCaption(merges)}>
              {rows.map((side, i) => (
                <Votes key={side.name} cast={side.cast} kept={side.cast} widest={widest} tone={toneOf(i)} />
              ))}
            </RuleColumn>
            <RuleColumn
              name="Siblings"
              label={`${merges.siblings.length > maxRows ? `${merges.siblings.length} totals.` : `${merges.siblings.join(" or ")}?`} You must choose.`}
            >
              {merges.siblings.slice(0, maxRows).map((count, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the order is fixed.
                <div key={i} className="rounded-[0.8rem] border-4 border-text p-1.25">
                  <Votes cast={count} kept={count} widest={widest} tone={toneOf(i)} isLow />
                </div>
              ))}
            </RuleColumn>
          </section>
          <LostVotesByCity lab={lab} result={result} isMore={result.lostWrites > cast - lww} />
          <Disruptions lab={lab} act={act} />
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={describeHealing(lab, act)} />
    </ProjectorFrame>
  );
}

function describeHealing({ pods }: LabSnapshot, { result }: ActSnapshot): string | undefined {
  const isHealed = pods[0]?.sides.length === 0 && !result?.missing && !result?.undelivered;
  return isHealed ? "The partition has healed" : undefined;
}

const maxRows = 3;

/** One row per side. Each offline phone is a side, so with many of them all but the largest share a row. */
function rowsOf({ bySide, cast, lww }: Merges): Merges["bySide"] {
  const voting = bySide.filter((side) => side.cast > 0);
  if (voting.length <= maxRows) return voting;
  const largest = voting.reduce((a, b) => (b.cast > a.cast ? b : a));
  return [largest, { name: "The other sides", cast: cast - largest.cast, kept: lww - largest.kept }];
}

function crdtCaption({ cast, crdt, siblings }: Merges): string {
  if (crdt < cast) return `${cast - crdt} never reached another site.`;
  return siblings.length > maxRows
    ? `${siblings.length} sides add up to ${crdt}.`
    : `${joinWithAnd(siblings.map(String))} add up to ${crdt}.`;
}

function Kept({ count, of }: { readonly count: number; readonly of: number }) {
  return <span className={count < of ? "text-diverged" : ""}>{count}</span>;
}

function lwwCaption({ cast, lww, bySide }: Merges, isHypothetical: boolean): string {
  if (isHypothetical) return `It would have dropped ${formatCount(cast - lww, "vote")}.`;
  const [loser, winner] = [
    bySide.find(({ kept }) => kept === 0),
    bySide.find(({ kept, cast: own }) => kept === own),
  ];
  if (bySide.length === 2 && loser !== undefined && winner !== undefined && loser !== winner)
    return `One shared total: ${winner.name}’s ${winner.cast} overwrote ${loser.name}’s ${loser.cast}.`;
  return cast === lww
    ? "Nothing was overwritten."
    : `${formatCount(cast - lww, "vote was", "votes were")} overwritten.`;
}

function RuleColumn({
  name,
  label,
  children,
}: {
  readonly name: string;
  readonly label: string;
  readonly children: React.ReactNode;
}) {
  return (
    <div>
      <h2 className="font-strong text-wall-says tracking-[-0.02em]">{name}</h2>
      <div aria-hidden="true" className="my-4.5 grid gap-1.75">
        {children}
      </div>
      <p className="text-wall-city leading-tight">{label}</p>
    </div>
  );
}

/** One box per vote, or a proportional bar when a row has more than twenty. */
function Votes({
  cast,
  kept,
  widest,
  tone,
  isLow = false,
}: {
  readonly cast: number;
  readonly kept: number;
  readonly widest: number;
  readonly tone: string;
  readonly isLow?: boolean;
}) {
  const height = isLow ? "h-7.5" : "h-11.5";
  const lostClass = "border-4 border-dashed border-diverged";
  if (widest > 20) {
    const share = (count: number) => ({ width: `${(count / widest) * 100}%` });
    return (
      <div className="flex gap-1">
        <i style={share(kept)} className={`${height} rounded-lg ${tone} ${kept === 0 ? "hidden" : ""}`} />
        <i
          style={share(cast - kept)}
          className={`${height} rounded-lg ${lostClass} ${kept === cast ? "hidden" : ""}`}
        />
      </div>
    );
  }
  return (
    <div
      className="grid gap-1.75"
      style={{ gridTemplateColumns: `repeat(${Math.max(14, widest)}, minmax(0, 1fr))` }}
    >
      {Array.from({ length: cast }, (_, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: these shapes have no ids.
        <i key={i} className={`${height} rounded-[0.44rem] ${i < kept ? tone : lostClass}`} />
      ))}
    </div>
  );
}

const maxLineWidthEm = 41.5;

/**
 * The cities that lost the most votes, as many as fit on one line. `isMore` means that some were lost outside the
 * partition: given real latency, last-write-wins drops concurrent votes on a healthy network too.
 */
function LostVotesByCity({
  lab,
  result,
  isMore: hasLossOutsidePartition,
}: {
  readonly lab: LabSnapshot;
  readonly result: ActResult;
  readonly isMore: boolean;
}) {
  if (result.lostBy.length === 0) return null;
  const nameOf = (id: string) => lab.cities.find(({ site }) => site === id)?.city ?? id;
  const listCities = (count: number) => {
    const rest = result.lostBy.length - count;
    const shown = result.lostBy.slice(0, count).map(({ site, count: lost }) => `${nameOf(site)} ${lost}`);
    return `${shown.join(", ")}${rest > 0 ? ` and ${formatCount(rest, "other city", "other cities")}` : ""}`;
  };
  const title = hasLossOutsidePartition ? "Lost in the whole act:" : "Lost:";
  const fitting = result.lostBy
    .map((_, i) => listCities(i + 1))
    .filter((line) => textWidth(title) + textWidth(line) < maxLineWidthEm);
  return (
    <p className="in-turn flex items-center gap-5" style={staggerDelay(4)}>
      <SiteIcon state="diverged" className="size-15 shrink-0" />
      <span>
        <b className="font-strong">{title}</b> {fitting.at(-1)}
      </span>
    </p>
  );
}

type Merged = NonNullable<ActResult["merged"]>;
const rules = [
  { of: "own", name: "Your merge", keeps: "kept", loses: "lost" },
  { of: "lww", name: "Last-write-wins", keeps: "keeps", loses: "loses" },
  { of: "crdt", name: "The CRDT", keeps: "keeps", loses: "loses" },
] as const;
type RuleLabels = (typeof rules)[number];

const maxListedItems = 14;
const maxResurrected = 6;

/** Compares the class's merge function with last-write-wins and a CRDT on the same writes. */
export function CustomMergeResult({
  lab,
  act,
  merged,
}: {
  readonly lab: LabSnapshot;
  readonly act: ActSnapshot;
  readonly merged: Merged;
}) {
  const all = mergedItemsOf(merged);
  const headline = rules.map((rule) => ruleHeadline(merged, rule));
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-12 pb-10 portrait:px-10">
        <ShrinkToFit className="flex flex-col justify-between gap-8">
          <p className="sr-only">{act.title}</p>
          <h1
            style={{ fontSize: fitFontSize(headline, 9.25) }}
            className="-ml-1.5 font-strong leading-[1.02] tracking-[-0.045em]"
          >
            <StaggeredLines lines={headline} />
          </h1>
          <section className="in-turn grid grid-cols-3 gap-12 portrait:grid-cols-1" style={staggerDelay(3)}>
            {rules.map(({ of, name }) => (
              <div key={of}>
                <h2 className="mb-5 font-strong text-wall-says tracking-[-0.02em]">{name}</h2>
                <ItemList all={all} kept={itemsInValue(merged[of])} lost={lostUnder(merged, of)} />
                <p className="mt-5 text-wall-city text-muted">{describeResurrected(merged, of)}</p>
              </div>
            ))}
          </section>
          <Disruptions lab={lab} act={act} />
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={describeHealing(lab, act)} />
    </ProjectorFrame>
  );
}

/** Reports items lost rather than items kept, because a deliberate removal is not a loss. */
function ruleHeadline(merged: Merged, { of, name, keeps, loses }: RuleLabels): string {
  const value = merged[of];
  if (typeof value === "number") return `${name} counts ${value}.`;
  // Results stored by older versions do not record removals.
  if (merged.takenOut === undefined) return `${name} ${keeps} ${itemsInValue(value).length}.`;
  return `${name} ${loses} ${lostUnder(merged, of).length || "nothing"}.`;
}

/** Lists items that survived the merge although one side removed them. */
function describeResurrected({ takenOut = [], ...merged }: Merged, of: RuleLabels["of"]): string | null {
  const resurrected = itemsInValue(merged[of]).filter((item) => takenOut.includes(item));
  if (resurrected.length === 0) return null;
  const items =
    resurrected.length > maxResurrected ? `${resurrected.length} items` : joinWithAnd(resurrected);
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
  return (
    <ul className="flex flex-wrap gap-3">
      {all.slice(0, maxListedItems).map((item) => (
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
      {all.length > maxListedItems && (
        <li className="px-2 py-2 text-wall-city text-muted">and {all.length - maxListedItems} more</li>
      )}
    </ul>
  );
}
