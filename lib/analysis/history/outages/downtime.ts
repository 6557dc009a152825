/** The one downtime meter. An outage is a period in which no client could have a write acknowledged. */

import { type EventOf, isRead } from "../../../cluster/trace/outcomes";
import { must } from "../../../kernel/assert";
import { isUnavailabilityError } from "../../../protocol/error-code";
import type { SiteId } from "../../../protocol/ids";
import type { Outage } from "../../../protocol/lab/snapshot";
import { noteIn } from "../../../protocol/note";
import type { TraceEvent, TraceTotals } from "../../../protocol/trace";
import { faultIn } from "../cluster/faults";
import { type ClusterHistory, createClusterHistory, sitesIn } from "../cluster/history";
import type { Availability } from "../cluster/server-reports";
import { type Interval, unionOf } from "../interval";
import { type CompletedOp, createClientOps } from "../operations";
import { createSiteLoads } from "../site-loads";
import { createGaps, type Gap, noticeableMs, startOfGap } from "./gaps";
import { createLatencies } from "./latencies";
import { isReleasedBacklog, reportedOutagesIn } from "./reported-outages";
import { type OutageFinder, unreportedOutagesOf } from "./unreported-outages";
import { createWaits, type Wait } from "./waits";

export type DowntimeMeter = ReturnType<typeof createDowntimeMeter>;

/** The longest outage, and the longest wait of one city's clients. `worstMs` is at least `downMs`. */
export type Downtime = {
  readonly outage: Outage | null;
  readonly wait: Wait | null;
  readonly downMs: number;
  readonly worstMs: number;
  readonly worstCity: SiteId | null;
};

const noOutages: OutageFinder = () => [];

/** `history` must get each event first. `open` lists the operations without an answer. */
export function createDowntimeMeter(history: ClusterHistory, open: () => Iterable<EventOf<"invoke">>) {
  const { readings } = history.reports;
  const latencies = createLatencies();
  const loads = createSiteLoads();
  const waits = createWaits(history, open, () =>
    Math.max(latencies.quantile(0.5) ?? 0, loads.longestWaitMs()),
  );
  /** Outages whose events are no longer at hand. */
  const older: Outage[] = [];
  const gaps = createGaps((gap) => older.push(...outagesIn(gap, Infinity)));
  let atEnd: Downtime | null = null;

  /** In a class, the reports decide. In a scenario, clients may also fail to reach a site that can write. */
  const unreportedAt = (nowMs: number) =>
    history.reports.isClass() ? noOutages : unreportedOutagesOf(history, waits.stalls(nowMs), nowMs);

  function outagesIn(gap: Gap, nowMs: number, unreportedIn = unreportedAt(nowMs)): readonly Outage[] {
    return unionOf([...reportedOutagesIn(gap, history, nowMs), ...unreportedIn(gap)])
      .filter(({ fromMs, toMs }) => Math.min(toMs, nowMs) - fromMs >= noticeableMs)
      .map(({ fromMs, toMs }) => ({
        lastOkMs: fromMs,
        firstOkMs: toMs < Infinity ? toMs : null,
        failed: gap.attempts
          .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
          .reduce((sum, { failed }) => sum + failed, 0),
      }));
  }

  /** As they stood at `nowMs`, which may be in the past. */
  function outages(nowMs: number): readonly Outage[] {
    const unreportedIn = unreportedAt(nowMs);
    return [...older, ...gaps.all.flatMap((gap) => outagesIn(gap, nowMs, unreportedIn))]
      .filter(({ lastOkMs }) => lastOkMs < nowMs)
      .map((outage) => ((outage.firstOkMs ?? nowMs) > nowMs ? { ...outage, firstOkMs: null } : outage));
  }

  function read(nowMs: number, counts: (interval: Interval) => boolean = () => true): Downtime {
    const lengthOf = ({ lastOkMs, firstOkMs }: Outage) => (firstOkMs ?? nowMs) - lastOkMs;
    const [outage = null] = outages(nowMs)
      .filter((each) => counts(intervalOf(each, nowMs)))
      .sort((a, b) => lengthOf(b) - lengthOf(a));
    const wait = waits.longest(nowMs, counts);
    const downMs = outage === null ? 0 : lengthOf(outage);
    const worstMs = Math.max(downMs, wait === null ? 0 : wait.toMs - wait.fromMs);
    return { outage, wait, downMs, worstMs, worstCity: wait?.site ?? null };
  }

  const lastGap = () => must(gaps.all.at(-1), "a gap follows the last write");
  const lastSavedMs = () => lastGap().after?.atMs ?? null;

  /** Whether any site can write. Null until the coordinator has reported it. */
  function state(nowMs: number): Availability | null {
    const reading = readings.at(-1);
    if (reading === undefined) return null;
    if (outagesIn(lastGap(), nowMs, noOutages).at(-1)?.firstOkMs === null) return "down";
    if (reading.state === "unknown") return (lastSavedMs() ?? 0) > reading.fromMs ? "up" : "unknown";
    // Until a client has written there is no outage to time, although a fault may have left no site writable.
    const isUntimed = startOfGap(lastGap()) === Infinity && history.lastFaultMs() !== null;
    return reading.state === "down" && isUntimed ? "down" : "up";
  }

  return {
    add(event: TraceEvent): void {
      loads.add(event);
      if (event.kind === "invoke" && !isRead(event.f)) gaps.attempted(event, 0);
      if (noteIn(event)?.is === "end-of-run") atEnd ??= read(event.atMs);
    },
    ended(write: CompletedOp): void {
      const { call, end } = write;
      if (isRead(end.f)) return;
      if (end.kind === "ok" && !isReleasedBacklog(write, gaps.at(end.atMs), history)) gaps.acked(end);
      waits.ended(write);
      if (end.kind === "ok") latencies.add(end.atMs - call.atMs);
      else if (isUnavailabilityError(end.error)) gaps.attempted(call, 1);
    },
    /** The intervals that `counts` accepts, up to `nowMs`. After `endsRun`, the whole run, whatever is passed. */
    read: (nowMs: number, counts?: (interval: Interval) => boolean) => atEnd ?? read(nowMs, counts),
    outages,
    state,
    /** The current or most recent outage. One that the server has merely lost sight of is not said to be over. */
    latest(nowMs: number): Outage | null {
      const unreportedIn = unreportedAt(nowMs);
      const gap = gaps.all.findLast((each) => outagesIn(each, nowMs, unreportedIn).length > 0);
      const outage = (gap ? outagesIn(gap, nowMs, unreportedIn) : older).at(-1);
      if (!outage || (outage.firstOkMs === readings.at(-1)?.fromMs && state(nowMs) === "unknown"))
        return null;
      const change = history.succession().at(-1);
      return change && change.decidedMs >= outage.lastOkMs ? { ...outage, replaced: change.from } : outage;
    },
    /** Write availability in each of `steps` equal intervals up to now. Every availability strip draws this. */
    served: (steps: number, nowMs: number) =>
      waits.served(
        steps,
        nowMs,
        outages(nowMs).map((outage) => intervalOf(outage, nowMs)),
      ),
    lastSavedMs,
    loads: loads.current,
    /** Restores what a checkpoint counted, unless its events are still at hand. */
    restore({ outage, wait }: TraceTotals): void {
      if (wait) waits.restore(wait);
      if (outage?.firstOkMs == null) return;
      if (!outages(outage.firstOkMs).some(({ lastOkMs }) => lastOkMs === outage.lastOkMs)) older.push(outage);
    },
  };
}

function intervalOf({ lastOkMs, firstOkMs }: Outage, nowMs: number): Interval {
  return { fromMs: lastOkMs, toMs: firstOkMs ?? nowMs };
}

/** The history of a whole trace, and its downtime since the last reset. */
export function measureTrace(events: readonly TraceEvent[], nowMs: number) {
  const history = createClusterHistory(sitesIn(events), Infinity);
  let ops = createClientOps();
  let meter = createDowntimeMeter(history, ops.open);
  for (const event of events) {
    history.add(event);
    if (faultIn(event)?.do === "reset") {
      ops = createClientOps();
      meter = createDowntimeMeter(history, ops.open);
    }
    meter.add(event);
    const operation = ops.add(event);
    if (operation !== null) meter.ended(operation);
  }
  return { history, downtime: meter.read(nowMs) };
}
