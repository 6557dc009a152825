import { createHash } from "node:crypto";
import type { Redis } from "ioredis";

/** The Redis key layout. */
export const keys = {
  /** A live server's URL. Expires with its lease. */
  server: (id: string) => `faultline:server:${id}`,
  /** A lab's owner and fencing token. */
  owner: (lab: string) => `faultline:${lab}:owner`,
  /** A stream: `events` for the lab's log, or a pod id for that pod's trace. */
  log: (lab: string, name: string) => `faultline:${lab}:log:${name}`,
  /** The next entry number and counters of each of a lab's logs. */
  counts: (lab: string) => `faultline:${lab}:counts`,
  /** The format version (`storeVersion`). */
  version: "faultline:version",
  /** Every lab code ever used. Unlike the labs, this set never expires. */
  codes: "faultline:codes",
  /** The key for creating labs, unless `CREATE_KEY` sets one. */
  createKey: "faultline:create-key",
} as const;

/** Resolves if Redis accepts a write. A read would also succeed at a replica. */
export async function probeWritable(redis: Redis): Promise<void> {
  await redis.set("faultline:check", 1, "PX", 1_000);
}

/**
 * Whether Redis refuses a command whose keys are in different hash slots, as our scripts' keys are. Unlike `INFO`,
 * this needs no further permission. Any other failure is left to `probeWritable`.
 */
export function isClustered(redis: Redis): Promise<boolean> {
  return redis.exists(keys.version, keys.codes).then(
    () => false,
    (error: unknown) => ["CROSSSLOT", "CLUSTERDOWN"].some((prefix) => isRefusal(error, prefix)),
  );
}

type Script = (
  redis: Redis,
  keys: readonly string[],
  values: readonly (string | number | Buffer)[],
) => Promise<unknown>;

/** Wraps a Lua script, which Redis runs atomically. */
export function script(lua: string): Script {
  const sha = createHash("sha1").update(lua).digest("hex");
  return async (redis, names, values) => {
    const rest = [names.length, ...names, ...values] as const;
    try {
      return await redis.evalsha(sha, ...rest);
    } catch (error) {
      // A restart empties Redis's script cache.
      if (!isRefusal(error, "NOSCRIPT")) throw withErrorCode(error);
      return redis.eval(lua, ...rest).catch((again: unknown) => {
        throw withErrorCode(again);
      });
    }
  };
}

/**
 * A script that only the lab's owner may run. `KEYS[1]` is the owner key and `ARGV[1]` the caller's fencing token. It
 * fails if Redis has seen a higher token.
 */
export function fencedScript(lua: string): Script {
  return script(`
  local fence, highest = tonumber(ARGV[1]), tonumber(redis.call('HGET', KEYS[1], 'fence') or 0)
  if highest > fence then return redis.error_reply('FENCED another server has this lab') end
  if highest < fence then redis.call('HSET', KEYS[1], 'fence', ARGV[1]) end
  ${lua}`);
}

/** Whether a write was rejected because another server has taken over the lab. */
export function isFenced(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "REDIS_FENCED";
}

function isRefusal(error: unknown, prefix: string): boolean {
  return error instanceof Error && error.message.startsWith(prefix);
}

/** Sets `code` from Redis's error prefix, such as `REDIS_FENCED`, `REDIS_OOM` or `REDIS_READONLY`. */
function withErrorCode(error: unknown): unknown {
  const prefix = error instanceof Error ? /^[A-Z]+\b/.exec(error.message)?.[0] : undefined;
  return error instanceof Error ? Object.assign(error, { code: `REDIS_${prefix ?? "GONE"}` }) : error;
}
