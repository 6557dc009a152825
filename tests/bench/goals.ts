import { readFileSync } from "node:fs";
import type { BenchLine } from "./results";

/** A lower or upper bound for one metric. `by` selects its value or its ratio to the baseline. */
type Goal = {
  readonly bench: string;
  /** Prefix of the metric's name. `notes`, also a prefix, distinguishes metrics that share a name. */
  readonly metric: string;
  readonly notes?: string;
  readonly by: "value" | "ratio";
} & ({ readonly atLeast: number } | { readonly atMost: number });

const lww = "active-active lww;";

/** The project's performance targets. */
export const goals: readonly Goal[] = [
  { bench: "server", metric: "capacity", by: "ratio", atLeast: 0.85 },
  { bench: "school", metric: "core", by: "value", atMost: 50 },
  { bench: "school", metric: "heartbeatP95", by: "value", atMost: 60 },
  { bench: "school", metric: "falseVerdicts", by: "value", atMost: 0 },
  { bench: "cut", metric: "core", by: "ratio", atMost: 1.5 },
  { bench: "long", metric: "heap of the server", by: "ratio", atMost: 1.1 },
  { bench: "long", metric: "heap of the console", by: "ratio", atMost: 1.1 },
  { bench: "long", metric: "heap of the seat", by: "ratio", atMost: 1.1 },
  { bench: "replicate", metric: "write-and-acknowledge round trip beside bare", by: "ratio", atMost: 1.15 },
  { bench: "replicate", metric: "writes visible in the other tab", by: "ratio", atLeast: 2 },
  { bench: "solo", metric: "first living picture", by: "value", atMost: 1500 },
  { bench: "solo", metric: "what if, first row", by: "value", atMost: 500 },
  { bench: "solo", metric: "what if, all rows", by: "value", atMost: 3000 },
  {
    bench: "page",
    metric: "seat's download, gzip, postgres-async: untilRunning",
    by: "value",
    atMost: 360,
  },
  { bench: "mesh", metric: "2 tabs fully connected", by: "ratio", atMost: 0.8 },
  { bench: "mesh", metric: "5 tabs fully connected", by: "ratio", atMost: 0.8 },
  { bench: "sim", metric: "seeds per second", notes: lww, by: "value", atLeast: 120 },
  { bench: "merge", metric: "200 accidents", by: "value", atMost: 3000 },
  { bench: "merge", metric: "a write merged by a function costs more", by: "value", atMost: 1 },
  { bench: "merge", metric: "a key with a long history is shown", by: "value", atMost: 16 },
  { bench: "growth", metric: "digest after one write", notes: "100000 keys", by: "value", atMost: 30 },
];

/** Reports whether a result met its goal, or by how much it missed. Empty if it has no goal. */
export function checkGoal(line: BenchLine): readonly string[] {
  const goal = goals.find(
    ({ bench, metric, notes = "" }) =>
      bench === line.bench && line.metric.startsWith(metric) && (line.notes ?? "").startsWith(notes),
  );
  if (goal === undefined) return [];
  const actual = goal.by === "ratio" ? (line.ratio ?? null) : line.value;
  const [bound, boundLabel] = "atLeast" in goal ? [goal.atLeast, "at least"] : [goal.atMost, "at most"];
  const unit = goal.by === "ratio" ? "times the baseline" : line.unit;
  const about = `${line.bench}, ${line.metric}: ${actual ?? "nothing"} ${unit}, ${boundLabel} ${bound}`;
  if (actual === null) return [`not measured: ${about}`];
  const short = Number(("atLeast" in goal ? bound - actual : actual - bound).toPrecision(3));
  return [short <= 0 ? `met: ${about}` : `short by ${short}: ${about}`];
}

/** Name and installed version of a baseline package. */
export function peer(name: string): string {
  const { version } = JSON.parse(readFileSync(`node_modules/${name}/package.json`, "utf8")) as {
    readonly version: string;
  };
  return `${name} ${version}`;
}
