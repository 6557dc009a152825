import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { originsOf } from "../../server/addresses";
import { readConfig } from "../../server/config";
import { openTunnel } from "../../server/tunnel";
import { cloudflaredLog, writeFakeCloudflared } from "../support/fake-cloudflared";
import { startFakeDns } from "../support/fake-dns";
import { startServer } from "./harness";

const { connected, retrying } = cloudflaredLog;
const created = cloudflaredLog.created("https://four-words.example");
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
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
  rmSync(folder, { recursive: true });
});

function open(env: Record<string, string> = {}, dnsPort = 0) {
  const config = readConfig({ PORT: "0", ...env });
  if (!config.ok) throw new Error(config.error);
  return openTunnel(config.value, stopping.signal, dnsPort);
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
  test("the tunnel supplies the settings, never an open server, and ends quietly with the server", async () => {
    writeFakeCloudflared(folder, [...created, retrying, connected], "stay");
    const { config, instructions } = await open({ OPEN_CREATE: "true" });
    expect(config).toMatchObject({ host: "127.0.0.1", trustProxy: 1, openTry: true });
    expect(config.publicUrl?.host).toBe("four-words.example");
    expect(config).toMatchObject({ createKey: null, openCreate: false });
    expect(config.warnings).toEqual(["OPEN_CREATE is ignored with --tunnel."]);
    expect(instructions).toContain("80 students");
    const { pid, args } = JSON.parse(readFileSync(join(folder, "started.json"), "utf8"));
    expect(args).toContain(`--url=http://127.0.0.1:${config.port}`);
    stopping.abort();
    await vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow(), 60_000);
    expect(printed()).not.toContain("The tunnel");
  });

  test("the host's own key and OPEN_TRY are kept", async () => {
    writeFakeCloudflared(folder, [...created, connected], "stay");
    const { config } = await open({ CREATE_KEY: "a-key-for-this-test", OPEN_TRY: "false" });
    expect(config).toMatchObject({ createKey: "a-key-for-this-test", openTry: false });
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

  describe("a new name", () => {
    const name = "four-words.trycloudflare.com";

    /** Opens a tunnel, and returns once the name server has been asked twice. */
    async function openUnpublished(state: "missing" | "intercepted") {
      const dns = await startFakeDns();
      dns.state = state;
      writeFakeCloudflared(folder, [...cloudflaredLog.created(`https://${name}`), connected], "stay");
      vi.useFakeTimers({ toFake: ["performance"] });
      const onSettled = vi.fn();
      const opening = open({}, dns.port);
      opening.then(onSettled, onSettled);
      const lookups = () => dns.queries.filter((query) => query.name === name);
      await expect.poll(() => lookups().length > 1 || onSettled.mock.calls.length > 0).toBe(true);
      expect(onSettled).not.toHaveBeenCalled();
      return { dns, opening, lookups };
    }

    test("is held back until it is published, and no resolver is asked to look for it", async () => {
      const { dns, opening, lookups } = await openUnpublished("missing");
      expect(printed()).not.toContain(name);
      dns.state = "published";
      expect((await opening).config.publicUrl?.host).toBe(name);
      expect(lookups().filter(({ isRecursive }) => isRecursive)).toEqual([]);
    });

    test("is held back for 40 s if the network keeps its name servers out of reach", async () => {
      const { opening } = await openUnpublished("intercepted");
      vi.advanceTimersByTime(40_000);
      expect((await opening).config.publicUrl?.host).toBe(name);
    });

    test("that is never published fails the start", async () => {
      const { opening } = await openUnpublished("missing");
      vi.advanceTimersByTime(180_000);
      await expect(opening).rejects.toThrow("has not published");
    });

    test("is not waited for once cloudflared has ended", async () => {
      const { opening } = await openUnpublished("missing");
      process.kill(JSON.parse(readFileSync(join(folder, "started.json"), "utf8")).pid);
      await expect(opening).rejects.toThrow("did not open");
    });
  });

  describe("while cloudflared logs nothing", () => {
    const silence = () => new Promise<Response>(() => {});
    const status = (code: number) => async () => new Response(null, { status: code });

    async function watch() {
      writeFakeCloudflared(folder, [...created, connected], "stay");
      const tunnel = await open();
      vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
      tunnel.watch();
      return async function isDownAfter(ms: number, answer: () => Promise<Response>) {
        vi.stubGlobal("fetch", answer);
        await vi.advanceTimersByTimeAsync(ms);
        return tunnel.config.isTunnelDown?.();
      };
    }

    test.each([
      ["no answer", silence],
      ["Cloudflare's error page", status(530)],
    ])("%s is noticed as a drop, and so is the return", async (_, failure) => {
      const isDownAfter = await watch();
      expect(await isDownAfter(5_000, status(200))).toBe(false);
      expect(await isDownAfter(20_000, failure)).toBe(true);
      expect(await isDownAfter(5_000, status(200))).toBe(false);
      expect(printed().match(/(?<=The tunnel )\w+ \w+/g)).toEqual(["has dropped", "is back"]);
    });

    test("neither one lost probe nor a full tunnel is a drop", async () => {
      const isDownAfter = await watch();
      await isDownAfter(5_000, status(200));
      await isDownAfter(5_000, silence);
      await isDownAfter(60_000, status(429));
      expect(printed()).not.toContain("The tunnel");
    });

    test("an address that this computer could never open is reported once, and still offered", async () => {
      const isDownAfter = await watch();
      expect(await isDownAfter(60_000, () => Promise.reject(new Error("ENOTFOUND")))).toBe(false);
      expect(printed().match(/cannot open the class's address/g)).toHaveLength(1);
    });
  });

  test("a drop, a recovery and the end are each reported once", async () => {
    writeFakeCloudflared(folder, [...created, connected, retrying, retrying, connected], "exit");
    await open();
    await expect
      .poll(() => printed().match(/(?<=The tunnel )\w+ \w+/g))
      .toEqual(["has dropped", "is back", "has closed"]);
  });
});
