import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import { root } from "../place";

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

/** esbuild cannot bundle jsonc-parser's default UMD build, and Node cannot load its ES modules unbundled. */
export const bundleAliases = { "jsonc-parser": "jsonc-parser/lib/esm/main.js" };

/** The server as plain JavaScript files for `dist`, with every package in them but the `external` ones. */
export function bundleServer(external: readonly string[]) {
  return build({
    absWorkingDir: root,
    entryPoints,
    outdir: join(root, "dist"),
    write: false,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    target: "node20",
    entryNames: "[name]",
    logLevel: "warning",
    plugins: [plainThreads],
    alias: external.includes("jsonc-parser") ? {} : bundleAliases,
    external: [...external, "libsql", "bufferutil", "utf-8-validate"],
    // Bundled CommonJS packages call `require`, which ES modules lack.
    banner: {
      js: 'import { createRequire as requireOf } from "node:module"; const require = requireOf(import.meta.url);',
    },
  });
}
