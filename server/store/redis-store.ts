import type { Redis } from "ioredis";
import { z } from "zod";
import { type LabCode, labCodeSchema } from "../../lib/protocol/ids";
import {
  countEvents,
  encodeEvent,
  expiryIn,
  type LabStore,
  packLines,
  tryParseJson,
  unpackLines,
} from "./lab-store";
import { fencedScript, keys, probeWritable, script } from "./redis";
import { restoreLab } from "./restore/lab";

/** The store shared by several servers. Every write carries a fencing token, and Redis rejects stale ones. */
export type RedisStore = LabStore & {
  /** Rewrites entries lost in a Redis restart. Rejects if another server owns the lab. */
  readonly restore: (lab: string) => Promise<void>;
  /** Drops the cache of a lab that this server no longer owns. */
  readonly forget: (lab: string) => void;
};

/** Cached state of a lab that this server owns. */
type LabCache = { endsAtMs: number | null; readonly logs: Map<string, RedisLog> };

const eventsLog = "events";
/**
 * Redis syncs its file at least once a second, so trace entries older than this survive its restart and need not be
 * remembered.
 */
const traceKeptMs = 10_000;
/** Extra TTL in Redis, so that an expired lab's owner can erase it and notify its pages first. */
const expiryGraceMs = 60_000;
const checkMs = 1_000;

const erase = fencedScript(`
  for _, field in ipairs(redis.call('HKEYS', KEYS[2])) do
    if string.sub(field, 1, 5) == 'next ' then redis.call('DEL', ARGV[2] .. string.sub(field, 6)) end
  end
  redis.call('DEL', KEYS[2])
  -- Writes that are still on their way carry a lower fencing number, so they cannot bring the lab back.
  redis.call('HSET', KEYS[1], 'server', '', 'fence', string.format('%.0f', fence + 1))
  redis.call('PEXPIRE', KEYS[1], 86400000)
`);

/** Removes the oldest entries while enough events remain; answers how many events were removed. */
const trim = fencedScript(`
  local held, dropped = tonumber(redis.call('HGET', KEYS[3], ARGV[3]) or 0), 0
  while true do
    local oldest = redis.call('XRANGE', KEYS[2], '-', '+', 'COUNT', 1)[1]
    if not oldest then break end
    local events = tonumber(string.match(oldest[2][2], '^(%d+) '))
    if held - dropped - events < tonumber(ARGV[2]) then break end
    redis.call('XDEL', KEYS[2], oldest[1])
    dropped = dropped + events
  end
  if dropped > 0 then redis.call('HINCRBY', KEYS[3], ARGV[3], -dropped) end
  return dropped
`);

/** Reads first, so that a Redis that is out of memory still answers. */
const setOnce = script(`
  if redis.call('EXISTS', KEYS[1]) == 0 then redis.call('SET', KEYS[1], ARGV[1]) end
  return redis.call('GET', KEYS[1])
`);

export function createRedisStore(redis: Redis, fenceOf: (lab: LabCode) => number): RedisStore {
  const known = new Map<string, LabCache>();

  function cacheOf(lab: LabCode): LabCache {
    const cache = known.get(lab) ?? { endsAtMs: null, logs: new Map<string, RedisLog>() };
    known.set(lab, cache);
    return cache;
  }

  function logOf(lab: LabCode, name: string, found?: readonly string[]): RedisLog {
    const cache = cacheOf(lab);
    const log =
      (found === undefined ? cache.logs.get(name) : undefined) ??
      createRedisLog({
        redis,
        lab,
        name,
        fence: () => fenceOf(lab),
        ...(found === undefined ? {} : { found }),
        endsAtMs: () => (cache.endsAtMs === null ? null : Math.ceil(cache.endsAtMs + expiryGraceMs)),
        // Retain all lab events, so that any lost in a Redis restart can be rewritten.
        keptMs: name === eventsLog ? Number.POSITIVE_INFINITY : traceKeptMs,
      });
    cache.logs.set(name, log);
    return log;
  }

  async function eventsOf(lab: LabCode): Promise<readonly string[]> {
    const entries = await redis.xrange(keys.log(lab, eventsLog), "-", "+");
    return entries.map(([, [, json = ""]]) => json);
  }

  const store: RedisStore = {
    async labs() {
      const labs = new Map<LabCode, number | null>();
      const pattern = keys.log("*", eventsLog);
      for await (const names of redis.scanStream({ match: pattern, count: 1_000 }))
        await Promise.all(
          (names as string[]).map(async (name) => {
            const leftMs = await redis.pttl(name);
            const endsAtMs = leftMs < 0 ? null : Date.now() + leftMs - expiryGraceMs;
            labs.set(labCodeSchema.parse(name.split(":")[1]), endsAtMs);
          }),
        );
      return labs;
    },
    async read(lab, labTtlMs = null) {
      const found = await eventsOf(lab);
      // Another server may have written since this one last had the lab.
      known.delete(lab);
      cacheOf(lab).endsAtMs = expiryOf(found);
      logOf(lab, eventsLog, found);
      return restoreLab(found, labTtlMs, (added) => store.append(lab, added));
    },
    endOf: async (lab) => expiryOf(await eventsOf(lab)),
    async append(lab, events) {
      const cache = cacheOf(lab);
      cache.endsAtMs = expiryIn(events) ?? cache.endsAtMs;
      await logOf(lab, eventsLog).append(events.map((event) => ({ data: encodeEvent(event) })));
      if (events.some(({ type }) => type === "created")) await redis.sadd(keys.codes, lab);
    },
    async appendTrace(lab, pod, chunks) {
      const highest: Record<string, number> = {};
      for (const { site, lastE } of chunks)
        highest[`${pod} ${site}`] = Math.max(highest[`${pod} ${site}`] ?? 0, lastE);
      const lines = await packLines(chunks.map((chunk) => chunk.lines).join(""));
      const events = countEvents(chunks);
      const data = Buffer.concat([Buffer.from(`${events} `), lines]);
      await logOf(lab, pod).append([{ data, sums: { [pod]: events }, highest }]);
    },
    async readTrace(lab, pod, after) {
      const [entry] = await redis.xrangeBuffer(keys.log(lab, pod), `${after + 1}-0`, "+", "COUNT", 1);
      const data = entry?.[1][1];
      if (entry === undefined || data === undefined) return null;
      const row = Number.parseInt(entry[0].toString(), 10);
      return { row, lines: await unpackLines(data.subarray(data.indexOf(" ") + 1)) };
    },
    async traceSummary(lab, pod) {
      const counts = Object.entries(await redis.hgetall(keys.counts(lab)));
      const ofSites = counts.filter(([field]) => field.startsWith(`${pod} `));
      return {
        events: Number(counts.find(([field]) => field === pod)?.[1] ?? 0),
        lastE: Object.fromEntries(ofSites.map(([field, e]) => [field.slice(pod.length + 1), Number(e)])),
      };
    },
    async trimTrace(lab, pod, keep) {
      const redisKeys = [keys.owner(lab), keys.log(lab, pod), keys.counts(lab)];
      return Number(await trim(redis, redisKeys, [fenceOf(lab), keep, pod]));
    },
    async erase(lab) {
      await redis.sadd(keys.codes, lab);
      await erase(redis, [keys.owner(lab), keys.counts(lab)], [fenceOf(lab), keys.log(lab, "")]);
      known.delete(lab);
    },
    async hasEnded(lab) {
      const [had, has] = await Promise.all([
        redis.sismember(keys.codes, lab),
        redis.exists(keys.log(lab, eventsLog)),
      ]);
      return had === 1 && has === 0;
    },
    createKey: async (candidate) => z.string().parse(await setOnce(redis, [keys.createKey], [candidate])),
    async restore(lab) {
      await Promise.all([...(known.get(lab)?.logs.values() ?? [])].map((log) => log.restore()));
    },
    forget: (lab) => void known.delete(lab),
    async check() {
      await withRedisTimeout(checkMs, probeWritable(redis));
    },
    async space() {
      const info = await withRedisTimeout(checkMs, redis.info("memory"));
      const read = (name: string) => Number(new RegExp(`^${name}:(\\d+)`, "m").exec(info)?.[1] ?? 0);
      const bytes = read("used_memory");
      return { bytes, freeBytes: Math.max(0, (read("maxmemory") || read("total_system_memory")) - bytes) };
    },
    async close() {
      await withRedisTimeout(checkMs, redis.quit()).catch(() => redis.disconnect());
    },
  };
  return store;
}

const expiryOf = (events: readonly string[]) => expiryIn(events.map(tryParseJson));

/** Adds a timeout, since the Redis client retries indefinitely. */
export function withRedisTimeout<T>(ms: number, answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const gone = Object.assign(new Error("Redis is not responding"), { code: "REDIS_GONE" });
    const timer = setTimeout(() => reject(gone), ms);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * A log entry and its updates to counters that survive trimming: `sums` are added, and `highest` keeps the maximum.
 */
type NewEntry = {
  readonly data: string | Buffer;
  readonly sums?: Readonly<Record<string, number>>;
  readonly highest?: Readonly<Record<string, number>>;
};
type Entry = NewEntry & { readonly number: number; readonly atMs: number };

/** A single-writer log in Redis, numbered consecutively from 1. */
type RedisLog = {
  readonly append: (entries: readonly NewEntry[]) => Promise<void>;
  /** Rewrites entries lost in a Redis restart. */
  readonly restore: () => Promise<void>;
};

type RedisLogOptions = {
  readonly redis: Redis;
  readonly lab: LabCode;
  readonly name: string;
  /** This server's fencing token for the lab. */
  readonly fence: () => number;
  /** When the lab's keys expire; null for never. */
  readonly endsAtMs: () => number | null;
  /** How long written entries are retained in memory, in case Redis restarts without them. */
  readonly keptMs: number;
  /** The log's existing entries, if already read. */
  readonly found?: readonly string[];
};

/**
 * Appends entries from number `first` and returns the next free number. Idempotent: existing entries are skipped.
 * Writes nothing after a gap unless `mayLeap`.
 */
const write = fencedScript(`
  local first, endsAt, name, mayLeap = tonumber(ARGV[2]), ARGV[3], ARGV[4], ARGV[5]
  local next = tonumber(redis.call('HGET', KEYS[3], 'next ' .. name) or 1)
  if first > next and mayLeap == '0' then return next end
  for n = 6, #ARGV, 2 do
    local number = first + (n - 6) / 2
    if number >= next then
      redis.call('XADD', KEYS[2], string.format('%.0f-1', number), 'data', ARGV[n])
      local counts = cjson.decode(ARGV[n + 1])
      for field, by in pairs(counts.sums) do redis.call('HINCRBY', KEYS[3], field, by) end
      for field, value in pairs(counts.highest) do
        if value > tonumber(redis.call('HGET', KEYS[3], field) or 0) then redis.call('HSET', KEYS[3], field, value) end
      end
      next = number + 1
    end
  end
  redis.call('HSET', KEYS[3], 'next ' .. name, string.format('%.0f', next))
  if endsAt == '' then return next end
  for _, key in ipairs(KEYS) do redis.call('PEXPIREAT', key, endsAt) end
  -- An event may renew the lab, and the traces of its past acts are never written again.
  if name == '${eventsLog}' then
    local logs = string.sub(KEYS[2], 1, -#name - 1)
    for _, field in ipairs(redis.call('HKEYS', KEYS[3])) do
      if string.sub(field, 1, 5) == 'next ' then redis.call('PEXPIREAT', logs .. string.sub(field, 6), endsAt) end
    end
  end
  return next
`);

function createRedisLog(options: RedisLogOptions): RedisLog {
  const { redis, lab, name, keptMs } = options;
  const redisKeys = [keys.owner(lab), keys.log(lab, name), keys.counts(lab)];
  let kept: readonly Entry[] = (options.found ?? []).map((data, n) => ({ data, number: n + 1, atMs: now() }));
  /** The next entry number; null until read from Redis. */
  let next = options.found === undefined ? null : kept.length + 1;
  let queue: Promise<unknown> = Promise.resolve();

  async function send(first: number, entries: readonly Entry[], mayLeap: boolean): Promise<number> {
    const head = [options.fence(), first, options.endsAtMs() ?? "", name, mayLeap ? "1" : "0"];
    const body = entries.flatMap(({ data, sums = {}, highest = {} }) => [
      data,
      JSON.stringify({ sums, highest }),
    ]);
    return Number(await write(redis, redisKeys, [...head, ...body]));
  }

  async function append(added: readonly NewEntry[]): Promise<void> {
    const first = next ?? (await send(1, [], true));
    const entries = added.map((entry, n) => ({ ...entry, number: first + n, atMs: now() }));
    const end = first + added.length;
    const known = [...kept, ...entries];
    const reached = await send(first, entries, false);
    const lost = known.filter(({ number }) => number >= reached);
    const [oldest] = lost;
    if (reached < end && oldest !== undefined) await send(oldest.number, lost, true);
    kept = known.filter(({ atMs }) => now() - atMs < keptMs);
    next = end;
  }

  /** Serialises appends, since each entry's number depends on the previous write. */
  function enqueueAppend(entries: readonly NewEntry[]): Promise<void> {
    const done = queue.then(() => append(entries));
    queue = done.catch(() => undefined);
    return done;
  }

  return { append: enqueueAppend, restore: () => enqueueAppend([]) };
}

function now(): number {
  return performance.now();
}
