"use client";

import { useRef } from "react";
import { textWidth } from "../map/labels";
import { type Fate, WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";
import { useSize } from "../ui/use-size";

/** One block of a bar. Its `label` follows its figure inside if that fits, and otherwise stands beside or under it. */
export type Block = {
  readonly count: number;
  readonly fate: Fate;
  readonly side?: number | undefined;
  readonly figure: string;
  readonly label?: string | undefined;
  /** Where its writes came from, which is written under it. */
  readonly origin?: string | undefined;
};

const wordsClass = "pr-[0.5em] wrap-normal @[16em]:whitespace-nowrap";

type Props = {
  readonly blocks: readonly Block[];
  /** The count that would fill the bar. */
  readonly scale: number;
};

/**
 * Blocks on a common scale, each in a column with its own words. A block is never narrower than its figure. The longer
 * ones give way when the bar is full.
 */
export function Bar({ blocks, scale }: Props) {
  const track = useRef<HTMLDivElement>(null);
  const size = useSize(track);
  const widthEm = size === null ? 0 : size.width / size.em;
  const isInside = ({ count, figure, label }: Block) =>
    label === undefined || textWidth(`${figure} ${label}`) <= (widthEm * count) / scale;
  /** A label runs on under the last block if there is room, because a gap in the bar would look like writes. */
  const mayOverhang = (i: number, label: string) => {
    const next = blocks[i + 1];
    const used = blocks.slice(0, i).reduce((sum, { count }) => sum + count, 0);
    const hasRoom = textWidth(label) <= widthEm * (1 - used / scale);
    return i === blocks.length - 2 && next !== undefined && !next.origin && isInside(next) && hasRoom;
  };
  return (
    <div ref={track} className="@container flex min-w-0 flex-1 flex-wrap items-start gap-[0.12em]">
      {blocks.map((block, i) => {
        const { count, fate, side, figure, label, origin } = block;
        const width = `${(100 * count) / scale}cqw`;
        const fits = isInside(block);
        return (
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: a block stays in place when its outcome changes.
            key={i}
            // The last column takes the rest of the bar, which leaves room for a label beside its block.
            style={{ flex: `${count || 1} 1 0`, maxWidth: i < blocks.length - 1 ? width : undefined }}
            className="flex min-w-min flex-wrap items-center gap-x-[0.4em]"
          >
            <WriteMark
              fate={fate}
              side={side}
              count={count}
              style={{ flexBasis: width }}
              className={cx(count === 0 && "px-[0.6em]!")}
            >
              {figure} {fits && label}{" "}
            </WriteMark>
            {label && !fits && (
              <span
                className={cx(
                  wordsClass,
                  fate === "lost" && "font-strong text-diverged",
                  mayOverhang(i, label) && "w-full contain-inline-size",
                )}
              >
                {label}{" "}
              </span>
            )}
            {origin && <span className={`${wordsClass} w-full text-muted`}>{origin} </span>}
          </div>
        );
      })}
    </div>
  );
}
