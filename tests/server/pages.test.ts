import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { builtPages } from "../../server/http/pages";
import { createTurns } from "../../server/http/router";
import { startServer, type TestServer } from "./harness";

test("whoever asks for a hundred things waits for himself: his neighbour's is the next", async () => {
  const done: string[] = [];
  const inTurn = createTurns();
  const ask = (from: string) => inTurn(from, () => void done.push(from));
  const flood = Array.from({ length: 100 }, () => ask("flooder"));
  const neighbour = ask("neighbour");
  await Promise.all([...flood, neighbour]);
  expect(done.indexOf("neighbour")).toBeLessThanOrEqual(2);
  expect(done).toHaveLength(101);
});

const script = "export const city = 'Mumbai';\n".repeat(100);
const files: Readonly<Record<string, string | Buffer>> = {
  "index.html": "<script>start()</script>",
  "404.html": "Nothing is here",
  "news/a.html": "See https://this-lab.invalid/news/a.png",
  "lab/OOOOOO.html": '<html lang="en"><title>Lab OOOOOO</title>',
  "_next/static/gone.js": script,
  "_next/static/a1b2.js": script,
  "_next/static/a1b2.js.gz": gzipSync(script),
};

let folder: string;
let server: TestServer;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-pages-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  server = await startServer();
  server.setPages(builtPages(folder, "1.2.3"));
});
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

test("a page's scripts carry the nonce that this answer's policy asks for, and no other's", async () => {
  const nonces = new Set<string | undefined>();
  for (const _ of "twice") {
    const page = await fetch(`${server.origin}/?at=somewhere`);
    const [, nonce] = /'nonce-(.+?)'/.exec(page.headers.get("content-security-policy") ?? "") ?? [];
    expect(await page.text()).toBe(`<script nonce="${nonce}">start()</script>`);
    nonces.add(nonce);
  }
  expect(nonces.size).toBe("twice".length);
});

test("a picture for who shares a link has the address by which the page was asked for", async () => {
  const page = await fetch(`${server.origin}/news/a`);
  expect(await page.text()).toBe(`See ${server.origin}/news/a.png`);
});

test("a lab's page has its code, however it was typed, and its version; what is not there is a page that says so", async () => {
  const pageAt = async (path: string) => {
    const page = await fetch(`${server.origin}${path}`);
    return `${page.status} ${await page.text()}`;
  };
  const page = (code: string) => `200 <html data-version="1.2.3" lang="en"><title>Lab ${code}</title>`;
  expect(await pageAt("/lab/K7M2PQ")).toBe(page("K7M2PQ"));
  expect(await pageAt("/lab/k7m2pq/")).toBe(page("K7M2PQ"));
  expect(await pageAt("/lab/HELL0'%22%3E")).toBe(page("HELL0223E"));
  for (const path of ["/K7M2PQ", "/lab/%2e%2e/%2e%2e/package.json", "/index.html", "/_next/static/none.css"])
    expect(await pageAt(path)).toBe("404 Nothing is here");
});

test("a page that asks for a script of an older version loads itself anew", async () => {
  const script = await fetch(`${server.origin}/_next/static/chunks/of-an-older-version.js`);
  expect(script.headers.get("content-type")).toMatch("text/javascript");
  expect(script.headers.get("cache-control")).toBe("no-store");
  expect(await script.text()).toContain("location.reload()");
});

test("what the pages are built of arrives small, and is kept for ever", async () => {
  const file = await fetch(`${server.origin}/_next/static/a1b2.js`);
  expect(await file.text()).toBe(script);
  expect(file.headers.get("content-encoding")).toBe("gzip");
  expect(Number(file.headers.get("content-length"))).toBeLessThan(script.length / 10);
  expect(file.headers.get("cache-control")).toContain("immutable");
});

test("a script that a new build has removed fails at once, and the server goes on", async () => {
  rmSync(join(folder, "_next/static/gone.js"));
  await expect(fetch(`${server.origin}/_next/static/gone.js`)).rejects.toThrow("fetch failed");
  expect(await (await fetch(`${server.origin}/_next/static/a1b2.js`)).text()).toBe(script);
});
