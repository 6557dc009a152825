import { accessSync, constants, existsSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Config } from "./config";
import { commands } from "./place";
import { copiesIn } from "./store/version";

/** Why the server could not start, in words, and a way out. */
export function explainStartError(error: unknown, { port, host, dataDir }: Config): string {
  const { code, message } =
    error instanceof Error ? (error as NodeJS.ErrnoException) : { code: "", message: String(error) };
  switch (code) {
    case "EADDRINUSE":
      return `Port ${port} is taken: perhaps Faultline already runs. Stop the other program, or choose another port: ${commands.withFlags} --port ${port + 1}`;
    case "EACCES":
    case "EPERM":
      return message.includes("listen")
        ? `This system does not let you listen on port ${port}. Choose one above 1023: ${commands.withFlags} --port 3000`
        : explainStoreError(error, dataDir);
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `This computer has no address ${host}. Leave out --host and HOST to listen on all of its networks.`;
    default:
      return isStoreError(error)
        ? explainStoreError(error, dataDir)
        : `Faultline could not start: ${message}`;
  }
}

const folderCodes = ["EACCES", "EPERM", "EROFS", "ENOTDIR", "EEXIST", "ENOSPC", "DATA_NEWER", "DATA_GONE"];

/** Whether the data folder is what failed. */
export function isStoreError(error: unknown): boolean {
  const code = codeOf(error);
  return code.startsWith("SQLITE") || code.startsWith("REDIS") || folderCodes.includes(code);
}

/** The same for a page, which learns nothing of the server's folders; null where something else failed. */
export function storeTrouble(error: unknown): string | null {
  if (!isStoreError(error)) return null;
  const code = codeOf(error);
  if (code === "SQLITE_FULL" || code === "ENOSPC")
    return "The server's disk is full, so this was not stored. Whoever runs it must free some space; the labs then go on by themselves.";
  if (code === "DATA_GONE")
    return "The server's data folder was deleted or moved, so this was not stored. Whoever runs it must put it back, or start the server again.";
  if (isDamaged(code))
    return "The server's database was damaged while it ran, so this was not stored. Whoever runs it must start it again, with a copy of its data or with none.";
  return `The server cannot store anything at the moment (${code}). Whoever runs it finds the reason in its log.`;
}

/** What is wrong with the data folder, and a way out; the same at the start and in the middle of a lesson. */
export function explainStoreError(error: unknown, dataDir: string): string {
  const code = codeOf(error);
  const message = error instanceof Error ? error.message : String(error);
  const elsewhere = `Choose another: ${commands.withFlags} --data-dir FOLDER`;
  if (code === "SQLITE_FULL" || code === "ENOSPC")
    return `The disk of the data folder ${dataDir} is full: nothing more can be stored. Free some space, and the labs go on by themselves.`;
  if (code === "SQLITE_NO_DRIVER")
    return `${message}. Reinstall with optional dependencies; on Windows on ARM, install the x64 build of Node.js first.`;
  if (code === "SQLITE_BUSY")
    return `Another Faultline uses the data folder ${dataDir}. Stop it, or give this one a folder of its own: ${commands.withFlags} --data-dir .data2`;
  if (isDamaged(code))
    return `The database in the data folder ${dataDir} is damaged (${message}). Move the folder away to begin afresh, or put a copy in its place.`;
  if (code === "DATA_NEWER")
    return `The data folder ${dataDir} is of a newer Faultline: ${message}. Start that one, or go back to the labs as they were before the upgrade: ${commands.restore} ${copiesIn(dataDir)[0] ?? "YOUR-BACKUP"}`;
  if (code === "DATA_GONE")
    return `The data folder ${dataDir} was deleted or moved while Faultline runs: nothing more can be stored. Put it back, or start Faultline again.`;
  if (code === "REDIS_NEWER")
    return `The Redis of REDIS_URL is of a newer Faultline: ${message}. Start that one, or put Redis’s file back as it was before the upgrade.`;
  if (code.startsWith("REDIS"))
    return `The Redis of REDIS_URL cannot be used: ${message}. Start it, or leave REDIS_URL out to keep the labs in a folder of this computer.`;
  const foreign = foreignOwner(dataDir);
  if (foreign !== null)
    return `${foreign.path} belongs to user ${foreign.owner}, and Faultline runs as user ${foreign.me}, who may not write it. Give it the folder: chown -R ${foreign.me} ${dataDir}`;
  return `The data folder ${dataDir} cannot be written (${message}). ${elsewhere}`;
}

/** What this user may not write since it is another's: often root's, who copied or restored it. */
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

function codeOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? error.code : "";
  return typeof code === "string" ? code : "";
}
