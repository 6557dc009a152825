import { votersOf } from "@/lib/protocol/deciders";
import { listOf } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { partitionHeadline, spellCount } from "../results/result-text";
import { describeData, describeTotals, disagreementOf } from "./comparison-text";
import { primaryTermOf } from "./names";
import { describeOutageReason } from "./outage-reason";
import { absenceOf } from "./presence";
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

/** The replicas that are known to have stopped, unlike one whose phone is locked. Empty if there are none. */
function describeStoppedReplicas(pod: PodSnapshot): string {
  if (pod.situation.reason?.kind !== "absent" || pod.situation.primary === null) return "";
  const sentences = (["crashed", "paused"] as const).map((presence) => {
    const names = pod.sites.filter((site) => site.presence === presence).map(({ city }) => city);
    if (names.length === 0) return "";
    const subject = names.length > 2 ? `${spellCount(names.length)} sites` : listOf(names);
    return `${subject} ${names.length === 1 ? "is" : "are"} ${absenceOf({ presence })}. `;
  });
  return sentences.join("");
}

export type Commentary = { readonly headline: string; readonly detail: string | null };

/** What has just happened in a lab without a lesson, and why. */
export function commentaryOf(pod: PodSnapshot, cities: LabSnapshot["cities"] = []): Commentary {
  const { situation, sides, result, isMerging } = pod;
  // The bars since a fault come from the trace, which is older than the totals that the sites report.
  const comparison = pod.since ? undefined : disagreementOf(pod);
  if (result) return { headline: result.headline.join(" "), detail: result.detail || null };
  if (situation.is === "outage") return { headline: "Nobody can write.", detail: describeOutageReason(pod) };
  const detail = pod.since && !pod.dataChange ? null : describeData(pod);
  if (sides.length > 0) return { headline: partitionHeadline(sides, pod.view.cluster.mode), detail: null };
  if (isMerging) return { headline: "The sides are merging.", detail };
  if (comparison) return { headline: describeTotals(comparison), detail };
  return { headline: describeStoppedReplicas(pod) + connectedHeadline(pod, cities), detail };
}
