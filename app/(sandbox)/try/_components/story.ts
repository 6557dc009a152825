import type { Commentary } from "@/app/_shared/site/commentary";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { describeLowerBound, describeReason, lossWordsOf } from "@/app/_shared/site/situation-text";
import { formatCount } from "@/lib/protocol/format";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { countDropped } from "@/lib/protocol/lab/text-merge";

const mergeRules =
  "A CRDT adds up every site’s count. Last-write-wins keeps only the newest total, and discards the others.";

/**
 * The commentary, with what a class would read in the projector's footer or on the console. `outcome` names the
 * result that it reports, if any.
 */
export function tellStory(
  lab: LabSnapshot,
  reported: PodSnapshot,
  drops: Drops,
): Commentary & { readonly outcome?: string } {
  const pod = isWithoutVotes(shownExperimentOf(lab, reported))
    ? { ...reported, result: undefined }
    : reported;
  const { situation, result, figures } = pod;
  const offline = offlinePrimaryOf(pod);
  if (offline?.canWrite && offline.successor === null)
    return {
      headline: `${offline.city} ${offline.saved > 0 ? "still says “saved”" : "still takes votes"}. Nobody hears it.`,
      detail: "The coordinator cannot tell a silent primary from a slow one, so it waits for the timeout.",
    };
  const ofText = drops.textVersion === pod.faults.version && describeTextMerge(lab, pod);
  if (ofText && !result)
    return {
      outcome: `${pod.id} text ${drops.textVersion}`,
      headline: ofText,
      detail:
        "Last-write-wins stores the sentence as one value, so it keeps only the copy that was edited last.",
    };
  const { headline, detail } = commentaryOf(pod, lab.cities);
  const absence =
    situation.primary !== null && situation.reason?.kind === "absent" ? describeReason(pod) : null;
  const { atLeast, fate } = lossWordsOf(pod);
  const losses =
    !result &&
    figures.lostWrites > 0 &&
    `So far, ${atLeast}${formatCount(figures.lostWrites, "saved vote is", "saved votes are")} ${fate}.`;
  return {
    ...(result && { outcome: `result ${result.id}` }),
    headline,
    detail:
      [
        detail ?? (result?.kind === "merge" ? mergeRules : absence),
        losses,
        losses && describeLowerBound(pod),
        ofText,
      ]
        .filter(Boolean)
        .join(" ") || null,
  };
}

/** A visitor toggles Wi-Fi to type a sentence, or just to look, and such a result would hide the guide. */
function isWithoutVotes(experiment: Experiment | undefined): boolean {
  const { saved, failed, lost } = experiment?.result.writes ?? {};
  const isRepair = experiment?.kind === "partition" || experiment?.kind === "fault";
  return isRepair && saved === 0 && failed === 0 && lost === 0;
}

/** The record of the result that is on show, unless it belongs to an earlier cluster. */
export const shownExperimentOf = ({ experiments }: LabSnapshot, { id, result }: PodSnapshot) =>
  experiments?.find((each) => each.id === result?.id && each.pod === id);

/** Null unless the cluster is whole and last-write-wins has dropped an edit. */
export function describeTextMerge({ pagePreviews }: LabSnapshot, { situation }: PodSnapshot): string | null {
  const merge = pagePreviews?.[0]?.merge;
  if (merge === undefined || situation.is !== "healthy" || merge.crdt.kept === merge.lww.kept) return null;
  return `The CRDT kept ${formatCount(merge.crdt.kept, "edit")}. Last-write-wins kept ${merge.lww.kept}.`;
}

/** How much last-write-wins has dropped. If edits were the last to go, `textVersion` is the fault version at that time. */
export type Drops = { readonly votes: number; readonly edits: number; readonly textVersion: number | null };
export const noDrops: Drops = { votes: 0, edits: 0, textVersion: null };

/** The sentence is not in the trace, so only a page that watches both kinds of merge can order them. */
export function dropsAfter(
  before: Drops,
  { pagePreviews }: LabSnapshot,
  { comparison, faults, result }: PodSnapshot,
): Drops {
  const merge = pagePreviews?.[0]?.merge;
  const edits = countDropped(merge);
  const votes = comparison ? comparison.crdt - comparison.lww : before.votes;
  if (edits !== before.edits) return { votes, edits, textVersion: faults.version };
  return votes === before.votes ? before : { votes, edits, textVersion: result ? before.textVersion : null };
}

/** The active-passive primary whose Wi-Fi is off, also once it has been replaced. */
export function offlinePrimaryOf({ view, faults, sites, sides }: PodSnapshot) {
  const offline = sites.filter(({ id }) => faults.isolated.includes(id));
  const site =
    offline.find(({ id }) => id === view.primary) ?? offline.find(({ holding }) => holding?.log?.inherited);
  if (site === undefined || view.cluster.mode !== "active-passive") return null;
  return {
    site: site.id,
    city: site.city,
    saved: sides.find(({ cities }) => cities.includes(site.id))?.saved ?? 0,
    canWrite: site.role === "primary" && site.cannotWrite === null,
    successor: sites.find(({ id }) => id === view.primary && id !== site.id)?.city ?? null,
  };
}
