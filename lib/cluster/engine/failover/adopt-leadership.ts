import { isReadOnly } from "../../../protocol/deciders";
import { cityOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import { founderTerm } from "../../../protocol/primary-term";
import type { View } from "../../../protocol/view";
import { beat, isNamedPrimary, leads, voidGrants } from "../heartbeat";
import { persistMeta } from "../journal";
import { isInitialView, type Leadership, resumesAfterRestart } from "../leadership";
import { recordRoleChange, type Shell } from "../shell";
import { isFirstIncarnation, isMember, type Site } from "../site";

/**
 * Adopts the primary that the sites chose. If that is this site it takes over at once, since no grant is needed. The
 * epoch is journalled before any write made in it.
 */
export function adoptLeadership(shell: Shell, leadership: Leadership): void {
  const { site } = shell;
  site.leadership = leadership;
  site.epochSeen = Math.max(site.epochSeen, leadership.epoch);
  voidGrants(site, null);
  if (shell.rebuild === null) shell.mode.onView(site.view);
  if (isNamedPrimary(site)) assumePrimary(shell);
  persistMeta(site);
  recordRoleChange(shell);
  beat(site, shell.mode);
}

/** Starts acting as primary without a grant from the coordinator. */
export function assumePrimary(shell: Shell): void {
  const { beats, now, view } = shell.site;
  beats.granted = true;
  beats.challengedBy = null;
  // A newly chosen primary has just been in contact with most monitors, so it starts with one timeout of lease.
  if (view?.cluster.fencing.includes("majority"))
    beats.leaseUntil = now.mono + view.cluster.detector.timeoutMs;
  keepActing(shell);
}

/** Stands in for the coordinator's heartbeat reply. Called once per heartbeat. */
export function keepActing({ site, mode }: Shell): void {
  if (leads(site)) mode.onRecorded(site.beats.number, []);
}

/** True while this site could serve as primary: a member with its data, not paused by the operator. */
export function isReady({ site, rebuild }: Shell): boolean {
  const { view, identity } = site;
  const hasData = rebuild === null && site.joining === null;
  return hasData && isMember(site) && view?.phase === "serving" && !isReadOnly(identity.site, view);
}

/** A generation's first primary: the seed, or else the first member. */
export function founderOf({ seed, members }: View): SiteId | null {
  return seed ?? members[0] ?? null;
}

/** Resumes as primary after a restart where the cluster allows it, even if another site was promoted meanwhile. */
export function resumeAsPrimary(shell: Shell): void {
  const { site } = shell;
  const isPrimary = resumesAfterRestart(site.view) && isNamedPrimary(site) && !hasLostEpochLog(site);
  if (isPrimary && !leads(site) && isReady(shell)) assumePrimary(shell);
}

/** True if an earlier incarnation may have led this epoch and lost its disk. Resuming would reuse log positions. */
export function hasLostEpochLog({
  leadership: { epoch },
  epochAtStart,
  diskEpoch,
  history,
  identity,
}: Site): boolean {
  const hasOwnEntries = history.some((tenure) => tenure.epoch === epoch && tenure.by === identity.site);
  return epoch <= diskEpoch || (epoch <= epochAtStart && !hasOwnEntries);
}

/** The founder becomes the first primary, unless an earlier incarnation may already have done so. */
export function bootstrapPrimary(shell: Shell, before: View | null): void {
  const { site } = shell;
  const { view, identity } = site;
  if (view === null || view.primary !== null || founderOf(view) !== identity.site || !isReady(shell)) return;
  const isNewHere = before !== null || isFirstIncarnation(site);
  if (!isInitialView(view, before) || !isNewHere || leads(site)) return;
  const epoch = Math.max(1, view.epoch, site.epochAtStart + 1);
  adoptLeadership(shell, {
    epoch,
    primary: identity.site,
    reason: `${cityOf(identity.site)} is ${founderTerm(view.generation)}.`,
  });
}
