/** Other builds of Node, which `.ci/install-programs` takes from conda-forge. */

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { hasProgram } from "./programs";
import { root } from "./root";

const installed = join(root, "node_modules", ".cache", "nodes");

const hasSqlite = (node: string) =>
  existsSync(node) &&
  spawnSync(node, ["-e", "require('node:sqlite').StatementSync.prototype.columns.name"]).status === 0;

export const hasOwnSqlite = hasSqlite(process.execPath);

/** A Node that has `node:sqlite`, or null. */
export function findCurrentNode(): string | null {
  const folders = [join(installed, "current", "bin"), ...(process.env.PATH ?? "").split(delimiter)];
  const node = [process.execPath, ...folders.map((folder) => join(folder, "node"))].find(hasSqlite) ?? null;
  return hasProgram("a current Node", node) ? node : null;
}

/** Windows' Node, and the environment in which `wine` runs it. Null unless both are installed. */
export function findWindowsNode() {
  const folder = join(installed, "windows");
  const node = join(folder, "node.exe");
  if (!hasProgram("wine") || !hasProgram("Windows' Node", existsSync(node) ? node : null)) return null;
  const env = {
    WINEPREFIX: join(installed, "wine"),
    WINEPATH: `Z:${folder}`,
    WINEDEBUG: "-all",
    WINEDLLOVERRIDES: "mscoree,mshtml,winedbg.exe=",
    LANG: "C.UTF-8",
  };
  return { node, env };
}
