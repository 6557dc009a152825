/**
 * A new disk in an existing cluster is a new member. It does not vote, lead, seed, serve reads or count towards a
 * quorum until it has a complete copy. Each mode decides when it has one.
 */

import { trustsEmptyDisk } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { View } from "../../protocol/view";
import type { Refusal } from "../merge/typed-value";
import { persistMeta } from "./journal";
import { isMember, type Site } from "./site";

export function isJoining(site: Site): boolean {
  return site.joining !== null && isMember(site);
}

/** Decides whether the disk joins, just before it applies `view`. */
export function beginJoining(site: Site, view: View, joinsFrom: number): void {
  const me = site.identity.site;
  const isEmpty = site.view === null || (view.seed === null && view.generation > site.generation);
  const hasLostSeedData = site.view === null && view.seed === me;
  if (!view.members.includes(me) || hasLostSeedData || (isEmpty && site.disk >= joinsFrom))
    site.joining = view.generation;
}

/** Makes the site a full member. It must first have the data that its generation began with. */
export function finishJoining(site: Site): void {
  if (!isJoining(site) || site.generation !== site.view?.generation) return;
  site.joining = null;
  persistMeta(site);
}

export function admitIfTrusted(site: Site): void {
  if (site.view !== null && trustsEmptyDisk(site.view.cluster)) finishJoining(site);
}

export function joiningRefusal({ identity }: Site): Refusal {
  const why = `${cityOf(identity.site)} has a new disk, and must copy the data before it serves requests.`;
  return { error: "REBUILDING", why };
}
