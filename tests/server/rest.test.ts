import { afterEach, describe, expect, test, vi } from "vitest";
import { lossWordsOf } from "../../app/_shared/site/situation-text";
import { must } from "../../lib/kernel/assert";
import type { LabCode } from "../../lib/protocol/ids";
import { ifPlaying } from "../../lib/teaching/lesson/phases";
import { createBotClock } from "../../server/bots/bot-clock";
import { createServerClock, pausable, type ServerClock } from "../../server/clock";
import { checkEveryMs } from "../../server/lab/rest";
import { createTime } from "../soak/class/time";
import { command, createLab, openConsole, startServer, type TestServer, until } from "./harness";
import { createMemoryStore } from "./memory-store";

let server: TestServer;
const running = () => must(server.labs.all()[0], "the lab");
const pod = () => must(running().pods()[0], "the pod");

/** Bots need real time, so only the check for an unused lab is brought forward. */
const timers = new Set<{ readonly ms: number; readonly fire: () => void }>();
const real = createServerClock();
const clock: ServerClock = {
  ...real,
  after(ms, run) {
    const timer = { ms, fire: () => cancel() && run() };
    const clear = real.after(ms, timer.fire);
    function cancel(): boolean {
      clear();
      return timers.delete(timer);
    }
    timers.add(timer);
    return cancel;
  },
};
const isResting = () => timers.size === 0;

function leaveFor(minutes: number): void {
  for (let ms = 0; ms < minutes * 60_000; ms += checkEveryMs)
    [...timers].find((timer) => Math.abs(timer.ms - checkEveryMs) < 5_000)?.fire();
}

async function start(body: object = {}) {
  const store = createMemoryStore();
  timers.clear();
  server = await startServer({ clock, store });
  const lab = await createLab(server, body);
  return {
    lab,
    async run(verb: object) {
      const reply = await command(server, lab, verb);
      expect(reply.body).toMatchObject({ ok: true });
      return reply.body;
    },
    async restart() {
      await server.close();
      timers.clear();
      server = await startServer({ clock, store });
    },
  };
}

test("a paused clock keeps its timers' remaining time, while a bot's wall clock runs on", () => {
  const time = createTime();
  const paused = pausable({ ...time, wallMs: time.now });
  const bot = createBotClock(paused);
  const fired: number[] = [];
  const record = () => void fired.push(paused.now());
  paused.after(100, record);
  const cancel = paused.after(50, record);
  time.advance(40);
  paused.setPaused(true);
  paused.after(20, record);
  cancel();
  time.advance(5_000);
  expect(fired).toEqual([]);
  paused.setPaused(false);
  time.advance(60);
  expect(fired).toEqual([60, 100]);
  expect(bot.now()).toEqual({ mono: 100, wall: 5_100 });
});

describe("a lab", () => {
  afterEach(async () => {
    vi.restoreAllMocks();
    await server.close();
    expect(server.errors).toEqual([]);
  });

  test("rests without a page or a request, and wakes for either", async () => {
    const { lab, restart } = await start();
    leaveFor(5);
    expect(isResting()).toBe(true);
    await fetch(`${server.origin}/api/labs/${lab.code}`);
    leaveFor(4);
    expect(isResting()).toBe(false);
    await restart();
    expect(await (await fetch(`${server.origin}/metrics`)).text()).toContain("faultline_labs 1");
    expect(isResting()).toBe(true);
    const { socket } = await openConsole(server, lab);
    leaveFor(60);
    expect(isResting()).toBe(false);
    socket.close();
    await until("it rests again", () => {
      leaveFor(5);
      return isResting();
    });
    const headers = { Authorization: `Bearer ${lab.key}` };
    await fetch(`${server.origin}/api/labs/${lab.code}`, { method: "DELETE", headers });
    expect(server.labs.all()).toEqual([]);
  });

  test("counts a write that only bots held as lost after a restart, and the bots as running", async () => {
    const { lab, run, restart } = await start({ oneCluster: true });
    await run({ do: "addBots", count: 2 });
    await until("it takes writes", () => pod().isOperational());
    await run({ do: "op", session: "alice", site: "route", op: { f: "put", key: "votes", value: 1 } });
    const headers = { Authorization: `Bearer ${lab.key}` };
    const trace = async () =>
      (await fetch(`${server.origin}/api/labs/${lab.code}/trace`, { headers })).text();
    expect(lossWordsOf(pod().snapshot())).toEqual({ atLeast: "", fate: "lost" });
    await restart();
    await run({ do: "heal" });
    await until("the bots are back", () =>
      running()
        .snapshot()
        .cities.every(({ isHere }) => isHere),
    );
    await expect.poll(() => pod().snapshot().figures.lostWrites).toBe(1);
    expect(lossWordsOf(pod().snapshot())).toEqual({ atLeast: "at least ", fate: "lost" });
    const verbs = (await trace()).match(/(?<="verb":")(crash|restart)/g);
    expect(verbs?.toSorted()).toEqual(["crash", "crash", "restart", "restart"]);

    // The next failover is not to blame for that write.
    await until("it takes writes again", () => pod().isOperational());
    await until("the standby has its copy", () =>
      pod()
        .snapshot()
        .sites.some(({ role }) => role === "replica"),
    );
    await run({ do: "crash", site: pod().snapshot().view.primary });
    await expect
      .poll(() => running().allExperiments()?.[0], { timeout: 60_000 })
      .toMatchObject({ kind: "failover" });
    expect(running().allExperiments()?.[0]?.result.writes.lost).toBe(0);
  });

  test.each([
    { lesson: "hands-on" },
    { preset: "postgres-sync", sites: 3 },
    { preset: "etcd-raft", oneCluster: true },
    { preset: "redis-sentinel", oneCluster: true },
  ])("of bots takes writes again after a restart: %o", async (body) => {
    const { run, restart } = await start(body);
    const put = async () =>
      (await run({ do: "op", session: "alice", site: "route", op: { f: "put", key: "x", value: 1 } })).status;
    await run({ do: "addBots", count: 3 });
    await until("the bots are here", () =>
      running()
        .snapshot()
        .cities.every(({ isHere }) => isHere),
    );
    if ("lesson" in body) await run({ do: "act", id: "close-the-tab" });
    await expect.poll(put, { timeout: 60_000, interval: 500 }).toBe("ok");
    await restart();
    await expect.poll(put, { timeout: 60_000, interval: 500 }).toBe("ok");
    expect(pod().snapshot().figures.failovers).toBe(0);
    expect(pod().snapshot().view.reason).not.toContain("first primary");
  });

  test("rests after an unattended hour of the console's traffic", async () => {
    const { lab, run, restart } = await start();
    await run({ do: "addBots", count: 1 });
    await run({ do: "traffic", ratePerSec: 1, unattendedMinutes: 60 });
    leaveFor(59);
    expect(isResting()).toBe(false);
    leaveFor(2);
    expect(isResting()).toBe(true);
    await restart();
    await server.labs.open(lab.code as LabCode);
    expect(isResting()).toBe(true);
  });

  test("expires while it rests", async () => {
    const { restart } = await start({ ttlMinutes: 10 });
    vi.spyOn(Date, "now").mockReturnValue(running().state().expiresAtMs);
    const { code } = running();
    await restart();
    await until("it is erased", async () => (await server.labs.missing(code, false)).ended);
  });

  test("keeps its bots' data, and stays awake only for a countdown or a script's traffic", async () => {
    const act = {
      id: "slow",
      title: "Slow",
      minutes: 10,
      cluster: { preset: "postgres-async" },
      task: { do: "vote", ask: "Pizza?" },
      traffic: { ratePerSec: 5 },
      say: { predict: "A", break: "B", see: "C", explain: "D" },
      predict: { ask: "Lost?", answers: ["No", "Yes"], truth: { metric: "lostShare", upTo: [0, 1] } },
      break: [{ afterMs: 600_000, do: "crash", site: "$leader" }],
      result: "failover",
    };
    const { lab, run, restart } = await start({ lesson: { name: "Slow", minutes: 10, acts: [act] } });
    const op = (operation: object) => run({ do: "op", session: "alice", site: "route", op: operation });
    await run({ do: "addBots", count: 3 });
    await until(
      "the bots are here",
      () =>
        running()
          .snapshot()
          .cities.filter(({ isHere }) => isHere).length === 3,
    );
    await run({ do: "act", id: "slow" });
    await run({ do: "next" });
    await until(
      "the act counts down",
      () => ifPlaying(running().state().class?.lessonState.run)?.readiness === "ready",
    );
    await op({ f: "put", key: "kept", value: "A" });
    leaveFor(5);
    expect(isResting()).toBe(false);

    await run({ do: "stop" });
    const { view, trafficPerSec } = pod().snapshot();
    expect(trafficPerSec).toBe(5);
    leaveFor(5);
    expect(isResting()).toBe(true);
    expect(await op({ f: "get", key: "kept" })).toMatchObject({ status: "ok", value: "A" });
    expect(pod().snapshot().view).toEqual(view);
    expect(pod().history.absences()).toEqual([]);

    await run({ do: "traffic", ratePerSec: 2 });
    leaveFor(60);
    expect(isResting()).toBe(false);
    await restart();
    await server.labs.open(lab.code as LabCode);
    expect(isResting()).toBe(false);
  });
});
