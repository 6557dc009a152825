import { join } from "node:path";
import { loadDriver } from "./sqlite.js";

/**
 * Takes a data folder for this process, or throws `SQLITE_BUSY`: two servers on one folder would both number
 * epochs. The system drops the lock with the process.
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

/** The driver gives no code where a file cannot be made: then nothing can be written in the folder. */
function open(file) {
  const Database = loadDriver();
  try {
    return new Database(file);
  } catch {
    throw Object.assign(new Error("cannot create files in it"), { code: "SQLITE_CANTOPEN" });
  }
}
