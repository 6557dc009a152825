import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";

/** The server and the load generator of one version of Faultline. */
export type Programs = { readonly server: string; readonly students: string };

export const baselineCommit = "b94e576";

/** Under `node_modules`, so that the bundles find the installed packages. */
const cache = resolve("node_modules/.cache/hall");
const here = "tests/bench/hall";
const forNode = { bundle: true, platform: "node", format: "esm", packages: "external" } as const;

export async function buildCurrent(): Promise<Programs> {
  return {
    server: "dist/main.js",
    students: await bundleStudents(resolve("."), join(cache, "students.mjs")),
  };
}

/** The baseline's own start-up code, without pages: nobody requests any, and building them would take minutes. */
const baselineMain = `
import { serve } from "./serve";
await serve({ dev: false, version: "baseline", pages: async () => async (_, response) => response.end() });`;

/** Strips the TypeScript loader from the bots' thread, as the baseline's own packaging does. */
const plainThread: Plugin = {
  name: "plain-thread",
  setup({ onLoad }) {
    onLoad({ filter: /-thread\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace(/^import .* from "tsx\/esm\/api";$/m, "")
        .replace(/tsImport\((".*?"), import\.meta\.url\)/, "import($1)"),
    }));
  },
};

/** Builds the baseline's server and session code from git history. Null if this clone lacks the commit. */
export async function buildBaseline(): Promise<Programs | null> {
  const root = join(cache, baselineCommit);
  const archive = join(root, "sources.tar");
  rmSync(root, { recursive: true, force: true });
  mkdirSync(root, { recursive: true });
  const args = ["archive", "-o", archive, baselineCommit, "lib", "server", "package.json"];
  if (spawnSync("git", args).status !== 0) return null;
  execFileSync("tar", ["-xf", archive, "-C", root]);
  writeFileSync(join(root, "server/main.ts"), baselineMain);
  await build({
    ...forNode,
    absWorkingDir: root,
    entryPoints: ["server/main.ts", "server/store/sqlite-worker.js", "server/bots/bots-thread.js"],
    entryNames: "[name]",
    outdir: "dist",
    plugins: [plainThread],
  });
  return {
    server: join(root, "dist/main.js"),
    students: await bundleStudents(root, join(root, "students.mjs")),
  };
}

/** The class of `hall:air`, which includes its server. */
export function buildAirClass(): Promise<string> {
  return bundleStudents(resolve("."), join(cache, "air.mjs"), "tests/bench/air/main.ts");
}

/** Bundles a load generator around the session code under `root`. */
async function bundleStudents(
  root: string,
  outfile: string,
  entry = join(here, "students.ts"),
): Promise<string> {
  const store = resolve(here, "on-demand-store.ts");
  const session: Plugin = {
    name: "session",
    setup({ onResolve }) {
      onResolve({ filter: /\/seat-snapshot$/ }, ({ importer }) =>
        basename(importer) === "connection.ts" ? { path: resolve(here, "trusted-snapshot.ts") } : null,
      );
      // The baseline keeps its seat in another folder.
      onResolve({ filter: /\/tab\/seat\/seat$/ }, () =>
        root === resolve(".") ? null : { path: join(root, "lib/session/seat/seat.ts") },
      );
      onResolve({ filter: /\/paced-store$/ }, ({ importer }) =>
        importer === store ? null : { path: store },
      );
    },
  };
  // The server finds its `package.json` from the location of its own code.
  const define = { "import.meta.url": JSON.stringify(pathToFileURL(join(root, "server/main.ts"))) };
  await build({ ...forNode, entryPoints: [entry], outfile, define, plugins: [session] });
  return outfile;
}
