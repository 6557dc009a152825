import { accessSync, appendFileSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

/**
 * Tests that need a missing program are skipped, and `tests/run.ts` may ask for a list of such programs. This never
 * throws, because one spec that fails to load stops Playwright from running any.
 */
export function hasProgram(name: string, path = findOnPath([name])): boolean {
  const list = process.env.MISSING_PROGRAMS_FILE;
  if (path === null && list) appendFileSync(list, `${name}\n`);
  return path !== null;
}

/** Debian's `webkit2gtk-driver`, `xvfb` and `xauth`. */
export function hasWebKit(): boolean {
  return ["WebKitWebDriver", "xvfb-run", "xauth"].every((name) => hasProgram(name));
}

export function findOnPath(names: readonly string[]): string | null {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return folders.flatMap((folder) => names.map((name) => join(folder, name))).find(isExecutable) ?? null;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
