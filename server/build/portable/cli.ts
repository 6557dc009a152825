/** `npm run portable -- FILE.zip`: one archive for every system, which needs only a Node with `node:sqlite`. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Zippable, zipSync } from "fflate";
import { pathOf } from "../../../lib/cli/typed-values";
import { manifest, root } from "../../place";
import { ensureBuilt } from "../ensure-built";
import { bundleServer } from "../server-bundle";
import { builtFiles, licencesOf, nextFiles, relativeToRoot } from "./files";

const launchers = { win32: "faultline.cmd", darwin: "faultline.command", linux: "faultline.sh" };

const [target, ...extra] = process.argv.slice(2);
if (!target?.endsWith(".zip") || extra.length > 0) {
  process.stderr.write("Usage: npm run portable -- FILE.zip\n");
  process.exit(2);
}
if (!ensureBuilt()) process.exit(1);

const own = (name: string) => readFileSync(new URL(name, import.meta.url), "utf8");
/** Windows' shell misreads a script with other line endings. */
const withCrlf = (text: string) => Buffer.from(text.replaceAll("\n", "\r\n"));
const unixScript: Zippable[string] = [Buffer.from(own("launcher.sh")), { os: 3, attrs: 0o100755 << 16 }];

const copied = [...builtFiles(), ...(await nextFiles())];
const { outputFiles } = await bundleServer(["next"]);
const { version } = manifest;
const archive = zipSync({
  Faultline: {
    "README.txt": withCrlf(own("README.txt")),
    "LICENSE.txt": withCrlf(readFileSync(join(root, "LICENSE"), "utf8")),
    "THIRD-PARTY-LICENSES.txt": Buffer.from(licencesOf(copied)),
    [launchers.win32]: withCrlf(own("launcher.cmd")),
    [launchers.darwin]: unixScript,
    [launchers.linux]: unixScript,
    app: {
      "package.json": Buffer.from(JSON.stringify({ name: "faultline", version, type: "module", launchers })),
      ...Object.fromEntries(copied.map((name) => [name, readFileSync(join(root, name))])),
      ...Object.fromEntries(outputFiles.map(({ path, contents }) => [relativeToRoot(path), contents])),
    },
  },
});
const file = pathOf(target);
try {
  writeFileSync(file, archive);
  process.stdout.write(`Wrote ${file} (${(archive.length / 1e6).toFixed(1)} MB).\n`);
} catch (error) {
  process.stderr.write(`${file} cannot be written (${(error as Error).message}).\n`);
  process.exitCode = 1;
}
