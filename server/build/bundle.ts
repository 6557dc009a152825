import { copyFileSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import tailwind from "@tailwindcss/postcss";
import { type BuildOptions, build, type Metafile, type Plugin } from "esbuild";
import postcss from "postcss";
import { root } from "../place";

// Bundles the static export and the single files. Next's output needs a base path that is known at build time,
// whereas these must work below any path and from `file:` URLs.

/** Matches a module-relative asset URL: a data file, or a Worker script with its options. */
const assetUrlPattern = /new URL\("(\.\/[^"]+)", import\.meta\.url\)(, \{ type: "module" \})?/g;

export const commonBuildOptions = {
  absWorkingDir: root,
  bundle: true,
  minify: true,
  write: false,
  jsx: "automatic",
  logLevel: "error",
  target: "es2022",
  tsconfig: join(root, "tsconfig.json"),
  legalComments: "none",
} as const satisfies BuildOptions;

/** Compile-time constants. `toRoot` is the path from a page to the site root. */
export const definesFor = (toRoot: string) => ({
  "process.env.NODE_ENV": '"production"',
  FAULTLINE_ROOT: JSON.stringify(toRoot),
});

type Pages = {
  /** Entry point names, without folder or extension. */
  readonly names: readonly string[];
  readonly define: Readonly<Record<string, string>>;
};

/** Bundles the pages and their Workers into one folder, with code splitting. */
export async function bundlePages(folder: string, { names, define }: Pages): Promise<Metafile> {
  const output = { format: "esm", splitting: true, outdir: folder, write: true } as const;
  const options = { ...commonBuildOptions, ...output, define };
  const found = new Set<string>();
  const entryPoints = names.map((name) => `app/_build/static/${name}.tsx`);
  const { metafile } = await build({
    ...options,
    entryPoints,
    plugins: [externalAssetsPlugin(found)],
    metafile: true,
  });
  const programs = [...found].filter((path) => path.endsWith(".ts"));
  await build({ ...options, entryPoints: programs, entryNames: "[name]" });
  for (const data of found) if (!data.endsWith(".ts")) copyFileSync(data, join(folder, basename(data)));
  return metafile;
}

/** The entry chunks of `sources`, each followed by its transitive static imports, for preloading. */
export function chunksFor({ outputs }: Metafile, sources: readonly string[]): readonly string[] {
  const found = new Set<string>();
  const find = (output: string): void => {
    if (found.has(output)) return;
    found.add(output);
    for (const { kind, path } of outputs[output]?.imports ?? []) if (kind === "import-statement") find(path);
  };
  for (const source of sources) {
    const output = Object.keys(outputs).find((name) => outputs[name]?.entryPoint === source);
    if (output === undefined) throw new Error(`${source} is not an entry point of the bundle`);
    find(output);
  }
  return [...found];
}

/** Rewrites asset URLs to their names in the output folder, and collects their source paths in `found`. */
function externalAssetsPlugin(found: Set<string>): Plugin {
  return assetUrlPlugin((path, options) => {
    found.add(path);
    return `new URL(${JSON.stringify(`./${basename(path).replace(/\.ts$/, ".js")}`)}, import.meta.url)${options}`;
  });
}

/** Replaces each asset URL by the expression that `write` gives for its source path. */
export function assetUrlPlugin(write: (path: string, workerOptions: string) => string): Plugin {
  return {
    name: "asset-urls",
    setup({ onLoad }) {
      onLoad({ filter: /[\\/]app[\\/].*\.tsx?$/ }, ({ path }) => ({
        contents: readFileSync(path, "utf8").replace(assetUrlPattern, (_, name: string, options = "") =>
          write(join(dirname(path), name), options),
        ),
        loader: path.endsWith("x") ? "tsx" : "ts",
      }));
    },
  };
}

/** The application's style sheet, without fonts. */
export async function styles(): Promise<string> {
  const from = join(root, "app/_shared/theme/globals.css");
  const { css } = await postcss([tailwind({ base: root, optimize: true })]).process(readFileSync(from), {
    from,
  });
  return css;
}

/** Writes `fonts.css` and the font files that it names. */
export async function writeFonts(outdir: string): Promise<void> {
  await build({
    ...commonBuildOptions,
    entryPoints: ["app/fonts.css"],
    loader: { ".woff2": "file" },
    outdir,
    write: true,
  });
}

/** A font style sheet with its files embedded as data URLs. */
export async function inlineFonts(styleSheet: string): Promise<string> {
  const { outputFiles } = await build({
    ...commonBuildOptions,
    entryPoints: [styleSheet],
    loader: { ".woff2": "dataurl" },
  });
  return outputFiles[0]?.text ?? "";
}
