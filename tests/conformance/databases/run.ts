import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { MeasuredFault } from "../../../lib/cluster/presets/reference-faults";
import type { PlannedRun, PlannedSystem, Result } from "../../../lib/simulator/scenario/measured/measured";
import { conformanceOutcomeOf, type ObservedRun } from "../outcome";
import {
  clientTimeoutMs,
  cutBeforeCrashMs,
  externalSession,
  faultMs,
  localSession,
  sites as names,
  reader,
  readerAfterMs,
  writes,
  writesUntilMs,
} from "../schedule";
import { scratchFolder } from "./namespaces";
import { type createTestNetwork, virtualIp } from "./network";
import type { RealSystem, Site, WriteResult } from "./system";

/** Start-up timeout, and the extra time allowed for members to discover each other. */
const [startupTimeoutMs, discoveryMs] = [120_000, 8000];
/**
 * Time between the starts of two machines, in ms. Redis seeds its random numbers with the second and its process id:
 * with equal seeds two Sentinels stand for election at the same moment, and each votes for itself.
 */
const startStaggerMs = 1100;
/** Minimum wait before reading the final state, because roles can still change after the data converges. */
const settledMs = 5000;
/** Delay from the fault to the long-timeout write, short enough that the system has not yet reacted. */
const errorProbeDelayMs = 500;

/** Starts a real system, runs the fault schedule against it in real time and summarises the outcome. */
export async function runRealSystem(
  system: RealSystem,
  { timeout, sites: count }: PlannedSystem,
  run: PlannedRun,
  { world, networks }: Awaited<ReturnType<typeof createTestNetwork>>,
): Promise<Result> {
  const folder = join(scratchFolder(), "run");
  mkdirSync(folder);
  const sites = networks
    .slice(0, count)
    .map((network, index): Site => ({ index, network, disk: join(folder, `${index}`) }));
  const machines = sites.map((site) => createMachine(site, () => system.prepare(sites, site, run)));
  const externalSite = { index: sites.length, network: world, disk: join(folder, "beside") };
  const externalMachine = createMachine(
    externalSite,
    () => system.externalServices?.(externalSite.disk) ?? [],
  );
  const operator = new AbortController();
  try {
    for (const machine of [externalMachine, ...machines]) {
      machine.start();
      await sleep(startStaggerMs);
    }
    void operate(system, sites, operator.signal);
    await untilReady(system, sites);
    const ordered = await leaderFirst(system, machines);
    const ops = await play(system, run, timeout.ms, ordered);
    const seen = await awaitConvergence(
      system,
      ordered.map(({ site }) => site),
    );
    const outcome = conformanceOutcomeOf(toObservedRun(seen, ops), run, timeout.ms);
    const wait = outcome.wait === null ? null : Math.round(outcome.wait * 10) / 10;
    return { ...outcome, wait, error: mostCommonError(ops) };
  } finally {
    operator.abort();
    for (const machine of [externalMachine, ...machines]) machine.kill();
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

async function operate(system: RealSystem, sites: readonly Site[], signal: AbortSignal): Promise<void> {
  const reconcile = system.createOperator?.();
  while (reconcile !== undefined && !signal.aborted) {
    // A step that fails is tried again in the next round.
    await reconcile(sites).catch(() => {});
    await sleep(250);
  }
}

/** The system is ready once a new write is on every site. */
async function untilReady(system: RealSystem, sites: readonly Site[]): Promise<void> {
  const untilMs = performance.now() + startupTimeoutMs;
  for (let i = 0; performance.now() < untilMs; i++) {
    const key = `ready ${i}`;
    const site = await system.find({ sites, failed: new Set() }).catch(() => undefined);
    if (site !== undefined) await system.put(site.network.address, key, clientTimeoutMs);
    await sleep(1000);
    const seen = await inspectSites(system, sites);
    if (seen.every((one) => one?.keys.includes(key))) return sleep(discoveryMs);
  }
  const logs = sites.map(({ disk }) => readFileSync(join(disk, "log"), "utf8").slice(-2000));
  throw new Error(
    `the system was not ready within ${startupTimeoutMs / 1000} s; last log lines:\n${logs.join("\n")}`,
  );
}

/** Rotates the leader to the front, since faults target the first machine and any member may have been elected. */
async function leaderFirst(system: RealSystem, machines: readonly Machine[]): Promise<readonly Machine[]> {
  const states = await Promise.all(machines.map(({ site }) => system.inspect(site.network.inside)));
  const at = Math.max(
    0,
    states.findIndex(({ isPrimary }) => isPrimary),
  );
  return [...machines.slice(at), ...machines.slice(0, at)];
}

async function play(
  system: RealSystem,
  run: PlannedRun,
  timeoutMs: number,
  machines: readonly Machine[],
): Promise<readonly Op[]> {
  const startMs = performance.now();
  const nowMs = () => performance.now() - startMs;
  const until = (atMs: number) => sleep(Math.max(0, atMs - nowMs()));
  const clients = createClients(
    system,
    machines.map(({ site }) => site),
    nowMs,
  );
  const untilMs = faultMs + run.timeouts * timeoutMs;
  const faults = injectFault(machines, run.fault, until, untilMs);
  void until(faultMs + errorProbeDelayMs).then(clients.sendErrorProbe);
  for (let atMs = writes.fromMs; atMs < writesUntilMs(run, timeoutMs); atMs += writes.everyMs) {
    await until(atMs);
    clients.send(atMs);
  }
  await faults;
  return clients.answers();
}

/** Injects the same faults at the same times as `scheduleOf` does in the simulator. */
async function injectFault(
  [first, ...others]: readonly Machine[],
  fault: MeasuredFault,
  until: (atMs: number) => Promise<void>,
  untilMs: number,
): Promise<void> {
  const targets = fault === "alone" ? others : first === undefined ? [] : [first];
  await until(faultMs);
  for (const { site, kill, freeze, wipe } of targets) {
    if (fault === "isolate" || fault === "cut, then crash") site.network.setPlugged(false);
    else if (fault === "freeze") freeze();
    else kill();
    if (fault === "wipe") wipe();
  }
  if (fault === "cut, then crash") {
    await until(faultMs + cutBeforeCrashMs);
    first?.kill();
  }
  await until(untilMs);
  for (const { site, start, thaw } of targets) {
    site.network.setPlugged(true);
    if (fault === "freeze") thaw();
    else if (fault !== "isolate") start();
  }
}

type SiteState = Awaited<ReturnType<RealSystem["inspect"]>>;

/** Null for a site that does not answer. */
async function inspectSites(
  system: RealSystem,
  sites: readonly Site[],
): Promise<readonly (SiteState | null)[]> {
  return Promise.all(sites.map(({ network }) => system.inspect(network.inside).catch(() => null)));
}

/** Polls until all sites have the same keys or `convergenceTimeoutMs` elapses, and returns their state. */
async function awaitConvergence(
  system: RealSystem,
  sites: readonly Site[],
): Promise<readonly (SiteState | null)[]> {
  const untilMs = performance.now() + system.convergenceTimeoutMs;
  await sleep(settledMs);
  for (;;) {
    const seen = await inspectSites(system, sites);
    const kept = new Set(seen.map((state) => state?.keys.toSorted().join()));
    if ((kept.size === 1 && !kept.has(undefined)) || performance.now() > untilMs) return seen;
    await sleep(1000);
  }
}

function toObservedRun(seen: readonly (SiteState | null)[], ops: readonly Op[]): ObservedRun {
  const final = seen.map((state, index) => {
    const role = state?.isPrimary === true ? "primary" : "replica";
    const keys = Object.fromEntries((state?.keys ?? []).map((key) => [key, true]));
    return [names[index] ?? "", { role, keys }] as const;
  });
  // The primary's data is what survives. If two sites claim the role, the first is the deposed one.
  const survivors = seen.filter((state) => state?.isPrimary).slice(-1);
  const held = new Set((survivors.length > 0 ? survivors : seen).flatMap((state) => state?.keys ?? []));
  const lostWrites = ops.filter(({ f, status, key }) => f === "put" && status === "ok" && !held.has(key));
  return { ops, final: Object.fromEntries(final), metrics: { lostWrites: lostWrites.length } };
}

function mostCommonError(ops: readonly Op[]): string | null {
  const counts = new Map<string, number>();
  for (const { errorMessage } of ops)
    if (errorMessage !== null) counts.set(errorMessage, (counts.get(errorMessage) ?? 0) + 1);
  const [most] = [...counts].sort(([, a], [, b]) => b - a);
  return most?.[0] ?? null;
}

/** A simulated machine: a PID namespace, so that a fault affects all its processes and their children. */
type Machine = {
  readonly site: Site;
  readonly start: () => void;
  readonly kill: () => void;
  readonly freeze: () => void;
  readonly thaw: () => void;
  readonly wipe: () => void;
};

/** `prepare` runs when the disk is empty and returns the commands for this and every later start. */
function createMachine(site: Site, prepare: () => readonly string[]): Machine {
  let commands: readonly string[] = [];
  let initProcess: ChildProcess | null = null;
  /** Signals every process in the namespace except its init shell. */
  const signal = (name: "STOP" | "CONT") => {
    if (initProcess === null) return;
    const inside = `--pid=/proc/${initProcess.pid}/ns/pid_for_children`;
    spawn("nsenter", [inside, "sh", "-c", `kill -${name} -1`], { stdio: "ignore" });
  };
  return {
    site,
    start() {
      if (!existsSync(site.disk)) {
        mkdirSync(site.disk);
        commands = prepare();
      }
      // Private tmpfs mounts, so that runtime files and shared memory vanish in a crash.
      const scratch = ["/run", "/dev/shm"].map((folder) => `mount -t tmpfs none ${folder}`);
      const before = [...scratch, `exec >>${site.disk}/log 2>&1`];
      const script = [...before, ...commands.map((line) => `${line} &`), "wait"].join("\n");
      const unshare = ["unshare", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"];
      initProcess = site.network.run([...unshare, "sh", "-c", script]);
    },
    kill() {
      initProcess?.kill("SIGKILL");
      initProcess = null;
      site.network.run(["ip", "address", "flush", "dev", "world", "to", `${virtualIp}/32`]);
    },
    freeze: () => signal("STOP"),
    thaw: () => signal("CONT"),
    wipe: () => rmSync(site.disk, { recursive: true, maxRetries: 10 }),
  };
}

const errorProbeSession = "patient";
const errorProbeTimeoutMs = 15_000;

type Op = ObservedRun["ops"][number] & { readonly f: "put" | "get"; readonly errorMessage: string | null };

/** The clients of a run and their results. The first site is the initial primary. */
type Clients = {
  /** Starts the operations scheduled for this time without awaiting them. */
  readonly send: (atMs: number) => void;
  /** Sends one write to the first site with a long timeout, to capture the system's own error message. */
  readonly sendErrorProbe: () => void;
  readonly answers: () => Promise<readonly Op[]>;
};

/** Routing for the external client, which stays with a site until a request to it fails. */
function createRoute(system: RealSystem, sites: readonly Site[]) {
  const failed = new Set<Site>();
  let current: Site | null = null;
  let finding: Promise<void> | null = null;
  async function find(): Promise<void> {
    current = (await system.find({ sites, failed }).catch(() => undefined)) ?? null;
    finding = null;
  }
  return {
    /** Null if no site is found before the timeout. */
    async take(): Promise<Site | null> {
      finding ??= current === null ? find() : null;
      if (finding !== null) await Promise.race([finding, sleep(clientTimeoutMs)]);
      return current;
    },
    markFailed(by: Site): void {
      if (current === by) current = null;
      if (failed.size + 1 >= sites.length) failed.clear();
      failed.add(by);
    },
  };
}

function createClients(system: RealSystem, sites: readonly Site[], nowMs: () => number): Clients {
  const ops: Promise<Op>[] = [];
  const route = createRoute(system, sites);

  async function put(session: string, key: string, waitMs = clientTimeoutMs): Promise<Op> {
    const callMs = nowMs();
    const isInside = session !== externalSession;
    const site = (isInside ? sites[0] : await route.take()) ?? null;
    const answer: WriteResult =
      site === null
        ? { status: "fail", errorMessage: null }
        : await system.put(isInside ? site.network.inside : site.network.address, key, waitMs);
    if (!isInside && site !== null && answer.status !== "ok") route.markFailed(site);
    const servedBy = site === null ? null : (names[sites.indexOf(site)] ?? null);
    return { f: "put", key, value: null, session, callMs, retMs: nowMs(), servedBy, ...answer };
  }

  async function read(key: string): Promise<Op> {
    await sleep(readerAfterMs);
    const callMs = nowMs();
    const [, second] = sites;
    const has =
      second === undefined
        ? null
        : await system.has(second.network.inside, key, clientTimeoutMs).catch(() => null);
    const status = has === null ? "unknown" : "ok";
    const value = has === true ? 1 : null;
    return {
      f: "get",
      key,
      value,
      session: reader,
      callMs,
      retMs: nowMs(),
      servedBy: null,
      status,
      errorMessage: null,
    };
  }

  return {
    send(atMs) {
      const key = `${localSession} ${atMs}`;
      ops.push(put(localSession, key), put(externalSession, `${externalSession} ${atMs}`), read(key));
    },
    sendErrorProbe: () => void ops.push(put(errorProbeSession, errorProbeSession, errorProbeTimeoutMs)),
    answers: () => Promise.all(ops),
  };
}
