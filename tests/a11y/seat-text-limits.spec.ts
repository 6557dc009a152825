import { expect, test } from "@playwright/test";
import { type Gallery, serveGallery } from "../pictures/gallery-server";
import { findOverlaps } from "../pictures/overlaps";
import type { PageState } from "../pictures/page-state";

const phone = { width: 390, height: 664 };
const laptop = { width: 1366, height: 650 };
const viewports = [phone, { width: 320, height: 568 }, laptop];

/** Runs in the page. Finds text that is tiny, clipped or outside its button, and blocks that cover each other. */
function unreadable(): string[] {
  const blocks = [
    ...document.querySelectorAll(
      "h1, header b, [data-announced] p, [role=status], input, button:not([aria-haspopup])",
    ),
  ];
  return blocks.flatMap((block, i) => {
    const { fontSize, overflowY } = getComputedStyle(block);
    const box = block.getBoundingClientRect();
    const isBounded = block.tagName === "BUTTON" || overflowY !== "visible";
    const overlaps = blocks.slice(i + 1).some((other) => {
      const { left, right, top, bottom } = other.getBoundingClientRect();
      return (
        Math.min(right, box.right) - Math.max(left, box.left) > 1 &&
        Math.min(bottom, box.bottom) - Math.max(top, box.top) > 1
      );
    });
    return [
      Number.parseFloat(fontSize) < 15 && "too small",
      block.scrollWidth > block.clientWidth + 2 && "too wide",
      isBounded && block.scrollHeight > block.clientHeight + 2 && "too tall",
      overlaps && "overlapped",
    ].flatMap((fault) => (fault ? [`${fault}: ${block.textContent.slice(0, 30)}`] : []));
  });
}

let gallery: Gallery;
test.beforeAll(async () => {
  gallery = await serveGallery();
});

for (const viewport of viewports) {
  test(`a teacher's longest texts are readable on a seat at ${viewport.width}×${viewport.height} @untimed`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await gallery.open(page);
    const states = await page.evaluate(() => Reflect.get(window, "states") as Pick<PageState, "name">[]);
    const names = states.map(({ name }) => name).filter((name) => name.startsWith("long-seat-limit-"));
    expect(names.length).toBeGreaterThan(30);
    for (const name of names) {
      await page.evaluate((state) => Reflect.get(window, "show")(state), name);
      await expect(page.getByText("§").first(), name).toBeVisible();
      await page.evaluate(() => document.fonts.ready);
      expect
        .soft([...(await page.evaluate(findOverlaps)), ...(await page.evaluate(unreadable))], name)
        .toEqual([]);
    }
  });
}

test("an exam question with four full-sentence answers fits a phone without scrolling @untimed", async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await gallery.open(page, "state=long-seat-exam-question");
  await expect(page.getByRole("button", { name: /^D: / })).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(unreadable)).toEqual([]);
});

/** Runs in the page. Finds text and controls that run under the footer or below the window. */
function cutOff(): string[] {
  const limit = document.querySelector(".board > footer")?.getBoundingClientRect().top ?? 0;
  return [...document.querySelectorAll(".board :is(h1, p, button, input)")]
    .filter(
      (block) =>
        block.checkVisibility() &&
        block.getBoundingClientRect().bottom >
          1 + (block.closest("footer") ? innerHeight : Math.min(limit, innerHeight)),
    )
    .map((block) => block.textContent.slice(0, 30));
}

for (const viewport of [laptop, { width: 390, height: 844 }]) {
  test(`every scene of a seat fits ${viewport.width}×${viewport.height} without scrolling @untimed`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await gallery.open(page);
    const states = await page.evaluate(() => Reflect.get(window, "states") as Pick<PageState, "name">[]);
    const names = states.map(({ name }) => name).filter((name) => /^seat-(?!.*details)/.test(name));
    expect(names.length).toBeGreaterThan(30);
    for (const name of names) {
      await page.evaluate((state) => Reflect.get(window, "show")(state), name);
      await expect(page.getByRole("heading", { level: 1 }), name).toBeVisible();
      await page.evaluate(() => document.fonts.ready);
      expect.soft(await page.evaluate(cutOff), name).toEqual([]);
    }
  });
}

for (const viewport of [phone, laptop]) {
  test(`the Vote button has one place in every situation at ${viewport.width}×${viewport.height} @untimed`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await gallery.open(page, "state=seat-task");
    const button = page.getByRole("button", { name: "Vote", exact: true });
    const box = await button.boundingBox();
    for (const name of [
      "you-lead",
      "you-lead-south",
      "cut-off",
      "cut-off-dark",
      "nobody-can-write",
      "hands-on-reconnect-unvoted",
      "server-away",
    ]) {
      await page.evaluate((state) => Reflect.get(window, "show")(state), `seat-${name}`);
      await expect.soft(page.locator("[data-site-state] p").first(), name).toBeVisible();
      expect.soft(await button.boundingBox(), name).toEqual(box);
    }
  });

  test(`a larger font enlarges the question and its answers at ${viewport.width}×${viewport.height} @untimed`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await gallery.open(page, "state=seat-predict");
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    const sizes = () =>
      page
        .locator("h1, [aria-pressed]")
        .evaluateAll((all) => all.map((each) => Number.parseFloat(getComputedStyle(each).fontSize)));
    const normal = await sizes();
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
    await expect.poll(sizes).toEqual(normal.map((size) => 2 * size));
    expect(await page.evaluate(unreadable)).toEqual([]);
  });
}

test("a student's own count is not clipped under their side's total @untimed", async ({ page }) => {
  await gallery.open(page);
  for (const viewport of viewports) {
    await page.setViewportSize(viewport);
    await page.evaluate(() => Reflect.get(window, "show")("seat-room-after-reload"));
    await expect(page.getByText("You have saved 12 votes since you came back.")).toBeInViewport({
      ratio: 0.99,
      timeout: 5000,
    });
  }
});
