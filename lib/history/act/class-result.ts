import type { ClassReport } from "../../protocol/lab/class-report";
import type { ActResult, ActSnapshot } from "../../protocol/lab/lesson";

type ByCity = ActResult["lostBy"];

/** An act's result in which the saved, lost and undelivered writes are the students' own, as their phones count them. */
export type ClassResult = ActResult & {
  readonly undelivered: ByCity;
  readonly hasBackground: boolean;
  /** The counts include background traffic after all, because the act depends on it. */
  readonly countsBackground: boolean;
};

export const totalOf = (cities: ByCity = []) => cities.reduce((sum, { count }) => sum + count, 0);

export function classResultOf({
  result,
  does = "none",
  asks,
}: Pick<ActSnapshot, "does" | "asks"> & { readonly result: ActResult }): ClassResult {
  const { saved, savedByStudents = saved, undelivered = [] } = result;
  const countsBackground = does === "none" || (savedByStudents === 0 && asks === "lostShare");
  const all = { ...result, undelivered, countsBackground, hasBackground: savedByStudents < saved };
  if (countsBackground) return all;
  const ownOf = (cities: ByCity) =>
    cities
      .flatMap(({ site, count, own = count }) => (own === 0 ? [] : { site, count: own }))
      .sort((a, b) => b.count - a.count);
  const lostBy = ownOf(result.lostBy);
  const lostWrites = result.lostWrites - totalOf(result.lostBy) + totalOf(lostBy);
  return { ...all, saved: savedByStudents, lostBy, lostWrites, undelivered: ownOf(undelivered) };
}

/** One city's writes in each act: those that the act's result counts, and the background traffic that it leaves out. */
export function cityWritesOf({ site, deeds }: ClassReport["cities"][number], acts: ClassReport["acts"]) {
  const atCity = (cities: ByCity = []) => totalOf(cities.filter((each) => each.site === site));
  return deeds.flatMap(({ own, ...all }) => {
    const act = acts.find(({ id }) => id === all.act);
    if (act?.result == null) return [];
    const counted = classResultOf({ ...act, result: act.result });
    const { saved, lost } = counted.countsBackground ? all : (own ?? all);
    const undelivered = atCity(counted.undelivered);
    const background = {
      saved: all.saved - saved,
      lost: all.lost - lost,
      undelivered: atCity(act.result.undelivered) - undelivered,
    };
    return { act, saved, lost, undelivered, background, countsBackground: counted.countsBackground };
  });
}
