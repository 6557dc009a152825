import { roomCheckLab } from "../../lib/protocol/lab/room-check";
import { newSecret } from "../secrets";
import { keys, script } from "../store/redis";
import { withRedisTimeout } from "../store/redis-store";
import { createLease, type LeaseOptions, leaseMs } from "./lease";

/** Which server owns a lab. `nowhere`: it does not exist. `unknown`: the owner cannot be determined at present. */
export type LabLocation =
  | { readonly at: "here" }
  | { readonly at: "peer"; readonly url: string }
  | { readonly at: "nowhere" }
  | { readonly at: "unknown" };

/**
 * The labs that this server owns while its lease is valid. Each write carries the fencing token issued when the lab
 * was acquired, and Redis rejects it once a higher one exists.
 */
export type Ownership = {
  readonly isLeased: () => boolean;
  /** Finds a lab's owner, acquiring the lab if it has none. */
  readonly find: (lab: string) => Promise<LabLocation>;
  /** Reserves a code for a new lab. False if it is taken. */
  readonly reserve: (lab: string) => Promise<boolean>;
  /** Releases a lab to the next server that receives a request for it. */
  readonly release: (lab: string) => Promise<void>;
  readonly fenceOf: (lab: string) => number;
  /** Gives up all labs and the lease, so that other servers can take over at once. */
  readonly leave: () => Promise<void>;
};

export type OwnershipOptions = Pick<LeaseOptions, "redis" | "url" | "onLapsed" | "onError"> & {
  /** Resumes a lab that this server still owns after an interruption. Rejects if it cannot. */
  readonly resume: (lab: string) => Promise<void>;
  /** Called when this server no longer owns the lab. */
  readonly onLost: (lab: string) => void;
};

const redisTimeoutMs = 1_000;
const retryMs = 100;
const reservedMs = 60_000;
/** Longer than a lease, so the lab has an owner by then unless Redis is unavailable. */
const findWithinMs = 4_000;

/**
 * Acquires an unowned lab. Returns `here` with the fencing token, `peer` with the owner's URL, `nowhere` if the lab
 * does not exist, or `wait` if the owner has missed renewals or takeovers are not yet allowed. A token is
 * max(previous + 1, Redis time in ms), so tokens increase even if Redis has lost the previous one.
 */
const takeLab = script(`
  local me, mustExist, mayTake, servers, silent = ARGV[1], ARGV[2], ARGV[3], ARGV[4], tonumber(ARGV[5])
  local owner, fence = unpack(redis.call('HMGET', KEYS[1], 'server', 'fence'))
  if owner == me then return {'here', fence} end
  if owner and owner ~= '' then
    local url = redis.call('GET', servers .. owner)
    if url and redis.call('PTTL', servers .. owner) < silent then return {'wait', ''} end
    if url then return {'peer', url} end
    if mayTake == '0' then return {'wait', ''} end
  end
  if mustExist == '1' and redis.call('EXISTS', KEYS[2]) == 0 then return {'nowhere', ''} end
  if redis.call('EXISTS', servers .. me) == 0 then return {'wait', ''} end
  local time = redis.call('TIME')
  local number = math.max(tonumber(fence or 0) + 1, time[1] * 1000 + math.floor(time[2] / 1000))
  redis.call('HSET', KEYS[1], 'server', me, 'fence', string.format('%.0f', number))
  return {'here', string.format('%.0f', number)}
`);

/** Rewrites a lab's owner in case Redis lost it. Returns 0 if another server has a higher fencing token. */
const holdLab = script(`
  if tonumber(redis.call('HGET', KEYS[1], 'fence') or 0) > tonumber(ARGV[2]) then return 0 end
  redis.call('HSET', KEYS[1], 'server', ARGV[1], 'fence', ARGV[2])
  return 1
`);

const releaseLab = script(`
  if redis.call('HGET', KEYS[1], 'server') == ARGV[1] then redis.call('HSET', KEYS[1], 'server', '') end
`);

/** Acquires this server's lease. Labs are then acquired on demand. */
export async function createOwnership(options: OwnershipOptions): Promise<Ownership> {
  const { redis, onError } = options;
  const me = newSecret();
  /** Fencing tokens of the labs that this server owns. */
  const fences = new Map<string, string>();
  const finding = new Map<string, Promise<LabLocation>>();
  const lease = await createLease({
    ...options,
    server: me,
    afterGap: async () => void (await Promise.all([...fences].map(([lab, fence]) => hold(lab, fence)))),
  });

  async function hold(lab: string, fence: string): Promise<void> {
    const isMine = Number(await holdLab(redis, [keys.owner(lab)], [me, fence])) === 1;
    try {
      if (isMine) return await options.resume(lab);
    } catch (error) {
      onError(error);
    }
    fences.delete(lab);
    options.onLost(lab);
  }

  async function take(lab: string, mustExist: boolean): Promise<LabLocation | null> {
    const flags = [mustExist, lease.mayTake()].map((flag) => (flag ? "1" : "0"));
    const redisKeys = [keys.owner(lab), keys.log(lab, "events")];
    const reply = takeLab(redis, redisKeys, [me, ...flags, keys.server(""), leaseMs / 2]);
    const [at, value] = (await withRedisTimeout(redisTimeoutMs, reply)) as readonly [string, string];
    if (at === "nowhere") return { at };
    if (at === "peer") return { at, url: value };
    if (at !== "here") return null;
    fences.set(lab, value);
    return { at };
  }

  /** Finds the lab's owner, or takes the lab. Where the owner is dead, this waits for the end of its lease. */
  async function search(lab: string): Promise<LabLocation> {
    const endsAt = performance.now() + findWithinMs;
    while (lease.isRunning() && performance.now() < endsAt) {
      const where = await take(lab, lab !== roomCheckLab);
      if (where !== null) return where;
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
    return { at: "unknown" };
  }

  async function release(lab: string): Promise<void> {
    fences.delete(lab);
    await releaseLab(redis, [keys.owner(lab)], [me]);
  }

  return {
    isLeased: lease.isRunning,
    find(lab) {
      if (fences.has(lab) && lease.isRunning()) return Promise.resolve({ at: "here" });
      const found = finding.get(lab) ?? search(lab).finally(() => finding.delete(lab));
      finding.set(lab, found);
      return found;
    },
    async reserve(lab) {
      if ((await withRedisTimeout(redisTimeoutMs, redis.exists(keys.owner(lab)))) === 1) return false;
      if ((await take(lab, false))?.at !== "here") return false;
      // The reservation expires if no lab is created. The lab's first event sets the real expiry.
      await redis.pexpire(keys.owner(lab), reservedMs);
      return true;
    },
    release,
    fenceOf: (lab) => Number(fences.get(lab) ?? 0),
    async leave() {
      await withRedisTimeout(redisTimeoutMs, Promise.all([...fences.keys()].map(release))).catch(onError);
      await lease.end();
    },
  };
}
