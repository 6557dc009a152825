import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import { reportSchema } from "../../lib/protocol/report";
import type { TraceEvent } from "../../lib/protocol/trace";
import { chunkOf } from "../../server/store/lab-store";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { createLab, startServer } from "./harness";

const writes = 30_000;
const perBatch = 500;

/** A trace of acknowledged edge writes. */
function history(): readonly TraceEvent[] {
  return Array.from({ length: writes }, (_, n) => {
    const call = { id: `edge-1:${n + 1}`, session: "edge-1", f: "put", key: `k${n % 50}`, arg: n };
    const done = { value: n, version: call.id, servedBy: "mumbai", epoch: 1 };
    return [
      { ...stamp(2 * n + 1), kind: "invoke", ...call },
      { ...stamp(2 * n + 2), kind: "ok", ...call, ...done },
    ];
  }).flat() as unknown as readonly TraceEvent[];
}

/** All within the pod's first millisecond, since a report leaves out answers that lie in its future. */
function stamp(e: number) {
  return { site: "edge", e, vc: { edge: e }, atMs: e / (2 * writes), errMs: 0, wallMs: e, hlc: [e, 0] };
}

/** Awaits `work`. `heldUp` is the longest event-loop stall as a fraction of its duration. */
async function measureStall<T>(work: Promise<T>): Promise<{ readonly heldUp: number; readonly result: T }> {
  let isDone = false;
  const finished = work.finally(() => {
    isDone = true;
  });
  const startedAt = performance.now();
  let longestMs = 0;
  while (!isDone) {
    const at = performance.now();
    await pause(1);
    longestMs = Math.max(longestMs, performance.now() - at);
  }
  return { heldUp: longestMs / (performance.now() - startedAt), result: await finished };
}

/**
 * Downloads in chunks, since concatenating would stall the in-process server. Uses a new connection, because the
 * server may be about to close one that sat idle during set-up.
 */
async function downloadChunks(url: string, key: string): Promise<readonly Buffer[]> {
  const headers = { Authorization: `Bearer ${key}` };
  const [response] = await once(get(url, { headers, agent: false }), "response");
  const pieces: Buffer[] = [];
  for await (const piece of response) pieces.push(piece);
  return pieces;
}

const textOf = (pieces: readonly Buffer[]) => Buffer.concat(pieces).toString();

test("reporting on and downloading a long trace do not block the event loop", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "faultline-long-"));
  const store = await createSqliteStore(dataDir);
  const server = await startServer({ store });
  const lab = await createLab(server);
  const events = history();
  for (let n = 0; n < events.length; n += perBatch)
    await store.appendTrace(
      lab.code as LabCode,
      "pod-1" as PodId,
      events.slice(n, n + perBatch).map((event) => chunkOf([event])),
    );
  const ask = (what: string) => downloadChunks(`${server.origin}/api/labs/${lab.code}/${what}`, lab.key);

  const report = await measureStall(ask("report"));
  expect(reportSchema.parse(JSON.parse(textOf(report.result))).ledger.ackedWrites).toBe(writes);
  // On the main thread, the analysis would stall it for almost the whole time.
  expect(report.heldUp).toBeLessThan(0.3);

  const trace = await measureStall(ask("trace"));
  expect(textOf(trace.result).trimEnd().split("\n").length).toBeGreaterThan(2 * writes);
  expect(trace.heldUp).toBeLessThan(0.3);
  await server.close();
  rmSync(dataDir, { recursive: true });
  expect(server.errors).toEqual([]);
});
