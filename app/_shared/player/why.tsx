"use client";
import { ChevronLeft, Minus, Plus } from "lucide-react";
import { useEffect, useMemo, useRef, useState } from "react";
import type { Loss } from "@/lib/analysis/diagrams/space-time/losses";
import type { SpaceTimeQuery, SpaceTimeWindow } from "@/lib/analysis/diagrams/space-time/space-time";
import type { Stops } from "@/lib/analysis/watch/stops";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { Mechanism } from "@/lib/protocol/lab/mechanism";
import { primaryTerm } from "@/lib/protocol/primary-term";
import type { CheckedRun } from "@/lib/simulator/playback/recorded-run";
import { MechanismDiagrams } from "../mechanisms/mechanism-diagram";
import { SpaceTimeDiagram } from "../space-time/space-time-diagram";
import {
  groupStopsByKind,
  type Stop,
  type StopKind,
  type StopsByKind,
  stopAt,
  stopKinds,
} from "../space-time/stops";
import { clockTime } from "../ui/format";
import { PagePlaceholder } from "../ui/page-placeholder";
import { useEscape } from "../ui/use-escape";
import { useDrawnWidth } from "../ui/use-size";
import { AvailabilityStrip, availabilityLabel } from "./availability-strip";
import { Checks, proofsOf } from "./checks";
import { DiagramEventList } from "./diagram-event-list";
import type { RunQueries } from "./solo-client";
import type { TimeState } from "./time-bar";

const minSpanMs = 100;
/** The span shown when the run has no stops. */
const defaultSpanMs = 4000;
const noStops: Stops = {
  losses: [],
  staleReads: [],
  primaryChanges: [],
  mechanisms: [],
  pictures: { losses: [], primaryChanges: [] },
};

/** What the diagram shows: a stop, or a point that the user selected (`index` is then null). */
type DiagramFocus = Pick<Stop, "query" | "caption" | "pictures"> & {
  readonly kind: StopKind;
  readonly index: number | null;
};

/** The "Why?" page: explains lost writes, stale reads, failovers and violations, with their mechanisms and a space-time diagram. */
export function Why({
  run,
  state,
  atMs,
  nameOf,
  onClose,
}: {
  readonly run: RunQueries;
  readonly state: Pick<TimeState, "headMs" | "served" | "snapshot">;
  /** The page opens at the stop nearest to this time. */
  readonly atMs: number;
  readonly nameOf: (site: string) => string;
  readonly onClose: () => void;
}) {
  useEscape(onClose);
  const [found, setFound] = useState<Stops | null>(null);
  const [checked, setChecked] = useState<CheckedRun | "pending" | null>(null);
  const [focus, setFocus] = useState<DiagramFocus | null>(null);
  const slice = useDiagramSlice(run, focus?.query ?? null);
  const primary = primaryTerm(state.snapshot.view.cluster.mode);
  const names = useRef(nameOf);
  names.current = nameOf;
  const stops = useMemo(() => {
    const proofs = checked === null || checked === "pending" ? [] : proofsOf(checked);
    return groupStopsByKind(found ?? noStops, proofs, (site) => names.current(site), primary);
  }, [found, checked, primary]);
  const endMs = state.headMs;
  useEffect(() => {
    void run.stops().then((all) => {
      setFound(all);
      const by = groupStopsByKind(all, [], (site) => names.current(site), primary);
      const first = stopAt(by, all, atMs);
      const stop = first === null ? undefined : by[first.kind][first.index];
      const fromMs = Math.max(0, atMs - defaultSpanMs);
      const query = { fromMs, toMs: fromMs + defaultSpanMs, ops: [], areLost: false };
      const nothing = {
        query,
        caption: () => ["No writes were lost in this run."],
        kind: "losses",
        index: null,
      } as const;
      setFocus(first === null || stop === undefined ? nothing : { ...stop, ...first });
    });
  }, [run, atMs, primary]);
  if (found === null || focus === null) return <PagePlaceholder title="Why?" />;

  const { query, kind, index } = focus;
  const loss = kind === "losses" && index !== null ? found.losses[index] : undefined;
  const lineName = (node: string) =>
    node === "edge" ? "Clients" : node === "coordinator" ? "Coordinator" : nameOf(node);

  function goTo(next: StopKind, at: number): void {
    const stop = stops[next][at];
    if (stop !== undefined) setFocus({ ...stop, kind: next, index: at });
  }
  function choose(node: string, chosenMs: number): void {
    const title = [`${lineName(node)} at ${clockTime(chosenMs)}:`, "its causes and effects."];
    setFocus((old) =>
      old === null
        ? old
        : {
            ...old,
            index: null,
            query: { ...old.query, chosen: { node, atMs: chosenMs } },
            caption: () => title,
          },
    );
  }
  function pan(fromMs: number, toMs: number): void {
    const span = Math.min(Math.max(minSpanMs, toMs - fromMs), endMs);
    const start = Math.min(Math.max(0, fromMs), endMs - span);
    setFocus((old) => old && { ...old, query: { ...old.query, fromMs: start, toMs: start + span } });
  }
  function zoom(by: number): void {
    const [middle, half] = [(query.fromMs + query.toMs) / 2, ((query.toMs - query.fromMs) / 2) * by];
    pan(middle - half, middle + half);
  }
  return (
    <main className="mx-auto min-h-page w-full max-w-[120rem] px-8 py-6 max-lg:px-4">
      <header className="flex flex-wrap items-start justify-between gap-x-6 gap-y-3">
        <h1
          className="min-h-[2em] font-strong text-headline max-lg:text-title min-[112rem]:text-[3.5rem]"
          aria-live="polite"
        >
          {focus.caption(slice).map((sentence) => (
            <span key={sentence} className="block">
              {sentence}
            </span>
          ))}
        </h1>
        <nav aria-label="What went wrong" className="flex flex-wrap items-center gap-2.5">
          <StopNav stops={stops} kind={kind} index={index} onStop={goTo} />
          <button
            type="button"
            className={`${button} bg-surface px-5 inset-ring-[1.5px] inset-ring-outline`}
            onClick={onClose}
          >
            Back to the run
          </button>
        </nav>
      </header>
      {loss !== undefined && loss.count > 1 && (
        <p className="mt-2 text-words text-muted">
          {loss.count} writes were lost together, including this one.
        </p>
      )}
      <MechanismDiagrams
        all={focus.pictures ?? nearestOfEachKind(found.mechanisms, query.toMs)}
        nameOf={nameOf}
        className="mt-4 max-w-[100em] rounded-3xl bg-surface p-5 text-label lg:text-words"
      />
      <div className="mt-3 h-[min(46rem,55*var(--vh))] min-h-80">
        {slice !== null && (
          <SpaceTimeDiagram
            slice={index === null ? slice : causesIn(slice)}
            sites={state.snapshot.sites.map(({ id }) => id)}
            primary={primary}
            isEverySiteWritable={everySiteWrites(state.snapshot.view.cluster.mode)}
            nameOf={lineName}
            onChoose={choose}
            onMove={(byMs) => pan(query.fromMs + byMs, query.toMs + byMs)}
          />
        )}
      </div>
      <div className="mt-4 flex items-center gap-3">
        <button type="button" aria-label="Zoom out" className={`${button} bg-sunken`} onClick={() => zoom(2)}>
          <Minus aria-hidden="true" className="size-5" />
        </button>
        <button
          type="button"
          aria-label="Zoom in"
          className={`${button} bg-sunken`}
          onClick={() => zoom(0.5)}
        >
          <Plus aria-hidden="true" className="size-5" />
        </button>
        <OverviewBar state={state} losses={found.losses} shown={query} onPan={pan} />
      </div>
      {slice !== null && (
        <DiagramEventList slice={slice} primary={primary} nameOf={lineName} onChoose={choose} />
      )}
      <Checks
        checked={checked}
        onRequest={() => {
          setChecked("pending");
          run.checked().then(setChecked, () => setChecked(null));
        }}
        onOpen={(at) => {
          goTo("proofs", at);
          window.scrollTo({ top: 0 });
        }}
      />
    </main>
  );
}

/** Later and unrelated traffic would bury a stop's explanation. Selecting a point shows every message. */
const causesIn = (slice: SpaceTimeWindow): SpaceTimeWindow => ({
  ...slice,
  strokes: slice.strokes.filter(
    ({ weight, isDropped }) => isDropped || weight === "own" || weight === "past",
  ),
});

/** For a stop that has no pictures of its own. */
function nearestOfEachKind(all: readonly Mechanism[], atMs: number): readonly Mechanism[] {
  const distance = (each: Mechanism) => Math.abs(each.atMs - atMs);
  const byDistance = all.toSorted((a, b) => distance(a) - distance(b));
  return all.filter((each) => byDistance.find(({ kind }) => kind === each.kind) === each);
}

/** Fetches a slice of the diagram. One request is in flight at a time, and only the latest is queued. */
function useDiagramSlice(run: RunQueries, query: SpaceTimeQuery | null): SpaceTimeWindow | null {
  const [slice, setSlice] = useState<SpaceTimeWindow | null>(null);
  const queued = useRef<SpaceTimeQuery | null>(null);
  const isFetching = useRef(false);
  useEffect(() => {
    queued.current = query;
    async function fetchQueued(): Promise<void> {
      if (isFetching.current) return;
      isFetching.current = true;
      while (queued.current !== null) {
        const next = queued.current;
        queued.current = null;
        // After a failure the previous slice stays, and the next pan or zoom tries again.
        await run.slice(next).then(setSlice, reportError);
      }
      isFetching.current = false;
    }
    void fetchQueued();
  }, [run, query]);
  return slice;
}

const button =
  "inline-flex min-h-12 min-w-12 items-center justify-center rounded-[1.125rem] px-3 font-strong";

/** Previous and next buttons for the stops, and a selector if there are several kinds. */
function StopNav({
  stops,
  kind,
  index,
  onStop,
}: {
  readonly stops: StopsByKind;
  readonly kind: StopKind;
  /** Index of the current stop, or null if none is shown. */
  readonly index: number | null;
  readonly onStop: (kind: StopKind, index: number) => void;
}) {
  const present = (Object.keys(stopKinds) as readonly StopKind[]).filter((each) => stops[each].length > 0);
  const count = stops[kind].length;
  if (count === 0) return null;
  const { one } = stopKinds[kind];
  const go = (by: number) => onStop(kind, ((index ?? (by > 0 ? -1 : 0)) + by + count) % count);
  return (
    <>
      {index !== null && count > 1 && (
        <span className="text-muted tabular-nums">
          {index + 1} of {count}
        </span>
      )}
      {present.length > 1 && (
        <select
          aria-label="Type of event"
          value={kind}
          className="min-h-12 rounded-[1.125rem] bg-surface px-3 font-city inset-ring-[1.5px] inset-ring-outline"
          onChange={({ target }) => onStop(target.value as StopKind, 0)}
        >
          {present.map((each) => (
            <option key={each} value={each}>
              {stopKinds[each].many} ({stops[each].length})
            </option>
          ))}
        </select>
      )}
      {count > 1 && (
        <button
          type="button"
          aria-label={`Previous ${one}`}
          className={`${button} bg-sunken`}
          onClick={() => go(-1)}
        >
          <ChevronLeft aria-hidden="true" className="size-5" />
        </button>
      )}
      {(count > 1 || index === null) && (
        <button type="button" className={`${button} bg-text px-5 text-canvas`} onClick={() => go(1)}>
          Next {one}
        </button>
      )}
    </>
  );
}

/** An overview of the whole run: availability, lost writes and the range that the diagram shows. */
function OverviewBar({
  state,
  losses,
  shown,
  onPan,
}: {
  readonly state: Pick<TimeState, "headMs" | "served" | "snapshot">;
  readonly losses: readonly Loss[];
  readonly shown: { readonly fromMs: number; readonly toMs: number };
  readonly onPan: (fromMs: number, toMs: number) => void;
}) {
  const frame = useRef<HTMLDivElement>(null);
  const width = useDrawnWidth(frame);
  const x = (ms: number) => (ms / Math.max(1, state.headMs)) * width;
  const half = (shown.toMs - shown.fromMs) / 2;
  return (
    <div ref={frame} className="relative mb-4 h-16 min-w-0 flex-1">
      <AvailabilityStrip served={state.served} className="absolute top-2 h-7 w-full" />
      <p className="absolute top-full right-0 text-caption whitespace-nowrap text-muted">
        {availabilityLabel}
      </p>
      <svg
        viewBox={`0 0 ${Math.max(1, width)} 64`}
        aria-hidden="true"
        className="absolute inset-0 size-full overflow-visible"
      >
        {losses.map(({ op, goneAtMs }) => (
          <path key={op} d={`M${x(goneAtMs)} 46l8 8-8 8-8-8z`} className="fill-diverged" />
        ))}
        <rect
          x={x(shown.fromMs)}
          y={2}
          width={Math.max(6, x(shown.toMs - shown.fromMs))}
          height={40}
          rx={8}
          className="fill-none stroke-text"
          strokeWidth="3"
        />
      </svg>
      <input
        type="range"
        aria-label="Time shown in the diagram"
        aria-valuetext={`${clockTime(shown.fromMs)} to ${clockTime(shown.toMs)}`}
        min={0}
        max={Math.max(1, Math.round(state.headMs))}
        step={100}
        value={shown.fromMs + half}
        className="absolute inset-0 size-full cursor-pointer opacity-0"
        onChange={({ target }) => onPan(target.valueAsNumber - half, target.valueAsNumber + half)}
      />
    </div>
  );
}
