import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Redis } from "ioredis";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import type { Config } from "../../server/config";
import { openPeers } from "../../server/peers/peers";
import type { LabStore } from "../../server/store/lab-store";
import { keys } from "../../server/store/redis";
import { createRedisStore } from "../../server/store/redis-store";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { releasedFile } from "../contract/released";
import { shortLesson } from "../support/lessons";
import {
  type Created,
  claimSeat,
  command,
  createLab,
  openConsole,
  startServer,
  type TestServer,
  until,
} from "./harness";
import { createMemoryStore } from "./memory-store";
import { hasRedis, startRedis, whyNoRedis } from "./redis";

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
let store: LabStore;
let server: TestServer;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
  store = createMemoryStore();
  server = await startServer({ store });
});
afterEach(async () => {
  await server.close();
  vi.useRealTimers();
});

async function restart(config: Partial<Config> = {}): Promise<void> {
  await server.close();
  server = await startServer({ store, config });
}

/** Moves the system clock, and lets a sweep finish: with the store in memory, it waits for no I/O. */
async function pass(ms: number): Promise<void> {
  vi.setSystemTime(Date.now() + ms);
  await vi.advanceTimersByTimeAsync(5_000);
  await new Promise(setImmediate);
}

const codeOf = (lab: Created) => lab.code as LabCode;
const statusOf = async ({ code }: Created, path = "") =>
  (await fetch(`${server.origin}/api/labs/${code}${path}`)).status;
const isErased = (lab: Created) => store.hasEnded(codeOf(lab));
const rest = (lab: Created) => must(server.labs.get(codeOf(lab)), "the lab").rest.beginNow();

describe("by default, a class", () => {
  test("is kept for 200 days after its last use, across restarts", async () => {
    const lab = await createLab(server, { lesson: shortLesson });
    await pass(199 * dayMs);
    expect(await statusOf(lab)).toBe(200);
    await restart();
    await pass(199 * dayMs);
    // The home page asks this for every lab that it lists.
    expect(await statusOf(lab, "/exists")).toBe(200);
    await pass(dayMs + hourMs);
    expect(await isErased(lab)).toBe(true);
  });

  test("never expires while its console is open, which shows when it will", async () => {
    const lab = await createLab(server, { lesson: shortLesson });
    const page = await openConsole(server, lab);
    onTestFinished(() => void page.socket.close());
    await pass(500 * dayMs);
    await until("the date moves", () => Date.parse(page.picture?.expiresAt ?? "") > Date.now() + 199 * dayMs);
    expect(page.picture?.keptForDays).toBe(200);
    expect(await statusOf(lab)).toBe(200);
  });
});

test.each([
  ["LAB_TTL_HOURS", { labTtlMs: 30 * dayMs }, {}, 30 * dayMs],
  ["ttlMinutes", {}, { ttlMinutes: 30 * 24 * 60 }, 30 * dayMs],
  ["Try it alone", {}, { kind: "try" }, 2 * hourMs],
])("%s ends a lab on time, even in use and after the setting is removed", async (_, config, body, lifeMs) => {
  await restart(config);
  const lab = await createLab(server, body);
  await restart();
  const page = await openConsole(server, lab);
  onTestFinished(() => void page.socket.close());
  await pass(lifeMs - 60_000);
  expect(await statusOf(lab)).toBe(200);
  await pass(60_000);
  expect(await isErased(lab)).toBe(true);
});

/** Stores a lab as format 8 did, `ageMs` ago. */
async function storeOld(to: LabStore, lifeMs: number, ageMs: number): Promise<Created> {
  const lab = await createLab(server, { lesson: shortLesson });
  const [created] = await store.read(codeOf(lab));
  if (created?.type !== "created") throw new Error("a log begins with the lab's creation");
  const { expiry: _, ...old } = created;
  const atMs = Date.now() - ageMs;
  await to.append(codeOf(lab), [{ ...old, atMs, expiresAtMs: atMs + lifeMs } as typeof created]);
  return lab;
}

test.each([
  ["the 14-day default is kept", 14, 13, {}, false],
  ["that default is kept, although its days ran out before the upgrade", 14, 20, {}, false],
  ["LAB_TTL_HOURS, which is still set, ends on time", 14, 13, { labTtlMs: 14 * dayMs }, true],
  ["a shorter life ends on time", 7, 6, {}, true],
])("a lab stored under %s", async (_, lifeDays, ageDays, config, hasEnded) => {
  const old = createMemoryStore();
  const lab = await storeOld(old, lifeDays * dayMs, ageDays * dayMs);
  store = old;
  await restart(config);
  await pass(2 * dayMs);
  await pass(150 * dayMs);
  expect(await isErased(lab)).toBe(hasEnded);
  expect(await statusOf(lab)).toBe(hasEnded ? 404 : 200);
});

test("the classes that the last release stored outlive their 14 days", async () => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-keeping-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "faultline.db"), releasedFile("4f7835f1", "faultline.db"));
  store = await createSqliteStore(folder);
  const before = await store.labs();
  expect(before.size).toBeGreaterThan(0);
  vi.setSystemTime(Math.max(...[...before.values()].map(Number)) + dayMs);
  await restart();
  const daysLeft = async () =>
    [...(await store.labs()).values()].map((endMs) => Math.round((Number(endMs) - Date.now()) / dayMs));
  await until("all are renewed", async () => (await daysLeft()).every((days) => days === 200));
  expect(await daysLeft()).toHaveLength(before.size);
  expect(server.errors).toEqual([]);
});

describe("a stored lab", () => {
  test("is counted, but not read until somebody asks for it", async () => {
    const labs = [await createLab(server), await createLab(server)];
    const read = vi.spyOn(store, "read");
    await restart();
    await pass(dayMs);
    expect(await (await fetch(`${server.origin}/metrics`)).text()).toMatch(/^faultline_labs 2$/m);
    expect(read).not.toHaveBeenCalled();
    const lab = must(labs[0], "a lab");
    expect(await Promise.all([statusOf(lab), statusOf(lab)])).toEqual([200, 200]);
    expect(read.mock.calls).toEqual([[lab.code, null]]);
  });

  test("opens after a failure of the store has passed", async () => {
    const lab = await createLab(server);
    await restart();
    vi.spyOn(store, "read").mockRejectedValueOnce(Object.assign(new Error("gone"), { code: "DATA_GONE" }));
    expect([await statusOf(lab), await statusOf(lab)]).toEqual([503, 200]);
  });
});

test.each([
  ["no cluster", 0, async () => {}],
  ["a student's site", dayMs, (lab: Created) => claimSeat(server, lab.code)],
  ["a bot's site", 14 * dayMs, (lab: Created) => command(server, lab, { do: "addBots", count: 1 })],
])("a resting lab with %s leaves memory after %d ms, and returns as it was", async (_, stayMs, seat) => {
  const lab = await createLab(server, { oneCluster: true });
  await seat(lab);
  await command(server, lab, { do: "phase", name: "break" });
  await pass(hourMs);
  rest(lab);
  await pass(Math.max(0, stayMs - 60_000));
  expect(server.labs.all()).toHaveLength(1);
  await pass(60_000);
  await until("it is unloaded", () => server.labs.all().length === 0);
  expect(await (await fetch(`${server.origin}/api/labs/${lab.code}`)).json()).toMatchObject({
    phase: "break",
  });
  expect(server.errors).toEqual([]);
});

test("a deletion that the store refuses leaves the lab running", async () => {
  const lab = await createLab(server);
  const page = await openConsole(server, lab);
  onTestFinished(() => void page.socket.close());
  vi.spyOn(store, "erase").mockRejectedValueOnce(Object.assign(new Error("full"), { code: "SQLITE_FULL" }));
  const headers = { Authorization: `Bearer ${lab.key}` };
  expect((await fetch(`${server.origin}/api/labs/${lab.code}`, { method: "DELETE", headers })).status).toBe(
    503,
  );
  expect(await statusOf(lab)).toBe(200);
  expect(page.socket.connected).toBe(true);
});

test.skipIf(!hasRedis)(
  `Redis keeps a class of the 14-day default, with its traces${whyNoRedis}`,
  async () => {
    const redis = await startRedis();
    const client = new Redis(redis.port);
    const old = createRedisStore(client, () => 1);
    const lab = await storeOld(old, 14 * dayMs, 13 * dayMs);
    await old.appendTrace(codeOf(lab), "pod-1" as PodId, [
      { site: "lima", lastE: 1, events: 1, lines: "{}\n" },
    ]);
    const daysLeft = () =>
      Promise.all(
        [keys.log(lab.code, "events"), keys.log(lab.code, "pod-1"), keys.counts(lab.code)].map(async (key) =>
          Math.round((await client.pttl(key)) / dayMs),
        ),
      );
    expect(await daysLeft()).toEqual([1, 1, 1]);
    const shared = await startServer(await openPeers(`redis://127.0.0.1:${redis.port}`));
    onTestFinished(async () => {
      await shared.close();
      await old.close();
      await redis.remove();
    });
    await until("it is converted", async () => (await daysLeft()).every((days) => days === 200));

    // At rest, it has no owner.
    const ownerOf = () => client.hget(keys.owner(lab.code), "server");
    expect((await fetch(`${shared.origin}/api/labs/${lab.code}`)).status).toBe(200);
    expect(await ownerOf()).not.toBe("");
    must(shared.labs.get(codeOf(lab)), "the lab").rest.beginNow();
    await pass(60_000);
    await until("it is released", async () => (await ownerOf()) === "");
    expect(shared.labs.all()).toEqual([]);
    expect((await fetch(`${shared.origin}/api/labs/${lab.code}`)).status).toBe(200);
    expect(shared.errors).toEqual([]);
  },
);
