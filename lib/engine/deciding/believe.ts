import { isReadOnly } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { View } from "../../protocol/view";
import { cityOf } from "../../protocol/words";
import { beat, isNamedPrimary, leads, voidGrants } from "../heartbeat";
import { persistMeta } from "../journal";
import { goesOnByMemory, isFirstWord, type Leadership } from "../leadership";
import { isFirstLife, isMember, type Site } from "../site";
import { type Shell, settleRole } from "../standing";

/**
 * Adopts the primary that the sites chose. If that is this site it takes over at once, since no grant is needed. The
 * epoch is journalled before any write made in it.
 */
export function believe(shell: Shell, leadership: Leadership): void {
  const { site } = shell;
  site.leadership = leadership;
  site.epochSeen = Math.max(site.epochSeen, leadership.epoch);
  voidGrants(site, null);
  if (shell.rebuild === null) shell.mode.onView(site.view);
  if (isNamedPrimary(site)) assume(shell);
  persistMeta(site);
  settleRole(shell);
  beat(site, shell.mode);
}

/** Starts acting as primary without a grant from the coordinator. */
export function assume(shell: Shell): void {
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
  return rebuild === null && isMember(site) && view?.phase === "serving" && !isReadOnly(identity.site, view);
}

/** A generation's first primary: the seed, or else the first member. */
export function founderOf({ seed, members }: View): SiteId | null {
  return seed ?? members[0] ?? null;
}

/** Resumes as primary after a restart where the cluster allows it, even if another site was promoted meanwhile. */
export function resumeReign(shell: Shell): void {
  const { site } = shell;
  const isPrimary = goesOnByMemory(site.view) && isNamedPrimary(site) && !hasForgotten(site);
  if (isPrimary && !leads(site) && isReady(shell)) assume(shell);
}

/** True if an earlier incarnation may have led this epoch and lost its disk. Resuming would reuse log positions. */
export function hasForgotten({ leadership: { epoch }, epochAtStart, history, identity }: Site): boolean {
  return (
    epoch <= epochAtStart && !history.some((reign) => reign.epoch === epoch && reign.by === identity.site)
  );
}

/** The founder becomes the first primary, unless an earlier incarnation may already have done so. */
export function foundReign(shell: Shell, before: View | null): void {
  const { site } = shell;
  const { view, identity } = site;
  if (view === null || view.primary !== null || founderOf(view) !== identity.site || !isReady(shell)) return;
  const isNewHere = before !== null || isFirstLife(site);
  if (!isFirstWord(view, before) || !isNewHere || leads(site)) return;
  const epoch = Math.max(1, view.epoch, site.epochAtStart + 1);
  const why = view.seed === null ? "it leads the list of sites" : "it holds the data";
  believe(shell, {
    epoch,
    primary: identity.site,
    reason: `${cityOf(identity.site)} is the first primary: ${why}.`,
  });
}
