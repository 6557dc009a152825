import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { Redis } from "ioredis";
import { type ServerProcess, startProcess } from "../server/process";
import { startRedis } from "../server/redis";
import { emit, quantile, ratio, round } from "./results";
import { populateLabs } from "./server";
import { type Load, runLoadTest } from "./server/load";
import { emptyTally, openTab, type Ticket } from "./server/tab";

const labsPerServer = 3;
const seatsPerLab = 12;
const measureMs = 10_000;
const manyServers = 3;
const warmUpMs = 5_000;
/** The shortest heartbeat interval allowed, giving enough samples to resolve 0.1 ms. */
const quickBeatMs = 50;

/**
 * Compares three servers sharing Redis with one standalone server, at equal seats per server. Runs with routing by
 * lab code, then with round-robin, which sends two tabs in three to the wrong server.
 */
export async function benchServers(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "faultline-bench-"));
  const redis = await startRedis();
  const start = (name: string, env: Record<string, string> = {}) =>
    startProcess({ DATA_DIR: join(folder, name), LABS_PER_HOUR: "1000", ...env });
  const one = await start("one");
  const alone = await measureLoad([one], "round-robin");
  await one.kill();
  const env = { REDIS_URL: `redis://127.0.0.1:${redis.port}` };
  const servers = await Promise.all(Array.from({ length: manyServers }, () => start("many", env)));
  const [direct = null, proxied = null] = await comparePaths(servers);
  const byCode = await measureLoad(servers, "by code");
  const roundRobin = await measureLoad(servers, "round-robin");
  for (const server of servers) await server.kill();
  const shared = await redisSeconds(redis.port);
  await redis.remove();
  rmSync(folder, { recursive: true });
  reportScaling(alone, byCode, "routed by lab code");
  reportScaling(alone, roundRobin, "round-robin, so two tabs in three are proxied");
  emit({
    bench: "servers",
    metric: "redis",
    value: round(shared, 1),
    unit: "s",
    n: labsPerServer * manyServers,
    notes: `total Redis CPU time; the servers used ${round(byCode.cpuSeconds + roundRobin.cpuSeconds, 1)} s during the measurements`,
  });
  const added = direct === null || proxied === null ? null : proxied - direct;
  emit({
    bench: "servers",
    metric: "forwardingP50",
    value: round(added, 2),
    unit: "ms",
    n: measureMs / quickBeatMs,
    notes: `latency that proxying adds to a heartbeat round trip of ${round(direct, 2)} ms`,
  });
}

async function measureLoad(
  servers: readonly ServerProcess[],
  balancer: "by code" | "round-robin",
): Promise<Load> {
  const { labs, tickets } = await populateLabs(servers, {
    labs: labsPerServer * servers.length,
    seatsPerLab,
  });
  // Tabs connect round-robin; a lab is owned by the first server to receive a request for it.
  const seats = Array.from({ length: seatsPerLab }, (_, n) => n);
  const oneOfEach = seats.flatMap((n) => labs.map((_, lab) => tickets[lab * seatsPerLab + n] as Ticket));
  return runLoadTest(
    servers.map(({ origin }) => origin),
    balancer === "by code" ? oneOfEach : tickets,
    measureMs,
  );
}

/** Median heartbeat latency on the lab's own server, and when proxied through another. */
async function comparePaths(servers: readonly ServerProcess[]): Promise<readonly (number | null)[]> {
  const { tickets } = await populateLabs(servers.slice(0, 1), { labs: 1, seatsPerLab: 2 });
  const tallies = [emptyTally(), emptyTally()];
  const tabs = await Promise.all(
    tallies.map((tally, n) =>
      openTab(servers[n]?.origin ?? "", tickets[n] as Ticket, { tally, heartbeatMs: quickBeatMs }),
    ),
  );
  await pause(warmUpMs);
  for (const tally of tallies) Object.assign(tally, emptyTally());
  await pause(measureMs);
  for (const tab of tabs) tab.close();
  return tallies.map(({ repliesMs }) => quantile(repliesMs, 0.5));
}

function reportScaling(alone: Load, many: Load, balancer: string): void {
  // Normalise by message count, because seats send less on an overloaded machine.
  const [one, each] = [alone, many].map(({ cpuSeconds, messages }) => (1e6 * cpuSeconds) / messages) as [
    number,
    number,
  ];
  const line = { bench: "servers", n: labsPerServer * seatsPerLab * manyServers };
  emit({
    ...line,
    metric: "processor",
    value: round(each),
    unit: "µs a message of a seat",
    baseline: round(one),
    ratio: ratio(each, one),
    notes: `baseline: one server without Redis; ${balancer}`,
  });
  emit({
    ...line,
    metric: "carries",
    value: round((manyServers * one) / each, 2),
    unit: "times one server",
    notes: balancer,
  });
}

async function redisSeconds(port: number): Promise<number> {
  const redis = new Redis(port);
  const info = await redis.info("cpu");
  redis.disconnect();
  const read = (name: string) => Number(new RegExp(`^${name}:(\\S+)`, "m").exec(info)?.[1]);
  return read("used_cpu_user") + read("used_cpu_sys");
}
