import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { pathOf } from "../../../lib/cli/typed-values";

/** Writes `STEM.json`, or `STEM-2.json` and so on if that holds something else. Returns the name used. */
export function saveJson(stem: string, value: unknown): string {
  const text = `${JSON.stringify(value, null, 2)}\n`;
  for (let n = 1; ; n += 1) {
    const file = n === 1 ? `${stem}.json` : `${stem}-${n}.json`;
    const path = pathOf(file);
    if (existsSync(path) && readFileSync(path, "utf8") !== text) continue;
    writeFileSync(path, text);
    return file;
  }
}
