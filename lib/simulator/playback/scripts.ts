import { presets } from "../../cluster/presets/all";
import { cities } from "../../cluster/presets/cities";
import { resolveCluster } from "../../cluster/presets/cluster";
import type { Problem } from "../../cluster/presets/problem";
import { randomStream } from "../../kernel/random";
import { ok, type Result } from "../../kernel/result";
import { planOf } from "../scenario/plan";
import type { ScenarioFile, ScenarioInput } from "../scenario/schema";

/** One entry of a scenario's timeline. */
export type TimedAction = ScenarioFile["timeline"][number];
/** A scenario in the form that an interactive run edits. */
export type Script = Omit<ScenarioInput, "timeline"> & { readonly timeline?: readonly TimedAction[] };

/** Validates a scenario for interactive use. */
export function readScript(value: unknown): Result<Script, Problem> {
  const plan = planOf(value);
  // `planOf` has validated its shape.
  return plan.ok ? ok(value as Script) : plan;
}

/** The same scenario under another preset, adding sites if the preset needs more. Capacity is kept. */
export function underPreset(scenario: Script, preset: string): Script {
  const named = scenario.sites.map((site) => (typeof site === "string" ? site : site.id));
  const wanted = presets.find(({ name }) => name === preset)?.sites ?? named.length;
  const more = cities.map(({ id }) => id).filter((id) => !named.includes(id));
  const { traffic = [], timeline = [] } = scenario;
  const cluster = resolveCluster({ preset });
  const forwardsWrites = !cluster.ok || cluster.value.writeAt === "forward";
  const capacity = scenario.cluster?.capacity;
  return {
    ...scenario,
    sites: [...scenario.sites, ...more.slice(0, Math.max(0, wanted - named.length))],
    cluster: { preset, ...(capacity && { capacity }) },
    traffic: forwardsWrites ? traffic : traffic.map((each) => (isWriter(each) ? asRouted(each) : each)),
    timeline: timeline.flatMap((action) => {
      if (action.do === "configure") return capacityChangeOf(action);
      return forwardsWrites || action.do !== "op" || action.op.f === "get" ? [action] : [asRouted(action)];
    }),
    expect: [],
  };
}

/** The part of a reconfiguration that applies to any system, if there is one. */
export function capacityChangeOf(action: Extract<TimedAction, { do: "configure" }>): readonly TimedAction[] {
  const { capacity } = action.cluster;
  return capacity === undefined ? [] : [{ ...action, cluster: { capacity } }];
}

const isWriter = ({ mix = {} }: NonNullable<Script["traffic"]>[number]) =>
  Object.entries(mix).some(([f, share = 0]) => f !== "get" && share > 0);

/** Makes a client use the cluster's route, as real drivers do when replicas do not forward writes. */
function asRouted<Client extends { readonly site: string }>(client: Client): Client {
  return client.site === "route" ? client : { ...client, site: "route", home: client.site };
}

const maxShiftMs = 100;

/** The same scenario with another seed and slightly shifted client and message timing. */
export function withTimingJitter(scenario: Script, seed: number): Script {
  const { network, traffic = [], timeline = [] } = scenario;
  const random = randomStream(seed, "another time");
  return {
    ...scenario,
    seed,
    network: { ...network, jitterMs: Math.max(5, network?.jitterMs ?? 0) },
    traffic: traffic.map((each) => ({ ...each, fromMs: (each.fromMs ?? 0) + random.unit() * each.everyMs })),
    timeline: timeline.map((action) =>
      action.do === "op"
        ? { ...action, atMs: Math.min(scenario.durationMs, action.atMs + random.unit() * maxShiftMs) }
        : action,
    ),
  };
}
