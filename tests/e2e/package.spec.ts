import { type ChildProcess, execFileSync, execSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  chownSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContext, expect, test } from "@playwright/test";
import { freePort } from "../support/free-port";
import { createLab } from "./lab-server";
import { openClass, primaryOf, putUntilOk, until, waitForMesh } from "./tabs";

const { version } = JSON.parse(readFileSync("package.json", "utf8")) as { readonly version: string };
const packed = `faultline-${version}.tgz`;

/** A temporary folder that holds only the package. It stands in for `/` in the Dockerfile's steps. */
let folder: string;
/** A clean environment that shares only npm's download cache. */
let env: NodeJS.ProcessEnv;

// Each installation unpacks Next.js.
test.describe.configure({ timeout: 600_000 });

test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "faultline-package-"));
  for (const name of ["tmp", "cache"]) mkdirSync(join(folder, name));
  execFileSync("npm", ["pack", "--loglevel=warn", "--ignore-scripts", "--pack-destination", folder], {
    stdio: "inherit",
  });
  const npmCache = execFileSync("npm", ["config", "get", "cache"], { encoding: "utf8" }).trim();
  symlinkSync(join(npmCache, "_cacache"), join(folder, "cache", "_cacache"));
  env = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^npm_(?!config_registry)/.test(name)),
    ),
    NODE_ENV: "production",
    npm_config_cache: join(folder, "cache"),
    npm_config_prefer_offline: "true",
  };
});
test.afterAll(() => rmSync(folder, { recursive: true }));

test("npx starts a working server from the tarball in an empty folder", async ({ context }) => {
  await startAndWrite(context, `./${packed}`);
});

test("the package simulates a scenario and checks its trace", () => {
  const faultline = (...args: string[]) =>
    spawnSync("npx", ["--yes", `./${packed}`, ...args], { cwd: folder, env, encoding: "utf8" });
  const simulated = faultline("sim", "--scenario", "write-that-vanished", "--trace", "run.jsonl");
  expect(JSON.parse(simulated.stdout).metrics.lostWrites).toBeGreaterThan(0);
  expect(faultline("check", "run.jsonl").stdout).toContain('"verdict":');
});

test("npx builds and starts a working server from a git URL @untimed @full", async ({ context }) => {
  test.skip(!existsSync(".git"), "only a clone has an address");
  // npm clones the repository, installs the dev dependencies and builds.
  test.setTimeout(test.info().project.timeout);
  await startAndWrite(context, "--allow-git=all", `git+file://${process.cwd()}`);
});

async function startAndWrite(context: BrowserContext, ...source: readonly string[]): Promise<void> {
  const port = await freePort();
  const npx = spawn("npx", ["--yes", ...source], {
    cwd: folder,
    env: { ...env, PORT: String(port) },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const server = { origin: `http://localhost:${port}` };
  const output = await textUntil(npx, "This QR code opens");
  expect(output).toContain(server.origin);
  expect(output).toContain("▄▄▄▄▄");
  const lab = await createLab(server, { preset: "postgres-async", sites: 2 });
  const tabs = await openClass(context, server, lab, 2);
  await waitForMesh(tabs, "direct");
  await putUntilOk(await primaryOf(tabs), "seat", "A1");
  for (const tab of tabs) await until(tab, "has it", ({ keys }) => "seat" in keys);
  await stop(npx);
}

const read = (name: string) => readFileSync(join("server", "deploy", name), "utf8");

/** Parses the `NAME=value` pairs of a Dockerfile or systemd unit, with paths under `folder`. */
function parseEnv(text: string): NodeJS.ProcessEnv {
  return Object.fromEntries(
    [...inFolder(text).matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [name, value]),
  );
}

/** Moves `/tmp`, `/data` and `/var` paths under `folder`. */
function inFolder(text: string): string {
  return text.replaceAll(/(?<=[\s=])\/(?=tmp|data|var)/g, `${folder}/`);
}

test("the Dockerfile's steps and the systemd command work in an empty folder as an unprivileged user @full", async () => {
  const stage =
    read("Dockerfile")
      .split(/^FROM .*$/m)
      .at(-1) ?? "";
  const all = (name: string) =>
    [...stage.matchAll(new RegExp(`^${name} (.*)$`, "gm"))].map(([, text = ""]) => text);
  const [user = 0] = [1000, process.getuid?.() ?? 0].filter(
    (uid) => spawnSync(process.execPath, ["-v"], { uid }).status === 0,
  );
  chmodSync(folder, 0o755);
  const bin = { npm_config_prefix: folder, PATH: `${join(folder, "bin")}:${process.env.PATH}` };
  const settings = parseEnv(all("ENV").join(" "));
  const containerEnv = { ...env, ...bin, ...settings, PORT: String(await freePort()) };

  expect(all("COPY")).toEqual(["--from=build /build/faultline-*.tgz /tmp/"]);
  copyFileSync(join(folder, packed), join(folder, "tmp", packed));
  for (const step of all("RUN"))
    execFileSync("sh", ["-c", inFolder(step).replaceAll("1000", String(user))], {
      env: containerEnv,
      stdio: "inherit",
      // Playwright's timeout cannot interrupt a synchronous call.
      timeout: test.info().timeout,
    });

  const [start = "", check = ""] = [/^CMD (.*)$/m, /^HEALTHCHECK .*?CMD (.*)$/m].map(
    (line) => line.exec(stage)?.[1],
  );
  const [program, ...args] = JSON.parse(check) as [string, ...string[]];
  const isHealthy = () => spawnSync(program, args, { env: containerEnv, uid: user }).status === 0;
  const unit = /^ExecStart=(.*)$/m.exec(read("faultline.service"))?.[1] ?? "";
  // `docker exec` has the container's settings and user. `sudo` has neither.
  const inContainer = /docker exec faultline (.*?) +#/.exec(read("Dockerfile"))?.[1] ?? "";
  const withSudo = /`sudo (.*?)`/.exec(read("faultline.service"))?.[1] ?? "";
  const deployments = [
    { start: JSON.parse(start), showKey: inContainer, shell: { env: containerEnv, uid: user } },
    {
      start: unit.split(" "),
      showKey: withSudo.replace("/var/lib/faultline", settings.DATA_DIR ?? ""),
      shell: { env: { ...env, ...bin } },
    },
  ];
  for (const { start, showKey, shell } of deployments) {
    expect(isHealthy()).toBe(false);
    const [command, ...rest] = start as [string, ...string[]];
    const server = spawn(command, rest, {
      env: containerEnv,
      uid: user,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const log = await textUntil(server, "key --data-dir");
    expect(isHealthy()).toBe(true);
    const [, key = ""] = execSync(showKey, { ...shell, encoding: "utf8" })
      .trim()
      .split("#create-key=");
    expect(log).not.toContain(key);
    const url = `http://localhost:${containerEnv.PORT}/api/labs`;
    const proxied = { "content-type": "application/json", "x-forwarded-for": "198.51.100.7" };
    const create = async (headers: Record<string, string>) =>
      (await fetch(url, { method: "POST", headers, body: "{}" })).status;
    expect(await create(proxied)).toBe(401);
    expect(await create({ ...proxied, authorization: `Bearer ${key}` })).toBe(201);
    for (const path of [
      "/lab/K7M2PQ",
      "/solo",
      "/learn",
      "/learn/lecture-1",
      "/news",
      "/docs/presets",
      "/docs/search.json",
      "/docs/images/console.webp",
      "/news/pagerduty-2013.png",
      "/icon.svg",
    ])
      expect((await fetch(`http://localhost:${containerEnv.PORT}${path}`)).status, path).toBe(200);
    expect(await stop(server)).toBe(0);
  }

  // After a restore by root, the service must still run as its own user.
  const faultline = (...args: string[]) =>
    execFileSync("faultline", args, { env: containerEnv, encoding: "utf8" });
  const copy = join(folder, "copy.db");
  faultline("backup", copy);
  faultline("restore", copy);
  const again = spawn("faultline", { env: containerEnv, uid: user, stdio: ["ignore", "pipe", "inherit"] });
  await textUntil(again, "Faultline is running");
  await createLab({ origin: `http://localhost:${containerEnv.PORT}` }, {});
  await stop(again);

  const database = join(settings.DATA_DIR ?? "", "faultline.db");
  if (process.getuid?.() !== 0) return;
  chownSync(database, 0, 0);
  const { stderr, status } = spawnSync("faultline", { env: containerEnv, uid: user, encoding: "utf8" });
  expect(stderr).toContain(`${database} belongs to user 0, and Faultline runs as user ${user}`);
  expect(status).toBe(1);
});

/** Reads stdout until it contains `marker`. */
async function textUntil(child: ChildProcess, marker: string): Promise<string> {
  let output = "";
  for await (const text of child.stdout?.setEncoding("utf8").iterator({ destroyOnReturn: false }) ?? []) {
    output += text;
    if (output.includes(marker)) return output;
  }
  throw new Error(`it ended without saying “${marker}”: ${output}`);
}

async function stop(child: ChildProcess): Promise<number | null> {
  const ended = once(child, "exit");
  child.kill("SIGTERM");
  const [status] = await ended;
  return status;
}
