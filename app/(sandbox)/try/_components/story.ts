import type { Commentary } from "@/app/_shared/site/commentary";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { describeLowerBound, describeReason, lossWordsOf } from "@/app/_shared/site/situation-text";
import { formatCount } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

const introduction =
  "Each tab is a data centre with its own disk. Vote, and watch the real messages travel between them.";

const mergeRules =
  "A CRDT adds up every site’s count. Last-write-wins keeps only the newest total, and discards the others.";

type PageState = { readonly isServerAway: boolean; readonly isReady: boolean; readonly drops: Drops };

/** `filler` takes the place of a missing `detail`. */
export function headerOf(
  lab: LabSnapshot,
  pod: PodSnapshot,
  { isServerAway, isReady, drops }: PageState,
): Commentary & { readonly filler?: string } {
  if (isServerAway)
    return { headline: "The lab server is unreachable.", detail: "This page will reconnect automatically." };
  if (!isReady) return { headline: "Starting four data centres…", detail: null, filler: introduction };
  return { ...storyOf(lab, pod, drops), ...(pod.situation.is === "healthy" && { filler: introduction }) };
}

/** The commentary, with what a class would read in the projector's footer or on the console. */
function storyOf(lab: LabSnapshot, pod: PodSnapshot, drops: Drops): Commentary {
  const { situation, result, figures } = pod;
  const offline = offlinePrimaryOf(pod);
  if (offline?.canWrite)
    return {
      headline: `${offline.city} ${offline.saved > 0 ? "still says “saved”" : "still takes votes"}. Nobody hears it.`,
      detail: "The coordinator cannot tell a silent primary from a slow one, so it waits for the timeout.",
    };
  const ofText = drops.textVersion === pod.faults.version && describeTextMerge(lab, pod);
  if (ofText && !result)
    return {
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

/** Null unless the cluster is whole and last-write-wins has dropped an edit. */
export function describeTextMerge({ pagePreviews }: LabSnapshot, { situation }: PodSnapshot): string | null {
  const merge = pagePreviews?.[0]?.merge;
  if (merge === undefined || situation.is !== "healthy" || merge.crdt.kept === merge.lww.kept) return null;
  return `The CRDT kept ${formatCount(merge.crdt.kept, "edit")}. Last-write-wins kept ${merge.lww.kept}.`;
}

/** How much last-write-wins has dropped. If edits were the last to go, `textVersion` is the fault version at that time. */
type Drops = { readonly votes: number; readonly edits: number; readonly textVersion: number | null };
export const noDrops: Drops = { votes: 0, edits: 0, textVersion: null };

/** The sentence is not in the trace, so only a page that watches both kinds of merge can order them. */
export function dropsAfter(
  before: Drops,
  { pagePreviews }: LabSnapshot,
  { comparison, faults, result }: PodSnapshot,
): Drops {
  const merge = pagePreviews?.[0]?.merge;
  const edits = merge ? merge.crdt.kept - merge.lww.kept : 0;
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
    city: site.city,
    saved: sides.find(({ cities }) => cities.includes(site.id))?.saved ?? 0,
    canWrite: view.primary === site.id && site.cannotWrite === null,
    isReplaced: view.primary !== null && view.primary !== site.id,
  };
}
