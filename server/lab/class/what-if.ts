import { membershipProblem } from "../../../lib/cluster/presets/combinations";
import { must } from "../../../lib/kernel/assert";
import type { Cluster } from "../../../lib/protocol/cluster";
import { admitsMembers } from "../../../lib/protocol/deciders";
import type { SiteId } from "../../../lib/protocol/ids";
import type { LabSnapshot } from "../../../lib/protocol/lab/snapshot";
import { positionOf } from "../../../lib/teaching/lesson/buttons";
import { actOf, isFinished, shownRun } from "../../../lib/teaching/lesson/runs";
import { maxSitesOf } from "../../../lib/teaching/lesson/sizes";
import type { LessonState } from "../../../lib/teaching/lesson/state";
import { offersWhatIf, resume, setAside, sourceRunOf } from "../../../lib/teaching/lesson/what-if";
import type { ServerClock } from "../../clock";
import type { Pod } from "../../pod/pod";
import { diff } from "../edits";
import type { Experiments } from "../experiments";
import type { LabLog } from "../log";
import type { OneCluster } from "../one-cluster";
import type { Predictions } from "../predictions";
import type { Seating } from "../seating";
import { type LabState, lastPodNumber, podOf, whatIfOf } from "../state";
import type { Conductor } from "./conductor";

/**
 * Sets a lesson aside for the controls of a lab without one, and takes it up again. Each does nothing if it is already
 * done, and stores its events in one turn, so that a restart finds the lab on one side or the other. Each resolves to
 * null, or to the reason for a refusal.
 */
export type WhatIf = {
  readonly open: (position: string | undefined) => Promise<string | null>;
  readonly close: () => Promise<string | null>;
};

type Options = {
  readonly log: LabLog;
  readonly conductor: Conductor;
  readonly oneCluster: OneCluster;
  readonly experiments: Experiments;
  readonly predictions: Predictions;
  readonly seating: Seating;
  readonly clock: ServerClock;
  readonly currentPod: () => Pod | undefined;
  readonly closePod: (pod: Pod) => Promise<void>;
  /** Tells the pages and the bots at once. */
  readonly onSwitch: () => void;
};

export function createWhatIf(options: Options): WhatIf {
  const { log, conductor, oneCluster, experiments, predictions, currentPod } = options;
  const classState = () => must(log.state().class, "only a lesson can be set aside");
  const changeLesson = (state: LessonState) =>
    log.commit({ type: "lesson-changed", edits: diff(classState().lessonState, state) });

  async function open(position: string | undefined): Promise<string | null> {
    const lab = log.state();
    const { lesson, lessonState } = classState();
    const hasMovedOn = position !== undefined && position !== positionOf(lesson, lessonState);
    if (hasMovedOn || whatIfOf(lab) !== null) return null;
    if (!offersWhatIf(lessonState))
      return "“What if?” is available at an act’s result, and after the last act.";
    const source = lab.pods.find(({ id }) => id === sourceRunOf(lessonState)?.pod);
    const cluster = (source?.memory?.view ?? source ?? lab).cluster;
    const sites = sitesFor(cluster, source?.sites ?? [], oneCluster.awakeCities(), lab.sites);
    const whatIf = { afterAct: actOf(lesson, shownRun(lessonState))?.id ?? null };
    const aside = setAside(lessonState, currentPod()?.coordinator.snapshot().view.cluster);
    const stored = [oneCluster.moveTo(cluster, sites, whatIf), changeLesson(aside)];
    options.onSwitch();
    await Promise.all(stored);
    return null;
  }

  async function close(): Promise<string | null> {
    const pod = currentPod();
    if (whatIfOf(log.state()) === null || pod === undefined) return null;
    if (predictions.hasUnmarkedAnswers())
      return "The class’s answers are not marked yet. Finish the experiment, or withdraw the question.";
    const stored = [
      predictions.withdraw(),
      options.closePod(pod),
      experiments.show(pod.id, null),
      changeLesson(resume(classState().lessonState, lastPodNumber(log.state()), options.clock.wall())),
      conductor.reconcilePods(),
    ];
    options.onSwitch();
    options.seating.moveAll([podOf(log.state(), pod.id)]);
    await Promise.all(stored);
    return null;
  }

  return {
    async open(position) {
      await conductor.measured();
      return conductor.inTurn(() => open(position));
    },
    async close() {
      // After a restart, the last experiment may be only in the stored trace.
      await experiments.catchUp();
      return conductor.inTurn(close);
    },
  };
}

/**
 * The act's sites come first, in their roles. A system that cannot grow keeps the act's size, on which its majorities
 * depend. Cities that are asleep or empty only make up the numbers.
 */
function sitesFor(
  cluster: Cluster,
  acted: readonly SiteId[],
  awake: readonly SiteId[],
  all: readonly SiteId[],
): readonly SiteId[] {
  const ranked = [...new Set([...acted.filter((site) => awake.includes(site)), ...awake, ...acted, ...all])];
  const maxSites = admitsMembers({ cluster, phase: "serving" }) ? maxSitesOf(cluster) : acted.length;
  const wanted = Math.max(1, Math.min(awake.length, maxSites));
  const candidates = ranked.map((_, i) => ranked.slice(0, i + 1)).slice(wanted - 1);
  return candidates.find((sites) => membershipProblem(cluster, sites) === null) ?? acted;
}

/** What the pages still need to know of a lesson that has been set aside. */
export function whatIfSnapshot(lab: LabState): Pick<LabSnapshot, "whatIf"> {
  if (lab.class === null || whatIfOf(lab) === null) return {};
  return { whatIf: { isLessonOver: isFinished(lab.class.lessonState) } };
}
