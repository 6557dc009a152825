import { readFileSync } from "node:fs";
import { print } from "../../lib/cli/print";

/** One benchmark result, printed as a JSON line. */
export type BenchLine = {
  readonly bench: string;
  readonly metric: string;
  readonly value: number | null;
  readonly unit: string;
  readonly baseline?: number | null;
  readonly ratio?: number | null;
  /** The baseline package and its version. */
  readonly peer?: string;
  readonly n: number;
  readonly notes?: string;
};

export function emit(line: BenchLine): void {
  print(`${JSON.stringify(line)}\n`);
}

/** Name and installed version of a baseline package. */
export function peer(name: string): string {
  const { version } = JSON.parse(readFileSync(`node_modules/${name}/package.json`, "utf8")) as {
    readonly version: string;
  };
  return `${name} ${version}`;
}

/** The q-quantile (0..1) of the samples by nearest rank; null where there are none. */
export function quantile(samples: readonly number[], q: number): number | null {
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(q * sorted.length) - 1)] ?? null;
}

/** `value / baseline`, rounded for reading; null where either is missing. */
export function ratio(value: number | null, baseline: number | null): number | null {
  return value === null || baseline === null || baseline === 0
    ? null
    : Math.round((value / baseline) * 1000) / 1000;
}

export function round(value: number | null, digits = 1): number | null {
  return value === null ? null : Number(value.toFixed(digits));
}

/** Measures CPU time, which excludes other processes on the machine. */
export function cpuMs(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
