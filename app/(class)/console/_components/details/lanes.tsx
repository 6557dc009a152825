"use client";
import { useMemo, useRef, useState } from "react";
import { type SiteState, siteStateOf, stateColours } from "@/app/_shared/site/site-state";
import { Choice } from "@/app/_shared/ui/choice";
import { clockTime } from "@/app/_shared/ui/format";
import { useDrawnWidth } from "@/app/_shared/ui/use-size";
import { faultIntervalsOf } from "@/lib/analysis/history/cluster/fault-intervals";
import type { ClusterHistory } from "@/lib/analysis/history/cluster/history";
import { historyOf } from "@/lib/analysis/history/cluster/history";
import type { Interval } from "@/lib/analysis/history/interval";
import { intervalsOf } from "@/lib/analysis/history/interval";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { epochTerm } from "@/lib/protocol/primary-term";
import type { TraceEvent } from "@/lib/protocol/trace";

const nameWidth = 96;
const rowHeight = 22;
const recentMs = 120_000;
const periods = [
  { value: "all", text: "Whole run" },
  { value: "recent", text: "Last 2 minutes" },
];
const minTickGap = 80;
const top = 20;
const bottom = 18;
const epochNameWidth = 54;
/** Relative to the row, so that states differ by more than colour. */
const barHeight: Record<SiteState, number> = {
  primary: 1,
  replica: 0.56,
  syncing: 0.3,
  suspect: 0.56,
  learner: 0.56,
  customer: 0.3,
  diverged: 0.8,
  dead: 0.56,
  empty: 0,
};

/**
 * Swimlane chart of a pod's history, with one row per site. Bars show each site's state, vertical rules mark new
 * epochs, brackets mark cut links and a band marks the latest outage. Hidden from screen readers, which get the event
 * feed instead.
 */
export function Lanes({
  pod,
  events,
}: {
  readonly pod: PodSnapshot;
  readonly events: readonly TraceEvent[];
}) {
  const frame = useRef<HTMLDivElement>(null);
  const width = useDrawnWidth(frame);
  const sites = pod.sites.filter((site) => site.status !== "empty");
  const history = useMemo(() => historyOf(events), [events]);
  const height = top + sites.length * rowHeight + bottom;
  const [period, setPeriod] = useState("all");
  const from = period === "all" ? 0 : Math.max(0, pod.nowMs - recentMs);
  const span = Math.max(10_000, pod.nowMs - from);
  const x = (ms: number) => nameWidth + (Math.min(Math.max(ms - from, 0), span) / span) * (width - nameWidth);
  // The last tick would be cut off by the frame.
  const ticks = tickTimes(from, from + span, width - nameWidth).filter((ms) => x(ms) < width - 20);
  if (width <= nameWidth) return <div ref={frame} />;
  return (
    <div ref={frame}>
      {pod.nowMs > recentMs && (
        <Choice label="Period" hideLabel options={periods} value={period} onChange={setPeriod} />
      )}
      <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true" className="mt-2 block w-full">
        <OutageBand pod={pod} x={x} height={height} />
        {ticks.map((ms) => (
          <text
            key={ms}
            x={x(ms)}
            y={height - 3}
            fontSize="11.5"
            textAnchor="middle"
            className="fill-muted font-mono"
          >
            {clockTime(ms)}
          </text>
        ))}
        {sites.map((site, row) => (
          <g key={site.id} transform={`translate(0 ${top + row * rowHeight})`}>
            <text
              y={rowHeight / 2}
              dominantBaseline="central"
              fontSize="13"
              className="fill-text font-medium"
            >
              {site.city}
            </text>
            <path d={`M${nameWidth} ${rowHeight / 2}H${width}`} className="stroke-line" />
            {stateIntervalsOf(history, site, pod.nowMs)
              .filter((stretch) => stretch.toMs > from)
              .map((stretch) => (
                <Bar key={stretch.fromMs} stretch={stretch} x={x} />
              ))}
          </g>
        ))}
        <CutBrackets nowMs={pod.nowMs} history={history} from={from} x={x} height={height} />
        <EpochRules events={events} from={from} x={x} height={height} />
      </svg>
    </div>
  );
}

type Scale = (ms: number) => number;

function EpochRules({
  events,
  from,
  x,
  height,
}: {
  readonly events: readonly TraceEvent[];
  readonly from: number;
  readonly x: Scale;
  readonly height: number;
}) {
  const rule = `M0 ${top - 4}V${height - bottom}`;
  const shown = epochsOf(events).filter(({ atMs }) => atMs >= from);
  const mode = events.findLast((event) => event.kind === "view")?.mode;
  return shown.map(({ atMs, epoch }, i) => {
    const next = shown[i + 1];
    // If two labels would overlap, keep the later epoch's.
    const isHidden = next !== undefined && x(next.atMs) - x(atMs) < epochNameWidth;
    return (
      <g key={epoch} transform={`translate(${x(atMs)} 0)`}>
        <path d={rule} className="stroke-text" strokeWidth="1.2" strokeDasharray="2 2" />
        {!isHidden && (
          <text y="11" fontSize="11.5" textAnchor="middle" className="fill-text font-medium">
            {epochTerm(mode === "consensus" ? mode : undefined)} {epoch}
          </text>
        )}
      </g>
    );
  });
}

/** A bracket over each period with cut links, labelled unless an epoch label is in the way. */
function CutBrackets({
  nowMs,
  history,
  from,
  x,
  height,
}: {
  readonly nowMs: number;
  readonly history: ClusterHistory;
  readonly from: number;
  readonly x: Scale;
  readonly height: number;
}) {
  const names = epochsOf(history.views()).filter(({ atMs }) => atMs >= from);
  return cutPeriodsOf(history, nowMs)
    .filter(({ toMs }) => toMs > from)
    .map(({ fromMs, toMs }) => {
      const [left, right] = [x(fromMs), x(toMs)];
      const middle = (left + right) / 2;
      const isFree = names.every(({ atMs }) => Math.abs(x(atMs) - middle) > epochNameWidth);
      const foot = height - bottom;
      return (
        <g key={fromMs}>
          <path
            d={`M${left} ${foot}V${top - 4}H${right}V${foot}`}
            className="fill-none stroke-text"
            strokeWidth="2"
            strokeDasharray={toMs === nowMs ? `${foot - top + 4 + right - left} 999` : undefined}
          />
          {isFree && (
            <text x={middle} y="11" fontSize="11.5" textAnchor="middle" className="fill-text font-medium">
              cut
            </text>
          )}
        </g>
      );
    });
}

function Bar({ stretch, x }: { readonly stretch: StateInterval; readonly x: Scale }) {
  const left = x(stretch.fromMs);
  const size = (rowHeight - 4) * barHeight[stretch.state];
  const { fill, stroke } = stateColours[stretch.state];
  const hollow = stretch.state === "dead";
  return (
    <rect
      x={left}
      y={(rowHeight - size) / 2}
      width={Math.max(1.5, x(stretch.toMs) - left - 1)}
      height={size}
      rx="2"
      className={hollow ? `fill-surface ${stroke}` : fill}
      strokeDasharray={hollow ? "2 2.5" : undefined}
    />
  );
}

function OutageBand({
  pod,
  x,
  height,
}: {
  readonly pod: PodSnapshot;
  readonly x: Scale;
  readonly height: number;
}) {
  if (pod.outage === null || pod.outage.wasInterrupted) return null;
  const left = x(pod.outage.lastOkMs);
  const right = x(pod.outage.firstOkMs ?? pod.nowMs);
  if (right <= nameWidth) return null;
  return (
    <g>
      <rect
        x={left}
        y={top - 4}
        width={right - left}
        height={height - top - bottom + 4}
        className="fill-sunken"
      />
      <path
        d={`M${left} ${top - 4}V${height - bottom}M${right} ${top - 4}V${height - bottom}`}
        className="stroke-outline"
      />
    </g>
  );
}

function tickTimes(from: number, to: number, width: number): number[] {
  const minStep = ((to - from) * minTickGap) / width;
  const step = [10_000, 20_000, 30_000].find((ms) => ms >= minStep) ?? Math.ceil(minStep / 60_000) * 60_000;
  const ticks: number[] = [];
  for (let ms = Math.ceil(from / step) * step; ms <= to; ms += step) ticks.push(ms);
  return ticks;
}

/** A period during which a site's state did not change. */
type StateInterval = Interval & { readonly state: SiteState };
type EpochStart = { readonly atMs: number; readonly epoch: number };

/**
 * A site's state over time, including the coordinator's suspicions. If its role changes have been trimmed, its current
 * role stands in for them.
 */
export function stateIntervalsOf(
  history: ClusterHistory,
  site: PodSiteSnapshot,
  nowMs: number,
): StateInterval[] {
  const moments = history.momentsOf(site.id);
  const hasRoles = moments.some(({ role }) => role !== null);
  const steps = moments.flatMap(({ atMs, role, belief, condition }) => {
    const status = role === null && condition.crashed.has(site.id) ? "dead" : belief;
    return hasRoles && role === null && status === "alive"
      ? []
      : { atMs, state: siteStateOf({ role: role ?? site.role, status }) };
  });
  const intervals = intervalsOf(steps, nowMs);
  const known =
    hasRoles || intervals.length > 1 ? intervals : [{ state: siteStateOf(site), fromMs: 0, toMs: nowMs }];
  return history.reports.unobserved().reduce(withoutPeriod, known);
}

function withoutPeriod(intervals: StateInterval[], gap: Interval): StateInterval[] {
  return intervals.flatMap((each) =>
    each.toMs <= gap.fromMs || each.fromMs >= gap.toMs
      ? each
      : [
          { ...each, toMs: gap.fromMs },
          { ...each, fromMs: gap.toMs },
        ].filter(({ fromMs, toMs }) => fromMs < toMs),
  );
}

/** When each epoch began. */
export function epochsOf(events: readonly TraceEvent[]): EpochStart[] {
  const starts: EpochStart[] = [];
  for (const event of events) {
    if (event.kind === "view" && event.epoch > (starts.at(-1)?.epoch ?? 0)) {
      starts.push({ atMs: event.atMs, epoch: event.epoch });
    }
  }
  return starts;
}

/** Periods in which at least one link was cut or pulled. An ongoing period ends at `nowMs`. */
export function cutPeriodsOf(history: ClusterHistory, nowMs: number): readonly Interval[] {
  const times: { fromMs: number; toMs: number }[] = [];
  for (const { isCut, fromMs, toMs } of faultIntervalsOf(history.conditions())) {
    if (!isCut) continue;
    const open = times.at(-1);
    const endMs = toMs ?? nowMs;
    if (open === undefined || open.toMs < fromMs) times.push({ fromMs, toMs: endMs });
    else open.toMs = Math.max(open.toMs, endMs);
  }
  return times;
}
