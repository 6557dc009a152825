import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import { root } from "../place";
import { ensureBuilt } from "./ensure-built";
import { replaceScripts } from "./replace-scripts";

/**
 * Builds what `npm pack` packs: the Next.js build in `.next`, and the server as plain JavaScript in `dist`.
 * Packages in `dependencies` are installed with it, not bundled.
 */
const { dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly dependencies: Readonly<Record<string, string>>;
};
const folder = join(root, "dist");

/** The main program, and each worker that is loaded by file name. */
const entryPoints = [
  "server/main.ts",
  "server/bots/bots-thread.js",
  "server/report/report-worker.js",
  "server/store/sqlite-worker.js",
];

/** Strips the TypeScript loader from the workers, since the package contains only JavaScript. */
const plainThreads: Plugin = {
  name: "plain-threads",
  setup({ onLoad }) {
    onLoad({ filter: /-(thread|worker)\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace(/^import .* from "tsx\/esm\/api";$/m, "")
        .replace(/tsImport\((".*?"), import\.meta\.url\)/, "import($1)"),
    }));
  },
};

if (!ensureBuilt()) process.exit(1);
const { outputFiles } = await build({
  absWorkingDir: root,
  entryPoints,
  outdir: folder,
  write: false,
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node20",
  entryNames: "[name]",
  logLevel: "warning",
  plugins: [plainThreads],
  external: [...Object.keys(dependencies), "bufferutil", "utf-8-validate"],
  // Bundled CommonJS packages call `require`, which ES modules lack.
  banner: {
    js: 'import { createRequire as requireOf } from "node:module"; const require = requireOf(import.meta.url);',
  },
});
replaceScripts(folder, outputFiles);
