import { firstRun } from "@/lib/solo/first-run";
import type { Script } from "@/lib/solo/scripts";
import type { WhatIfRow } from "@/lib/solo/what-if";
import { workerPoolSize } from "../../ui/worker-requests";
import type { Variant } from "./what-if-variants";
import type { WhatIfRequest, WhatIfResponse } from "./what-if-worker";

/**
 * Beyond six the simulations are limited by memory bandwidth, not by cores. The page's own run is paused meanwhile.
 */
const maxWorkers = 6;

/** Idle Workers are reused, because a new one takes half a second to load and compile. */
let idle: Worker[] = [];

const acquireWorker = () =>
  idle.pop() ?? new Worker(new URL("./what-if-worker.ts", import.meta.url), { type: "module" });

function returnToPool(worker: Worker): void {
  worker.onmessage = null;
  // A Worker that fails to load while warming up would never answer a request.
  worker.onerror = () => {
    idle = idle.filter((each) => each !== worker);
    worker.terminate();
  };
  idle.push(worker);
}

let lastRequestId = 0;
function postRequest(worker: Worker, request: Omit<WhatIfRequest, "id">): number {
  lastRequestId += 1;
  worker.postMessage({ ...request, id: lastRequestId } satisfies WhatIfRequest);
  return lastRequestId;
}

/** One preset per engine mode. Code that the JIT optimised for a single mode would be deoptimised by the next. */
const warmUpPresets = ["riak", "yjs", "etcd-raft", "redis-sentinel"];

/** Starts two Workers early and runs short simulations to warm up the JIT. */
export function warmUpWorkers(): void {
  if (idle.length > 0) return;
  const workers = Array.from({ length: workerPoolSize(2) }, acquireWorker);
  for (const preset of warmUpPresets) {
    const scenario = { ...firstRun, cluster: { preset }, durationMs: 5_000 };
    for (const worker of workers) postRequest(worker, { scenario, preset, jitterSeed: null });
  }
  for (const worker of workers) returnToPool(worker);
}

/**
 * Simulates the variants in parallel, those marked `isFirst` first, and calls `onRow` as each ends. Returns a cancel
 * function.
 */
export function simulateVariants(
  variants: readonly Pick<Variant, "id" | "script" | "isFirst">[],
  onRow: (row: WhatIfRow) => void,
  onEnd: () => void,
): () => void {
  const requestOf = ({ id, script }: Pick<Variant, "id" | "script">) => {
    return { preset: id, scenario: script, jitterSeed: null };
  };
  const first = variants.filter(({ isFirst }) => isFirst).map(requestOf);
  const others = variants.filter(({ isFirst }) => !isFirst).map(requestOf);
  return runRequests(others, onRow, onEnd, first);
}

/** Simulates one scenario with `times` different seeds. Returns a cancel function. */
export function simulateSeeds(scenario: Script, times: number, onRow: (row: WhatIfRow) => void): () => void {
  const requests = Array.from({ length: times }, (_, i) => ({ preset: "", scenario, jitterSeed: i + 1 }));
  return runRequests(requests, onRow, () => {});
}

function runRequests(
  requests: readonly Omit<WhatIfRequest, "id">[],
  onRow: (row: WhatIfRow) => void,
  onEnd: () => void,
  /** Run before `requests`. */
  urgent: readonly Omit<WhatIfRequest, "id">[] = [],
): () => void {
  if (requests.length + urgent.length === 0) {
    const timer = setTimeout(onEnd);
    return () => clearTimeout(timer);
  }
  const first = [...urgent];
  const waiting = [...requests];
  const busy = new Set<Worker>();
  /**
   * Workers take requests from both ends of the queue. Similar systems are adjacent, so each Worker keeps running the
   * same engine code and the JIT optimises it sooner.
   */
  function runNext(worker: Worker, isFromEnd: boolean): void {
    const request = first.shift() ?? (isFromEnd ? waiting.pop() : waiting.shift());
    if (request === undefined) {
      returnToPool(worker);
      release(worker);
      return;
    }
    busy.add(worker);
    const id = postRequest(worker, request);
    // If a Worker fails to load, requeue its request for the others, which may all be idle by now.
    worker.onerror = () => {
      worker.terminate();
      waiting.unshift(request);
      const spare = idle.pop();
      if (spare !== undefined) runNext(spare, isFromEnd);
      release(worker);
    };
    worker.onmessage = ({ data }: MessageEvent<WhatIfResponse>) => {
      // Ignore late responses to warm-up requests.
      if (data.id !== id) return;
      if (data.row !== null) onRow(data.row);
      runNext(worker, isFromEnd);
    };
  }
  function release(worker: Worker): void {
    busy.delete(worker);
    if (busy.size === 0) onEnd();
  }
  for (let i = 0; i < Math.min(workerPoolSize(maxWorkers), requests.length + urgent.length); i += 1) {
    runNext(acquireWorker(), i % 2 === 1);
  }
  return () => {
    for (const worker of busy) worker.terminate();
    busy.clear();
  };
}
