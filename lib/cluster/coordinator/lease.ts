import { type Cluster, leaseMarginMs } from "../../protocol/cluster";
import type { Heartbeat } from "../../protocol/coordination/message";
import { hasSyncSet, isDecidedBySites } from "../../protocol/deciders";
import { cityOf, listOf, seconds } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { sourcesFor } from "./disks";
import {
  hasAppliedView,
  isCurrentPrimary,
  type Member,
  memberOf,
  type PodState,
  type Turn,
  viewMembers,
} from "./pod";
import type { Incumbent } from "./types";
import { note, noteOnce, persistMemory } from "./view";

/**
 * Answers a heartbeat. The holder counts its lease from when it sent the beat, we count from now,
 * which is later; so whatever the network did, ours ends after the holder's.
 */
export function answerBeat(turn: Turn, member: Member, beat: Heartbeat): void {
  const { pod, now, outputs } = turn;
  const { timeoutMs } = pod.view.cluster.detector;
  if (pod.view.primary !== member.site && beat.viewNumber >= (member.demotedBy ?? 0)) endLease(member);
  const isPrimary =
    isCurrentPrimary(pod, member) && beat.epoch === pod.view.epoch && !isDecidedBySites(pod.view.cluster);
  const granted = isPrimary && mayRenew(turn, member.site);
  // In failsafe mode the members may extend a lease that the store could not.
  if (granted || (isPrimary && pod.view.cluster.store.failsafe)) {
    member.lease = {
      incarnation: member.incarnation,
      until: Math.max(member.lease?.until ?? now, now + timeoutMs),
    };
    recordSyncSet(turn, beat);
  }
  const copyFrom = sourcesFor(pod, member)?.map(({ site }) => site);
  outputs.push({
    type: "send",
    to: member.site,
    message: {
      type: "beat-reply",
      beat: beat.beat,
      sentMono: beat.sentMono,
      granted,
      leaseMs: timeoutMs - leaseMarginMs,
      syncSet: pod.syncSet.slice(),
      ...(copyFrom && { copyFrom }),
    },
  });
}

/** Persists the primary's proposed sync set before echoing it. Ignores proposals from older views. */
function recordSyncSet(turn: Turn, beat: Heartbeat): void {
  const { pod } = turn;
  const { view } = pod;
  // Without its majority the store cannot make a new sync set durable, so the primary must not rely on one.
  if (!hasSyncSet(view.cluster) || beat.viewNumber !== view.number || whyStoreDown(pod) !== null) return;
  const proposed = view.members.filter((site) => site !== view.primary && beat.syncSet.includes(site));
  if (proposed.join() === pod.syncSet.join()) return;
  pod.syncSet = proposed;
  persistMemory(turn);
}

/**
 * Ends a lease that its holder has released, or given up by applying the view that demoted it. A newer incarnation
 * proves nothing about an older one.
 */
export function endLease(member: Member): void {
  if (member.lease?.incarnation === member.incarnation) member.lease = null;
}

/** True once no incarnation of any site can hold a lease any more. */
export function isLeaseOver(pod: PodState, now: number): boolean {
  const isPledged = ({ status, report }: Member) => status === "alive" && report?.confirms !== undefined;
  return (
    now >= pod.quietUntil &&
    [...pod.sites.values()].every((member) => !mayHold(pod, member, now) && !isPledged(member))
  );
}

function mayHold({ view }: PodState, { site, lease, incarnation }: Member, now: number): boolean {
  if (lease === null || now >= lease.until) return false;
  // A sole member has no rival, and the host starts a new incarnation only once the old one has failed to respond.
  const hasRestartedAlone =
    lease.incarnation < incarnation && view.members.every((member) => member === site);
  return !hasRestartedAlone;
}

/** Why a lease or the quiet period after a restart still blocks promotion, or null. */
export function whyTooEarly(pod: PodState, now: number): string | null {
  if (now < pod.quietUntil) {
    return `The coordinator has just restarted, so failover is on hold for another ${seconds(pod.quietUntil - now)}.`;
  }
  const holder = [...pod.sites.values()].find((member) => mayHold(pod, member, now));
  if (holder === undefined) return null;
  const left = seconds(Math.max(100, (holder.lease?.until ?? now) - now));
  return `Failover must wait ${left} for ${cityOf(holder.site)}'s lease to expire.`;
}

/**
 * Why the lease store (etcd, Consul) is unavailable, or null. Grants, renewals and promotions need a majority of its
 * members. A store without members is the coordinator itself, and always available.
 */
export function whyStoreDown(pod: PodState): string | null {
  const { store, failover } = pod.view.cluster;
  if (failover !== "lease" || store.members.length === 0) return null;
  const members = store.members.filter((site) => pod.sites.has(site));
  const gone = members.filter((site) => memberOf(pod, site).status !== "alive");
  const needed = Math.floor(members.length / 2) + 1;
  const present = members.length - gone.length;
  if (present >= needed) return null;
  const verb = gone.length === 1 ? "is" : "are";
  return `The lease store has lost its majority. It needs ${needed} of its ${members.length} members, and ${listOf(gone.map(cityOf))} ${verb} unreachable.`;
}

function mayRenew(turn: Turn, primary: SiteId): boolean {
  const whyDown = whyStoreDown(turn.pod);
  const consequence = turn.pod.view.cluster.store.failsafe
    ? failsafeRule
    : "is healthy, but must stop because it cannot renew its lease.";
  noteOnce(turn, "store", whyDown === null ? null : `${whyDown} ${cityOf(primary)} ${consequence}`);
  return whyDown === null;
}

const failsafeRule = "stays primary in failsafe mode only while every other member confirms it.";

/** Why a silent primary is kept, or null. In failsafe mode it takes a live member that does not confirm it (C84). */
export function whyFailsafe(pod: PodState): string | null {
  const { primary, cluster } = pod.view;
  if (primary === null || !cluster.store.failsafe) return null;
  const isDenied = viewMembers(pod).some(
    ({ status, report }) => status === "alive" && report?.confirms !== primary,
  );
  return isDenied ? null : `${cityOf(primary)} is not reaching the lease store. It ${failsafeRule}`;
}

/** How long the former primary may step down by itself before it is stopped, and between two attempts, in ms. */
const graceMs = 200;
const fenceRetryMs = 1000;

/** True if promotion must wait until the former primary is confirmed stopped. */
export function needsProof({ failover, fencing }: Cluster): boolean {
  return failover === "managed" || fencing.includes("stonith");
}

/** Why promotion still awaits proof of fencing, or null. */
export function whyUnproven(pod: PodState): string | null {
  const { incumbent, view } = pod;
  if (incumbent === null || !needsProof(view.cluster) || isStopped(pod, incumbent)) return null;
  return `Failover is waiting for confirmation that ${cityOf(incumbent.primary)} is powered off (STONITH).`;
}

/**
 * Asks for the former primary to be stopped (`stonith`), again every second until that is proven. Called while
 * there is no primary.
 */
export function fence(turn: Turn): void {
  const { pod, now, outputs } = turn;
  const { incumbent } = pod;
  if (incumbent === null || whyUnproven(pod) === null || now - pod.vacatedMono < graceMs) return;
  if (pod.fenceRequestedMono !== null && now - pod.fenceRequestedMono < fenceRetryMs) return;
  if (pod.fenceRequestedMono === null)
    note(turn, `${cityOf(incumbent.primary)} is being powered off before the failover.`);
  pod.fenceRequestedMono = now;
  outputs.push({ type: "fence", site: incumbent.primary, incarnation: incumbent.incarnation });
}

/** Records that the incarnation was stopped, and voids its lease. */
export function onFenced(turn: Turn, stopped: NonNullable<PodState["stopped"]>): void {
  const { pod } = turn;
  const member = memberOf(pod, stopped.site);
  if (pod.incumbent?.primary !== stopped.site || pod.incumbent.incarnation !== stopped.incarnation) return;
  pod.stopped = stopped;
  if (member.lease?.incarnation === stopped.incarnation) member.lease = null;
  note(turn, `${cityOf(stopped.site)} can no longer acknowledge writes.`);
}

/**
 * True once the former primary is fenced, has released its lease, or has applied the view that demoted it. One whose
 * disk is lost or given up may never answer again, so that stands in for the proof.
 */
function isStopped(pod: PodState, { primary, incarnation, diskLost }: Incumbent): boolean {
  const { stopped, vacatedNumber } = pod;
  const member = memberOf(pod, primary);
  const isProven = stopped?.site === primary && stopped.incarnation === incarnation;
  const isSame = member.incarnation === incarnation;
  return diskLost || isProven || (isSame && (member.left || hasAppliedView(member, vacatedNumber)));
}
