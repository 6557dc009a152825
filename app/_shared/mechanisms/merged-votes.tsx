/** The three pictures of a merge's record: the result, and how each rule came to it. They share their blocks. */

import {
  describeTotalOf,
  formatCount,
  seconds,
  sideNameAsSubject,
  sideNameMidSentence,
} from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { type DrawnSide, groupSides, type Merge, totalOfSide } from "@/lib/protocol/lab/merge";
import { WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";
import { formatTimestamp } from "../ui/format";
import { type DiagramProps, Figure, Label, sideTintOf } from "./parts";

type Rule = "lww" | "crdt";
type Votes = MechanismOf<`${Rule}-votes`>;

const keptBy = (rule: Rule, { kept, crdt }: DrawnSide) => (rule === "lww" ? kept : crdt);

/** What became of a side's votes. Only `byCause` tells those lost with its total from those already missing from it. */
function SideBlocks(props: { side: DrawnSide; rule: Rule; byCause?: boolean }) {
  const { side, rule, byCause } = props;
  const kept = keptBy(rule, side);
  const overwritten = byCause && rule === "lww" ? (side.overwritten ?? 0) : 0;
  const blocks = { kept, lost: side.cast - kept - overwritten, overwritten };
  return Object.entries(blocks).map(
    ([fate, count]) =>
      count > 0 && (
        <WriteMark
          key={fate}
          fate={fate === "kept" ? fate : "lost"}
          side={side.index}
          count={count}
          style={{ flex: `${count} 1 0` }}
        >
          <span className="px-[0.15em]">
            {fate === "kept" ? `${byCause ? "+" : ""}${count}` : `${count} ${fate}`}{" "}
          </span>
        </WriteMark>
      ),
  );
}

const rowClass = "col-span-full items-center rounded-[0.7em] px-[0.7em] py-[0.4em]";
const headingClass = "col-span-full grid grid-cols-subgrid items-end px-[0.7em] text-[0.9em] text-muted";
const totalClass = "pl-[0.4em] text-right text-[1.6em] leading-none font-strong tabular-nums";

/** The votes cast apart under each rule. A side has one column, so its name stays over its blocks. */
export function MergeBars({ merge, rules }: { readonly merge: Merge; readonly rules: readonly Rule[] }) {
  const sides = groupSides(merge.bySide);
  const columns = sides.map(({ cast }) => `minmax(min-content, ${cast}fr)`).join(" ");
  return (
    <div className="@container overflow-x-auto print-exact">
      <div
        style={{ gridTemplateColumns: `${columns} auto` }}
        className="grid gap-x-[0.15em] gap-y-[0.25em] leading-[1.15] @max-[26em]:text-[0.85em]"
      >
        <p className="col-span-full grid grid-cols-subgrid items-end px-[0.7em]">
          {sides.map(({ name, cast }) => (
            <span key={name} className="pr-[0.5em]">
              {name} <span className="whitespace-nowrap">cast {cast}</span>{" "}
            </span>
          ))}
          <span className="pl-[0.7em] text-right text-muted">Kept</span>
        </p>
        {rules.map((rule) => (
          <div
            key={rule}
            data-rule={rule}
            className={`${rowClass} grid grid-cols-subgrid gap-y-[0.2em] bg-sunken`}
          >
            <h2 className="col-span-full font-strong">{rule === "lww" ? "Last-write-wins" : "CRDT"} </h2>
            {sides.map((side) => (
              <div
                key={side.name}
                // A long name widens its column, but must not stretch its blocks.
                style={{ maxWidth: `${(100 * side.cast) / merge.cast}cqw` }}
                className="flex min-w-min gap-[0.15em] @max-[26em]:flex-wrap"
              >
                <SideBlocks side={side} rule={rule} />
              </div>
            ))}
            <b className={totalClass}>{merge[rule]}</b>
          </div>
        ))}
      </div>
    </div>
  );
}

type Row = {
  readonly name: string;
  readonly isOwn?: boolean | undefined;
  readonly tint: string;
  readonly before: number | undefined;
  readonly sides: readonly DrawnSide[];
  readonly total: number | undefined;
};

/** Each row is a copy of the counter. Without `hasTotals`, the counter holds more than the lab can account for. */
function Copies(props: { rows: readonly Row[]; rule: Rule; hasTotals: boolean; originMs?: number }) {
  const { rows, rule, hasTotals, originMs = 0 } = props;
  const votesCast = ({ sides }: Row) => sides.reduce((sum, { cast }) => sum + cast, 0);
  const scale = Math.max(...rows.map(votesCast));
  const hasBefore = hasTotals && rows.some(({ before }) => before);
  return (
    <div className="grid grid-cols-[auto_minmax(min-content,1fr)_auto_auto_auto] gap-y-[0.25em]">
      <p aria-hidden="true" className={`${headingClass} @max-[36em]:hidden`}>
        <span className="col-start-2 flex gap-[0.15em]">
          {hasBefore && <span className="w-[4.4em]">Before </span>}While apart{" "}
        </span>
        <span className="text-right">{hasTotals && "Total "}</span>
        {rule === "lww" && <span className="col-span-2 pl-[1.33em]">Written at (UTC) </span>}
      </p>
      {rows.map((row) => (
        <div
          key={row.name}
          className={cx(
            rowClass,
            "flex flex-wrap gap-y-[0.3em] @[36em]:grid @[36em]:grid-cols-subgrid",
            row.tint,
          )}
        >
          <b className="pr-[1em] font-strong @max-[36em]:w-full">
            <Label text={row.name} isOwn={row.isOwn === true} />{" "}
          </b>
          <div className="flex min-w-min flex-1 gap-[0.15em]">
            {hasBefore && (
              <span className="w-[4em] shrink-0 @max-[36em]:w-[2.6em]">
                {!!row.before && (
                  <WriteMark fate="before" meaning="before">
                    {row.before}
                  </WriteMark>
                )}
              </span>
            )}
            <div className="flex flex-1">
              <div
                style={{ width: `${(100 * votesCast(row)) / scale}%` }}
                className="flex min-w-min gap-[0.15em] @max-[36em]:flex-wrap"
              >
                {row.sides.map((side) => (
                  <SideBlocks key={side.name} side={side} rule={rule} byCause />
                ))}
              </div>
            </div>
          </div>
          <b className={cx(totalClass, hasTotals && "min-w-[2.2em]")}>{hasTotals && row.total} </b>
          {rule === "lww" &&
            row.sides.map((side) => <Verdict key={side.name} side={side} originMs={originMs} />)}
        </div>
      ))}
    </div>
  );
}

function sideRow(side: DrawnSide, own: string | undefined) {
  const { name, index, total } = side;
  return { name, isOwn: total?.sites.includes(own ?? ""), tint: sideTintOf(index), sides: [side] };
}

/** Each side's last total, and the timestamps that decided between them. */
function VotesUnderLww({ data: votes, own }: DiagramProps<"lww-votes">) {
  const rows = votes.sides.map((side) => ({
    ...sideRow(side, own),
    before: side.total?.before,
    total: totalOfSide(side),
  }));
  return (
    <Figure kind="lww" caption={explainWinner(votes) + explainCauses(votes)}>
      <Copies rows={rows} rule="lww" hasTotals={votes.before !== undefined} originMs={votes.originMs} />
    </Figure>
  );
}

function Verdict({ side, originMs }: { readonly side: DrawnSide; readonly originMs: number }) {
  const { total, hasWon, kept, cast } = side;
  const isMerged = kept > 0 && kept === cast;
  return (
    <div className="flex w-full items-center justify-between @[36em]:contents">
      <span className="font-strong tabular-nums @[36em]:px-[1.2em]">
        {total && formatTimestamp(originMs + total.stampMs)}
        {total?.skewMs !== undefined && (
          <span className="block text-[0.9em] font-normal">{` clock ${describeSkew(total.skewMs)}`}</span>
        )}{" "}
      </span>
      <b className={cx("font-strong", !hasWon && !isMerged && "text-diverged")}>
        {hasWon ? "kept" : isMerged ? "merged earlier" : "discarded"}{" "}
      </b>
    </div>
  );
}

const describeSkew = (skewMs: number) => `${seconds(Math.abs(skewMs))} ${skewMs > 0 ? "fast" : "slow"}`;

/** Empty if the partition was the only cause. */
function explainCauses({ sides }: Votes): string {
  const overwritten = sides.reduce((sum, side) => sum + (side.overwritten ?? 0), 0);
  if (overwritten === 0) return "";
  const discarded = sides.reduce((sum, { cast, kept }) => sum + cast - kept, -overwritten);
  return ` The partition lost ${formatCount(discarded, "vote")}. Simultaneous votes within a side overwrote ${overwritten}.`;
}

function explainWinner({ sides, before }: Votes): string {
  const winner = sides.find(({ hasWon }) => hasWon);
  if (winner?.total === undefined)
    return "A total from outside the partition had a later timestamp than these.";
  const { name, total } = winner;
  const losers = sides.flatMap((side) =>
    side !== winner && side.total ? { ...side, total: side.total } : [],
  );
  const realMs = ({ stampMs, skewMs = 0 }: typeof total) => stampMs - skewMs;
  if (losers.some((side) => side.total.stampMs === total.stampMs))
    return "The latest timestamps are equal, so every site breaks the tie by the same rule.";
  const later = losers.find((side) => realMs(side.total) > realMs(total));
  if (later)
    return `${sideNameAsSubject(later.name)} wrote later, but ${sideNameMidSentence(describeTotalOf(name))} had the later timestamp.`;
  const larger = losers.find((side) => (totalOfSide(side) ?? 0) > (totalOfSide(winner) ?? 0));
  return larger && before !== undefined
    ? `${sideNameAsSubject(larger.name)} had ${sides.length > 2 ? "a" : "the"} larger total, but ${sideNameMidSentence(name)} wrote later.`
    : `${describeTotalOf(name)} has the latest timestamp, so every site keeps it.`;
}

/** Each side's counts, and their union. Sides that parted at different times had seen different votes. */
function VotesUnderCrdt({ data: { sides, before }, own }: DiagramProps<"crdt-votes">) {
  const sumCounts = (some: readonly DrawnSide[]) =>
    some.reduce((sum, side) => sum + keptBy("crdt", side), before ?? 0);
  const haveSameStart = sides.length === 2 || new Set(sides.map(({ total }) => total?.before)).size === 1;
  const rows: readonly Row[] = [
    ...sides.map((side) => ({
      ...sideRow(side, own),
      before,
      total: haveSameStart ? sumCounts([side]) : undefined,
    })),
    { name: "Merged", tint: "bg-sunken", before, sides, total: sumCounts(sides) },
  ];
  return (
    <Figure
      kind="crdt"
      caption="Each site counts its own votes. Merging keeps every site’s highest count, so no vote is lost or counted twice."
    >
      <Copies rows={rows} rule="crdt" hasTotals={before !== undefined} />
    </Figure>
  );
}

export const voteDiagrams = { "lww-votes": VotesUnderLww, "crdt-votes": VotesUnderCrdt };
