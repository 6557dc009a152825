import { readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join, sep } from "node:path";
import { promisify } from "node:util";
import { constants, gzip } from "node:zlib";
import { nextBuild } from "../place";

export const staticPrefix = "/_next/static/";

const contentTypes: Readonly<Record<string, string>> = {
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
};

/** The files of the Next.js build, by URL path. */
type StaticAssets = {
  readonly has: (path: string) => boolean;
  /** Sends a script or stylesheet gzipped. Resolves to false if the request is left to Next. */
  readonly sendCompressed: (
    path: string,
    request: IncomingMessage,
    response: ServerResponse,
  ) => Promise<boolean>;
};

/**
 * Next compresses a file again for every request, which takes more than a core while a lecture hall joins. File names
 * contain a content hash, so each is compressed once here, as a caching proxy would do.
 */
export function createStaticAssets(): StaticAssets {
  const folder = join(nextBuild, "static");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const files = new Map(names.map((name) => [staticPrefix + name.replaceAll(sep, "/"), join(folder, name)]));
  const cache = new Map<string, Promise<Buffer | null>>();

  async function compress(file: string): Promise<Buffer | null> {
    try {
      return await promisify(gzip)(await readFile(file), { level: constants.Z_BEST_COMPRESSION });
    } catch {
      // Next reports the error, and the next request tries again.
      cache.delete(file);
      return null;
    }
  }

  return {
    has: (path) => files.has(path),
    async sendCompressed(path, { headers }, response) {
      const file = files.get(path);
      const type = contentTypes[extname(path)];
      // Browsers list gzip without a weight. Next negotiates anything more elaborate.
      const acceptsGzip = /\bgzip(,|$)/.test(String(headers["accept-encoding"]));
      if (file === undefined || type === undefined || !acceptsGzip) return false;
      const compressed = cache.get(file) ?? compress(file);
      cache.set(file, compressed);
      const body = await compressed;
      if (body === null) return false;
      response.writeHead(200, {
        "Content-Type": type,
        "Content-Encoding": "gzip",
        "Content-Length": body.length,
        "Cache-Control": "public, max-age=31536000, immutable",
        Vary: "Accept-Encoding",
      });
      response.end(body);
      return true;
    },
  };
}
