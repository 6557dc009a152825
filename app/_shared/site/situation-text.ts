/** Words for a cluster's situation, other than an outage. */

import { describeBalancers } from "@/lib/cluster/faults/balancer";
import { isSeveredEitherWay } from "@/lib/protocol/faults";
import { cityOf, describeBotLosses, describeUnseenWrites, lossWords, seconds } from "@/lib/protocol/format";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeUnreachable, spellCount } from "../results/result-text";
import { primaryTermOf } from "./names";
import { describeSeedWait, sitesInReason } from "./outage-reason";
import { absenceOf, isUnreachable } from "./presence";

/** Null unless there is exactly one primary, which is running and has taken up the role. */
export function primaryCityNameOf({ sites, situation }: PodSnapshot): string | null {
  return sites.find(({ id }) => id === situation.primary)?.city ?? null;
}

/** The most notable fault. Null if there is none. */
export function describeReason(pod: PodSnapshot): string | null {
  const { kind, ms = 0 } = pod.situation.reason ?? {};
  const sites = sitesInReason(pod);
  const count = spellCount(sites.length);
  const subject = sites.length === 1 ? `${sites[0]?.city} is` : `${count} sites are`;
  switch (kind) {
    case "starting":
      return "Starting the cluster…";
    case "blackout":
      return "Waiting for the sites to reconnect.";
    case "absent": {
      if (sites.every(isUnreachable)) return `${describeUnreachable(sites.map(({ city }) => city))}.`;
      const [absence, ...others] = new Set(sites.map(absenceOf));
      const state = (others.length === 0 && absence) || "not responding";
      if (sites.length === 1 || sites.length < pod.sites.length) return `${subject} ${state}.`;
      return state.startsWith("not ") ? `No site is ${state.slice(4)}.` : `Every site is ${state}.`;
    }
    case "refusing":
      return `${subject} unable to write.`;
    case "no-primary":
      return `There is no ${primaryTermOf(pod)}.`;
    case "awaiting-primary":
      return `Waiting for a ${primaryTermOf(pod)}.`;
    case "rival-primaries":
      return `${count} primaries at once.`;
    case "coordinator-cut":
      return `The coordinator cannot reach ${sites.length === 1 ? sites[0]?.city : `${count.toLowerCase()} sites`}.`;
    case "no-upstream":
      return `${count} ${sites.length === 1 ? "replica has" : "replicas have"} no upstream.`;
    case "cut-links":
      return describeCutLinks(pod);
    case "slow-replicas":
      return `${primaryCityNameOf(pod)}’s replicas are slow.`;
    case "latency":
      return `Network latency is ${seconds(ms)}.`;
    case "poor-links": {
      const lossPct = Math.max(...pod.faults.links.map(({ condition }) => condition.lossPct));
      if (lossPct > 0) return `Packet loss is up to ${lossPct}%.`;
      const isLimited = pod.faults.links.some(({ condition }) => condition.bandwidthOps !== null);
      return isLimited ? "Bandwidth is limited." : "Some links are slow.";
    }
    case "clock":
      return `${sites[0]?.city}’s clock is ${Math.abs(Math.round(ms / 1000))} s ${ms > 0 ? "fast" : "slow"}.`;
    case "balancer":
      return describeBalancers(pod);
    default:
      return describeSeedWait(pod);
  }
}

function describeCutLinks({ sites, faults }: PodSnapshot): string {
  const cut = sites.flatMap((a, i) =>
    sites
      .slice(i + 1)
      .filter((b) => isSeveredEitherWay(faults, a.id, b.id))
      .map((b) => `${a.city}–${b.city}`),
  );
  return cut.length === 1 ? `The ${cut[0]} link is cut.` : `${cut.length} links are cut.`;
}

/** While two primaries accept writes, it is not yet known whose will be discarded. */
export function lossWordsOf(pod: PodSnapshot | null) {
  const lost = pod?.figures.lostWrites ?? 0;
  const fate = lost > 0 && pod?.situation.is === "split-brain" ? "lost or at risk" : "lost";
  return lossWords(lost, Boolean(pod?.mayHaveSaved || pod?.spansRestart), fate);
}

/** Why the count of lost writes is a lower bound, or not all the system's doing. Null if it is exact. */
export function describeLowerBound(pod: PodSnapshot): string | null {
  const { mayHaveSaved, spansRestart, lostWithBots, figures } = pod;
  if (lostWithBots) return describeBotLosses(lostWithBots);
  if (mayHaveSaved) return describeUnseenWrites(mayHaveSaved.map(cityOf), figures.lostWrites);
  return spansRestart ? "The lab server restarted, and may have missed some writes." : null;
}

/** Where the board's two totals differ, a count of lost writes would repeat or deny that. A CRDT loses only with a disk. */
export function isToldByTotals({ sites, view, figures }: PodSnapshot): boolean {
  const differ = sites.some(({ holding }) => holding?.totals?.crdt !== holding?.totals?.lww);
  return differ && (view.cluster.merge !== "crdt" || figures.lostWrites === 0);
}
