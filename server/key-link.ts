/** The link that gives a browser the server's own key for creating labs, and the `key` command that shows it. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { z } from "zod";
import { err, ok, type Result } from "../lib/kernel/result";
import { classOrigin } from "./addresses";
import { type Config, readConfig } from "./config";
import { commands } from "./place";
import { explainStartError } from "./start-error";
import { keys } from "./store/redis";
import { withAttached } from "./store/sqlite.js";

export const keyLink = (origin: string, key: string) => `${origin}/#create-key=${key}`;

/** It names the server's settings, which another shell does not have. `REDIS_URL` may hold a password. */
export function keyCommand({ redisUrl, dataDir }: Config, origin: string): string {
  const store = redisUrl === null ? `--data-dir "${resolve(dataDir)}"` : "--redis-url <as before>";
  return `${commands.withFlags} key ${store} --public-url ${origin}`;
}

/** Runs the `key` subcommand. It only reads, so the server may be running. */
export async function showKeyLink(): Promise<void> {
  const config = readConfig(process.env);
  const link = config.ok
    ? await findKeyLink(config.value).catch((error) => err(explainStartError(error, config.value)))
    : config;
  if (link.ok) process.stdout.write(`${link.value}\n`);
  else process.stderr.write(`${link.error}\n`);
  process.exitCode = link.ok ? 0 : 1;
}

async function findKeyLink(config: Config): Promise<Result<string, string>> {
  const { redisUrl, dataDir, port } = config;
  if (config.createKey !== null) return err("CREATE_KEY is set, so enter that when the page asks.");
  const key = redisUrl === null ? keyInFolder(dataDir) : await keyInRedis(redisUrl);
  if (key !== null) return ok(keyLink(classOrigin(config, port) ?? `http://localhost:${port}`, key));
  const place = redisUrl === null ? `the data folder ${resolve(dataDir)}` : "Redis";
  return err(
    `There is no key in ${place}. A server makes one when it first starts there without CREATE_KEY.`,
  );
}

const rowsSchema = z.array(z.object({ value: z.string() }));

function keyInFolder(dataDir: string): string | null {
  const file = join(dataDir, "faultline.db");
  if (!existsSync(file)) return null;
  return withAttached(file, ({ run }) => {
    const read = (sql: string) => rowsSchema.parse(run(sql))[0]?.value ?? null;
    const hasTable =
      read("SELECT name AS value FROM attached.sqlite_master WHERE name = 'settings'") !== null;
    return hasTable ? read("SELECT value FROM settings WHERE name = 'create-key'") : null;
  });
}

async function keyInRedis(url: string): Promise<string | null> {
  const { Redis } = await import("ioredis");
  const redis = new Redis(url, { retryStrategy: () => null, commandTimeout: 5_000 }).on("error", () => {});
  try {
    return await redis.get(keys.createKey);
  } catch (cause) {
    throw Object.assign(new Error(cause instanceof Error ? cause.message : ""), { code: "REDIS_GONE" });
  } finally {
    redis.disconnect();
  }
}
