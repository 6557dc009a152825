import { textWidth } from "./labels";
import { gaugePlaceholder } from "./types";

/** The part of a label that its gauge takes, including the gap before the name, at font size 1. */
export const gaugeSlotWidth = textWidth(gaugePlaceholder);
export const gaugeWidth = gaugeSlotWidth - 0.3;

/** A site's load as a figure on a bar. Its size is fixed, so that a new reading moves nothing. */
export function LoadGauge({
  pct,
  left,
  middle,
  size,
}: {
  readonly pct: number | null;
  readonly left: number;
  readonly middle: number;
  /** The label's font size. */
  readonly size: number;
}) {
  const isOver = pct !== null && pct > 100;
  const width = gaugeWidth * size;
  const bar = { x: left, y: middle - size * 0.54, height: size * 1.08, rx: size * 0.16 };
  return (
    <g className="pointer-events-none">
      <rect {...bar} width={width} strokeWidth={size * 0.06} className="fill-canvas stroke-muted" />
      <rect
        {...bar}
        width={width * Math.min(1, (pct ?? 0) / 100)}
        className={isOver ? "fill-suspect" : "fill-replica opacity-45"}
      />
      <text
        x={left + width / 2}
        y={middle + size * 0.3}
        textAnchor="middle"
        fontSize={size * 0.84}
        className={`tabular-nums ${isOver ? "fill-suspect-ink font-strong" : "fill-text font-city"}`}
      >
        {readingOf(pct)}
      </text>
    </g>
  );
}

function readingOf(pct: number | null): string {
  if (pct === null) return "–";
  return pct < 1000 ? `${pct}%` : `${Math.round(pct / 100)}×`;
}
