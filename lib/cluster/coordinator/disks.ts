/**
 * Tracks each site's disk. An empty log does not identify a new one: a replica that was cut off before the first
 * write has one too, and Patroni would promote it.
 */

import type { Heartbeat } from "../../protocol/coordination/message";
import { hasNoLog, writesOffline } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import { type Member, memberOf, type PodState, viewMembers } from "./pod";
import type { Disk } from "./types";

/** Registers a site that is about to be sent the view. Returns true if that must be persisted. */
export function enrol(pod: PodState, { site, incarnation }: Member): boolean {
  const { generation } = pod.view;
  const known = pod.disks.get(site);
  if (known?.generation === generation) return false;
  const first: Omit<Disk, "generation"> = { state: isLate(pod) ? "joining" : "member", since: incarnation };
  pod.disks.set(site, { ...(known ?? first), generation });
  return true;
}

/**
 * A site that connects after its disk was written off has a disk again, and may copy data onto it before any of its
 * heartbeats gets through. Returns true if that must be persisted.
 */
export function readmit({ disks }: PodState, { site, incarnation }: Member): boolean {
  const disk = disks.get(site);
  if (disk?.state !== "lost" || incarnation <= disk.since) return false;
  disks.set(site, { ...disk, state: "joining", since: incarnation });
  return true;
}

/**
 * True if a site's first disk must join. It has promised nothing, so under majorities and quorums it is only a slow
 * member. Active-active sites need one that can give them the data.
 */
function isLate(pod: PodState): boolean {
  const { view, incumbent, isNew } = pod;
  const hasData = ({ report }: Member) =>
    report?.generation === view.generation && (report.position.lsn > 0 || view.seed !== null);
  if (writesOffline(view.cluster))
    return viewMembers(pod).some(
      (each) => isPresent(pod, each) && isFullMember(pod, each.site) && hasData(each),
    );
  // Assume that the primary has data, unless it is alive and this coordinator has watched it from the start.
  const mayHaveWritten =
    incumbent !== null && !(isNew && memberOf(pod, incumbent.primary).status === "alive");
  return view.cluster.mode === "active-passive" && (viewMembers(pod).some(hasData) || mayHaveWritten);
}

export function joinsFrom({ disks }: PodState, site: SiteId): number {
  const disk = disks.get(site);
  return disk?.state === "member" ? disk.since + 1 : 0;
}

/**
 * Stops relying on a disk. Heartbeats up to incarnation `since` no longer vouch for it. The site stays in the sync
 * set, since a smaller set would need fewer sites to promote (C99).
 */
export function writeOff(pod: PodState, site: SiteId, since: number): void {
  if (pod.incumbent?.primary === site) pod.incumbent = { ...pod.incumbent, diskLost: true };
  const disk = pod.disks.get(site);
  if (disk !== undefined) pod.disks.set(site, { ...disk, state: "lost", since });
}

/** True if the heartbeat reveals a loss that nobody reported. */
export function isReplaced({ disks }: PodState, site: SiteId, beat: Heartbeat): boolean {
  const disk = disks.get(site);
  return disk !== undefined && disk.state !== "lost" && beat.disk > disk.since;
}

/** Takes a site's word on its own disk. Returns true if that must be persisted. */
export function trackDisk({ disks, view }: PodState, site: SiteId, beat: Heartbeat): boolean {
  const disk = disks.get(site);
  if (disk === undefined || (disk.state === "lost" && beat.incarnation <= disk.since)) return false;
  const state = beat.joining === view.generation ? "joining" : "member";
  if (state === disk.state) return false;
  disks.set(site, { ...disk, state, since: Math.max(disk.since, beat.disk) });
  return true;
}

export function isFullMember({ disks }: PodState, site: SiteId): boolean {
  return disks.get(site)?.state === "member";
}

/** True if the coordinator knows what the site's disk holds now. */
export function isPresent({ disks }: PodState, { site, status, report }: Member): boolean {
  return status === "alive" && report !== null && disks.get(site)?.state !== "lost";
}

/** The members whose disks may hold data of this generation or a later one. */
export function holdersOf(pod: PodState, generation: number): readonly Member[] {
  return viewMembers(pod).filter(({ site }) => {
    const disk = pod.disks.get(site);
    return disk !== undefined && disk.state !== "lost" && disk.generation >= generation;
  });
}

/** The sites that a joining one must copy from where there is no log; otherwise undefined. */
export function sourcesFor(pod: PodState, joiner: Member): readonly Member[] | undefined {
  const { cluster, generation } = pod.view;
  if (!hasNoLog(cluster) || joiner.report?.joining === undefined) return undefined;
  const holders = holdersOf(pod, generation).filter((each) => each !== joiner);
  if (cluster.mode !== "quorum") return holders;
  // A write that the lost disk confirmed is on `w - 1` others. If reads may miss writes anyway, any replica will do.
  const { n, r, w } = cluster.quorum;
  const otherCopies = (r + w > n ? w : Math.min(n, pod.view.members.length)) - 1;
  const present = holders.filter((each) => isPresent(pod, each));
  const isEnough =
    present.some(({ site }) => isFullMember(pod, site)) && holders.length - present.length < otherCopies;
  return isEnough ? present : holders;
}
