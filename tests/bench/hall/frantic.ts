import { quantile, round } from "../results";
import { playLecture } from "./lecture";
import { acknowledged, sum } from "./ledger";
import { franticEveryMs, hallSize } from "./lesson";
import { emitProblems } from "./rows";

const frantic = { students: hallSize, everyMs: franticEveryMs };

export async function benchFrantic(): Promise<void> {
  report("3 and 5 sites, real time", await playLecture(frantic));
}

export async function benchFortySites(): Promise<void> {
  report("40 sites, real time", await playLecture({ ...frantic, hasFortySites: true, pictures: "hall-40" }));
}

/** Fairness is judged in the partition act, where every site accepts writes throughout. */
function report(setting: string, lecture: Awaited<ReturnType<typeof playLecture>>): void {
  const { ledger, load, showsCountdown } = lecture.partition;
  const saved = ledger.map((taps) => acknowledged(taps).length);
  const median = quantile(saved, 0.5) ?? 0;
  const unfair = saved.flatMap((count, i) =>
    count > 0 && Math.abs(count - median) <= 1 ? [] : [`student ${i + 1} saved ${count} votes`],
  );
  const untold = showsCountdown ? [] : ["no phone showed its countdown"];
  const jainIndex = sum(saved) ** 2 / (saved.length * sum(saved.map((count) => count ** 2)));
  const fairness = `${Math.min(...saved)} to ${Math.max(...saved)} votes saved per student, Jain's index ${round(jainIndex, 3)}`;
  emitProblems(
    `five taps a second (${setting}): unfair shares, ledger mismatches and false deaths`,
    [...untold, ...lecture.problems, ...lecture.falseDeaths, ...unfair],
    lecture.saved,
    `${lecture.summary}; ${fairness}; ${load}`,
  );
}
