import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Redis } from "ioredis";
import { timeoutMs } from "../schedule";
import { acknowledged, type RealSystem, type WriteResult } from "./system";

const [port, sentinelPort] = [6379, 26_379];

/** Redis servers, each with a Sentinel beside it. */
export const redis: RealSystem = {
  packages: ["redis-server"],
  versions: (of) => `Redis ${of("redis-server")} with three Sentinels`,
  // Sentinel takes over ten seconds to demote a stale primary.
  convergenceTimeoutMs: 15_000,
  prepare([first], { index, disk, network }, { setting }) {
    const primary = first?.network.address ?? "";
    // Redis and Sentinel rewrite their configuration files, so a site that restarts has the role
    // that it was last given.
    const [config, sentinel] = [join(disk, "redis.conf"), join(disk, "sentinel.conf")];
    const options = [
      ...redisOptions(disk),
      ...(index === 0 ? [] : [`replicaof ${primary} ${port}`]),
      ...(setting === undefined ? [] : [setting.name, "min-replicas-max-lag 3"]),
    ];
    const sentinelOptions = [
      `port ${sentinelPort}`,
      `dir ${disk}`,
      "protected-mode no",
      `sentinel announce-ip ${network.address}`,
      `sentinel monitor lab ${primary} ${port} 2`,
      `sentinel down-after-milliseconds lab ${timeoutMs}`,
    ];
    writeFileSync(config, `${options.join("\n")}\n`);
    writeFileSync(sentinel, `${sentinelOptions.join("\n")}\n`);
    return [`redis-server ${config}`, `redis-server ${sentinel} --sentinel`];
  },
  put: putInRedis,
  has: hasRedis,
  /** Trusts the first Sentinel that responds. */
  async find({ sites }) {
    for (const { network } of sites) {
      const named = await sendCommand(
        network.address,
        sentinelPort,
        300,
        "SENTINEL",
        "get-master-addr-by-name",
        "lab",
      ).catch(() => null);
      const [address] = Array.isArray(named) ? named : [];
      if (address !== undefined) return sites.find((site) => site.network.address === address);
    }
    return undefined;
  },
  inspect: inspectRedis,
};

/** Every write is on the disk before it is acknowledged. */
export function redisOptions(disk: string): readonly string[] {
  return [
    `port ${port}`,
    `dir ${disk}`,
    "protected-mode no",
    "appendonly yes",
    "appendfsync always",
    'save ""',
  ];
}

export async function putInRedis(
  address: string,
  key: string,
  requestTimeoutMs: number,
): Promise<WriteResult> {
  try {
    await sendCommand(address, port, requestTimeoutMs, "SET", key, "1");
    return acknowledged;
  } catch (error) {
    if (error instanceof Error && error.name === "ReplyError")
      return { status: "fail", errorMessage: error.message };
    const isIndeterminate = /timed out|ETIMEDOUT|closed/i.test(String(error));
    return { status: isIndeterminate ? "unknown" : "fail", errorMessage: null };
  }
}

export async function hasRedis(address: string, key: string, requestTimeoutMs: number): Promise<boolean> {
  return (await sendCommand(address, port, requestTimeoutMs, "EXISTS", key)) === 1;
}

export async function inspectRedis(address: string) {
  const keys = (await sendCommand(address, port, 5000, "KEYS", "*")) as readonly string[];
  const info = await sendCommand(address, port, 5000, "INFO", "replication");
  return { isPrimary: String(info).includes("role:master"), keys };
}

/** The server's data directory, which identifies the site behind a virtual IP. */
export async function redisDataDir(address: string, requestTimeoutMs: number): Promise<unknown> {
  const answer = await sendCommand(address, port, requestTimeoutMs, "CONFIG", "GET", "dir");
  return Array.isArray(answer) ? answer[1] : null;
}

/** Sends one command on a fresh connection, without retries. */
async function sendCommand(
  host: string,
  at: number,
  requestTimeoutMs: number,
  command: string,
  ...args: readonly string[]
): Promise<unknown> {
  const timeouts = { connectTimeout: requestTimeoutMs, commandTimeout: requestTimeoutMs };
  const noRetries = {
    lazyConnect: true,
    enableReadyCheck: false,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
  };
  const client = new Redis({ host, port: at, ...timeouts, ...noRetries });
  // The pending command fails with "connection closed" only; this event has the reason.
  let why: Error | null = null;
  client.on("error", (error) => {
    why ??= error;
  });
  try {
    await client.connect();
    return await client.call(command, ...args);
  } catch (error) {
    throw why ?? error;
  } finally {
    client.disconnect();
  }
}
