import { quantile, ratio, round } from "../results";
import { playLecture } from "./lecture";
import { hallSize, voteEveryMs } from "./lesson";
import { emitProblems, emitRow } from "./rows";

export async function benchLatency(): Promise<void> {
  const small = await playLecture({ students: 30, everyMs: voteEveryMs });
  const hall = await playLecture({ students: hallSize, everyMs: voteEveryMs, pictures: "hall" });
  const load = `${hall.partition.load}; baseline: ${small.partition.load}`;
  emitLatency("vote to projector", hall.partition.voteMs, small.partition.voteMs, load, 1.5);
  const presses = [hall, small]
    .map(
      ({ nextMs, answerMs }) =>
        `the slowest of ${nextMs.join(", ")} ms, answered in ${answerMs.join(", ")} ms`,
    )
    .join("; baseline: ");
  emitLatency("Next to last phone", hall.nextMs, small.nextMs, presses);
  const problems = [...hall.problems, ...hall.falseDeaths];
  emitProblems("ledger mismatches and false deaths, 300 students", problems, hall.saved, hall.summary);
}

function emitLatency(
  what: string,
  hall: readonly number[],
  small: readonly number[],
  notes: string,
  atMost?: number,
): void {
  const [value, baseline] = [round(quantile(hall, 0.95), 0), round(quantile(small, 0.95), 0)];
  const metric = `${what}, p95, 300 students against 30 (3 and 5 sites)`;
  emitRow(
    { metric, value, unit: "ms", baseline, ratio: ratio(value, baseline), n: hall.length, notes },
    atMost,
  );
}
