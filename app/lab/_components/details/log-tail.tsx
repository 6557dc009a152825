"use client";
import { useRef } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { Section } from "@/app/_shared/ui/section";
import { useSize } from "@/app/_shared/ui/use-size";
import type { EngineSnapshot } from "@/lib/engine/types";

/** Approximate width of one log entry in px. Cells stretch to fill the row. */
const cellWidth = { phone: 17, laptop: 20 };
const gap = 2.5;
const maxLostCells = 8;

/**
 * Draws the tail of the replication log. A vertical line marks the latest epoch change, hollow cells are entries not
 * yet received, and dashed cells below are discarded writes.
 */
export function LogTail({
  engine,
  clockErrMs,
  nameOf,
}: {
  readonly engine: EngineSnapshot;
  readonly clockErrMs: number;
  readonly nameOf: NameOf;
}) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 342;
  const isWide = width > 520;
  const count = Math.floor((width + gap) / (isWide ? cellWidth.laptop : cellWidth.phone));
  const tail = logTailOf(engine, count);
  const { lsn } = engine.position;
  const all = lsn + (engine.lagOps ?? 0);
  return (
    <Section
      plain
      title="Replication log"
      aside={`${lsn.toLocaleString("en")} of ${all.toLocaleString("en")} entries. Clock ± ${Math.max(1, Math.round(clockErrMs))} ms`}
    >
      <div ref={box} className="min-h-12">
        {tail.cells.length > 0 && (
          <Cells
            tail={tail}
            width={width}
            nameOf={nameOf}
            step={(width + gap) / count}
            cellHeight={isWide ? 29 : 20}
          />
        )}
      </div>
    </Section>
  );
}

function Cells({
  tail: { cells, newFrom, before, now, lost },
  width,
  step,
  cellHeight,
  nameOf,
}: {
  readonly step: number;
  readonly cellHeight: number;
  readonly tail: LogTailModel;
  readonly width: number;
  readonly nameOf: NameOf;
}) {
  const boundaryX = (newFrom ?? 0) * step - 1.2;
  // A recent epoch has no space for its label on the right of the line.
  const isLate = width - boundaryX < 130;
  const epochLabel = (it: LogTailModel["now"]) => (it === null ? "" : `epoch ${it.epoch}, ${nameOf(it.by)}`);
  const lostLabel = `${lost} lost${before === null ? "" : ` with ${nameOf(before.by)}`}`;
  const missing = cells.filter(({ state }) => state === "missing").length;
  const height = cellHeight + (newFrom === null && lost === 0 ? 26 : 48);
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 -24 ${width} ${height}`}
      role="img"
      aria-label={`Latest log entries, ${epochLabel(now)}. ${missing} not yet replicated to this city. ${lost > 0 ? `${lostLabel}.` : ""}`}
      className="block overflow-visible"
    >
      {cells.map(({ lsn, state }, i) =>
        state === "missing" ? (
          <rect
            key={lsn}
            x={i * step + 1}
            y="1"
            width={step - gap - 2}
            height={cellHeight - 2}
            rx="3"
            className="fill-none stroke-outline"
            strokeWidth="2"
          />
        ) : (
          <rect
            key={lsn}
            x={i * step}
            width={step - gap}
            height={cellHeight}
            rx="3"
            className={i < (newFrom ?? 0) ? "fill-replica opacity-45" : "fill-replica"}
          />
        ),
      )}
      {Array.from({ length: Math.min(lost, maxLostCells) }, (_, i) => (
        <rect
          // biome-ignore lint/suspicious/noArrayIndexKey: these shapes have no ids.
          key={i}
          x={boundaryX + 2.2 + i * step}
          y={cellHeight + 8}
          width={step - gap - 2}
          height="12"
          rx="3"
          className="fill-none stroke-diverged"
          strokeWidth="2"
          strokeDasharray="4 3"
        />
      ))}
      {newFrom !== null && (
        <path d={`M${boundaryX}-12V${cellHeight + 22}`} className="stroke-text" strokeWidth="2.5" />
      )}
      <g fontSize="14" className="fill-text">
        {newFrom !== null && !isLate && boundaryX > 110 && (
          <text x={boundaryX - 8} y="-7.7" textAnchor="end" className="fill-muted">
            {epochLabel(before)}
          </text>
        )}
        <text
          x={isLate ? boundaryX - 8 : boundaryX + (newFrom === null ? 1.2 : 8)}
          y="-7.7"
          textAnchor={isLate ? "end" : "start"}
          className="font-[650]"
        >
          {epochLabel(now)}
        </text>
        {lost > 0 && (
          <text x={boundaryX + 8 + Math.min(lost, maxLostCells) * step} y={cellHeight + 19.9}>
            {lostLabel}
          </text>
        )}
      </g>
    </svg>
  );
}

/** One log entry. */
type Cell = { readonly lsn: number; readonly epoch: number; readonly state: "here" | "missing" };
type LogTailModel = {
  readonly cells: readonly Cell[];
  /** Index of the current epoch's first cell; null if all cells belong to one epoch. */
  readonly newFrom: number | null;
  readonly before: { readonly epoch: number; readonly by: string } | null;
  readonly now: { readonly epoch: number; readonly by: string } | null;
  /** Number of writes that this site has discarded. */
  readonly lost: number;
};

/** The last `count` log positions, including entries that this site knows about but has not received. */
export function logTailOf(engine: EngineSnapshot, count: number): LogTailModel {
  const { position, reigns, discarded } = engine;
  const missing = Math.min(engine.lagOps ?? 0, Math.floor(count / 3));
  const end = position.lsn + missing;
  const first = Math.max(1, end - count + 1);
  const epochAt = (lsn: number) => reigns.findLast(({ beginLsn }) => beginLsn <= lsn) ?? null;
  const last = epochAt(end);
  const cells = Array.from({ length: Math.max(0, end - first + 1) }, (_, i) => {
    const lsn = first + i;
    const state = lsn <= position.lsn ? ("here" as const) : ("missing" as const);
    return { lsn, epoch: epochAt(lsn)?.epoch ?? position.epoch, state };
  });
  const begin = last === null ? -1 : cells.findIndex(({ lsn }) => lsn >= last.beginLsn);
  const newFrom = begin > 0 ? begin : null;
  return {
    cells,
    newFrom,
    before: newFrom === null ? null : epochAt((last?.beginLsn ?? 1) - 1),
    now: last,
    lost: discarded.length,
  };
}
