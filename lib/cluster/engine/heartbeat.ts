import type { Configured, CoordinatorToSite } from "../../protocol/coordination/message";
import { isDecidedBySites, usesLeases } from "../../protocol/deciders";
import type { Mode } from "./mode";
import { isJournalFlushed, type Site, sendToCoordinator, setTimer } from "./site";
import type { EngineSnapshot } from "./types";

type BeatReply = Extract<CoordinatorToSite, { type: "beat-reply" }>;

/** Heartbeats that may be unanswered at once; older ones can no longer be granted anything. */
const maxOpenBeats = 64;

/** Sends a heartbeat now and sets the timer of the next. Needs a view and never waits for a disk. */
export function beat(site: Site, mode: Mode): void {
  const { view, beats, identity } = site;
  if (view === null) return;
  beats.number += 1;
  beats.sentMono.set(beats.number, site.now.mono);
  beats.sentMono.delete(beats.number - maxOpenBeats);
  const fields = mode.beatFields(beats.number);
  sendToCoordinator(site, {
    type: "heartbeat",
    incarnation: identity.incarnation,
    beat: beats.number,
    sentMono: site.now.mono,
    // Report a draining view only once all earlier writes are durable.
    viewNumber: view.phase === "draining" && !isJournalFlushed(site) ? view.number - 1 : view.number,
    epoch: site.leadership.epoch,
    generation: site.generation,
    disk: site.disk,
    joining: site.joining ?? undefined,
    role: site.role?.role ?? "replica",
    hidden: site.hidden,
    position: fields.position,
    seenDigest: fields.seenDigest,
    syncSet: fields.syncSet,
    appliedLsn: fields.appliedLsn ?? 0,
    upstream: fields.upstream ?? null,
    peers: [...site.peers],
    configured: configuredBy(site),
    confirms: site.now.mono < site.pledge.untilMono ? site.pledge.primary : undefined,
  });
  setTimer(site, "heartbeat", view.cluster.detector.heartbeatMs);
}

function configuredBy({ configuration }: Site): Configured | undefined {
  return configuration === null ? undefined : { epoch: configuration.epoch, primary: configuration.primary };
}

/** Takes the coordinator's answer: the lease, counted from when the heartbeat was sent, and the sync set. */
export function onBeatReply(site: Site, mode: Mode, reply: BeatReply): void {
  const { beats } = site;
  const sentMono = beats.sentMono.get(reply.beat);
  // The echoed time filters out replies meant for an earlier incarnation.
  if (sentMono !== reply.sentMono || reply.beat <= beats.lastAnswered) return;
  beats.lastAnswered = reply.beat;
  beats.answeredMono = site.now.mono;
  site.copyFrom = reply.copyFrom ?? null;
  for (const n of beats.sentMono.keys()) if (n <= reply.beat) beats.sentMono.delete(n);
  if (reply.beat < beats.grantsFrom || site.now.mono < site.pledge.untilMono) return;
  // Where the sites decide, nothing is granted from outside.
  if (reply.granted && !(site.view !== null && isDecidedBySites(site.view.cluster))) {
    beats.granted = true;
    beats.challengedBy = null;
    beats.leaseUntil = sentMono + reply.leaseMs;
    beats.leaseMs = reply.leaseMs;
    checkLeaseOnTick(site);
  }
  mode.onRecorded(reply.beat, reply.syncSet);
}

/** Invalidates all grants so far, on a new epoch or a challenge to this one. */
export function voidGrants(site: Site, challengedBy: number | null): void {
  const { beats } = site;
  beats.grantsFrom = beats.number + 1;
  beats.granted = false;
  beats.leaseUntil = null;
  beats.heldAtTick = false;
  beats.lapsedMono = null;
  beats.challengedBy = challengedBy;
}

/** True if this site is named primary. It still needs a grant for this incarnation before it acts. */
export function isNamedPrimary({ leadership, identity }: Site): boolean {
  return leadership.primary === identity.site;
}

/** True if this site is named primary, holds an unchallenged grant and has finished preparing. */
export function leads(site: Site): boolean {
  return isNamedPrimary(site) && site.beats.granted && site.preparing === null;
}

/** True while this site leads and its lease lasts. */
export function mayAct(site: Site): boolean {
  return leads(site) && hasLease(site);
}

/** The lease check of every request and of every acknowledgement; true where leases are not used. */
export function hasLease(site: Site): boolean {
  const fencing = site.view?.cluster.fencing ?? [];
  if (fencing.includes("lease-request") || fencing.includes("majority")) return isLeaseRunning(site);
  return !fencing.includes("lease-tick") || site.beats.heldAtTick;
}

/** Delay between noticing lease expiry and stepping down. Patroni 3.0 took 250 ms to stop PostgreSQL. */
const demotionMs = 200;

/**
 * Checks the lease on a timer. Under `lease-tick` this is the only check, so a paused site briefly acts on an expired
 * lease, like a database paused together with its supervisor.
 */
export function checkLeaseOnTick(site: Site): void {
  const { beats, now } = site;
  beats.lapsedMono = isLeaseRunning(site) ? null : (beats.lapsedMono ?? now.mono);
  if (beats.lapsedMono === null) beats.heldAtTick = true;
  else if (now.mono - beats.lapsedMono >= demotionMs) beats.heldAtTick = false;
}

function isLeaseRunning({ beats, now }: Site): boolean {
  return beats.leaseUntil !== null && now.mono < beats.leaseUntil;
}

/** Allows for jitter, so that a display does not flicker. */
const overdueAfterMs = 750;

/** For display: whether a peer that was last heard at `mono` is not yet overdue. */
export function isRecent({ now, view }: Site, mono: number | null): boolean {
  return mono !== null && now.mono - mono < (view?.cluster.detector.heartbeatMs ?? 0) + overdueAfterMs;
}

export function heartbeatStatusOf(site: Site): Pick<EngineSnapshot, "lease" | "unansweredSec"> {
  const { beats, now, view } = site;
  const { answeredMono, leaseUntil, leaseMs } = beats;
  if (answeredMono === null) return {};
  const unansweredSec = isRecent(site, answeredMono) ? 0 : Math.round((now.mono - answeredMono) / 1000);
  const isLeased = view !== null && usesLeases(view.cluster);
  if (!isLeased || leaseUntil === null) return { unansweredSec };
  const leftSec = Math.max(0, Math.ceil((leaseUntil - now.mono) / 1000));
  return { unansweredSec, lease: { leftSec, fullSec: Math.ceil(leaseMs / 1000) } };
}
