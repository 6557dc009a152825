import { err, type Result } from "@/lib/kernel/result";
import type { FromWorker, ToWorker } from "./serve";

const stopped = "The simulator failed to load or has stopped. Reload the page to try again.";

/**
 * The page's end of a Worker that calls `serve`. The Worker starts on first use, and again after it has failed or been
 * closed. `createWorker` must spell out the Worker's constructor and URL, because that is how the bundlers find it.
 */
export function createWorkerClient<Request, Response, Update = never>(createWorker: () => Worker) {
  type Pending = {
    readonly resolve: (result: Result<Response, string>) => void;
    readonly onUpdate: ((update: Update) => void) | undefined;
  };
  const pending = new Map<number, Pending>();
  let worker: Worker | null = null;
  let lastId = 0;

  function close(): void {
    if (worker !== null) worker.onerror = null;
    worker?.terminate();
    worker = null;
    pending.clear();
  }
  function fail(): void {
    for (const { resolve } of pending.values()) resolve(err(stopped));
    close();
  }
  function receive({ data }: MessageEvent<FromWorker<Response, Update>>): void {
    const request = pending.get(data.id);
    if ("update" in data) request?.onUpdate?.(data.update);
    else {
      pending.delete(data.id);
      request?.resolve(data.result);
    }
  }
  return {
    /** Errors are user-facing messages. A request abandoned by `cancel` or `close` never settles. */
    request(request: Request, onUpdate?: (update: Update) => void): Promise<Result<Response, string>> {
      return new Promise((resolve) => {
        lastId += 1;
        pending.set(lastId, { resolve, onUpdate });
        try {
          worker ??= Object.assign(createWorker(), {
            onmessage: receive,
            onerror: fail,
            onmessageerror: fail,
          });
          worker.postMessage({ id: lastId, request } satisfies ToWorker<Request>);
        } catch (error) {
          reportError(error);
          fail();
        }
      });
    },
    /** Abandons pending requests. Only termination interrupts a busy Worker; an idle one is kept for reuse. */
    cancel(): void {
      if (pending.size > 0) close();
    },
    close,
  };
}

/** The number of Workers to use for a long job. Beyond about four, memory is the bottleneck instead of cores. */
export const workerPoolSize = (maxWorkers = 4) =>
  Math.min(maxWorkers, Math.max(1, navigator.hardwareConcurrency ?? 2));
