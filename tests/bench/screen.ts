import { serveGallery } from "../pictures/gallery-server";
import { surfaces } from "../pictures/page-state";
import { launch } from "./launch";
import { emit, quantile, ratio, round } from "./results";

const limitMs = 20;
const seconds = 15;

/** Projector frame times with 40 cities and 300 votes per second, through partition and healing. */
export async function benchScreen(): Promise<void> {
  const [gallery, browser] = [await serveGallery(), await launch()];
  try {
    const page = await browser.newPage({ viewport: surfaces.wall });
    await gallery.open(page, "state=screen-forty&theme=projector");
    await page.waitForLoadState("networkidle");
    const frames = await page.evaluate(async (forMs) => {
      const gaps: number[] = [];
      const pictures = setInterval(() => window.dispatchEvent(new Event("picture")), 200);
      const until = performance.now() + forMs;
      for (let last = performance.now(); last < until; ) {
        const now = await new Promise<number>(requestAnimationFrame);
        gaps.push(now - last);
        last = now;
      }
      clearInterval(pictures);
      return gaps.slice(1);
    }, seconds * 1000);
    const value = round(quantile(frames, 0.95));
    emit({
      bench: "screen",
      metric: "time between frames, p95",
      value,
      unit: "ms",
      n: frames.length,
      baseline: limitMs,
      ratio: ratio(value, limitMs),
      notes: `40 cities, 300 votes a second, 5 snapshots a second; slowest frame ${round(Math.max(...frames))} ms`,
    });
  } finally {
    await browser.close();
  }
}
