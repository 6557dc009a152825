import { hasSyncSet, isReadOnly } from "../../protocol/deciders";
import { cityOf, listOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { comparePositions, origin, type Position } from "../../protocol/position";
import { promotionQuorumSize } from "../../protocol/quorum";
import { isFullMember } from "./disks";
import { hasAppliedView, isGone, listCities, type Member, memberOf, type PodState, viewMembers } from "./pod";

const obstacles = {
  spare: "is a spare and holds no data",
  readOnly: "only serves reads",
  empty: "is not running",
  left: "has shut down",
  suspect: "is not responding",
  // The coordinator cannot tell whether a site is down, paused or unreachable.
  dead: "is not responding",
  asleep: "is asleep",
  unreported: "has not reported its log position yet",
  rebuilding: "is still copying its data",
  outdated: "has data from an older configuration",
  joining: "has a new disk and must copy the data first",
  lacking: "may be missing acknowledged writes",
  behind: "is missing the old primary's last writes",
} as const;
type Obstacle = keyof typeof obstacles;

export function describeObstacle(site: SiteId, obstacle: Obstacle): string {
  return `${cityOf(site)} cannot be promoted, because it ${obstacles[obstacle]}.`;
}

/** Why this site may not become primary; null when it may. */
export function whyIneligible(pod: PodState, { site, report, status, left }: Member): Obstacle | null {
  if (!pod.view.members.includes(site)) return "spare";
  if (isReadOnly(site, pod.view)) return "readOnly";
  if (status !== "alive") return status === "suspect" && left ? "left" : status;
  if (report === null) return "unreported";
  if (!isFullMember(pod, site)) return "joining";
  if (report.role === "rebuilding") return "rebuilding";
  if (report.generation !== pod.view.generation) return "outdated";
  if (missedHandover(pod, site, report.position)) return "behind";
  return holdsEverything(pod, site) ? null : "lacking";
}

/** A primary that shuts down cleanly loses nothing, so a stale site that turns up afterwards does not replace it. */
function missedHandover({ vacancy }: PodState, site: SiteId, position: Position): boolean {
  if (vacancy?.cause !== "released" || vacancy.from === site) return false;
  return !vacancy.witnesses.includes(site) && comparePositions(position, vacancy.end) < 0;
}

/**
 * True if the site is known to hold every acknowledged write. Under synchronous replication these are on the last
 * primary and on the whole sync set (`first`, `all`), or on some `count` of its sites (`any`). Other modes give no
 * such guarantee, so every site passes.
 */
function holdsEverything(pod: PodState, site: SiteId): boolean {
  const { view, incumbent } = pod;
  if (!hasSyncSet(view.cluster) || incumbent === null) return true;
  if (incumbent.primary === site && !incumbent.diskLost) return true;
  if (!intactStandbys(pod).includes(site)) return false;
  return view.cluster.sync.rule !== "any" || countVotersNotAhead(pod, site) >= votersNeeded(pod);
}

/** The sites of the sync set that still have what they confirmed. */
function intactStandbys(pod: PodState): readonly SiteId[] {
  return pod.syncSet.filter((site) => isFullMember(pod, site));
}

/** How many voters must report so that one of them holds every given acknowledged write (Patroni's quorum commit). */
function votersNeeded({ view, syncSet }: PodState): number {
  return promotionQuorumSize(view.cluster.sync, syncSet.length);
}

/** Counts the voters, including `site`, that have left the last primary and are not ahead of `site`. */
function countVotersNotAhead(pod: PodState, site: SiteId): number {
  const candidate = memberOf(pod, site);
  return intactStandbys(pod)
    .map((voter) => memberOf(pod, voter))
    .filter((voter) => hasAppliedView(voter, pod.vacatedNumber) && holdsThisData(pod, voter))
    .filter((voter) => compareLogs(voter, candidate) <= 0).length;
}

function holdsThisData({ view }: PodState, { report }: Member): boolean {
  return report !== null && report.role !== "rebuilding" && report.generation === view.generation;
}

/** The sites that may be promoted, in member order. */
export function eligible(pod: PodState): readonly Member[] {
  const inSync = viewMembers(pod).filter((member) => whyIneligible(pod, member) === null);
  if (inSync.length > 0 || !mayBeUnclean(pod)) return inSync;
  return viewMembers(pod).filter((member) => whyIneligible(pod, member) === "lacking");
}

/** True if unclean leader election (Kafka) is enabled and every in-sync site is gone. Suspects are still awaited. */
function mayBeUnclean(pod: PodState): boolean {
  const { view, incumbent, syncSet } = pod;
  if (view.cluster.sync.unclean !== true || !hasSyncSet(view.cluster) || incumbent === null) return false;
  return [incumbent.primary, ...syncSet].every((site) => {
    const member = memberOf(pod, site);
    return isGone(member) || !isFullMember(pod, site) || whyIneligible(pod, member) === "lacking";
  });
}

/** Orders two sites by how far their logs reach. */
export function compareLogs(a: Member, b: Member): number {
  return comparePositions(a.report?.position ?? origin, b.report?.position ?? origin);
}

/**
 * The site with the most advanced log. Ties go to the last primary, to avoid a needless move, then by member order.
 */
export function furthestAhead(pod: PodState, members: readonly Member[]): Member | null {
  const former = members.filter(({ site }) => site === pod.incumbent?.primary);
  const [first, ...rest] = [...former, ...members];
  if (first === undefined) return null;
  return rest.reduce((best, member) => (compareLogs(member, best) > 0 ? member : best), first);
}

/** Explains why promoting any other site could lose writes. */
export function whyLossy(pod: PodState): string {
  const holders = viewMembers(pod).filter(({ site }) => holdsEverything(pod, site));
  return holders.length === 0
    ? "No site is known to have every acknowledged write."
    : `Only ${listCities(holders)} ${holders.length === 1 ? "is" : "are"} known to have every acknowledged write.`;
}

/** Explains why no site is eligible, and what promoting one would risk. */
export function whyNoCandidate(pod: PodState): string {
  const { view, incumbent, syncSet } = pod;
  if (!hasSyncSet(view.cluster) || incumbent === null)
    return `No site can be promoted. ${describeSites(pod, view.members)}`;
  const former = cityOf(incumbent.primary);
  const outOfSync = viewMembers(pod).filter((member) => whyIneligible(pod, member) === "lacking");
  const cost =
    outOfSync.length === 0
      ? "No other site is available."
      : `Promoting ${listCities(outOfSync)} could lose writes.`;
  const hasStandby = intactStandbys(pod).length > 0;
  if (hasStandby && view.cluster.sync.rule === "any")
    return `A safe failover needs the log positions of ${votersNeeded(pod)} of ${listOf(syncSet.map(cityOf))}. ${describeSites(pod, view.members)}`;
  // The former primary is known to be gone, so the message names only its replicas.
  if (hasStandby) return `No synchronous standby can be promoted. ${describeSites(pod, syncSet)} ${cost}`;
  return incumbent.diskLost
    ? `${former} has lost its disk, and no other site is known to have every acknowledged write. ${cost}`
    : `Only the old primary is known to have every acknowledged write. ${describeSites(pod, [incumbent.primary])} ${cost}`;
}

/** Sites with the same obstacle share a sentence. */
function describeSites(pod: PodState, sites: readonly SiteId[]): string {
  const groups = new Map<string, readonly string[]>();
  for (const site of sites) {
    const obstacle = whyIneligible(pod, memberOf(pod, site));
    if (obstacle !== null)
      groups.set(obstacles[obstacle], [...(groups.get(obstacles[obstacle]) ?? []), cityOf(site)]);
  }
  return [...groups]
    .map(([text, cities]) => `${listOf(cities)} ${cities.length > 1 ? pluralOf(text) : text}.`)
    .join(" ");
}

const plurals: Readonly<Record<string, string>> = {
  is: "are",
  has: "have",
  its: "their",
  serves: "serve",
};
const pluralOf = (text: string) =>
  text
    .split(" ")
    .map((word) => plurals[word] ?? word)
    .join(" ");
