import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { launch } from "../bench/launch";
import { startLabServer } from "../e2e/lab-server";
import { pressNext } from "../e2e/tabs";

/** `npm run recording` films a failover and a text merge on the real practice page, for the README. */
const file = "public/practice.gif";
const stillFile = "public/screen.png";
const maxBytes = 1_000_000;
const framesPerSecond = 4;
const display = { viewport: { width: 1280, height: 720 }, colorScheme: "light" } as const;
const mergedText = "[data-rule=crdt] blockquote";

type Film = (seconds: number) => Promise<void>;

/** Returns a function that films the page for a while, appending numbered screenshots to `folder`. */
function camera(page: Page, folder: string): Film {
  let count = 0;
  return async (seconds) => {
    for (let n = 0; n < seconds * framesPerSecond; n += 1) {
      count += 1;
      await Promise.all([
        page.screenshot({ path: join(folder, `${count}.png`) }),
        page.waitForTimeout(1000 / framesPerSecond),
      ]);
    }
  };
}

async function startFirstAct(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.getByText("Press Next to start.").waitFor();
  await pressNext(page);
  await page.getByText("Close predictions and start").waitFor();
  await pressNext(page);
}

async function filmFailover(page: Page, film: Film): Promise<void> {
  await page
    .frameLocator("[title='Mumbai’s tab']")
    .getByText(/^Saved here/)
    .waitFor();
  await film(3);
  await page.getByText("Press ✕ on Mumbai").waitFor();
  await film(2.5);
  await page.getByRole("button", { name: "Close Mumbai" }).click();
  await film(5);
}

/** The students add their words by themselves. The rest of their half minute offline is not filmed. */
async function filmTextMerge(page: Page, film: Film): Promise<void> {
  async function obey(instruction: string): Promise<void> {
    await page.getByRole("region", { name: "Teacher" }).getByText(instruction).waitFor();
    await film(1.5);
    for (const wifi of await page.getByRole("switch", { name: "Wi-Fi" }).all()) {
      await wifi.click();
      await film(0.25);
    }
  }
  await obey("Turn off Wi-Fi");
  await page.frameLocator("[title='Mumbai’s tab']").getByText("Saved on this device only.").waitFor();
  await film(3);
  await obey("Turn Wi-Fi back on");
  await page.frameLocator("[title=Projector]").locator(mergedText).waitFor();
  await film(5);
}

const folder = mkdtempSync(join(tmpdir(), "faultline-recording-"));
const [server, browser] = await Promise.all([startLabServer(), launch()]);
try {
  const page = await browser.newPage(display);
  const film = camera(page, folder);
  page.setDefaultTimeout(90_000);
  await startFirstAct(page, `${server.origin}/practice`);
  await filmFailover(page, film);
  await startFirstAct(page, `${server.origin}/practice?lesson=offline-text`);
  await filmTextMerge(page, film);

  const projector = await browser.newPage(display);
  await projector.goto(`${server.origin}/screen/${new URL(page.url()).searchParams.get("lab")}`);
  await projector.locator(mergedText).waitFor();
  await projector.screenshot({ path: stillFile, animations: "disabled" });

  const filter = "split[a][b];[a]palettegen=max_colors=64[p];[b][p]paletteuse=dither=none";
  const input = ["-framerate", String(framesPerSecond), "-i", join(folder, "%d.png")];
  execFileSync("ffmpeg", ["-y", "-loglevel", "error", ...input, "-filter_complex", filter, file]);
  const { size } = statSync(file);
  if (size > maxBytes) throw new Error(`${file} has ${size} bytes, and may have at most ${maxBytes}.`);
  process.stdout.write(`${file}: ${size} bytes\n`);
} finally {
  await Promise.all([browser.close(), server.close()]);
  rmSync(folder, { recursive: true, force: true });
}
