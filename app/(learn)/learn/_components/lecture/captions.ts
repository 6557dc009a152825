import { boardCaptionsOf } from "@/app/_shared/board/captions";
import { liveLoadsOf } from "@/app/_shared/mechanisms/load-rows";
import { liveLoadHeadline } from "@/app/_shared/results/load-text";
import { describeSilence } from "@/app/_shared/site/live-subject";
import { type NameOf, namesOf } from "@/app/_shared/site/names";
import { cities } from "@/lib/cluster/presets/cities";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ReaderAct } from "@/lib/teaching/lesson/reading";

/** A simulated class also has cities that are only clients, which the pod does not name. */
export const simulatedNameOf: NameOf = (node) =>
  cities.find(({ id }) => id === node)?.city ?? namesOf(null)(node);

/** What a frame of a recorded act shows, in words. */
export function frameCaptionsOf(act: ReaderAct, pod: PodSnapshot) {
  const { headline, footer } = boardCaptionsOf(pod, simulatedNameOf);
  const { is, reason } = pod.situation;
  // The coordinator's reasons for waiting change too fast to read, and assume terms from later acts.
  if (is === "outage" && act.task.do !== "none")
    return {
      headline: "Nobody can write.",
      footer: reason?.kind === "failover-pending" ? describeSilence(pod) : footer,
    };
  if (act.result === "load" && !pod.live?.lag) {
    const [busiest, rejections] = liveLoadHeadline(liveLoadsOf(pod), simulatedNameOf);
    return { headline: busiest, footer: rejections };
  }
  return { headline, footer };
}
