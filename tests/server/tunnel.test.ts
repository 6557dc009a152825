import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { originsOf } from "../../server/addresses";
import { readConfig } from "../../server/config";
import { openTunnel } from "../../server/tunnel";
import { cloudflaredLog, writeFakeCloudflared } from "../support/fake-cloudflared";
import { startServer } from "./harness";

const { connected, retrying } = cloudflaredLog;
const created = cloudflaredLog.created("https://four-words.example");
const local = "http://localhost:3000";
let folder: string;
let stopping: AbortController;
const printed = () => vi.mocked(process.stdout.write).mock.calls.join("");

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "faultline-tunnel-"));
  stopping = new AbortController();
  vi.stubEnv("PATH", folder);
  vi.spyOn(process.stdout, "write").mockReturnValue(true);
});
afterEach(() => {
  stopping.abort();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  vi.useRealTimers();
  rmSync(folder, { recursive: true });
});

function open(env: Record<string, string> = {}) {
  const config = readConfig({ PORT: "0", ...env });
  if (!config.ok) throw new Error(config.error);
  return openTunnel(config.value, stopping.signal);
}

test("a missing cloudflared is explained", async () => {
  await expect(open()).rejects.toThrow("Install it");
});

test("no tunnel opens to another program's port", async () => {
  const other = await startServer();
  onTestFinished(() => other.close());
  await expect(open({ PORT: String(other.port) })).rejects.toMatchObject({ code: "EADDRINUSE" });
});

// Windows cannot run a script as a program.
describe.skipIf(process.platform === "win32")("with a stand-in", () => {
  test("the tunnel supplies the settings and a key, and ends quietly with the server", async () => {
    writeFakeCloudflared(folder, [...created, retrying, connected], "stay");
    const { config, instructions, teachingLink } = await open();
    expect(config).toMatchObject({ host: "127.0.0.1", trustProxy: 1, openTry: true });
    expect(config.publicUrl?.host).toBe("four-words.example");
    expect(teachingLink(local)).toBe(`${local}/#create-key=${config.createKey}`);
    expect(instructions(local)).toContain(teachingLink(local));
    const { pid, args } = JSON.parse(readFileSync(join(folder, "started.json"), "utf8"));
    expect(args).toContain(`--url=http://127.0.0.1:${config.port}`);
    stopping.abort();
    await vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow(), 60_000);
    expect(printed()).not.toContain("The tunnel");
  });

  test("the host's own key and OPEN_TRY are kept, and the key is not printed", async () => {
    writeFakeCloudflared(folder, [...created, connected], "stay");
    const { config, instructions } = await open({ CREATE_KEY: "a-key-for-this-test", OPEN_TRY: "false" });
    expect(config).toMatchObject({ createKey: "a-key-for-this-test", openTry: false });
    expect(instructions(local)).not.toContain(config.createKey);
  });

  test("an address without a connection is a failure", async () => {
    writeFakeCloudflared(folder, [...created, "ERR i/o timeout"], "exit");
    await expect(open()).rejects.toThrow(/port 7844[\s\S]*i\/o timeout/);
  });

  test("it gives up after a minute", async () => {
    writeFakeCloudflared(folder, created, "stay");
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const opening = open();
    await vi.waitUntil(printed, 60_000);
    vi.advanceTimersByTime(60_000);
    await expect(opening).rejects.toThrow("did not open");
  });

  test.each([
    ["has dropped", [retrying], "stay", false],
    ["is back", [retrying, connected], "stay", true],
    ["has closed", [], "exit", false],
  ] as const)("the join addresses follow a tunnel that %s", async (news, lines, then, isOffered) => {
    writeFakeCloudflared(folder, [...created, connected, ...lines], then);
    const { config } = await open();
    await expect.poll(printed).toContain(news);
    const origins = originsOf(config, { host: "localhost:3000", isSecure: false });
    expect(origins.includes("https://four-words.example")).toBe(isOffered);
  });

  test("a drop, a recovery and the end are each reported once", async () => {
    writeFakeCloudflared(folder, [...created, connected, retrying, retrying, connected], "exit");
    await open();
    await expect
      .poll(() => printed().match(/(?<=The tunnel )\w+ \w+/g))
      .toEqual(["has dropped", "is back", "has closed"]);
  });
});
