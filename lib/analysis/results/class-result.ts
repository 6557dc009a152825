import type { ClassReport } from "../../protocol/lab/class-report";
import type { ActResult, ActSnapshot } from "../../protocol/lab/lesson";
import { known, notMeasured, type Writes } from "../../protocol/lab/result/parts";

type ByCity = Writes["lostBy"];

/** An act's result as the class sees it: every count leaves out background traffic, unless that is the subject. */
export type ClassResult = ActResult & {
  /** The requests that the question is about are those of the lab's clients. */
  readonly isWatched: boolean;
  /** So are the saved and lost writes. */
  readonly countsBackground: boolean;
};

export const totalOf = (cities: ByCity) => cities.reduce((sum, { count }) => sum + count, 0);

/** Only the writes of the students and the script. */
export const foregroundIn = (cities: ByCity): ByCity =>
  cities
    .flatMap(({ site, count, own = count, scripted = 0 }) =>
      own + scripted === 0 ? [] : { site, count: own + scripted },
    )
    .sort((a, b) => b.count - a.count);

type AskedAct = Pick<ActSnapshot, "does" | "asks"> & { readonly result: ActResult };

/** True if neither the students nor the script made any of the requests that the act is about. */
function isOnlyWatched({ result, does = "none", asks }: AskedAct): boolean {
  const { foreground, writes } = result;
  if (foreground === notMeasured)
    return does === "none" || (writes.savedByStudents === 0 && asks === "lostShare");
  const { reads, staleReads, atOnce } = foreground.requests;
  switch (asks) {
    case "lostShare":
    case "lostBySide":
    case "fastBySite":
      return foreground.saved === 0;
    case "staleShare":
      // The answer is marked from all reads, so the headline must not deny that some were stale.
      return reads === 0 || (staleReads === 0 && result.requests.staleReads > 0);
    case "readsWhileDown":
      return reads === 0;
    case "answeredWithin1sShare":
      return atOnce.asked === 0;
    default:
      return foreground.saved + foreground.failed === 0 && (does === "none" || asks === "refusedShare");
  }
}

export function classResultOf(act: AskedAct): ClassResult {
  const { result } = act;
  const { writes, requests } = result;
  const foreground = known(result.foreground);
  const isWatched = isOnlyWatched(act);
  // A class that wrote keeps its own count of writes, even if the question is about requests that it did not make.
  if (isWatched && !foreground?.saved) return { ...result, isWatched, countsBackground: true };
  const own = isWatched ? null : foreground;
  const lostBy = foregroundIn(writes.lostBy);
  return {
    ...result,
    isWatched,
    countsBackground: false,
    requests: own
      ? { ...own.requests, readWaitMs: own.requests.readWaitMs ?? requests.readWaitMs }
      : requests,
    writes: {
      ...writes,
      saved: Math.max(writes.savedByStudents, foreground?.saved ?? 0),
      failed: own?.failed ?? writes.failed,
      lost: writes.lost - totalOf(writes.lostBy) + totalOf(lostBy),
      lostBy,
      undelivered: foregroundIn(writes.undelivered),
    },
  };
}

/** One city's writes in each act: those that the act's result counts, and the background traffic that it leaves out. */
export function cityWritesOf({ site, deeds }: ClassReport["cities"][number], acts: ClassReport["acts"]) {
  const atCity = (cities: ByCity) => totalOf(cities.filter((each) => each.site === site));
  return deeds.flatMap(({ own, ...all }) => {
    const act = acts.find(({ id }) => id === all.act);
    if (act?.result == null) return [];
    const counted = classResultOf({ ...act, result: act.result });
    const countsBackground = counted.countsBackground || act.does === "none";
    // The result counts a lost write of the script with those of the class.
    const scripted = act.result.writes.lostBy.find((each) => each.site === site)?.scripted ?? 0;
    const { saved, lost } =
      countsBackground || own === undefined
        ? all
        : { saved: own.saved + scripted, lost: own.lost + scripted };
    const undelivered = atCity(counted.writes.undelivered);
    const background = {
      saved: all.saved - saved,
      lost: all.lost - lost,
      undelivered: atCity(act.result.writes.undelivered) - undelivered,
    };
    return { act, saved, lost, undelivered, background, countsBackground };
  });
}
