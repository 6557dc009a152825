/** Finds the states in which the sites present cannot prove that it is safe to go on. */

import { hasNoLog, isDecidedBySites, isReadOnly, usesConsensus, votersOf } from "../../protocol/deciders";
import { holdersOf, isFullMember, isPresent, sourcesFor } from "./disks";
import { compareLogs, eligible, whyIneligible } from "./eligible";
import { hasAppliedView, isGone, type Member, memberOf, type PodState, viewMembers } from "./pod";

export type Impasse = {
  /** The joining sites copy what is there, or the survivor is promoted, or it seeds a new generation. */
  readonly wayOut: "copy" | "promote" | "reseed";
  /** The site with the most data among those present. */
  readonly survivor: Member;
  /** The survivor has no data at all. */
  readonly isEmpty: boolean;
  /** The absent sites that may hold more. */
  readonly awaited: readonly Member[];
};

export function impasseOf(pod: PodState): Impasse | null {
  const present = viewMembers(pod).filter((member) => isPresent(pod, member));
  const wayOut = present.length === 0 ? null : wayOutOf(pod, present);
  if (wayOut === null) return null;
  const rank = (a: Member, b: Member) =>
    dataGenerationOf(pod, a) - dataGenerationOf(pod, b) ||
    compareLogs(a, b) ||
    Number(isFullMember(pod, a.site)) - Number(isFullMember(pod, b.site));
  const survivor = present.reduce((best, each) => (rank(each, best) > 0 ? each : best));
  const awaited = holdersOf(pod, dataGenerationOf(pod, survivor)).filter((each) => !present.includes(each));
  const { joining, position, generation } = survivor.report ?? {};
  const isEmpty =
    joining !== undefined && position?.lsn === 0 && (generation === 0 || pod.view.seed === null);
  return { wayOut, survivor, isEmpty, awaited };
}

/** True if no site is eligible, and no disk can have more than this one. */
export function isLastResort(pod: PodState, member: Member): boolean {
  const impasse = impasseOf(pod);
  return impasse?.wayOut === "promote" && impasse.survivor === member && impasse.awaited.length === 0;
}

/** Data from before a reset counts as none. */
function dataGenerationOf({ view }: PodState, { report }: Member): number {
  return report !== null && report.generation >= view.lastReset ? report.generation : -1;
}

function wayOutOf(pod: PodState, present: readonly Member[]): Impasse["wayOut"] | null {
  const { view } = pod;
  const current = present.filter(({ report }) => report?.generation === view.generation);
  // A site that has the view and not its generation is waiting for a copy, which none of them can give.
  if (current.length === 0)
    return present.every((each) => hasAppliedView(each, view.number)) ? "reseed" : null;
  const members = present.filter(({ site }) => isFullMember(pod, site));
  if (hasNoLog(view.cluster)) {
    const lacksSource = (joiner: Member) => sourcesFor(pod, joiner)?.some((each) => !present.includes(each));
    const isServed = view.cluster.mode !== "quorum" && members.length > 0;
    return !isServed && present.some(lacksSource) ? "copy" : null;
  }
  if (!isDecidedBySites(view.cluster)) return lacksCandidate(pod, present) ? "promote" : null;
  const needed = usesConsensus(view.cluster) ? (votersOf(view).length >> 1) + 1 : 1;
  const areEnough = (sites: readonly Member[]) =>
    sites.filter(({ site }) => votersOf(view).includes(site) && !isReadOnly(site, view)).length >= needed;
  return areEnough(present) && !areEnough(members) ? "reseed" : null;
}

/** True if a site could be primary but for its data, or for a failover setting that awaits a disk which is gone. */
function lacksCandidate(pod: PodState, present: readonly Member[]): boolean {
  const { view, incumbent, vacatedNumber } = pod;
  if (view.primary !== null && !isGone(memberOf(pod, view.primary))) return false;
  if (!present.every((member) => hasAppliedView(member, vacatedNumber))) return false;
  if (eligible(pod).length > 0) return view.cluster.failover === "none" && incumbent?.diskLost === true;
  return present.some((member) => whyIneligible(pod, member) !== "readOnly");
}
