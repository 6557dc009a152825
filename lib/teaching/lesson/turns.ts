/** Spreads the steps by hand over the class. */

import type { SiteId } from "../../protocol/ids";
import type { Progress } from "./events";
import type { BreakVerb, Lesson } from "./schema";
import type { LessonState, PlayingRun } from "./state";

/** How often each city was asked to act in earlier runs. Coming back belongs to the turn of leaving. */
export function timesAsked({ acts }: Lesson, { past }: LessonState): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { index, steps } of past) {
    const turns = steps.filter(
      (step, i) => acts[index]?.break[i]?.byHand && step.do !== "restart" && step.do !== "heal",
    );
    for (const site of turns.flatMap(({ sites }) => sites)) counts[site] = (counts[site] ?? 0) + 1;
  }
  return counts;
}

/** The sites that an earlier act last crashed as `$few`. */
export function lastCrashedSide({ acts }: Lesson, { past }: LessonState): readonly SiteId[] | undefined {
  const crashesFew = (step?: BreakVerb) => step?.do === "crash" && step.site === "$few";
  return past.flatMap(({ index, steps }) => steps.filter((_, i) => crashesFew(acts[index]?.break[i]))).at(-1)
    ?.sites;
}

/** The run's sites, next in turn first: awake before away, students before bots, then the least often asked. */
export function inTurnOrder({ sites, steps }: PlayingRun, { phones, timesAsked: earlier }: Progress) {
  const away = (site: SiteId) => Number(phones?.awake.includes(site) === false);
  const inThisRun = (site: SiteId) => steps.filter((step) => step.sites.includes(site)).length;
  return sites.toSorted(
    (a, b) =>
      away(a.site) - away(b.site) ||
      Number(a.isBot) - Number(b.isBot) ||
      inThisRun(a.site) - inThisRun(b.site) ||
      (earlier?.[a.site] ?? 0) - (earlier?.[b.site] ?? 0) ||
      // The first sites are the next to become primary, which is a turn too.
      sites.indexOf(b) - sites.indexOf(a),
  );
}
