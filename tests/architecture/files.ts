import { readdirSync } from "node:fs";

/**
 * The matching files under a folder, sorted and with forward slashes on every platform. Throws if there are none,
 * since a check of no files would pass.
 */
export function filesUnder(folder: string, pattern: RegExp): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => `${folder}/${name}`.replaceAll("\\", "/"))
    .filter((file) => pattern.test(file));
  if (files.length === 0) throw new Error(`no file in ${folder} matches ${pattern}`);
  return files.sort();
}
