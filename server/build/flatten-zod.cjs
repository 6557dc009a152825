const { buildSync } = require("esbuild");

/** Each of these is a namespace or refers to one, which would keep all of its members. */
const leftOut = ["z", "default", "core", "util", "regexes", "locales", "coerce", "hash", "catch"];

/**
 * A Turbopack loader that makes one module of zod/mini. Turbopack keeps whatever one module imports from another, even
 * for an export that nobody uses, so pages would download every schema and string format.
 */
module.exports = function flattenZod() {
  const names = Object.keys(require("zod/mini")).filter((name) => !leftOut.includes(name));
  const stdin = { contents: `export { ${names.join(", ")} } from "zod/mini";`, resolveDir: __dirname };
  return buildSync({ stdin, bundle: true, format: "esm", write: false }).outputFiles[0].text;
};
