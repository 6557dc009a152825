import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { type BrowserContext, expect, type Page, test } from "@playwright/test";
import { freePort } from "../support/free-port";
import { findCurrentNode, findWindowsNode } from "../support/nodes";
import { hasProgram } from "../support/programs";
import { storeTestArgs } from "../support/store-tests";
import { openEveryPage } from "./every-page";
import { createLab } from "./lab-server";

/** How a lecturer's computer starts and stops the launcher in a folder. */
type System = {
  readonly command: (folder: string) => readonly [program: string, ...args: string[]];
  readonly env: Readonly<Record<string, string>>;
  readonly withoutNode: Readonly<Record<string, string>>;
  readonly stop: (pid: number) => void;
};

let home: string;
let zip: string;

test.skip(!hasProgram("unzip"), "needs unzip");
test.beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "José Müller (cours) #1 "));
  zip = join(home, "faultline.zip");
  execFileSync(process.execPath, ["--import", "tsx", "server/build/portable/cli.ts", zip]);
});
test.afterAll(() => rmSync(home, { recursive: true }));

function download(name: string): string {
  execFileSync("unzip", ["-qo", zip, "-d", join(home, name)]);
  return join(home, name, "Faultline");
}

/** Under Wine, Node cannot write to a Unix pipe, so the output goes to a file. */
function launch([program, ...args]: ReturnType<System["command"]>, env: System["env"], cwd = home) {
  const log = join(mkdtempSync(join(home, "log-")), "output");
  const file = openSync(log, "a");
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env }, stdio: ["ignore", file, file] });
  const output = () => readFileSync(log, "utf8");
  return { child, output, ended: once(child, "exit").then(([status]) => ({ status, output: output() })) };
}

async function serve(system: System, folder: string) {
  const port = await freePort();
  const { child, output, ended } = launch([...system.command(folder), "--port", `${port}`], system.env);
  await expect.poll(() => child.exitCode !== null || output().includes("is running")).toBe(true);
  expect(output()).toContain("is running");
  const origin = `http://localhost:${port}`;
  return {
    origin,
    output,
    has: async ({ code }: { readonly code: string }) => (await fetch(`${origin}/api/labs/${code}`)).ok,
    async [Symbol.asyncDispose]() {
      system.stop(child.pid ?? Number.NaN);
      expect((await ended).output).not.toMatch(/"level":[56]0|Warning|Error/);
    },
  };
}

async function failOverAndMerge(page: Page, origin: string): Promise<void> {
  const headline = page.getByRole("heading", { level: 1 });
  const tab = (city: string) => page.frameLocator(`[title="${city}’s tab"]`);
  const vote = (city: string) => tab(city).getByRole("button", { name: "Vote" });
  await page.goto(`${origin}/try`);
  await page.getByRole("button", { name: "Close Mumbai" }).click();
  await expect(headline).toHaveText(/^\w+ took over in /);
  await page.getByRole("radio", { name: "Active-active" }).check();
  // A site that goes offline before it hears of the change stays in the old cluster.
  for (const city of ["Tokyo", "Mumbai"])
    await expect(tab(city).getByRole("definition")).toHaveText(["0", "0"]);
  await page.getByRole("switch", { name: "Wi-Fi Tokyo" }).click();
  await expect(page.getByRole("img", { name: "6 links, of which 3 are down" })).toBeVisible();
  for (const city of ["Tokyo", "Tokyo", "Mumbai"]) await vote(city).click();
  await page.getByRole("switch", { name: "Wi-Fi Tokyo" }).click();
  await expect(headline).toHaveText(/CRDT\D+3\D+Last-write-wins\D+1\b/);
  await page.close();
}

/** Returns what the last start printed. */
async function teachForAWeek(system: System, context: BrowserContext): Promise<string> {
  const [folder, newer] = [download("Téléchargements"), download("Téléchargements (2)")];
  const run = (args: readonly string[], env = system.env) =>
    launch([...system.command(folder), ...args], env).ended;
  expect(await run(["--version"], system.withoutNode)).toEqual({
    status: 1,
    output: expect.stringContaining("https://nodejs.org"),
  });
  const backup = `sauvegarde é ${Date.now()}.db`;
  const labs: { readonly code: string }[] = [];
  {
    await using server = await serve(system, folder);
    expect(await openEveryPage(context, server)).toEqual([]);
    await failOverAndMerge(await context.newPage(), server.origin);
    expect((await fetch(`${server.origin}/challenges/take-home.html`)).ok).toBe(true);
    const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
    const headers = { Authorization: `Bearer ${lab.key}`, "content-type": "application/json" };
    const call = (path: string, body?: object) =>
      fetch(`${server.origin}/api/labs/${lab.code}/${path}`, {
        headers,
        ...(body && { method: "POST", body: JSON.stringify(body) }),
      });
    await call("command", { do: "addBots", count: 3 });
    const put = { do: "op", session: "s", site: "route", op: { f: "put", key: "x", value: 1 } };
    await expect.poll(async () => (await call("command", put)).json()).toMatchObject({ status: "ok" });
    await expect
      .poll(async () => (await (await call("report")).json()).ledger?.ackedWrites)
      .toBeGreaterThan(0);
    expect(await run(["backup", backup])).toMatchObject({ status: 0 });
    labs.push(lab, await createLab(server, {}));
  }
  {
    await using server = await serve(system, newer);
    expect(await Promise.all(labs.map(server.has))).toEqual([true, true]);
    expect((await run(["restore", backup])).output).toContain("Another Faultline server");
  }
  expect(await run(["restore", backup])).toMatchObject({ status: 0 });
  await using server = await serve(system, newer);
  expect(await Promise.all(labs.map(server.has))).toEqual([true, false]);
  return server.output();
}

test("the archive is small, has nothing native, and names its licences", () => {
  expect(statSync(zip).size).toBeLessThanOrEqual(20e6);
  const folder = download("contents");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  expect(names.filter((name) => /\.(node|exe|dll|dylib|so)$/.test(name))).toEqual([]);
  // Explorer cannot extract a path of 260 characters, and the user's own folder comes first.
  expect(names.filter(({ length }) => length > 180)).toEqual([]);
  const licences = readFileSync(join(folder, "THIRD-PARTY-LICENSES.txt"), "utf8");
  for (const name of ["next", "react", "yjs", "socket.io", "world-atlas"])
    expect(licences).toContain(`== ${name}\n`);
});

test("a lecturer unzips it, teaches, downloads it again, backs up and restores", async ({ context }) => {
  const node = findCurrentNode();
  test.skip(node === null, "needs a Node with node:sqlite");
  test.slow();
  const [bin, opened] = [join(home, "bin"), join(home, "opened")];
  mkdirSync(bin);
  writeFileSync(join(bin, "xdg-open"), `#!/bin/sh\necho "$1" > "${opened}"\n`, { mode: 0o755 });
  const output = await teachForAWeek(
    {
      command: (folder) => [join(folder, "faultline.sh")],
      env: {
        PATH: [bin, dirname(node ?? ""), process.env.PATH].join(delimiter),
        HOME: home,
        XDG_DATA_HOME: "",
      },
      withoutNode: { PATH: bin },
      stop: (pid) => process.kill(pid, "SIGHUP"),
    },
    context,
  );
  symlinkSync(join(download("linked"), "faultline.sh"), join(bin, "link"));
  const PATH = [dirname(node ?? ""), process.env.PATH].join(delimiter);
  expect(await launch([join(bin, "link"), "--version"], { PATH }).ended).toMatchObject({ status: 0 });
  expect(output).toContain(readFileSync(opened, "utf8"));
  expect(existsSync(join(home, ".local", "share", "faultline", "faultline.db"))).toBe(true);
});

test.describe("with Windows' Node under Wine @wine", () => {
  const { node = "", env = {} } = findWindowsNode() ?? {};
  test.skip(node === "", "needs Wine and Windows' Node");
  const stop = () => void spawnSync("wineserver", ["--kill", "--wait"], { env: { ...process.env, ...env } });
  test.afterEach(stop);

  test("a lecturer unzips it, teaches, downloads it again, backs up and restores", async ({ context }) => {
    const output = await teachForAWeek(
      {
        command: (folder) => [
          "wine",
          "cmd",
          "/c",
          "call",
          `Z:${join(folder, "faultline.cmd").replaceAll("/", "\\")}`,
        ],
        // Wine would pass the address on to a browser of the host.
        env: { ...env, WINEDLLOVERRIDES: "mscoree,mshtml,winedbg.exe,winebrowser.exe=" },
        withoutNode: { ...env, WINEPATH: "" },
        stop,
      },
      context,
    );
    expect(output).toMatch(/AppData\\Local\\Faultline/);
  });

  test("the store's tests pass", async () => {
    const copy = join(home, "checkout");
    const tracked = execFileSync("git", ["ls-files", "-z"], { encoding: "utf8" }).split("\0").filter(Boolean);
    for (const name of tracked) cpSync(name, join(copy, name));
    execFileSync("npm", ["ci", "--os=win32", "--cpu=x64", "--ignore-scripts", "--prefer-offline"], {
      cwd: copy,
    });
    // Wine has no Redis, so its store's tests are skipped there.
    const own = { NODE_OPTIONS: "--require ./tests/support/wine.cjs", MISSING_PROGRAMS_FILE: "" };
    const { status, output } = await launch(["wine", node, ...storeTestArgs], { ...env, ...own }, copy).ended;
    expect(status, output).toBe(0);
  });
});
