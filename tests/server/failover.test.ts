import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { clientTimeoutMs } from "@/lib/protocol/limits";
import type { Class } from "../soak/faults";
import { findings } from "../soak/findings";
import { openWritingSeat, type WritingSeat } from "../soak/seat";
import { freePort } from "../support/free-port";
import { createLab, type ServerAddress, until } from "./harness";
import { type ServerProcess, startProcess } from "./process";
import { hasNginx, startNginx } from "./proxies";
import { hasRedis, startRedis, type TestRedis } from "./redis";
import { startTcpProxy, type TcpProxy } from "./tcp-proxy";

// Failover of the lab server itself: two servers share a Redis behind the example nginx configuration while a class
// writes. Downtime is the longest gap between acknowledged writes.

const canRun = hasRedis && hasNginx;
const withinMs = 5_000;

type Server = ServerProcess & { readonly wire: TcpProxy };

let redis: TestRedis;
let balancer: ServerAddress & { readonly stop: () => Promise<void> };
let school: Class & {
  readonly longestMs: (sinceMs: number) => number;
  /** Pauses writes while `meanwhile` runs. */
  readonly rest: (meanwhile: () => Promise<void>) => Promise<void>;
  readonly stop: () => void;
};
let servers: Server[] = [];
const folder = mkdtempSync(join(tmpdir(), "faultline-failover-"));

async function startServer(port?: number): Promise<Server> {
  const wire = await startTcpProxy(redis.port);
  const env = {
    PORT: String(port ?? (await freePort())),
    REDIS_URL: `redis://127.0.0.1:${wire.port}`,
    TRUST_PROXY: "1",
    OPEN_CREATE: "true",
  };
  return { ...(await startProcess({ DATA_DIR: folder, ...env })), wire };
}

/** Opens a class in which every seat writes ten times a second, open loop. */
async function openClass(): Promise<typeof school> {
  const lab = await createLab(balancer, { title: "Our own failover" });
  const seats: WritingSeat[] = [];
  for (let n = 0; n < 3; n += 1)
    seats.push(await openWritingSeat({ ...balancer, usesPageDelays: true }, lab.code));
  const saved = new Set<string>();
  const savedAt: number[] = [];
  let count = 0;
  let unanswered = 0;
  let isWriting = true;
  const writing = setInterval(() => {
    for (const { claim, control } of seats) {
      if (!isWriting || !control.connected) continue;
      count += 1;
      const value = `${lab.code}-${count}`;
      const session = `${claim.site}.${claim.incarnation}`;
      const op = { f: "put", key: `k${count % 20}`, value };
      const request = { opId: `${session}:${count}`, session, op };
      unanswered += 1;
      control
        .timeout(2 * clientTimeoutMs)
        .emit("run", request, (_: Error | null, answer?: { status: string }) => {
          unanswered -= 1;
          if (answer?.status !== "ok") return;
          saved.add(value);
          savedAt.push(performance.now());
        });
    }
  }, 100);
  return {
    lab,
    seats,
    saved,
    longestMs(sinceMs) {
      const times = [sinceMs, ...savedAt.filter((at) => at > sinceMs), performance.now()];
      return Math.round(Math.max(...times.map((at, n) => at - (times[n - 1] ?? at))));
    },
    async rest(meanwhile) {
      isWriting = false;
      // A write acknowledged while the trace is being read would be missing from it.
      await until("every write has its answer", () => unanswered === 0);
      await until("the server has received everything", () =>
        seats.every(({ disk }) => disk.backlog.length === 0),
      );
      await meanwhile().finally(() => {
        isWriting = true;
      });
    },
    stop() {
      clearInterval(writing);
      for (const seat of seats) seat.close();
    },
  };
}

/** Waits until exactly one responsive server, other than `not`, owns the lab. */
function ownerOf(not?: Server): Promise<Server> {
  return until("one server has the class", async () => {
    const candidates = servers.filter((server) => server !== not);
    const answers = candidates.map(({ origin }) =>
      fetch(`${origin}/metrics`, { signal: AbortSignal.timeout(1_000) }).then(
        async (answer) => /^faultline_labs 1$/m.test(await answer.text()),
        () => false,
      ),
    );
    const has = await Promise.all(answers);
    return has.filter(Boolean).length === 1 && candidates[has.indexOf(true)];
  });
}

/** Injects a fault, waits for recovery and returns the downtime in ms. */
async function measureDowntime(injectFault: () => Promise<unknown>, isOver = true): Promise<number> {
  const fromMs = performance.now();
  await injectFault();
  const savedBefore = school.saved.size;
  await until("the class saves again", () => school.saved.size > savedBefore + 20);
  const longest = school.longestMs(fromMs);
  process.stdout.write(`${expect.getState().currentTestName}: nobody could save for ${longest} ms\n`);
  if (isOver) await school.rest(async () => expect(await findings(balancer, [school])).toEqual([]));
  return longest;
}

describe.skipIf(!canRun)(
  `two servers and a class${canRun ? "" : " (skipped: redis-server or nginx is not installed)"}`,
  () => {
    beforeAll(async () => {
      redis = await startRedis();
      servers = await Promise.all([startServer(), startServer()]);
      const [one, other] = servers.map(({ port }) => `127.0.0.1:${port}`);
      balancer = await startNginx("nginx-many.conf", {
        "10.0.0.5:3000": one ?? "",
        "10.0.0.6:3000": other ?? "",
      });
      school = await openClass();
      await until("the class saves", () => school.saved.size > 20);
    });

    afterAll(async () => {
      school?.stop();
      await balancer?.stop();
      for (const server of servers) {
        await server.kill();
        server.wire.close();
      }
      await redis?.remove();
      rmSync(folder, { recursive: true });
    });

    test("Redis restarts with all its data", async () => {
      const owner = await ownerOf();
      const downMs = await measureDowntime(async () => {
        await redis.kill();
        await redis.start();
      });
      expect(downMs).toBeLessThan(withinMs);
      expect(await ownerOf()).toBe(owner);
    });

    test("Redis restarts and loses its last second of writes", async () => {
      const downMs = await measureDowntime(async () => {
        const [file = ""] = readdirSync(join(redis.folder, "appendonlydir")).filter((name) =>
          name.endsWith(".incr.aof"),
        );
        const path = join(redis.folder, "appendonlydir", file);
        const { size } = statSync(path);
        const savedBefore = school.saved.size;
        await until(
          "the class has saved 30 more writes, and Redis has logged more",
          () => school.saved.size >= savedBefore + 30 && statSync(path).size > size,
        );
        await redis.kill();
        truncateSync(path, size);
        await redis.start();
      });
      expect(downMs).toBeLessThan(withinMs);
    });

    test("Redis is down for longer than a lease, and writes resume when it returns", async () => {
      let backAt = 0;
      await measureDowntime(async () => {
        await redis.kill();
        await until("the lapsed lease has closed every connection", () =>
          school.seats.every(({ control }) => !control.connected),
        );
        await redis.start();
        backAt = performance.now();
        const savedBefore = school.saved.size;
        await until("the class saves again", () => school.saved.size > savedBefore);
      });
      expect(school.longestMs(backAt)).toBeLessThan(withinMs);
    });

    test("the owner is partitioned from Redis and the other server takes over", async () => {
      const owner = await ownerOf();
      const downMs = await measureDowntime(async () => {
        owner.wire.cut();
        await ownerOf(owner);
      });
      owner.wire.mend();
      expect(downMs).toBeLessThan(withinMs);
    });

    test("the owner is paused past its lease and has no effect after resuming", async () => {
      const owner = await ownerOf();
      const downMs = await measureDowntime(async () => {
        owner.process.kill("SIGSTOP");
        await ownerOf(owner);
      }, false);
      const connections = () => school.seats.map(({ control }) => control.id);
      const before = connections();
      await measureDowntime(async () => owner.process.kill("SIGCONT"));
      expect(downMs).toBeLessThan(withinMs);
      expect(connections()).toEqual(before);
      expect(await ownerOf()).not.toBe(owner);
    });

    test("rolling restart of both servers", async () => {
      const downMs = await measureDowntime(async () => {
        for (const [index, old] of servers.entries()) {
          const gone = once(old.process, "exit");
          old.process.kill("SIGTERM");
          await gone;
          old.wire.close();
          servers[index] = await startServer(old.port);
        }
      });
      expect(downMs).toBeLessThan(withinMs);
    });

    test("the owner is killed", async () => {
      const owner = await ownerOf();
      const downMs = await measureDowntime(async () => {
        await owner.kill();
        await ownerOf(owner);
      });
      expect(downMs).toBeLessThan(withinMs);
    });
  },
);
