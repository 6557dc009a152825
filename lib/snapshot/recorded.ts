import type { SiteBelief } from "../coordinator/types";
import { faultsAfter } from "../faults/intervals";
import { isRead, siteOf } from "../history/outcomes";
import { createPodWatch, type PodWatch } from "../history/pod-watch";
import type { Cluster } from "../protocol/cluster";
import { isCertified } from "../protocol/deciders";
import { isUnavailabilityError } from "../protocol/error-code";
import { type FaultState, noFaults } from "../protocol/faults";
import type { PodId, SiteId } from "../protocol/ids";
import type { PodSnapshot } from "../protocol/lab/snapshot";
import type { SeatReport } from "../protocol/lab/wire";
import { origin } from "../protocol/position";
import type { TraceEvent } from "../protocol/trace";
import type { Status, View } from "../protocol/view";
import type { City } from "../scenario/cities";
import { podSnapshotOf } from "./pod-snapshot";

/** Reconstructs a pod's snapshots from its trace alone, without an engine. */
type PodPlayback = {
  readonly add: (event: TraceEvent) => void;
  /** The pod's snapshot after the events added so far. */
  readonly picture: (nowMs: number) => PodSnapshot;
  readonly watch: PodWatch;
};

/** A trace records neither a site's links nor its lag. */
const emptyReport: SeatReport = { links: [], lagOps: null, cannotWrite: null, diverged: false };
const conflictsShown = 5;

export function createPodPlayback(id: PodId, cities: readonly City[], cluster: Cluster): PodPlayback {
  const sites = cities.map((city) => city.id);
  const watch = createPodWatch(cities);
  const down = new Set<string>();
  /** Each site's status according to the coordinator's failure detector. */
  const believed = new Map<string, Status>();
  const epochs = new Map<string, number>();
  /** Why each site's last write failed, unless it has acknowledged one or changed its role since. */
  const refusals = new Map<string, string>();
  let faults: FaultState = noFaults;
  let view: View = {
    number: 0,
    epoch: 0,
    primary: null,
    members: sites,
    cluster,
    generation: 0,
    seed: null,
    phase: "serving",
    change: null,
    reason: "",
  };

  function follow(event: TraceEvent): void {
    switch (event.kind) {
      case "fault": {
        faults = faultsAfter(faults, event, sites);
        const site = siteOf(event.fields) ?? event.site;
        if (event.verb === "crash") down.add(site);
        if (event.verb === "restart") down.delete(site);
        break;
      }
      case "view": {
        const { number, epoch, primary, members, reason } = event;
        const mode = event.mode as Cluster["mode"];
        view = { ...view, number, epoch, primary, members, reason, cluster: { ...view.cluster, mode } };
        break;
      }
      case "detect":
        if (event.site === "coordinator") believed.set(event.target, event.state);
        break;
      case "role":
        epochs.set(event.site, event.epoch);
        refusals.delete(event.site);
        break;
      case "ok":
        if (!isRead(event.f)) refusals.delete(event.servedBy);
        break;
      case "fail":
      case "unknown":
        if (!isRead(event.f) && isUnavailabilityError(event.error) && view.cluster.mode === "active-passive")
          refusals.set(event.servedBy ?? event.site, event.why);
        break;
    }
  }

  function beliefOf(site: SiteId): SiteBelief {
    return {
      site,
      status: believed.get(site) ?? "alive",
      role: watch.roles().get(site) ?? "replica",
      epoch: epochs.get(site) ?? 0,
      position: origin,
      incarnation: 0,
      silentMs: null,
      hidden: false,
      hasLeft: false,
      upstream: null,
      configured: null,
    };
  }

  return {
    watch,
    add(event) {
      watch.add(event);
      follow(event);
    },
    picture(nowMs) {
      const running = new Set(sites.filter((site) => !down.has(site)));
      const snapshot = podSnapshotOf({
        id,
        cities,
        faults,
        trafficPerSec: 0,
        held: new Set(sites),
        customers: new Map(),
        isRouted: false,
        running,
        nowMs,
        coordinator: { view, syncSet: [], sites: sites.map(beliefOf), waitingFor: null },
        reports: new Map(
          [...running].map((site) => [site, { ...emptyReport, cannotWrite: refusals.get(site) ?? null }]),
        ),
        lastSavedMs: watch.lastSavedMs(),
        lastFaultMs: watch.lastFaultMs(),
        poweredOff: watch.poweredOff,
        cut: watch.cut(),
        roles: watch.roles(),
        figures: watch.figures(),
        conflicts: watch.conflicts(conflictsShown),
        outage: watch.outage(nowMs),
        loads: watch.loads(nowMs),
      });
      const shown = snapshot.sites.map((site) =>
        down.has(site.id) ? { ...site, status: "dead" as const } : site,
      );
      // A trace shows a refusal only if a client tried. Where a site can refuse, a side is lit by its first write.
      const neverRefuses = view.cluster.mode === "active-active" && !isCertified(view.cluster);
      const sides = snapshot.sides.map((side) =>
        side.isUnconfirmed && !neverRefuses ? { ...side, canWrite: false } : side,
      );
      return { ...snapshot, sites: shown, sides };
    },
  };
}
