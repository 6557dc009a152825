import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";
import { createSqliteStore } from "../../server/store/sqlite-store";
import {
  type CreatedLab,
  command,
  createLab,
  type LabServer,
  readLab,
  startLabServer,
} from "../e2e/lab-server";
import { emit, ratio, round } from "./results";

const sites = 30;
const usualLines = 25_000;
/** The last is just short of the size at which a trace is trimmed. */
const sizes = [usualLines, 114_000, 0.97 * limits.traceEventsPerPod];
const capMb = 1_024;
const cluster = { preset: "postgres-async", oneCluster: true };

/**
 * The time and memory of a report as its trace grows, then four reports at once on a small server. The smallest trace's
 * time is compared with the built release in `BENCH_BASELINE`, and each later one with the one before.
 */
export async function benchReport(): Promise<void> {
  const release = process.env.BENCH_BASELINE;
  let baseline = release
    ? (await withBots(release, (bots) => measure(bots, usualLines))).msPerThousand
    : null;
  await withBots(".", async (bots) => {
    for (const size of sizes) {
      const { lines, msPerThousand, workerMb, totalMb } = await measure(bots, size);
      const row = { bench: "report", metric: `report of ${sites} sites and ${lines} trace lines`, n: 1 };
      emit({
        ...row,
        value: round(msPerThousand),
        unit: "ms per 1,000 lines",
        baseline: round(baseline),
        ratio: ratio(msPerThousand, baseline),
      });
      const notes = `${round(totalMb, 0)} MB with the server`;
      emit({
        ...row,
        metric: `peak memory of a ${row.metric}`,
        value: round(workerMb, 0),
        unit: "MB",
        notes,
      });
      baseline = msPerThousand;
    }
    await measureFourAtOnce(bots);
  });
}

type Bots = { readonly server: LabServer; readonly lab: CreatedLab; readonly dataDir: string };

/** Runs a cluster of bots on the build under `root`, with the young generation that the manual recommends. */
async function withBots<Result>(root: string, use: (bots: Bots) => Promise<Result>): Promise<Result> {
  const dataDir = mkdtempSync(join(tmpdir(), "faultline-report-"));
  const env = {
    HOST: "127.0.0.1",
    LOG_LEVEL: "warn",
    DATA_DIR: dataDir,
    NODE_OPTIONS: "--max-semi-space-size=64",
  };
  const server = await startLabServer(env, join(root, "dist/main.js"));
  try {
    const lab = await createLab(server, cluster);
    await addBots(server, lab, sites);
    return await use({ server, lab, dataDir });
  } finally {
    await server.close();
    rmSync(dataDir, { recursive: true });
  }
}

/** Waits for the cluster to form, since earlier traffic would fill the trace with failures. */
async function addBots(server: LabServer, lab: CreatedLab, count: number): Promise<void> {
  await command(server, lab, { do: "addBots", count });
  for (;;) {
    const alive = (await podOf(server, lab)).sites.filter(({ status }) => status === "alive");
    if (alive.length === count && alive.some(({ role }) => role === "primary")) return;
    await pause(100);
  }
}

function request(
  server: LabServer,
  { code, key }: CreatedLab,
  route: string,
  method = "GET",
): Promise<Response> {
  return fetch(`${server.origin}/api/labs/${code}${route}`, {
    method,
    headers: { authorization: `Bearer ${key}` },
  });
}

async function traceOf({ server, lab }: Bots): Promise<readonly string[]> {
  return (await (await request(server, lab, "/trace")).text()).split("\n").slice(1, -1);
}

async function measure(bots: Bots, size: number) {
  const { server, lab } = bots;
  let lines = (await traceOf(bots)).length;
  while (lines < size) {
    await command(server, lab, { do: "traffic", ratePerSec: 150 });
    // The trace gains less than a line a millisecond.
    await pause(Math.max(1_000, size - lines));
    await command(server, lab, { do: "traffic", ratePerSec: 0 });
    lines = (await traceOf(bots)).length;
  }
  const startMs = performance.now();
  const peaks = await peaksDuring(server, readLab(server, lab, "/report"));
  return { lines, msPerThousand: (1000 * (performance.now() - startMs)) / lines, ...peaks };
}

/**
 * Recording four long traces would take half an hour, so one is copied to four labs while the server is stopped.
 * It then runs a class of five bots under the cap.
 */
async function measureFourAtOnce(bots: Bots): Promise<void> {
  const { server, dataDir } = bots;
  const trace = await traceOf(bots);
  await request(server, bots.lab, "", "DELETE");
  const labs = await Promise.all(Array.from({ length: 4 }, () => createLab(server, cluster)));
  const pods = await Promise.all(
    labs.map(async (lab) => [lab.code as LabCode, (await podOf(server, lab)).id] as const),
  );
  await server.kill("SIGTERM");
  await copyTrace(trace, dataDir, pods);
  await server.start();
  execFileSync("prlimit", [`--pid=${server.pid()}`, `--data=${capMb * 2 ** 20}`]);
  const running = await createLab(server, cluster);
  await addBots(server, running, 5);
  await command(server, running, { do: "traffic", ratePerSec: 10 });
  const before = await podOf(server, running);
  const outcomes = Promise.all(labs.map(async (lab) => outcomeOf(await request(server, lab, "/report"))));
  const { totalMb } = await peaksDuring(server, outcomes);
  emit({
    bench: "report",
    metric: `failovers of a class during four reports of ${trace.length} lines, within ${capMb} MB`,
    value: (await podOf(server, running)).epoch - before.epoch,
    unit: "failovers",
    n: labs.length,
    notes: `${(await outcomes).join(", ")}; the server and its workers peaked at ${round(totalMb, 0)} MB`,
  });
}

async function podOf(server: LabServer, lab: CreatedLab) {
  type Pod = { id: PodId; epoch: number; sites: { role: string; status: string }[] };
  return (await readLab<{ pods: [Pod] }>(server, lab)).pods[0];
}

async function copyTrace(
  trace: readonly string[],
  dataDir: string,
  pods: readonly (readonly [LabCode, PodId])[],
) {
  const store = await createSqliteStore(dataDir);
  const batchLines = 500;
  for (let from = 0; from < trace.length; from += batchLines) {
    const batch = trace.slice(from, from + batchLines);
    const chunk = { site: "edge", lastE: from, events: batch.length, lines: `${batch.join("\n")}\n` };
    for (const [lab, pod] of pods) await store.appendTrace(lab, pod, [chunk]);
  }
  await store.close();
}

async function outcomeOf(answer: Response): Promise<string> {
  await answer.arrayBuffer();
  if (answer.ok) return "answered";
  return answer.headers.has("retry-after") ? "refused" : "failed";
}

/** Peak resident memory. `ulimit` applies to each process by itself, so only the total shows that they fit together. */
async function peaksDuring(server: LabServer, work: Promise<unknown>) {
  const pid = String(server.pid());
  const peaks = { workerMb: 0, totalMb: 0 };
  const sampling = setInterval(() => {
    // Until a child has loaded its own program, it shows the server's memory.
    const workers = (procFile(`${pid}/task/${pid}/children`).match(/\d+/g) ?? []).filter((child) =>
      procFile(`${child}/cmdline`).includes("report-worker"),
    );
    const totalMb = [pid, ...workers].reduce((sum, each) => sum + memoryMb(each, "VmRSS"), 0);
    peaks.totalMb = Math.max(peaks.totalMb, totalMb);
    peaks.workerMb = Math.max(peaks.workerMb, ...workers.map((worker) => memoryMb(worker, "VmHWM")));
  }, 10);
  await work.finally(() => clearInterval(sampling));
  return peaks;
}

function memoryMb(pid: string, field: "VmRSS" | "VmHWM"): number {
  return Number(new RegExp(`${field}:\\s+(\\d+)`).exec(procFile(`${pid}/status`))?.[1] ?? 0) / 1024;
}

/** Empty once the process has ended. */
function procFile(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, "utf8");
  } catch {
    return "";
  }
}
