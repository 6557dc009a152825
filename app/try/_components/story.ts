import type { Commentary } from "@/app/_shared/site/commentary";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { disagreementOf } from "@/app/_shared/site/comparison-text";
import { describeReason, lostLabelOf } from "@/app/_shared/site/situation-text";
import { formatCount } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

const introduction = "Each tab is a data centre, with its own replication engine and disk.";

type PageState = { readonly isServerAway: boolean; readonly isReady: boolean };

/** `filler` takes the place of a missing `detail`. */
export function headerOf(
  lab: LabSnapshot,
  pod: PodSnapshot,
  { isServerAway, isReady }: PageState,
): Commentary & { readonly filler?: string } {
  if (isServerAway)
    return { headline: "The lab server is unreachable.", detail: "This page will reconnect automatically." };
  if (!isReady) return { headline: "Starting four data centres…", detail: null, filler: introduction };
  return { ...storyOf(lab, pod), ...(pod.situation.is === "healthy" && { filler: introduction }) };
}

/** The commentary, with what a class would read in the projector's footer or on the console. */
function storyOf(lab: LabSnapshot, pod: PodSnapshot): Commentary {
  const { situation, result, figures } = pod;
  const ofText = !result && !disagreementOf(pod) && describeTextMerge(lab, pod);
  if (ofText)
    return {
      headline: ofText,
      detail:
        "Last-write-wins stores the sentence as one value, so it keeps only the copy that was edited last.",
    };
  const { headline, detail } = commentaryOf(pod, lab.cities);
  const absence =
    situation.primary !== null && situation.reason?.kind === "absent" ? describeReason(pod) : null;
  const losses =
    !result &&
    figures.lostWrites > 0 &&
    `So far, ${formatCount(figures.lostWrites, "saved vote is", "saved votes are")} ${lostLabelOf(pod)}.`;
  return { headline, detail: [detail ?? absence, losses].filter(Boolean).join(" ") || null };
}

/** Null unless the cluster is whole and last-write-wins has dropped an edit. */
export function describeTextMerge({ pagePreviews }: LabSnapshot, { situation }: PodSnapshot): string | null {
  const merge = pagePreviews?.[0]?.merge;
  if (merge === undefined || situation.is !== "healthy" || merge.crdt.kept === merge.lww.kept) return null;
  return `The CRDT kept ${formatCount(merge.crdt.kept, "edit")}. Last-write-wins kept ${merge.lww.kept}.`;
}
