"use client";
import { Pause, Play, SkipForward, StepBack } from "lucide-react";
import { useRef } from "react";
import { formatCount } from "@/lib/protocol/format";
import type { SoloState } from "@/lib/simulator/playback/controller";
import type { PlayheadCommand } from "@/lib/simulator/playback/playhead";
import { resample } from "@/lib/simulator/playback/resample";
import { speeds, stripMs } from "@/lib/simulator/playback/time";
import { textWidth } from "../map/labels";
import { SiteMark } from "../site/site-mark";
import { lossWordsOf } from "../site/situation-text";
import { cx } from "../ui/cx";
import { clockTime } from "../ui/format";
import { useDrawnWidth } from "../ui/use-size";
import { AvailabilityStrip, availabilityLabel } from "./availability-strip";
import { labelOnTimeline } from "./timeline-label";

/** The minimum span, so that a run that has just started does not fill the bar. */
const minSpanMs = 30_000;
const labelSizePx = 14;
const lossIconPx = 21;
const labelWidthOf = (label: string) => (textWidth(label) + 0.5) * labelSizePx;

/** The state that the timeline needs, from a live or recorded run. */
export type TimeState = Pick<
  SoloState,
  "atMs" | "headMs" | "isPlaying" | "speed" | "served" | "actions" | "lossMarkers" | "snapshot"
>;

/** Playback controls and a timeline of actions, write availability and lost writes. */
export function TimeBar({
  client,
  state,
  nameOf,
  onWhy,
  onEdit,
  lengthMs = minSpanMs,
  incidentTime = null,
}: {
  readonly client: { readonly do: (command: PlayheadCommand) => void };
  readonly state: TimeState;
  readonly nameOf: (site: string) => string;
  /** Called when a loss marker is clicked. Null makes the markers non-interactive. */
  readonly onWhy: ((atMs: number) => void) | null;
  /** Undoes or single-steps, which only a live run supports. */
  readonly onEdit?: (command: { readonly do: "undo" } | { readonly do: "step" }) => void;
  /** The initial span of the timeline. */
  readonly lengthMs?: number;
  /** For a real outage: its wall-clock time and a note on the simulation's speed. */
  readonly incidentTime?: { readonly clock: string; readonly pace: string } | null;
}) {
  const { atMs, headMs, isPlaying, speed } = state;
  const nextSpeed = speeds[(speeds.indexOf(speed as (typeof speeds)[number]) + 1) % speeds.length] ?? 1;
  const button = "flex min-h-13 min-w-13 items-center justify-center rounded-[0.875rem] font-strong";
  return (
    <section
      aria-label="Time"
      className="flex items-center gap-x-8 gap-y-2 border-t border-line bg-surface px-6 pt-2.5 pb-1 max-lg:flex-wrap max-lg:px-4 max-sm:gap-x-2"
    >
      <div className="flex items-center gap-2">
        {onEdit && (
          <button
            type="button"
            aria-label="Undo the last action"
            title="Undo"
            disabled={state.actions.length === 0}
            className={`${button} bg-sunken disabled:opacity-40`}
            onClick={() => onEdit({ do: "undo" })}
          >
            <StepBack aria-hidden="true" className="size-5" />
          </button>
        )}
        <button
          type="button"
          aria-label={isPlaying ? "Pause playback" : "Play"}
          className="flex size-19 items-center justify-center rounded-[1.25rem] bg-text text-canvas max-sm:size-14"
          onClick={() => client.do(isPlaying ? { do: "pause" } : { do: "play", speed })}
        >
          {isPlaying ? (
            <Pause aria-hidden="true" className="size-8 fill-current" />
          ) : (
            <Play aria-hidden="true" className="size-8 fill-current" />
          )}
        </button>
        <button
          type="button"
          aria-label={`Speed ${speed} times; press for ${nextSpeed} times`}
          className={`${button} bg-sunken tabular-nums`}
          onClick={() => client.do({ do: "play", speed: nextSpeed })}
        >
          {speed}×
        </button>
        {!isPlaying && onEdit && (
          <button
            type="button"
            aria-label="Step to the next event"
            title="Step to the next event"
            className={`${button} bg-sunken`}
            onClick={() => onEdit({ do: "step" })}
          >
            <SkipForward aria-hidden="true" className="size-5" />
          </button>
        )}
      </div>
      <div className="min-w-64 flex-1 max-lg:order-last max-lg:basis-full">
        <Strip client={client} state={state} nameOf={nameOf} onWhy={onWhy} lengthMs={lengthMs} />
        <p className="text-caption text-muted">{availabilityLabel}</p>
      </div>
      {incidentTime !== null && (
        <p className="ml-auto max-w-48 text-right text-balance max-lg:max-w-36">
          <b className="block text-[1.75rem] leading-tight font-strong tracking-[-0.03em] tabular-nums">
            {incidentTime.clock}
          </b>
          <span className="text-note text-muted">{incidentTime.pace}</span>
        </p>
      )}
      <output
        // On a phone there is room for one clock.
        className={cx(
          "text-title font-city tabular-nums",
          incidentTime === null ? "ml-auto" : "max-lg:hidden",
        )}
        aria-label="Elapsed time"
      >
        {clockTime(atMs)}
        {onEdit && atMs < headMs - stripMs && (
          <button
            type="button"
            className="block text-note font-city underline"
            onClick={() => client.do({ do: "go", atMs: headMs })}
          >
            Skip to {clockTime(headMs)}
          </button>
        )}
      </output>
    </section>
  );
}

/** The availability strip, with faults marked above it and lost writes below. Dragging it seeks. */
function Strip({
  client,
  state,
  nameOf,
  onWhy,
  lengthMs,
}: Omit<Parameters<typeof TimeBar>[0], "lengthMs"> & { readonly lengthMs: number }) {
  const frame = useRef<HTMLDivElement>(null);
  const width = useDrawnWidth(frame);
  const endMs = Math.max(lengthMs, state.headMs);
  const x = (ms: number) => (ms / endMs) * width;
  const losses = mergedLosses(state, x, width);
  return (
    <div ref={frame} className="relative h-30">
      <AvailabilityStrip
        served={resample(state.served, 0, endMs / state.headMs)}
        className="absolute top-11.5 h-11 w-full"
      />
      <svg
        viewBox={`0 0 ${Math.max(1, width)} 120`}
        aria-hidden="true"
        className="absolute inset-0 size-full overflow-visible"
      >
        <path d={`M0 90H${width}`} className="stroke-line" strokeWidth="1.5" />
        <Marks state={state} losses={losses} x={x} width={width} nameOf={nameOf} />
        <path d={`M${x(state.atMs)} 26V92`} className="stroke-text" strokeWidth="4" />
        <circle cx={x(state.atMs)} cy="96" r="10" className="fill-text" />
      </svg>
      <input
        type="range"
        aria-label="Playback position"
        aria-valuetext={clockTime(state.atMs)}
        min={0}
        max={endMs}
        step={100}
        value={state.atMs}
        className="absolute inset-x-0 top-6 h-20 w-full cursor-pointer opacity-0"
        onPointerDown={() => client.do({ do: "pause" })}
        onChange={(event) => {
          client.do({ do: "pause" });
          client.do({ do: "go", atMs: Math.min(state.headMs, event.target.valueAsNumber) });
        }}
      />
      {onWhy !== null &&
        losses.map(({ atMs, lost, isFlipped }) => (
          <button
            key={atMs}
            type="button"
            aria-label={`${lost} ${lossWordsOf(state.snapshot).fate} at ${clockTime(atMs)}: why?`}
            className="absolute top-[6.1rem] h-8 w-20 cursor-pointer rounded-lg"
            style={{ left: `${(x(atMs) - (isFlipped ? 68 : 12)) / 16}rem` }}
            onClick={() => onWhy(atMs)}
          />
        ))}
    </div>
  );
}

function Marks({
  state,
  losses,
  x,
  width,
  nameOf,
}: {
  readonly state: TimeState;
  readonly losses: ReturnType<typeof mergedLosses>;
  readonly x: (ms: number) => number;
  readonly width: number;
  readonly nameOf: (site: string) => string;
}) {
  const actionMarks = state.actions.flatMap((action) => {
    const label = labelOnTimeline(action, nameOf);
    if (label === null || action.atMs > state.headMs) return [];
    const left = Math.min(x(action.atMs) - 3, width - labelWidthOf(label));
    return { atMs: action.atMs, label, left, right: left + labelWidthOf(label) };
  });
  return (
    <>
      {actionMarks.map(({ atMs }) => (
        <path key={atMs} d={`M${x(atMs)} 24V92`} className="stroke-text" strokeWidth="2" />
      ))}
      {withoutOverlaps(actionMarks).map(({ atMs, label, left }) => (
        <text key={atMs} x={left} y="14" fontSize={labelSizePx} className="fill-text font-city">
          {label}
        </text>
      ))}
      {losses.map(({ atMs, lost, isFlipped }, i) => (
        <g key={atMs} transform={`translate(${x(atMs)} 111)`}>
          <g transform="scale(0.7)">
            <SiteMark state="diverged" />
          </g>
          <text
            x={isFlipped ? -13 : 13}
            y="5"
            textAnchor={isFlipped ? "end" : "start"}
            fontSize={labelSizePx}
            className="fill-text font-city"
          >
            {i > 0 ? `${lost} more` : `${formatCount(lost, "write")} ${lossWordsOf(state.snapshot).fate}`}
          </text>
        </g>
      ))}
    </>
  );
}

/** Adds up losses whose labels would overlap. Near the end of the strip, a label is flipped to the left of its icon. */
function mergedLosses(
  { lossMarkers: markers, snapshot }: TimeState,
  x: (ms: number) => number,
  width: number,
) {
  const total = markers.reduce((sum, { lost }) => sum + lost, 0);
  const widest = lossIconPx + labelWidthOf(`${total} writes ${lossWordsOf(snapshot).fate}`);
  const shown = withoutOverlaps(
    markers.map(({ atMs }) => {
      const isFlipped = x(atMs) + widest > width;
      const left = isFlipped ? x(atMs) - widest : x(atMs);
      return { atMs, isFlipped, left, right: left + widest };
    }),
  );
  return shown.map(({ atMs, isFlipped }, i) => {
    const own = markers.filter((each) => each.atMs >= atMs && each.atMs < (shown[i + 1]?.atMs ?? Infinity));
    return { atMs, isFlipped, lost: own.reduce((sum, { lost }) => sum + lost, 0) };
  });
}

/** Drops marks whose labels would overlap. */
function withoutOverlaps<Mark extends Readonly<Record<"left" | "right", number>>>(
  marks: readonly Mark[],
): readonly Mark[] {
  let freeFrom = Number.NEGATIVE_INFINITY;
  return marks.filter(({ left, right }) => {
    if (left < freeFrom) return false;
    freeFrom = right;
    return true;
  });
}
