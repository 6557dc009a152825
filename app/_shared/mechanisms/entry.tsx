import type { ReactNode } from "react";
import { cx } from "../ui/cx";

const looks = {
  held: "border-transparent bg-replica text-replica-ink",
  newer: "border-transparent bg-primary text-primary-ink",
  wrong: "border-transparent bg-diverged text-diverged-ink",
  pending: "border-dashed border-text bg-surface",
  empty: "border-dashed border-outline",
  /** For a board, where dashes mean an uncommitted entry. */
  blank: "border-transparent bg-text/6",
} as const;

/** One entry of a log. `meaning` is for screen readers, which cannot see its colour. */
export function Entry({
  look,
  meaning,
  children,
}: {
  readonly look: keyof typeof looks;
  readonly meaning?: string | undefined;
  readonly children?: ReactNode;
}) {
  return (
    <span
      className={cx(
        "relative grid h-[2em] min-w-0 place-items-center rounded-[0.35em] border-[0.07em] font-strong",
        looks[look],
      )}
    >
      {children}
      {meaning !== undefined && <span className="sr-only"> {meaning}, </span>}
    </span>
  );
}

/** The last digits are enough to tell the entries apart. */
export const entryNumber = (lsn: number) => (lsn < 1000 ? lsn : `…${String(lsn).slice(-2)}`);
