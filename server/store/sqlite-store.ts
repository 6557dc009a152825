import { existsSync, rmSync } from "node:fs";
import { stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { z } from "zod";
import { labCodeSchema } from "../../lib/protocol/ids";
import { type LabEvent, labEventSchema } from "../lab/events";
import { backUp } from "./backup";
import { countEvents, type LabStore, packLines, unpackLines } from "./lab-store";
import { checkVersion, migrationBackupPath, migrationBackupsIn, storeVersion } from "./version";

const rows = {
  lab: z.array(z.object({ lab: labCodeSchema })),
  json: z.array(z.object({ json: z.string() })),
  end: z.array(z.object({ endsAtMs: z.number().nullable() })),
  page: z.array(
    z.object({ row: z.int(), lines: z.union([z.instanceof(Uint8Array), z.instanceof(ArrayBuffer)]) }),
  ),
  batch: z.array(z.object({ row: z.int(), events: z.int() })),
  setting: z.tuple([z.object({ value: z.string() })]),
  counter: z.array(z.object({ site: z.string(), e: z.int() })),
};

const sql = {
  labs: "SELECT DISTINCT lab FROM events",
  events: "SELECT json FROM events WHERE lab = ? ORDER BY n",
  endOf:
    "SELECT json_extract(json, '$.expiresAtMs') AS endsAtMs FROM events WHERE lab = ? AND json_valid(json) AND json_extract(json, '$.type') = 'created'",
  addEvent:
    "INSERT INTO events (lab, n, json) SELECT ?, COALESCE(MAX(n), 0) + 1, ? FROM events WHERE lab = ?",
  addBatch: "INSERT INTO trace_batch (lab, pod, events, lines) VALUES (?, ?, ?, ?)",
  // Without a WHERE, SQLite would read the ON as part of a join.
  addCounters:
    "INSERT INTO trace_counter SELECT ?, ?, key, value FROM json_each(?) WHERE true ON CONFLICT DO UPDATE SET e = MAX(e, excluded.e)",
  nextBatch: "SELECT row, lines FROM trace_batch WHERE lab = ? AND pod = ? AND row > ? ORDER BY row LIMIT 1",
  batches: "SELECT row, events FROM trace_batch WHERE lab = ? AND pod = ? ORDER BY row",
  counters: "SELECT site, e FROM trace_counter WHERE lab = ? AND pod = ?",
  trim: "DELETE FROM trace_batch WHERE lab = ? AND pod = ? AND row <= ?",
  end: "INSERT OR IGNORE INTO ended VALUES (?)",
  ended: "SELECT lab FROM ended WHERE lab = ?",
  offerSetting: "INSERT OR IGNORE INTO settings VALUES (?, ?)",
  setting: "SELECT value FROM settings WHERE name = ?",
  /** A test write as large as a batch of trace: a few bytes may still fit on a full disk. */
  write: "INSERT INTO checks (n) VALUES (zeroblob(65536))",
  unwrite: "DELETE FROM checks",
} as const;

/**
 * Stores labs in one SQLite file in `dataDir`, which is created if missing. Lab events are fsynced on each append.
 * Traces use a separate connection without fsync, so trace volume never delays an epoch. Rejects if the folder is
 * unwritable or locked, or its data is corrupt or from a newer version.
 */
export async function createSqliteStore(
  dataDir: string,
  {
    onMigrate = () => {},
    ...limits
  }: Pick<SqliteOptions, "maxPages"> & { readonly onMigrate?: (copy: string) => void } = {},
): Promise<LabStore> {
  const thread = startSqliteThread({ dataDir, ...limits });
  try {
    await migrate(thread, dataDir, onMigrate);
  } catch (error) {
    await thread.close().catch(() => undefined);
    throw error;
  }
  const { run } = thread;

  async function queryOne(
    lane: "durable" | "bulk",
    text: string,
    ...values: Step["values"]
  ): Promise<unknown> {
    const [result] = await run(lane, { sql: text, values });
    return result;
  }

  return {
    labs: async () => rows.lab.parse(await queryOne("durable", sql.labs)).map(({ lab }) => lab),
    read: async (lab) =>
      rows.json.parse(await queryOne("durable", sql.events, lab)).map(({ json }) => eventOf(json)),
    endOf: async (lab) => rows.end.parse(await queryOne("durable", sql.endOf, lab))[0]?.endsAtMs ?? null,
    async append(lab, events) {
      const steps = events.map((event) => ({ sql: sql.addEvent, values: [lab, JSON.stringify(event), lab] }));
      await run("durable", ...steps);
    },
    async appendTrace(lab, pod, chunks) {
      const highest = new Map<string, number>();
      for (const { site, lastE } of chunks) highest.set(site, Math.max(highest.get(site) ?? 0, lastE));
      const lines = await packLines(chunks.map((chunk) => chunk.lines).join(""));
      await run(
        "bulk",
        { sql: sql.addBatch, values: [lab, pod, countEvents(chunks), lines] },
        { sql: sql.addCounters, values: [lab, pod, JSON.stringify(Object.fromEntries(highest))] },
      );
    },
    async readTrace(lab, pod, after) {
      const [page] = rows.page.parse(await queryOne("bulk", sql.nextBatch, lab, pod, after));
      return page === undefined ? null : { row: page.row, lines: await unpackLines(page.lines) };
    },
    async traceSummary(lab, pod) {
      const of = [lab, pod];
      const steps = [sql.batches, sql.counters].map((text) => ({ sql: text, values: of }));
      const [batches, counters] = await run("bulk", ...steps);
      return {
        events: rows.batch.parse(batches).reduce((sum, { events }) => sum + events, 0),
        lastE: Object.fromEntries(rows.counter.parse(counters).map(({ site, e }) => [site, e])),
      };
    },
    async trimTrace(lab, pod, keep) {
      const batches = rows.batch.parse(await queryOne("bulk", sql.batches, lab, pod));
      const held = batches.reduce((sum, { events }) => sum + events, 0);
      let dropped = 0;
      let upTo = 0;
      for (const { row, events } of batches) {
        if (held - dropped - events < keep) break;
        dropped += events;
        upTo = row;
      }
      if (dropped > 0) await queryOne("bulk", sql.trim, lab, pod, upTo);
      return dropped;
    },
    async erase(lab) {
      const tables = ["events", "trace_batch", "trace_counter"];
      const deletes = tables.map((name) => `DELETE FROM ${name} WHERE lab = ?`);
      await run("durable", ...[...deletes, sql.end].map((text) => ({ sql: text, values: [lab] })));
      await thread.eraseIn(migrationBackupsIn(dataDir), lab);
    },
    hasEnded: async (lab) => rows.lab.parse(await queryOne("durable", sql.ended, lab)).length > 0,
    async createKey(candidate) {
      const name = "create-key";
      const [, stored] = await run(
        "durable",
        step(sql.offerSetting, name, candidate),
        step(sql.setting, name),
      );
      return rows.setting.parse(stored)[0].value;
    },
    async check() {
      await run("durable", { sql: sql.write, values: [] }, { sql: sql.unwrite, values: [] });
    },
    async space() {
      const files = ["faultline.db", "faultline.db-wal"].map((name) => stat(join(dataDir, name)));
      const sizes = await Promise.all(files.map((file) => file.then(({ size }) => size)));
      const { bavail, bsize } = await statfs(dataDir);
      return { bytes: sizes.reduce((sum, size) => sum + size, 0), freeBytes: bavail * bsize };
    },
    close: thread.close,
  };
}

function eventOf(json: string): LabEvent {
  return labEventSchema.parse(JSON.parse(json));
}

const tables = [
  "CREATE TABLE IF NOT EXISTS events (lab TEXT, n INTEGER, json TEXT NOT NULL, PRIMARY KEY (lab, n)) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS trace_batch (row INTEGER PRIMARY KEY, lab TEXT NOT NULL, pod TEXT NOT NULL, events INTEGER NOT NULL, lines BLOB NOT NULL)",
  "CREATE INDEX IF NOT EXISTS trace_batch_of ON trace_batch (lab, pod, row, events)",
  "CREATE TABLE IF NOT EXISTS trace_counter (lab TEXT, pod TEXT, site TEXT, e INTEGER, PRIMARY KEY (lab, pod, site)) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS checks (n INTEGER)",
  "CREATE TABLE IF NOT EXISTS ended (lab TEXT PRIMARY KEY) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS settings (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID",
];

const versionSchema = z.tuple([z.object({ user_version: z.int() })]);
const found = z.array(z.unknown());
const oldLine = z.object({ lab: z.string(), pod: z.string(), row: z.int(), json: z.string() });
const tableNames = z.array(z.object({ name: z.string() }).transform(({ name }) => name));

/**
 * Backs up the database and migrates it to the current format. A newer database is rejected untouched. `onMigrate` is
 * called with the backup's path as soon as that is written, because migrating a long trace delays start-up.
 */
async function migrate(
  thread: SqliteThread,
  dataDir: string,
  onMigrate: (copy: string) => void,
): Promise<void> {
  const [read, known] = await thread.run(
    "durable",
    step("PRAGMA user_version"),
    step("SELECT name FROM sqlite_master"),
  );
  const [{ user_version: present }] = versionSchema.parse(read);
  checkVersion(present, "DATA_NEWER");
  const names = tableNames.parse(known);
  if (present < storeVersion && names.includes("events")) {
    const copy = migrationBackupPath(dataDir, present);
    // Only format 0 is rewritten in steps. It has no `ended` table unless they were interrupted, and then the earlier
    // copy is the intact one. Any other copy is left from a rollback, and lacks what has been stored since.
    const isResumed = present === 0 && names.includes("ended") && existsSync(copy);
    if (!isResumed) {
      rmSync(copy, { force: true });
      backUp(dataDir, copy);
    }
    onMigrate(copy);
  }
  await thread.run("durable", ...tables.map((sql) => step(sql)));
  if (present === storeVersion) return;
  await packTrace(thread);
  await thread.run("durable", step(`PRAGMA user_version = ${storeVersion}`));
}

const migrationBatchSize = 2_000;

/**
 * Compresses version 0 traces (one row per event, ten times the size) into batches. Each batch is one transaction, so
 * an interrupted migration resumes at the next start.
 */
async function packTrace({ run }: SqliteThread): Promise<void> {
  const [old] = await run(
    "bulk",
    step("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = 'trace'"),
  );
  if (found.parse(old).length === 0) return;
  for (;;) {
    const [read] = await run(
      "bulk",
      step(`SELECT lab, pod, row, json FROM trace ORDER BY lab, pod, row LIMIT ${migrationBatchSize}`),
    );
    const lines = z.array(oldLine).parse(read);
    const [first] = lines;
    if (first === undefined) break;
    const { lab, pod } = first;
    const batch = lines.filter((line) => line.lab === lab && line.pod === pod);
    const packed = await packLines(batch.map(({ json }) => `${json}\n`).join(""));
    await run(
      "bulk",
      step(
        "INSERT INTO trace_batch (lab, pod, events, lines) VALUES (?, ?, ?, ?)",
        lab,
        pod,
        batch.length,
        packed,
      ),
      step("DELETE FROM trace WHERE lab = ? AND pod = ? AND row <= ?", lab, pod, batch.at(-1)?.row ?? 0),
    );
  }
  await run("durable", step("DROP TABLE trace"));
}

function step(sql: string, ...values: Step["values"]): Step {
  return { sql, values };
}

/** One SQL statement with its values. */
type Step = {
  readonly sql: string;
  readonly values: readonly (string | number | Uint8Array | null)[];
};

/** Handle to the SQLite worker. */
type SqliteThread = {
  /**
   * Runs the steps in one transaction and resolves to each step's rows or change count. Only the `durable` lane waits
   * for fsync.
   */
  readonly run: (lane: "durable" | "bulk", ...steps: readonly Step[]) => Promise<readonly unknown[]>;
  /** Erases a lab from the migration backups, deleting any that become empty. */
  readonly eraseIn: (copies: readonly string[], lab: string) => Promise<void>;
  readonly close: () => Promise<void>;
};

/** A request to the worker. */
type Task =
  | { readonly lane: "durable" | "bulk"; readonly steps: readonly Step[] }
  | { readonly copies: readonly string[]; readonly lab: string }
  | { readonly isLast: true };
type Answer = { readonly id: number } & (
  | { readonly results: readonly unknown[] }
  | { readonly error: { readonly code: string; readonly message: string } }
);
type Waiting = {
  readonly resolve: (results: readonly unknown[]) => void;
  readonly reject: (error: Error) => void;
};

/** `maxPages` caps the database size, in pages. Tests use it to simulate a full disk. */
type SqliteOptions = { readonly dataDir: string; readonly maxPages?: number };

function startSqliteThread({ dataDir, maxPages = 0 }: SqliteOptions): SqliteThread {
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
    run: (lane, ...steps) => sendTask({ lane, steps }),
    eraseIn: async (copies, lab) => void (await sendTask({ copies, lab })),
    async close() {
      // Only the end of the thread frees libsql's prepared statements, which keep the files open.
      await sendTask({ isLast: true }).finally(() => worker.terminate());
    },
  };
}
