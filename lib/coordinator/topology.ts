import type { Cluster } from "../protocol/cluster";
import { cityOf, listOf, seconds } from "../protocol/format";
import type { SiteId } from "../protocol/ids";
import { comparePositions } from "../protocol/position";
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
  return `The last automatic recovery was less than ${seconds(antiFlapMs)} ago, and another one would be flapping: an operator must decide.`;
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
    `${cityOf(dead.site)} is dead: ${listOf(orphans.map(cityOf))} now ${orphans.length === 1 ? "streams" : "stream"} from ${cityOf(above ?? primary)}.`,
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
    `${listCities(ahead)} ${ahead.length === 1 ? "is" : "are"} further ahead than ${cityOf(winner.site)} but not valid: ${lostBetween(furthest, winner)}.`,
  );
}

function lostBetween(ahead: Member, winner: Member): string {
  const [theirs, its] = [ahead.report?.position, winner.report?.position];
  if (theirs === undefined || its === undefined || comparePositions(theirs, its) <= 0)
    return "nothing is lost";
  const count = theirs.lsn - its.lsn;
  return count <= 0 ? "what only they hold is counted lost" : `${count} writes are counted lost`;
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
      report.appliedLsn < report.position.lsn,
  );
  return behind.length === 0
    ? null
    : `${listCities(behind)} still ${behind.length === 1 ? "applies" : "apply"} what was received, and the promotion waits for that.`;
}
