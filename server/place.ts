import { existsSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository or package root. This file is one level below it in both (`server` or `dist`). */
export const root = fileURLToPath(new URL("..", import.meta.url));

/** `launchers` is set only in the portable archive, which keeps them one folder up. */
export const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly launchers?: Readonly<Record<string, string>>;
};
export const packageVersion = manifest.version;

/** File holding the digest of the sources of the current build. */
export const sourceDigestPath = join(root, "dist", "sources");
export const nextBuild = join(root, ".next");
/** Page content computed at build time. */
export const pageDataPath = join(root, "dist", "page-data.json");

/** The package has no sources. */
export const isPackage = !existsSync(join(root, "server"));

/** In PowerShell `npm` is a script that can lose the `--` before flags. `npm.cmd` works in every Windows shell. */
const npm = process.platform === "win32" ? "npm.cmd" : "npm";

const launcher = manifest.launchers?.[process.platform] ?? manifest.launchers?.linux;
export const isPortable = launcher !== undefined;
const program = isPortable ? `.${sep}${launcher}` : "faultline";

/** How to invoke each command in this installation, for help and error messages. */
export const commands = isPackage
  ? { start: program, withFlags: program, restore: `${program} restore` }
  : { start: "npm start", withFlags: `${npm} start --`, restore: `${npm} run restore --` };
