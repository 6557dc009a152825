import { expect, onTestFinished, test, vi } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { LabCode } from "../../lib/protocol/ids";
import type { Config } from "../../server/config";
import { claimSeat, command, connect, createLab, post, startServer } from "./harness";
import { createMemoryStore } from "./memory-store";

const createKey = "a-key-for-this-test";
const tryLab = { kind: "try" };
const bearer = (key?: string): Record<string, string> => (key ? { authorization: `Bearer ${key}` } : {});

async function start(config: Partial<Config> = {}, store = createMemoryStore()) {
  const server = await startServer({ config, store });
  onTestFinished(() => server.close());
  const url = `${server.origin}/api/labs`;
  const create = async (body: object, key?: string) => (await post(url, body, bearer(key))).status;
  return { server, url, create };
}

test("visitors have their own allowance, and a refusal states the remaining wait", async () => {
  const { url, create } = await start({ labsPerHour: 1 });
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  expect([await create(tryLab), await create(tryLab), await create({})]).toEqual([201, 429, 201]);
  vi.setSystemTime(Date.now() + 20 * 60_000);
  const refused = await fetch(url, { method: "POST" });
  expect(refused.headers.get("retry-after")).toBe("2400");
  expect(await refused.text()).toContain("Try again in 40 minutes.");
});

test("neither the allowance nor the class's wrong codes stop a holder of the key", async () => {
  const { url, create } = await start({ labsPerHour: 1, createKey });
  for (let n = 0; n < 60; n += 1) await fetch(`${url}/AAAAAA/exists`);
  expect((await fetch(`${url}/AAAAAA`)).status).toBe(429);
  for (const body of [{}, {}, tryLab, tryLab]) expect(await create(body, createKey)).toBe(201);
  expect(await create(tryLab)).toBe(401);
});

test("OPEN_TRY opens nothing but /try, and an outdated key counts as none", async () => {
  const { create } = await start({ labsPerHour: 2, createKey, openTry: true });
  expect([await create({}), await create({ oneCluster: true }, "old")]).toEqual([401, 403]);
  for (const more of [{ lesson: "hands-on" }, { sites: 40 }, { scenario: "write-that-vanished" }])
    expect(await create({ ...tryLab, oneCluster: false, ...more })).toBe(400);
  expect([await create(tryLab), await create(tryLab, "old"), await create(tryLab, "old")]).toEqual([
    201, 201, 429,
  ]);
});

test("a /try lab has eight seats, two hours and no TURN credentials, also after a restart", async () => {
  const store = createMemoryStore();
  const first = await startServer({ store });
  const lab = await createLab(first, { ...tryLab, ttlMinutes: 999 });
  await first.close();
  const urls = "turn:127.0.0.1:3478";
  const iceServers = [{ urls, username: "name", credential: "secret" }];
  const { server, url } = await start({ turn: { urls: [urls], secret: "secret" }, iceServers }, store);
  expect(await store.endOf(lab.code as LabCode)).toBeLessThanOrEqual(Date.now() + 2 * 3_600_000);
  for (let n = 0; n < 8; n += 1) {
    const seat = await claimSeat(server, lab.code);
    expect(seat.iceServers).toEqual([{ urls: `stun::${server.port}` }]);
    const socket = await connect(server, "control", { as: "seat", ...seat });
    onTestFinished(() => void socket.close());
  }
  expect((await post(`${url}/${lab.code}/seats`, {})).body.error.code).toBe("LAB_FULL");
  expect((await command(server, lab, { do: "addBots", count: 1 })).body.error.message).toContain("no room");
});

test("starting a /try lab again replaces it, and costs no allowance", async () => {
  const { server, url } = await start({ labsPerHour: 1, createKey, openTry: true });
  const { code, key } = await createLab(server, { ...tryLab, latencyMs: 400, ttlMinutes: 5 });
  const replies = await Promise.all([1, 2].map(() => post(`${url}/${code}/again`, {}, bearer(key))));
  expect(replies.map(({ status }) => status).sort()).toEqual([201, 404]);
  const labs = server.labs.all().map((lab) => lab.state());
  expect(labs).toMatchObject([{ kind: "try", latencyMs: 400, oneCluster: true }]);
  expect(labs[0]?.expiresAtMs).toBeLessThanOrEqual(Date.now() + 5 * 60_000);
});

test("asking whether a lab exists does not wake it", async () => {
  const { server, url } = await start();
  const { code } = await createLab(server);
  const { rest } = must(server.labs.all()[0], "the lab");
  rest.beginNow();
  expect([(await fetch(`${url}/${code}/exists`)).status, rest.isAwake()]).toEqual([200, false]);
  expect([(await fetch(`${url}/${code}`)).status, rest.isAwake()]).toEqual([200, true]);
});

test("the code of an ended lab is not a guess, over HTTP or a socket", async () => {
  const { server, url } = await start();
  const { code, key } = await createLab(server);
  await fetch(`${url}/${code}`, { method: "DELETE", headers: bearer(key) });
  for (let n = 0; n < 59; n += 1) await fetch(`${url}/AAAAAA`);
  expect(await (await fetch(`${url}/${code}`)).json()).toMatchObject({ error: { ended: true } });
  await expect(connect(server, "control", { as: "screen", code })).rejects.toThrow("LAB_NOT_FOUND");
  expect((await fetch(`${url}/AAAAAA`)).status).toBe(404);
});
