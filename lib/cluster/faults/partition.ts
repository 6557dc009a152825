import { linkCondition } from "../../protocol/faults";
import { listOf } from "../../protocol/format";
import { type NodeId, outsiders, type SiteId } from "../../protocol/ids";
import { type Direction, type Fault, withLinks } from "./fault";
import { withCut } from "./link";
import { isPlaceholder, siteClause } from "./wording";

/** The one place that a partition cuts off from the rest, or null. `$few` and `$many` are whole sides. */
function lonePlace(groups: readonly (readonly string[])[]): string | null {
  const [place, ...others] = groups.flat();
  return place === undefined || others.length > 0 || place === "$few" || place === "$many" ? null : place;
}

/**
 * Cuts every link between groups and restores none. Unlisted sites form one more group. `coordinator` and `edge` keep
 * their links unless listed.
 */
export const partition: Fault<"partition"> = {
  description:
    "Partitions the network, dropping all messages between the groups. Unlisted sites form one more group. `coordinator` and `edge` can reach every site unless they are listed. A side that consists of the sites in `left` is called Left, and the other Right. A lab sets `left` itself when the groups follow the seating.",
  effect: "interrupts",
  inject: (faults, { groups, left }, { sites }) =>
    withCut({ ...faults, ...(left && { left }) }, directionsBetween(groups, sites), true),
  actionLabel({ groups }, name) {
    const [first = []] = groups;
    if (!first.some(isPlaceholder)) return `Cut off ${listOf(first.map(name))}`;
    const place = lonePlace(groups);
    return place === null ? "Partition the network" : `Isolate ${name(place)}`;
  },
  timelineLabel({ groups }, name) {
    const alone = groups.find((group) => group.length === 1)?.[0];
    return alone === undefined ? "split" : `${name(alone)} isolated`;
  },
  clause({ groups }, name) {
    const place = lonePlace(groups);
    if (place === null) return { subject: "the network", predicate: "is partitioned" };
    return { subject: name(place), predicate: place === "$replicas" ? "are cut off" : "is cut off" };
  },
  announcement({ groups, left }, name) {
    if (left && groups.length <= 2) return "The network is partitioned between Left and Right";
    const sides = groups.map((group) => listOf(group.map(name)));
    return `The network is partitioned: ${sides.join(" | ")}${sides.length === 1 ? " | everybody else" : ""}`;
  },
};

/** Cuts all of a site's links. Its local clients still reach it, unless their link was already cut. */
export const isolate: Fault<"isolate"> = {
  description: "Isolates the site from everything except its local clients.",
  effect: "interrupts",
  inject(faults, { site }, { sites }) {
    const keepsLocalClients =
      !faults.isolated.includes(site) &&
      !linkCondition(faults, "edge", site).cut &&
      !linkCondition(faults, site, "edge").cut;
    const next = keepsLocalClients ? [...faults.isolated, site] : faults.isolated;
    return withLinks({ ...faults, isolated: next }, directionsAround(site, sites), { cut: true });
  },
  actionLabel: ({ site }, name) => `Isolate ${name(site)}`,
  timelineLabel: ({ site }, name) => `${name(site)} isolated`,
  clause: siteClause("go", "offline"),
  announcement: ({ site }, name) => `${name(site)} is isolated`,
};

export const reconnect: Fault<"reconnect"> = {
  description: "Undoes `isolate` for one site. Its links to sites that are still isolated stay cut.",
  effect: "repairs",
  inject(faults, { site }, { sites }) {
    const isolated = faults.isolated.filter((other) => other !== site);
    const online = sites.filter((other) => !isolated.includes(other));
    return withLinks({ ...faults, isolated }, directionsAround(site, online), { cut: false });
  },
  actionLabel: ({ site }, name) => `Reconnect ${name(site)}`,
  timelineLabel: ({ site }, name) => `${name(site)} reconnected`,
  clause: siteClause("reconnect"),
  announcement: ({ site }, name) => `${name(site)} reconnected`,
};

/** Every direction between members of different groups. */
export function directionsBetween(
  groups: readonly (readonly NodeId[])[],
  sites: readonly SiteId[],
): Direction[] {
  const named = new Set(groups.flat());
  const all = [...groups, sites.filter((site) => !named.has(site))];
  return all.flatMap((group, index) =>
    group.flatMap((from) =>
      all.flatMap((other, at) => (at === index ? [] : other.map((to): Direction => [from, to]))),
    ),
  );
}

function directionsAround(site: SiteId, sites: readonly SiteId[]): Direction[] {
  const others: NodeId[] = [...sites.filter((other) => other !== site), ...outsiders];
  return others.flatMap((other): Direction[] => [
    [site, other],
    [other, site],
  ]);
}
