import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Metafile } from "esbuild";
import { outages } from "../../lib/lesson/outages/all";
import { firstPicture } from "../../lib/tools/solo/first-picture";
import { outageStrips } from "../../lib/tools/solo/outage-strips";
import { common, loadedWith, root, settings, styles, writeCode, writeFonts } from "./bundle";
import { replaceExport } from "./export-folder";
import { oneFile } from "./one-file";
import { writeSharedPictures } from "./shared-pictures";

const usage = `npm run export -- [FOLDER] [ADDRESS]

Writes the pages that need no server (/solo, /news, /merge, /replay for files, the docs) as static files to FOLDER, by default
\`exported\`. Any web server, or a page of a school's own site, can hold them, also below a path. With the ADDRESS at
which they will be found, a link to an outage that somebody shares has its picture everywhere.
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
  const code = await writeCode(files, {
    names: ["solo", "replay", "merge", "news"],
    define: settings("../"),
  });
  const pageOf = pagesIn(code);
  await writeFonts(files);
  writeFileSync(join(files, "style.css"), await styles());
  write(folder, "solo", {
    title: "Try it alone",
    body: pageOf("solo", ` data-first='${JSON.stringify(firstPicture()).replaceAll("'", "&#39;")}'`),
  });
  write(folder, "replay", { title: "See a run again", body: pageOf("replay") });
  write(folder, "merge", { title: "Write your own merge", body: pageOf("merge") });
  await writeNews(folder, address === "" ? "" : `${address.replace(/\/$/, "")}/news/`, pageOf);
  for (const [name, body] of await docsPages()) write(folder, name, { title: "Docs", body });
  writeFileSync(join(folder, "solo", "one-file.html"), await oneFile());
  write(folder, "", { title: "Every tab is a data centre", body: home });
}

/**
 * A page's code is asked for by the page itself, so that the docs have none, and all of it at once. What the page is to
 * show (`facts`) stands beside it.
 */
const pagesIn =
  (code: Metafile) =>
  (name: string, facts = "") => {
    const [, ...others] = loadedWith(code, [`app/_files/${name}.tsx`]).map((path) => basename(path));
    const links = others.map((file) => `<link rel="modulepreload" href="../files/${file}">`);
    return `${links.join("")}<div id="page"${facts}></div><script type="module" src="../files/${name}.js"></script>`;
  };

/** The list of outages, each with the strip of its run, and a page for each that can be sent to somebody. */
async function writeNews(folder: string, address: string, pageOf: ReturnType<typeof pagesIn>): Promise<void> {
  const strips = outageStrips();
  const list = pageOf("news", ` data-strips='${JSON.stringify(strips)}'`);
  write(folder, "news", { title: "They made the news", body: list });
  for (const { id, who, title, facts } of outages) {
    const told = {
      ...{ title: `${who}: ${title}`, description: facts.map(({ says }) => says).join(" ") },
      ...{ type: "article", image: `${address}${id}.png` },
    };
    const head = Object.entries(told).map(
      ([name, text]) => `<meta property="og:${name}" content="${text.replaceAll('"', "&quot;")}">\n`,
    );
    const page = { title: told.title, body: pageOf("news", ` data-outage="${id}"`), head: head.join("") };
    write(folder, "news", page, `${id}.html`);
  }
  await writeSharedPictures(join(folder, "news"), strips);
}

const home = `<main class="mx-auto flex min-h-dvh max-w-xl flex-col justify-center gap-4 px-5 text-title">
<h1 class="font-strong text-headline">Faultline</h1>
<a class="underline" href="solo/index.html">Break a cluster alone</a>
<a class="underline" href="news/index.html">Live through an outage that made the news</a>
<a class="underline" href="merge/index.html">Write your own merge</a>
<a class="underline" href="replay/index.html">See a run again</a>
<a class="underline" href="docs/index.html">Read about it</a>
</main>`;

async function docsPages(): Promise<readonly (readonly [string, string])[]> {
  const outfile = join(root, "node_modules", ".cache", "faultline-docs.mjs");
  await build({
    ...{ ...common, entryPoints: ["app/_files/docs.tsx"], outfile, write: true, format: "esm" },
    ...{ platform: "node", packages: "external", define: settings("/") },
  });
  const { docs } = (await import(pathToFileURL(outfile).href)) as { readonly docs: [string, string][] };
  return docs;
}

type Page = { readonly title: string; readonly body: string; readonly head?: string };

function write(
  folder: string,
  name: string,
  { title, body, head = "" }: Page,
  inFolder = "index.html",
): void {
  const toRoot = name === "" ? "./" : "../".repeat(name.split("/").length);
  const file = join(folder, name, inFolder);
  // Links of the docs begin at the root of a server; here they lead from one file to another.
  const linked = body.replaceAll(
    /href="\/([a-z0-9/-]*)(?:index\.html)?(#[^"]*)?"/g,
    (_, path: string, place = "") => {
      const to = path.replace(/\/$/, "");
      return `href="${toRoot}${to}${to === "" ? "" : "/"}index.html${place}"`;
    },
  );
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Faultline</title>
${head}<link rel="icon" href="data:,">
<link rel="stylesheet" href="${toRoot}files/fonts.css">
<link rel="stylesheet" href="${toRoot}files/style.css">
<body class="min-h-dvh font-sans antialiased">
${linked}
</html>
`,
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder = "exported", address = ""] = process.argv.slice(2);
  if (folder === "--help") process.stdout.write(usage);
  else {
    const to = resolve(process.env.INIT_CWD ?? ".", folder);
    await exportTo(to, address).catch((error: Error) => {
      process.stderr.write(`Export failed: ${error.message}\n`);
      process.exit(2);
    });
    process.stdout.write(`The pages are in ${to}. Any web server can hold them.\n`);
  }
}
