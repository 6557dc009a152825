import { createPodPlayback } from "@/lib/analysis/snapshot/recorded";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { verbSchema } from "@/lib/protocol/verb";
import { simulatedPodSnapshot } from "@/lib/simulator/playback/snapshot";
import { planOf } from "@/lib/simulator/scenario/plan";
import { reportAvailability } from "@/lib/simulator/sim/availability";
import { createWorld } from "@/lib/simulator/sim/world";
import { type Case, settleMs, warmUpMs } from "./case";
import type { Reading } from "./judge";
import { type Probed, probe } from "./truth";

const tickMs = 500;
const writeEveryMs = 1500;

/** Plays a case in the simulator, and reads both the sandbox and a replay of its trace. */
export async function readSandbox({ preset, sites, isQuiet, steps }: Case): Promise<readonly Reading[]> {
  const plan = planOf({ name: "claims", sites, cluster: { preset }, durationMs: 120_000 });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  const { sites: cities, cluster } = plan.value;
  const world = createWorld(plan.value, { detail: "outline" });
  const { schedule, trace } = world;
  reportAvailability(world, cities, () => false);
  const sleep = (ms: number) => schedule.runUntil(schedule.nowMs() + ms);
  const put = (site: string, key: string) =>
    world.perform(verbSchema.parse({ do: "op", session: key, site, op: { f: "put", key, value: "x" } }));
  function play(ms: number): void {
    for (let left = ms; left > 0; left -= tickMs) {
      const nowMs = schedule.nowMs();
      if (!isQuiet && nowMs % writeEveryMs === 0) for (const site of sites) put(site, `t${nowMs}-${site}`);
      sleep(tickMs);
    }
  }
  for (const step of [{ waitMs: warmUpMs }, ...steps, { waitMs: settleMs }])
    if ("waitMs" in step) play(step.waitMs);
    else world.perform(step.verb);

  const watch = createPodWatch(cities);
  for (const event of trace.events()) watch.add(event);
  const pod = simulatedPodSnapshot(world, cities, watch);
  const playback = createPodPlayback(pod.id, cities, cluster, [...trace.events()]);
  const probed = world.hosts.map(
    (host): Probed => ({
      id: host.site,
      engine: () => (host.isUp() ? host.snapshot() : null),
      isPaused: host.isPaused(),
      isOffline: false,
      hasServer: true,
      write(key) {
        put(host.site, key);
        return () => trace.events().some((event) => event.kind === "ok" && event.id.startsWith(`${key}:`));
      },
    }),
  );
  const truth = await probe(probed, cluster.mode, sleep);
  return [
    { source: "sandbox", pod, phones: [], truth },
    { source: "replay", pod: playback.advanceTo(pod.nowMs), phones: [], truth },
  ];
}
