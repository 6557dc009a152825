import { createServer } from "node:http";
import { basename } from "node:path";
import { build } from "esbuild";
import { inlineFonts, styles } from "../../server/build/bundle";

const gallery = { entry: "tests/pictures/gallery.tsx", splitting: true };

async function scripts({ entry, splitting }: typeof gallery): Promise<Map<string, Uint8Array>> {
  const { outputFiles } = await build({
    entryPoints: { gallery: entry },
    bundle: true,
    splitting,
    write: false,
    format: "esm",
    outdir: "pictures",
    jsx: "automatic",
    define: { global: "globalThis", "process.env.NODE_ENV": '"production"', "process.env": "{}" },
  });
  return new Map(outputFiles.map(({ path, contents }) => [`/${basename(path)}`, contents]));
}

/** Serves the gallery: the product's components and styles, bundled for a browser, without a lab behind them. */
export async function serveGallery(
  script = gallery,
): Promise<{ readonly origin: string; readonly close: () => void }> {
  const [css, files] = [`${await inlineFonts("app/fonts.css")}${await styles()}`, await scripts(script)];
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://gallery");
    const file = files.get(pathname);
    if (file !== undefined) response.setHeader("content-type", "text/javascript").end(file);
    else if (pathname === "/styles.css") response.setHeader("content-type", "text/css").end(css);
    else response.setHeader("content-type", "text/html").end(html(searchParams.get("theme")));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("no address");
  return { origin: `http://127.0.0.1:${address.port}`, close: () => server.close() };
}

function html(theme: string | null): string {
  const chosen = /^[a-z-]+$/.test(theme ?? "") ? ` data-theme="${theme}"` : "";
  return `<!doctype html><html lang="en"${chosen}><meta charset="utf-8"><title>Pictures</title>
<link rel="stylesheet" href="/styles.css"><body class="min-h-dvh font-sans antialiased"><div id="root"></div>
<script type="module" src="/gallery.js"></script></body></html>`;
}
