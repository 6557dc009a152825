import type { ReactNode } from "react";
import { seconds } from "@/lib/protocol/format";
import type { TermId } from "@/lib/teaching/glossary/glossary";
import { Term } from "../../glossary/term";
import { LossMark } from "../../site/site-mark";
import { cx } from "../../ui/cx";
import { AvailabilityStrip, availabilityLabel } from "../availability-strip";
import type { LabelledFaultSpan } from "../fault-spans";
import type { RowGroup } from "./what-if-groups";
import type { BaselineOwner, VariantResult } from "./what-if-text";
import type { Variant } from "./what-if-variants";

type Column = {
  readonly head: string;
  readonly term?: TermId;
  /** Zero and null are muted. */
  readonly cell: (result: VariantResult) => ReactNode;
};

const stillDown = (pct: number) => (
  <span className="block py-0.5 leading-none max-sm:whitespace-normal">
    still down {pct < 100 && <span className="block text-caption font-normal">in {pct}% of cities</span>}
  </span>
);

const rejectedColumn: Column = { head: "Rejected", cell: ({ row }) => row.rejections?.count ?? 0 };
/** A phone shows the first two without scrolling. */
const mainColumns: readonly Column[] = [
  {
    head: "Writes\nlost",
    cell: ({ row }) =>
      row.lostWrites && (
        <>
          <LossMark className="inline size-4 align-[-0.1em]" /> {row.lostWrites}
        </>
      ),
  },
  {
    head: "Longest\nwait",
    cell: ({ row }) =>
      row.stillDownPct > 0 ? stillDown(row.stillDownPct) : row.worstMs && seconds(row.worstMs),
  },
  { head: "Stale\nreads", term: "stale-read", cell: ({ row }) => row.staleReads },
];
const moreColumns: readonly Column[] = [
  {
    head: "Downtime",
    cell: ({ row }) => (row.stillDownPct === 100 ? stillDown(100) : row.downMs && seconds(row.downMs)),
  },
  { head: "Conflicts", term: "write-conflict", cell: ({ row }) => row.conflicts },
  { head: "Timeouts", cell: ({ row }) => row.unknownOps },
  {
    head: "Write latency,\nfaults included",
    cell: ({ row }) => (row.writeP50Ms === null ? null : `${Math.max(1, Math.round(row.writeP50Ms))} ms`),
  },
];

export function WhatIfTable({
  groups,
  hasMoreColumns,
  spans,
  durationMs,
  owner,
  onOpen,
}: {
  readonly groups: readonly RowGroup[];
  readonly hasMoreColumns: boolean;
  readonly spans: readonly LabelledFaultSpan[];
  readonly durationMs: number;
  readonly owner: BaselineOwner;
  readonly onOpen: (variant: Variant) => void;
}) {
  const hasCapacity = groups.some(({ rows }) => rows.some(({ row }) => row.rejections !== undefined));
  const columns = [
    ...(hasCapacity ? [rejectedColumn] : []),
    ...mainColumns,
    ...(hasMoreColumns ? moreColumns : []),
  ];
  return (
    <>
      <div className="relative -mx-4 overflow-x-auto px-4">
        <table className="mt-1 w-full border-collapse text-right tabular-nums">
          <thead className="text-note text-muted">
            <tr className="border-b border-line align-bottom *:px-1.5 *:py-1 *:font-normal sm:*:px-2.5">
              <th className="text-left">
                <span className="sr-only">System</span>
                <span className="text-caption sm:hidden">{availabilityLabel}</span>
              </th>
              <th className="relative h-14 text-left align-top whitespace-nowrap max-sm:hidden">
                <Term id="availability">{availabilityLabel}</Term>
                <FaultBrackets spans={spans} durationMs={durationMs} />
              </th>
              {columns.map(({ head, term }) => (
                <th key={head} className="whitespace-pre">
                  {term === undefined ? head : <Term id={term}>{head}</Term>}
                </th>
              ))}
            </tr>
          </thead>
          {groups.map(({ label, rows }) => (
            <tbody key={label}>
              {label !== null && (
                <tr className="border-b border-line">
                  <th
                    scope="rowgroup"
                    colSpan={2 + columns.length}
                    className="px-1.5 pt-1.5 text-left text-note font-city text-muted sm:px-2.5"
                  >
                    {label}
                  </th>
                </tr>
              )}
              {rows.map((result) => (
                <Row
                  key={result.variant.id}
                  result={result}
                  columns={columns}
                  owner={owner}
                  onOpen={onOpen}
                />
              ))}
            </tbody>
          ))}
        </table>
      </div>
      <p className="mt-3 text-note text-muted">
        Lost writes were acknowledged but did not survive. Longest wait is the longest time for which one
        city’s clients could not write.{" "}
        {hasMoreColumns &&
          "Downtime is the longest observed time in which no client could. Write latency is the median over the whole run. "}
        Select a system to watch its run.
      </p>
    </>
  );
}

/** Marks the fault intervals above the availability strips. */
function FaultBrackets({
  spans,
  durationMs,
}: {
  readonly spans: readonly LabelledFaultSpan[];
  readonly durationMs: number;
}) {
  const pct = (ms: number) => `${(100 * ms) / durationMs}%`;
  let nextFreeFraction = 0;
  return (
    <span aria-hidden="true" className="absolute inset-x-2.5 bottom-0.5 block h-7">
      {spans.map(({ label, fromMs, toMs }) => {
        // Omit a label that would overlap the previous one. Its bracket is still drawn.
        const hasRoom = fromMs / durationMs >= nextFreeFraction;
        if (hasRoom) nextFreeFraction = fromMs / durationMs + 0.3;
        return (
          <span key={fromMs}>
            <span
              className="absolute bottom-0 h-2.5 border-2 border-b-0 border-text"
              style={{ left: pct(fromMs), width: pct(toMs - fromMs) }}
            />
            {hasRoom && (
              <span
                className="absolute bottom-2.5 font-city whitespace-nowrap text-text"
                style={fromMs > durationMs * 0.7 ? { right: 0 } : { left: pct(fromMs) }}
              >
                {label}
              </span>
            )}
          </span>
        );
      })}
    </span>
  );
}

function Row({
  result,
  columns,
  owner,
  onOpen,
}: {
  readonly result: VariantResult;
  readonly columns: readonly Column[];
  readonly owner: BaselineOwner;
  readonly onOpen: (variant: Variant) => void;
}) {
  const { row, variant } = result;
  const { name, detail, isBaseline } = variant;
  return (
    <tr
      className={cx(
        "border-b border-line",
        isBaseline && "bg-surface outline-3 -outline-offset-1 outline-text",
      )}
    >
      <th scope="row" className="px-1.5 py-1 text-left font-normal sm:px-2.5 sm:whitespace-nowrap">
        <button type="button" className="text-left hover:underline" onClick={() => onOpen(variant)}>
          <b className="font-strong text-base">{name}</b> <span className="text-muted">{detail}</span>
          {isBaseline && (
            <span className="ml-3 max-sm:inline-block rounded-full bg-text px-3 py-0.5 whitespace-nowrap max-sm:ml-1 max-sm:px-2 text-note font-strong text-canvas">
              {owner === "recording" ? "this run" : "yours"}
            </span>
          )}
        </button>
        <AvailabilityStrip served={row.served} className="mt-1 h-5 w-30 sm:hidden" />
      </th>
      <td className="w-[27rem] px-2.5 max-sm:hidden">
        <AvailabilityStrip served={row.served} className="h-5.5 w-full" />
      </td>
      {columns.map(({ head, cell }) => (
        <td
          key={head}
          className={cx(
            "px-1.5 text-words whitespace-nowrap sm:px-2.5",
            cell(result) ? "font-strong" : "text-muted",
          )}
        >
          {cell(result) ?? "–"}
        </td>
      ))}
    </tr>
  );
}
