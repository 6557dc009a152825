/** Chooses the fault from which the board counts (H16). */

import { siteIdSchema } from "../../../protocol/ids";
import type { SinceFault } from "../../../protocol/lab/since";
import type { Condition } from "../../history/cluster/conditions";
import { conditionAt, isUnheard, onsetOf, stopOf } from "../../history/cluster/conditions";
import type { Fault } from "../../history/cluster/faults";
import type { ClusterHistory } from "../../history/cluster/history";

/** `isInForce` until everything that it broke has been repaired. */
export type Anchor = NonNullable<SinceFault["fault"]> & {
  readonly atMs: number;
  readonly isInForce: boolean;
};

const kinds: Partial<Record<Fault["do"], Anchor["kind"]>> = {
  partition: "cut",
  isolate: "cut",
  cut: "link",
  pull: "link",
  crash: "crash",
  pause: "pause",
};

/** True if the fault stops a site or cuts a link, as opposed to slowing one. */
export const separates = (fault: Fault | null): fault is Fault => fault !== null && fault.do in kinds;

const isCut = ({ injected }: Condition) => injected.links.some(({ condition }) => condition.cut);

const hasInjectedFault = (now: Condition) =>
  isCut(now) || now.sites.some((site) => ["crashed", "paused"].includes(stopOf(now, site) ?? ""));

const hasAnyFault = (now: Condition) => hasInjectedFault(now) || now.crashed.size + now.physical.size > 0;

function anchorAt(fault: Fault, isInForce: boolean): Anchor {
  const [alone, ...others] = fault.do === "partition" ? fault.groups.flat() : [];
  const site = fault.site ?? (others.length === 0 ? siteIdSchema.safeParse(alone).data : null) ?? null;
  const kind = fault.cause === "accident" ? "absence" : (kinds[fault.do] ?? "cut");
  return { kind, site, atMs: fault.atMs, isInForce };
}

/** An act counts from its own first fault. One that a student caused began before the lab noticed it. */
export function plannedAnchor(fault: Fault, history: ClusterHistory): Anchor {
  const absence = history
    .absences()
    .find(
      ({ site, fromMs, toMs }) =>
        site === fault.site && fromMs <= fault.atMs && (toMs ?? Infinity) > fault.atMs,
    );
  const anchor = anchorAt({ ...fault, atMs: absence?.fromMs ?? fault.atMs }, true);
  const isOneOfSeveral = history
    .conditions()
    .some(
      ({ atMs, fault: other }) => atMs >= anchor.atMs && other?.do === fault.do && other.site !== fault.site,
    );
  return isOneOfSeveral && anchor.kind !== "cut" ? { ...anchor, site: null } : anchor;
}

/** A fault begins a new experiment if none as serious was in force: a cut outranks a stop, and that an absence. */
export function latestAnchor(history: ClusterHistory): Anchor | null {
  const conditions = history.conditions();
  const now = conditionAt(conditions, Infinity);
  const anchors = [hasAnyFault, hasInjectedFault, isCut].flatMap((holds) => {
    const fault = onsetOf(conditions, holds, 0, Infinity);
    if (fault === null) return [];
    const anchor = anchorAt(fault, holds(now));
    // The first site to leave may have been heard again, while others are still away.
    const site = anchor.site ?? "";
    const isBack = anchor.kind === "absence" && !stopOf(now, site) && !isUnheard(now, site);
    return isBack && anchor.isInForce ? { ...anchor, site: null } : anchor;
  });
  const { cause = null } = history.changes().at(-1) ?? {};
  if (separates(cause) && !isCut(conditionAt(conditions, cause.atMs)))
    anchors.push(anchorAt(cause, hasAnyFault(now)));
  return anchors.sort((a, b) => a.atMs - b.atMs).at(-1) ?? null;
}
