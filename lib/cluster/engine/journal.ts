import { unreachable } from "../../kernel/assert";
import { isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import { origin } from "../../protocol/position";
import type { FullSync } from "../../protocol/site/message";
import type { Mode } from "./mode";
import { persist, record, replaceJournal, type Site } from "./site";
import type { DiscardedWrite, SiteMeta } from "./types";

/** Journals the durable facts about the site as they are now. */
export function persistMeta(site: Site): void {
  persist(site, [{ type: "meta", meta: metaOf(site) }]);
}

/** Rewrites the journal as the shortest one that recovers the present state. */
export function compact(site: Site, mode: Mode): void {
  const { discarded } = site;
  const records = mode.journal();
  replaceJournal(site, [
    { type: "meta", meta: metaOf(site) },
    ...(discarded.length === 0 ? [] : [{ type: "truncate", after: origin, discarded } as const]),
    ...records,
  ]);
}

function metaOf(site: Site): SiteMeta {
  const { epochSeen, generation, disk, diskEpoch, joining, history, view, leadership, vote, configuration } =
    site;
  const meta = { epochSeen, generation, disk, joining, history, view, ...(diskEpoch > 0 && { diskEpoch }) };
  if (view === null || !isDecidedBySites(view.cluster)) return meta;
  return { ...meta, decided: { leadership, vote, configuration } };
}

/** Traces each discarded write once, and retains the newest until the student dismisses them. */
export function noteDiscarded(site: Site, lost: readonly DiscardedWrite[]): void {
  const known = new Set(site.discarded.map(({ opId }) => opId));
  const unreported = lost.filter(({ opId }) => !known.has(opId));
  for (const { opId, op, position, why } of unreported) {
    record(site, { kind: "discard", op: opId, key: op.key, position, why });
  }
  site.discarded = [...site.discarded, ...unreported].slice(-limits.discardedShown);
}

/** Traces the writes received in a snapshot, which would otherwise appear lost with their original disks. */
export function noteCopied(site: Site, from: SiteId, copy: FullSync): void {
  const text = `${cityOf(site.identity.site)} finished a full sync from ${cityOf(from)}.`;
  record(site, { kind: "note", text, holds: copy.kind === "merge" ? copy.seen : copy.shadow });
}

/** Discard reason for a write missing from the new generation's snapshot. */
export const notReceived = "It had not reached the site whose data was kept in the reconfiguration.";

/** Discard reason for an unresolved sibling (E57). */
export const notSettled = "The key had unresolved siblings, and the new configuration keeps only one.";

/** Ids of the writes visible in a snapshot. */
export function versionsIn(copy: FullSync): readonly string[] {
  switch (copy.kind) {
    case "log":
    case "consensus":
      return copy.keys.map(({ version }) => version);
    case "quorum":
      return copy.versions.map(({ opId }) => opId);
    case "merge":
      return copy.lww.map(({ write }) => write.opId);
    default:
      return unreachable(copy);
  }
}
