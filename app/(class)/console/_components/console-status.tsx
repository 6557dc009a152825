"use client";
import { useState } from "react";
import type { Action } from "@/app/_shared/fault-controls/commands";
import { partitionHeadline } from "@/app/_shared/results/result-text";
import { commentaryOf, connectedHeadline } from "@/app/_shared/site/commentary";
import { describeData, disagreementOf } from "@/app/_shared/site/comparison-text";
import { namesOf, primaryTermOf } from "@/app/_shared/site/names";
import { blackoutText, describeOutageReason } from "@/app/_shared/site/outage-reason";
import { absenceOf } from "@/app/_shared/site/presence";
import { describeReason } from "@/app/_shared/site/situation-text";
import { describeHandStep } from "@/app/(class)/_shared/lab/hand-step";
import { siteCondition } from "@/lib/protocol/faults";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { tasks } from "@/lib/teaching/lesson/tasks";

type ConsoleStatusProps = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot | null;
  readonly server: "connected" | "away";
  readonly latest: Action | undefined;
};

const slideTexts = {
  opening: "The projector shows today’s question.",
  terms: "The projector defines the terms for this act.",
  check: "The class is answering the check question.",
  answer: "The projector explains the answer.",
  remedy: "The projector explains a further point.",
  results: "The projector shows every result.",
  recap: "The projector shows the recap.",
};
const outageHeadline = "Nobody can write.";

/** The latest action, until the lesson advances, a tab leaves or returns, or there is new trouble or a new result. */
export function useCurrentAction(lab: LabSnapshot, pod: PodSnapshot | null, latest: Action | undefined) {
  const absentCount = lab.cities.filter(({ isHere }) => !isHere).length;
  const at = `${pod?.id} ${lab.lesson?.act?.step} ${lab.teacher?.next} ${absentCount}`;
  const trouble = troubleOf(lab, pod);
  const current = { id: latest?.id, at, trouble, result: pod?.result?.id, isOutdated: false };
  const [action, setAction] = useState(current);
  // Trouble can change every second, which would leave no time to read a refusal.
  const hasNews =
    latest?.state === "refused"
      ? current.result !== undefined && current.result !== action.result
      : trouble !== null && trouble !== action.trouble && latest?.state === "done" && latest.note === null;
  if (action.id !== latest?.id) setAction(current);
  else if (!action.isOutdated && (action.at !== at || hasNews)) setAction({ ...action, isOutdated: true });
  return action.isOutdated ? undefined : latest;
}

function troubleOf({ lesson }: LabSnapshot, pod: PodSnapshot | null): string | null {
  if (pod === null) return null;
  return pod.result || disagreementOf(pod) || pod.isMerging
    ? commentaryOf(pod).headline
    : describeTrouble(pod, lesson?.act ?? null);
}

/** The status line: what is wrong with the cluster now, or else the last action or the act's step. */
export function ConsoleStatus({ lab, pod, server, latest }: ConsoleStatusProps) {
  // A change that would lose data is explained where the teacher decides about it.
  const isExplained =
    latest?.state === "refused" && latest.isChange && lab.pods.some((each) => each.blockedChange);
  const text = statusText(
    { lab, pod, server, latest: isExplained ? undefined : latest },
    troubleOf(lab, pod),
  );
  const faults = pod && describeFaults(pod);
  const detail =
    pod &&
    (text.startsWith(outageHeadline)
      ? describeOutageReason(pod)
      : pod.result
        ? [pod.result.detail, faults && `Now: ${faults}`].filter(Boolean).join(" ")
        : describeData(pod));
  return (
    <div data-result={pod?.result?.kind}>
      <p role="status" className="text-[1.625rem] leading-tight font-strong tracking-[-0.03em] text-balance">
        {text}
      </p>
      {/* Outside the live region, because a reason may count seconds. */}
      {detail && <p className="mt-1 text-base">{detail}</p>}
      {server === "connected" && lab.storeProblem && (
        <p role="alert" className="mt-1 w-fit rounded-lg bg-line px-2 py-1 text-base font-strong">
          {lab.storeProblem}
        </p>
      )}
    </div>
  );
}

function statusText({ lab, pod, server, latest }: ConsoleStatusProps, trouble: string | null): string {
  if (server === "away") return "The lab server is unreachable. Reconnecting…";
  if (latest?.state === "refused") return `That did not work. ${latest.note}`;
  if (pod?.situation.reason?.kind === "blackout") return `${blackoutText} Waiting for them to reconnect…`;
  if (lab.frozen) return ["The class is paused.", ...(pod?.result?.headline ?? [])].join(" ");
  // Lesson commands have no text, because the lesson plan already shows their effect.
  const hasActionText = latest !== undefined && latest.text !== "";
  if (hasActionText && latest.state === "pending") return `${latest.text}…`;
  if (hasActionText) return [trouble ?? `${latest.text}.`, latest.note].filter(Boolean).join(" ");
  if (lab.lesson?.stop) return describeStop(lab.lesson.stop);
  if (lab.lesson?.slide) return slideTexts[lab.lesson.slide];
  if (lab.lesson?.isOver === true) return "The class report is ready.";
  const act = lab.lesson?.act ?? null;
  if (act?.isReview) return "The class is looking at an earlier result.";
  if (lab.teacher?.isRestarted)
    return "An upgrade interrupted this act, so it has started again. The predictions are kept.";
  if (pod === null) return act === null ? "Sites light up as students join." : describeStep(act);
  if (pod.sites.every(({ status }) => status === "empty")) return "Nobody is here yet.";
  return trouble ?? (act === null ? connectedHeadline(pod, lab.cities) : describeStep(act));
}

function describeStop({ question, poll }: NonNullable<LessonSnapshot["stop"]>): string {
  if (question === undefined) return "Show your slides. The lesson waits until you press Next.";
  return poll ? "The class is answering your question." : "The projector shows the class’s answers.";
}

/** Null while all is well. */
export function describeTrouble(pod: PodSnapshot, act: LessonSnapshot["act"]): string | null {
  const { is, reason } = pod.situation;
  if (is === "outage") return outageHeadline;
  if (reason?.kind === "awaiting-seed") return describeReason(pod);
  const { byHand } = act ?? pod;
  const awaited = byHand && describeHandStep(byHand, namesOf(pod));
  if (awaited) return awaited;
  if (pod.sides.length > 0) return partitionHeadline(pod.sides, pod.view.cluster.mode);
  // Sites that are still connecting are not down.
  if (act?.isForming) return null;
  if (is === "split-brain" || reason?.kind === "starting") return describeReason(pod);
  return (
    describeFaults(pod) ??
    (reason?.kind === "cut-links" || reason?.kind === "balancer" ? describeReason(pod) : null)
  );
}

function describeStep({
  step,
  task,
  question,
  poll,
  isForming,
  showsTakeaway,
}: NonNullable<LessonSnapshot["act"]>): string {
  if (showsTakeaway) return "The projector shows the takeaway.";
  if (poll?.kind === "choice") return "The class is choosing.";
  if (poll?.kind === "revote") return "The class is discussing, and answering again.";
  const activity = `The class is ${tasks[task.do].doing}.`;
  if (task.do === "merge") return activity;
  if (step === "explain") return "The projector shows the result.";
  if (step === "predict" && question !== null) return "The class is predicting the outcome.";
  return isForming ? "The cluster is starting." : activity;
}

/** Beyond this many faults, only the first is described and the rest are counted. */
const maxDescribedFaults = 2;

/** Describes the active site faults, or returns null. */
function describeFaults(pod: PodSnapshot): string | null {
  const sentences = pod.sites.flatMap((site) => describeSiteFault(pod, site) ?? []);
  if (sentences.length === 0) return null;
  const primary = pod.sites.find(({ id }) => id === pod.situation.primary);
  // There is space to name the primary too, unless it is the faulty site.
  if (sentences.length === 1 && primary !== undefined && describeSiteFault(pod, primary) === null)
    return `${sentences[0]} ${primary.city} is the ${primaryTermOf(pod)}.`;
  if (sentences.length <= maxDescribedFaults) return sentences.join(" ");
  // Sites that are unreachable, or have yet to connect, need not be at fault.
  const absences = pod.sites.flatMap((site) => absenceOf(site) ?? []);
  if (absences.length === sentences.length && new Set(absences).size === 1)
    return `${absences.length} sites are ${absences[0]}.`;
  return `${sentences[0]} ${sentences.length - 1} more sites have faults.`;
}

function describeSiteFault(pod: PodSnapshot, site: PodSiteSnapshot): string | null {
  const { id, city } = site;
  const absence = absenceOf(site);
  if (absence !== null) return `${city} is ${absence}.`;
  const { skewMs, diskDelayMs } = siteCondition(pod.faults, id);
  if (diskDelayMs >= 1000) return `${city}'s disk takes ${diskDelayMs / 1000} s per commit.`;
  if (skewMs === 0) return null;
  return `${city}'s clock is ${Math.abs(skewMs) / 1000} s ${skewMs > 0 ? "fast" : "slow"}.`;
}
