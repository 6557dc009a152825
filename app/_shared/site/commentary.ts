import { usesConsensus, votersOf } from "@/lib/protocol/deciders";
import { formatDuration } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { partitionHeadline, spellCount } from "../results/result-text";
import { describeData, describeTotals } from "./comparison-text";
import { namesOf, primaryTermOf } from "./names";
import { describeOutageReason } from "./outage-reason";
import { describeReason, primaryCityNameOf } from "./situation-text";

/** The headline while there is no partition: the most notable fault, or else who accepts writes. */
export function connectedHeadline(pod: PodSnapshot, cities: LabSnapshot["cities"] = []): string {
  const { is, reason } = pod.situation;
  if (is === "outage") return "Nobody can write.";
  const primary = primaryCityNameOf(pod);
  // The map shows these, and they matter less than who the primary is.
  const isMinor = primary !== null && ["absent", "cut-links", "poor-links"].includes(reason?.kind ?? "");
  const fault = isMinor ? null : describeReason(pod);
  if (fault !== null) return fault;
  if (primary === null) {
    const hasClients = cities.some((city) => city.part === "customer" && city.isHere);
    const joined = pod.sites.filter(({ presence }) => presence !== "empty");
    return hasClients ? `${spellCount(joined.length)} sites take writes.` : "Every site takes writes.";
  }
  if (pod.view.cluster.mode === "single") return `Everything is in ${primary}.`;
  const { length } = votersOf(pod.view);
  const voters =
    length < pod.view.members.length ? ` ${spellCount(length)} ${length === 1 ? "voter" : "voters"}.` : "";
  return `${primary} is the ${primaryTermOf(pod)}.${voters}`;
}

export type Commentary = { readonly headline: string; readonly detail: string | null };

/** What has just happened in a lab without a lesson, and why. */
export function commentaryOf(pod: PodSnapshot, cities: LabSnapshot["cities"] = []): Commentary {
  const { situation, sides, comparison } = pod;
  if (situation.is === "outage") return { headline: "Nobody can write.", detail: describeOutageReason(pod) };
  const detail = describeData(pod);
  if (comparison) return { headline: describeTotals(comparison), detail };
  return (
    failoverCommentary(pod) ?? {
      headline: sides.length > 0 ? partitionHeadline(sides) : connectedHeadline(pod, cities),
      detail,
    }
  );
}

/** The last failover, unless something has been repaired since the primary failed: that would be the newer story. */
export function currentFailoverOf({ latest, situation }: PodSnapshot) {
  const { failover, primarySinceMs = 0, repairedMs = 0 } = latest ?? {};
  return failover?.to === situation.primary && repairedMs < primarySinceMs - failover.tookMs
    ? failover
    : null;
}

function failoverCommentary(pod: PodSnapshot): Commentary | null {
  const failover = currentFailoverOf(pod);
  if (failover === null) return null;
  const nameOf = namesOf(pod);
  const from = nameOf(failover.from);
  const headline = `${nameOf(failover.to)} took over in ${formatDuration(failover.tookMs)}.`;
  if (usesConsensus(pod.view.cluster))
    return {
      headline,
      detail: `A majority of the sites stopped hearing from ${from}, and elected a new leader.`,
    };
  if (failover.timedOut)
    return { headline, detail: `${from}’s heartbeats stopped, so the cluster had to wait for a timeout.` };
  const wasReleased = pod.latest?.mechanisms?.some(
    (each) => each.kind === "heartbeats" && each.cause === "released",
  );
  return {
    headline,
    detail: wasReleased ? `${from} gave up its lease as it closed, so nobody waited for a timeout.` : null,
  };
}
