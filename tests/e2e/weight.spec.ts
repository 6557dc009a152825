import { type BrowserContext, expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { createLab, type LabServer } from "./lab-server";
import { openSeat, putUntilOk } from "./tabs";

/** The first-load budget in KB for one system of each mode. Yjs is the largest part that any seat loads. */
const systems = { "postgres-async": 370, "etcd-raft": 370, yjs: 420, "cassandra-one": 375 };

/** The compressed size in bytes of each loaded script, by URL. */
async function scriptsOn(page: Page): Promise<ReadonlyMap<string, number>> {
  const sizes = await page.evaluate(() => {
    const files = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
    const scripts = files.filter(({ name }) => name.endsWith(".js"));
    return scripts.map(({ name, encodedBodySize }) => [name, encodedBodySize] as const);
  });
  return new Map(sizes);
}

const kilobytesOf = (sizes: Iterable<number>) => [...sizes].reduce((sum, size) => sum + size, 0) / 1024;

/** Everything a seat downloads up to its first write: HTML, styles, fonts and scripts. */
async function weightOfSeat(context: BrowserContext, server: LabServer, preset: string): Promise<number> {
  const lab = await createLab(server, { preset, sites: 1 });
  const seat = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await putUntilOk(seat, "seat", "A1");
  const sizes = await seat.page.evaluate(async () => {
    await document.fonts.ready;
    const entries = ["navigation", "resource"].flatMap((type) =>
      performance.getEntriesByType(type),
    ) as PerformanceResourceTiming[];
    return entries.map(({ encodedBodySize }) => encodedBodySize);
  });
  await seat.page.close();
  return kilobytesOf(sizes);
}

test("a phone's first load is at most 375 KB in total, or 420 KB with Yjs", { tag: "@gate" }, async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  // A seat preloads Details 2 s after joining. Postpone that, or a slow machine would count it as the first load.
  await context.addInitScript(`{
    const native = setTimeout;
    window.setTimeout = (callback, ms, ...args) => native(callback, ms === 2000 ? 30000 : ms, ...args);
  }`);
  for (const [preset, budgetKb] of Object.entries(systems)) {
    const kilobytes = await weightOfSeat(context, server, preset);
    // The lower bound fails if downloads go uncounted.
    expect(kilobytes, preset).toBeGreaterThan(250);
    expect(kilobytes, preset).toBeLessThanOrEqual(budgetKb);
  }
});

test("the front page loads under 15 KB of scripts that the seat does not reuse", async ({ page, server }) => {
  const lab = await createLab(server, { sites: 1 });
  // Phone size, because a laptop also loads the map.
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(server.origin);
  await page.getByLabel("Lab code").fill(lab.code);
  const before = await scriptsOn(page);
  await page.getByRole("button", { name: "Join" }).click();
  await expect(page.getByRole("button", { name: "Details" })).toBeVisible();
  const after = await scriptsOn(page);
  const [sharedKb, frontPageOnlyKb] = [true, false].map((isNeeded) =>
    kilobytesOf([...before].filter(([name]) => after.has(name) === isNeeded).map(([, size]) => size)),
  );
  // At least the framework must be shared.
  expect(sharedKb).toBeGreaterThan(8);
  expect(frontPageOnlyKb).toBeLessThan(15);
});

/** Initial script budgets in KB. Parsing scripts delays the first render on an old laptop. */
const atMost = { "/solo": 230, "/docs/presets": 150 };

test("initial scripts are at most 230 KB for /solo and 150 KB for the docs", async ({ page, server }) => {
  for (const [path, kilobytes] of Object.entries(atMost)) {
    // Count only the scripts in the HTML, which excludes the Worker and lazy chunks.
    const html = await (await page.request.get(`${server.origin}${path}`)).text();
    const named = [...html.matchAll(/(?:src|href)="([^"]+\.js)"(?![^>]*noModule)/g)].map(
      ([, script = ""]) => script,
    );
    await page.goto(`${server.origin}${path}`);
    const loaded = await scriptsOn(page);
    const initialSizes = [...new Set(named)].map(
      (script) => loaded.get(`${server.origin}${script}`) ?? Number.NaN,
    );
    expect(initialSizes.length, path).toBeGreaterThan(0);
    expect(kilobytesOf(initialSizes), path).toBeLessThanOrEqual(kilobytes);
  }
});
