import { join } from "node:path";
import { loadDriver, openDatabase } from "./sqlite.js";

/**
 * Locks the data folder, or throws `SQLITE_BUSY`. Two servers on one folder would issue conflicting
 * epochs. The lock is released when the process exits.
 * @param {string} dataDir
 */
export function lockFolder(dataDir) {
  const lock = open(join(dataDir, "faultline.lock"));
  try {
    lock.exec("PRAGMA busy_timeout = 0; BEGIN EXCLUSIVE");
  } catch (error) {
    lock.close();
    throw error;
  }
  return lock;
}

/** libsql's error has no code if the file cannot be created, so supply one. */
function open(file) {
  loadDriver();
  try {
    return openDatabase(file);
  } catch {
    throw Object.assign(new Error("cannot create files in it"), { code: "SQLITE_CANTOPEN" });
  }
}
