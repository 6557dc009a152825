"use client";

import { useRef } from "react";
import { textWidth } from "../map/labels";
import { type Fate, WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";
import { useSize } from "../ui/use-size";

/** One block of a bar. Its `label` follows its figure inside if that fits, and otherwise after the bar. */
export type Block = {
  readonly count: number;
  readonly fate: Fate;
  readonly side?: number | undefined;
  readonly figure: string;
  readonly label?: string | undefined;
  /** Where its writes came from, which is written under it. */
  readonly origin?: string | undefined;
};

type Props = {
  readonly blocks: readonly Block[];
  /** The count that would fill the bar. */
  readonly scale: number;
};

/** Blocks on a common scale. A block is never narrower than its figure. */
export function Bar({ blocks, scale }: Props) {
  const track = useRef<HTMLDivElement>(null);
  const size = useSize(track);
  const widthEm = size === null ? 0 : size.width / size.em;
  const fits = ({ count, figure, label }: Block) =>
    textWidth(`${figure} ${label}`) <= (widthEm * count) / scale;
  const isExplained = ({ fate, side }: Block) =>
    blocks.some((each) => each.fate === fate && each.side === side && each.label && fits(each));
  const notes = new Map<string, Block[]>();
  for (const block of blocks)
    if (block.label && !isExplained(block))
      notes.set(block.label, [...(notes.get(block.label) ?? []), block]);
  return (
    <div ref={track} className="@container flex min-w-0 flex-1 flex-wrap items-center gap-x-[0.5em]">
      <div className="flex max-w-full gap-[0.12em] empty:hidden">
        {blocks.map((block, i) => (
          <WriteMark
            // biome-ignore lint/suspicious/noArrayIndexKey: a block stays in place when its outcome changes.
            key={i}
            fate={block.fate}
            side={block.side}
            count={block.count}
            style={{ width: `${(100 * block.count) / scale}cqw` }}
            className={cx(block.count === 0 && "px-[0.6em]!")}
          >
            {block.figure} {fits(block) && block.label}{" "}
          </WriteMark>
        ))}
      </div>
      {[...notes].map(([label, own]) => (
        <span
          key={label}
          className={cx("whitespace-nowrap", own[0]?.fate === "lost" && "font-strong text-diverged")}
        >
          {(notes.size > 1 || own[0] !== blocks.at(-1)) && own.reduce((sum, { count }) => sum + count, 0)}{" "}
          {label}{" "}
        </span>
      ))}
      <p className="grid w-full grid-cols-1 text-muted empty:hidden">
        {placeOrigins(blocks, scale, widthEm).map(({ origin, left, right, line }) => (
          <span
            key={origin}
            style={{ gridArea: `${line} / 1`, marginLeft: `${left}em`, width: `${right - left}em` }}
            className="text-center whitespace-nowrap"
          >
            {origin}{" "}
          </span>
        ))}
      </p>
    </div>
  );
}

/** Centres each origin under its blocks, on the first line that has room for it. All lengths are in em. */
function placeOrigins(blocks: readonly Block[], scale: number, trackWidth: number) {
  const spans = new Map<string, { readonly from: number; readonly to: number }>();
  let end = 0;
  for (const { origin, count, figure } of blocks) {
    const from = spans.get(origin ?? "")?.from ?? end;
    end += Math.max((trackWidth * count) / scale, textWidth(figure) + 0.4) + 0.12;
    if (origin) spans.set(origin, { from, to: end });
  }
  const squeeze = Math.min(1, trackWidth / end);
  const lineEnds: number[] = [];
  return [...spans].map(([origin, { from, to }]) => {
    const width = textWidth(origin) + 0.2;
    const left = Math.max(0, Math.min(trackWidth - width, (squeeze * (from + to) - width) / 2));
    const index = [...lineEnds, 0].findIndex((right) => right <= left);
    lineEnds[index] = left + width;
    return { origin, left, right: left + width, line: index + 1 };
  });
}
