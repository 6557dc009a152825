/** Matches a Worker's responses to requests by id. */
type RequestTracker = {
  /** Calls `post` with a new request id and resolves with the response passed to `resolve`. */
  readonly send: <Answer>(post: (id: number) => void) => Promise<Answer>;
  readonly resolve: (id: number, value: unknown) => void;
  /** Rejects all pending requests after a Worker failure. */
  readonly rejectAll: (error: Error) => void;
};

type PendingRequest = { readonly resolve: (value: never) => void; readonly reject: (error: Error) => void };

export function createRequestTracker(): RequestTracker {
  const pending = new Map<number, PendingRequest>();
  let lastId = 0;
  return {
    send(post) {
      lastId += 1;
      const id = lastId;
      return new Promise((resolve, reject) => {
        pending.set(id, { resolve, reject });
        post(id);
      });
    },
    resolve(id, value) {
      pending.get(id)?.resolve(value as never);
      pending.delete(id);
    },
    rejectAll(error) {
      for (const { reject } of pending.values()) reject(error);
      pending.clear();
    },
  };
}

/**
 * Runs one request at a time in a Worker. A new request cancels the one in progress. `terminate` terminates the Worker.
 */
export function createLatestOnlyWorker<Question, Answer>(createWorker: () => Worker) {
  let worker: Worker | null = null;
  let isBusy = false;
  function terminate(): void {
    worker?.terminate();
    worker = null;
    isBusy = false;
  }
  return {
    send(request: Question, onResponse: (answer: Answer) => void, isLast: (answer: Answer) => boolean): void {
      // Replacing a busy Worker is faster than waiting for its obsolete result.
      if (isBusy) terminate();
      worker ??= createWorker();
      isBusy = true;
      worker.onmessage = ({ data }: MessageEvent<Answer>) => {
        onResponse(data);
        if (isLast(data)) isBusy = false;
      };
      worker.postMessage(request);
    },
    /** Cancels the request in progress. An idle Worker is retained for reuse. */
    cancel(): void {
      if (isBusy) terminate();
    },
    terminate,
  };
}

/** Beyond this, memory is the bottleneck instead of cores. */
const defaultMaxWorkers = 4;

/** The number of Workers to use for a long job on this machine. */
export const workerPoolSize = (maxWorkers = defaultMaxWorkers) =>
  Math.min(maxWorkers, Math.max(1, navigator.hardwareConcurrency ?? 2));
