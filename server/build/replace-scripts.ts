import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

type Script = { readonly path: string; readonly contents: Uint8Array };

/**
 * Makes `scripts` the folder's only JavaScript files. Another server may be loading them, so an unchanged file is left
 * alone and a changed one is replaced atomically.
 */
export function replaceScripts(folder: string, scripts: readonly Script[]): void {
  for (const { path, contents } of scripts) {
    if (existsSync(path) && readFileSync(path).equals(contents)) continue;
    const draft = `${path}.${process.pid}`;
    const isExecutable = Buffer.from(contents.subarray(0, 2)).toString() === "#!";
    writeFileSync(draft, contents, { mode: isExecutable ? 0o777 : 0o666 });
    renameSync(draft, path);
  }
  const current = new Set(scripts.map(({ path }) => basename(path)));
  for (const name of readdirSync(folder))
    if (name.endsWith(".js") && !current.has(name)) rmSync(join(folder, name), { force: true });
}
