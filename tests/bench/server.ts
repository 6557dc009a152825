import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { must } from "../../lib/kernel/assert";
import type { TraceEvent } from "../../lib/protocol/trace";
import { startLabServer } from "../e2e/lab-server";
import { authOf } from "../server/fake-seat";
import {
  type Created,
  claimSeat,
  command,
  connect,
  createLab,
  openConsole,
  type ServerAddress,
} from "../server/harness";
import { emit, peer, quantile, ratio, round } from "./results";
import { type Load, runLoadTest } from "./server/load";
import type { Ticket } from "./server/tab";

const bareScript = fileURLToPath(new URL("./server/bare-server.ts", import.meta.url));
/** Loads about half a core: capacity cannot be extrapolated from a nearly idle server. */
const capacity = { labs: 15, seatsPerLab: 40, measureMs: 10_000 };
const school = { labs: 25, seatsPerLab: 40, measureMs: 20_000 };
const cutClass = { labs: 1, seatsPerLab: 40, preset: "yjs", measureMs: 10_000 };
/** Background operations per second in each lab. */
const trafficPerSec = 4;
/** Matches `npm start`. The baseline gets the same young generation size. */
const nodeOptions = "--max-semi-space-size=64";

type School = {
  readonly labs: readonly Created[];
  readonly tickets: readonly Ticket[];
  readonly joinMs: number;
};

/** Compares the lab server with a bare Socket.IO server under the same messages. */
export async function benchServer(): Promise<void> {
  const ours = await withServer(async (server) => {
    const { tickets } = await populateLabs([server], capacity);
    return { tickets, load: await runLoadTest([server.origin], tickets, capacity.measureMs) };
  });
  const plain = await loadBare(ours.tickets, ours.load);
  reportCapacity(ours.load, plain);
}

/**
 * CPU use, heartbeat latency and false failure detections for 1,000 seats at a lesson's pace. CPU use depends on the
 * machine, so bare Socket.IO then serves the same load.
 */
export async function benchSchool(): Promise<void> {
  const { tickets, ours, verdicts } = await withServer(async (server) => {
    const { labs, tickets, joinMs } = await populateLabs([server], school);
    let verdicts: readonly string[] = [];
    const measured = await runLoadTest([server.origin], tickets, school.measureMs, async () => {
      verdicts = (await Promise.all(labs.map((lab) => verdictsOn(server, lab)))).flat();
    });
    return { tickets, ours: { ...measured, joinMs: joinMs + measured.joinMs }, verdicts };
  });
  reportSchool(ours, await loadBare(tickets, ours), verdicts);
}

/** A lesson's peak load: 40 active-active cities, partitioned in half, with the console open. */
export async function benchCutClass(): Promise<void> {
  await withServer(async (server) => {
    const { labs, tickets } = await populateLabs([server], cutClass);
    const lab = must(labs[0], "one lab");
    const sites = tickets.map(({ site }) => site);
    const consoleClient = await openConsole(server, lab);
    const share = async () => coreShare(await runLoadTest([server.origin], tickets, cutClass.measureMs));
    const whole = await share();
    await command(server, lab, { do: "partition", groups: [sites.slice(0, 20), sites.slice(20)] });
    const cut = await share();
    consoleClient.socket.close();
    emit({
      bench: "cut",
      metric: "core",
      value: round(cut),
      unit: "% of a core",
      n: sites.length,
      baseline: round(whole),
      ratio: ratio(cut, whole),
      notes: "baseline: the same class without a partition",
    });
  });
}

/** Runs `work` against the production server. */
async function withServer<T>(work: (server: ServerAddress) => Promise<T>): Promise<T> {
  const server = await startLabServer({
    HOST: "127.0.0.1",
    LABS_PER_HOUR: "1000",
    NODE_OPTIONS: nodeOptions,
  });
  try {
    return await work(server);
  } finally {
    await server.close();
  }
}

/** Creates labs round-robin across the servers and claims all their seats. */
export async function populateLabs(
  servers: readonly ServerAddress[],
  {
    labs: count,
    seatsPerLab,
    preset,
  }: { readonly labs: number; readonly seatsPerLab: number; readonly preset?: string },
): Promise<School> {
  const startedAt = performance.now();
  const at = (n: number) => servers[n % servers.length] as ServerAddress;
  const labs = await Promise.all(
    Array.from({ length: count }, (_, n) => createLab(at(n), { sites: seatsPerLab, preset })),
  );
  const claims = await Promise.all(
    labs.map(({ code }, n) => Promise.all(Array.from({ length: seatsPerLab }, () => claimSeat(at(n), code)))),
  );
  const joinMs = performance.now() - startedAt;
  for (const [n, lab] of labs.entries())
    await command(at(n), lab, { do: "traffic", ratePerSec: trafficPerSec });
  const tickets = claims.flatMap((claimed) => {
    const pod = claimed.map(({ site }) => site);
    return claimed.map((claim) => ({ auth: authOf(claim), site: claim.site, pod }));
  });
  return { labs, tickets, joinMs };
}

async function loadBare(tickets: readonly Ticket[], like: Load): Promise<Load> {
  const updates = [
    like.updates / like.seconds / tickets.length,
    Math.round(like.updateBytes / Math.max(1, like.updates)),
  ];
  const bare = spawn(process.execPath, [nodeOptions, "--import", "tsx", bareScript, ...updates.map(String)], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [port] = await once(bare.stdout, "data");
  const plain = await runLoadTest([`http://127.0.0.1:${Number(port)}`], tickets, capacity.measureMs);
  bare.kill();
  return plain;
}

function reportCapacity(ours: Load, plain: Load): void {
  const line = { bench: "server", n: capacity.labs * capacity.seatsPerLab };
  const [value, baseline] = [ours, plain].map(({ messages, cpuSeconds }) => messages / cpuSeconds) as [
    number,
    number,
  ];
  emit({
    ...line,
    metric: "capacity",
    value: round(value),
    unit: "messages/s",
    baseline: round(baseline),
    ratio: ratio(value, baseline),
    peer: peer("socket.io"),
    notes: "messages per CPU second; baseline: bare Socket.IO under the same load",
  });
  const [p95, bareP95] = [quantile(ours.repliesMs, 0.95), quantile(plain.repliesMs, 0.95)];
  emit({
    ...line,
    metric: "heartbeatP95",
    value: round(p95),
    unit: "ms",
    baseline: round(bareP95),
    ratio: ratio(p95, bareP95),
  });
  const [longest, bareLongest] = [ours.longestMs, plain.longestMs];
  emit({
    ...line,
    metric: "silence",
    value: round(longest),
    unit: "ms",
    baseline: round(bareLongest),
    ratio: ratio(longest, bareLongest),
    notes: "the server's longest event loop stall; any further heartbeat delay is due to machine load",
  });
}

function coreShare({ cpuSeconds, seconds }: Load): number {
  return (100 * cpuSeconds) / seconds;
}

function reportSchool(ours: Load, plain: Load, verdicts: readonly string[]): void {
  const { joinMs, repliesMs, longestMs, ownDelayMs } = ours;
  const line = { bench: "school", n: school.labs * school.seatsPerLab };
  emit({ ...line, metric: "joins", value: round(joinMs / 1000), unit: "s" });
  const [share, bareShare] = [coreShare(ours), coreShare(plain)];
  emit({
    ...line,
    metric: "core",
    value: round(share),
    unit: "% of a core",
    baseline: round(bareShare),
    ratio: ratio(share, bareShare),
    peer: peer("socket.io"),
    notes: "baseline: bare Socket.IO under the same load",
  });
  emit({
    ...line,
    metric: "heartbeatP95",
    value: round(quantile(repliesMs, 0.95)),
    unit: "ms",
    baseline: round(quantile(plain.repliesMs, 0.95)),
    notes: `includes the measuring process's own event loop delay: ${round(ownDelayMs, 1)} ms at p95`,
  });
  emit({ ...line, metric: "silence", value: round(longestMs), unit: "ms" });
  emit({
    ...line,
    metric: "falseVerdicts",
    value: verdicts.length,
    unit: "sites",
    notes: ["all tabs stayed connected", ...verdicts.slice(0, 3)].join("; "),
  });
}

/** The coordinator's dead, asleep and suspect verdicts, from the timeline sent to a newly connected console. */
async function verdictsOn(server: ServerAddress, { code, key }: Created): Promise<readonly string[]> {
  let onTimeline = (_: { readonly events: readonly TraceEvent[] }): void => {};
  const timeline = new Promise<{ readonly events: readonly TraceEvent[] }>((resolve) => {
    onTimeline = resolve;
  });
  const console = await connect(server, "control", { as: "console", code, key }, (socket) =>
    socket.once("timeline", onTimeline),
  );
  const { events } = await timeline;
  console.close();
  return events.flatMap((event) => {
    if (event.kind !== "detect" || event.site !== "coordinator" || event.state === "alive") return [];
    const { target, state, evidence, atMs } = event;
    return [`${target} ${state} at ${Math.round(atMs / 1000)} s: ${evidence}`];
  });
}
