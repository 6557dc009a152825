import { every } from "../../lib/cluster/net/timing";
import { presets } from "../../lib/cluster/presets/all";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { membershipProblem } from "../../lib/cluster/presets/combinations";
import { presetOf } from "../../lib/cluster/presets/preset-of";
import type { Cluster, ClusterPatch } from "../../lib/protocol/cluster";
import { admitsMembers } from "../../lib/protocol/deciders";
import type { PodId, SiteId } from "../../lib/protocol/ids";
import { takeAcrossAisle } from "../../lib/teaching/lesson/aisle";
import { maxSitesOf, minSitesFor } from "../../lib/teaching/lesson/sizes";
import { formatProblem } from "../catalogue";
import type { ServerClock } from "../clock";
import type { Pod } from "../pod/pod";
import { classCities, presenceIn } from "./class/rotation";
import type { LabLog } from "./log";
import type { Seating } from "./seating";
import type { SeatState } from "./seats";
import { seatsByCity } from "./seats";
import { classPod, hasOneCluster, type LabPod, lastPodNumber, podOf, seatAt, whatIfOf } from "./state";

/** The cluster of a class that is not following a lesson. It grows as students join, unless its size is fixed. */
export type OneCluster = {
  /** Gives the seat's city a site, if it has none and the cluster can take one now. */
  readonly admit: (seat: SeatState) => void;
  /** Moves the class to a new, empty pod. Resolves to null, or to the reason for a refusal. */
  readonly restart: (patch?: ClusterPatch) => Promise<string | null>;
  /** The same on these sites, from whichever pod the class is in. Its events are committed before it returns. */
  readonly moveTo: (cluster: Cluster, sites: readonly SiteId[], whatIf: LabPod["whatIf"]) => Promise<void>;
  readonly awakeCities: () => readonly SiteId[];
  readonly close: () => void;
};

type Options = {
  readonly log: LabLog;
  readonly clock: ServerClock;
  readonly seating: Seating;
  readonly currentPod: () => Pod | undefined;
  readonly startPod: (id: PodId) => void;
  readonly closePod: (pod: Pod) => Promise<void>;
  readonly broadcastNow: () => void;
  readonly onError: (error: unknown) => void;
};

const admitEveryMs = 1_000;

/**
 * A cluster that can grow starts with as few sites as its settings allow, so that none of them stands empty. One that
 * cannot has room for the sites that its preset describes, because it may open before the students have come.
 */
function smallestSize(cluster: Cluster, cities: readonly SiteId[]): number {
  if (!admitsMembers({ cluster, phase: "serving" })) {
    const preset = presetOf(cluster);
    return presets.find(({ name }) => name === preset)?.sites ?? minSitesFor(cluster) ?? 1;
  }
  const sizes = cities.map((_, i) => i + 1);
  return sizes.find((size) => membershipProblem(cluster, cities.slice(0, size)) === null) ?? 0;
}

export function createOneCluster(options: Options): OneCluster {
  const { log, clock, seating, currentPod } = options;

  function admit({ site, number }: SeatState): boolean {
    const pod = currentPod();
    if (pod === undefined || !hasOneCluster(log.state())) return false;
    const { sites, faults, memory } = podOf(log.state(), pod.id);
    if (memory?.view.members.includes(site)) return false;
    const { view } = pod.coordinator.snapshot();
    // No cut applies to a new site, so it would bridge the partition.
    const isCut = faults.links.some(({ condition }) => condition.cut || condition.pulled);
    if (isCut || !admitsMembers(view) || view.members.length >= maxSitesOf(view.cluster)) return false;
    if (!sites.includes(site))
      log.commit({ type: "site-added", pod: pod.id, site, runner: number }).catch(options.onError);
    pod.addSite(site);
    return true;
  }

  /** Those who came during a partition, or were away when the pod opened, have been clients so far. */
  function admitClients(): void {
    if (!hasOneCluster(log.state())) return;
    for (const seats of seatsByCity(log.state()).values()) {
      const seat = seats.find(({ seatId }) => seating.isHere(seatId));
      if (seat !== undefined && admit(seat)) seating.sendPlacement(seat.seatId);
    }
    fillVacancy();
  }

  /** The latest client is the likeliest to be the removed student, back in another window. */
  function fillVacancy(): void {
    const lab = log.state();
    const pod = classPod(lab);
    const site = pod?.sites.find((each) => seatAt(lab, pod.id, each) === null);
    if (pod === null || site === undefined) return;
    const client = lab.seats.findLast(
      (seat) => !seat.isBot && !pod.sites.includes(seat.site) && seating.isHere(seat.seatId),
    );
    const place = { pod: null, site, number: pod.runners[site] ?? 1, joinedAtMs: clock.wall() };
    if (client !== undefined) seating.move(client, place).catch(options.onError);
  }

  function cities() {
    const lab = log.state();
    return classCities(lab, presenceIn(lab, seating, currentPod()), classPod(lab)?.runners);
  }

  const awakeCities = () => cities().flatMap(({ site, isAsleep }) => (isAsleep ? [] : site));

  async function restart(patch: ClusterPatch = {}): Promise<string | null> {
    const lab = log.state();
    const old = currentPod();
    const resolved = resolveCluster(patch, old?.coordinator.snapshot().view.cluster ?? lab.cluster);
    if (!resolved.ok) return formatProblem(resolved.error);
    const cluster = resolved.value;
    const present = cities().filter(({ isAsleep }) => !isAsleep);
    const size = Math.max(smallestSize(cluster, lab.sites), Math.min(present.length, maxSitesOf(cluster)));
    const students = present.filter(({ isBot }) => !isBot);
    const bots = present.filter(({ isBot }) => isBot);
    const chosen = [...takeAcrossAisle(students, size), ...bots].map(({ site }) => site);
    const sites = [...new Set([...chosen, ...lab.sites])].slice(0, size);
    const unfit = membershipProblem(cluster, sites);
    if (unfit !== null) return formatProblem(unfit);
    await moveTo(cluster, sites, whatIfOf(lab) ?? undefined);
    return null;
  }

  async function moveTo(cluster: Cluster, sites: readonly SiteId[], whatIf: LabPod["whatIf"]): Promise<void> {
    const old = currentPod();
    const pod = `pod-${lastPodNumber(log.state()) + 1}` as PodId;
    const runners = Object.fromEntries(cities().map(({ site, runner = 1 }) => [site, runner]));
    const closed = old && options.closePod(old);
    const opened = log.commit({
      type: "pod-opened",
      pod,
      sites: [...sites],
      atMs: clock.wall(),
      act: null,
      formation: { cluster, runners },
      ...(whatIf && { whatIf }),
    });
    options.startPod(pod);
    options.broadcastNow();
    seating.moveAll(old ? [podOf(log.state(), old.id)] : []);
    await Promise.all([closed, opened]);
  }

  return { admit, restart, moveTo, awakeCities, close: every(clock, admitEveryMs, admitClients) };
}
