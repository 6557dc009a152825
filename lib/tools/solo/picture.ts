import type { PodWatch } from "../../history/pod-watch";
import { type PodNow, pictureOf } from "../../picture/pod-picture";
import type { LinkCondition } from "../../protocol/faults";
import type { PodId, SiteId } from "../../protocol/ids";
import type { PodPicture } from "../../protocol/lab/picture";
import type { SeatReport } from "../../protocol/lab/wire";
import type { City } from "../../scenario/cities";
import type { SimSite } from "../../sim/site";
import type { World } from "../../sim/world";

const pod = "pod-1" as PodId;

/** The pod's client-only cities and how they are routed. */
type PodUse = Pick<PodNow, "customers" | "isRouted" | "isHandsOn">;
const nobody: PodUse = { customers: new Map(), isRouted: false };

/** Builds the same snapshot for a simulated pod as for a live one. */
export function pictureNow(
  world: World,
  cities: readonly City[],
  watch: PodWatch,
  use: PodUse = nobody,
): PodPicture {
  const now = { ...podNow(world, cities, watch), ...use };
  const conflicts = watch.conflicts(conflictsShown);
  const believed = pictureOf({
    ...now,
    figures: watch.figures(),
    meetings: conflicts,
    outage: watch.outage(now.nowMs),
  });
  // A simulation knows which sites are down, so a crash is shown before the coordinator has detected it.
  const sites = believed.sites.map((site) =>
    now.running.has(site.id) ? site : { ...site, status: "dead" as const },
  );
  return { ...believed, sites };
}

const conflictsShown = 5;

/** Queries the simulated hosts for what live seats would report. */
function podNow(world: World, cities: readonly City[], watch: PodWatch): Omit<PodNow, keyof PodUse> {
  const up = world.hosts.filter((host) => host.isUp());
  return {
    ...{ id: pod, cities, faults: world.faults(), trafficPerSec: 0 },
    coordinator: world.coordinator.snapshot(),
    held: new Set(cities.map(({ id }) => id)),
    running: new Set(up.map(({ site }) => site)),
    reports: new Map(up.map((host) => [host.site, reportOf(world, host)])),
    ...{ lastSavedMs: watch.lastSavedMs(), cut: watch.cut(), roles: watch.roles() },
    nowMs: world.schedule.nowMs(),
  };
}

function reportOf(world: World, host: SimSite): SeatReport {
  const { lagOps, cannotWrite, discarded, diverged } = host.snapshot();
  const others = world.hosts.filter(({ site }) => site !== host.site);
  return {
    links: others.map(({ site }) => linkOf(site, world.network.condition(host.site, site))),
    ...{ lagOps, cannotWrite, diverged: discarded.length > 0 || diverged !== null },
  };
}

function linkOf(to: SiteId, { cut, pulled, delayMs }: LinkCondition): SeatReport["links"][number] {
  const status = pulled ? "pulled" : cut ? "cut" : "up";
  return { to, status, via: "memory", rttMs: 2 * delayMs, relayReason: null, rate: {} };
}
