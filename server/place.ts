import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository, or the package made of it: this file lies one folder down in both, in `server` or in `dist`. */
export const root = fileURLToPath(new URL("..", import.meta.url));

const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly version: string;
};
export const packageVersion = version;

/** Written beside the built pages: the digest of the sources that they were made from. */
export const sourcesMark = join(root, "dist", "sources");
export const nextBuild = join(root, ".next");
/** Page content that the build computes: see `app/_server/page-data.ts`. */
export const pageDataPath = join(root, "dist", "page-data.json");

/** The package has no sources. */
export const isPackage = !existsSync(join(root, "server"));

/** In PowerShell `npm` is a script that can lose the `--` before flags. `npm.cmd` works in every Windows shell. */
const npm = process.platform === "win32" ? "npm.cmd" : "npm";

/** How a person starts each thing here, for sentences that tell it. */
export const commands = isPackage
  ? { start: "faultline", withFlags: "faultline", restore: "faultline restore" }
  : { start: "npm start", withFlags: `${npm} start --`, restore: `${npm} run restore --` };
