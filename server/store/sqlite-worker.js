import { accessSync, constants, mkdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { lockFolder } from "./folder-lock.js";
import { eventsIn, tableOf } from "./lab-tables.js";
import { openDatabase, withAttached } from "./sqlite.js";

// SQLite runs in a worker because an fsync can take seconds and would block heartbeats. This is plain JavaScript
// because a worker's entry file loads before the TypeScript loader.
const { dataDir, maxPages } = workerData;

const busyMs = 5_000;
const truncateAgainMs = 1_000;

function open(file, synchronous) {
  const database = openDatabase(file);
  database.exec(
    `PRAGMA busy_timeout = ${busyMs}; PRAGMA journal_mode = WAL; PRAGMA synchronous = ${synchronous}`,
  );
  // On macOS, a plain fsync leaves the data in the drive's cache. The bulk lane syncs only at a checkpoint, which
  // replaces the durable lane's commits too.
  database.exec("PRAGMA fullfsync = ON; PRAGMA secure_delete = ON");
  if (maxPages !== null) database.exec(`PRAGMA max_page_count = ${maxPages}`);
  return database;
}

function makeFolder() {
  try {
    mkdirSync(dataDir, { recursive: true });
  } catch (error) {
    // On a read-only file system Node reports ENOENT here.
    throw error.code === "ENOENT" ? Object.assign(error, { code: "EROFS" }) : error;
  }
}

function openAll() {
  makeFolder();
  const lock = lockFolder(dataDir);
  const file = join(dataDir, "faultline.db");
  const lanes = { durable: open(file, "FULL"), bulk: open(file, "NORMAL") };
  // Another user's file opens normally and fails only on the first write. Fail at start-up instead.
  accessSync(file, constants.W_OK);
  const { ino, size } = statSync(file);
  return { lock, lanes, file, ino, size, damage: null };
}

/**
 * Throws if the database file was deleted, moved or truncated (it never shrinks by itself). SQLite would otherwise
 * keep accepting writes that could not be read after a restart.
 */
function checkFileIntact(opened) {
  const { file, ino, size, damage } = opened;
  if (damage !== null) throw damage;
  const found = statSync(file, { throwIfNoEntry: false });
  if (found?.ino !== ino) throw Object.assign(new Error(`${file} is no longer there`), { code: "DATA_GONE" });
  if (found.size < size) throw Object.assign(new Error(`${file} was truncated`), { code: "SQLITE_CORRUPT" });
  opened.size = found.size;
}

function runAll(lane, { condition, steps }) {
  lane.exec("BEGIN IMMEDIATE");
  try {
    const run = ({ sql, values }) => lane.run(sql, ...values);
    const results =
      condition === undefined || run(condition).length > 0 ? steps.map(run) : steps.map(() => []);
    lane.exec("COMMIT");
    return results;
  } catch (error) {
    // A full disk may have ended the transaction already.
    if (lane.inTransaction()) lane.exec("ROLLBACK");
    throw error;
  }
}

const isDamage = (error) => /^SQLITE_(CORRUPT|NOTADB)/.test(error.code);

/** Corruption found by one connection stops both, since the other could keep writing from its cache. */
function runChecked(opened, task) {
  checkFileIntact(opened);
  try {
    return runAll(opened.lanes[task.lane], task);
  } catch (error) {
    if (isDamage(error)) opened.damage = error;
    throw error;
  }
}

/** Backups may be of any version, so find the relevant tables by their `lab` column. */
const tablesOfLabs =
  "SELECT tables.name FROM attached.sqlite_master AS tables JOIN pragma_table_info(tables.name) AS columns ON columns.name = 'lab' WHERE tables.type = 'table'";

/** A damaged backup is left as it is, or else no lab could ever be erased. */
function changeCopy(copy, change) {
  try {
    return withAttached(copy, change);
  } catch (error) {
    if (!isDamage(error)) throw error;
  }
}

function eraseIn(copy, lab) {
  const isEmpty = changeCopy(copy, (database) => {
    const labs = eventsIn(database).labs();
    if (labs.every((each) => each === lab)) return true;
    if (!labs.includes(lab)) return false;
    database.exec(`PRAGMA attached.secure_delete = ON; DROP TABLE IF EXISTS attached.${tableOf(lab)}`);
    for (const { name } of database.run(tablesOfLabs)) database.run(`DELETE FROM ${name} WHERE lab = ?`, lab);
    database.exec("VACUUM attached");
    return false;
  });
  if (isEmpty) rmSync(copy);
}

let truncating;

/** Never waits for a reader, since every lab's writes would wait too. */
function truncateLog({ durable }) {
  clearTimeout(truncating);
  durable.exec("PRAGMA busy_timeout = 0");
  try {
    if (durable.run("PRAGMA wal_checkpoint(TRUNCATE)")[0].busy === 0) return;
  } catch {
    // The disk may be full. The next write reports that.
  } finally {
    durable.exec(`PRAGMA busy_timeout = ${busyMs}`);
  }
  truncating = setTimeout(truncateLog, truncateAgainMs, { durable });
}

const tasks = {
  run: runChecked,
  eraseIn(_, { copies, lab }) {
    for (const copy of copies) eraseIn(copy, lab);
  },
  vacuum(opened, { copies }) {
    for (const copy of copies) changeCopy(copy, (database) => database.exec("VACUUM attached"));
    opened.lanes.durable.exec("VACUUM");
    truncateLog(opened.lanes);
    opened.size = statSync(opened.file).size;
  },
  truncateLog: ({ lanes }) => truncateLog(lanes),
  close({ lanes, lock }) {
    clearTimeout(truncating);
    for (const database of Object.values(lanes)) database.close();
    lock.close();
  },
};

function answer(id, work) {
  try {
    parentPort.postMessage({ id, results: work() });
  } catch (error) {
    parentPort.postMessage({ id, error: { code: String(error.code ?? ""), message: String(error.message) } });
  }
}

let opened = null;
parentPort.on("message", (task) => {
  answer(task.id, () => {
    opened ??= openAll();
    return tasks[task.do](opened, task) ?? [];
  });
});
