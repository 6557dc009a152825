/** When the cluster went on from one site's disk, outside its usual rules for choosing a primary (H25). */

import type { EventOf } from "../../../cluster/trace/outcomes";
import { must } from "../../../kernel/assert";
import { groupBy, maxBy } from "../../../kernel/lists";
import { hasNoLog, trustsEmptyDisk } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import type { Recovery } from "../../../protocol/lab/recovery";
import { type Fault, lostDiskOf } from "./faults";
import type { Promotion } from "./primaries";

/** The operator's `recover`, and the absent sites that it stopped waiting for. */
export type WriteOff = { readonly atMs: number; readonly sites: readonly SiteId[] };

export type TracedRecovery = {
  readonly recovery: Recovery;
  readonly atMs: number;
  /** The first epoch on the survivor's data. */
  readonly epoch: number;
  /** The last primary before it, and the first one after it if there is one yet. */
  readonly before: Promotion | undefined;
  readonly after: Promotion | undefined;
};

type Records = {
  readonly views: readonly EventOf<"view">[];
  readonly roles: readonly EventOf<"role">[];
  readonly faults: readonly Fault[];
  readonly writeOffs: readonly WriteOff[];
};

type Start = Pick<TracedRecovery, "atMs" | "epoch"> & Pick<Recovery, "site" | "isEmpty">;

export function recoveriesOf(records: Records): readonly TracedRecovery[] {
  const { views, roles, writeOffs } = records;
  const promotions = roles.filter(({ role }) => role === "primary");
  // A primary's own trace may have gone with its disk.
  const claims: Promotion[] = [
    ...promotions,
    ...views.flatMap(({ primary, epoch, atMs }) => (primary === null ? [] : { site: primary, epoch, atMs })),
  ];
  // A single server has no other disk to go without, and sites without a log merge what an absent one brings back.
  const announced = views.flatMap((view): Start[] =>
    view.recovery && view.mode !== "single" && !hasNoLog(view)
      ? [{ ...view.recovery, atMs: view.atMs, epoch: view.epoch }]
      : [],
  );
  const trusted = promotions
    .filter((each) => isOnTrustedDisk(each, records) && !announced.some(({ epoch }) => epoch === each.epoch))
    .map(({ site, atMs, epoch }): Start => ({ site: site as SiteId, isEmpty: true, atMs, epoch }));
  const starts = [...announced, ...trusted].sort((a, b) => a.atMs - b.atMs);
  // The coordinator may start again several times before any site is primary. That is one recovery.
  const byOutcome = groupBy(starts, ({ epoch }) => promotions.find((each) => each.epoch >= epoch));
  return [...byOutcome].map(([after, attempts]) => {
    const last = must(attempts.at(-1), "a group has a member");
    const { site, atMs } = last;
    const epoch = Math.min(...attempts.map((each) => each.epoch));
    const earlier = claims.filter((each) => each.epoch < epoch && each.atMs < atMs);
    const lastEpoch = maxBy(earlier, (each) => each.epoch)?.epoch;
    const before = earlier.find((each) => each.epoch === lastEpoch);
    const orders = writeOffs.filter((each) => each.atMs > (before?.atMs ?? 0) && each.atMs <= atMs);
    const recovery: Recovery = {
      kind: trusted.includes(last) ? "trusted" : orders.length > 0 ? "forced" : "automatic",
      site,
      isEmpty: attempts.some((each) => each.site === site && each.isEmpty),
      without: [...new Set(orders.flatMap(({ sites }) => sites))],
      followsRestart: followsRestart(atMs, records),
    };
    return { recovery, atMs, epoch, before, after };
  });
}

/** True if the site became primary with a new disk, to which nothing had been copied. */
function isOnTrustedDisk({ site, atMs, end }: EventOf<"role">, { views, roles, faults }: Records): boolean {
  if (end?.lsn !== 0) return false;
  const cluster = views.findLast((view) => view.atMs <= atMs)?.cluster;
  const loss = faults.findLast((fault) => lostDiskOf(fault) === site && fault.atMs <= atMs);
  if (cluster?.mode !== "active-passive" || !trustsEmptyDisk(cluster) || loss === undefined) return false;
  return !rolesOf(site, loss.atMs, atMs, roles).some((role) => role === "rebuilding" || role === "primary");
}

/** True if a bot has yet to rejoin with the disk that it got at the lab server's restart. */
function followsRestart(atMs: number, { roles, faults }: Records): boolean {
  return faults.some(
    (fault) =>
      fault.isServerRestart &&
      fault.atMs <= atMs &&
      !rolesOf(fault.site, fault.atMs, atMs, roles).some((role) => role === "replica" || role === "primary"),
  );
}

function rolesOf(site: string | null, fromMs: number, toMs: number, roles: Records["roles"]) {
  return roles
    .filter((each) => each.site === site && each.atMs > fromMs && each.atMs < toMs)
    .map(({ role }) => role);
}
