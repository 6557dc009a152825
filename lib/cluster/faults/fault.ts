import {
  type FaultState,
  healthyLink,
  isHealthyLink,
  isHealthySite,
  type LinkCondition,
  linkCondition,
  type SiteCondition,
  siteCondition,
} from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { Verb, VerbOf } from "../../protocol/verb";
import type { Wording } from "./wording";

/** Verbs that inject or repair a fault. A new `Verb` counts as one unless it is excluded here. */
export type FaultName = Exclude<
  Verb["do"],
  "op" | "resolve" | "promote" | "failback" | "rejoin" | "configure" | "recover"
>;
/** Verbs that the host performs on a site's process. All others change the pod's `FaultState`. */
export type ProcessFaultName = "crash" | "restart";

/** Definition of a fault verb: its behaviour and its user-facing text. */
export type Fault<Name extends FaultName> = Wording<Name> & {
  /** Whether it can make writes fail, only adds latency, or repairs a fault. */
  readonly effect: "interrupts" | "slows" | "repairs";
  /** Returns the pod's fault state after the verb. */
  readonly inject: [Name] extends [ProcessFaultName]
    ? null
    : (faults: FaultState, verb: VerbOf<Name>, network: Network) => FaultState;
  /**
   * The verb that undoes this fault at a site, or null if the site is unaffected. `heal` repairs all links at once.
   */
  readonly repair?: (site: SiteId, condition: SiteCondition) => Repair | null;
};

/** A pod's sites and the baseline link conditions that `heal` restores. */
export type Network = { readonly sites: readonly SiteId[]; readonly baseline: Baseline };
export type Baseline = (from: NodeId, to: NodeId) => LinkCondition;
export type Repair = VerbOf<"heal" | "resume" | "clock" | "disk" | "apply" | "restart">;

/** One direction of one link. */
export type Direction = readonly [from: NodeId, to: NodeId];
type LinkChange = { readonly [Field in keyof LinkCondition]?: LinkCondition[Field] | undefined };

/** Both directions of a link, or one. */
export function directions({
  from,
  to,
  oneWay = false,
}: {
  from: NodeId;
  to: NodeId;
  oneWay?: boolean;
}): readonly Direction[] {
  const forward: Direction = [from, to];
  return oneWay ? [forward] : [forward, [to, from]];
}

/** Applies `change` to the given directions. Links that end up healthy are removed from the list. */
export function withLinks(faults: FaultState, changed: readonly Direction[], change: LinkChange): FaultState {
  const links = faults.links.slice();
  const defined = Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
  // A partition cuts hundreds of healthy links, and a cluster's history keeps thousands of faults.
  const fromHealthy = { ...healthyLink, ...defined };
  for (const [from, to] of changed) {
    if (from === to) continue;
    const before = linkCondition(faults, from, to);
    const condition = before === healthyLink ? fromHealthy : { ...before, ...defined };
    const index = links.findIndex((link) => link.from === from && link.to === to);
    const isListed = index !== -1;
    if (!isHealthyLink(condition)) links[isListed ? index : links.length] = { from, to, condition };
    else if (isListed) links.splice(index, 1);
  }
  return { ...faults, links };
}

/** Applies `change` to a site's condition. A healthy site is removed from the list. */
export function withSite(faults: FaultState, site: SiteId, change: Partial<SiteCondition>): FaultState {
  const condition = { ...siteCondition(faults, site), ...change };
  const others = faults.sites.filter((entry) => entry.site !== site);
  return { ...faults, sites: isHealthySite(condition) ? others : [...others, { site, condition }] };
}
