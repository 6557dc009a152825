import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Redis } from "ioredis";
import { afterAll, afterEach, describe, expect, test } from "vitest";
import type { LabCode, PodId, SiteId } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { LabEvent } from "../../server/lab/events";
import { chunkOf, type LabStore, traceLines } from "../../server/store/lab-store";
import { createRedisStore } from "../../server/store/redis-store";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { createMemoryStore } from "../server/memory-store";
import { hasRedis, startRedis, type TestRedis } from "../server/redis";

const [lab, other] = ["ABCDEF", "GHJKMN"] as LabCode[] as [LabCode, LabCode];
const [pod, pod2] = ["pod-1", "pod-2"] as PodId[] as [PodId, PodId];

function phase(name: string): LabEvent {
  return { type: "phase", name };
}

function note(site: string, e: number): TraceEvent {
  const stamp = { e, vc: { [site]: e }, atMs: e, errMs: 0, wallMs: e };
  return { ...stamp, site: site as TraceEvent["site"], hlc: [e, 0], kind: "note", text: `${site} ${e}` };
}

async function eventsOf(store: LabStore): Promise<TraceEvent[]> {
  const events: TraceEvent[] = [];
  for await (const lines of traceLines(store, lab, pod, []))
    events.push(
      ...lines
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line)),
    );
  return events;
}

type Opened = { readonly store: LabStore; readonly reopen: (() => Promise<LabStore>) | null };
const cleanups: (() => void)[] = [];
afterEach(() => {
  for (const clean of cleanups.splice(0)) clean();
});

let redis: TestRedis | null = null;
afterAll(() => redis?.remove());

/** Each test gets its own Redis database. */
let databases = 0;

/** Opens a store that writes with the fencing token `fence`. */
async function openRedis(db: number, fence: number): Promise<LabStore> {
  redis ??= await startRedis();
  return createRedisStore(new Redis(redis.port, { db }), () => fence);
}

const implementations: Readonly<Record<string, () => Opened | Promise<Opened>>> = {
  memory: () => ({ store: createMemoryStore(), reopen: null }),
  sqlite: async () => {
    const folder = mkdtempSync(join(tmpdir(), "faultline-store-"));
    cleanups.push(() => rmSync(folder, { recursive: true }));
    const store = await createSqliteStore(folder);
    return {
      store,
      reopen: async () => {
        await store.close();
        return createSqliteStore(folder);
      },
    };
  },
  redis: async () => {
    databases += 1;
    const db = databases;
    const store = await openRedis(db, 1);
    return {
      store,
      reopen: async () => {
        await store.close();
        return openRedis(db, 2);
      },
    };
  },
};

describe.each(Object.entries(implementations))("a lab store: %s", (name, openStore) => {
  if (name === "redis" && !hasRedis) return test.skip("redis-server is not installed", () => undefined);

  test("returns each lab's events in order", async () => {
    const { store } = await openStore();
    await store.append(lab, [phase("one"), phase("two")]);
    await store.append(other, [phase("elsewhere")]);
    await store.append(lab, [phase("three")]);
    expect(await store.read(lab)).toEqual([phase("one"), phase("two"), phase("three")]);
    expect([...(await store.labs()).keys()].sort()).toEqual([lab, other]);
    expect(await store.read("ZZZZZZ" as LabCode)).toEqual([]);
    await store.close();
  });

  test("pages through a trace and reports each site's last event number", async () => {
    const { store } = await openStore();
    const events = [1, 2, 3, 4, 5].map((e) => note("mumbai", e));
    await store.appendTrace(lab, pod, [chunkOf(events.slice(0, 3))]);
    await store.appendTrace(lab, pod, [chunkOf([note("pune", 7)]), chunkOf(events.slice(3))]);
    await store.appendTrace(lab, pod2, [chunkOf([note("mumbai", 40)])]);
    expect(await eventsOf(store)).toEqual([...events.slice(0, 3), note("pune", 7), ...events.slice(3)]);
    expect(await store.traceSummary(lab, pod)).toEqual({ events: 6, lastE: { mumbai: 5, pune: 7 } });
    await store.close();
  });

  test("expands compact and repeated vector clocks alongside inline ones", async () => {
    const { store } = await openStore();
    const stamp = '"atMs":2,"errMs":0,"wallMs":2,"hlc":[2,0],"kind":"note","text":"t"';
    const line = (e: number, vc: string) => `{"site":"pune","e":${e},"vc":${vc},${stamp}}`;
    const lines = `${line(1, '{"pune":1}')}\n${line(2, "{}")}\t7,0,2\n${line(3, "{}")}\t\n`;
    await store.appendTrace(lab, pod, [{ site: "pune", lastE: 3, events: 3, lines }]);
    const read: string[] = [];
    for await (const page of traceLines(store, lab, pod, ["mumbai", "lima", "pune"] as SiteId[]))
      read.push(page);
    expect(read).toEqual([
      `${line(1, '{"pune":1}')}\n${line(2, '{"mumbai":7,"pune":2}')}\n${line(3, '{"mumbai":7,"pune":3}')}\n`,
    ]);
    await store.close();
  });

  test("trimming drops the oldest batches and preserves counters and appends", async () => {
    const { store } = await openStore();
    for (const e of [1, 3, 5])
      await store.appendTrace(lab, pod, [chunkOf([note("mumbai", e), note("mumbai", e + 1)])]);
    expect(await store.trimTrace(lab, pod, 10)).toBe(0);
    expect(await store.trimTrace(lab, pod, 3)).toBe(2);
    await store.appendTrace(lab, pod, [chunkOf([note("mumbai", 7)])]);
    expect((await eventsOf(store)).map(({ e }) => e)).toEqual([3, 4, 5, 6, 7]);
    expect((await store.traceSummary(lab, pod)).lastE).toEqual({ mumbai: 7 });
    await store.close();
  });

  test("an erased lab is gone with its traces; the others are untouched", async () => {
    const { store } = await openStore();
    for (const code of [lab, other]) {
      await store.append(code, [phase("one")]);
      await store.appendTrace(code, pod, [chunkOf([note("mumbai", 1)])]);
    }
    expect(await store.hasEnded(lab)).toBe(false);
    await store.erase(lab);
    const codes = [lab, other, "ZZZZZZ" as LabCode];
    expect(await Promise.all(codes.map(store.hasEnded))).toEqual([true, false, false]);
    expect([...(await store.labs()).keys()]).toEqual([other]);
    expect(await store.read(lab)).toEqual([]);
    expect(await store.traceSummary(lab, pod)).toEqual({ events: 0, lastE: {} });
    expect((await store.traceSummary(other, pod)).events).toBe(1);
    await store.close();
  });

  test("mutating an event after appending does not change the stored copy", async () => {
    const { store } = await openStore();
    const event = { type: "phase", name: "before" };
    await store.append(lab, [event as LabEvent]);
    event.name = "after";
    expect(await store.read(lab)).toEqual([phase("before")]);
    await store.close();
  });

  test("the first create key wins, among simultaneous callers and after reopening", async () => {
    const { store, reopen } = await openStore();
    expect(await Promise.all(["first", "second"].map(store.createKey))).toEqual(["first", "first"]);
    const again = (await reopen?.()) ?? store;
    expect(await again.createKey("third")).toBe("first");
    expect([...(await again.labs()).keys()]).toEqual([]);
    await again.close();
  });

  test("data survives reopening", async () => {
    const { store, reopen } = await openStore();
    if (reopen === null) return;
    await store.append(lab, [phase("one")]);
    await store.appendTrace(lab, pod, [chunkOf([note("mumbai", 3)])]);
    const again = await reopen();
    await again.append(lab, [phase("two")]);
    expect(await again.read(lab)).toEqual([phase("one"), phase("two")]);
    expect((await again.traceSummary(lab, pod)).lastE).toEqual({ mumbai: 3 });
    await again.close();
  });
});

describe.skipIf(!hasRedis)("the shared Redis store", () => {
  test("fences a lab's previous owner", async () => {
    const [before, now] = [await openRedis(15, 1), await openRedis(15, 2)];
    await before.append(lab, [phase("one")]);
    await now.read(lab);
    await now.append(lab, [phase("two")]);
    const refused = { code: "REDIS_FENCED" };
    await expect(before.append(lab, [phase("of a zombie")])).rejects.toMatchObject(refused);
    await expect(before.appendTrace(lab, pod, [chunkOf([note("mumbai", 1)])])).rejects.toMatchObject(refused);
    await expect(before.trimTrace(lab, pod, 0)).rejects.toMatchObject(refused);
    await expect(before.erase(lab)).rejects.toMatchObject(refused);
    expect(await now.read(lab)).toEqual([phase("one"), phase("two")]);
    await now.erase(lab);
    await expect(before.append(lab, [phase("risen")])).rejects.toMatchObject(refused);
    expect([...(await now.labs()).keys()]).toEqual([]);
    await Promise.all([before.close(), now.close()]);
  });

  test("rewrites entries lost in a Redis restart before appending", async () => {
    const store = await openRedis(14, 1);
    const client = new Redis(redis?.port ?? 0, { db: 14 });
    await store.append(lab, [phase("one"), phase("two")]);
    await store.appendTrace(lab, pod, [chunkOf([note("mumbai", 1)])]);
    await client.flushdb();
    await store.append(lab, [phase("three")]);
    await store.appendTrace(lab, pod, [chunkOf([note("mumbai", 2)])]);
    expect(await store.read(lab)).toEqual([phase("one"), phase("two"), phase("three")]);
    expect((await eventsOf(store)).map(({ e }) => e)).toEqual([1, 2]);
    expect(await store.traceSummary(lab, pod)).toEqual({ events: 2, lastE: { mumbai: 2 } });
    await Promise.all([store.close(), client.quit()]);
  });
});
