import type { SiteId } from "../../protocol/ids";
import type { Writes } from "../../protocol/lab/result/parts";
import type { Judge } from "../history/writes/judge";
import { isLoss } from "../history/writes/key-state";
import type { Write } from "../history/writes/write";
import type { Attribution } from "./attribution";
import { type CityCounts, isScripted, isStudentWrite } from "./by-city";
import type { AckedWrite } from "./by-side";

type Evidence = Readonly<Record<"lostBy" | "lostByStudents" | "lostByScript", CityCounts>> & {
  readonly judge: Judge;
  readonly saved: ReadonlyMap<string, AckedWrite>;
  readonly cities: readonly unknown[];
  readonly attribution: Attribution;
};

/** No merge rule has seen a write that only absent sites hold, so it is neither kept nor lost. */
export function separateUndelivered({
  judge,
  saved,
  cities,
  attribution,
  lostBy,
  lostByStudents,
  lostByScript,
}: Evidence) {
  const away = new Set<string>(attribution.awayAtEnd);
  const isUndelivered = ({ isStranded, era, holders }: Write) =>
    isStranded ||
    (era !== null &&
      holders.size > 0 &&
      holders.size <= away.size &&
      holders.size < cities.length &&
      holders.keys().every((site) => away.has(site)));
  const undelivered = [...saved].flatMap(([op, { by }]) => {
    const write = judge.write(op);
    return by !== null && write !== undefined && isUndelivered(write)
      ? { op, by, isWrittenOff: isLoss(judge.writeOutcomeOf(op)) }
      : [];
  });
  function countAt(site: SiteId, writes: typeof undelivered) {
    const ops = writes.filter(({ by }) => by === site);
    const scripted = ops.filter(({ op }) => isScripted(op, site)).length;
    return {
      site,
      count: ops.length,
      ...(scripted > 0 && { scripted }),
      own: ops.filter(({ op }) => isStudentWrite(op, site)).length,
    };
  }
  const ranked = (rows: Writes["lostBy"]) =>
    rows.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count);
  const writtenOff = undelivered.filter(({ isWrittenOff }) => isWrittenOff);
  return {
    undelivered,
    undeliveredBy: ranked(
      [...new Set(undelivered.map(({ by }) => by))].map((site) => countAt(site, undelivered)),
    ),
    lostBy: ranked(
      Object.entries(lostBy).map(([city, all]) => {
        const { site, count, own, scripted: apart = 0 } = countAt(city as SiteId, writtenOff);
        const scripted = (lostByScript[site] ?? 0) - apart;
        return {
          site,
          count: all - count,
          own: (lostByStudents[site] ?? 0) - own,
          ...(scripted > 0 && { scripted }),
        };
      }),
    ),
  };
}
