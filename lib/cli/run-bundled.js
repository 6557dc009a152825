// @ts-check
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, transform } from "esbuild";

// `node run-bundled.js PROGRAM.ts ARGS…` bundles a TypeScript program with esbuild and runs it. This avoids tsx, whose
// function-name preservation (`keepNames`) costs a fifth to a third of a simulation's run time.

/**
 * The bundle runs from a temporary directory, so resolve packages and `import.meta` as the sources would.
 * @type {import("esbuild").Plugin}
 */
const inPlace = {
  name: "in-place",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(@[^/]|[a-z])/ }, ({ path, kind }) =>
      // Node imports JSON only with an attribute, so that is bundled too.
      kind === "entry-point" || path.endsWith(".json")
        ? null
        : { path: import.meta.resolve(path), external: true },
    );
    onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const source = readFileSync(path, "utf8");
      if (!source.includes("import.meta")) return { loader: "ts", contents: source };
      const define = {
        "import.meta.url": JSON.stringify(pathToFileURL(path)),
        "import.meta.dirname": JSON.stringify(dirname(path)),
      };
      return { loader: "js", contents: (await transform(source, { loader: "ts", define })).code };
    });
  },
};

const [, , program = "", ...args] = process.argv;
const folder = mkdtempSync(join(tmpdir(), "faultline-"));
const outfile = join(folder, "program.mjs");
await build({
  entryPoints: [resolve(program)],
  outfile,
  bundle: true,
  platform: "node",
  format: "esm",
  plugins: [inPlace],
  // The bundle deletes itself once loaded, so an interrupted run leaves no files behind.
  banner: { js: `(await import("node:fs")).rmSync(${JSON.stringify(folder)}, { recursive: true });` },
});
process.argv = [process.execPath, resolve(program), ...args];
await import(pathToFileURL(outfile).href);
