import { measureTrace } from "../../analysis/history/outages/downtime";
import { reportOf } from "../../analysis/results/report";
import type { Engine, EngineInput, EngineOutput } from "../../cluster/engine/types";
import { type RunEvidence, type SiteAtEnd, siblingWritesOf } from "../../cluster/trace/evidence";
import { canonicalJson } from "../../kernel/json";
import type { FinalState } from "../../protocol/final-state";
import type { SiteId } from "../../protocol/ids";
import type { CheckName, Report } from "../../protocol/report";
import { placementOf } from "../../protocol/ring";
import type { TraceBody, TraceEvent, TraceHeader } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import { evaluateExpectations } from "../scenario/expect";
import type { Plan } from "../scenario/plan";
import { type Machines, productionMachines, type SimOptions } from "./pod";
import { healedHosts, settle } from "./settle";
import type { SimSite } from "./site";
import { startPlan } from "./workload";
import { createWorld, type World } from "./world";

/** The trace and results of a simulated run. */
export type Run = {
  readonly header: TraceHeader;
  readonly events: readonly TraceEvent[];
  readonly report: Report;
  readonly measured: ReturnType<typeof measureTrace>;
  /** True if the healed sites became quiescent within the time limit. */
  readonly isSettled: boolean;
  /** Describes the first strong-convergence violation. Null if there was none or it was not checked. */
  readonly divergence: string | null;
  /** Nodes that halted on a failed assertion, with the reason. */
  readonly stops: readonly string[];
};

export type RunOptions = SimOptions & {
  /** Begins the run in place of `startPlan`. */
  readonly start?: typeof startPlan;
  /** Ends the run in place of `settle`. */
  readonly finish?: typeof settle;
};

/** A finished simulation, before its report is computed. */
type FinishedSimulation = { readonly world: World; readonly isSettled: boolean };

/** Runs a plan to completion without computing a report. */
export function simulate(
  plan: Plan,
  options: RunOptions,
  setup: (world: World) => void = () => {},
): FinishedSimulation {
  const world = createWorld(plan, options);
  setup(world);
  (options.start ?? startPlan)(plan, world);
  world.schedule.runUntil(plan.durationMs);
  const isSettled = (options.finish ?? settle)(plan, world);
  world.clients.giveUp();
  return { world, isSettled };
}

/**
 * Runs a plan and reports on it. Deterministic: the same plan and seed give the same digest. `setup` can schedule
 * events that a scenario cannot express.
 */
export function runPlan(plan: Plan, options: RunOptions = {}, setup?: (world: World) => void): Run {
  const checker = options.digests === true ? createConvergenceChecker() : null;
  const machines = checker?.wrap(options.machines ?? productionMachines) ?? options.machines;
  const { world, isSettled } = simulate(plan, { ...options, machines }, setup);
  return {
    header: world.header,
    events: world.trace.events(),
    ...analyseRun(plan, world, options.checks),
    isSettled,
    divergence: checker?.divergence() ?? null,
    stops: world.stops,
  };
}

export function analyseRun(plan: Plan, world: World, checks: readonly CheckName[] | undefined) {
  const view = world.coordinator.view();
  const evidence: RunEvidence = {
    scenario: plan.name,
    seed: plan.seed,
    config: view.cluster,
    digest: world.trace.digest(),
    virtualMs: world.schedule.nowMs(),
    endedMs: plan.durationMs,
    events: world.trace.events(),
    sites: healedHosts(plan, world)
      .filter((host) => host.isUp())
      .map(siteAtEnd),
    authority: view.primary ?? plan.sites[0]?.id ?? null,
    isProvisional: false,
  };
  const measured = measureTrace(evidence.events, evidence.virtualMs);
  const report = reportOf(evidence, checks, measured);
  return { measured, report: { ...report, expect: evaluateExpectations(plan.expect, report) } };
}

function siteAtEnd(host: SimSite): SiteAtEnd {
  const { role, epoch, position, keys } = host.snapshot();
  const values = Object.entries(keys).map(([key, { value }]) => [key, value] as const);
  const versions = Object.entries(keys).map(([key, { version }]) => [key, version] as const);
  const state: FinalState = {
    role,
    epoch,
    position,
    keys: Object.fromEntries(values) as FinalState["keys"],
  };
  return { site: host.site, state, versions: Object.fromEntries(versions), beside: siblingWritesOf(keys) };
}

/** Checks strong convergence: sites that have seen the same writes, in any order, store the same data. */
type ConvergenceChecker = {
  /** Wraps the engines to sample their state at each `persist` and compare it once durable. */
  readonly wrap: (machines: Machines) => Machines;
  /** Describes the first violation, or null. */
  readonly divergence: () => string | null;
};

/** Compares active-active sites by version vector. Quorum sites have none and use `QuorumChecker`. */
function createConvergenceChecker(): ConvergenceChecker {
  const versions = createQuorumChecker();
  const first = new Map<string, Sample>();
  let violation: string | null = null;

  function compare(sample: Sample): void {
    const known = first.get(sample.seen);
    if (known === undefined) first.set(sample.seen, sample);
    else if (known.data !== sample.data)
      violation ??= `${known.site} and ${sample.site} had both seen ${sample.seen} but held different data.`;
  }

  function instrument(engine: Engine): Engine {
    /**
     * Samples awaiting their commit. Only durable state is compared, because a crash lets sequence numbers be reused.
     */
    let waiting: readonly { readonly seq: number; readonly sample: Sample }[] = [];
    return {
      ...engine,
      step(input) {
        const outputs = engine.step(input);
        versions.observe(engine.identity.site, input, outputs);
        if (violation !== null) return outputs;
        const last = outputs.findLast((output) => output.type === "persist");
        const sample = last === undefined ? null : sampleEngine(engine);
        if (last !== undefined && sample !== null) waiting = [...waiting, { seq: last.seq, sample }];
        if (input.type !== "persisted") return outputs;
        for (const each of waiting) if (each.seq <= input.seq) compare(each.sample);
        waiting = waiting.filter(({ seq }) => seq > input.seq);
        return outputs;
      },
    };
  }

  return {
    wrap: (machines) => ({
      ...machines,
      createEngine: (identity) => instrument(machines.createEngine(identity)),
    }),
    divergence: () => violation ?? versions.divergence(),
  };
}

/** A site's version vector and data digest. */
type Sample = { readonly site: string; readonly seen: string; readonly data: string };

function sampleEngine({ snapshot, dataDigest }: Engine): Sample | null {
  const { site, view, role, seen } = snapshot();
  if (view?.cluster.mode !== "active-active" || role !== "primary") return null;
  return { site, seen: `${canonicalJson(seen)} in generation ${view.generation}`, data: dataDigest() };
}

/** Checks that quorum replicas that have applied the same versions of a key, in any order, return the same result. */
type QuorumChecker = {
  readonly observe: (site: SiteId, input: EngineInput, outputs: readonly EngineOutput[]) => void;
  /** Describes the first violation, or null. */
  readonly divergence: () => string | null;
};

type Arrival = Extract<TraceBody, { kind: "append" | "apply" }>;
/** What a replica returned for a key: the id of the visible write, then those of its siblings. */
type Shown = { readonly site: SiteId; readonly what: string };

/**
 * Quorum sites replicate keys independently and own only some, so this compares trace events per key. A restarted
 * site may have lost unpersisted versions and is excluded.
 */
function createQuorumChecker(): QuorumChecker {
  const applied = new Map<string, Set<string>>();
  const shown = new Map<string, Shown>();
  const views = new Map<SiteId, View>();
  const restarted = new Set<SiteId>();
  let violation: string | null = null;

  function judge(site: SiteId, view: View, { op, key, shows, beside = [] }: Arrival): void {
    const place = `${view.generation} ${key}`;
    const ops = (applied.get(`${site} ${place}`) ?? new Set<string>()).add(op);
    applied.set(`${site} ${place}`, ops);
    const all = [...ops].sort().join(" ");
    const what = [shows, ...[...beside].sort()].join(" ");
    const known = shown.get(`${place}: ${all}`);
    if (known === undefined) shown.set(`${place}: ${all}`, { site, what });
    else if (known.what !== what)
      violation ??= `${known.site} and ${site} had both applied ${all} of "${key}" but returned ${known.what} and ${what}.`;
  }

  return {
    observe(site, input, outputs) {
      if (input.type === "start" && input.journal.length > 0) restarted.add(site);
      // A new disk has applied nothing.
      else if (input.type === "start")
        for (const place of applied.keys()) if (place.startsWith(`${site} `)) applied.delete(place);
      if (input.type === "coordination" && input.message.type === "view") views.set(site, input.message.view);
      const view = views.get(site);
      if (view?.cluster.mode !== "quorum" || restarted.has(site)) return;
      for (const output of outputs) {
        if (output.type !== "record") continue;
        const { event } = output;
        const isArrival = event.kind === "append" || event.kind === "apply";
        if (isArrival && placementOf(view)(event.key).includes(site)) judge(site, view, event);
      }
    },
    divergence: () => violation,
  };
}
