import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openPeers } from "../../server/peers/peers";
import { explainStoreError } from "../../server/start-error";
import { freePort } from "../support/free-port";
import { shortLesson } from "../support/lessons";
import { join } from "./fake-seat";
import {
  type Created,
  command,
  counterValue,
  createLab,
  openConsole,
  post,
  startServer,
  type TestServer,
  until,
} from "./harness";
import { hasRedis, startRedis, type TestRedis, whyNoRedis } from "./redis";
import { startTcpProxy, type TcpProxy } from "./tcp-proxy";

// Two servers share a Redis with no load balancer, so requests can reach the one that does not own the lab.

let redis: TestRedis;
let wire: TcpProxy;
let [one, other] = [] as unknown as [TestServer, TestServer];
let lab: Created;

const read = async (at: TestServer, headers: Record<string, string> = {}) =>
  (await fetch(`${at.origin}/api/labs/${lab.code}`, { headers })).json();

describe.skipIf(!hasRedis)(`two servers${whyNoRedis}`, () => {
  beforeAll(async () => {
    redis = await startRedis();
    wire = await startTcpProxy(redis.port);
    one = await startServer(await openPeers(`redis://127.0.0.1:${redis.port}`));
    other = await startServer(await openPeers(`redis://127.0.0.1:${wire.port}`));
    lab = await createLab(other, { title: "Tuesday" });
    // The first server to get a request takes ownership.
    await read(one);
  });
  afterAll(async () => {
    await Promise.all([one?.close(), other?.close()]);
    wire?.close();
    await redis?.remove();
  });

  test("they share a key, which a request needs only if it first came through a proxy", async () => {
    expect(one.createKey).toBe(other.createKey);
    const { code, key } = await createLab(one, { lesson: shortLesson });
    const headers = { authorization: `Bearer ${key}` };
    await fetch(`${one.origin}/api/labs/${code}`);
    const url = `${other.origin}/api/labs/${code}/again`;
    const proxied = { ...headers, "x-forwarded-for": "198.51.100.7", "x-faultline-this-computer": "true" };
    expect((await post(url, {}, proxied)).status).toBe(401);
    const again = await post(url, {}, headers);
    expect(again.status).toBe(201);
    for (const each of [{ code, key }, again.body])
      await fetch(`${one.origin}/api/labs/${each.code}`, {
        method: "DELETE",
        headers: { authorization: `Bearer ${each.key}` },
      });
  });

  test("pages connected to different servers share one lab", async () => {
    expect([one, other].map(({ labs }) => labs.all().length)).toEqual([1, 0]);
    const seats = [await join(one, lab.code), await join(other, lab.code)];
    for (const seat of seats) seat.keepBeating();
    const teacher = await openConsole(other, lab);
    await until("both are on the teacher's map", () =>
      seats.every(({ claim }) =>
        teacher.picture?.pods.some(({ sites }) =>
          sites.some(({ id, status }) => id === claim.site && status === "alive"),
        ),
      ),
    );
    expect(await counterValue(other, "faultline_forwarded_total", { kind: "socket" })).toBeGreaterThan(0);
    expect(await counterValue(one, "faultline_forwarded_total", { kind: "socket" })).toBe(0);
    teacher.socket.close();
    for (const seat of seats) seat.close();
  });

  test("both servers return 404 for an unknown code", async () => {
    for (const { origin } of [one, other])
      expect((await fetch(`${origin}/api/labs/ZZZZZZ`)).status).toBe(404);
  });

  test("forwarding headers are ignored without the peer secret", async () => {
    const headers = { "X-Forwarded-Proto": "https", "X-Faultline-Pass": "guessed" };
    expect((await read(one, headers)).joinUrls[0]).toMatch(/^http:/);
    expect((await read(other, headers)).joinUrls[0]).toMatch(/^http:/);
  });

  test("a server returns 503 without Redis and recovers when it is back", async () => {
    wire.cut();
    // Requests pending when the lease expires are aborted, so retry them.
    const isRefused = (answer: Promise<{ readonly status: number }>) =>
      answer.then(
        ({ status }) => status === 503,
        () => false,
      );
    await until("a class is refused", () => isRefused(fetch(`${other.origin}/api/labs/${lab.code}`)));
    await until("so is a new one", () => isRefused(post(`${other.origin}/api/labs`, {})));
    await until("it is not ready", () => isRefused(fetch(`${other.origin}/readyz`)));
    expect((await read(one)).title).toBe("Tuesday");
    wire.mend();
    await until("it answers again", async () => (await read(other)).title === "Tuesday");
  });
});

test.skipIf(!hasRedis)(
  `after a Redis failover, reconnects to the new primary and rewrites what it missed${whyNoRedis}`,
  async () => {
    const [before, after] = [await startRedis(), await startRedis()];
    const [old, successor] = [new Redis(before.port), new Redis(after.port)];
    const address = await startTcpProxy(before.port);
    const open = async () => startServer(await openPeers(`redis://127.0.0.1:${address.port}`));
    const first = await open();
    await successor.replicaof("127.0.0.1", before.port);
    const tuesday = await createLab(first, { title: "Tuesday" });
    await until("the successor has the lab", async () => (await successor.dbsize()) === (await old.dbsize()));
    await successor.replicaof("NO", "ONE");
    const phase = async (name: string) =>
      expect((await command(first, tuesday, { do: "phase", name })).body).toMatchObject({ ok: true });
    await phase("only the old one has heard this");
    address.redirectTo(after.port);
    await old.replicaof("127.0.0.1", after.port);
    await phase("both halves write");
    await first.close();

    const next = await open();
    const answer = await fetch(`${next.origin}/api/labs/${tuesday.code}`);
    expect(await answer.json()).toMatchObject({ title: "Tuesday", phase: "both halves write" });
    const events = (await successor.xrange(`faultline:${tuesday.code}:log:events`, "-", "+")).join();
    expect(events).toContain("only the old one has heard this");
    await next.close();
    address.close();
    for (const client of [old, successor]) client.disconnect();
    for (const redis of [before, after]) await redis.remove();
  },
);

test.skipIf(!hasRedis)(`refuses to start on a read-only Redis${whyNoRedis}`, async () => {
  const redis = await startRedis();
  const client = new Redis(redis.port);
  // Replicating from itself makes it read-only without needing another server.
  await client.replicaof("127.0.0.1", redis.port);
  await expect(openPeers(`redis://127.0.0.1:${redis.port}`)).rejects.toThrow("READONLY");
  client.disconnect();
  await redis.remove();
});

test.skipIf(!hasRedis)(`Redis in cluster mode is refused with the reason${whyNoRedis}`, async () => {
  const node = await startRedis(["--cluster-enabled", "yes", "--cluster-port", String(await freePort())]);
  const url = `redis://127.0.0.1:${node.port}`;
  const admin = new Redis(url);
  onTestFinished(() => admin.quit().then(node.remove));
  const refusal = () =>
    openPeers(url).then(
      () => "accepted",
      (error) => explainStoreError(error, ""),
    );
  const withoutSlots = await refusal();
  // A node that holds every slot accepts any command with one key.
  await admin.call("CLUSTER", "ADDSLOTSRANGE", 0, 16_383);
  await until("the cluster is up", async () => (await admin.cluster("INFO")).includes("cluster_state:ok"));
  expect(await refusal()).toContain("is in cluster mode");
  expect(withoutSlots).toContain("is in cluster mode");
});
