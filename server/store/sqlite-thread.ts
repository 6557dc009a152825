import { Worker } from "node:worker_threads";

export function step(sql: string, ...values: Step["values"]): Step {
  return { sql, values };
}

/** One SQL statement with its values. */
export type Step = {
  readonly sql: string;
  readonly values: readonly (string | number | Uint8Array | null)[];
};

/** Only the `durable` lane waits for fsync. */
export type Lane = "durable" | "bulk";

/** Handle to the SQLite worker. */
export type SqliteThread = {
  /** Runs the steps in one transaction and resolves to each step's rows or change count. */
  readonly run: (lane: Lane, ...steps: readonly Step[]) => Promise<readonly unknown[]>;
  /** The same if `condition` selects a row. Otherwise no step runs, and each has no rows. */
  readonly runIf: (lane: Lane, condition: Step, ...steps: readonly Step[]) => Promise<readonly unknown[]>;
  /** Erases a lab from the migration backups, deleting any that become empty. */
  readonly eraseIn: (copies: readonly string[], lab: string) => Promise<void>;
  /** Rewrites the database and these backups, without what was deleted from them. */
  readonly vacuum: (copies: readonly string[]) => Promise<void>;
  /** Empties the write-ahead log, which holds old versions of pages. If a backup is reading it, that happens later. */
  readonly truncateLog: () => Promise<void>;
  readonly close: () => Promise<void>;
};

/** A request to the worker. */
type Task =
  | { readonly do: "run"; readonly lane: Lane; readonly condition?: Step; readonly steps: readonly Step[] }
  | { readonly do: "eraseIn"; readonly copies: readonly string[]; readonly lab: string }
  | { readonly do: "vacuum"; readonly copies: readonly string[] }
  | { readonly do: "truncateLog" | "close" };
type Answer = { readonly id: number } & (
  | { readonly results: readonly unknown[] }
  | { readonly error: { readonly code: string; readonly message: string } }
);
type Waiting = {
  readonly resolve: (results: readonly unknown[]) => void;
  readonly reject: (error: Error) => void;
};

/** `maxPages` caps the database size, in pages. Tests use it to simulate a full disk. */
export type SqliteOptions = { readonly dataDir: string; readonly maxPages?: number };

export function startSqliteThread({ dataDir, maxPages = 0 }: SqliteOptions): SqliteThread {
  const worker = new Worker(new URL("./sqlite-worker.js", import.meta.url), {
    workerData: { dataDir, maxPages: maxPages === 0 ? null : maxPages },
    execArgv: [],
  });
  const waiting = new Map<number, Waiting>();
  let count = 0;
  let broken: Error | null = null;

  function sendTask(task: Task): Promise<readonly unknown[]> {
    if (broken !== null) return Promise.reject(broken);
    count += 1;
    const id = count;
    worker.postMessage({ id, ...task });
    return new Promise((resolve, reject) => waiting.set(id, { resolve, reject }));
  }

  worker.on("message", (answer: Answer) => {
    const pending = waiting.get(answer.id);
    waiting.delete(answer.id);
    if ("error" in answer) pending?.reject(Object.assign(new Error(answer.error.message), answer.error));
    else pending?.resolve(answer.results);
  });
  worker.on("error", (error: Error) => {
    broken = error;
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  });

  return {
    run: (lane, ...steps) => sendTask({ do: "run", lane, steps }),
    runIf: (lane, condition, ...steps) => sendTask({ do: "run", lane, condition, steps }),
    eraseIn: async (copies, lab) => void (await sendTask({ do: "eraseIn", copies, lab })),
    vacuum: async (copies) => void (await sendTask({ do: "vacuum", copies })),
    truncateLog: async () => void (await sendTask({ do: "truncateLog" })),
    async close() {
      // Only the end of the thread frees libsql's prepared statements, which keep the files open.
      await sendTask({ do: "close" }).finally(() => worker.terminate());
    },
  };
}
