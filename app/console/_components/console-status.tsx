"use client";
import { useState } from "react";
import type { Action } from "@/app/_shared/fault-controls/commands";
import { describeHandStep } from "@/app/_shared/lab/hand-step";
import { partitionHeadline } from "@/app/_shared/results/result-text";
import { namesOf, primaryTerm } from "@/app/_shared/site/names";
import { siteCondition } from "@/lib/protocol/faults";
import type { ActTask, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeSeedWaitWithRemedy } from "@/lib/snapshot/hints";

type ConsoleStatusProps = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot | null;
  readonly server: "connected" | "away";
  readonly latest: Action | undefined;
};

/**
 * The status line above the map. Shows the outcome of the teacher's last action until a new primary takes over, and
 * otherwise what is happening in the cluster or the act.
 */
export function ConsoleStatus({ lab, pod, server, latest }: ConsoleStatusProps) {
  const primary = pod?.sites.find(({ id }) => id === pod.view.primary);
  const { lesson, teacher } = lab;
  const absentCount = lab.cities.filter(({ isHere }) => !isHere).length;
  const at = `${pod?.id} ${lesson?.act?.step} ${teacher?.next} ${absentCount}`;
  const [atLastAction, setAtLastAction] = useState({ id: latest?.id, leader: primary?.id, at });
  if (atLastAction.id !== latest?.id) setAtLastAction({ id: latest?.id, leader: primary?.id, at });
  // The last action is out of date once the lesson advances or injects a fault, or a tab leaves or returns.
  const isOutdated = atLastAction.at !== at;
  const hasNewPrimary =
    !isOutdated && latest?.state === "done" && primary !== undefined && primary.id !== atLastAction.leader;
  return (
    <p role="status" className="text-[1.625rem] leading-tight font-strong tracking-[-0.03em] text-balance">
      {hasNewPrimary && server === "connected"
        ? `${primary.city} is the new ${primaryTerm(pod)}.`
        : statusText({ lab, pod, server, latest: isOutdated ? undefined : latest })}
    </p>
  );
}

function statusText({ lab, pod, server, latest }: ConsoleStatusProps): string {
  if (server === "away") return "The lab server is unreachable. Reconnecting…";
  if (latest?.state === "refused") return `That did not work. ${latest.note}`;
  if (lab.frozen) return "The class is paused.";
  // Lesson commands have no text, because the lesson plan already shows their effect.
  const hasActionText = latest !== undefined && latest.text !== "";
  if (hasActionText && latest.state === "pending") return `${latest.text}…`;
  const stuck = pod === null ? null : describeSeedWaitWithRemedy(pod);
  if (stuck !== null) return stuck;
  if (hasActionText) return [latest.follows ?? `${latest.text}.`, latest.note].filter(Boolean).join(" ");
  if (lab.lesson?.isOver === true) return "The class report is ready.";
  const act = lab.lesson?.act ?? null;
  if (act?.isReview) return "The class is looking at an earlier result.";
  if (pod === null) return act === null ? "Cities light up as students join." : describeStep(act);
  if (pod.sites.every(({ status }) => status === "empty")) return "Nobody is here yet.";
  if (pod.outage !== null && pod.outage.firstOkMs === null) return "Nobody can write.";
  const awaited = act?.byHand && describeHandStep(act.byHand, namesOf(pod));
  if (awaited) return awaited;
  if (pod.sides.length > 0) return partitionHeadline(pod.sides);
  // Sites that are still connecting are not down.
  const faults = act?.isForming ? null : describeFaults(pod);
  return faults ?? (act === null ? "Drag across the map to partition it" : describeStep(act));
}

const taskHeadlines: Readonly<Record<ActTask["do"], string>> = {
  vote: "The class is voting.",
  write: "The class is writing.",
  book: "The class is making bookings.",
  cart: "The class is filling the cart.",
  merge: "The class is writing merge functions.",
  none: "The class is watching the cluster.",
};

function describeStep({
  step,
  task,
  question,
  isForming,
  showsTakeaway,
}: NonNullable<LessonSnapshot["act"]>): string {
  if (showsTakeaway) return "The projector shows the takeaway.";
  if (task.do === "merge") return taskHeadlines.merge;
  if (step === "explain") return "The projector shows the result.";
  if (step === "predict" && question !== null) return "The class is predicting the outcome.";
  return isForming ? "The cluster is starting." : taskHeadlines[task.do];
}

/** Beyond this many faults, only the first is described and the rest are counted. */
const maxDescribedFaults = 2;

/**
 * Describes the active site faults, or returns null. Covers faults that this console did not see being injected:
 * before a reload, from a second console or by the lesson.
 */
function describeFaults(pod: PodSnapshot): string | null {
  const sentences = pod.sites.flatMap((site) => describeSiteFault(pod, site) ?? []);
  if (sentences.length === 0) return null;
  const primary = pod.sites.find(({ id }) => id === pod.view.primary);
  // There is space to name the primary too, unless it is the faulty site.
  if (sentences.length === 1 && primary !== undefined && describeSiteFault(pod, primary) === null)
    return `${sentences[0]} ${primary.city} is the ${primaryTerm(pod)}.`;
  return sentences.length <= maxDescribedFaults
    ? sentences.join(" ")
    : `${sentences[0]} ${sentences.length - 1} more cities have faults.`;
}

function describeSiteFault(
  { faults }: PodSnapshot,
  { id, city, status, isUnreachable }: PodSiteSnapshot,
): string | null {
  const { paused, skewMs } = siteCondition(faults, id);
  if (isUnreachable) return `${city} is unreachable.`;
  if (status === "dead") return `${city} is down.`;
  if (paused) return `${city} is paused.`;
  if (skewMs === 0) return null;
  return `${city}'s clock is ${Math.abs(skewMs) / 1000} s ${skewMs > 0 ? "fast" : "slow"}.`;
}
