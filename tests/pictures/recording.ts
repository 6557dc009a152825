import type { Page } from "@playwright/test";
import sharp from "sharp";
import { launch } from "../bench/launch";
import { startLabServer } from "../e2e/lab-server";
import { pressNext } from "../e2e/tabs";

/** `npm run recording` films a failover and a merge on `/try`, and photographs a projector, for the README. */
const file = "public/try.gif";
const stillFile = "public/screen.png";
const maxBytes = 1_000_000;
const frameMs = 90;
const display = { viewport: { width: 1280, height: 720 }, colorScheme: "light" } as const;
const mergedText = "[data-rule=crdt] blockquote";

type Shot = { readonly png: Buffer; readonly atMs: number };

/** Screenshots are too slow to catch a message, so this collects the frames that the browser paints anyway. */
async function film(page: Page, play: () => Promise<void>): Promise<readonly Shot[]> {
  const shots: Shot[] = [];
  const session = await page.context().newCDPSession(page);
  session.on("Page.screencastFrame", ({ data, metadata: { timestamp = 0 }, sessionId }) => {
    const atMs = timestamp * 1000;
    if (atMs - (shots.at(-1)?.atMs ?? 0) >= frameMs) shots.push({ png: Buffer.from(data, "base64"), atMs });
    // The last frame may arrive after the session has ended.
    session.send("Page.screencastFrameAck", { sessionId }).catch(() => {});
  });
  await session.send("Page.startScreencast", { format: "png", everyNthFrame: 2 });
  await play();
  await session.detach();
  return shots;
}

async function playTry(page: Page): Promise<void> {
  // A real click waits for the page to settle, which would lengthen the film.
  const wifi = (city: string) => page.getByRole("switch", { name: `Wi-Fi ${city}` }).dispatchEvent("click");
  async function vote(...cities: readonly string[]): Promise<void> {
    for (const city of cities) {
      await page
        .frameLocator(`[title='${city}’s tab']`)
        .getByRole("button", { name: "Vote" })
        .dispatchEvent("click");
      await page.waitForTimeout(600);
    }
  }
  async function hold(text: string, seconds: number): Promise<void> {
    await page.getByText(text).waitFor();
    await page.waitForTimeout(seconds * 1000);
  }
  await hold("Mumbai is the primary.", 1);
  await wifi("Mumbai");
  await vote("Mumbai");
  await hold("Wi-Fi back on", 1);
  await wifi("Mumbai");
  await hold("before any replica", 3);
  await page.getByRole("radio", { name: "Active-active" }).check();
  await hold("Turn off Tokyo’s Wi-Fi.", 1);
  await wifi("Tokyo");
  await hold("Now vote in", 0.5);
  await vote("Tokyo", "Tokyo", "Tokyo", "Mumbai", "Mumbai");
  await wifi("Tokyo");
  await hold("The CRDT kept", 4);
}

/** The students add their words by themselves. */
async function rehearseTextMerge(page: Page, url: string): Promise<void> {
  await page.goto(url);
  for (const line of ["Press Next to start.", "Close predictions and start"]) {
    await page.getByText(line).waitFor();
    await pressNext(page);
  }
  for (const instruction of ["Turn off Wi-Fi", "Turn Wi-Fi back on"]) {
    await page.getByRole("region", { name: "Teacher" }).getByText(instruction).waitFor();
    for (const wifi of await page.getByRole("switch", { name: "Wi-Fi" }).all()) await wifi.click();
  }
}

const [server, browser] = await Promise.all([startLabServer(), launch()]);
try {
  const page = await browser.newPage(display);
  page.setDefaultTimeout(90_000);
  await page.goto(`${server.origin}/try`);
  await page.getByText("Mumbai is the primary.").waitFor();
  const shots = await film(page, () => playTry(page));
  await rehearseTextMerge(page, `${server.origin}/practice?lesson=offline-text`);

  const projector = await browser.newPage(display);
  await projector.goto(`${server.origin}/screen/${new URL(page.url()).searchParams.get("lab")}`);
  await projector.locator(mergedText).waitFor();
  await projector.screenshot({ path: stillFile, animations: "disabled" });

  const frames = shots.map(({ png }) => png);
  const delay = shots.map(({ atMs }, i) => Math.round((shots[i + 1]?.atMs ?? atMs + frameMs) - atMs));
  const { size } = await sharp(frames, { join: { animated: true } })
    .gif({ delay, colours: 64, dither: 0, effort: 4, interFrameMaxError: 4 })
    .toFile(file);
  if (size > maxBytes) throw new Error(`${file} has ${size} bytes, and may have at most ${maxBytes}.`);
  process.stdout.write(`${file}: ${size} bytes\n`);
} finally {
  await Promise.all([browser.close(), server.close()]);
}
