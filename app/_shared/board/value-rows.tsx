/** Versions of a value, one to a row. Sized in em, so it serves the board, the projector's slides and a phone. */

import type { CSSProperties } from "react";
import { Label } from "../mechanisms/parts";
import { type Fate, WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";

export type Chip = {
  readonly text: string;
  /** A `removed` item is struck out. */
  readonly look: Fate | "removed";
  readonly side?: number | undefined;
};

export type ValueRow = {
  readonly title: string;
  readonly sites?: readonly string[];
  readonly notes: readonly string[];
  /** Absent for a row that no side or writer owns, such as the merged value. */
  readonly tint?: string | undefined;
  /** Either one list, or a list for each of the `columns`. */
  readonly cells: readonly (readonly Chip[])[];
};

const rowClass =
  "grid items-center gap-x-[0.6em] gap-y-[0.3em] px-[0.75em] @[30em]:grid-cols-[var(--head)_minmax(0,1fr)]";
const cellsClass =
  "grid grid-cols-3 gap-[0.25em] @[30em]:auto-cols-fr @[30em]:grid-flow-col @[30em]:grid-cols-none";

type Props = {
  readonly rows: readonly ValueRow[];
  readonly columns?: readonly string[] | undefined;
  /** The width of the titles. It is fixed, so that the items stay in place when a row is added. */
  readonly headEm?: number;
  /** The reader's own city, which is marked. */
  readonly own?: string | undefined;
};

export function ValueRows({ rows, columns, headEm = 13, own }: Props) {
  return (
    <div
      data-values
      style={{ "--head": `${headEm}em` } as CSSProperties}
      className="@container leading-[1.15] print-exact"
    >
      {columns && (
        <div aria-hidden="true" className={cx(rowClass, "pb-[0.2em] @max-[30em]:hidden")}>
          <div className={cx(cellsClass, "col-start-2 text-center text-[0.9em] text-muted")}>
            {columns.map((column) => (
              <span key={column}>{column} </span>
            ))}
          </div>
        </div>
      )}
      <ul className="grid grid-cols-1 gap-[0.3em]">
        {rows.map(({ title, sites = [], notes, tint, cells }, i) => (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: one site may have written several versions.
            key={i}
            className={cx(
              rowClass,
              "rounded-[0.6em] py-[0.45em]",
              tint ?? "bg-sunken",
              !tint && rows[i - 1]?.tint && "mt-[0.4em]",
            )}
          >
            <p className="min-w-0">
              <b className="block text-[1.1em] font-strong">
                <Label text={title} isOwn={sites.includes(own ?? "")} />{" "}
              </b>
              {notes.map((note) => (
                <small key={note} className="block text-[0.875em] text-muted tabular-nums">
                  {note}{" "}
                </small>
              ))}
            </p>
            {columns ? <Columns columns={columns} cells={cells} /> : <Chips chips={cells.flat()} />}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Columns({ columns, cells }: { readonly columns: readonly string[] } & Pick<ValueRow, "cells">) {
  return (
    <div className={cx(cellsClass, "text-center text-[0.8em]")}>
      {columns.map((column, i) => (
        <p key={column} className="grid min-w-0 grid-cols-1 content-start gap-[0.2em]">
          <small className="text-[1em] text-muted @[30em]:sr-only">{column} </small>
          {cells[i]?.map((chip) => (
            <ChipMark key={chip.text} {...chip} className="px-[0.1em]" />
          ))}
        </p>
      ))}
    </div>
  );
}

export function Chips({ chips }: { readonly chips: readonly Chip[] }) {
  return (
    <p translate="no" className="flex min-w-0 flex-wrap items-center gap-[0.25em]">
      {chips.map((chip, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: siblings may be equal.
        <ChipMark key={i} {...chip} className="px-[0.4em]" />
      ))}
    </p>
  );
}

function ChipMark({ text, look, side, className }: Chip & { readonly className: string }) {
  if (look === "removed")
    return (
      <s className={cx("font-strong text-muted", className)}>
        {text}
        <span className="sr-only">, removed</span>{" "}
      </s>
    );
  return (
    <WriteMark
      fate={look}
      side={side}
      className={cx("h-auto! min-h-[1.9em] whitespace-normal! wrap-anywhere", className)}
    >
      {text}{" "}
    </WriteMark>
  );
}
