"use client";

import { useRef } from "react";
import { textWidth } from "../map/labels";
import { cx } from "../ui/cx";
import { useSize } from "../ui/use-size";

/** One block of a bar. Its `label` follows its figure inside if that fits, and otherwise after the bar. */
export type Block = {
  readonly count: number;
  readonly look: string;
  readonly figure: string;
  readonly label?: string | undefined;
  /** Where its writes came from, which is written under it. */
  readonly origin?: string | undefined;
  readonly part?: "before" | "kept" | "pending" | "lost" | "unknown";
};

const outline = "border-[0.1em] border-dashed";

export const blockLooks = {
  past: "bg-line text-text",
  kept: "bg-primary text-primary-ink",
  lost: `${outline} border-diverged text-diverged`,
  open: `${outline} border-outline text-text`,
} as const;

export const blockClass =
  "relative grid h-[1.85em] place-items-center rounded-[0.3em] px-[0.2em] font-strong whitespace-nowrap tabular-nums";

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
  const widthOf = (count: number) => ({ width: `${(100 * count) / scale}cqw` });
  const isExplained = ({ look }: Block) =>
    blocks.some((each) => each.look === look && each.label && fits(each));
  const origins = new Map<string, number>();
  for (const { origin, count } of blocks) if (origin) origins.set(origin, (origins.get(origin) ?? 0) + count);
  return (
    <div
      ref={track}
      className="@container flex min-w-0 flex-1 flex-wrap items-center gap-x-[0.5em] print-exact"
    >
      <div className="flex max-w-full gap-[0.12em] empty:hidden">
        {blocks.map((block, i) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: a block stays in place when its outcome changes.
            key={i}
            data-part={block.part}
            data-count={block.part === "unknown" ? undefined : block.count}
            style={widthOf(block.count)}
            className={`${blockClass} min-w-max ${block.look}`}
          >
            {block.figure} {fits(block) && block.label}{" "}
          </span>
        ))}
      </div>
      {blocks
        .filter((block) => block.label !== undefined && !isExplained(block))
        .map((block, i, all) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: as above.
            key={i}
            className={cx("whitespace-nowrap", block.part === "lost" && "font-strong text-diverged")}
          >
            {(i > 0 || block !== blocks.at(-1)) && block.figure} {block.label}
            {i < all.length - 1 ? "; " : " "}
          </span>
        ))}
      <p className="flex w-full gap-[0.12em] text-center text-muted empty:hidden @max-[16em]:flex-wrap">
        {[...origins].map(([origin, count]) => (
          <span key={origin} style={widthOf(count)} className="min-w-max px-[0.2em]">
            {origin}{" "}
          </span>
        ))}
      </p>
    </div>
  );
}
