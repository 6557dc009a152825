// @ts-check
import { readFileSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";

// Lets Node import the sources as native modules. The alternatives slow a simulation down: Vite's module runner turns
// every use of an import into a call to a getter, and tsx names every function as it is created.

const root = new URL("../../", import.meta.url);

/** @param {string} url */
const isSource = (url) => /\.tsx?(\?|$)/.test(url);

/**
 * Resolves the sources' imports as a bundler does: `@/` is the root, and extensions and JSON attributes are optional.
 * @type {import("node:module").ResolveHook}
 */
export async function resolve(specifier, context, nextResolve) {
  const { parentURL = "" } = context;
  if (!isSource(parentURL)) return nextResolve(specifier, context);
  const path = specifier.replace(/^@\//, root.href);
  if (path.endsWith(".json"))
    return { ...(await nextResolve(path, context)), importAttributes: { type: "json" } };
  // Next.js has no export map.
  if (/^next\/\w+$/.test(path)) return nextResolve(`${path}.js`, context);
  if (!/^(\.|file:)/.test(path)) return nextResolve(path, context);
  const found = [".ts", ".tsx"]
    .map((extension) => new URL(path + extension, parentURL))
    .find((url) => statSync(url, { throwIfNoEntry: false }));
  return found === undefined ? nextResolve(path, context) : { url: found.href, shortCircuit: true };
}

/** @type {import("node:module").LoadHook} */
export async function load(url, context, nextLoad) {
  if (!isSource(url)) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const { code } = await transform(readFileSync(file), {
    loader: file.endsWith("x") ? "tsx" : "ts",
    jsx: "automatic",
    sourcefile: url.replace(/\?.*/, ""),
    sourcemap: "inline",
    sourcesContent: false,
  });
  return { format: "module", source: code, shortCircuit: true };
}
