/** The tiles of a full class, as a browser draws them. */

import { expect, type Page, test } from "@playwright/test";
import { cities } from "../../lib/cluster/presets/cities";
import type { PodSiteSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { aCity, aLab, aPod, aSide, aSite } from "../pictures/lab-builders";
import { openPlayer, showFrame } from "../storyboard/browser";
import { axeViolations } from "./axe-violations";

/** The 40 cities with the longest names. */
const ids = cities
  .toSorted((a, b) => b.city.length - a.city.length)
  .slice(0, 40)
  .map(({ id }) => id);

type Options = {
  readonly onLeft?: number;
  readonly isSplit?: boolean;
  readonly locked?: boolean;
  readonly change?: (index: number) => Partial<PodSiteSnapshot>;
};

function labOf({ onLeft = 20, isSplit = false, locked = true, change }: Options) {
  const log = { end: { epoch: 1, lsn: 1234 }, epochs: [] };
  const sites = ids.map((id, i) =>
    aSite(id, {
      role: i === 0 ? "primary" : "replica",
      side: i < onLeft ? "left" : "right",
      holding: { key: "votes", value: 1234, log },
      saved: 3,
      ...change?.(i),
    }),
  );
  const sides = isSplit ? [aSide("Left", ids.slice(0, onLeft)), aSide("Right", ids.slice(onLeft))] : [];
  return aLab({ locked, cities: ids.map((id) => aCity(id)), pods: [aPod(sites, { sides })] });
}

const project = (page: Page, atMs: number, options: Options) =>
  showFrame(page, { atMs, surface: "projector", lab: labOf(options) }, atMs === 0);

/** The texts that leave their tile or their panel. */
const overflowsOn = (page: Page, selector = "[data-panel] b, [data-tile] span[aria-hidden]") =>
  page.locator(selector).evaluateAll((texts) =>
    texts.flatMap((text) => {
      const range = document.createRange();
      range.selectNodeContents(text);
      const frame = text.closest("[data-tile], [data-panel]")?.getBoundingClientRect();
      return range.getBoundingClientRect().right > (frame?.right ?? 0) ? [text.textContent] : [];
    }),
  );

test.beforeEach(({ page }) => openPlayer(page));

test("40 tiles fit the projector, and stay put when the class splits along the aisle", async ({ page }) => {
  const places = () =>
    page
      .locator("[data-tile]")
      .evaluateAll((tiles) => tiles.map((tile) => tile.getBoundingClientRect().toJSON()));
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1024, height: 768 },
  ])
    for (const onLeft of [20, 33]) {
      await page.setViewportSize(size);
      for (const locked of [false, true]) {
        await project(page, 0, { onLeft, locked });
        expect([
          ...(await page.evaluate(() => window.storyboard.overlaps())),
          ...(await overflowsOn(page)),
        ]).toEqual([]);
      }
      const before = await places();
      expect(before).toHaveLength(40);
      await project(page, 1000, { onLeft, isSplit: true });
      expect(await places()).toEqual(before);
    }
});

test("a label at the end of a full bar stays inside its panel", async ({ page }) => {
  const parts = [
    { state: "kept", count: 1851 },
    { state: "unconfirmed", count: 17 },
  ] as const;
  const since = {
    fault: { kind: "crash", site: null },
    unit: "vote",
    isTotal: true,
    sides: [],
    lost: 0,
    rows: ids.map((site) => ({ site, before: 28, parts: [...parts], isUnknown: true })),
  } satisfies PodSnapshot["since"];
  const lab = labOf({});
  const pods = lab.pods.map((pod) => ({ ...pod, since }));
  await page.setViewportSize({ width: 1024, height: 768 });
  await showFrame(page, { atMs: 0, surface: "projector", lab: { ...lab, pods } }, true);
  await expect(page.getByText("timed out").first()).toBeVisible();
  expect(await overflowsOn(page, "[data-panel] span:text-is('timed out')")).toEqual([]);
});

test("a tile lights up for a moment when its student writes, but not after a reset", async ({ page }) => {
  const lit = page.locator("[data-lit]");
  const change = (i: number) => ({ saved: [3, 4, 0][i] ?? 3 });
  await project(page, 0, {});
  await expect(lit).toHaveCount(0);
  await project(page, 1000, { change });
  await project(page, 1500, { change });
  await expect(lit).toHaveAttribute("data-tile", `${ids[1]}`);
  expect(await axeViolations(page)).toEqual([]);
  await project(page, 3000, { change });
  await expect(lit).toHaveCount(0);
});

test("on the console, a tile opens its site's controls", async ({ page }) => {
  const lab = labOf({ change: (i) => (i > 30 ? { status: "dead" } : {}) });
  await showFrame(page, { atMs: 0, surface: "console", lab }, true);
  expect(await axeViolations(page)).toEqual([]);
  await page
    .getByRole("button", { name: "Johannesburg, replica" })
    .and(page.locator("[data-tile] *"))
    .click();
  await expect(page.getByRole("dialog")).toContainText("Johannesburg");
});
