import { type BenchLine, emit } from "../results";

/** Prints a result, and on stderr whether it met its target. The target bounds the ratio if there is one. */
export function emitRow(row: Omit<BenchLine, "bench">, atMost?: number): void {
  emit({ bench: "hall", ...row });
  if (atMost === undefined) return;
  const [actual, unit] = row.ratio === undefined ? [row.value, row.unit] : [row.ratio, "times"];
  const verdict = actual === null ? "not measured" : actual <= atMost ? "met" : "missed";
  process.stderr.write(`${verdict}: ${row.metric}: ${actual} ${unit} (target: at most ${atMost})\n`);
}

/** A row that counts problems, of which there should be none. */
export function emitProblems(metric: string, problems: readonly string[], n: number, notes: string): void {
  const examples = problems.slice(0, 5);
  emitRow({ metric, value: problems.length, unit: "problems", n, notes: [notes, ...examples].join("; ") }, 0);
}
