import type { ClassReport } from "../../protocol/lab/class-report";
import type { ActResult, ActSnapshot } from "../../protocol/lab/lesson";

type ByCity = ActResult["lostBy"];

/** An act's result as the class sees it: every count leaves out background traffic, unless that is the subject. */
export type ClassResult = ActResult & {
  readonly undelivered: ByCity;
  /** The requests that the question is about are those of the lab's clients. */
  readonly isWatched: boolean;
  /** So are the saved and lost writes. */
  readonly countsBackground: boolean;
};

export const totalOf = (cities: ByCity = []) => cities.reduce((sum, { count }) => sum + count, 0);

type AskedAct = Pick<ActSnapshot, "does" | "asks"> & { readonly result: ActResult };

/** True if neither the students nor the script made any of the requests that the act is about. */
function isOnlyWatched({ result, does = "none", asks }: AskedAct): boolean {
  const { foreground, savedByStudents } = result;
  if (foreground === undefined) return does === "none" || (savedByStudents === 0 && asks === "lostShare");
  const writes = foreground.saved + foreground.refused;
  switch (asks) {
    case "lostShare":
    case "lostBySide":
    case "fastBySite":
      return foreground.saved === 0;
    case "staleShare":
      // The answer is marked from all reads, so the headline must not deny that some were stale.
      return foreground.reads === 0 || (foreground.staleReads === 0 && result.staleReads > 0);
    case "readsWhileDown":
      return foreground.reads === 0;
    case "answeredWithin1sShare":
      return foreground.atOnce.asked === 0;
    default:
      return writes === 0 && (does === "none" || asks === "refusedShare");
  }
}

export function classResultOf(act: AskedAct): ClassResult {
  const { result } = act;
  const { savedByStudents, undelivered = [], foreground } = result;
  const isWatched = isOnlyWatched(act);
  // A class that wrote keeps its own count of writes, even if the question is about requests that it did not make.
  const countsBackground = isWatched && !foreground?.saved;
  const all = { ...result, undelivered, countsBackground, isWatched };
  if (countsBackground) return all;
  const ownOf = (cities: ByCity) =>
    cities
      .flatMap(({ site, count, own = count, scripted = 0 }) =>
        own + scripted === 0 ? [] : { site, count: own + scripted },
      )
      .sort((a, b) => b.count - a.count);
  const lostBy = ownOf(result.lostBy);
  const lostWrites = result.lostWrites - totalOf(result.lostBy) + totalOf(lostBy);
  return {
    ...all,
    ...(!isWatched && foreground),
    saved: Math.max(savedByStudents, foreground?.saved ?? 0),
    lostBy,
    lostWrites,
    undelivered: ownOf(undelivered),
  };
}

/** One city's writes in each act: those that the act's result counts, and the background traffic that it leaves out. */
export function cityWritesOf({ site, deeds }: ClassReport["cities"][number], acts: ClassReport["acts"]) {
  const atCity = (cities: ByCity = []) => totalOf(cities.filter((each) => each.site === site));
  return deeds.flatMap(({ own, ...all }) => {
    const act = acts.find(({ id }) => id === all.act);
    if (act?.result == null) return [];
    const counted = classResultOf({ ...act, result: act.result });
    const countsBackground = counted.countsBackground || act.does === "none";
    // The result counts a lost write of the script with those of the class.
    const scripted = act.result.lostBy.find((each) => each.site === site)?.scripted ?? 0;
    const { saved, lost } =
      countsBackground || own === undefined
        ? all
        : { saved: own.saved + scripted, lost: own.lost + scripted };
    const undelivered = atCity(counted.undelivered);
    const background = {
      saved: all.saved - saved,
      lost: all.lost - lost,
      undelivered: atCity(act.result.undelivered) - undelivered,
    };
    return { act, saved, lost, undelivered, background, countsBackground };
  });
}
