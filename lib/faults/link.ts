import { everySiteWrites } from "../protocol/deciders";
import { type FaultState, isHealthyLink, linkCondition } from "../protocol/faults";
import { type NodeId, outsiders } from "../protocol/ids";
import { type Direction, directions, type Fault, type Network, withLinks } from "./fault";
import { describeCutEffect, describeMendEffect } from "./sides";

/** Adds latency, a bandwidth limit, loss, duplication or reordering to a link. */
export const link: Fault<"link"> = {
  description:
    "Degrades a link, for example with latency or packet loss. Omitted fields keep their current values.",
  effect: "interrupts",
  inject(faults, verb) {
    const { do: _do, from: _from, to: _to, oneWay: _oneWay, ...change } = verb;
    return withLinks(faults, directions(verb), change);
  },
  actionLabel: ({ delayMs }) => (delayMs === undefined ? "Degrade the network" : "Add network latency"),
  timelineLabel: ({ from, to, lossPct, delayMs }, nameOf) =>
    `${nameOf(from)}–${nameOf(to)} ${lossPct ? "lossy" : delayMs ? "slow" : "healthy"}`,
  /** Null if the link has neither latency nor loss. */
  describeEffect({ from, to }, { view, faults }, nameOf) {
    const { delayMs, lossPct } = linkCondition(faults, from, to);
    if (delayMs === 0 && lossPct === 0) return null;
    const how = lossPct > 0 ? "late, because lost messages must be resent" : `${delayMs / 1000} s later`;
    const { primary, cluster } = view;
    if (primary === null || everySiteWrites(cluster.mode))
      return `Writes sent directly from ${nameOf(from)} reach ${nameOf(to)} ${how}. Another city may relay them sooner.`;
    if (from !== primary && to !== primary)
      return `No effect: replication comes from ${nameOf(primary)} and does not use this link.`;
    return `Writes from ${nameOf(primary)} reach ${nameOf(from === primary ? to : from)} ${how}.`;
  },
};

/** Resets every link to its baseline. Site faults remain. */
export const heal: Fault<"heal"> = {
  description:
    "Restores every link and load balancer. Clock faults, disk faults, pauses and site crashes are not affected.",
  effect: "repairs",
  inject: ({ crashedBalancers: _crashed, ...faults }, _, network) => ({
    ...faults,
    links: baselineLinks(network),
    isolated: [],
  }),
  actionLabel: () => "Heal the network",
  timelineLabel: () => "healed",
  describeEffect: (_, pod) => describeMendEffect(pod),
};

function baselineLinks({ sites, baseline }: Network): FaultState["links"] {
  const nodes: NodeId[] = [...sites, ...outsiders];
  return nodes.flatMap((from) =>
    nodes.flatMap((to) => {
      const condition = baseline(from, to);
      return from === to || isHealthyLink(condition) ? [] : [{ from, to, condition }];
    }),
  );
}

/** Drops all traffic on a link, optionally in one direction only. */
export const cut: Fault<"cut"> = {
  description: "Silently drops all messages on one link.",
  effect: "interrupts",
  inject: (faults, verb) => withCut(faults, directions(verb), true),
  actionLabel: () => "Cut a link",
  timelineLabel: ({ from, to }, nameOf) => `${nameOf(from)}–${nameOf(to)} cut`,
  describeEffect: (_, pod) => describeCutEffect(pod),
};

export const mend: Fault<"mend"> = {
  description: "Restores a link that was cut.",
  effect: "repairs",
  inject: (faults, verb) => withCut(faults, directions(verb), false),
  actionLabel: () => "Restore the link",
  timelineLabel: () => null,
  describeEffect: (_, pod) => describeMendEffect(pod),
};

/** Tears down the connection, like pulling a cable. `plug` undoes it; `mend` does not. */
export const pull: Fault<"pull"> = {
  description: "Closes the connection itself and refuses new ones.",
  effect: "interrupts",
  actionLabel: () => "Cut a link",
  describeEffect: (_, pod) => describeCutEffect(pod),
  inject: (faults, verb) => withLinks(faults, directions(verb), { pulled: true }),
  timelineLabel: ({ from, to }, nameOf) => `${nameOf(from)}–${nameOf(to)} cut`,
};

export const plug: Fault<"plug"> = {
  description: "Lets a connection that was closed by `pull` reconnect.",
  effect: "repairs",
  actionLabel: () => "Restore the link",
  timelineLabel: () => null,
  describeEffect: (_, pod) => describeMendEffect(pod),
  inject: (faults, verb) => withLinks(faults, directions(verb), { pulled: false }),
};

/**
 * Sets `cut` on the given directions. Naming an edge-to-site link also affects the site's local clients, which
 * `isolate` exempts.
 */
export function withCut(faults: FaultState, changed: readonly Direction[], isCut: boolean): FaultState {
  const touched = new Set(changed.filter((nodes) => nodes.includes("edge")).flat());
  const stillIsolated = faults.isolated.filter((site) => !touched.has(site));
  return withLinks({ ...faults, isolated: stillIsolated }, changed, { cut: isCut });
}
