import { expect, type Locator, type Page } from "@playwright/test";
import { test } from "../e2e/fixtures";
import { serveGallery } from "../pictures/gallery-server";
import { contrastViolations } from "./axe-violations";

/** What a browser leaves of a 1366 × 768 screen at 400%. */
const zoomed = { width: 342, height: 162 };

/** Sideways scrolling, bars over a third of the window high, shrunken headings and covered controls. */
function zoomFaults(): string[] {
  const faults = document.documentElement.scrollWidth > innerWidth ? ["scrolls sideways"] : [];
  const scope = document.querySelector("dialog:modal") ?? document.body;
  for (const element of scope.querySelectorAll("*")) {
    if (!(element instanceof HTMLElement) || !element.checkVisibility({ visibilityProperty: true })) continue;
    const name = element.ariaLabel ?? element.textContent.slice(0, 40);
    const isPinned = /sticky|fixed/.test(getComputedStyle(element).position);
    if (isPinned && name !== "" && element.offsetHeight > innerHeight / 3) faults.push(`pinned: ${name}`);
    if (
      element.matches("h1") &&
      element.offsetWidth > 1 &&
      Number.parseFloat(getComputedStyle(element).fontSize) < 16
    )
      faults.push(`shrunk: ${name}`);
    if (!element.matches("button:enabled, select, textarea") || element.closest(".sr-only, [inert]"))
      continue;
    element.scrollIntoView({ block: "center", inline: "center" });
    const { x, y, width, height } = element.getBoundingClientRect();
    if (!element.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
      faults.push(`covered: ${name}`);
  }
  return faults;
}

const faultsOf = async (page: Page) => [
  ...(await page.evaluate(zoomFaults)),
  ...(await contrastViolations(page)),
];

test.beforeEach(({ page }) => page.emulateMedia({ forcedColors: "active", colorScheme: "dark" }));

/** Each page, with the buttons to press in turn. The last one is only awaited. */
const studentPages: Readonly<Record<string, readonly string[]>> = {
  "/": ["Join"],
  "/try": ["Close Mumbai"],
  "/learn#network-splits": ["Play"],
  "/learn/lecture-1#leader-dies": ["Yes, saved is saved", "Cut off Mumbai"],
  "/challenges": ["Share progress", "Copy link"],
  "/challenges/single-point-of-failure": ["Crash Virginia", "Run to the end"],
  "/challenges/payments": ["Attack my design"],
  "/merge?exercise=cart": ["Run tests"],
  "/news": [],
  "/news/github-2018": [],
  "/solo": ["What if?", "Repeat your run"],
  "/solo?scenario": [],
  "/replay": ["Watch a sample class", "35 lost at", "Back to the run"],
  "/check": [],
  "/docs/joining": [],
};

for (const [path, buttons] of Object.entries(studentPages))
  test(`${path} works in high contrast at 400% zoom`, async ({ page, server }) => {
    await page.setViewportSize(zoomed);
    await page.goto(server.origin + path);
    await expect(page.getByRole("main").locator("a, button, li, dt").first()).toBeAttached();
    for (const name of buttons) {
      const button = page.getByRole("button", { name }).first();
      await expect(button).toBeEnabled();
      if (name === buttons.at(-1)) break;
      expect(await faultsOf(page), name).toEqual([]);
      await button.click();
    }
    expect(await faultsOf(page)).toEqual([]);
  });

test("every state of a seat works in high contrast at 400% zoom @untimed", async ({ page }) => {
  await page.setViewportSize(zoomed);
  await (await serveGallery()).open(page);
  const states = await page.evaluate(() => Reflect.get(window, "states") as { name: string }[]);
  const seats = states.filter(({ name }) => name.startsWith("seat-"));
  expect(seats.length).toBeGreaterThan(20);
  const faults: string[] = [];
  for (const { name } of seats) {
    await page.evaluate((state) => Reflect.get(window, "show")(state), name);
    await expect(page.getByRole("main").first(), name).toContainText(/\S/);
    faults.push(...(await faultsOf(page)).map((fault) => `${name}: ${fault}`));
  }
  expect(faults).toEqual([]);
});

test("high contrast keeps selections and bars, in the user's palette whatever the theme", async ({
  page,
  server,
}) => {
  const expectFilled = (element: Locator) =>
    expect(element).toHaveCSS("background-color", /^rgb\((?!0, 0, 0)/);
  await page.goto(`${server.origin}/learn#network-splits`);
  await page.evaluate(() => document.documentElement.setAttribute("data-theme", "light"));
  await expect(page.locator("body")).toHaveCSS("background-color", "rgb(0, 0, 0)");
  await expectFilled(page.locator("a[href='#network-splits']"));
  expect(await contrastViolations(page)).toEqual([]);

  await page.goto(`${server.origin}/learn/lecture-1#leader-dies`);
  const press = (name: string) => page.getByRole("main").getByRole("button", { name }).click();
  await press("Yes, saved is saved");
  for (const name of ["Cut off Mumbai", "Crash Mumbai", "Show the result"]) {
    await page.getByRole("slider", { name: "Time" }).press("End");
    if (name === "Crash Mumbai") await expectFilled(page.locator("[data-site] [data-part=kept]").first());
    await press(name);
  }
  await press("Check your understanding");
  await press("About 200");
  await expectFilled(page.getByRole("button", { pressed: true }));

  await page.goto(`${server.origin}/try`);
  await expectFilled(page.locator("label:has(:checked)"));
});
