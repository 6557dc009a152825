const { buildSync } = require("esbuild");

/**
 * A Turbopack loader that reduces fflate to the functions that pages use. Turbopack would keep its streams and
 * workers, which double its share of a phone's download.
 */
module.exports = function trimFflate() {
  const contents = 'export { deflateSync, inflateSync, unzipSync } from "fflate";';
  const stdin = { contents, resolveDir: __dirname };
  return buildSync({ stdin, bundle: true, format: "esm", write: false }).outputFiles[0].text;
};
