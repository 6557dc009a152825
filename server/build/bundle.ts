import { copyFileSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import tailwind from "@tailwindcss/postcss";
import { type BuildOptions, build, type Metafile, type Plugin } from "esbuild";
import postcss from "postcss";
import { root } from "../place";

// Bundles the static export and the single-file page. Next's output needs a base path that is known at build time,
// whereas these must work below any path and from `file:` URLs.

/** Matches a module-relative asset URL: a Worker script or a data file. */
const assetUrlPattern = /new URL\("(\.\/[^"]+)", import\.meta\.url\)/g;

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

const productionDefines = { "process.env.NODE_ENV": '"production"' };
export const singleFileDefines = { ...productionDefines, FAULTLINE_SINGLE_FILE: "true" };
/** Compile-time constants. `toRoot` is the path from a page to the site root. */
export const definesFor = (toRoot: string) => ({
  ...productionDefines,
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
  return assetUrlPlugin((path) => {
    found.add(path);
    return `new URL(${JSON.stringify(`./${basename(path).replace(/\.ts$/, ".js")}`)}, import.meta.url)`;
  });
}

/** For the single-file build: inlines Workers as blob URLs and omits data files. */
export function inlineAssetsPlugin(): Plugin {
  return assetUrlPlugin((path, names) => {
    if (!path.endsWith(".ts")) return `new URL("about:blank")`;
    const name = `program${names.length}`;
    names.push(workerImport(name, path));
    return `URL.createObjectURL(new Blob([${name}], { type: "text/javascript" }))`;
  });
}

export function workerImport(name: string, path: string): string {
  return `import ${name} from ${JSON.stringify(`program:${path}`)};`;
}

function assetUrlPlugin(write: (path: string, imports: string[]) => string): Plugin {
  return {
    name: "asset-urls",
    setup({ onLoad, onResolve }) {
      onLoad({ filter: /[\\/]app[\\/].*\.tsx?$/, namespace: "file" }, ({ path }) => {
        const imports: string[] = [];
        const text = readFileSync(path, "utf8").replace(assetUrlPattern, (_, name: string) =>
          write(join(dirname(path), name), imports),
        );
        const isClassic = imports.length > 0;
        const contents = isClassic ? text.replaceAll(', { type: "module" })', ")") : text;
        return { contents: `${imports.join("")}${contents}`, loader: path.endsWith("x") ? "tsx" : "ts" };
      });
      onResolve({ filter: /^program:/ }, ({ path }) => ({
        path: path.slice("program:".length),
        namespace: "program",
      }));
      onLoad({ filter: /./, namespace: "program" }, async ({ path }) => {
        const { outputFiles } = await build({
          ...commonBuildOptions,
          entryPoints: [relative(root, path)],
          format: "iife",
          define: singleFileDefines,
        });
        return { contents: outputFiles[0]?.text ?? "", loader: "text" };
      });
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
