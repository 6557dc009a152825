import { basename } from "node:path";
import { type BuildOptions, build } from "esbuild";
import { root } from "../place";
import { assetUrlPlugin, commonBuildOptions, definesFor, inlineFonts, styles } from "./bundle";

async function bundle(options: BuildOptions): Promise<string> {
  const define = { ...definesFor(""), FAULTLINE_SINGLE_FILE: "true" };
  const { outputFiles } = await build({ ...commonBuildOptions, format: "iife", define, ...options });
  return outputFiles?.[0]?.text ?? "";
}

/**
 * A page's program, with its Workers as blobs and without its data files. The Workers share one program, because each
 * would otherwise bring its own simulator. They are classic scripts, which is all that a `file:` page may start.
 */
async function programOf(entry: string): Promise<string> {
  const workers = new Set<string>();
  const plugin = assetUrlPlugin((path) => {
    if (!path.endsWith(".ts")) return `new URL("about:blank")`;
    workers.add(path);
    return `workerUrl(${JSON.stringify(basename(path))})`;
  });
  const page = await bundle({ entryPoints: [`app/_build/static/${entry}.tsx`], plugins: [plugin] });
  const starts = [...workers]
    .sort()
    .map(
      (path) => `if (self.worker === ${JSON.stringify(basename(path))}) require(${JSON.stringify(path)});`,
    );
  const shared = await bundle({ stdin: { contents: starts.join(""), resolveDir: root } });
  return `const workerUrls = {};
const workerUrl = (name) => workerUrls[name] ??= URL.createObjectURL(
  new Blob([\`self.worker = "\${name}";\`, ${JSON.stringify(shared)}], { type: "text/javascript" }));
${page}`;
}

/** Builds a self-contained HTML file. Whoever saves one fills its `#page` and its empty `#run` element. */
export async function buildSingleFile(entry: "one-file" | "take-home"): Promise<string> {
  const style = `${await inlineFonts("@fontsource-variable/geist/index.css")}${await styles()}`;
  // HTML looks for the end of a script, and for comments, even inside a string.
  const program = (await programOf(entry)).replaceAll(/<(?=\/script|!--)/gi, "\\x3c");
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Faultline</title>
<link rel="icon" href="data:,">
<style>${style}</style>
<body class="min-h-dvh font-sans antialiased">
<div id="page"></div>
<script type="text/plain" id="run"></script>
<script>${program}</script>
</html>
`;
}
