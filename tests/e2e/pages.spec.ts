import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { openEveryPage } from "./every-page";
import { test } from "./fixtures";

test("every page hydrates without errors, policy violations or external requests", { tag: "@gate" }, async ({
  context,
  server,
}) => {
  test.slow();
  expect(await openEveryPage(context, server)).toEqual([]);
});

test("inline scripts carry the nonce of their own response, whatever the request says", async ({
  server,
}) => {
  const paths = ["/?at=somewhere", "/?at=somewhere", "/screen/K7M2PQ", "/missing"];
  const headers = { "x-nonce": "other", "content-security-policy": "script-src 'nonce-other'" };
  const nonces = new Set<string | undefined>();
  for (const path of paths) {
    const response = await fetch(`${server.origin}${path}`, { headers });
    const nonce = /'nonce-(.+?)'/.exec(response.headers.get("content-security-policy") ?? "")?.[1];
    const tags = (await response.text()).match(/<script(?![^>]* src=)[^>]*>/g) ?? [];
    expect(tags.length).toBeGreaterThan(0);
    for (const tag of tags) expect(tag).toContain(`nonce="${nonce}"`);
    expect(response.headers.get("cache-control")).toContain("no-store");
    nonces.add(nonce);
  }
  expect(nonces.size).toBe(paths.length);
});

test("a link preview's image has the origin of the request", async ({ server }) => {
  const origin = `http://127.0.0.1:${server.port}`;
  const url = `${origin}/news/pagerduty-2013`;
  expect(await (await fetch(url)).text()).toContain(`property="og:image" content="${url}.png"`);
  expect((await fetch(`${url}.png`)).headers.get("content-type")).toBe("image/png");
});

test("a lab's page has its normalised code and the server's version", async ({ server }) => {
  const { version } = await (await fetch(`${server.origin}/healthz`)).json();
  const codes = { K7M2PQ: "K7M2PQ", "k7m2pq/": "K7M2PQ", "HELL0'%22%3E": "HELL0" };
  for (const [typed, code] of Object.entries(codes)) {
    const html = await (await fetch(`${server.origin}/lab/${typed}`)).text();
    expect(html).toContain(`<title>Lab ${code} · Faultline</title>`);
    expect(html).toContain(`data-version="${version}"`);
  }
});

test("unknown addresses are answered with 404", async ({ page, server }) => {
  for (const path of [
    "/K7M2PQ",
    "/lab/%2e%2e/%2e%2e/package.json",
    "/index.html",
    "/docs/none",
    "/news/none",
    "/lessons/none",
  ]) {
    expect((await page.goto(`${server.origin}${path}`))?.status(), path).toBe(404);
    await expect(page.getByRole("heading", { name: "Page not found" })).toBeVisible();
  }
  for (const path of ["/_next/static/none.css", "/news/none.png", "/_next/image?url=/screen.png&w=64&q=75"])
    expect((await fetch(`${server.origin}${path}`)).status, path).toBe(404);
  expect((await fetch(server.origin, { method: "POST" })).status).toBe(404);
});

test("requests for unknown codes write nothing to the installation", async ({ server }) => {
  const snapshot = () =>
    readdirSync(".next", { recursive: true, encoding: "utf8" })
      // The development server and the type checker may be running at the same time.
      .filter((name) => !/^(dev|tsconfig)/.test(name))
      .map((name) => [name, statSync(join(".next", name)).mtimeMs]);
  const before = snapshot();
  for (const route of ["lab", "console", "screen", "report", "replay", "news", "docs"])
    await (await fetch(`${server.origin}/${route}/${Date.now()}`)).text();
  expect(snapshot()).toEqual(before);
});

test("a request for a script of an older version is answered with one that reloads the page", async ({
  server,
}) => {
  const script = await fetch(`${server.origin}/_next/static/chunks/of-an-older-version.js`);
  expect(script.headers.get("content-type")).toMatch("text/javascript");
  expect(script.headers.get("cache-control")).toBe("no-store");
  expect(await script.text()).toContain("location.reload()");
});

test("scripts are compressed and cached indefinitely", async ({ server }) => {
  const path = /<script src="([^"]+)"/.exec(await (await fetch(server.origin)).text())?.[1];
  const { headers } = await fetch(`${server.origin}${path}`);
  expect(headers.get("content-encoding")).toBe("gzip");
  expect(headers.get("cache-control")).toContain("immutable");
});
