import { isDisruptive } from "../../cluster/faults/all";
import type { EventOf } from "../../cluster/trace/outcomes";
import { createRecent } from "../../kernel/recent";
import type { SiteId } from "../../protocol/ids";
import type { ActLoad, ActSiteLoad } from "../../protocol/lab/act-load";

import { type LoadSample, loadOf } from "../../protocol/load";
import type { TraceEvent } from "../../protocol/trace";
import type { Role } from "../../protocol/view";
import type { Fault } from "../history/cluster/faults";
import { faultIn, intendedFault } from "../history/cluster/faults";
import type { Interval } from "../history/interval";
import type { CompletedOp } from "../history/operations";
import { findHomeCity } from "../history/outages/waits";

/** Measures an act's load from the samples of sites that have a capacity. */
export type LoadMeter = {
  readonly add: (event: TraceEvent) => void;
  readonly ended: (operation: CompletedOp) => void;
  /** `played` is when the class was at work. Null without a capacity or without requests. */
  readonly read: (played: Interval) => ActLoad | null;
  /** The site's longest lag in each sample in which it applied a replicated write. */
  readonly lagsAt: (site: string) => { atMs: number; lagMs: number }[];
};

/** What a site did since its last sample. `homes` has the client's city for each request served. */
type Activity = { readonly homes: (SiteId | null)[]; lagMs: number | null };
type Sample = LoadSample & Interval & Activity & Pick<ActSiteLoad, "state">;
type SiteHistory = { readonly samples: Sample[]; activity: Activity };

/** Ten minutes for each site. */
const maxSamples = 600;
const maxHomesPerSample = 1_000;
const maxTrackedAppends = 20_000;
/** A site's earlier load is taken from this many samples. */
const samplesBeforeFault = 5;

export function createLoadMeter(sites: readonly SiteId[], roles: ReadonlyMap<string, Role>): LoadMeter {
  const histories = new Map<string, SiteHistory>();
  const appends = createRecent<string, { site: string; atMs: number }>(maxTrackedAppends);
  let fault: { readonly site: string | null; readonly fromMs: number; toMs: number } | null = null;
  let writer: ActSiteLoad["state"] = "primary";

  function onSample(event: EventOf<"load">): void {
    const { site, atMs, forMs } = event;
    const { samples, activity } = histories.get(site) ?? { samples: [], activity: noActivity() };
    const state = roles.get(site) === "primary" ? writer : "replica";
    samples.push({ ...event, ...activity, fromMs: atMs - forMs, toMs: atMs, state });
    if (samples.length > maxSamples) samples.shift();
    histories.set(site, { samples, activity: noActivity() });
  }

  function onApply(site: string, op: string, atMs: number): void {
    const append = appends.get(op);
    const activity = histories.get(site)?.activity;
    if (activity !== undefined && append !== undefined && append.site !== site)
      activity.lagMs = Math.max(activity.lagMs ?? 0, Math.round(atMs - append.atMs));
  }

  function trackFault(event: TraceEvent): void {
    const intended = intendedFault(event);
    if (intended !== null && isDisruptive(intended.do))
      fault = { site: intended.site, fromMs: intended.atMs, toMs: Number.POSITIVE_INFINITY };
    else if (fault !== null && isRepair(faultIn(event), fault.site))
      fault.toMs = Math.min(fault.toMs, event.atMs);
  }

  return {
    add(event) {
      const { site, atMs } = event;
      if (event.kind === "load") onSample(event);
      else if (event.kind === "append" && histories.size > 0) appends.set(event.op, { site, atMs });
      else if (event.kind === "apply") onApply(site, event.op, atMs);
      else if (event.kind === "view") writer = event.mode === "active-active" ? "active" : "primary";
      else trackFault(event);
    },
    ended({ call, end }) {
      const homes = end.kind === "ok" ? histories.get(end.servedBy)?.activity.homes : undefined;
      // No further sample arrives once the capacity has been removed.
      if (homes !== undefined && homes.length < maxHomesPerSample) homes.push(findHomeCity(call));
    },
    lagsAt: (site) =>
      (histories.get(site)?.samples ?? []).flatMap(({ toMs, lagMs }) =>
        lagMs === null ? [] : { atMs: Math.round(toMs), lagMs },
      ),
    read(played) {
      const samples = new Map(sites.map((site) => [site, histories.get(site)?.samples ?? []]));
      return fault !== null && fault.fromMs < played.toMs
        ? measure(samples, steadyPartOf(fault, played.toMs), fault.fromMs)
        : measure(samples, played);
    },
  };
}

const noActivity = (): Activity => ({ homes: [], lagMs: null });

/** A student who reopens the tab ends the fault too. */
function isRepair(fault: Fault | null, site: string | null): boolean {
  if (fault === null || fault.cause === "reaction" || isDisruptive(fault.do)) return false;
  return fault.do === "heal" || (site !== null && fault.site === site);
}

/** The second half of a fault. In the first, clients are still moving to other sites and queues are still filling. */
function steadyPartOf(fault: Interval, endMs: number): Interval {
  const toMs = Math.min(fault.toMs, endMs);
  return { fromMs: (fault.fromMs + toMs) / 2, toMs };
}

function within(samples: readonly Sample[], period: Interval): readonly Sample[] {
  return samples.filter(({ fromMs, toMs }) => fromMs >= period.fromMs && toMs <= period.toMs);
}

/** Leaves out the idle time before the first request and after the last. */
function measure(
  bySite: ReadonlyMap<SiteId, readonly Sample[]>,
  period: Interval,
  faultMs?: number,
): ActLoad | null {
  const busy = within([...bySite.values()].flat(), period).filter(
    (each) => each.accepted + each.rejected > 0,
  );
  if (busy.length === 0) return null;
  const fromMs = Math.min(...busy.map((sample) => sample.fromMs));
  const toMs = Math.max(...busy.map((sample) => sample.toMs));
  const measured = [...bySite].map(([site, all]) => ({
    site,
    before: all.filter((sample) => sample.toMs <= (faultMs ?? fromMs)).slice(-samplesBeforeFault),
    // Sites do not take their samples at the same moments.
    during: within(all, period).filter((sample) => sample.toMs > fromMs && sample.fromMs < toMs),
    isDown: !all.some((sample) => sample.toMs > fromMs && sample.toMs <= period.toMs),
  }));
  const down = measured.filter(({ isDown }) => isDown).map(({ site }) => site);
  const sites = measured.flatMap(({ site, before, during, isDown }): ActSiteLoad[] => {
    const earlier = down.length > 0 && before.length > 0 && { offeredBefore: loadOf(before).offered };
    if (during.length > 0) return [{ ...runningSiteLoad(site, during, down), ...earlier }];
    return isDown && before.length > 0 ? [{ site, state: "dead", ...loadOf(before) }] : [];
  });
  return { forMs: Math.round(toMs - fromMs), sites };
}

function runningSiteLoad(site: SiteId, samples: readonly Sample[], down: readonly SiteId[]): ActSiteLoad {
  const lags = samples.flatMap(({ lagMs }) => lagMs ?? []);
  const homes = samples.flatMap((sample) => sample.homes);
  const inherited = homes.filter((home) => home !== null && down.includes(home)).length;
  return {
    site,
    state: samples.at(-1)?.state ?? "replica",
    ...loadOf(samples),
    ...(inherited > 0 && { inheritedShare: inherited / homes.length }),
    ...(lags.length > 0 && { lagMs: Math.max(...lags) }),
  };
}
