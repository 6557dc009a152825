import type { PodWatch } from "../../analysis/watch/pod-watch";
import { createPodWatch } from "../../analysis/watch/pod-watch";
import { err, ok, type Result } from "../../kernel/result";
import type { SiteId } from "../../protocol/ids";
import { downMsOf } from "../../protocol/lab/result/result";
import type { TraceEvent } from "../../protocol/trace";
import { type Plan, planOf } from "../scenario/plan";
import type { Machines, SimOptions } from "../sim/pod";
import { markEndOfRun, repairAndSettle } from "../sim/settle";
import { startPlan } from "../sim/workload";
import { createWorld } from "../sim/world";
import { machinesFor } from "./one-rule";
import { type Rejections, rejectionsFieldOf } from "./rejections";
import type { Script } from "./scripts";
import { servedSteps } from "./time";

/** The results of the same scenario under another configuration. */
export type WhatIfRow = {
  /** The preset, or a label for the one setting that differs. */
  readonly preset: string;
  /** The longest cluster-wide write outage. */
  readonly downMs: number;
  /** The longest write outage for a single city, `worstCity`. */
  readonly worstMs: number;
  readonly worstCity: SiteId | null;
  readonly lostWrites: number;
  readonly staleReads: number;
  readonly conflicts: number;
  readonly unknownOps: number;
  readonly writeP50Ms: number | null;
  /** Write availability at equal intervals across the run. NaN where the lab server was not watching. */
  readonly served: readonly number[];
  /** The percentage of cities whose clients still could not write when the run ended. */
  readonly stillDownPct: number;
  readonly sites: number;
  /** Only where sites have a capacity. */
  readonly rejections?: Rejections;
};

/** The longest time that a system has to settle after the repair, in ms of virtual time. */
const maxSettleMs = 20_000;
const stepMs = 100;

/** Runs a scenario to its end and until everything is healed; an error says why it cannot be run. */
export function whatIf(
  scenario: Script,
  preset: string,
  options: SimOptions = {},
): Result<WhatIfRow, string> {
  const read = planOf(scenario);
  if (!read.ok) return err(read.error.expected);
  return ok(rowOf(read.value, preset, machinesFor(read.value), options));
}

/** Runs a plan and measures it. Optimised `machines` must give the same result as the default ones. */
export function rowOf(plan: Plan, preset: string, machines: Machines, options: SimOptions = {}): WhatIfRow {
  const world = createWorld(plan, { ...options, detail: "outline", machines });
  startPlan(plan, world);
  world.schedule.runUntil(plan.durationMs);
  const watch = createPodWatch(plan.sites);
  let seen = 0;
  const catchUp = () => {
    const events = world.trace.events();
    for (const event of events.slice(seen)) watch.add(event);
    seen = events.length;
  };
  catchUp();
  const availability = availabilityOf(watch, plan.durationMs);
  markEndOfRun(world);
  // The repair only reveals which writes survived. If clients were still retrying, it would cause losses of its own:
  // an unfenced primary would restart, acknowledge their writes and then discard them.
  while (world.clients.open() > 0) world.schedule.runUntil(world.schedule.nowMs() + stepMs);
  repairAndSettle({ ...plan, settleMs: Math.min(plan.settleMs, maxSettleMs) }, world);
  world.clients.giveUp();
  catchUp();
  return { preset, ...availability, ...rowFiguresOf(watch, world.trace.events(), world.schedule.nowMs()) };
}

export function availabilityOf(watch: PodWatch, endMs: number) {
  const { served } = watch.downtime();
  // The strip's own last bar can span many seconds, including a recovery.
  const servedAtEnd = served(Math.ceil(endMs / stepMs), endMs).at(-1) ?? 1;
  const barMs = endMs / servedSteps;
  const observed = served(servedSteps, endMs).map((share, i) =>
    watch.history.reports.wasServerDown(i * barMs, (i + 1) * barMs) ? Number.NaN : share,
  );
  return { served: observed, stillDownPct: Math.round(100 * (1 - servedAtEnd)) };
}

/** The figures of a row, once `watch` has read all the `events`. */
export function rowFiguresOf(watch: PodWatch, events: readonly TraceEvent[], nowMs: number) {
  const { result, evidence } = watch.act(nowMs);
  const { writes, requests, waits } = result;
  return {
    downMs: downMsOf(result),
    worstMs: waits.worstMs,
    worstCity: evidence().worstCity,
    lostWrites: writes.lost,
    staleReads: requests.staleReads,
    conflicts: writes.conflicts,
    unknownOps: watch.figures().writesUnknown,
    writeP50Ms: waits.writeP50Ms,
    sites: watch.history.sites.length,
    ...rejectionsFieldOf(events),
  };
}
