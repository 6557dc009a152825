/** Chooses the files of the portable archive. Paths are relative to the root, with forward slashes. */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, sep } from "node:path";
import { root } from "../../place";

const require = createRequire(import.meta.url);

export const relativeToRoot = (path: string) => relative(root, path).replaceAll(sep, "/");

const readJson = <Content>(name: string) => JSON.parse(readFileSync(join(root, name), "utf8")) as Content;

function filesIn(folder: string, recursive = true): string[] {
  return readdirSync(join(root, folder), { recursive, encoding: "utf8" })
    .map((name) => join(root, folder, name))
    .filter((path) => statSync(path).isFile())
    .map(relativeToRoot);
}

/** Tracing follows every `require`, also into what only builds, develops or optimises images. */
const unusedPatterns = [
  /\.(map|d\.ts|nft\.json|development\.js|dev\.js)$/,
  /-experimental|capsize-font-metrics/,
  /node_modules\/(sharp|@img|@next\/(swc|safe-image)|@?typescript|postcss|caniuse-lite|baseline-browser|@?playwright|esbuild)/,
  /next\/dist\/(esm|docs|next-devtools|bundle-analyzer)\//,
  /next\/dist\/compiled\/(webpack\/bundle5|next-devtools|babel|@next\/|@vercel\/(og|nft)|terser|postcss|cssnano|sass)/,
  /next\/dist\/server\/(dev\/(next-dev-server|hot-reloader-(webpack|turbopack|rspack))|lib\/router-utils\/setup-dev-bundler)/,
  /next\/dist\/build\/(index|webpack-config|webpack-build|turbopack-build)[./]/,
];
const isUnused = (name: string) => unusedPatterns.some((pattern) => pattern.test(name));

/** The pages and their data. The server's scripts are bundled separately. */
export function builtFiles(): readonly string[] {
  return [
    "next.config.js",
    ...filesIn("dist").filter((name) => !name.endsWith(".js")),
    ...filesIn(".next", false).filter((name) => /(\.json|BUILD_ID)$/.test(name)),
    ...["public", ".next/server", ".next/static"].flatMap((folder) => filesIn(folder)),
  ].filter((name) => !isUnused(name));
}

type Tracer = (
  entries: readonly string[],
  options: { readonly base: string; readonly ignore: (path: string) => boolean },
) => Promise<{ readonly fileList: ReadonlySet<string> }>;

/**
 * What Next loads at run time. Its build traces the pages but not a custom server, so its entry point is traced too.
 * `tests/e2e/portable.spec.ts` notices if a new version of Next needs more.
 */
export async function nextFiles(): Promise<readonly string[]> {
  const { nodeFileTrace } = require("next/dist/compiled/@vercel/nft") as { readonly nodeFileTrace: Tracer };
  const { fileList } = await nodeFileTrace([require.resolve("next")], {
    base: root,
    ignore: (path) => isUnused(relativeToRoot(join(root, path))),
  });
  const ofPages = [".next/next-server.js.nft.json", ...filesIn(".next/server")]
    .filter((name) => name.endsWith(".nft.json"))
    .flatMap((list) => readJson<{ files: string[] }>(list).files.map((name) => join(dirname(list), name)));
  // Reading `next.config.js` resolves these names, although it loads neither webpack nor Babel.
  const resolved = [
    ...filesIn("node_modules/next/dist/compiled/webpack"),
    "node_modules/next/dist/compiled/@babel/runtime/package.json",
  ];
  const all = [...fileList, ...ofPages, ...resolved].map((name) => relativeToRoot(join(root, name)));
  return [...new Set(all)].filter((name) => name.startsWith("node_modules/") && !isUnused(name));
}

/** The licence texts of the runtime dependencies, and of the packages that Next bundles in the `copied` files. */
export function licencesOf(copied: readonly string[]): string {
  type Locked = { readonly dev?: boolean; readonly optional?: boolean; readonly license?: string };
  const { packages } = readJson<{ packages: Record<string, Locked> }>("package-lock.json");
  const installed = Object.entries(packages).flatMap(([folder, { dev, optional }]) =>
    folder === "" || dev || optional ? [] : folder,
  );
  const compiled = copied.flatMap((name) => /^.*\/compiled\/(@[^/]+\/)?[^/]+(?=\/)/.exec(name)?.[0] ?? []);
  return [...new Set([...installed, ...compiled])]
    .filter((folder) => existsSync(join(root, folder)))
    .sort()
    .flatMap((folder) => {
      const texts = filesIn(folder, false)
        .filter((name) => /\/(licen[cs]e|notice)[^/]*$/i.test(name))
        .map((name) => readFileSync(join(root, name), "utf8"));
      const text = texts.join("\n") || packages[folder]?.license;
      return text ? `== ${folder.split("node_modules/").at(-1)}\n\n${text}\n` : [];
    })
    .join("\n");
}
