/** Checks that the different ways of running, storing and reading one simulation agree. */
import { expect } from "vitest";
import { replayOf } from "../../lib/analysis/history/writes/replay";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { cities } from "../../lib/cluster/presets/cities";
import { createTraceExpander } from "../../lib/cluster/trace/summaries/expand";
import { canonicalJson } from "../../lib/kernel/json";
import { isOutsider } from "../../lib/protocol/ids";
import { checkNames } from "../../lib/protocol/report";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { Plan } from "../../lib/simulator/scenario/plan";
import { type Run, runPlan } from "../../lib/simulator/sim/run";
import { liveMetricsOf, reportMetricsOf } from "./live-metrics";
import { upload } from "./trace-upload";

/** Results do not depend on trace detail, message encoding, earlier runs or live counting. `outline` ran every check. */
export function expectSameInFullDetail(plan: Plan, outline: Run): void {
  const { report, events, isSettled } = runPlan(plan, { checks: checkNames });
  expect(liveMetricsOf(plan.sites, events)).toEqual(reportMetricsOf(report));
  const { messages, bytes } = report.metrics;
  const metrics = { ...outline.report.metrics, messages, bytes };
  expect({ ...outline.report, metrics, digest: report.digest }).toEqual(report);
  expect(outline.isSettled).toBe(isSettled);
  // A second full run in this process also detects state leaking between runs.
  expect(runPlan(plan, { frames: "encoded", checks: [] }).report.digest).toBe(report.digest);
}

/** Replaying the writes under the active merge rule gives the sites' final data. */
export function expectReplayMatchesData({ events, report }: Run): void {
  // The replay also delivers a write whose only disk was lost.
  if (report.metrics.lostWrites > 0) return;
  const [end] = Object.values(report.final);
  expect(replayOf(events, report.config).merges[report.config.merge]).toEqual(end?.keys);
}

const nameOf = ({ site, e }: TraceEvent) => `${site} ${e}`;
/** A summary keeps the logical clocks of its first event only. */
const withoutClocks = (events: readonly TraceEvent[]) =>
  events.map(({ vc: _vc, hlc: _hlc, ...rest }) => canonicalJson(rest));

export function verdictsOf(sites: readonly string[], events: readonly TraceEvent[]) {
  const watch = createPodWatch(cities.filter(({ id }) => sites.includes(id)));
  for (const event of events) watch.add(event);
  const nowMs = 1_000_000;
  const { mechanisms, evidence: _, ...act } = watch.act(nowMs);
  return { figures: watch.figures(), act, mechanisms: mechanisms(), losses: watch.losses(nowMs) };
}

/** Trace summaries lose nothing, despite lost batches and, with an odd seed, a silent site. */
export async function expectSummariesLoseNothing({ header, events, report: { seed } }: Run): Promise<void> {
  const silent = seed % 2 === 1 ? events.find(({ kind }) => kind === "append")?.site : undefined;
  const { recorded, received, stored } = await upload(events, { seed, lossPct: 10, silent });
  const originals = new Map(recorded.map((event) => [nameOf(event), event]));
  const full = received.map((event) => originals.get(nameOf(event)) ?? event);
  const reread = stored.flatMap(createTraceExpander());

  expect(received.filter(({ site }) => !isOutsider(site)).length).toBe(recorded.length);
  expect(withoutClocks(received)).toEqual(withoutClocks(full));
  expect(withoutClocks(reread)).toEqual(withoutClocks(full));
  expect(verdictsOf(header.sites, reread)).toEqual(verdictsOf(header.sites, full));
}

/** Rules that hold however many faults overlap: a cause comes before its effects, and nothing is counted twice. */
export function expectCoherentIncidents({ report: { incidents, metrics, ops }, events }: Run): void {
  const faultTimes = events.flatMap(({ kind, atMs }) => (kind === "fault" ? atMs : []));
  for (const incident of incidents) {
    const { atMs, detectedMs, decidedMs, promotedMs, routedMs, firstSuccessMs } = incident;
    const about = JSON.stringify(incident);
    for (const phases of [
      [atMs, detectedMs, decidedMs, promotedMs, firstSuccessMs],
      [decidedMs, routedMs],
    ]) {
      const known = phases.filter((ms) => ms !== null);
      expect(known, about).toEqual(known.toSorted((a, b) => a - b));
    }
    expect(faultTimes, about).toContain(atMs);
  }
  const decisions = incidents.flatMap(({ decidedMs }) => decidedMs ?? []);
  expect(decisions.length).toBeLessThanOrEqual(metrics.failovers);
  expect(metrics.falseFailovers).toBeLessThanOrEqual(metrics.failovers);
  const lost = incidents.flatMap(({ lostOps }) => lostOps);
  expect(ops.filter(({ id, status }) => status === "ok" && lost.includes(id))).toHaveLength(lost.length);
  expect(lost.length).toBeLessThanOrEqual(metrics.lostWrites);
}
