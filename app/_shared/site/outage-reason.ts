import { everySiteWrites, usesConsensus } from "@/lib/protocol/deciders";
import type { SeatPod, SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { isSiteRunning } from "@/lib/protocol/view";
import { describeSeedWait } from "@/lib/snapshot/hints";
import { describeRestore } from "./cold-standby";
import { describeNoMajority } from "./majority";

/** True while no site can acknowledge a write. */
export function isInOutage({ outage, isUnwritable }: Pick<SeatPod, "outage" | "isUnwritable">): boolean {
  return outage?.firstOkMs === null || isUnwritable === true;
}

/** Why nobody can write, from the coordinator or the site that refuses. Null if neither has given a reason. */
export function outageReasonOf(pod: SeatPod): string | null {
  if (pod.isBalancerDown) return "The load balancer is down.";
  return (
    describeSeedWait(pod) ??
    describeNoMajority(pod) ??
    describeRestore(pod) ??
    coordinatorReason(pod) ??
    siteReason(pod)
  );
}

function coordinatorReason({ sites, view, waitingFor }: SeatPod): string | null {
  const suspect = sites.find(({ id, status }) => id === view.primary && status === "suspect");
  // The coordinator's own sentence times the silence, and would disagree with the projector's countdown.
  return suspect === undefined ? waitingFor : `${suspect.city} is not responding.`;
}

/** Under consensus, a leader without a majority does not explain why the majority cannot write. */
function siteReason({ sites, view, sides }: SeatPod): string | null {
  const { mode } = view.cluster;
  const running = sites.filter((site) => isSiteRunning(site) && !site.isUnreachable);
  if (running.length === 0) return "No site is responding.";
  const sizeOf = ({ cities }: SeatSide) => running.filter(({ id }) => cities.includes(id)).length;
  const [largest] = sides.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  if (usesConsensus(view.cluster) && largest?.why) return `${largest.name}: ${largest.why}`;
  for (const { id, city, role, cannotWrite } of running) {
    const isWriter = everySiteWrites(mode) || (id === view.primary && role !== "replica");
    const why = isWriter && cannotWrite?.replace(/^This site/, city);
    if (why) return why.startsWith(city) ? why : `At ${city}, ${midSentence(why, sites)}`;
  }
  return null;
}

function midSentence(sentence: string, sites: SeatPod["sites"]): string {
  return sites.some(({ city }) => sentence.startsWith(city))
    ? sentence
    : sentence.replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase());
}
