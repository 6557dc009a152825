import { isAbout, shownAct } from "@/app/(class)/lab/_components/scene";
import { missedLinesOf } from "@/app/(class)/lab/_components/tasks/lines";
import type { PodId, SiteId } from "@/lib/protocol/ids";
import type { ActResult, ActTask } from "@/lib/protocol/lab/lesson";
import { known } from "@/lib/protocol/lab/result/parts";
import { standingResultOf } from "@/lib/teaching/lesson/result";
import { runsOf } from "@/lib/teaching/lesson/runs";
import type { LessonState } from "@/lib/teaching/lesson/state";
import { isTaskOpen } from "@/lib/teaching/lesson/task-actions";
import type { Tab } from "./tab";

/** Everything that one city's phones have shown during one run. */
type Announced = { readonly lostOps: Set<string>; readonly missedLines: Set<string>; staleReads: number };

/** No phone may report, even briefly, a loss or a stale read that the run's final result denies. */
export function createAnnouncements() {
  const byPod = new Map<PodId | null, Map<SiteId, Announced>>();
  return {
    record(tab: Tab | null, task: ActTask | undefined): void {
      // A view is costly to build, and most have nothing to report.
      const feedback = tab?.feedback();
      if (!feedback?.lost.length && !feedback?.tally?.staleReads && task?.do !== "write") return;
      const view = tab?.view();
      if (view?.act == null) return;
      const { act, pod, site, lost, tally } = view;
      const cities = byPod.get(pod) ?? new Map<SiteId, Announced>();
      const shown = cities.get(site) ?? { lostOps: new Set(), missedLines: new Set(), staleReads: 0 };
      byPod.set(pod, cities.set(site, shown));
      for (const { op } of lost) shown.lostOps.add(op);
      if (act.task.do === "write" && isTaskOpen(act))
        for (const text of missedLinesOf(view, act.task.key)) shown.missedLines.add(text);
      // A phone shows its tally only beside a result about stale reads.
      if (shownAct(view)?.result && isAbout(view, "stale-reads", "own-stale-reads"))
        shown.staleReads = Math.max(shown.staleReads, tally?.staleReads ?? 0);
    },
    denied: (state: LessonState): readonly string[] =>
      runsOf(state).flatMap((run) => {
        const result = standingResultOf(run);
        if (result === null) return [];
        return [...(byPod.get(run.pod) ?? [])].flatMap(([site, shown]) => {
          const denial = denialOf(shown, site, result);
          return denial === null ? [] : `act ${run.index + 1}, ${run.pod}: ${site} showed ${denial}`;
        });
      }),
  };
}

function denialOf({ lostOps, missedLines, staleReads }: Announced, city: SiteId, result: ActResult) {
  const { own = 0, scripted = 0 } = result.writes.lostBy.find(({ site }) => site === city) ?? {};
  const counted = (known(result.foreground) ?? result).requests;
  if (lostOps.size > own + scripted)
    return `${lostOps.size} lost writes, but the result has ${own + scripted}`;
  if (staleReads > counted.staleReads)
    return `${staleReads} stale reads, but the result has ${counted.staleReads}`;
  return missedLines.size > own && counted.ownStaleReads === 0
    ? `${missedLines.size} missing lines, but the result has ${own} lost and no read that missed its own write`
    : null;
}
