import { readdirSync, readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import sirv from "sirv";
import { anyLabCode, anyOrigin } from "../../lib/protocol/ids";
import type { PageHandler } from "./front-door";

/**
 * Sends the pages that `build.ts` has written as files. Into each page it writes what no file can know: the code of
 * the lab, the server's own address, of which version the page is, and this answer's nonce, without which the policy lets none of the page's own
 * scripts run.
 */
export function builtPages(
  folder: string,
  version: string,
  originOf = ({ headers }: IncomingMessage) => `http://${headers.host}`,
): PageHandler {
  const pages = readPages(folder, version);
  const files = sirv(folder, { gzip: true, etag: true, extensions: [], setHeaders: keepHashed });

  function pageAt(path: string): string | null {
    const [, folder = "", typed = ""] = /^(.+\/)(.{1,20})$/.exec(path) ?? [];
    // A code that was mistyped has its page too, which says so. Nothing else of an address goes into a page.
    const code = typed.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
    return pages.get(path) ?? pages.get(`${folder}${anyLabCode}`)?.replaceAll(anyLabCode, code) ?? null;
  }

  return async (request, response, nonce) => {
    const { method, headers, url = "/" } = request;
    const path = (url.split("?", 1)[0] ?? "/").replace(/(?<=.)\/$/, "");
    const isRead = method === "GET" || method === "HEAD";
    const page = isRead ? pageAt(path) : null;
    const send = (html: string, status: number) => {
      const text = html
        .replaceAll(/<(script|style)(?=[ >])/g, `<$1 nonce="${nonce}"`)
        .replaceAll(anyOrigin, () => encodeURI(originOf(request)));
      return sendPage(response, text, {
        status,
        isPacked: /\bgzip\b/.test(headers["accept-encoding"] ?? ""),
      });
    };
    const notFound = () => send(pages.get("/404") ?? "", 404);
    if (page !== null) return send(page, 200);
    if (!isRead || path.endsWith(".html")) return notFound();
    // sirv lists its files once and does not listen for one that is gone: a build beside a running server.
    response.once("pipe", (file) => file.once("error", () => response.destroy()));
    files(request, response, () => void (isScriptOfPage(path) ? sendReload(response) : notFound()));
  };
}

/** Every page by its path. */
function readPages(folder: string, version: string): ReadonlyMap<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    name.endsWith(".html"),
  );
  const pathOf = (name: string) => `/${name.replaceAll("\\", "/").replace(/(^index)?\.html$/, "")}`;
  const textOf = (name: string) =>
    readFileSync(join(folder, name), "utf8").replace("<html", `<html data-version="${version}"`);
  return new Map(names.map((name) => [pathOf(name), textOf(name)]));
}

/** Names with a hash never mean anything else; all other files are asked for again. */
function keepHashed(response: ServerResponse, path: string): void {
  const forEver = path.startsWith("/_next/static/");
  response.setHeader("Cache-Control", forEver ? "public, max-age=31536000, immutable" : "no-cache");
}

/**
 * The answer to a page that asks for a script of an earlier build: it reloads the page, which keeps its seat and its
 * disk. A page younger than ten seconds waits until then, so that it cannot reload in a tight loop.
 */
const reloadScript = "setTimeout(() => location.reload(), Math.max(0, 10000 - performance.now()))";

function isScriptOfPage(path: string): boolean {
  return path.startsWith("/_next/static/") && path.endsWith(".js");
}

function sendReload(response: ServerResponse): void {
  response.writeHead(200, {
    "Content-Type": "text/javascript; charset=utf-8",
    "Cache-Control": "no-store",
  });
  response.end(reloadScript);
}

const pack = promisify(gzip);

async function sendPage(
  response: ServerResponse,
  html: string,
  { status, isPacked }: { readonly status: number; readonly isPacked: boolean },
): Promise<void> {
  const body = isPacked ? await pack(html) : html;
  response.writeHead(status, {
    "Content-Type": "text/html; charset=utf-8",
    "Cache-Control": "no-store",
    Vary: "Accept-Encoding",
    ...(isPacked ? { "Content-Encoding": "gzip" } : {}),
  });
  response.end(body);
}
