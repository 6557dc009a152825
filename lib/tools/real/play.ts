import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { courseOf, type Observed } from "../../scenario/measured/course";
import type { MeasuredFault, PlannedRun, PlannedSystem, Result } from "../../scenario/measured/measured";
import {
  cutBeforeCrashMs,
  faultMs,
  insider,
  sites as names,
  outsider,
  patienceMs,
  reader,
  readerAfterMs,
  writes,
  writesUntilMs,
} from "../../scenario/measured/schedule";
import { folderApart } from "./apart";
import { type layCables, sharedAddress } from "./network";
import type { Answer, RealSystem, Site } from "./system";

/** Start-up timeout, and the extra time allowed for members to discover each other. */
const [readyMs, acquaintedMs] = [120_000, 8000];
/**
 * Time between the starts of two machines, in ms. Redis seeds its random numbers with the second and its process id:
 * with equal seeds two Sentinels stand for election at the same moment, and each votes for itself.
 */
const apartMs = 1100;
/** Minimum wait before reading the final state, because roles can still change after the data converges. */
const settledMs = 5000;
/** Delay from the fault to the long-timeout write, short enough that the system has not yet reacted. */
const patientAfterMs = 500;

/** Starts a real system, runs the fault schedule against it in real time and summarises the outcome. */
export async function playReal(
  system: RealSystem,
  { timeout, sites: count }: PlannedSystem,
  run: PlannedRun,
  { world, places }: Awaited<ReturnType<typeof layCables>>,
): Promise<Result> {
  const folder = join(folderApart(), "run");
  mkdirSync(folder);
  const sites = places
    .slice(0, count)
    .map((place, index): Site => ({ index, place, disk: join(folder, `${index}`) }));
  const machines = sites.map((site) => createMachine(site, () => system.prepare(sites, site, run)));
  const besides = { index: sites.length, place: world, disk: join(folder, "beside") };
  const beside = createMachine(besides, () => system.beside?.(besides.disk) ?? []);
  const operator = new AbortController();
  try {
    for (const machine of [beside, ...machines]) {
      machine.start();
      await sleep(apartMs);
    }
    void operate(system, sites, operator.signal);
    await untilReady(system, sites);
    const ordered = await leaderFirst(system, machines);
    const ops = await play(system, run, timeout.ms, ordered);
    const seen = await atRest(
      system,
      ordered.map(({ site }) => site),
    );
    const course = courseOf(observed(seen, ops), run, timeout.ms);
    const wait = course.wait === null ? null : Math.round(course.wait * 10) / 10;
    return { ...course, wait, error: mostSaid(ops) };
  } finally {
    operator.abort();
    for (const machine of [beside, ...machines]) machine.kill();
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

async function operate(system: RealSystem, sites: readonly Site[], signal: AbortSignal): Promise<void> {
  const tend = system.createOperator?.();
  while (tend !== undefined && !signal.aborted) {
    // A step that fails is tried again in the next round.
    await tend(sites).catch(() => {});
    await sleep(250);
  }
}

/** The system is ready once a new write is on every site. */
async function untilReady(system: RealSystem, sites: readonly Site[]): Promise<void> {
  const untilMs = performance.now() + readyMs;
  for (let i = 0; performance.now() < untilMs; i++) {
    const key = `ready ${i}`;
    const site = await system.find({ sites, failed: new Set() }).catch(() => undefined);
    if (site !== undefined) await system.put(site.place.address, key, patienceMs);
    await sleep(1000);
    const seen = await lookAt(system, sites);
    if (seen.every((one) => one?.keys.includes(key))) return sleep(acquaintedMs);
  }
  const logs = sites.map(({ disk }) => readFileSync(join(disk, "log"), "utf8").slice(-2000));
  throw new Error(`the system was not ready within ${readyMs / 1000} s; last log lines:\n${logs.join("\n")}`);
}

/** Rotates the leader to the front, since faults target the first machine and any member may have been elected. */
async function leaderFirst(system: RealSystem, machines: readonly Machine[]): Promise<readonly Machine[]> {
  const looks = await Promise.all(machines.map(({ site }) => system.look(site.place.inside)));
  const at = Math.max(
    0,
    looks.findIndex(({ isPrimary }) => isPrimary),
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
  const faults = strike(machines, run.fault, until, untilMs);
  void until(faultMs + patientAfterMs).then(clients.sendPatient);
  for (let atMs = writes.fromMs; atMs < writesUntilMs(run, timeoutMs); atMs += writes.everyMs) {
    await until(atMs);
    clients.send(atMs);
  }
  await faults;
  return clients.answers();
}

/** Injects the same faults at the same times as `scheduleOf` does in the simulator. */
async function strike(
  [first, ...others]: readonly Machine[],
  fault: MeasuredFault,
  until: (atMs: number) => Promise<void>,
  untilMs: number,
): Promise<void> {
  const struck = fault === "alone" ? others : first === undefined ? [] : [first];
  await until(faultMs);
  for (const { site, kill, freeze, wipe } of struck) {
    if (fault === "isolate" || fault === "cut, then crash") site.place.setPlugged(false);
    else if (fault === "freeze") freeze();
    else kill();
    if (fault === "wipe") wipe();
  }
  if (fault === "cut, then crash") {
    await until(faultMs + cutBeforeCrashMs);
    first?.kill();
  }
  await until(untilMs);
  for (const { site, start, thaw } of struck) {
    site.place.setPlugged(true);
    if (fault === "freeze") thaw();
    else if (fault !== "isolate") start();
  }
}

type Look = Awaited<ReturnType<RealSystem["look"]>>;

/** Null for a site that does not answer. */
async function lookAt(system: RealSystem, sites: readonly Site[]): Promise<readonly (Look | null)[]> {
  return Promise.all(sites.map(({ place }) => system.look(place.inside).catch(() => null)));
}

/** Polls until all sites have the same keys or `restMs` elapses, and returns their state. */
async function atRest(system: RealSystem, sites: readonly Site[]): Promise<readonly (Look | null)[]> {
  const untilMs = performance.now() + system.restMs;
  await sleep(settledMs);
  for (;;) {
    const seen = await lookAt(system, sites);
    const kept = new Set(seen.map((look) => look?.keys.toSorted().join()));
    if ((kept.size === 1 && !kept.has(undefined)) || performance.now() > untilMs) return seen;
    await sleep(1000);
  }
}

function observed(seen: readonly (Look | null)[], ops: readonly Op[]): Observed {
  const final = seen.map((look, index) => {
    const role = look?.isPrimary === true ? "primary" : "replica";
    const keys = Object.fromEntries((look?.keys ?? []).map((key) => [key, true]));
    return [names[index] ?? "", { role, keys }] as const;
  });
  // The primary's data is what survives. If two sites claim the role, the first is the deposed one.
  const survivors = seen.filter((look) => look?.isPrimary).slice(-1);
  const held = new Set((survivors.length > 0 ? survivors : seen).flatMap((look) => look?.keys ?? []));
  const lostWrites = ops.filter(({ f, status, key }) => f === "put" && status === "ok" && !held.has(key));
  return { ops, final: Object.fromEntries(final), metrics: { lostWrites: lostWrites.length } };
}

function mostSaid(ops: readonly Op[]): string | null {
  const counts = new Map<string, number>();
  for (const { words } of ops) if (words !== null) counts.set(words, (counts.get(words) ?? 0) + 1);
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
  let lines: readonly string[] = [];
  let power: ChildProcess | null = null;
  /** Signals every process in the namespace except its init shell. */
  const signal = (name: "STOP" | "CONT") => {
    if (power === null) return;
    const inside = `--pid=/proc/${power.pid}/ns/pid_for_children`;
    spawn("nsenter", [inside, "sh", "-c", `kill -${name} -1`], { stdio: "ignore" });
  };
  return {
    site,
    start() {
      if (!existsSync(site.disk)) {
        mkdirSync(site.disk);
        lines = prepare();
      }
      // Private tmpfs mounts, so that runtime files and shared memory vanish in a crash.
      const scratch = ["/run", "/dev/shm"].map((folder) => `mount -t tmpfs none ${folder}`);
      const before = [...scratch, `exec >>${site.disk}/log 2>&1`];
      const script = [...before, ...lines.map((line) => `${line} &`), "wait"].join("\n");
      const apart = ["unshare", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"];
      power = site.place.run([...apart, "sh", "-c", script]);
    },
    kill() {
      power?.kill("SIGKILL");
      power = null;
      site.place.run(["ip", "address", "flush", "dev", "world", "to", `${sharedAddress}/32`]);
    },
    freeze: () => signal("STOP"),
    thaw: () => signal("CONT"),
    wipe: () => rmSync(site.disk, { recursive: true, maxRetries: 10 }),
  };
}

const patient = "patient";
const patientMs = 15_000;

type Op = Observed["ops"][number] & { readonly f: "put" | "get"; readonly words: string | null };

/** The clients of a run and their results. The first site is the initial primary. */
type Clients = {
  /** Starts the operations scheduled for this time without awaiting them. */
  readonly send: (atMs: number) => void;
  /** Sends one write to the first site with a long timeout, to capture the system's own error message. */
  readonly sendPatient: () => void;
  readonly answers: () => Promise<readonly Op[]>;
};

/** Routing for the external client, which stays with a site until a request to it fails. */
function createRoute(system: RealSystem, sites: readonly Site[]) {
  const failed = new Set<Site>();
  let taken: Site | null = null;
  let finding: Promise<void> | null = null;
  async function find(): Promise<void> {
    taken = (await system.find({ sites, failed }).catch(() => undefined)) ?? null;
    finding = null;
  }
  return {
    /** Null if no site is found before the timeout. */
    async take(): Promise<Site | null> {
      finding ??= taken === null ? find() : null;
      if (finding !== null) await Promise.race([finding, sleep(patienceMs)]);
      return taken;
    },
    letDown(by: Site): void {
      if (taken === by) taken = null;
      if (failed.size + 1 >= sites.length) failed.clear();
      failed.add(by);
    },
  };
}

function createClients(system: RealSystem, sites: readonly Site[], nowMs: () => number): Clients {
  const ops: Promise<Op>[] = [];
  const route = createRoute(system, sites);

  async function put(session: string, key: string, waitMs = patienceMs): Promise<Op> {
    const callMs = nowMs();
    const isInside = session !== outsider;
    const site = (isInside ? sites[0] : await route.take()) ?? null;
    const answer: Answer =
      site === null
        ? { status: "fail", words: null }
        : await system.put(isInside ? site.place.inside : site.place.address, key, waitMs);
    if (!isInside && site !== null && answer.status !== "ok") route.letDown(site);
    const servedBy = site === null ? null : (names[sites.indexOf(site)] ?? null);
    return { f: "put", key, value: null, session, callMs, retMs: nowMs(), servedBy, ...answer };
  }

  async function read(key: string): Promise<Op> {
    await sleep(readerAfterMs);
    const callMs = nowMs();
    const [, second] = sites;
    const has =
      second === undefined ? null : await system.has(second.place.inside, key, patienceMs).catch(() => null);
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
      words: null,
    };
  }

  return {
    send(atMs) {
      const key = `${insider} ${atMs}`;
      ops.push(put(insider, key), put(outsider, `${outsider} ${atMs}`), read(key));
    },
    sendPatient: () => void ops.push(put(patient, patient, patientMs)),
    answers: () => Promise.all(ops),
  };
}
