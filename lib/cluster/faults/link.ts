import { type FaultState, isHealthyLink } from "../../protocol/faults";
import { type NodeId, outsiders } from "../../protocol/ids";
import { type Direction, directions, type Fault, type Network, withLinks } from "./fault";
import { isPlaceholder, type PlaceNamer } from "./wording";

function describeLink(
  { from, to, oneWay }: { from: NodeId; to: NodeId; oneWay?: boolean },
  name: PlaceNamer,
) {
  return `${name(from)} ${oneWay ? "→" : "↔"} ${name(to)}`;
}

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
  timelineLabel: ({ from, to, lossPct, delayMs }, name) =>
    `${name(from)}–${name(to)} ${lossPct ? "lossy" : delayMs ? "slow" : "healthy"}`,
  clause({ from, to }, name) {
    const ends = [...new Set([from, to])].map(name).join(" and ");
    const subject = from === "$all" && to === "$all" ? "the network" : `the network between ${ends}`;
    return { subject, predicate: "slows down" };
  },
  announcement(verb, name) {
    const changes = [
      verb.delayMs !== undefined && `${verb.delayMs} ms delay`,
      verb.jitterMs !== undefined && `± ${verb.jitterMs} ms`,
      verb.lossPct !== undefined && `${verb.lossPct} % loss`,
      verb.duplicatePct !== undefined && `${verb.duplicatePct} % duplicated`,
      verb.reorderPct !== undefined && `${verb.reorderPct} % reordered`,
      verb.bandwidthOps !== undefined && `at most ${verb.bandwidthOps} messages per second`,
    ];
    return `${describeLink(verb, name)}: ${changes.filter(Boolean).join(", ") || "unchanged"}`;
  },
};

/** Resets every link to its baseline. Site faults remain. */
export const heal: Fault<"heal"> = {
  description:
    "Restores every link and load balancer. Clock faults, disk faults, pauses and site crashes are not affected.",
  effect: "repairs",
  inject: ({ crashedBalancers: _crashed, left: _left, ...faults }, _, network) => ({
    ...faults,
    links: baselineLinks(network),
    isolated: [],
  }),
  actionLabel: () => "Heal the network",
  timelineLabel: () => "healed",
  clause: () => ({ subject: "the network", predicate: "heals" }),
  announcement: () => "The network is healed",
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
  actionLabel: ({ from, to }, name) =>
    [from, to].some(isPlaceholder) ? "Cut a link" : `Cut ${name(from)}’s link to ${name(to)}`,
  timelineLabel: ({ from, to }, name) => `${name(from)}–${name(to)} cut`,
  clause: () => ({ subject: "a link", predicate: "fails" }),
  announcement: (verb, name) => `Link cut: ${describeLink(verb, name)}`,
};

export const mend: Fault<"mend"> = {
  description: "Restores a link that was cut.",
  effect: "repairs",
  inject: (faults, verb) => withCut(faults, directions(verb), false),
  actionLabel: () => "Restore the link",
  clause: () => ({ subject: "a link", predicate: "is restored" }),
  announcement: (verb, name) => `Link restored: ${describeLink(verb, name)}`,
};

/** Tears down the connection, like pulling a cable. `plug` undoes it; `mend` does not. */
export const pull: Fault<"pull"> = {
  description: "Closes the connection itself and refuses new ones.",
  effect: "interrupts",
  actionLabel: () => "Cut a link",
  inject: (faults, verb) => withLinks(faults, directions(verb), { pulled: true }),
  timelineLabel: ({ from, to }, name) => `${name(from)}–${name(to)} cut`,
  clause: () => ({ subject: "a link", predicate: "fails" }),
  announcement: (verb, name) => `Cable pulled: ${describeLink(verb, name)}`,
};

export const plug: Fault<"plug"> = {
  description: "Lets a connection that was closed by `pull` reconnect.",
  effect: "repairs",
  actionLabel: () => "Restore the link",
  inject: (faults, verb) => withLinks(faults, directions(verb), { pulled: false }),
  clause: () => ({ subject: "a link", predicate: "is restored" }),
  announcement: (verb, name) => `Cable plugged in: ${describeLink(verb, name)}`,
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
