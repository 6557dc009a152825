import type { ClusterHistory } from "../../lib/analysis/history/cluster/history";
import type { ActScope } from "../../lib/analysis/history/uncounted-requests";
import type { ActPlan } from "../../lib/analysis/results/attribution";
import { observeTrace, serviceFiguresOf, writeFiguresOf } from "../../lib/analysis/snapshot/observation";
import type { WatchedAct } from "../../lib/analysis/watch/pod-watch";
import { createPodWatch, type PodWatch } from "../../lib/analysis/watch/pod-watch";
import { isRead, lowLevelKinds } from "../../lib/cluster/trace/outcomes";
import { createTraceExpander } from "../../lib/cluster/trace/summaries/expand";
import type { SiteId } from "../../lib/protocol/ids";
import { unserved } from "../../lib/protocol/operation";
import { isBackground } from "../../lib/protocol/seat-name";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { TraceLine } from "../../lib/protocol/trace-summary";
import { cityById } from "../catalogue";
import type { Metrics } from "../metrics";
import { traceLines } from "../store/lab-store";
import { createPodTrace, type PodTrace, type PodTraceOptions } from "./pod-trace";
import { createRevisions } from "./revisions";
import { createTimeline, type Timeline } from "./timeline";
import { createWatermark, type Watermark } from "./watermark";

const interrupted = "The lab server stopped before it could forward the response.";
/**
 * Each write re-evaluates all writes to its key, at 2 ms per thousand. Above this count, verdicts stand until the next
 * key event, or until the watermark has moved on by 1 ms per write, so the cost stays flat through a lesson.
 */
const manyWrites = 1_000;
const maxVerdictAgeMs = 5_000;

/** A pod's trace and the live analysis derived from it. */
export type PodEvidence = {
  readonly trace: PodTrace;
  readonly timeline: Timeline;
  /** Replays the trace from before a server restart, once. It runs on demand, so an abandoned lab costs nothing. */
  readonly loadStoredTrace: () => Promise<void>;
  /** Whether the metrics cover the whole run. */
  readonly isComplete: () => boolean;
  readonly read: () => ReturnType<typeof writeFiguresOf> & ReturnType<typeof serviceFiguresOf>;
  /** Live state that needs no `loadStoredTrace`. */
  readonly now: () => ReturnType<typeof observeTrace>;
  readonly history: ClusterHistory;
  /** Acknowledged writes that were lost, each with its cause. */
  readonly receipts: () => ReturnType<PodWatch["receipts"]>;
  readonly hasCaughtUp: PodWatch["hasCaughtUp"];
  /** A write that the act counts is still unanswered, other than at these sites. */
  readonly hasOpenWrites: (except: readonly string[]) => boolean;
  readonly watermark: Pick<Watermark, "untilMs" | "uploading">;
  readonly counts: PodWatch["counts"];
  /** The act's results so far. */
  readonly act: (plan?: ActPlan) => WatchedAct;
  readonly wroteApart: PodWatch["wroteApart"];
  readonly experiments: () => ReturnType<ReturnType<typeof createRevisions>["track"]>;
  readonly since: PodWatch["since"];
  readonly trackers: PodWatch["trackers"];
  readonly droppedVotes: PodWatch["droppedVotes"];
  /** Flushes the trace and abandons any replay in progress. */
  readonly close: () => Promise<void>;
};

export function createPodEvidence(
  options: Omit<PodTraceOptions, "onEvents" | "onMark" | "counted"> & {
    readonly sites: readonly SiteId[];
    /** How many of them were there from the start, if not all. The trace says when the others joined. */
    readonly founders?: number;
    readonly metrics: Metrics;
    /** See `createPodWatch`. */
    readonly act?: ActScope | undefined;
    /** Gets every event that the analysis does, including those replayed after a restart. */
    readonly onEvent?: (event: TraceEvent) => void;
    /** The trace from before a server restart has been read. `lastMs` is the time of its last event. */
    readonly onResume?: (lastMs: number) => void;
    /** A site has become primary. */
    readonly onPrimary: (site: SiteId) => void;
    readonly onChange: () => void;
    readonly onMetricsChange: () => void;
  },
): PodEvidence {
  const timeline = createTimeline();
  const cities = options.sites.slice(0, options.founders).map(cityById);
  const watch = createPodWatch(cities, options.act);
  const { history } = watch;
  /** Live events buffered until the stored trace has been replayed; null afterwards. */
  let buffered: TraceEvent[] | null = options.summary.events > 0 ? [] : null;
  const trace: PodTrace = createPodTrace({
    ...options,
    onEvents,
    onMark(site, atMs) {
      watermark.advance(site, atMs);
      renewVerdicts(false);
    },
    counted: () => (buffered === null ? watch.counted(trace.nowMs()) : null),
  });
  const watermark = createWatermark(history, trace.nowMs);
  /** The costly figures expire together, and only as something arrives, so a snapshot shows a single moment. */
  let moment = { untilMs: 0 };

  function renewVerdicts(isUrgent: boolean): void {
    const { writesOk } = watch.tally();
    if (writesOk < manyWrites) return;
    const untilMs = watermark.untilMs();
    if (isUrgent || untilMs - moment.untilMs >= Math.min(writesOk, maxVerdictAgeMs)) moment = { untilMs };
  }

  function stamp(): () => boolean {
    const then = moment;
    return () => then === moment && watch.tally().writesOk >= manyWrites;
  }

  function perMoment<Args extends unknown[], T>(evaluate: (...args: Args) => T): (...args: Args) => T {
    let last: { readonly value: T; readonly isRecent: () => boolean } | null = null;
    return (...args) => {
      if (!last?.isRecent()) last = { value: evaluate(...args), isRecent: stamp() };
      return last.value;
    };
  }

  /** Like an experiment, a later moment's value is derived in a turn of its own, so it is one snapshot late. */
  function inOwnTurn<T>(evaluate: () => T): () => T {
    const current = perMoment(evaluate);
    let value: T | undefined;
    return () => {
      if (value === undefined || watch.tally().writesOk < manyWrites) value = current();
      else
        options.clock.after(0, () => {
          value = current();
        });
      return value;
    };
  }
  const revisions = createRevisions({ nowMs: trace.nowMs, madeAtMs: watch.madeAtMs, stamp });
  const verdicts = perMoment(() => writeFiguresOf(watch));

  function analyse(event: TraceEvent): void {
    if (event.kind === "view") cities.push(...options.sites.slice(cities.length).map(cityById));
    watch.add(event);
    watermark.advance(event.site, event.atMs);
    revisions.add(event);
    options.onEvent?.(event);
  }

  function analyseLive(events: readonly TraceEvent[]): void {
    const failovers = history.failovers();
    for (const event of events) analyse(event);
    if (history.failovers() > failovers)
      options.metrics.count("faultline_failovers_total", {}, history.failovers() - failovers);
  }

  function onEvents(events: readonly TraceEvent[]): void {
    const savedMs = watch.downtime().lastSavedMs();
    if (buffered === null) analyseLive(events);
    else buffered.push(...events);
    options.metrics.count("faultline_trace_events_total", {}, events.length);
    const hasKeyEvent = timeline.add(events);
    renewVerdicts(hasKeyEvent);
    for (const event of events)
      if (event.kind === "role" && event.role === "primary") options.onPrimary(event.site as SiteId);
    // An acknowledged write triggers one urgent update, although every replica traces it.
    if (hasKeyEvent || watch.downtime().lastSavedMs() !== savedMs) options.onChange();
    else options.onMetricsChange();
  }

  /** Edge operations that were in flight when the server died end as `unknown`. */
  function endInterrupted(): void {
    for (const { site, id, session, f, key, arg } of watch.pendingOps()) {
      if (site !== "edge") continue;
      const { status, ...end } = unserved("unknown", "CONNECTION_LOST", interrupted);
      trace.record("edge", { kind: status, id, session, f, key, arg, ...end });
    }
  }

  function restore(event: TraceEvent): void {
    analyse(event);
    timeline.restore(event);
  }

  function catchUp(): void {
    endInterrupted();
    analyseLive(buffered ?? []);
    buffered = null;
    renewVerdicts(true);
    options.onChange();
  }

  let isClosed = false;
  let replaying: Promise<void> | null = buffered === null ? Promise.resolve() : null;
  function loadStoredTrace(): Promise<void> {
    replaying ??= replayStoredTrace(options, options.sites, restore, () => isClosed)
      .then((lastMs) => (isClosed ? undefined : options.onResume?.(lastMs)))
      .catch(options.onError)
      .then(() => (isClosed ? undefined : catchUp()));
    return replaying;
  }

  return {
    trace,
    timeline,
    loadStoredTrace,
    isComplete: () => buffered === null,
    read() {
      void loadStoredTrace();
      const { figures, ...writes } = verdicts();
      return {
        figures: { ...figures, ...watch.tally() },
        ...writes,
        ...serviceFiguresOf(watch, trace.nowMs(), watermark.uploading()),
        ...(buffered !== null && { outage: null, reported: null }),
      };
    },
    // Halfway through the stored trace, the watch still describes the past.
    now: () => ({ ...observeTrace(watch, trace.nowMs()), ...(buffered !== null && { cut: null }) }),
    history,
    receipts: perMoment(() => watch.receipts(trace.nowMs())),
    hasCaughtUp: watch.hasCaughtUp,
    hasOpenWrites: (except) =>
      watch
        .pendingOps()
        .some(
          ({ id, f, site, atMs }) =>
            !isRead(f) &&
            !isBackground(id) &&
            !except.includes(site) &&
            atMs <= (options.act?.endMs() ?? atMs),
        ),
    watermark,
    counts: watch.counts,
    act: (plan) => watch.act(trace.nowMs(), plan),
    since: perMoment((context) =>
      buffered === null
        ? watch.since({ ...context, uploading: watermark.uploading(), tracedUntilMs: watermark.untilMs() })
        : null,
    ),
    experiments: () => revisions.track(watch.experiments(trace.nowMs(), watermark.uploading)),
    trackers: watch.trackers,
    wroteApart: perMoment(watch.wroteApart),
    droppedVotes: inOwnTurn(watch.droppedVotes),
    async close() {
      isClosed = true;
      await replaying;
      await trace.close();
    },
  };
}

const messages = new RegExp(`"kind":"(${[...lowLevelKinds].join("|")})"`);

/** Replays the events stored before this server started, and returns the time of the last. Stops early if `isCancelled`. */
async function replayStoredTrace(
  { store, lab, pod, summary }: Pick<PodTraceOptions, "store" | "lab" | "pod" | "summary">,
  sites: readonly SiteId[],
  add: (event: TraceEvent) => void,
  isCancelled: () => boolean,
): Promise<number> {
  let lastMs = 0;
  const expand = createTraceExpander();
  for await (const lines of traceLines(store, lab, pod, sites, { needsVectors: false })) {
    if (isCancelled()) break;
    for (const line of lines.split("\n")) {
      if (line === "" || messages.test(line)) continue;
      for (const event of expand(JSON.parse(line) as TraceLine)) {
        if (event.e > (summary.lastE[event.site] ?? 0)) continue;
        add(event);
        lastMs = Math.max(lastMs, event.atMs);
      }
    }
  }
  return lastMs;
}
