import { stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { type LabCode, labCodeSchema } from "../../lib/protocol/ids";
import { removePartialCopies } from "./backup";
import { countEvents, encodeEvent, expiryIn, type LabStore, packLines, unpackLines } from "./lab-store";
import { createTableOf, insertEventOf, selectEventsOf, tableOf } from "./lab-tables.js";
import { restoreLab } from "./restore/lab";
import { migrate } from "./sqlite-migration";
import { type Lane, type SqliteOptions, type Step, startSqliteThread, step } from "./sqlite-thread";
import { migrationBackupsIn } from "./version";

const rows = {
  any: z.array(z.unknown()),
  lab: z.array(z.object({ lab: labCodeSchema, endsAtMs: z.number().nullable() })),
  json: z.array(z.object({ json: z.string() })),
  page: z.array(
    z.object({ row: z.int(), lines: z.union([z.instanceof(Uint8Array), z.instanceof(ArrayBuffer)]) }),
  ),
  batch: z.array(z.object({ row: z.int(), events: z.int() })),
  setting: z.tuple([z.object({ value: z.string() })]),
  counter: z.array(z.object({ site: z.string(), e: z.int() })),
};

const sql = {
  labs: "SELECT lab, ends_at_ms AS endsAtMs FROM labs",
  lab: "SELECT lab, ends_at_ms AS endsAtMs FROM labs WHERE lab = ?",
  addLab: "INSERT OR IGNORE INTO labs (lab) VALUES (?)",
  setEnd: "UPDATE labs SET ends_at_ms = ? WHERE lab = ?",
  addBatch: (lab: LabCode) => `INSERT INTO ${tableOf(lab)} (log, events, data) VALUES (?, ?, ?)`,
  // Without a WHERE, SQLite would read the ON as part of a join.
  addCounters:
    "INSERT INTO trace_counter SELECT ?, ?, key, value FROM json_each(?) WHERE true ON CONFLICT DO UPDATE SET e = MAX(e, excluded.e)",
  nextBatch: (lab: LabCode) =>
    `SELECT row, data AS lines FROM ${tableOf(lab)} WHERE log = ? AND row > ? ORDER BY row LIMIT 1`,
  batches: (lab: LabCode) => `SELECT row, events FROM ${tableOf(lab)} WHERE log = ? ORDER BY row`,
  counters: "SELECT site, e FROM trace_counter WHERE lab = ? AND pod = ?",
  trim: (lab: LabCode) => `DELETE FROM ${tableOf(lab)} WHERE log = ? AND row <= ?`,
  end: "INSERT OR IGNORE INTO ended VALUES (?)",
  ended: "SELECT lab FROM ended WHERE lab = ?",
  notEnded: "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM ended WHERE lab = ?)",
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
    // A process that was killed may have left either behind, with labs that have since been erased.
    removePartialCopies(dataDir);
    await thread.truncateLog();
  } catch (error) {
    await thread.close().catch(() => undefined);
    throw error;
  }
  const { run, runIf } = thread;

  /** A lab that is not stored has no table, and so no rows. */
  function inLab(lane: Lane, lab: LabCode, ...steps: readonly Step[]) {
    return runIf(lane, step(sql.lab, lab), ...steps);
  }

  /** Writes that were on their way when the lab was erased must not bring it back. */
  async function addTo(lane: Lane, lab: LabCode, ...steps: readonly Step[]): Promise<void> {
    await runIf(lane, step(sql.notEnded, lab), step(sql.addLab, lab), step(createTableOf(lab)), ...steps);
  }

  const store: LabStore = {
    async labs() {
      const [labs] = await run("durable", step(sql.labs));
      return new Map(rows.lab.parse(labs).map(({ lab, endsAtMs }) => [lab, endsAtMs]));
    },
    async read(lab, labTtlMs = null) {
      const [events] = await inLab("durable", lab, step(selectEventsOf(lab)));
      const stored = rows.json.parse(events).map(({ json }) => json);
      return restoreLab(stored, labTtlMs, (added) => store.append(lab, added));
    },
    async endOf(lab) {
      const [found] = await run("durable", step(sql.lab, lab));
      return rows.lab.parse(found)[0]?.endsAtMs ?? null;
    },
    append(lab, events) {
      const endsAtMs = expiryIn(events);
      return addTo(
        "durable",
        lab,
        ...events.map((event) => step(insertEventOf(lab), encodeEvent(event))),
        ...(endsAtMs === null ? [] : [step(sql.setEnd, endsAtMs, lab)]),
      );
    },
    async appendTrace(lab, pod, chunks) {
      const highest = new Map<string, number>();
      for (const { site, lastE } of chunks) highest.set(site, Math.max(highest.get(site) ?? 0, lastE));
      const lines = await packLines(chunks.map((chunk) => chunk.lines).join(""));
      await addTo(
        "bulk",
        lab,
        step(sql.addBatch(lab), pod, countEvents(chunks), lines),
        step(sql.addCounters, lab, pod, JSON.stringify(Object.fromEntries(highest))),
      );
    },
    async readTrace(lab, pod, after) {
      const [found] = await inLab("bulk", lab, step(sql.nextBatch(lab), pod, after));
      const [page] = rows.page.parse(found);
      return page === undefined ? null : { row: page.row, lines: await unpackLines(page.lines) };
    },
    async traceSummary(lab, pod) {
      const steps = [step(sql.batches(lab), pod), step(sql.counters, lab, pod)];
      const [batches, counters] = await inLab("bulk", lab, ...steps);
      return {
        events: rows.batch.parse(batches).reduce((sum, { events }) => sum + events, 0),
        lastE: Object.fromEntries(rows.counter.parse(counters).map(({ site, e }) => [site, e])),
      };
    },
    async trimTrace(lab, pod, keep) {
      const [found] = await inLab("bulk", lab, step(sql.batches(lab), pod));
      const batches = rows.batch.parse(found);
      const held = batches.reduce((sum, { events }) => sum + events, 0);
      let dropped = 0;
      let upTo = 0;
      for (const { row, events } of batches) {
        if (held - dropped - events < keep) break;
        dropped += events;
        upTo = row;
      }
      if (dropped > 0) await inLab("bulk", lab, step(sql.trim(lab), pod, upTo));
      return dropped;
    },
    async erase(lab) {
      // The backups come first: if the server is killed in between, the lab is still there to be erased again.
      await thread.eraseIn(migrationBackupsIn(dataDir), lab);
      await run(
        "durable",
        step(`DROP TABLE IF EXISTS ${tableOf(lab)}`),
        ...["labs", "trace_counter"].map((name) => step(`DELETE FROM ${name} WHERE lab = ?`, lab)),
        step(sql.end, lab),
      );
      await thread.truncateLog();
    },
    async hasEnded(lab) {
      const [found] = await run("durable", step(sql.ended, lab));
      return rows.any.parse(found).length > 0;
    },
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
      await run("durable", step(sql.write), step(sql.unwrite));
    },
    async space() {
      const files = ["faultline.db", "faultline.db-wal"].map((name) => stat(join(dataDir, name)));
      const sizes = await Promise.all(files.map((file) => file.then(({ size }) => size)));
      const { bavail, bsize } = await statfs(dataDir);
      return { bytes: sizes.reduce((sum, size) => sum + size, 0), freeBytes: bavail * bsize };
    },
    close: thread.close,
  };
  return store;
}
