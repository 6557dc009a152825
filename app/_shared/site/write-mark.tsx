import type { ComponentProps } from "react";
import { cx } from "../ui/cx";

/** What became of a write decides how it looks, on every page. */
export const fateLooks = {
  before: "border-transparent bg-line text-text",
  kept: "border-transparent bg-replica text-replica-ink",
  /** Kept, and written in a later epoch than the entries before it. */
  newer: "border-transparent bg-newer text-newer-ink",
  pending: "border-dashed border-outline text-text",
  lost: "border-dashed border-diverged text-diverged",
  /** A read that missed a saved write. */
  stale: "border-transparent bg-diverged text-diverged-ink",
  /** The place of a write that this site does not have. */
  absent: "border-transparent bg-text/6",
} as const;

export type Fate = keyof typeof fateLooks;

const sideFills = ["bg-ice-cliff", "bg-sand-cliff", "bg-heath-cliff"];

type Props = Pick<ComponentProps<"span">, "children" | "className" | "style"> & {
  readonly fate: Fate;
  /** How many writes a block of a bar stands for. */
  readonly count?: number | undefined;
  /** Kept writes take the colour of the side that made them. Sides after the third share one. */
  readonly side?: number | undefined;
  /** For screen readers, which cannot see its look. */
  readonly meaning?: string | undefined;
};

/** One write as a cell of a log, or several as a block of a bar. Sized in em. */
export function WriteMark({ fate, count, side, meaning, className, style, children }: Props) {
  return (
    <span
      data-part={fate}
      data-count={count}
      style={style}
      className={cx(
        "relative grid h-[1.9em] place-items-center rounded-[0.3em] border-[0.1em] font-strong whitespace-nowrap tabular-nums print-exact",
        count === undefined ? "min-w-0" : "min-w-max px-[0.1em]",
        fate === "kept" && side !== undefined
          ? `border-transparent text-canvas ${sideFills[side] ?? "bg-muted"}`
          : fateLooks[fate],
        className,
      )}
    >
      {children}
      {meaning !== undefined && <span className="sr-only"> {meaning}, </span>}
    </span>
  );
}

/** The last digits are enough to tell the entries of a log apart. */
export const entryNumber = (lsn: number) => (lsn < 1000 ? lsn : `…${String(lsn).slice(-2)}`);
