import { presets } from "../../lib/cluster/presets/all";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { membershipProblem } from "../../lib/cluster/presets/combinations";
import type { Preset } from "../../lib/cluster/presets/preset";
import { keyedRandom } from "../../lib/kernel/random";
import type { SiteId } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { ScenarioInput } from "../../lib/simulator/scenario/schema";
import type { Run } from "../../lib/simulator/sim/run";
import type { FaultKind } from "../swarm/faults";
import { swarmScenario } from "../swarm/swarm";
import { entityRandom } from "../swarm/tables";

const draws = { sites: 0, first: 1, count: 2, gap: 10, preset: 30 } as const;
const firstMs = 1500;

/** A seeded chain of preset switches, with a swarm's traffic and faults. */
export function switchScenario(
  seed: number,
  faults: readonly FaultKind[],
  among: (preset: Preset) => boolean = () => true,
): ScenarioInput {
  const chance = entityRandom(keyedRandom(seed, "switches"), 0);
  const size = 2 + chance.below(5, draws.sites);
  const durationMs = 18_000;
  const cluster = { preset: "postgres-async" };
  const swarm = { cluster, sites: [size, size], durationMs, faults, work: "types", core: null } as const;
  const scenario = swarmScenario(swarm, seed);
  const fit = presets.filter((preset) => among(preset) && fits(preset, scenario.sites as SiteId[]));
  const switches = [];
  for (let i = 0, atMs = firstMs; atMs < durationMs - 1000; i += 1) {
    const { name } = chance.pick(fit, draws.preset + i);
    switches.push({ atMs, do: "configure", cluster: { preset: name }, force: true } as const);
    // Occasionally a switch overlaps the previous one and is rejected.
    atMs += chance.isLikely(10, draws.gap + i) ? 300 : 2200 + chance.below(2500, draws.gap + 10 + i);
  }
  return {
    ...scenario,
    name: `switches ${seed}`,
    cluster: { preset: chance.pick(fit, draws.first).name },
    timeline: [...(scenario.timeline ?? []), ...switches],
  };
}

function fits({ name }: Preset, sites: readonly SiteId[]): boolean {
  const cluster = resolveCluster({ preset: name });
  return cluster.ok && membershipProblem(cluster.value, sites) === null;
}

type ViewEvent = Extract<TraceEvent, { kind: "view" }>;

/** An applied switch: its reason text (`words`) and the preceding epoch (`above`). */
type Switch = { readonly words: string; readonly above: number; readonly atMs: number };

/** Matches the reason of a view that switches presets. */
const betweenPresets = /^Switched from “.+?” to “.+?”/;

/** The reconfigurations whose view reason matches the pattern, in order. */
export function switchesOf(events: readonly TraceEvent[], pattern = betweenPresets): readonly Switch[] {
  const views = events.filter((event): event is ViewEvent => event.kind === "view");
  return views.flatMap(({ reason, atMs }, i) => {
    const words = pattern.exec(reason)?.[0];
    // Skip the repeat in the view for the epoch that the sites then start themselves.
    return words === undefined ||
      /took over in (epoch|term)|formed the primary component/.test(reason) ||
      reason === `${words}.`
      ? []
      : [{ words, atMs, above: views[i - 1]?.epoch ?? 0 }];
  });
}

/** Checks that epochs never fall and that every site reports the last switch. Returns the first violation, or null. */
export function epochViolationOf({ events, report }: Run, pattern = betweenPresets): string | null {
  const highest = new Map<string, number>();
  for (const event of events) {
    // A crash may lose an epoch that was neither persisted nor announced.
    if (event.kind === "fault" && event.verb === "crash") highest.delete(event.site);
    if (event.kind !== "view" && event.kind !== "role") continue;
    const before = highest.get(event.site) ?? 0;
    if (event.epoch < before)
      return `${event.site} goes back from epoch ${before} to ${event.epoch} at ${event.atMs} ms.`;
    highest.set(event.site, event.epoch);
  }
  const last = switchesOf(events, pattern).at(-1);
  if (last === undefined) return null;
  for (const [site, { epoch }] of Object.entries(report.final)) {
    if (epoch <= last.above) return `${site} is in epoch ${epoch} still: ${last.words}, above ${last.above}.`;
    if (!reportsSwitch(events, site, last)) return `${site} does not say: ${last.words}.`;
  }
  return null;
}

/** True if the site traced the switch as the reason for a later epoch. */
function reportsSwitch(events: readonly TraceEvent[], site: string, { words, above }: Switch): boolean {
  return events.some(
    (event) =>
      event.kind === "role" && event.site === site && event.epoch > above && event.reason.startsWith(words),
  );
}
