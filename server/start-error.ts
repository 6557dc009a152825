import { accessSync, constants, existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { commandWith } from "./cli-args";
import type { Config } from "./config";
import { commands } from "./place";
import { migrationBackupsIn } from "./store/version";

/** Explains a start-up failure and how to fix it. */
export function explainStartError(error: unknown, { port, host, dataDir }: Config): string {
  const { code, message } =
    error instanceof Error ? (error as NodeJS.ErrnoException) : { code: "", message: String(error) };
  switch (code) {
    case "EADDRINUSE":
      return `Port ${port} is in use: Faultline may already be running. Stop the other program. Or choose another port, where your earlier labs open only by their console links: ${commandWith("PORT", port + 1)}`;
    case "EACCES":
    case "EPERM":
      if (!message.startsWith("listen")) return explainStoreError(error, dataDir);
      // Windows reserves whole ranges, so the next port would probably fail too.
      return port < 1024
        ? `This system does not let you listen on port ${port}. Choose one above 1023: ${commandWith("PORT", 3000)}`
        : `This system has reserved or blocked port ${port}. Choose another: ${commandWith("PORT", port < 6000 ? 8080 : 3000)}`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `This computer has no address ${host}. Leave out --host and HOST to listen on all interfaces.`;
    default:
      return isStoreError(error)
        ? explainStoreError(error, dataDir)
        : `Faultline could not start: ${message}`;
  }
}

const folderCodes = ["EACCES", "EPERM", "EROFS", "ENOTDIR", "EEXIST", "ENOSPC", "DATA_NEWER", "DATA_GONE"];

/** Whether the error comes from the store or its data folder. */
export function isStoreError(error: unknown): boolean {
  const code = codeOf(error);
  return code.startsWith("SQLITE") || code.startsWith("REDIS") || folderCodes.includes(code);
}

/** A storage error message for pages, without server paths. Null for other errors. */
export function publicStoreMessage(error: unknown): string | null {
  return describeStoreError(error, "the request was not stored");
}

/** The same for a command that had already begun. */
export function describeUnstoredCommand(error: unknown): string | null {
  return describeStoreError(error, "the command is not stored yet, although it may have taken effect");
}

/** The same for the console and `/readyz`, for as long as the error lasts. */
export function describeStoreOutage(error: unknown): string | null {
  return describeStoreError(
    error,
    "commands are refused, students cannot join or return, and failovers and results may wait",
  );
}

function describeStoreError(error: unknown, effect: string): string | null {
  if (!isStoreError(error)) return null;
  const code = codeOf(error);
  if (code === "SQLITE_FULL" || code === "ENOSPC")
    return `The server's disk is full, so ${effect}. The lab resumes by itself once there is space again.`;
  if (code === "DATA_GONE")
    return `The server's data folder was deleted or moved, so ${effect}. The administrator must put it back or restart the server.`;
  if (isDamaged(code))
    return `The server's database is damaged, so ${effect}. The administrator must restart the server from a backup or with an empty data folder.`;
  return `The server cannot store anything at the moment (${code}). The server log has the details.`;
}

function rollbackAdvice(dataDir: string): string {
  const [copy] = migrationBackupsIn(dataDir);
  return copy === undefined
    ? `restore a backup of your own, or start with an empty folder: ${commandWith("DATA_DIR", "FOLDER")}`
    : `go back to the labs as they were before the upgrade: ${commands.restore} "${copy}" --data-dir "${dataDir}"`;
}

/** Explains a storage error to the operator, with a remedy. */
export function explainStoreError(error: unknown, dataDir: string): string {
  const code = codeOf(error);
  const message = error instanceof Error ? error.message : String(error);
  const elsewhere = `Choose another: ${commandWith("DATA_DIR", "FOLDER")}`;
  if (code === "SQLITE_FULL" || code === "ENOSPC")
    return `The disk containing the data folder ${dataDir} is full: nothing more can be stored. Free some space, and the labs will resume automatically.`;
  if (code === "SQLITE_NO_DRIVER") return `${message}. Install a current Node.js from https://nodejs.org.`;
  if (code === "SQLITE_BUSY")
    return `Another Faultline server is using the data folder ${dataDir}. Its terminal shows its address. Use that server or stop it. A second one would need its own --data-dir and --port.`;
  if (isDamaged(code))
    return `The database in the data folder ${dataDir} is damaged (${message}). Move the folder away to start afresh, or restore a backup.`;
  if (code === "DATA_NEWER")
    return `The data folder ${dataDir} was written by a newer Faultline: ${message}. Run that version, or ${rollbackAdvice(dataDir)}`;
  if (code === "DATA_GONE")
    return `The data folder ${dataDir} was deleted or moved while Faultline was running: nothing more can be stored. Put it back or restart Faultline.`;
  if (code === "REDIS_CLUSTER")
    return "The Redis database at REDIS_URL is in cluster mode, which cannot run Faultline's multi-key scripts. Use one with cluster mode disabled.";
  if (code === "REDIS_NEWER")
    return `The Redis database at REDIS_URL was written by a newer Faultline: ${message}. Run that version, or restore a Redis backup from before the upgrade.`;
  if (code.startsWith("REDIS"))
    return `The Redis database at REDIS_URL cannot be used: ${message}. Start Redis, or unset REDIS_URL to store labs in a local folder.`;
  const foreign = foreignOwner(dataDir);
  if (foreign !== null)
    return `${foreign.path} belongs to user ${foreign.owner}, and Faultline runs as user ${foreign.me}, who cannot write to it. Change the owner: chown -R ${foreign.me} ${dataDir}`;
  return `The data folder ${dataDir} cannot be written (${message}). ${elsewhere}`;
}

/** Finds a data file that is unwritable because another user owns it, typically root after a restore. */
function foreignOwner(dataDir: string): { path: string; owner: number; me: number } | null {
  const me = process.getuid?.();
  if (me === undefined) return null;
  const files = ["faultline.db", "faultline.lock", "."].map((name) => join(dataDir, name));
  const path = files.find((file) => existsSync(file) && statSync(file).uid !== me && !isWritable(file));
  return path === undefined ? null : { path, owner: statSync(path).uid, me };
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function isDamaged(code: string): boolean {
  return code === "SQLITE_NOTADB" || code.startsWith("SQLITE_CORRUPT");
}

export function codeOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? error.code : "";
  return typeof code === "string" ? code : "";
}
