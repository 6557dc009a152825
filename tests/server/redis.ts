import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { freePort } from "../support/free-port";
import { hasProgram } from "../support/programs";

/** Whether the tests that need a real Redis can run. */
export const hasRedis = hasProgram("redis-server");
/** Title suffix that explains a skipped test. */
export const whyNoRedis = hasRedis ? "" : " (skipped: redis-server is not installed)";

/** A private Redis with `appendfsync everysec`, which can lose writes that the recommended `always` would keep. */
export type TestRedis = {
  readonly port: number;
  readonly folder: string;
  /** Sends SIGKILL and waits for the exit. */
  readonly kill: () => Promise<void>;
  /** Starts from the data on disk and resolves once ready. */
  readonly start: () => Promise<void>;
  readonly remove: () => Promise<void>;
};

export async function startRedis(flags: readonly string[] = []): Promise<TestRedis> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), "faultline-redis-"));
  const places = ["--port", String(port), "--bind", "127.0.0.1", "--dir", folder];
  const durability = ["--save", "", "--appendonly", "yes", "--appendfsync", "everysec"];
  let redis: ChildProcess | null = null;

  async function start(): Promise<void> {
    const child = spawn("redis-server", [...places, ...durability, ...flags], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    redis = child;
    for await (const line of createInterface(child.stdout))
      if (line.includes("Ready to accept connections")) return void child.stdout.resume();
    throw new Error("redis-server did not start");
  }

  async function kill(): Promise<void> {
    if (redis === null || redis.exitCode !== null || redis.signalCode !== null) return;
    const gone = once(redis, "exit");
    redis.kill("SIGKILL");
    await gone;
  }

  await start();
  return {
    port,
    folder,
    kill,
    start,
    async remove() {
      await kill();
      rmSync(folder, { recursive: true });
    },
  };
}
