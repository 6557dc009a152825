import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { commandWith } from "@/server/cli-args";
import { parseCommandLine } from "../../server/cli-args";
import { packageVersion, root } from "../../server/place";
import { hasOwnSqlite } from "../support/nodes";
import { post } from "./harness";
import { startProcess } from "./process";
import { hasRedis, startRedis } from "./redis";

const folder = mkdtempSync(join(tmpdir(), "faultline-cli-"));
afterAll(() => rmSync(folder, { recursive: true }));

function faultline(args: readonly string[], env: Record<string, string> = {}) {
  const options = { cwd: root, env: { ...process.env, ...env }, encoding: "utf8" } as const;
  return spawnSync(process.execPath, ["--import", "tsx", "server/main.ts", ...args], options);
}

test("serve is the default command, and flags map to settings", () => {
  const flags = ["--port", "3001", "--data-dir=C:\\Users\\A B\\labs"];
  const value = { command: "serve", env: { PORT: "3001", DATA_DIR: "C:\\Users\\A B\\labs" } };
  for (const args of [flags, ["serve", ...flags]])
    expect(parseCommandLine(args)).toEqual({ ok: true, value });
});

test.each(["--prot 1", "--port", "--port=", "--port -1", "--port 70000", "start", "backup", "restore a b"])(
  "`%s` is refused in one line that names the argument",
  (line) => {
    const error = expect.stringMatching(new RegExp(`^.*${line.split(/[ =]/)[0]}.* See .*--help.*$`));
    expect(parseCommandLine(line.split(" "))).toEqual({ ok: false, error });
  },
);

test("--version prints the package version", () => {
  expect(faultline(["--version"]).stdout).toBe(`${packageVersion}\n`);
});

test("a flag overrides its environment variable", () => {
  const { stderr } = faultline(["backup", join(folder, "copy.db"), "--data-dir", folder], {
    DATA_DIR: "other",
  });
  expect(stderr).toBe(`There are no labs in the data folder ${folder}.\n`);
});

test("check reads the trace that sim writes", () => {
  const trace = join(folder, "trace.jsonl");
  expect(faultline(["sim", "--scenario", "write-that-vanished", "--trace", trace]).status).toBe(0);
  expect(faultline(["check", trace]).stdout).toContain('"verdict":');
});

test("if no SQLite driver loads, one line gives the cause", () => {
  // With this variable libsql looks for a local build of its binary, and finds none.
  const env = { LIBSQL_JS_DEV: "1", NODE_OPTIONS: hasOwnSqlite ? "--no-experimental-sqlite" : "" };
  const { status, stderr } = faultline(["restore", "LICENSE", "--data-dir", folder], env);
  expect(status).toBe(1);
  expect(stderr).toMatch(/^Node \S+ has no usable SQLite .* \(.*'databaseOpen'.*\)\. Install .*\n$/);
});

test("a suggested command keeps the other flags, but not their secrets", () => {
  const args = ["--port=3000", "--data-dir", "C:\\A B", "--tunnel", "--create-key", "a-key-for-this-test"];
  expect(commandWith("PORT", 3001, args).split(" -- ")[1]).toBe(
    '--tunnel --port 3001 --data-dir "C:\\A B" --create-key <as before>',
  );
});

/** The status of creating a class through a proxy, with the key in `link`. */
async function createWith(origin: string, link: string): Promise<number> {
  const key = new URLSearchParams(new URL(link).hash.slice(1)).get("create-key");
  const headers = { "x-forwarded-for": "198.51.100.7", authorization: `Bearer ${key}` };
  return (await post(`${origin}/api/labs`, {}, headers)).status;
}

test("key shows a running server's link, which outlasts a restart", async () => {
  const env = { DATA_DIR: join(folder, "keyed"), PUBLIC_URL: "https://lab.school.example" };
  expect(faultline(["key"], env)).toMatchObject({ status: 1, stderr: expect.stringContaining("no key") });
  const first = await startProcess(env);
  onTestFinished(first.kill);
  const { stdout: link } = faultline(["key"], env);
  expect(link).toMatch(/^https:\/\/lab.school.example\/#create-key=[\w-]{32}\n$/);
  await first.kill();
  const second = await startProcess(env);
  onTestFinished(second.kill);
  expect(await createWith(second.origin, link)).toBe(201);
  expect(faultline(["key"], { ...env, CREATE_KEY: "a-key-for-this-test" })).toMatchObject({
    status: 1,
    stdout: "",
  });
});

test.skipIf(!hasRedis)("key shows the link of servers on Redis", async () => {
  const redis = await startRedis();
  onTestFinished(() => redis.remove());
  const env = { DATA_DIR: folder, REDIS_URL: `redis://127.0.0.1:${redis.port}` };
  const server = await startProcess(env);
  onTestFinished(server.kill);
  expect(await createWith(server.origin, faultline(["key"], env).stdout)).toBe(201);
});
