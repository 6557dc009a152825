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
const isPackage = !existsSync(join(root, "server"));

/** How a person starts each thing here, for sentences that tell it. */
export const commands = isPackage
  ? {
      start: "faultline",
      help: "faultline --help",
      backup: "faultline backup",
      restore: "faultline restore",
    }
  : {
      start: "npm start",
      help: "npm start -- --help",
      backup: "npm run backup --",
      restore: "npm run restore --",
    };
