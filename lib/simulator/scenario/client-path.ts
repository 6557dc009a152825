import { type FaultState, healthyLink, type LinkCondition, linkCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";

/** A client's home city, relative to one pod. */
export type Home = {
  readonly id: SiteId;
  /** Whether the pod has a site in this city. If so, its clients use that site's links. */
  readonly isSite: boolean;
  /** One-way latency to a site, used when the city has no site of its own. */
  readonly delayMs: (site: SiteId) => number;
};

const localLink: LinkCondition = { ...healthyLink, delayMs: 1 };

/**
 * Network conditions between a client and a site, for the request (`there`) or the response (`back`). The path is
 * local within a city and follows the inter-site link otherwise. Faults on `edge`, the clients' network, apply in
 * addition. An isolated site remains reachable from its own city.
 */
export function clientPathOf(
  faults: FaultState,
  home: Home,
  site: SiteId,
  direction: "there" | "back",
): LinkCondition {
  const condition = (near: SiteId | "edge") =>
    direction === "there" ? linkCondition(faults, near, site) : linkCondition(faults, site, near);
  const edge = condition("edge");
  // `isolate` does not cut a site off from its local clients; for other cities the inter-site link is already cut.
  const ignoresEdgeCut = home.isSite && faults.isolated.includes(site);
  const path =
    home.id === site
      ? localLink
      : home.isSite
        ? condition(home.id)
        : { ...healthyLink, delayMs: home.delayMs(site) };
  return inSeries(path, ignoresEdgeCut ? { ...edge, cut: false } : edge);
}

/** Two links in series. */
function inSeries(a: LinkCondition, b: LinkCondition): LinkCondition {
  const either = (p: number, q: number) => p + q - (p * q) / 100;
  const bandwidths = [a.bandwidthOps, b.bandwidthOps].filter((width) => width !== null);
  return {
    cut: a.cut || b.cut,
    pulled: a.pulled || b.pulled,
    delayMs: a.delayMs + b.delayMs,
    jitterMs: a.jitterMs + b.jitterMs,
    lossPct: either(a.lossPct, b.lossPct),
    duplicatePct: either(a.duplicatePct, b.duplicatePct),
    reorderPct: either(a.reorderPct, b.reorderPct),
    bandwidthOps: bandwidths.length === 0 ? null : Math.min(...bandwidths),
  };
}
