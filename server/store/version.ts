import { existsSync } from "node:fs";
import { join } from "node:path";

/**
 * Format version of the stored tables, events and traces. Increment it with the first format change after a release,
 * since an older Faultline would drop data that it does not recognise.
 */
export const storeVersion = 9;

/** Throws if the stored data is newer than this build can read. */
export function checkVersion(storedVersion: number, code: "DATA_NEWER" | "REDIS_NEWER"): void {
  if (storedVersion <= storeVersion) return;
  const text = `its data has format version ${storedVersion}, and this Faultline reads up to version ${storeVersion}`;
  throw Object.assign(new Error(text), { code });
}

/** Path of the backup taken before migrating from `version`. */
export function migrationBackupPath(dataDir: string, version: number): string {
  return join(dataDir, `labs-version-${version}.db`);
}

/** Existing migration backups that this build can read, newest first. */
export function migrationBackupsIn(dataDir: string): readonly string[] {
  const versions = Array.from({ length: storeVersion + 1 }, (_, n) => storeVersion - n);
  return versions.map((version) => migrationBackupPath(dataDir, version)).filter((file) => existsSync(file));
}
