import type { Cluster } from "../../protocol/cluster";
import { hasNoLog, hasSyncSet, isCertified, isDecidedBySites, votersOf } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { View } from "../../protocol/view";
import { holdersOf, isFullMember } from "./disks";
import { compareLogs, eligible, furthestAhead, whyIneligible, whyNoCandidate } from "./eligible";
import {
  type Change,
  hasAppliedView,
  highestEpoch,
  isCurrentPrimary,
  listCities,
  type Member,
  memberOf,
  type PodState,
  type Turn,
  viewMembers,
} from "./pod";
import { firstView, issueView, type ViewDetails } from "./view";

/** Begins a generation with another kind of cluster: the seed keeps its data, and every other site copies it. */
export function changeGeneration(
  turn: Turn,
  { cluster, description, force }: Extract<Change["plan"], { kind: "configure" }>,
  settled: boolean,
): void {
  const { pod } = turn;
  const seed = seedOf(pod);
  if (seed === null) {
    issueView(turn, { phase: "serving" }, `The change was cancelled. ${whyNoSeed(pod)}`);
    return;
  }
  const atRisk = mayHoldMore(pod, seed, (member) => !isCoveredBy(pod, seed, member));
  if (atRisk.length > 0 && !force) {
    issueView(turn, { phase: "serving" }, `The change was cancelled. ${blockChange(pod, cluster, atRisk)}`);
    return;
  }
  const city = cityOf(seed.site);
  const unsettled = commitsByMajority(pod.view.cluster)
    ? "It had the newest log in a majority of the sites."
    : "It had the newest log.";
  const allAlive = viewMembers(pod).every(({ status }) => status === "alive");
  const agreed = allAlive ? "All sites were in sync." : "All reachable sites were in sync.";
  const dropped = `Any write that had reached only ${listCities(atRisk)} is lost.`;
  const caveat = atRisk.length > 0 ? dropped : settled ? agreed : unsettled;
  const members = cluster.mode === "single" ? [seed.site] : pod.members.slice();
  const change = { cluster, members, change: { above: highestEpoch(pod), words: description } };
  seedGeneration(turn, seed, change, `${description}. The data comes from ${city}. ${caveat}`);
}

/** Those of the `unsure` sites that may hold saved writes which `seed` lacks. */
export function mayHoldMore(
  pod: PodState,
  seed: Member,
  isUnsure: (member: Member) => boolean,
): readonly Member[] {
  const { view, incumbent } = pod;
  const { cluster } = view;
  const unsure = holdersOf(pod, view.generation).filter((member) => member !== seed && isUnsure(member));
  if (hasNoLog(cluster)) {
    const gone = view.members.filter((site) => pod.disks.has(site) && !isFullMember(pod, site));
    const isStrict = cluster.mode === "quorum" && !cluster.quorum.sloppy;
    return isStrict && unsure.length + gone.length < cluster.quorum.w ? [] : unsure;
  }
  const wasPrimary = incumbent?.primary === seed.site && !incumbent.diskLost;
  const isInSync = hasSyncSet(cluster) && !isDecidedBySites(cluster) && whyIneligible(pod, seed) === null;
  return commitsByMajority(cluster) || wasPrimary || isInSync ? [] : unsure;
}

/** True if the site has paused its writes, and holds none that the seed lacks. */
function isCoveredBy(pod: PodState, seed: Member, member: Member): boolean {
  if (!hasAppliedView(member, pod.change?.viewNumber ?? 0)) return false;
  if (!hasNoLog(pod.view.cluster)) return compareLogs(member, seed) <= 0;
  return !isFullMember(pod, member.site) || member.report?.seenDigest === seed.report?.seenDigest;
}

/** Remembers the change for the operator to insist on, and explains why it was not made. */
export function blockChange(pod: PodState, cluster: Cluster, sites: readonly Member[]): string {
  pod.blockedChange = { cluster, sites: sites.map(({ site }) => site) };
  return `${listCities(sites)} may hold saved writes that have not reached the other sites.`;
}

/** Starts a generation from `seed`, which also becomes primary if the coordinator appoints primaries. */
export function seedGeneration(
  turn: Turn,
  seed: Member,
  change: Partial<View> & Pick<View, "cluster">,
  reason: string,
  details?: ViewDetails,
): void {
  const isMultiWriter = hasNoLog(change.cluster);
  turn.pod.incumbent = isMultiWriter
    ? null
    : { primary: seed.site, incarnation: seed.incarnation, diskLost: false };
  const isLed = !isMultiWriter && !isDecidedBySites(change.cluster);
  beginGeneration(turn, { ...change, primary: isLed ? seed.site : null, seed: seed.site }, reason, details);
}

/** Starts an empty generation. A live primary keeps its role, unless the `cluster` changes too. */
export function beginEmptyGeneration(turn: Turn, cluster: Cluster | undefined): void {
  const { pod, now } = turn;
  const { view } = pod;
  const primary = view.primary === null ? null : memberOf(pod, view.primary);
  const stays = cluster === undefined && primary?.status === "alive" && isCurrentPrimary(pod, primary);
  if (!stays) pod.incumbent = null;
  pod.waitingSince = now;
  const isLed = stays && !isDecidedBySites(view.cluster);
  beginGeneration(
    turn,
    {
      primary: isLed ? view.primary : null,
      seed: null,
      ...(cluster && { cluster, members: firstView(pod.members, cluster).members }),
    },
    "The cluster was reset.",
  );
}

function beginGeneration(turn: Turn, change: Partial<View>, reason: string, details?: ViewDetails): void {
  const { pod } = turn;
  const epoch = highestEpoch(pod) + 1;
  const generation = pod.view.generation + 1;
  const lastReset = change.seed === null ? generation : pod.view.lastReset;
  pod.syncSet = [];
  if (change.seed === null) pod.disks.clear();
  pod.blockedChange = null;
  pod.requestedPrimary = null;
  issueView(turn, { ...change, epoch, generation, lastReset, phase: "serving" }, reason, details);
}

/** The site whose data the next generation starts from, or null if none is eligible. */
export function seedOf(pod: PodState): Member | null {
  const { view } = pod;
  if (hasNoLog(view.cluster)) return largestGroup(eligible(pod))[0] ?? null;
  if (commitsByMajority(view.cluster)) return furthestOfMajority(pod);
  const primary = view.primary === null ? null : memberOf(pod, view.primary);
  if (primary !== null && primary.status === "alive" && isCurrentPrimary(pod, primary)) return primary;
  return furthestAhead(pod, eligible(pod));
}

/** Why `seedOf` finds no site. */
export function whyNoSeed(pod: PodState): string {
  if (!commitsByMajority(pod.view.cluster)) return whyNoCandidate(pod);
  return "A majority of the sites must report their log positions first.";
}

/** True where a write is acknowledged by being on a majority of the disks, whoever is primary. */
function commitsByMajority(cluster: Cluster): boolean {
  return cluster.mode === "consensus" || isCertified(cluster);
}

/** Majorities intersect, so the most advanced log in one holds every acknowledged write. */
function furthestOfMajority(pod: PodState): Member | null {
  const answering = eligible(pod).filter((member) => hasAppliedView(member, pod.change?.viewNumber ?? 0));
  const voters = votersOf(pod.view);
  const deciding = answering.filter(({ site }) => voters.includes(site));
  return 2 * deciding.length > voters.length ? furthestAhead(pod, deciding) : null;
}

/** The most sites that hold the same data; in member order. */
function largestGroup(members: readonly Member[]): readonly Member[] {
  const groups = members.map(({ report }) =>
    members.filter((other) => other.report?.seenDigest === report?.seenDigest),
  );
  return groups.reduce((best, group) => (group.length > best.length ? group : best), []);
}

/** Replaces a failed seed, since sites of an older generation sync from it. Only for modes without a log. */
export function replaceSeed(turn: Turn): void {
  const { pod, now } = turn;
  const { seed } = pod.view;
  if (seed === null || now < pod.quietUntil) return;
  const { status, report } = memberOf(pod, seed);
  if (report !== null && (status === "alive" || status === "suspect")) return;
  const [next] = eligible(pod).filter(({ site }) => site !== seed);
  if (next !== undefined)
    issueView(turn, { seed: next.site }, `New sites now copy their data from ${cityOf(next.site)}.`);
}
