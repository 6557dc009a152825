import { isAttempt } from "@/app/_shared/results/attempts";
import { isPlayed, type PlayedAct } from "@/app/_shared/results/wording";
import { findingsOf } from "@/lib/analysis/results/findings";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { ActLoad } from "@/lib/protocol/lab/act-load";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { FigureName } from "@/lib/protocol/lab/figures";
import type { HandStep } from "@/lib/protocol/lab/hand-step";
import type { ActResult, ActSnapshot, LessonSnapshot, SlideTerm, Takeaway } from "@/lib/protocol/lab/lesson";
import type { ActChoice } from "@/lib/protocol/lab/poll";
import type { PendingQuestion } from "@/lib/protocol/lab/prediction";
import type { ShownResult } from "@/lib/protocol/lab/projector";
import type { MergedSentence } from "@/lib/protocol/lab/sentence";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ShownStop } from "@/lib/protocol/lab/stop";
import type { TextMerge } from "@/lib/protocol/lab/text-merge";
import type { Values } from "@/lib/protocol/lab/values";

type CurrentAct = NonNullable<LessonSnapshot["act"]>;

/** The screen that the projector shows, with the data that it needs. */
export type Scene =
  | { readonly show: "lobby" | "recap" }
  | { readonly show: "opening"; readonly question: string }
  | { readonly show: "stop"; readonly stop: ShownStop }
  | { readonly show: "conclusion"; readonly lesson: LessonSnapshot }
  | { readonly show: "terms"; readonly terms: readonly SlideTerm[] }
  | { readonly show: "choice"; readonly act: ActSnapshot; readonly choice: ActChoice }
  | { readonly show: "attempts"; readonly act: PlayedAct; readonly choice: ActChoice }
  /** Students are writing merge functions. */
  | { readonly show: "merging"; readonly act: CurrentAct }
  /** The result of running the class's merge function. */
  | { readonly show: "own-merge"; readonly act: PlayedAct; readonly merged: Merged }
  | {
      readonly show: "question" | "check" | "answer";
      readonly act: CurrentAct;
      readonly pod: PodSnapshot | null;
    }
  /** Waiting for students to cause or repair a fault. */
  | { readonly show: "by-hand"; readonly step: HandStep; readonly pod: PodSnapshot; readonly outage?: Outage }
  /** No write succeeds anywhere. */
  | { readonly show: "outage"; readonly pod: PodSnapshot; readonly outage: Outage }
  /** An outage of a single server that has clients. */
  | { readonly show: "single-server-outage"; readonly pod: PodSnapshot; readonly outage: Outage }
  | { readonly show: "partition"; readonly pod: PodSnapshot }
  | { readonly show: "connected"; readonly pod: PodSnapshot }
  | { readonly show: "failover" | "merge"; readonly act: PlayedAct; readonly pod: PodSnapshot | null }
  | {
      readonly show: "experiment";
      readonly pod: PodSnapshot;
      readonly experiment: Experiment;
      readonly result: ShownResult;
    }
  | { readonly show: "prediction"; readonly question: PendingQuestion }
  | { readonly show: "editing"; readonly pod: PodSnapshot }
  | { readonly show: "sentence"; readonly act: PlayedAct; readonly sentence: MergedSentence }
  | { readonly show: "values"; readonly act: PlayedAct; readonly values: Values }
  | { readonly show: "no-result"; readonly act: PlayedAct }
  | { readonly show: "live-load"; readonly pod: PodSnapshot }
  | { readonly show: "load"; readonly act: PlayedAct; readonly load: ActLoad }
  | { readonly show: "takeaway"; readonly act: ActSnapshot; readonly takeaway: Takeaway }
  | { readonly show: "systems"; readonly acts: readonly PlayedAct[] }
  | { readonly show: "shared-page"; readonly merge: TextMerge }
  /** Several pods side by side. */
  | { readonly show: "pods"; readonly pods: readonly PodSnapshot[] };

type Merged = NonNullable<ActResult["merged"]>;
type Outage = NonNullable<PodSnapshot["outage"]>;

/** How long a finished outage stays on screen, so that the class can read its duration. */
const lingerMs = 1500;
/** Shorter gaps between writes are normal, and showing them as outages would flicker. */
const noticeableMs = 500;

/** Chooses the projector's screen. A pure function of the lab snapshot. */
export function sceneOf(lab: LabSnapshot): Scene {
  const { lesson, pods } = lab;
  const occupiedPods = pods.filter(({ sites }) => sites.some(({ status }) => status !== "empty"));
  const [pod = null, second] = occupiedPods;
  const hasOutage = occupiedPods.some(({ situation }) => situation.is === "outage") && !lab.frozen;
  if (lab.projectedPage !== undefined && !hasOutage) return { show: "shared-page", merge: lab.projectedPage };
  if (lesson === null) {
    if (pod === null) return { show: "lobby" };
    const question = pods.find((each) => each.question?.isOpen)?.question;
    if (question) return { show: "prediction", question };
    const chosen = second === undefined ? pod : occupiedPods.find(({ id }) => id === lab.projector?.group);
    return chosen ? openLabScene(chosen, lab) : { show: "pods", pods: occupiedPods };
  }
  const slide = slideScene(lesson);
  if (slide !== null) return slide;
  if (lesson.conclusion !== undefined && lesson.slide !== "results") return { show: "conclusion", lesson };
  if (lesson.isOver) return { show: "systems", acts: lesson.acts.filter(isPlayed) };
  if (lesson.act === null) return { show: "lobby" };
  const { index, step, question, task, showsTakeaway } = lesson.act;
  const act = lesson.acts[index];
  if (showsTakeaway && act?.takeaway !== undefined) return { show: "takeaway", act, takeaway: act.takeaway };
  if (task.do === "merge") return { show: "merging", act: lesson.act };
  if (step === "predict" && question !== null) return { show: "question", act: lesson.act, pod };
  if (step === "explain" && isPlayed(act)) return resultScene(act, pod);
  if (pod === null) return { show: "lobby" };
  if (second !== undefined) return { show: "pods", pods: occupiedPods };
  const { byHand } = lesson.act;
  // Nobody is reconnected until two authors have edited, so asking for it would mislead.
  if (task.do === "edit")
    return byHand && lesson.act.blockedBy !== "needs-writes"
      ? { show: "by-hand", step: byHand, pod }
      : { show: "editing", pod };
  // The repair is under way, and a running clock or chart would overtake the result.
  if (step === "explain") return mapScene(pod);
  const live = liveActScene(act, pod, lab);
  // A primary that goes offline stops the writes before the lab has noticed that the step is done.
  const isOutage = "outage" in live && byHand?.do === "isolate" && byHand.sites.length === 1;
  return byHand === undefined || isOutage ? live : askByHand(byHand, pod, live);
}

function askByHand(step: HandStep, pod: PodSnapshot, live: Scene): Scene {
  return { show: "by-hand", step, pod, ...("outage" in live && { outage: live.outage }) };
}

function openLabScene(pod: PodSnapshot, lab: LabSnapshot): Scene {
  const { result, situation } = pod;
  const experiment = lab.experiments?.find(({ id }) => id === result?.id);
  if (pod.byHand) return askByHand(pod.byHand, pod, liveScene(pod, lab));
  if (result && experiment) return { show: "experiment", pod, experiment, result };
  // Without a majority nothing counts down, and the sites' logs are what there is to see.
  const lacksMajority = situation.reason?.kind === "no-majority" && lab.projector?.view !== "map";
  return lacksMajority ? mapScene(pod) : liveScene(pod, lab);
}

/** The screens that need no pod. */
function slideScene({ slide, opening, act, acts, stop }: LessonSnapshot): Scene | null {
  if (stop !== undefined) return { show: "stop", stop };
  if (slide === "opening" && opening !== undefined) return { show: slide, question: opening };
  if (slide === "recap") return { show: slide };
  if (act === null) return null;
  if (slide === "terms" || slide === "remedy") return { show: "terms", terms: act.terms ?? [] };
  if (slide === "check" || slide === "answer") return { show: slide, act, pod: null };
  const shown = acts[act.index];
  return act.poll?.kind === "choice" && shown?.choice
    ? { show: "choice", act: shown, choice: shown.choice }
    : null;
}

/**
 * Whether to keep showing joining instructions in a lab without a lesson, which has no Next to end its lobby. True
 * until the lab is locked or something breaks.
 */
export function isAwaitingStudents({ lesson, whatIf, locked, pods, experiments = [] }: LabSnapshot): boolean {
  return lesson === null && !whatIf && !locked && experiments.length === 0 && pods.every(isUntouched);
}

function isUntouched({ faults, figures, sides, sites, isMerging }: PodSnapshot): boolean {
  if (isMerging || sites.some(({ presence }) => presence === "crashed")) return false;
  return faults.version + sides.length + figures.failovers === 0;
}

/** An act about load shows bars instead of the map. An outage or a partition still takes precedence. */
function liveActScene(act: ActSnapshot | undefined, pod: PodSnapshot, lab: LabSnapshot): Scene {
  // An outage is timed from the last saved write, which means nothing if only the script writes.
  const isIdle = act?.does === "none" && pod.trafficPerSec === 0;
  const live = isIdle ? mapScene(pod) : liveScene(pod, lab, act?.figures ?? []);
  const scene =
    "outage" in live && live.outage.firstOkMs !== null && !announcesEnd(act, pod) ? mapScene(pod) : live;
  const hasLoad = act?.shows === "load" && pod.sites.some(({ load }) => load !== undefined);
  return hasLoad && scene.show === "connected" ? { show: "live-load", pod } : scene;
}

/** The length of a finished outage is announced only where the result gives that figure too. */
function announcesEnd(act: ActSnapshot | undefined, { view, situation }: PodSnapshot): boolean {
  const isReported = act?.figures?.some((name) => name === "downtime" || name === "last-client") ?? true;
  // A late reply from a primary that has failed does not end anything.
  return isReported && (everySiteWrites(view.cluster.mode) || situation.primary !== null);
}

/** The interval on the projector's clock: that of the figure which the result will give. */
export function clockedOutageOf(
  { outage, live, situation }: PodSnapshot,
  figures: readonly FigureName[] = ["failover-time"],
): Outage | null {
  if (outage?.wasInterrupted || situation.reason?.kind === "starting") return null;
  // Where the question is when everybody is back, the first client to be served does not end the outage.
  if (live?.clientOutage) return { failed: 0, ...outage, ...live.clientOutage };
  if (outage === null || figures.includes("downtime") || !figures.includes("failover-time")) return outage;
  if (outage.firstOkMs === null) return { ...outage, lastOkMs: outage.failedMs ?? outage.lastOkMs };
  return outage.replaced === undefined ? outage : null;
}

function liveScene(
  pod: PodSnapshot,
  { cities, frozen }: LabSnapshot,
  figures?: readonly FigureName[],
): Scene {
  // A pause stops the writes too, and a clock would pass it off as an outage.
  if (frozen) return mapScene(pod);
  const { nowMs } = pod;
  const outage = clockedOutageOf(pod, figures);
  const isShown =
    outage !== null &&
    (outage.firstOkMs ?? nowMs) - outage.lastOkMs >= noticeableMs &&
    (outage.firstOkMs === null || nowMs - outage.firstOkMs < lingerMs);
  if (isShown) {
    const isOneServer = pod.sites.filter(({ status }) => status !== "empty").length === 1;
    const hasClients = cities.some(({ part, isHere }) => part === "customer" && isHere);
    return { show: isOneServer && hasClients ? "single-server-outage" : "outage", pod, outage };
  }
  return mapScene(pod);
}

function mapScene(pod: PodSnapshot): Scene {
  return { show: pod.sides.length > 0 ? "partition" : "connected", pod };
}

function resultScene(act: PlayedAct, pod: PodSnapshot | null): Scene {
  const { hasFigures, result, mechanism } = findingsOf(act);
  if (!hasFigures) return { show: "no-result", act };
  if (isAttempt(act)) return { show: "attempts", act, choice: act.choice };
  if (result.sentence !== undefined) return { show: "sentence", act, sentence: result.sentence };
  if (result.merged !== undefined) return { show: "own-merge", act, merged: result.merged };
  if (mechanism?.kind === "values") return { show: "values", act, values: mechanism };
  if (act.shows === "load" && result.load !== undefined) return { show: "load", act, load: result.load };
  return { show: act.shows === "merge" && result.merge?.votes ? "merge" : "failover", act, pod };
}
