import { once } from "node:events";
import { connect as openTcp } from "node:net";
import type { Socket } from "socket.io-client";
import { afterEach, expect, test } from "vitest";
import { limits } from "../../lib/protocol/limits";
import { authOf, join } from "./fake-seat";
import { command, connect, createLab, post, startServer, type TestServer, until } from "./harness";
import { createManualClock, type ManualClock } from "./manual-clock";
import { createMemoryStore } from "./memory-store";

const servers: TestServer[] = [];
async function start(config = {}, options: { readonly clock?: ManualClock } = {}): Promise<TestServer> {
  const server = await startServer({ config, ...options });
  servers.push(server);
  return server;
}
afterEach(async () => {
  for (const server of servers.splice(0)) {
    await server.close();
    expect(server.errors).toEqual([]);
  }
});

/** Exhausts the address's limit of sixty wrong codes. */
async function guess(server: TestServer, headers: Record<string, string> = {}): Promise<readonly number[]> {
  const ask = () => fetch(`${server.origin}/api/labs/ZZZZZZ`, { headers }).then(({ status }) => status);
  return Promise.all(Array.from({ length: 100 }, ask));
}

test("one student guessing codes locks out neither the class nor the teacher", async () => {
  const server = await start();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  expect(await guess(server)).toContain(429);
  expect((await command(server, lab, { do: "lock" })).status).toBe(200);
  expect((await command(server, lab, { do: "unlock" })).status).toBe(200);
  const late = await join(server, lab.code);
  const again = await connect(server, "control", authOf(seat.claim));
  const teacher = await connect(server, "control", { as: "console", code: lab.code, key: lab.key });
  for (const each of [seat, late, again, teacher]) each.close();
});

test("a school of 900 behind one address joins within a minute", async () => {
  const server = await start({ labsPerHour: 100 });
  const perLab = 30;
  const labs = await Promise.all(Array.from({ length: 30 }, () => createLab(server, { sites: 10 })));
  const answers = await Promise.all(
    labs.flatMap(({ code }) =>
      Array.from({ length: perLab }, () => post(`${server.origin}/api/labs/${code}/seats`, {})),
    ),
  );
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
});

test("a full lab frees unused seats within seconds", async () => {
  const clock = createManualClock();
  const server = await start({}, { clock });
  const lab = await createLab(server, { sites: 1 });
  const used = await join(server, lab.code);
  const claim = () => post(`${server.origin}/api/labs/${lab.code}/seats`, {});
  for (let n = 1; n < limits.podsPerLab; n += 1) await claim();
  expect((await claim()).body.error.code).toBe("LAB_FULL");
  clock.advance(10_000);
  expect((await claim()).status).toBe(200);
  expect(used.control.connected).toBe(true);
  used.close();
});

test("a seat is limited to one connection per plane", async () => {
  const server = await start();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const sockets: Socket[] = [];
  for (let n = 0; n < 50; n += 1) sockets.push(await connect(server, "control", authOf(seat.claim)));
  await until("all but the last are closed", () => sockets.filter((each) => each.connected).length === 1);
  expect(sockets.at(-1)?.connected).toBe(true);
  for (const each of [seat, ...sockets]) each.close();
});

test("projectors are limited to twelve per address, and the first stays connected", async () => {
  const server = await start();
  const lab = await createLab(server);
  const open = () => connect(server, "control", { as: "screen", code: lab.code });
  const projector = await open();
  const others: Socket[] = [];
  for (let n = 0; n < 40; n += 1) others.push(await open());
  await until("a dozen are left", () => others.filter(({ connected }) => connected).length === 11);
  expect(projector.connected).toBe(true);
  for (const each of [projector, ...others]) each.close();
});

test("a flooding seat is disconnected and blocked without affecting others", async () => {
  const server = await start();
  const lab = await createLab(server);
  const [flooder, other] = [await join(server, lab.code), await join(server, lab.code)];
  await until("it is cut off", () => {
    for (let n = 0; n < 500; n += 1) flooder.control.emit("clock", () => {});
    return !flooder.control.connected;
  });
  await expect(connect(server, "control", authOf(flooder.claim))).rejects.toThrow("TOO_MANY_REQUESTS");
  expect(await new Promise<number>((resolve) => other.control.emit("clock", resolve))).toBeGreaterThan(0);
  flooder.close();
  other.close();
});

test("behind a trusted proxy, rate limits and URLs use the forwarded headers", async () => {
  const plain = await start({ openCreate: true });
  const proxied = await start({ trustProxy: 1, openCreate: true });
  const via = (address: string) => ({
    "X-Forwarded-For": `6.6.6.6, ${address}`,
    "X-Forwarded-Proto": "https",
  });
  expect(await guess(proxied, via("203.0.113.7"))).toContain(429);
  const neighbour = await fetch(`${proxied.origin}/api/labs/ZZZZZZ`, { headers: via("203.0.113.8") });
  expect(neighbour.status).toBe(404);
  const { body } = await post(`${proxied.origin}/api/labs`, {}, via("203.0.113.8"));
  expect(body.joinUrls).toEqual([`https://127.0.0.1:${proxied.port}/lab/${body.code}`]);
  // Without a proxy anybody could send these headers, so they count for nothing.
  const direct = await post(`${plain.origin}/api/labs`, {}, via("203.0.113.8"));
  expect(direct.body.consoleUrl).toMatch(/^http:/);
});

test("the keep-alive timeout exceeds a reverse proxy's", async () => {
  const idleSeconds = async ({ origin }: TestServer) => {
    const { headers } = await fetch(`${origin}/healthz`);
    return Number(/^timeout=(\d+)$/.exec(headers.get("keep-alive") ?? "")?.[1]);
  };
  // Caddy keeps idle connections for two minutes. Browsers retry, so direct connections can be short-lived.
  expect(await idleSeconds(await start({ trustProxy: 1 }))).toBeGreaterThan(120);
  expect(await idleSeconds(await start())).toBeLessThan(10);
});

test("/readyz writes to the store at most once a second", async () => {
  const store = createMemoryStore();
  let writes = 0;
  const check = async () => {
    writes += 1;
  };
  const server = await startServer({ store: { ...store, check } });
  servers.push(server);
  const startedAt = performance.now();
  const ask = () => fetch(`${server.origin}/readyz`).then(({ status }) => status);
  const answers = await Promise.all(Array.from({ length: 200 }, ask));
  expect(new Set(answers)).toEqual(new Set([200]));
  expect(writes).toBeLessThanOrEqual(1 + (performance.now() - startedAt) / 1_000);
});

test("an aborted request is not logged as an error", async () => {
  const server = await start();
  const socket = openTcp(server.port, "127.0.0.1");
  socket.write(
    "POST /api/labs HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 500\r\nExpect: 100-continue\r\n\r\n{",
  );
  // Node sends this as it hands the request to its handler.
  expect(String(await once(socket, "data"))).toContain("100 Continue");
  await once(socket.end(), "close");
  await until("the server goes on", async () => (await fetch(`${server.origin}/healthz`)).ok);
  expect(server.errors).toEqual([]);
});
