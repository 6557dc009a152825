import type { Cluster } from "../../protocol/cluster";
import { cityOf, listOf, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { comparePositions } from "../../protocol/position";
import { compareLogs } from "./eligible";
import { listCities, type Member, type PodState, type Turn, viewMembers } from "./pod";
import { issueView, note } from "./view";
import { childrenOf } from "./witnesses";

/** Minimum time between automatic recoveries (3,600 s in orchestrator). */
const antiFlapMs = 60_000;

/** Why anti-flapping blocks a failover, or null. */
export function whyFlapping(pod: PodState, now: number): string | null {
  const { recoveredMono, view } = pod;
  if (view.cluster.failover !== "topology" || recoveredMono === null) return null;
  if (now - recoveredMono >= antiFlapMs) return null;
  return `The last failover was less than ${seconds(antiFlapMs)} ago. To prevent flapping, the next one must be manual.`;
}

/** Replicas whose upstream is dead are given its upstream: the grandparent, or the primary itself. */
export function reparent(turn: Turn): void {
  const { pod } = turn;
  const { cluster, primary } = pod.view;
  if (cluster.failover !== "topology" || primary === null || pod.change !== null) return;
  const dead = viewMembers(pod).find(
    ({ site, status }) => status === "dead" && site !== primary && childrenOf(pod, site).length > 0,
  );
  if (dead === undefined) return;
  const orphans = childrenOf(pod, dead.site);
  const above = cluster.upstream[dead.site] ?? null;
  const moved = Object.fromEntries(orphans.map((site) => [site, above]));
  issueView(
    turn,
    { cluster: { ...cluster, upstream: { ...cluster.upstream, ...moved } } },
    `${cityOf(dead.site)} is down, so ${listOf(orphans.map(cityOf))} now ${orphans.length === 1 ? "streams" : "stream"} from ${cityOf(above ?? primary)}.`,
  );
}

/** Notes ineligible sites that were ahead of the winner, whose extra writes are lost. */
export function noteSkipped(turn: Turn, winner: Member): void {
  const { pod } = turn;
  const ahead = viewMembers(pod).filter(
    (member) =>
      member.site !== pod.incumbent?.primary && member.report !== null && compareLogs(member, winner) > 0,
  );
  if (ahead.length === 0) return;
  const furthest = ahead.reduce((best, member) => (compareLogs(member, best) > 0 ? member : best));
  note(
    turn,
    `${listCities(ahead)} ${ahead.length === 1 ? "is" : "are"} ahead of ${cityOf(winner.site)} but cannot be promoted. ${lostBetween(furthest, winner)}`,
  );
}

function lostBetween(ahead: Member, winner: Member): string {
  const [theirs, its] = [ahead.report?.position, winner.report?.position];
  if (theirs === undefined || its === undefined || comparePositions(theirs, its) <= 0)
    return "No writes are lost.";
  const count = theirs.lsn - its.lsn;
  if (count <= 0) return "The extra writes are lost.";
  return count === 1 ? "1 write is lost." : `${count} writes are lost.`;
}

/** The replication tree after a promotion: the new primary is the root and adopts the old one's children. */
export function treeUnder({ view, incumbent }: PodState, primary: SiteId): Cluster {
  const { cluster } = view;
  if (cluster.failover !== "topology") return cluster;
  const upstream = Object.fromEntries(
    Object.entries(cluster.upstream).map(([site, from]) => [
      site,
      site === primary || from === incumbent?.primary ? null : from,
    ]),
  );
  return { ...cluster, upstream };
}

/** Why promotion is waiting for readers to apply their backlog (as in RDS), or null. */
export function whyNotApplied(pod: PodState): string | null {
  const { failover, standby } = pod.view.cluster;
  if (failover !== "managed" || standby !== "hot" || pod.incumbent === null) return null;
  const behind = viewMembers(pod).filter(
    ({ site, status, report }) =>
      status === "alive" &&
      site !== pod.incumbent?.primary &&
      report !== null &&
      report.role !== "rebuilding" &&
      report.appliedLsn < report.position.lsn,
  );
  return behind.length === 0
    ? null
    : `Failover is waiting for ${listCities(behind)} to apply the writes already received.`;
}
