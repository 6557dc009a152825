/** Who was the primary. Views and the sites' own roles are both needed, because either may miss a tenure. */

import type { EventOf } from "../../../cluster/trace/outcomes";
import { everySiteWrites } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { Handover } from "../../../protocol/trace";
import type { Fault } from "./faults";

type View = EventOf<"view">;
/** When a site's page was told to reload for a new version of the lab server. */
export type Upgrade = { readonly site: SiteId; readonly atMs: number };

/** A site's time as the primary of one epoch. */
type Tenure = {
  readonly site: SiteId;
  readonly epoch: number;
  /** The first and the last view that named it, and the time of the next. */
  firstView?: View;
  lastView?: View;
  vacatedMs?: number | undefined;
  /** When the site itself took the role, and gave it up. */
  promotedMs?: number;
  endedMs?: number;
};

export type PrimaryChange = {
  readonly from: SiteId;
  readonly to: SiteId;
  readonly epoch: number;
  /** When `from` last took the role, and when it was removed from the view. */
  readonly ledSinceMs: number;
  readonly deposedMs: number;
  /** When `to` was chosen, and when it took the role. The latter is null if it has not, or never heard of it. */
  readonly decidedMs: number;
  readonly promotedMs: number | null;
  /** The old primary finished its writes and handed over. */
  readonly wasDrained: boolean;
  /** The old primary's page had to reload for a new version of the lab server. */
  readonly wasUpgraded: boolean;
  /** The operator's `promote` or `failback` that asked for it. */
  readonly command: Fault | null;
  /** Absent if the sites decided. */
  readonly handover: Handover | undefined;
};

const sinceMsOf = ({ firstView, promotedMs = Infinity }: Tenure) =>
  Math.min(firstView?.atMs ?? Infinity, promotedMs);

/** A tenure ends when the next begins, because a crashed primary never records stepping down. */
export function primaryChangesOf(
  views: readonly View[],
  roles: readonly EventOf<"role">[],
  faults: readonly Fault[],
  upgrades: readonly Upgrade[],
): readonly PrimaryChange[] {
  const multiWriter = views.filter(({ mode }) => everySiteWrites(mode));
  const commands = faults.filter((fault) => fault.do === "promote" || fault.do === "failback");
  const tenures = tenuresOf(views, roles).filter((each, i, all) => !lostRace(each, all[i - 1]));

  /** True if the process that last took the role was told to reload. */
  function wasUpgraded(site: SiteId, decidedMs: number): boolean {
    const told = upgrades.findLast((each) => each.site === site && each.atMs <= decidedMs);
    if (told === undefined) return false;
    const reload = faults.find(
      (each) => each.do === "restart" && each.site === site && each.atMs > told.atMs,
    );
    const led = roles.findLast(
      (each) => each.site === site && each.role === "primary" && each.atMs <= decidedMs,
    );
    return (led?.atMs ?? 0) < (reload?.atMs ?? Infinity);
  }

  return tenures.flatMap((next, i) => {
    const old = tenures[i - 1];
    if (old === undefined || old.site === next.site) return [];
    if (multiWriter.some(({ epoch }) => epoch > old.epoch && epoch < next.epoch)) return [];
    const ledSinceMs = sinceMsOf(old);
    const decidedMs = sinceMsOf(next);
    const isItsCommand = ({ site, atMs }: Fault) =>
      site === next.site && atMs >= ledSinceMs && atMs <= decidedMs;
    return {
      from: old.site,
      to: next.site,
      epoch: next.epoch,
      ledSinceMs,
      deposedMs: Math.min(old.vacatedMs ?? decidedMs, decidedMs),
      decidedMs,
      promotedMs: next.promotedMs ?? null,
      wasDrained: old.lastView?.phase === "draining",
      wasUpgraded: wasUpgraded(old.site, decidedMs),
      command: commands.findLast(isItsCommand) ?? null,
      handover: next.firstView?.handover,
    };
  });
}

function tenuresOf(views: readonly View[], roles: readonly EventOf<"role">[]): readonly Tenure[] {
  const tenures = new Map<string, Tenure>();
  function tenureOf(site: SiteId, epoch: number): Tenure {
    const tenure = tenures.get(`${site} ${epoch}`) ?? { site, epoch };
    tenures.set(`${site} ${epoch}`, tenure);
    return tenure;
  }
  views.forEach((view, i) => {
    if (view.primary === null) return;
    const tenure = tenureOf(view.primary, view.epoch);
    tenure.firstView ??= view;
    tenure.lastView = view;
    tenure.vacatedMs = views[i + 1]?.atMs;
  });
  const held = new Map<string, Tenure>();
  for (const { site, role, epoch, atMs } of roles) {
    const isPromotion = role === "primary" && !isMultiWriterEpoch(views, epoch);
    if (isPromotion) held.set(site, tenureOf(site as SiteId, epoch));
    const tenure = held.get(site);
    if (tenure !== undefined) tenure[isPromotion ? "promotedMs" : "endedMs"] ??= atMs;
  }
  return [...tenures.values()].sort((a, b) => sinceMsOf(a) - sinceMsOf(b));
}

/** Decides by epoch, not time: an active-active site that missed a reconfiguration is not a rival primary. */
export function isMultiWriterEpoch(views: readonly View[], epoch: number): boolean {
  return everySiteWrites(views.findLast((view) => view.epoch <= epoch)?.mode ?? "single");
}

/** Two VRRP backups can claim the role at once. The loser gives way within this time. */
const raceMs = 1_000;

function lostRace({ site, endedMs }: Tenure, rival: Tenure | undefined): boolean {
  if (endedMs === undefined || rival?.promotedMs === undefined || rival.site === site) return false;
  return endedMs - rival.promotedMs < raceMs && (rival.endedMs ?? endedMs) >= endedMs;
}

/** The `failovers` metric counts every change but those made by `promote` or by an upgrade. */
export const countsAsFailover = ({ command, wasUpgraded }: PrimaryChange) =>
  command?.do !== "promote" && !wasUpgraded;

/** A site's taking the role of primary. */
export type Promotion = { readonly site: string; readonly epoch: number; readonly atMs: number };

export const isPromotionOf = ({ to, epoch }: PrimaryChange, promotion: Promotion | undefined) =>
  promotion?.site === to && promotion.epoch === epoch;
