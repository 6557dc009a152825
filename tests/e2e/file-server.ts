import { createReadStream, existsSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";

const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".woff2": "font/woff2",
};

/** A generic static file server, mounted under `basePath`. */
export async function serveFiles(folder: string, basePath = "/some/path/") {
  const server = createServer(({ url = "/" }, response) => {
    const file = join(folder, url.slice(basePath.length).split("?")[0] ?? "");
    if (!url.startsWith(basePath) || !existsSync(file) || extname(file) === "") {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, { "content-type": types[extname(file)] ?? "application/octet-stream" });
    createReadStream(file).pipe(response);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  return { root: `http://127.0.0.1:${port}${basePath}`, close: () => server.close() };
}
