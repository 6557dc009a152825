import type { Browser, Page } from "@playwright/test";
import { type BenchPages, serveBenchPages } from "./bench-pages";
import { launch } from "./launch";
import { emit, peer, quantile, ratio, round } from "./results";

const sizes = [2, 5, 12] as const;
/** Time spent on each size, subject to `minTries`. */
const spanMs = 30_000;
const minTries = 3;
/** After this the mesh counts as stuck. A healthy one needs at most 200 ms per tab. */
const timeoutMs = (size: number) => 1_000 * size;

type MeshWindow = {
  bench: { join: (n: number, size: number) => Promise<number> };
  stock: { join: (room: string, signalling: string, peers: number) => Promise<number> };
};
type Joiner = { page: string; join: (page: Page, n: number, size: number, run: string) => Promise<number> };

function joiners(pages: BenchPages): Readonly<Record<"ours" | "stock", Joiner>> {
  return {
    ours: {
      page: "mesh",
      join: (page, n, size) =>
        page.evaluate(([i, all]) => (window as unknown as MeshWindow).bench.join(i, all), [n, size] as const),
    },
    stock: {
      page: "stock",
      join: (page, _, size, run) =>
        page.evaluate(
          ([room, url, peers]) => (window as unknown as MeshWindow).stock.join(room, url, peers),
          [run, pages.stockSignalling, size - 1] as const,
        ),
    },
  };
}

/** Joins all tabs at once. Returns the ms until all are fully connected, or null on timeout. */
async function oneTry(
  browser: Browser,
  url: string,
  joiner: Joiner,
  size: number,
  run: string,
): Promise<number | null> {
  const context = await browser.newContext();
  const tabs = await Promise.all(Array.from({ length: size }, () => context.newPage()));
  for (const tab of tabs) await tab.goto(url);
  const beganAt = Date.now();
  const joined = Promise.all(tabs.map((tab, n) => joiner.join(tab, n, size, run)));
  joined.catch(() => {});
  const gaveUp = new Promise<null>((resolve) => setTimeout(() => resolve(null), timeoutMs(size)).unref());
  const times = await Promise.race([joined, gaveUp]);
  await context.close();
  return times === null ? null : Math.max(...times) - beganAt;
}

export async function benchMesh(): Promise<void> {
  const [pages, browser] = [await serveBenchPages(["mesh", "stock"]), await launch()];
  const { ours, stock } = joiners(pages);
  try {
    for (const size of sizes) {
      const times: Record<"ours" | "stock", (number | null)[]> = { ours: [], stock: [] };
      const until = Date.now() + spanMs;
      for (let n = 0; n < minTries || Date.now() < until; n += 1) {
        // Alternate so that both see the same machine load.
        times.ours.push(await oneTry(browser, pages.url(ours.page), ours, size, `${size}-${n}`));
        times.stock.push(await oneTry(browser, pages.url(stock.page), stock, size, `${size}-${n}`));
      }
      const completed = (list: readonly (number | null)[]) => list.filter((ms): ms is number => ms !== null);
      const [mine, theirs] = [quantile(completed(times.ours), 0.5), quantile(completed(times.stock), 0.5)];
      const timeouts = (list: readonly (number | null)[]) => list.length - completed(list).length;
      emit({
        bench: "mesh",
        metric: `${size} tabs fully connected, p50`,
        value: round(mine, 0),
        unit: "ms",
        baseline: round(theirs, 0),
        ratio: ratio(mine, theirs),
        peer: peer("y-webrtc"),
        n: times.ours.length,
        notes: `baseline: stock y-webrtc; timeouts after ${timeoutMs(size)} ms: ours ${timeouts(times.ours)}, stock ${timeouts(times.stock)}`,
      });
    }
  } finally {
    await browser.close();
    await pages.close();
  }
}
