import { existsSync } from "node:fs";
import { join } from "node:path";

/**
 * The format of everything that a store keeps: its tables, and the events and traces in them. An earlier Faultline would
 * lose what it does not know of, so the number rises with the first change after a release.
 */
export const storeVersion = 3;

/** Stops who would read labs of a later version. */
export function checkVersion(present: number, code: "DATA_NEWER" | "REDIS_NEWER"): void {
  if (present <= storeVersion) return;
  const text = `its data has format version ${present}, and this Faultline reads up to version ${storeVersion}`;
  throw Object.assign(new Error(text), { code });
}

/** Where the labs of a data folder are kept as they were in that version, when a later one first opens them. */
export function copyOf(dataDir: string, version: number): string {
  return join(dataDir, `labs-version-${version}.db`);
}

/** These copies, as far as this Faultline can read them, the latest first. */
export function copiesIn(dataDir: string): readonly string[] {
  const versions = Array.from({ length: storeVersion + 1 }, (_, n) => storeVersion - n);
  return versions.map((version) => copyOf(dataDir, version)).filter((file) => existsSync(file));
}
