import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { parseArgs } from "node:util";
import { randomStream } from "../../lib/kernel/random";
import { createLab } from "../server/harness";
import { type ServerProcess, startProcess } from "../server/process";
import { type Class, pause, soakFaults, tryCommand } from "./faults";
import { findings, heapMb } from "./findings";
import { openWritingSeat } from "./seat";

const seatsPerClass = 3;
const usage = "npm run soak:server -- [--minutes N] [--classes N] [--seed N] [--trouble NAME]";

function parseOptions() {
  const text = { type: "string" } as const;
  const options = { minutes: text, classes: text, seed: text, trouble: text };
  const { values } = parseArgs({ options, allowPositionals: false });
  const [minutes, count, seed] = [values.minutes ?? 5, values.classes ?? 4, values.seed ?? 1].map(Number);
  if (!minutes || !count || seed === undefined || Number.isNaN(seed)) throw new Error(usage);
  const names = Object.keys(soakFaults).filter((name) => name === (values.trouble ?? name));
  if (names.length === 0) throw new Error(`${usage}\nNAME is one of: ${Object.keys(soakFaults).join(", ")}`);
  return { minutes, count, seed, names };
}

/** Starts a server that can be restarted on the same port and data folder. */
async function openServer(dataDir: string) {
  let server = await startProcess({ DATA_DIR: dataDir });
  return {
    now: () => server,
    async restart(maxPages = 0) {
      const { exitCode } = server.process;
      if (exitCode !== null) throw new Error(`the server exited unexpectedly: ${server.stderr()}`);
      await server.kill();
      const env = { PORT: String(server.port), MAX_PAGES: String(maxPages) };
      server = await startProcess({ DATA_DIR: dataDir, ...env });
    },
  };
}

async function openClass(server: ServerProcess, title: string): Promise<Class> {
  const lab = await createLab(server, { title });
  const seats = [];
  for (let n = 0; n < seatsPerClass; n += 1) seats.push(await openWritingSeat(server, lab.code));
  return { lab, seats, saved: new Set() };
}

/** Writes continuously to one class, through any server fault. */
async function write(
  server: () => ServerProcess,
  { lab, saved }: Class,
  isOver: () => boolean,
): Promise<void> {
  for (let n = 1; !isOver(); n += 1) {
    const value = `${lab.code}-${n}`;
    const op = { f: "put", key: `k${n % 20}`, value };
    const { status } = await tryCommand(server(), lab, { do: "op", session: "alice", site: "route", op });
    if (status === "ok") saved.add(value);
    await pause(50);
  }
}

async function main(): Promise<number> {
  const { minutes, count, seed, names } = parseOptions();
  const dataDir = mkdtempSync(join(tmpdir(), "faultline-soak-"));
  const { now, restart } = await openServer(dataDir);
  const random = randomStream(seed, "soak");
  const classes: Class[] = [];
  for (let n = 0; n < count; n += 1) classes.push(await openClass(now(), `Class ${n}`));
  const ownDelay = monitorEventLoopDelay();
  ownDelay.enable();
  let isOver = false;
  const writers = classes.map((each) => write(now, each, () => isOver));

  const endsAt = performance.now() + minutes * 60_000;
  while (performance.now() < endsAt) {
    await pause(3_000);
    const trouble = names[random.below(names.length)] ?? "kill";
    await soakFaults[trouble]?.({ random, others: classes.slice(1), server: now, restart });
    const saved = classes.map((each) => each.saved.size);
    const ownDelayMs = Math.round(ownDelay.max / 1e6);
    process.stdout.write(`${JSON.stringify({ trouble, heapMb: await heapMb(now()), ownDelayMs, saved })}\n`);
    if (now().stderr() !== "") process.stdout.write(`${now().stderr()}\n`);
  }
  isOver = true;
  await Promise.all(writers);
  await pause(5_000);
  const wrong = await findings(now(), classes, ownDelay.max / 1e6);
  for (const { seats } of classes) for (const seat of seats) seat.close();
  await now().kill();
  if (wrong.length === 0) rmSync(dataDir, { recursive: true });
  const lines = wrong.length === 0 ? ["no problems found"] : [...wrong, `the server's data is in ${dataDir}`];
  process.stdout.write(`${lines.join("\n")}\n`);
  return wrong.length === 0 ? 0 : 1;
}

process.exit(await main());
