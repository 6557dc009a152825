import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { connect } from "node:net";
import { hostname } from "node:os";
import { json, text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { type Config, readConfig } from "../../server/config";
import { isFromThisComputer } from "../../server/http/this-computer";
import { type Created, command, createLab, post, startServer } from "./harness";
import { createMemoryStore } from "./memory-store";

const tryLab = { kind: "try" };
const bots = { do: "addBots", count: 1 };
const proxied = { "x-forwarded-for": "198.51.100.7" };
const bearer = (key: string) => ({ authorization: `Bearer ${key}` });

async function start(env: Record<string, string> = {}, store = createMemoryStore()) {
  const read = readConfig({ PORT: "0", HOST: "127.0.0.1", ...env });
  if (!read.ok) throw new Error(read.error);
  const server = await startServer({ config: read.value, store });
  onTestFinished(() => server.close());
  /** Unlike `fetch`, this can set `Host`. */
  async function create(headers: Record<string, string> = {}, body: object = {}) {
    const sent = request(`${server.origin}/api/labs`, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
    }).end(JSON.stringify(body));
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    return { status: response.statusCode, lab: (await json(response)) as Created };
  }
  const statusOf = async (headers?: Record<string, string>, body?: object) =>
    (await create(headers, body)).status;
  return { server, create, statusOf, storedKey: () => store.createKey("never-used") };
}

test("this computer needs no key, and is not stopped by an outdated one", async () => {
  const { server, statusOf } = await start();
  for (const name of ["localhost", "127.0.0.1", hostname()])
    expect(await statusOf({ host: `${name}:${server.port}` })).toBe(201);
  expect(await statusOf(bearer("the-key-of-another-folder"))).toBe(201);
  expect((await command(server, await createLab(server, tryLab), bots)).status).toBe(200);
});

test.each([
  [proxied],
  [{ "x-forwarded-for": "127.0.0.1" }],
  [{ "x-forwarded-proto": "https" }],
  [{ forwarded: "for=198.51.100.7" }],
  [{ "x-real-ip": "198.51.100.7" }],
  [{ via: "1.1 proxy" }],
  [{ host: "lab.school.example" }],
  [{ host: "localhost:1" }],
  [{ origin: "https://lab.school.example" }],
])("a request from loopback with %j came through a proxy, and needs the key", async (headers) => {
  for (const hops of ["0", "1"]) {
    const { statusOf, storedKey } = await start({
      PUBLIC_URL: "https://lab.school.example",
      TRUST_PROXY: hops,
    });
    expect(await statusOf(headers)).toBe(401);
    expect(await statusOf({ ...headers, ...bearer("not-the-key") })).toBe(403);
    expect(await statusOf({ ...headers, ...bearer(await storedKey()) })).toBe(201);
  }
});

test("an unconfigured nginx, which adds no header, is recognised by its HTTP/1.0", async () => {
  const { server } = await start();
  const socket = connect(server.port, "127.0.0.1");
  socket.write(`POST /api/labs HTTP/1.0\r\nHost: 127.0.0.1:${server.port}\r\nContent-Length: 0\r\n\r\n`);
  expect(await text(socket)).toMatch(/^HTTP\/1.1 401/);
});

test.each([
  ["the laptop at its LAN address", "10.4.0.9", "10.4.0.9", "10.4.0.9", true],
  ["the same, on a dual-stack socket", "::ffff:10.4.0.9", "::ffff:10.4.0.9", "10.4.0.9", true],
  ["the laptop at its Bonjour name", "10.4.0.9", "10.4.0.9", `${hostname().split(".")[0]}.local`, true],
  ["the laptop at the name in HOST", "10.4.0.9", "10.4.0.9", "podium.school.example", true],
  ["the laptop over IPv6", "::1", "::1", "[::1]", true],
  ["a phone", "10.4.0.77", "10.4.0.9", "10.4.0.9", false],
  ["a phone that names localhost", "10.4.0.77", "10.4.0.9", "localhost", false],
  ["the host of a container", "172.17.0.1", "172.17.0.2", "localhost", false],
  ["a phone behind a port forwarder", "127.0.0.1", "127.0.0.1", "10.4.0.9", false],
])("%s (%s to %s, as %s) is this computer: %s", (_, remoteAddress, localAddress, name, expected) => {
  const socket = { remoteAddress, localAddress, localPort: 3000 };
  const arrived = { socket, httpVersion: "1.1", headers: { host: `${name}:3000` } };
  const config: Pick<Config, "host"> = { host: "podium.school.example" };
  expect(isFromThisComputer(config, arrived)).toBe(expected);
});

test("a visitor can try it alone, without bots, and cannot teach a lesson again", async () => {
  const { server, create, storedKey } = await start();
  const { status, lab } = await create(proxied, tryLab);
  expect(status).toBe(201);
  expect((await command(server, lab, bots)).status).toBe(403);
  const { code, key } = await createLab(server, { lesson: "taster" });
  const again = async (body: object, headers = {}) =>
    (await post(`${server.origin}/api/labs/${code}/again`, body, { ...bearer(key), ...headers })).status;
  expect(await again({}, proxied)).toBe(401);
  expect(await again({ createKey: await storedKey() }, proxied)).toBe(201);
  expect(await again({})).toBe(201);
});

test("servers on one store accept the same key, and another store has its own", async () => {
  const store = createMemoryStore();
  const [first, second, other] = [await start({}, store), await start({}, store), await start()];
  const headers = { ...proxied, ...bearer(await first.storedKey()) };
  expect(await Promise.all([first, second, other].map(({ statusOf }) => statusOf(headers)))).toEqual([
    201, 201, 403,
  ]);
});

test("a page can check a key without creating a lab", async () => {
  const { server, storedKey } = await start();
  const check = async (headers: Record<string, string>) =>
    (await fetch(`${server.origin}/api/create-key`, { headers })).status;
  expect([await check(bearer(await storedKey())), await check(bearer("wrong")), await check({})]).toEqual([
    200, 403, 401,
  ]);
});

test("OPEN_CREATE lets anyone create labs, without the visitors' limits", async () => {
  const { server, create, statusOf } = await start({ OPEN_CREATE: "true" });
  expect(await statusOf(proxied)).toBe(201);
  expect((await command(server, (await create(proxied, tryLab)).lab, bots)).status).toBe(200);
});

test("OPEN_CREATE cannot be combined with CREATE_KEY", () => {
  expect(readConfig({ OPEN_CREATE: "true", CREATE_KEY: "a-key-for-this-test" })).toMatchObject({ ok: false });
});

test("CREATE_KEY is needed on this computer too, and replaces the stored key", async () => {
  const { statusOf, storedKey } = await start({ CREATE_KEY: "a-key-for-this-test" });
  expect([await statusOf(), await statusOf({}, tryLab)]).toEqual([401, 401]);
  expect(await statusOf(bearer(await storedKey()))).toBe(403);
  expect(await statusOf(bearer("a-key-for-this-test"))).toBe(201);
});

test("OPEN_TRY=false closes Try it alone to visitors only", async () => {
  const { statusOf } = await start({ OPEN_TRY: "false" });
  expect([await statusOf(proxied, tryLab), await statusOf({}, tryLab)]).toEqual([401, 201]);
});
