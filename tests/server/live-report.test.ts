import { createHash } from "node:crypto";
import os from "node:os";
import { expect, onTestFinished, test, vi } from "vitest";
import type { LabStore } from "@/server/store/lab-store";
import { type Created, createLab, startServer } from "./harness";
import { createMemoryStore } from "./memory-store";

/** A server with two labs. `readTrace` reads the trace of the `odd` one. */
async function serve(readTrace: (after: number) => ReturnType<LabStore["readTrace"]>, oddLab = {}) {
  const store = createMemoryStore();
  let oddCode = "";
  const server = await startServer({
    store: {
      ...store,
      readTrace: (code, pod, after) =>
        code === oddCode ? readTrace(after) : store.readTrace(code, pod, after),
    },
  });
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await server.close();
  });
  const [odd, plain] = [await createLab(server, oddLab), await createLab(server)];
  oddCode = odd.code;
  const report = ({ code, key }: Created, signal: AbortSignal | null = null) =>
    fetch(`${server.origin}/api/labs/${code}/report`, {
      headers: { Authorization: `Bearer ${key}` },
      signal,
    });
  return { server, odd, plain, report };
}

/** A trace whose reading lasts until it is released. */
function heldTrace() {
  const releases: (() => void)[] = [];
  return {
    read: () => new Promise<null>((resolve) => releases.push(() => resolve(null))),
    isRead: () => releases.length > 0,
    release: () => releases[0]?.(),
  };
}

function noteLine(e: number, text: string): string {
  const stamp = { site: "coordinator", e, vc: {}, atMs: e, errMs: 0, wallMs: e, hlc: [e, 0] };
  return `${JSON.stringify({ ...stamp, kind: "note", text })}\n`;
}

function limitContainer(limitMb: number, usedMb: number): void {
  vi.spyOn(os, "totalmem").mockReturnValue(2 ** 36);
  vi.spyOn(process, "constrainedMemory").mockReturnValue(limitMb * 2 ** 20);
  vi.spyOn(process.memoryUsage, "rss").mockReturnValue(usedMb * 2 ** 20);
}

test("a slow report does not hold up another lab's", async () => {
  const trace = heldTrace();
  const { odd, plain, report } = await serve(trace.read);
  limitContainer(8_192, 300);
  const waiting = report(odd);
  await expect.poll(trace.isRead).toBe(true);
  expect((await report(plain)).status).toBe(200);
  trace.release();
  expect((await waiting).status).toBe(200);
});

test("in a small container, a class's report replaces a visitor's", async () => {
  const trace = heldTrace();
  const { server, odd, plain, report } = await serve(trace.read, { kind: "try" });
  limitContainer(1_024, 300);
  const visitors = report(odd);
  await expect.poll(trace.isRead).toBe(true);
  expect((await report(plain)).status).toBe(200);
  expect((await visitors).status).toBe(503);
  expect(server.errors).toEqual([]);
});

test("a client that hangs up frees its worker", async () => {
  const trace = heldTrace();
  const { odd, plain, report } = await serve(trace.read);
  limitContainer(1_024, 300);
  const client = new AbortController();
  const abandoned = report(odd, client.signal);
  await expect.poll(trace.isRead).toBe(true);
  client.abort();
  await expect(abandoned).rejects.toThrow();
  expect((await report(plain)).status).toBe(200);
});

test("a container that the server fills refuses reports with Retry-After", async () => {
  const { plain, report } = await serve(async () => null);
  limitContainer(512, 400);
  const answer = await report(plain);
  expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, "30"]);
  expect(await answer.json()).toMatchObject({ error: { code: "UNAVAILABLE", retryAfter: 30 } });
});

test("a worker that runs out of memory fails only its own report", async () => {
  const endless = async (after: number) => ({
    row: after + 1,
    lines: noteLine(after + 1, "x".repeat(50_000)),
  });
  const { server, odd, plain, report } = await serve(endless);
  limitContainer(512, 250);
  const answer = await report(odd);
  expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, null]);
  expect(await answer.text()).toContain("needs more memory");
  expect((await report(plain)).status).toBe(200);
  expect(server.errors).toEqual([]);
});

test("a trace that cannot be read is logged as the cause", async () => {
  const failure = new Error("unreadable");
  const { server, odd, report } = await serve(() => Promise.reject(failure));
  expect((await report(odd)).status).toBe(503);
  expect(server.errors).toEqual([failure]);
});

test("a trace reaches the worker intact, wherever the pipe splits its characters", async () => {
  const lines = noteLine(1, "東京\u2028🙂".repeat(50_000));
  const { odd, report } = await serve(async (after) => (after === 0 ? { row: 1, lines } : null));
  const digest = createHash("sha256").update(lines).digest("hex").slice(0, 32);
  expect(await (await report(odd)).json()).toMatchObject({ digest });
});
