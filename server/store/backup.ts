import {
  chownSync,
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { z } from "zod";
import { readConfig } from "../config";
import { codeOf, explainStoreError, isStoreError } from "../start-error";
import { advanceCounters } from "./advance-counters";
import { lockFolder } from "./folder-lock.js";
import { eventsIn } from "./lab-tables.js";
import { loadDriver, withAttached } from "./sqlite.js";
import { checkVersion } from "./version";

const versionSchema = z.tuple([z.object({ user_version: z.int() })]);
const integritySchema = z.tuple([z.object({ quick_check: z.literal("ok") })]);

/**
 * Writes a consistent backup to `file`, which must not exist. The server may keep running. An interrupted backup
 * never appears under that name.
 */
export function backUp(dataDir: string, file: string): void {
  const source = join(dataDir, "faultline.db");
  if (existsSync(file)) throw new Error(`${file} already exists.`);
  if (!existsSync(source)) throw new Error(`There are no labs in the data folder ${dataDir}.`);
  if (!existsSync(dirname(file))) throw new Error(`The folder ${dirname(file)} does not exist.`);
  withCopy(source, dirname(file), (copy) => renameSync(copy, file));
}

const partialPrefix = "faultline-partial-";

/** Removes what an interrupted upgrade or restore left in the data folder. */
export function removePartialCopies(dataDir: string): void {
  for (const name of readdirSync(dataDir))
    if (name.startsWith(partialPrefix)) rmSync(join(dataDir, name), { recursive: true });
}

/** Copies a database, including its write-ahead log, into a new temporary directory in `folder`. */
function withCopy(source: string, folder: string, use: (copy: string) => void): void {
  const temporary = mkdtempSync(join(folder, partialPrefix));
  try {
    const copy = join(temporary, "copy.db");
    withAttached(source, (database) => database.run("VACUUM attached INTO ?", copy));
    sync(copy);
    use(copy);
  } finally {
    rmSync(temporary, { recursive: true });
  }
}

/**
 * Replaces the database with a backup. Returns the folder holding the previous data, or null if there was none.
 * Throws `SQLITE_BUSY` while a server uses the data folder.
 */
export function restore(file: string, dataDir: string): string | null {
  validateBackup(file);
  const target = join(dataDir, "faultline.db");
  if (existsSync(target) && realpathSync.native(file) === realpathSync.native(target))
    throw new Error(`${file} is the data folder's own database, not a backup.`);
  mkdirSync(dataDir, { recursive: true });
  const lock = lockFolder(dataDir);
  try {
    const before = join(dataDir, `before-${new Date().toISOString().replaceAll(/\D/g, "")}`);
    const present = ["faultline.db", "faultline.db-wal", "faultline.db-shm"].filter((name) =>
      existsSync(join(dataDir, name)),
    );
    withCopy(file, dataDir, (copy) => {
      advanceCounters(copy, target);
      sync(copy);
      if (present.length > 0) mkdirSync(before);
      for (const name of present) renameSync(join(dataDir, name), join(before, name));
      renameSync(copy, target);
    });
    giveToOwner(dataDir, [
      "faultline.db",
      "faultline.lock",
      ...(present.length > 0 ? [basename(before)] : []),
    ]);
    return present.length > 0 ? before : null;
  } finally {
    lock.close();
  }
}

/** After a restore by root, gives the files to the folder's owner so that the service can write them. */
function giveToOwner(folder: string, names: readonly string[]): void {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(folder);
  for (const name of names) chownSync(join(folder, name), uid, gid);
}

/** Throws if the file is corrupt or from a newer version. */
function validateBackup(file: string): void {
  if (!existsSync(file)) throw new Error(`${file} does not exist.`);
  // Outside the `try`, so that a missing driver is not blamed on the file.
  loadDriver();
  let version: number;
  try {
    version = withAttached(file, (database) => {
      integritySchema.parse(database.run("PRAGMA attached.quick_check"));
      eventsIn(database).labs();
      return versionSchema.parse(database.run("PRAGMA attached.user_version"))[0].user_version;
    });
  } catch (cause) {
    throw new Error(`${file} is not a readable Faultline backup.`, { cause });
  }
  checkVersion(version, "DATA_NEWER");
}

function sync(file: string): void {
  const handle = openSync(file, "r+");
  fsyncSync(handle);
  closeSync(handle);
}

type Verb = "backup" | "restore";

/** Runs the `backup` or `restore` subcommand and prints the result. */
export function copyLabs(verb: Verb, file: string): void {
  try {
    process.stdout.write(`${copy(verb, file)}\n`);
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  }
}

function copy(verb: Verb, file: string): string {
  const config = readConfig(process.env);
  if (!config.ok) throw new Error(config.error);
  const { dataDir } = config.value;
  try {
    if (verb === "backup") {
      backUp(dataDir, file);
      return `Backed up all labs from ${dataDir} to ${file}.`;
    }
    const before = restore(file, dataDir);
    const kept = before === null ? "" : ` The previous data is in ${join(before, "faultline.db")}.`;
    return `Restored the labs from ${file} to ${dataDir}.${kept}`;
  } catch (error) {
    // A backup only reads the data folder, so a failed system call concerns the destination.
    if (verb === "backup" && error instanceof Error && "syscall" in error)
      throw new Error(`${file} cannot be written (${error.message}).`);
    if (verb === "restore" && codeOf(error) === "SQLITE_BUSY")
      throw new Error(
        `Another Faultline server is using the data folder ${dataDir}. Stop it, then restore again.`,
      );
    throw isStoreError(error) ? new Error(explainStoreError(error, dataDir)) : error;
  }
}
