import { once } from "node:events";
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { pageHeaders } from "../../lib/protocol/page-headers";
import { originOf } from "../addresses";
import { apiError } from "../api-error";
import type { Config } from "../config";
import { pageDataPath, root } from "../place";
import { keylessAccess } from "./create-access";
import type { PageHandler } from "./dispatcher";
import { sendError } from "./respond";
import { createFairQueue, queueFullError } from "./router";
import { createStaticAssets, staticPrefix } from "./static-assets";
import { withFragment, withoutTrailingPunctuation } from "./trailing-punctuation";
import { visitorOf } from "./visitor";

/** Starts Next.js and returns the handler for every request that is neither the API's nor Socket.IO's. */
export async function startPages(
  config: Config,
  { dev, version }: { readonly dev: boolean; readonly version: string },
): Promise<PageHandler> {
  // Next and React read the environment when they are imported.
  Object.assign(process.env, {
    NODE_ENV: dev ? "development" : "production",
    NEXT_TELEMETRY_DISABLED: "1",
    FAULTLINE_PAGE_DATA: pageDataPath,
  });
  const { default: next } = await import("next");
  const app = next({ dev, dir: root, hostname: "localhost", port: config.port });
  await app.prepare();
  const handle = app.getRequestHandler();
  const visitor = ({ headers, socket }: IncomingMessage) => visitorOf(config, headers, socket.remoteAddress);

  const render: PageHandler = async (request, response, nonce) => {
    const intended = withFragment(request.url ?? "/") ?? withoutTrailingPunctuation(request.url ?? "/");
    if (intended !== null) return void response.writeHead(307, { Location: intended }).end();
    Object.assign(request.headers, {
      // Next takes the nonce for its own scripts from this request header.
      "content-security-policy": `script-src 'nonce-${nonce}'`,
      [pageHeaders.nonce]: nonce,
      [pageHeaders.origin]: originOf(config, visitor(request)),
      [pageHeaders.publicOrigin]: config.publicUrl?.origin ?? "",
      [pageHeaders.version]: version,
      [pageHeaders.keylessAccess]: keylessAccess(config, request),
    });
    return handle(request, response);
  };
  if (dev) return render;

  await warmUp(render);
  const assets = createStaticAssets();
  const enqueue = createFairQueue();
  return async (request, response, nonce) => {
    const { method, url = "/" } = request;
    // There are no Server Actions, so Next never needs to parse a request body.
    if (method !== "GET" && method !== "HEAD") return sendError(response, apiError("NOT_FOUND"));
    const [path = "/"] = url.split("?", 1);
    if (await assets.sendCompressed(path, request, response)) return;
    if (assets.has(path)) return render(request, response, nonce);
    if (path.startsWith(staticPrefix) && path.endsWith(".js")) return sendReload(response);
    // One render starts per turn of the event loop, so heartbeats are handled while a whole class joins.
    const isAccepted = await enqueue(visitor(request).address, () => render(request, response, nonce));
    if (!isAccepted) sendError(response, queueFullError);
  };
}

/** The first render of a page loads and compiles its code, which would stall the heartbeats of a running class. */
async function warmUp(render: PageHandler): Promise<void> {
  const server = createServer((request, response) => {
    render(request, response, "warm-up").catch(() => response.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  for (const path of ["/", "/lab/WARMUP"]) {
    const request = get({ host: "127.0.0.1", port, path, agent: false });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    await once(response.resume(), "end");
  }
  server.close();
}

/**
 * Served in place of a script from an earlier build. It reloads the page, which keeps its seat and disk. The reload
 * waits until the page is ten seconds old, to prevent a tight loop.
 */
const reloadScript = "setTimeout(() => location.reload(), Math.max(0, 10000 - performance.now()))";

function sendReload(response: ServerResponse): void {
  response.writeHead(200, {
    "Content-Type": "text/javascript; charset=utf-8",
    "Cache-Control": "no-store",
  });
  response.end(reloadScript);
}
