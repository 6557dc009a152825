import type { PodId } from "../../lib/protocol/ids";
import type { Recordings } from "../../lib/protocol/lab/recordings";
import { runWithPod } from "../../lib/teaching/lesson/runs";
import { languageOf } from "../../lib/teaching/lesson/schema";
import { chosenSystem } from "../../lib/teaching/lesson/system-label";
import type { LabState } from "../lab/state";

/** All recorded runs, oldest first, including finished acts. */
export function recordingsOf({ title, code, pods, oneCluster, class: classState }: LabState): Recordings {
  const acts = new Map(classState?.lesson.acts.map((act) => [act.id, act.title]));
  const lang = classState === null ? undefined : languageOf(classState.lesson);
  /** Tells a choice's attempts apart. */
  function optionIn(pod: PodId): string {
    const run = classState && runWithPod(classState.lessonState, pod);
    if (run?.option === undefined) return "";
    return `: ${classState?.lesson.acts[run.index]?.choice?.options[run.option]?.label}`;
  }
  return {
    title: title || classState?.lesson.name || code,
    ...(lang !== undefined && { lang }),
    // A pod that was replaced as voting started belongs to no run.
    runs: pods
      .filter(({ id, whatIf }) => classState === null || whatIf || runWithPod(classState.lessonState, id))
      .map(({ id, act, whatIf, cluster, openedAtMs, isClosed }) => ({
        pod: id,
        name: whatIf ? `What if? ${chosenSystem(cluster).words}` : (acts.get(act ?? "") ?? id) + optionIn(id),
        ...(oneCluster && { system: chosenSystem(cluster).words }),
        beganAt: new Date(openedAtMs).toISOString(),
        isOpen: !isClosed,
      })),
  };
}
