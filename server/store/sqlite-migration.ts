import { existsSync, rmSync } from "node:fs";
import { z } from "zod";
import { backUp } from "./backup";
import { packLines } from "./lab-store";
import { createTableOf, eventsLog, tableOf } from "./lab-tables.js";
import { type SqliteThread, type Step, step } from "./sqlite-thread";
import { checkVersion, migrationBackupPath, migrationBackupsIn, storeVersion } from "./version";

/** The tables that all labs share. None may hold a lab's text: see `lab-tables.js`. */
const tables = [
  "CREATE TABLE IF NOT EXISTS labs (lab TEXT PRIMARY KEY, ends_at_ms REAL) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS trace_counter (lab TEXT, pod TEXT, site TEXT, e INTEGER, PRIMARY KEY (lab, pod, site)) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS checks (n INTEGER)",
  "CREATE TABLE IF NOT EXISTS ended (lab TEXT PRIMARY KEY) WITHOUT ROWID",
  "CREATE TABLE IF NOT EXISTS settings (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID",
];

const versionSchema = z.tuple([z.object({ user_version: z.int() })]);
const found = z.array(z.unknown());
const oldLine = z.object({ lab: z.string(), pod: z.string(), row: z.int(), json: z.string() });
const tableNames = z.array(z.object({ name: z.string() }).transform(({ name }) => name));
const oldLabs = z.array(z.object({ lab: z.string(), endsAtMs: z.number().nullable() }));

/**
 * Backs up the database and migrates it to the current format. A newer database is rejected untouched. `onMigrate` is
 * called with the backup's path as soon as that is written, because migrating a long trace delays start-up.
 */
export async function migrate(
  thread: SqliteThread,
  dataDir: string,
  onMigrate: (copy: string) => void,
): Promise<void> {
  const [read, known] = await thread.run(
    "durable",
    step("PRAGMA user_version"),
    step("SELECT name FROM sqlite_master WHERE name IN ('events', 'ended')"),
  );
  const [{ user_version: present }] = versionSchema.parse(read);
  checkVersion(present, "DATA_NEWER");
  if (present === storeVersion) return;
  const names = tableNames.parse(known);
  const create = tables.map((sql) => step(sql));
  const setVersion = step(`PRAGMA user_version = ${storeVersion}`);
  if (!names.includes("events")) return void (await thread.run("durable", ...create, setVersion));

  const copy = migrationBackupPath(dataDir, present);
  // Only format 0 is rewritten in steps. It has no `ended` table unless they were interrupted, and then the earlier
  // copy is the intact one. Any other copy is left from a rollback, and lacks what has been stored since.
  const isResumed = present === 0 && names.includes("ended") && existsSync(copy);
  if (!isResumed) {
    rmSync(copy, { force: true });
    backUp(dataDir, copy);
  }
  onMigrate(copy);
  // Up to format 8, deleted labs stayed in the files' free pages.
  await thread.vacuum(migrationBackupsIn(dataDir).filter((each) => each !== copy));
  await thread.run("durable", ...create, step(sharedTrace), step(sharedTraceIndex));
  await packTrace(thread);
  await thread.run("durable", ...(await stepsToSeparateLabs(thread)), setVersion);
}

/** The traces of formats 1 to 8. */
const sharedTrace =
  "CREATE TABLE IF NOT EXISTS trace_batch (row INTEGER PRIMARY KEY, lab TEXT NOT NULL, pod TEXT NOT NULL, events INTEGER NOT NULL, lines BLOB NOT NULL)";
const sharedTraceIndex = "CREATE INDEX IF NOT EXISTS trace_batch_of ON trace_batch (lab, pod, row, events)";

/** Moves each lab into a table of its own. Events that were stored after their lab's deletion are left out. */
async function stepsToSeparateLabs({ run }: SqliteThread): Promise<readonly Step[]> {
  const [labs] = await run(
    "bulk",
    step(`SELECT lab, MAX(CASE WHEN json_valid(json) THEN json_extract(json, '$.expiresAtMs') END) AS endsAtMs
      FROM events GROUP BY lab HAVING endsAtMs IS NOT NULL OR lab NOT IN (SELECT lab FROM ended)`),
  );
  const moves = oldLabs.parse(labs).flatMap(({ lab, endsAtMs }) => {
    const insert = `INSERT INTO ${tableOf(lab)} (log, events, data)`;
    return [
      step("INSERT INTO labs VALUES (?, ?)", lab, endsAtMs),
      step(createTableOf(lab)),
      step(`${insert} SELECT ?, 1, json FROM events WHERE lab = ? ORDER BY n`, eventsLog, lab),
      step(`${insert} SELECT pod, events, lines FROM trace_batch WHERE lab = ? ORDER BY pod, row`, lab),
    ];
  });
  return [
    ...moves,
    step("DROP TABLE events"),
    step("DROP TABLE trace_batch"),
    // A code could be issued again after its lab had ended.
    step("DELETE FROM ended WHERE lab IN (SELECT lab FROM labs)"),
  ];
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
