import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { createLab } from "./lab-server";
import { openDetails, openSeat } from "./tabs";

test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } });

test("a browser without toSpliced is told that it is too old, and takes no seat", async ({
  page,
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs" });
  const requests: string[] = [];
  page.on("websocket", (socket) => requests.push(socket.url()));
  page.on("request", (request) => requests.push(request.url()));
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, "toSpliced"));
  await page.goto(lab.seatUrl);
  await expect(page.getByRole("heading")).toContainText("too old");
  expect(requests.filter((url) => /socket\.io|^ws/.test(url))).toEqual([]);
  expect((await openSeat(context, lab.seatUrl)).site).toBe("mumbai");
});

async function expectNoSmallFields(page: Page): Promise<void> {
  const fields = page.locator(
    "input:not([type=radio], [type=checkbox], [type=range], [type=file]), select, textarea, [contenteditable=true]",
  );
  await expect(fields.first()).toBeAttached();
  const small = await fields.evaluateAll((all) =>
    all
      .filter((field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16)
      .map((field) => field.outerHTML),
  );
  expect(small, page.url()).toEqual([]);
}

test("no field has text under 16 px, which would make iOS zoom", async ({ page, context, server }) => {
  await page.goto(`${server.origin}/lessons?lesson=none`);
  await expect(page.getByRole("button", { name: "Create the lab" })).toBeVisible();
  await expectNoSmallFields(page);
  await page.goto(`${server.origin}/lesson`);
  await page.getByRole("button", { name: /^(File|YAML)$/ }).click();
  await expect(page.locator("textarea.font-mono")).toBeVisible();
  await expectNoSmallFields(page);
  const seat = await openSeat(context, (await createLab(server, { preset: "yjs" })).seatUrl);
  await openDetails(seat);
  await expectNoSmallFields(seat.page);
});

/** Like Safari, refuses a clipboard write that does not start during the click. */
function requireGesture(): void {
  for (const name of ["write", "writeText"] as const) {
    const native = navigator.clipboard[name].bind(navigator.clipboard);
    navigator.clipboard[name] = (data: unknown) =>
      window.event?.type === "click" ? native(data as never) : Promise.reject(new Error("not allowed"));
  }
}

function removeClipboard(): void {
  Reflect.deleteProperty(Navigator.prototype, "clipboard");
}

for (const [where, restrict] of [
  ["under Safari's gesture rule", requireGesture],
  ["on plain http", removeClipboard],
] as const) {
  test(`Copy link copies ${where}`, async ({ page, context, server }) => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    const reader = await context.newPage();
    await reader.goto(`${server.origin}/docs/privacy`);
    await page.addInitScript(restrict);
    for (const path of ["/lesson", "/solo"]) {
      await page.goto(`${server.origin}${path}`);
      await page.getByRole("button", { name: "Copy link" }).click();
      await expect
        .poll(() => reader.evaluate(() => navigator.clipboard.readText()))
        .toContain(`${server.origin}${path}#`);
    }
  });
}

test("a second scan of the code on one phone adds a student only on request", async ({
  page,
  context,
  server,
}) => {
  const url = `${server.origin}/lab/${(await createLab(server, { preset: "yjs" })).code}`;
  await openSeat(context, url);
  await page.goto(url);
  await expect(page.getByRole("heading")).toHaveText("Your site is open in another tab");
  await page.getByRole("link", { name: "Join as a new site" }).click();
  await expect(page).toHaveURL(/#seat=/);
});
