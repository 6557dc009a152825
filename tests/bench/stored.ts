import { mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createLab } from "../server/harness";
import { startProcess } from "../server/process";
import { emit, quantile, round } from "./results";

const labs = 2_000;
const starts = 3;

/** Start-up time and memory with no labs, and with many that nobody has open. Each has a lesson. */
export async function benchStored(): Promise<void> {
  const env = { DATA_DIR: await mkdtemp(join(tmpdir(), "faultline-stored-")), LABS_PER_HOUR: "10000" };
  try {
    await measure(env, "no labs");
    const server = await startProcess(env);
    try {
      for (let n = 0; n < labs; n += 1) {
        await createLab(server, { lesson: "lecture-4" });
      }
    } finally {
      await server.kill();
    }
    await measure(env, `${labs} labs`);
  } finally {
    await rm(env.DATA_DIR, { recursive: true });
  }
}

async function measure(env: { readonly DATA_DIR: string }, what: string): Promise<void> {
  const runs = [];
  while (runs.length < starts) runs.push(await startOnce(env));
  const { size } = await stat(join(env.DATA_DIR, "faultline.db"));
  const notes = `${Math.round(size / 1e6)} MB on disk`;
  const units = { "start-up": "s", "start-up CPU": "s", heap: "MB", "resident memory": "MB" } as const;
  for (const name of Object.keys(units) as (keyof typeof units)[]) {
    const samples = runs.map((run) => run[name]);
    const value = round(quantile(samples, 0.5), 2);
    emit({ bench: "stored", metric: `${name}, ${what}`, value, unit: units[name], n: starts, notes });
  }
}

async function startOnce(env: { readonly DATA_DIR: string }) {
  const beganMs = performance.now();
  const server = await startProcess(env);
  try {
    const tookMs = performance.now() - beganMs;
    const metrics = await (await fetch(`${server.origin}/metrics`)).text();
    const read = (name: string) => Number(new RegExp(`^${name} (.+)$`, "m").exec(metrics)?.[1]);
    return {
      "start-up": tookMs / 1000,
      "start-up CPU": read("process_cpu_seconds_total"),
      heap: Number(await (await fetch(server.origin)).text()) / 1e6,
      "resident memory": read("process_resident_memory_bytes") / 1e6,
    };
  } finally {
    await server.kill();
  }
}
