import { accessSync, constants, mkdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { lockFolder } from "./folder-lock.js";
import { openDatabase, withAttached } from "./sqlite.js";

// SQLite runs in a worker because an fsync can take seconds and would block heartbeats. This is plain JavaScript
// because a worker's entry file loads before the TypeScript loader.
const { dataDir, maxPages } = workerData;

function open(file, synchronous) {
  const database = openDatabase(file);
  database.exec(`PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = ${synchronous}`);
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

function runAll(lane, steps) {
  lane.exec("BEGIN IMMEDIATE");
  try {
    const results = steps.map(({ sql, values }) => lane.run(sql, ...values));
    lane.exec("COMMIT");
    return results;
  } catch (error) {
    // A full disk may have ended the transaction already.
    if (lane.inTransaction()) lane.exec("ROLLBACK");
    throw error;
  }
}

/** Corruption found by one connection stops both, since the other could keep writing from its cache. */
function runChecked(opened, lane, steps) {
  checkFileIntact(opened);
  try {
    return runAll(opened.lanes[lane], steps);
  } catch (error) {
    if (/^SQLITE_(CORRUPT|NOTADB)/.test(error.code)) opened.damage = error;
    throw error;
  }
}

/** Backups may be of any version, so find the relevant tables by their `lab` column. */
const tablesOfLabs =
  "SELECT tables.name FROM attached.sqlite_master AS tables JOIN pragma_table_info(tables.name) AS columns ON columns.name = 'lab' WHERE tables.type = 'table'";

function eraseIn(copy, lab) {
  const isEmpty = withAttached(copy, (database) => {
    for (const { name } of database.run(tablesOfLabs)) database.run(`DELETE FROM ${name} WHERE lab = ?`, lab);
    return database.run("SELECT lab FROM events LIMIT 1").length === 0;
  });
  if (isEmpty) rmSync(copy);
}

function answer(id, work) {
  try {
    parentPort.postMessage({ id, results: work() });
  } catch (error) {
    parentPort.postMessage({ id, error: { code: String(error.code ?? ""), message: String(error.message) } });
  }
}

let opened = null;
parentPort.on("message", ({ id, lane, steps, copies = [], lab, isLast }) => {
  answer(id, () => {
    opened ??= openAll();
    if (lane !== undefined) return runChecked(opened, lane, steps);
    for (const copy of copies) eraseIn(copy, lab);
    if (isLast) {
      for (const database of Object.values(opened.lanes)) database.close();
      opened.lock.close();
    }
    return [];
  });
});
