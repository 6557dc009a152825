import { build } from "esbuild";
import {
  commonBuildOptions,
  definesFor,
  inlineAssetsPlugin,
  inlineFonts,
  singleFileDefines,
  styles,
} from "./bundle";

/** Builds `/solo` as a self-contained HTML file. Saving a run writes its link into the empty `#run` element. */
export async function buildSingleFilePage(): Promise<string> {
  const { outputFiles } = await build({
    ...commonBuildOptions,
    entryPoints: ["app/_build/static/one-file.tsx"],
    format: "iife",
    define: { ...definesFor(""), ...singleFileDefines },
    plugins: [inlineAssetsPlugin()],
  });
  const style = `${await inlineFonts("@fontsource-variable/geist/index.css")}${await styles()}`;
  // HTML ends a script at the first closing tag, even inside a string.
  const program = (outputFiles[0]?.text ?? "").replaceAll("</script", "<\\/script");
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Faultline</title>
<style>${style}</style>
<body class="min-h-dvh font-sans antialiased">
<div id="page"></div>
<script type="text/plain" id="run"></script>
<script>${program}</script>
</html>
`;
}
