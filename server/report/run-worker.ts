import { execFile } from "node:child_process";
import type { Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { err, ok } from "../../lib/kernel/result";
import { apiError } from "../api-error";
import type { BuiltReport } from "./report-queue";

const program = fileURLToPath(new URL("./report-worker.js", import.meta.url));

/** What a worker uses beside its heap: Node itself and the report's bytes. */
const overheadMb = 84;

/**
 * By default V8 spends memory and cores to keep its pauses short, which a report does not need. Nor does a report run
 * long enough to repay inlining, with which compiling takes a third of its CPU time.
 */
const leanFlags = [
  "--no-turbo-inlining",
  "--heap-growing-percent=10",
  "--no-incremental-marking",
  "--single-threaded-gc",
];

/** The young generation is three semi-spaces, whose size is a power of two. Larger ones are collected less often. */
function heapFlags(memoryMb: number): readonly string[] {
  const semiSpaceMb = Math.max(4, 2 ** Math.floor(Math.log2(memoryMb / 64)));
  const oldSpaceMb = memoryMb - overheadMb - 3 * semiSpaceMb;
  return [`--max-semi-space-size=${semiSpaceMb}`, `--max-old-space-size=${oldSpaceMb}`];
}

const outOfMemory = apiError(
  "UNAVAILABLE",
  "This report needs more memory than the server can spare. Download the trace and open it at /replay.",
);

/** How V8 or the kernel ends a process that is out of memory. Windows has no signals, and aborts with 134. */
const outOfMemoryExits: readonly unknown[] = ["SIGABRT", "SIGTRAP", "SIGKILL", 134];

/**
 * Builds a report from the input that `report-worker.js` describes. The worker is a process, because a thread that runs
 * out of memory can abort the whole server.
 */
export function runWorker(input: AsyncIterable<string>, memoryMb: number, signal: AbortSignal) {
  const args = [...heapFlags(memoryMb), ...leanFlags, program];
  const options = { encoding: "buffer", maxBuffer: Infinity, windowsHide: true, signal } as const;
  return new Promise<BuiltReport>((resolve, reject) => {
    const worker = execFile(process.execPath, args, options, (error, report) => {
      if (error === null) resolve(ok(report));
      else if (outOfMemoryExits.includes(error.signal ?? error.code)) resolve(err(outOfMemory));
      else reject(error);
    });
    if (worker.stdin === null) return;
    feed(worker.stdin, input).catch((error: unknown) => {
      reject(error);
      worker.kill();
    });
  });
}

/** Rejects only if `input` does. A broken pipe means that the worker has ended, and its exit says why. */
async function feed(stdin: Writable, input: AsyncIterable<string>): Promise<void> {
  stdin.on("error", () => {});
  for await (const text of input) {
    const isBroken = await new Promise((resolve) => stdin.write(text, resolve));
    if (isBroken) return;
  }
  stdin.end();
}
