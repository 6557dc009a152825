import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { launch } from "../bench/launch";
import { startLabServer } from "../e2e/lab-server";
import { pressNext } from "../e2e/tabs";

/** `npm run recording` films the first failover on the real practice page, for the README. */
const file = "public/practice.gif";
const maxBytes = 1_000_000;
const framesPerSecond = 4;

/** Returns a function that films the page for a while, appending numbered screenshots to `folder`. */
function camera(page: Page, folder: string): (seconds: number) => Promise<void> {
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

const folder = mkdtempSync(join(tmpdir(), "faultline-recording-"));
const [server, browser] = await Promise.all([startLabServer(), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, colorScheme: "light" });
  const film = camera(page, folder);
  await page.goto(`${server.origin}/practice`);
  await expect(page.getByText("Press Next to start.")).toBeVisible({ timeout: 60_000 });
  await pressNext(page);
  await page.getByText("Close predictions and start").waitFor();
  await pressNext(page);
  await page
    .frameLocator("[title='Mumbai’s tab']")
    .getByText(/^Saved here/)
    .waitFor();
  await film(3);
  await page.getByText("Press ✕ on Mumbai").waitFor();
  await film(2.5);
  await page.getByRole("button", { name: "Close Mumbai" }).click();
  await film(5);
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
