import { copyFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, posix } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Metafile } from "esbuild";
import { pathOf, unquote } from "../../lib/cli/typed-values";
import { browserCheckScript } from "../../lib/protocol/browser-support";
import { initialSoloState } from "../../lib/simulator/playback/initial-state";
import { challenges } from "../../lib/teaching/challenge/bundled/all";
import { briefs } from "../../lib/teaching/challenge/design/briefs/all";
import { bundledLessons } from "../../lib/teaching/lesson/bundled/all";
import { outageStrips } from "../../lib/teaching/lesson/outage-strips";
import { outages } from "../../lib/teaching/lesson/outages/all";
import { singleFiles } from "../http/one-file";
import { root } from "../place";
import { bundlePages, chunksFor, commonBuildOptions, definesFor, styles, writeFonts } from "./bundle";
import { replaceExport } from "./export-folder";
import { buildSingleFile } from "./one-file";
import { writePreviewImages } from "./preview-images";

const usage = `npm run export -- [FOLDER] [ADDRESS]

Writes the pages that need no server (/learn, /solo, /challenges, /news, /merge, /replay for files, the docs) as static files to FOLDER,
by default \`exported\`. Any web server can host them, under any path. Give the ADDRESS at which they will be
published so that shared links to outages show a preview image.
`;

/** Builds in a temporary folder first, so that a failed build or a conflict leaves `folder` untouched. */
export async function exportTo(folder: string, address = ""): Promise<void> {
  const staging = mkdtempSync(join(tmpdir(), "faultline-export-"));
  try {
    await writeSite(staging, address);
    replaceExport(staging, folder);
  } finally {
    rmSync(staging, { recursive: true });
  }
}

async function writeSite(folder: string, address: string): Promise<void> {
  const files = join(folder, "files");
  mkdirSync(files, { recursive: true });
  const code = await bundlePages(files, {
    names: [
      "start",
      "learn",
      "lecture",
      "solo",
      "replay",
      "merge",
      "news",
      "challenge",
      "challenge-design",
      "challenge-list",
      "challenge-review",
      "docs-scripts",
    ],
    define: definesFor("../"),
  });
  const pageOf = createBodyRenderer(code);
  await writeFonts(files);
  writeFileSync(join(files, "style.css"), await styles());
  writePage(folder, "solo", {
    title: "Sandbox",
    body: pageOf("solo", jsonAttribute("first", initialSoloState())),
  });
  writePage(folder, "replay", { title: "Replay", body: pageOf("replay") });
  writePage(folder, "merge", { title: "Merge exercises", body: pageOf("merge") });
  writeChallenges(folder, pageOf);
  for (const { id, lesson } of bundledLessons)
    writePage(
      folder,
      "learn",
      { title: lesson.name, body: pageOf("lecture", ` data-id="${id}"`) },
      `${id}.html`,
    );
  await writeNews(folder, address === "" ? "" : `${address.replace(/\/$/, "")}/news/`, pageOf);
  const { home, docs, sections, learn } = await staticPages();
  writePage(folder, "learn", {
    title: "Comparison: active-passive or active-active?",
    body: pageOf("learn", jsonAttribute("content", learn)),
  });
  for (const { path, title, body } of docs)
    writePage(folder, path, { title, body: `<div data-script="docs-scripts">${body}</div>` });
  writeFileSync(join(folder, "docs", "search.json"), JSON.stringify(sections));
  cpSync(join(root, "app", "docs", "images"), join(folder, "docs", "images"), {
    recursive: true,
    filter: (path) => basename(path) === "images" || path.endsWith(".webp"),
  });
  copyFileSync(join(root, "public", "old-browser.html"), join(files, "old-browser.html"));
  for (const { entry, path } of singleFiles) writeFileSync(join(folder, path), await buildSingleFile(entry));
  writePage(folder, "", { title: "Every tab is a data centre", body: home });
  // By default, `npx serve` redirects from `.html` and loses the query, and with it a homework set.
  writeFileSync(join(folder, "serve.json"), JSON.stringify({ cleanUrls: ["!**/*.html"] }));
}

/**
 * Returns a renderer for page bodies. Each body preloads its own chunks, so the docs load none. `facts` holds data
 * attributes for the root element.
 */
const createBodyRenderer =
  (code: Metafile) =>
  (name: string, facts = "") => {
    const sources = ["start", name].map((entry) => `app/_build/static/${entry}.tsx`);
    const chunks = chunksFor(code, sources).map((path) => basename(path));
    const links = chunks.map((file) => `<link rel="modulepreload" href="../files/${file}">`);
    const check = `<script>${browserCheckScript("../files/old-browser.html")}</script>`;
    return `${check}${links.join("")}<div id="page" data-script="${name}"${facts}></div>`;
  };

const jsonAttribute = (name: string, value: unknown) =>
  ` data-${name}='${JSON.stringify(value).replaceAll("&", "&amp;").replaceAll("'", "&#39;")}'`;

function writeChallenges(folder: string, pageOf: ReturnType<typeof createBodyRenderer>): void {
  const write = (file: string, title: string, body: string) =>
    writePage(folder, "challenges", { title, body }, `${file}.html`);
  write("index", "Challenges", pageOf("challenge-list"));
  write("review", "Homework review", pageOf("challenge-review"));
  for (const { id, title } of challenges) write(id, title, pageOf("challenge", ` data-id="${id}"`));
  for (const { id, title } of briefs) write(id, title, pageOf("challenge-design", ` data-id="${id}"`));
}

/** Writes the outage list, and a shareable page with a preview image for each outage. */
async function writeNews(
  folder: string,
  address: string,
  pageOf: ReturnType<typeof createBodyRenderer>,
): Promise<void> {
  const strips = outageStrips();
  const list = pageOf("news", jsonAttribute("strips", strips));
  writePage(folder, "news", { title: "Real outages", body: list });
  for (const { id, who, title, facts } of outages) {
    const openGraph = {
      title: `${who}: ${title}`,
      description: facts.map(({ says }) => says).join(" "),
      type: "article",
      image: `${address}${id}.png`,
    };
    const head = Object.entries(openGraph).map(
      ([name, text]) => `<meta property="og:${name}" content="${text.replaceAll('"', "&quot;")}">\n`,
    );
    const page = {
      title: openGraph.title,
      body: pageOf("news", ` data-outage="${id}"`),
      head: head.join(""),
    };
    writePage(folder, "news", page, `${id}.html`);
  }
  await writePreviewImages(join(folder, "news"), strips);
}

/** The pages that are plain HTML, the sections that the docs search, and the content of `/learn`. */
type StaticPages = {
  readonly home: string;
  readonly learn: unknown;
  readonly sections: unknown;
  readonly docs: readonly (Page & { readonly path: string })[];
};

async function staticPages(): Promise<StaticPages> {
  const outfile = join(root, "node_modules", ".cache", "faultline-docs.mjs");
  await build({
    ...commonBuildOptions,
    entryPoints: ["app/_build/static/docs.tsx"],
    outfile,
    write: true,
    format: "esm",
    platform: "node",
    packages: "external",
    define: definesFor("/"),
  });
  return (await import(pathToFileURL(outfile).href)) as StaticPages;
}

const rootFrom = (name: string) => (name === "" ? "./" : "../".repeat(name.split("/").length));

type Page = { readonly title: string; readonly body: string; readonly head?: string };

/**
 * A host with clean URLs may serve `a/index.html` as `a`, or `a/b.html` as `a/b/`. This inline script restores the
 * depth that the page's relative links assume.
 */
const restoreDepthScript = (isIndex: boolean) => String.raw`(function (path) {
  var right = path.replace(/\/$/, "") + "${isIndex ? "/" : ""}";
  if (path !== right && !/(\/index|\.html?)$/.test(path))
    history.replaceState(null, "", right + location.search + location.hash);
})(location.pathname);`;

function writePage(
  folder: string,
  name: string,
  { title, body, head = "" }: Page,
  inFolder = "index.html",
): void {
  const toRoot = rootFrom(name);
  const file = join(folder, name, inFolder);
  // Rewrite root-relative links as relative file links.
  const linked = body.replaceAll(
    /(?<=(?:href|src|action)=")\/([a-z0-9/.-]*)(?=[?#"])/g,
    (_, path: string) => `${toRoot}${/\.(html|webp)$/.test(path) ? path : posix.join(path, "index.html")}`,
  );
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Faultline</title>
<script>${restoreDepthScript(inFolder === "index.html")}</script>
${head}<link rel="icon" href="data:,">
<link rel="stylesheet" href="${toRoot}files/fonts.css">
<link rel="stylesheet" href="${toRoot}files/style.css">
<body class="min-h-dvh font-sans antialiased">
<noscript><p class="bg-sand p-6 text-words">The simulations and search need JavaScript.</p></noscript>
<p id="not-loaded" hidden role="alert" class="bg-sand p-6 text-words">This page’s scripts could not load.
If you opened it from disk, it needs a web server: run <code>npx serve</code> in the exported folder. Otherwise, reload it.</p>
${linked}
<script type="module" src="${toRoot}files/start.js" onerror="document.getElementById('not-loaded').hidden = false"></script>
</html>
`,
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder = "exported", address = ""] = process.argv.slice(2);
  if (folder === "--help") process.stdout.write(usage);
  else {
    const to = pathOf(folder);
    await exportTo(to, unquote(address)).catch((error: Error) => {
      process.stderr.write(`Export failed: ${error.message}\n`);
      process.exit(2);
    });
    process.stdout.write(`The pages are in ${to}. Any web server can host them.\n`);
  }
}
