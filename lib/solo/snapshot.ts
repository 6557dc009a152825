import type { PodWatch } from "../history/pod-watch";
import type { LinkCondition } from "../protocol/faults";
import type { PodId, SiteId } from "../protocol/ids";
import type { PodSnapshot } from "../protocol/lab/snapshot";
import type { SeatReport } from "../protocol/lab/wire";
import type { City } from "../scenario/cities";
import type { SimSite } from "../sim/site";
import type { World } from "../sim/world";
import type { PodObservation } from "../snapshot/observation";
import { podSnapshotOf } from "../snapshot/pod-snapshot";

const pod = "pod-1" as PodId;

/** The pod's client-only cities and how they are routed. */
type ClientRouting = Pick<PodObservation, "customers" | "isRouted" | "isHandsOn">;
const noClients: ClientRouting = { customers: new Map(), isRouted: false };

/** Builds the same snapshot for a simulated pod as for a live one. */
export function simulatedPodSnapshot(
  world: World,
  cities: readonly City[],
  watch: PodWatch,
  routing: ClientRouting = noClients,
): PodSnapshot {
  const now = { ...observePod(world, cities, watch), ...routing };
  const conflicts = watch.conflicts(conflictsShown);
  const believed = podSnapshotOf({
    ...now,
    figures: watch.figures(),
    conflicts,
    outage: watch.outage(now.nowMs),
    loads: watch.loads(now.nowMs),
  });
  // A simulation knows which sites are down, so a crash is shown before the coordinator has detected it.
  const sites = believed.sites.map((site) =>
    now.running.has(site.id) ? site : { ...site, status: "dead" as const },
  );
  return { ...believed, sites };
}

const conflictsShown = 5;

/** Queries the simulated hosts for what live seats would report. */
function observePod(
  world: World,
  cities: readonly City[],
  watch: PodWatch,
): Omit<PodObservation, keyof ClientRouting> {
  const up = world.hosts.filter((host) => host.isUp());
  return {
    id: pod,
    cities,
    faults: world.faults(),
    trafficPerSec: 0,
    coordinator: world.coordinator.snapshot(),
    // Sites assigned to a seat. In solo, every site counts as assigned.
    held: new Set(cities.map(({ id }) => id)),
    running: new Set(up.map(({ site }) => site)),
    reports: new Map(up.map((host) => [host.site, reportOf(world, host)])),
    lastSavedMs: watch.lastSavedMs(),
    lastFaultMs: watch.lastFaultMs(),
    poweredOff: watch.poweredOff,
    cut: watch.cut(),
    roles: watch.roles(),
    nowMs: world.schedule.nowMs(),
  };
}

function reportOf(world: World, host: SimSite): SeatReport {
  const { lagOps, cannotWrite, diverged } = host.snapshot();
  const others = world.hosts.filter(({ site }) => site !== host.site);
  return {
    links: others.map(({ site }) => linkOf(site, world.network.condition(host.site, site))),
    lagOps,
    cannotWrite,
    diverged: diverged !== null,
  };
}

function linkOf(to: SiteId, { cut, pulled, delayMs }: LinkCondition): SeatReport["links"][number] {
  const status = pulled ? "pulled" : cut ? "cut" : "up";
  return { to, status, via: "memory", rttMs: 2 * delayMs, relayReason: null, rate: {} };
}
