import { gzipSync } from "node:zlib";
import type { Browser } from "@playwright/test";
import { createLab, type LabServer, startLabServer } from "../e2e/lab-server";
import { siteOf } from "../e2e/tabs";
import { launch } from "./launch";
import { emit } from "./results";

const limit = 360;
const counted = ["document", "stylesheet", "font", "script"];
type Download = { readonly bytes: number; readonly preloaded: boolean };
type BenchWindow = {
  faultline: {
    state: () => { role: string };
    put: (key: string, value: string) => Promise<{ status: string }>;
  };
};

/** A single seat's cumulative downloads at each of the `stages`. */
async function downloadsOf(server: LabServer, browser: Browser, preset: string) {
  const lab = await createLab(server, { preset, sites: 1 });
  const url = `${server.origin}/lab/${lab.code}`;
  const html = await (await fetch(url)).text();
  const page = await browser.newPage();
  const downloads = new Map<string, Promise<Download>>();
  const soFar = () => Promise.all(downloads.values());
  page.on("response", (response) => {
    if (!counted.includes(response.request().resourceType()) || !response.ok()) return;
    const path = new URL(response.url()).pathname;
    const weigh = (body: Buffer) => ({
      bytes: gzipSync(body, { level: 9 }).length,
      preloaded: response.url() === url || html.includes(path),
    });
    const download = response.body().then(weigh);
    // A late response rejects when the page closes.
    download.catch(() => undefined);
    downloads.set(path, download);
  });
  await page.goto(url, { waitUntil: "load" });
  await siteOf(page);
  const untilRunning = await soFar();
  // Wait for the role: a rejected write would lazy-load the error messages.
  await page.waitForFunction(() => (window as unknown as BenchWindow).faultline.state().role === "primary");
  const { status } = await page.evaluate(() => (window as unknown as BenchWindow).faultline.put("x", "A"));
  if (status !== "ok") throw new Error(`the write ended with status ${status}`);
  const untilWritten = await soFar();
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("textbox", { name: "Merged by a CRDT (Yjs over y-webrtc)", exact: true }).waitFor();
  await page.waitForLoadState("networkidle");
  const all = await soFar();
  await page.close();
  return { first: all.filter(({ preloaded }) => preloaded), untilRunning, untilWritten, all };
}

function kilobytes(downloads: readonly Download[]): number {
  return Math.round(downloads.reduce((total, { bytes }) => total + bytes, 0) / 102.4) / 10;
}

const stages = {
  first: "the HTML and the files it references",
  untilRunning: "plus everything fetched until the site starts",
  untilWritten: "plus the engine chunks needed to acknowledge a write",
  all: "plus Details, with the shared page's editor and y-webrtc",
} as const;

/** The files that a seat needs, gzipped one by one; the baseline is the limit. */
export async function benchPage(): Promise<void> {
  const [server, browser] = [await startLabServer(), await launch()];
  try {
    for (const preset of ["postgres-async", "yjs"]) {
      const downloads = await downloadsOf(server, browser, preset);
      for (const [stage, notes] of Object.entries(stages)) {
        const value = kilobytes(downloads[stage as keyof typeof stages]);
        const ratio = Math.round((value / limit) * 1000) / 1000;
        const metric = `seat's download, gzip, ${preset}: ${stage}`;
        emit({ bench: "page", metric, value, unit: "KB", baseline: limit, ratio, n: 1, notes });
      }
    }
  } finally {
    await browser.close();
    await server.close();
  }
}
