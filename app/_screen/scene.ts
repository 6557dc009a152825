import type { ActPicture, ActResult, HandStep, LessonPicture, Takeaway } from "@/lib/protocol/lab/lesson";
import type { LabPicture, PodPicture } from "@/lib/protocol/lab/picture";

type ActNow = NonNullable<LessonPicture["act"]>;

/** What the projector shows now: one thing at a time, each with all that it needs. */
export type Scene =
  | { readonly show: "lobby" }
  /** Everybody writes a function. */
  | { readonly show: "merging"; readonly act: ActNow }
  /** What the class's own function has made of both halves. */
  | { readonly show: "own-merge"; readonly act: ActPicture; readonly merged: Merged }
  | { readonly show: "question"; readonly act: ActNow; readonly pod: PodPicture | null }
  /** A step waits for students. */
  | { readonly show: "by-hand"; readonly step: HandStep; readonly pod: PodPicture }
  /** No write succeeds anywhere. */
  | { readonly show: "outage"; readonly pod: PodPicture; readonly outage: Outage }
  /** The same, where one city held everything. */
  | { readonly show: "customers"; readonly pod: PodPicture; readonly outage: Outage }
  | { readonly show: "rift"; readonly pod: PodPicture }
  | { readonly show: "calm"; readonly pod: PodPicture }
  | { readonly show: "failover" | "merge"; readonly act: ActPicture; readonly pod: PodPicture | null }
  | { readonly show: "takeaway"; readonly act: ActPicture; readonly takeaway: Takeaway }
  | { readonly show: "systems"; readonly acts: readonly ActPicture[] }
  /** Several systems side by side. */
  | { readonly show: "pods"; readonly pods: readonly PodPicture[] };

type Merged = NonNullable<ActResult["merged"]>;
type Outage = NonNullable<PodPicture["outage"]>;

/** An outage that has ended stands still on the wall for so long, ms: the number is to be read. */
const lingerMs = 1500;
/** Between two writes there is a pause: a band that begins below this only flickers. */
const noticeableMs = 500;

/** Chooses by what is true now. Pure. */
export function sceneOf(lab: LabPicture): Scene {
  const { lesson, pods } = lab;
  const working = pods.filter(({ sites }) => sites.some(({ status }) => status !== "empty"));
  const [pod = null, second] = working;
  if (lesson === null) {
    if (pod === null) return { show: "lobby" };
    return second === undefined ? liveScene(pod, lab) : { show: "pods", pods: working };
  }
  if (lesson.isOver) return { show: "systems", acts: playedOf(lesson) };
  if (lesson.act === null) return { show: "lobby" };
  const { index, step, question, task, showsTakeaway } = lesson.act;
  const act = lesson.acts[index];
  if (showsTakeaway && act?.takeaway !== undefined) return { show: "takeaway", act, takeaway: act.takeaway };
  if (task.do === "merge") return { show: "merging", act: lesson.act };
  if (step === "predict" && question !== null) return { show: "question", act: lesson.act, pod };
  if (step === "explain" && act?.result != null) return resultScene(act, lesson, pod);
  if (pod === null) return { show: "lobby" };
  if (second !== undefined) return { show: "pods", pods: working };
  const live = liveScene(pod, lab);
  const { byHand } = lesson.act;
  // A primary that goes offline stops the writes before the lab has noticed that the step is done.
  const isOutage = "outage" in live && byHand?.do === "isolate";
  return byHand === undefined || isOutage ? live : { show: "by-hand", step: byHand, pod };
}

/**
 * A lab without a lesson has no Next that would end its lobby. People still come in until the teacher closes it or
 * something has been broken, and so long the wall shows them how.
 */
export function isGathering({ lesson, locked, pods }: LabPicture): boolean {
  return lesson === null && !locked && pods.every(isUntouched);
}

function isUntouched({ faults, figures, sides }: PodPicture): boolean {
  const broken = faults.links.length + faults.sites.length + faults.isolated.length + sides.length;
  return broken + figures.failovers === 0;
}

function liveScene(pod: PodPicture, { cities }: LabPicture): Scene {
  const { outage, nowMs } = pod;
  const isShown =
    outage !== null &&
    (outage.firstOkMs ?? nowMs) - outage.lastOkMs >= noticeableMs &&
    (outage.firstOkMs === null || nowMs - outage.firstOkMs < lingerMs);
  if (isShown) {
    const isOneServer = pod.sites.filter(({ status }) => status !== "empty").length === 1;
    const hasCustomers = cities.some(({ part, isHere }) => part === "customer" && isHere);
    return { show: isOneServer && hasCustomers ? "customers" : "outage", pod, outage };
  }
  return { show: pod.sides.length > 0 ? "rift" : "calm", pod };
}

function resultScene(act: ActPicture, lesson: LessonPicture, pod: PodPicture | null): Scene {
  if (act.result?.merged !== undefined) return { show: "own-merge", act, merged: act.result.merged };
  if (act.shows === "systems") return { show: "systems", acts: playedOf(lesson) };
  // Votes are compared where several sides counted some; else the act comes down to time and loss.
  return { show: act.shows === "merge" && act.result?.merges != null ? "merge" : "failover", act, pod };
}

const playedOf = ({ acts }: LessonPicture) => acts.filter(({ result }) => result !== null);
