/** Decides a cluster's situation, once, for every page. */

import { runningBalancers } from "../../protocol/balancers";
import { everySiteWrites, isDecidedBySites, usesConsensus, votersOf } from "../../protocol/deciders";
import { isSevered, isSeveredEitherWay, siteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import { isOutsider } from "../../protocol/ids";
import type { SideSnapshot } from "../../protocol/lab/lesson";
import type { Reason, Situation } from "../../protocol/lab/situation";
import { isSiteHeard } from "../../protocol/lab/situation";
import type { PodSiteSnapshot, PodSnapshot } from "../../protocol/lab/snapshot";
import { cascadeSourceOf, isSiteRunning } from "../../protocol/view";
import type { Availability } from "../history/cluster/server-reports";

type Pod = Omit<PodSnapshot, "situation">;
type Sites = readonly PodSiteSnapshot[];

/**
 * The `acting` sites say that they accept writes as the primary. A new cluster has had no fault and saved no write. The
 * `awaited` sites have yet to reconnect after a blackout, which explains whatever else seems wrong.
 */
export function situationOf(
  pod: Pod,
  availability: Availability,
  acting: readonly SiteId[],
  isNew = false,
  awaited?: readonly SiteId[],
): Situation {
  const primaries = primariesOf(pod, acting);
  const leading = everySiteWrites(pod.view.cluster.mode)
    ? []
    : pod.sites.filter(({ id }) => primaries.includes(id));
  const running = leading.filter(({ presence }) => presence === "running");
  const writers = running.filter(({ cannotWrite }) => cannotWrite === null);
  // A deposed primary may keep the role on its own side, but refuses writes.
  const [only, rival] = leading.length > 1 ? writers : running;
  // The coordinator's idea of a partitioned site's role may be out of date.
  const hasRole = only?.status === "partitioned" ? acting.includes(only.id) : only?.role === "primary";
  const primary = only && hasRole && rival === undefined ? only.id : null;
  const situation = (is: Situation["is"], reason: Reason | null) => ({ is, reason, primaries, primary });
  const blackout: Reason | undefined = awaited && { kind: "blackout", sites: [...awaited] };
  const reason =
    blackout ?? seedWait(pod) ?? hiddenFault(pod) ?? writerFault(pod, leading, primary) ?? otherFault(pod);
  if (isNew && isStarting(pod, reason)) return situation("degraded", general("starting"));
  if (availability === "down") return situation("outage", blackout ?? outageReasonOf(pod));
  // A paused primary does not count, although it causes split brain if it acknowledges a write on resuming.
  if (writers.length > 1) return situation("split-brain", at("rival-primaries", writers));
  if (pod.sides.length > 0) return situation("partition", reason);
  if (availability === "unknown") return situation("unknown", reason);
  return situation(reason === null ? "healthy" : "degraded", reason);
}

/** Its site is running, or is about to. */
export const isAttending = ({ presence }: Pick<PodSiteSnapshot, "presence">) =>
  ["running", "reconnecting", "not-connected"].includes(presence);

const startupReasons: readonly Reason["kind"][] = ["absent", "refusing", "no-primary", "awaiting-primary"];

function isStarting({ sites, faults }: Pod, reason: Reason | null): boolean {
  const isIntact = sites.every(isAttending) && faults.links.length + faults.sites.length === 0;
  return isIntact && reason !== null && startupReasons.includes(reason.kind);
}

const general = (kind: Reason["kind"]): Reason => ({ kind, sites: [] });

/** Null if there are no such sites. */
function at(kind: Reason["kind"], sites: readonly { readonly id: SiteId }[]): Reason | null {
  return sites.length === 0 ? null : { kind, sites: sites.map(({ id }) => id) };
}

/** The sites' own roles are the last resort, because an isolated site may still believe that it is primary. */
function primariesOf({ sides, view, sites }: Pod, acting: readonly SiteId[]): SiteId[] {
  if (sides.length > 0) return sides.flatMap(({ leaders }) => leaders);
  const claimants = sites.filter(({ role, presence }) => role === "primary" && presence !== "empty");
  // Under Sentinel and VRRP several sites can act as primary, although the view has room for only one.
  const isSelfAppointed = view.cluster.mode === "active-passive" && isDecidedBySites(view.cluster);
  const heard = isSelfAppointed ? claimants.filter(isSiteHeard) : [];
  // A crashed primary stays `suspect`, with its last role, until enough monitors confirm the failure.
  const trusted = heard.filter(({ status }) => status !== "suspect");
  // A primary that the coordinator cannot reach may not know that it was deposed.
  const appointed = sites.filter(
    ({ id, status }) => id === view.primary || (status === "partitioned" && acting.includes(id)),
  );
  return ([trusted, heard, appointed].find(({ length }) => length > 0) ?? claimants).map(({ id }) => id);
}

function outageReasonOf(pod: Pod): Reason | null {
  const { sites, view, waitingFor } = pod;
  if (pod.isBalancerDown) return general("balancer");
  const primary = sites.filter(({ id }) => id === view.primary);
  const isCold = view.cluster.standby === "cold";
  const restoring = primary.filter(
    ({ role, status }) => isCold && role === "candidate" && status === "alive",
  );
  // The coordinator's own sentence times a suspect's silence, and would disagree with the projector's countdown.
  const suspect = primary.filter(({ status }) => status === "suspect");
  return (
    seedWait(pod) ??
    noMajority(pod) ??
    at("restoring", restoring) ??
    at("suspected", suspect) ??
    (waitingFor === null ? refusal(pod) : general("failover-pending"))
  );
}

/** Any other impasse is a failover without a candidate, which `waitingFor` explains. */
function seedWait({ impasse, sites }: Pod): Reason | null {
  const awaited = sites.filter(({ id }) => impasse?.awaited.includes(id));
  const lacksData = sites.some((site) => isSiteRunning(site) && site.role === "rebuilding");
  return lacksData ? at("awaiting-seed", awaited) : null;
}

/** The live voters among `cities`. */
export function votersAmong(cities: readonly string[], { view, sites }: Pod): SiteId[] {
  const live = sites.filter((site) => (isSiteRunning(site) || site.isLinked) && cities.includes(site.id));
  return votersOf(view).filter((voter) => live.some(({ id }) => id === voter));
}

function noMajority(pod: Pod): Reason | null {
  const { sides, view } = pod;
  if (!usesConsensus(view.cluster)) return null;
  const parts = sides.length > 0 ? sides.map(({ cities }) => cities) : [view.members];
  const [most = []] = parts.map((cities) => votersAmong(cities, pod)).sort((a, b) => b.length - a.length);
  return 2 * most.length > votersOf(view).length ? null : { kind: "no-majority", sites: most };
}

function refusal({ sites, view, sides }: Pod): Reason | null {
  const heard = sites.filter(isSiteHeard);
  if (heard.length === 0) return general("no-site");
  const sitesOn = ({ cities }: SideSnapshot) => heard.filter(({ id }) => cities.includes(id));
  const [largest] = sides.toSorted((a, b) => sitesOn(b).length - sitesOn(a).length);
  // Under consensus, a leader without a majority does not explain why the majority cannot write.
  if (usesConsensus(view.cluster) && largest?.why) return at("side-blocked", sitesOn(largest));
  const isWriter = ({ id, role }: PodSiteSnapshot) =>
    everySiteWrites(view.cluster.mode) || (id === view.primary && role !== "replica");
  return at(
    "refusing",
    heard.filter((site) => isWriter(site) && site.cannotWrite !== null),
  );
}

/** A delay that students notice. */
const noticeableDelayMs = 200;

const isAbsent = ({ presence }: PodSiteSnapshot) => !["running", "reconnecting", "empty"].includes(presence);

/** A fault that a map does not reveal. */
function hiddenFault({ faults, sites, view }: Pod): Reason | null {
  const skewed = faults.sites.find(({ condition }) => Math.abs(condition.skewMs) >= 1000);
  if (skewed !== undefined) return { kind: "clock", sites: [skewed.site], ms: skewed.condition.skewMs };
  if (faults.crashedBalancers && runningBalancers(view.cluster) !== null) return general("balancer");
  const down = sites.filter(
    (site) => site.id !== view.primary && !isSiteRunning(site) && site.presence !== "reconnecting",
  );
  const orphans = sites.filter(
    (site) => isSiteRunning(site) && down.some(({ id }) => id === cascadeSourceOf(site.id, view)),
  );
  return at("no-upstream", orphans);
}

/** A fault of the sites that should be accepting writes. */
function writerFault({ sites, view, faults }: Pod, leading: Sites, primary: SiteId | null): Reason | null {
  if (primary !== null) {
    if (view.cluster.mode === "single") return null;
    if (isSevered(faults, primary, "coordinator")) return { kind: "coordinator-cut", sites: [primary] };
    const slow = sites.filter(
      ({ id }) => id !== primary && siteCondition(faults, id).diskDelayMs >= noticeableDelayMs,
    );
    return at("slow-replicas", slow);
  }
  const unreachable = sites.filter(({ presence }) => presence === "unreachable");
  if (unreachable.length > 0) return at("absent", unreachable);
  if (!everySiteWrites(view.cluster.mode)) {
    const away = leading.filter(({ presence }) => presence !== "running");
    const unheard = leading.filter(({ id }) => isSevered(faults, id, "coordinator"));
    return (
      at("absent", away) ??
      at("coordinator-cut", unheard) ??
      at("awaiting-primary", leading) ??
      general("no-primary")
    );
  }
  const between = faults.links.filter(({ from, to }) => !isOutsider(from) && !isOutsider(to));
  const ms = Math.min(...between.map(({ condition }) => condition.delayMs));
  return between.length > 0 && ms >= noticeableDelayMs ? { ...general("latency"), ms } : null;
}

function otherFault({ sites, view, faults }: Pod): Reason | null {
  const cut = sites.filter((a) => sites.some((b) => isSeveredEitherWay(faults, a.id, b.id)));
  const writers = everySiteWrites(view.cluster.mode) ? sites : [];
  const refusing = writers.filter(
    ({ presence, cannotWrite }) => presence === "running" && cannotWrite !== null,
  );
  // A standby that the coordinator cannot reach may leave the primary without a synchronous one.
  const unheard = sites.filter(
    ({ id }) => view.cluster.mode === "active-passive" && isSevered(faults, id, "coordinator"),
  );
  const isPoor = faults.links.some(
    ({ condition: { lossPct, bandwidthOps, delayMs, jitterMs } }) =>
      lossPct > 0 || bandwidthOps !== null || delayMs + jitterMs >= noticeableDelayMs,
  );
  const siteFault = at("absent", sites.filter(isAbsent)) ?? at("cut-links", cut) ?? at("refusing", refusing);
  return siteFault ?? at("coordinator-cut", unheard) ?? (isPoor ? general("poor-links") : null);
}
