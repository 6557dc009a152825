import { quantile, round } from "../results";
import { playLecture } from "./lecture";
import { acknowledged, sum } from "./ledger";
import { franticEveryMs, hallSize } from "./lesson";
import { emitProblems } from "./rows";
import { inSlowMotion } from "./slow-motion";

const frantic = { students: hallSize, everyMs: franticEveryMs };
/**
 * The 40 engines share one thread, so each gets the equivalent of 12/40 of a core. With less, catching up after the
 * heal can delay their heartbeats past the failure timeout.
 */
const slowdown = 12;

export async function benchFrantic(): Promise<void> {
  report("3 and 5 sites, real time", await playLecture(frantic));
}

export async function benchFortySites(): Promise<void> {
  const lecture = await inSlowMotion(slowdown, () =>
    playLecture({ ...frantic, hasFortySites: true, pictures: "hall-40" }),
  );
  report(`40 sites, clocks slowed ${slowdown} times`, lecture);
}

/** Fairness is judged in the partition act, where every site accepts writes throughout. */
function report(setting: string, lecture: Awaited<ReturnType<typeof playLecture>>): void {
  const { ledger, load, isToldToSlowDown } = lecture.partition;
  const saved = ledger.map((taps) => acknowledged(taps).length);
  const median = quantile(saved, 0.5) ?? 0;
  const unfair = saved.flatMap((count, i) =>
    Math.abs(count - median) < median / 3 ? [] : [`student ${i + 1} saved ${count} votes`],
  );
  const untold = isToldToSlowDown ? [] : ["a phone did not say that it was being slowed"];
  const jainIndex = sum(saved) ** 2 / (saved.length * sum(saved.map((count) => count ** 2)));
  const fairness = `${Math.min(...saved)} to ${Math.max(...saved)} votes saved per student, Jain's index ${round(jainIndex, 3)}`;
  emitProblems(
    `five taps a second (${setting}): unfair shares, ledger mismatches and false deaths`,
    [...untold, ...lecture.problems, ...lecture.falseDeaths, ...unfair],
    lecture.saved,
    `${lecture.summary}; ${fairness}; ${load}`,
  );
}
