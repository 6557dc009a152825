import { type BrowserContext, expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab, type LabServer, lessonReport } from "./lab-server";
import { pacedHandsOn, voteUntilShown } from "./pacing";
import { prerenderSeat } from "./prerender";
import { killRenderers, openBrowser } from "./processes";
import { shortLesson } from "./short-lesson";
import { advanceTo, openSeat, primaryOf, run, setHidden, siteOf, state, until } from "./tabs";

const phone = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } };
const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test.use({ actionTimeout: 45_000 });

/** Plays an act until the primary, which runs on `device`, is asked to close its tab. */
async function askToClose(server: LabServer, device: BrowserContext, classmate: BrowserContext) {
  const lab = await createLab(server, { lesson: pacedHandsOn("close-the-tab") });
  const url = `${server.origin}/lab/${lab.code}`;
  const [primary, replica] = [await openSeat(device, url), await openSeat(classmate, url)];
  const projector = await classmate.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  // Being hidden before the request must not shut the site down.
  for (const hidden of [true, false]) await setHidden(primary.page, hidden);
  await command(server, lab, { do: "act", id: "close-the-tab", step: "break" });
  for (const { page } of [primary, replica]) await button(page, "Vote").click();
  await voteUntilShown(replica.page, projector, "Close your tab");
  await until(primary, "asked to close", ({ act }) => act?.prompt === "close-tab");
  async function expectFastFailover(): Promise<void> {
    await expect
      .poll(async () => (await lessonReport(server, lab)).acts[0]?.result)
      .toMatchObject({ truth: 0, failover: { from: primary.site, trigger: "release" } });
  }
  async function askedBack(): Promise<void> {
    await voteUntilShown(replica.page, projector, "Come back");
    await expect(headline(projector)).toContainText(/Mumbai.*Come back/s);
    await expect(projector.getByLabel("How to rejoin")).toContainText(lab.code);
  }
  return { url, primary, replica, askedBack, expectFastFailover };
}

test("a phone that is hidden, frozen and killed without pagehide fails over at once", {
  tag: "@timed",
}, async ({ browser, context, server }) => {
  const own = await openBrowser(browser);
  try {
    const device = await own.newContext(phone);
    const { url, primary, replica, askedBack, expectFastFailover } = await askToClose(
      server,
      device,
      context,
    );
    // The debugger stops the page in the first task after the event.
    await (await device.newCDPSession(primary.page)).send("Debugger.enable");
    await primary.page.evaluate("document.onvisibilitychange = () => setTimeout(() => { debugger; }); null");
    await setHidden(primary.page, true);
    await primaryOf([replica]);
    await killRenderers(own);
    await askedBack();
    expect((await openSeat(device, url)).site).toBe(primary.site);
    await expectFastFailover();
  } finally {
    await own.close();
  }
});

test("a student who shuts down and never closes the tab comes back by a button", {
  tag: ["@gate", "@timed"],
}, async ({ browser, context, server }) => {
  const { primary, askedBack, expectFastFailover } = await askToClose(
    server,
    await browser.newContext(phone),
    context,
  );
  await button(primary.page, "Shut down my site").tap();
  await expect(headline(primary.page)).toContainText("Your site has shut down");
  await askedBack();
  await button(primary.page, "Come back as Mumbai").tap();
  await expectFastFailover();
  expect(await siteOf(primary.page)).toBe(primary.site);
  expect((await state(primary)).role).toBe("replica");
});

test("a laptop that is asked to close keeps serving in a hidden tab, and fails over at once when it closes", {
  tag: "@timed",
}, async ({ context, server }) => {
  const { url, primary, askedBack, expectFastFailover } = await askToClose(server, context, context);
  await setHidden(primary.page, true);
  expect((await run(primary, "put", "x", 1)).status).toBe("ok");
  await primary.page.close({ runBeforeUnload: true });
  await askedBack();
  expect((await openSeat(context, url)).site).toBe(primary.site);
  await expectFastFailover();
});

test("a missed act waits in the footer, and gives way when voting starts", async ({
  context,
  page,
  server,
}) => {
  const acts = shortLesson.acts.flatMap((act) => [act, { ...act, id: "again" }]);
  const lab = await createLab(server, { lesson: { ...shortLesson, minutes: 10, acts } });
  const url = `${server.origin}/lab/${lab.code}`;
  const [leaves] = [await openSeat(context, url), await openSeat(context, url), await openSeat(context, url)];
  await command(server, lab, { do: "act", id: "vote", step: "break" });
  await button(leaves.page, "Vote").click();
  await expect(leaves.page.getByRole("status")).toContainText("Saved");
  await leaves.page.goto("about:blank");
  await advanceTo(server, lab, "explain");
  await command(server, lab, { do: "act", id: "again" });
  await page.goto(url);
  await expect(button(page, "What you missed")).toBeVisible();
  await command(server, lab, { do: "back" });
  await expect(page.getByText("looking back")).toBeVisible();
  await command(server, lab, { do: "next" });
  await expect(headline(page)).toHaveText("Will every vote count?");
  await button(page, "What you missed").click();
  await expect(page.getByText("you were away")).toBeVisible();
  await command(server, lab, { do: "next" });
  await button(page, "Vote").click();
  // The pod was formed again to include this student, and its site serves the very first vote.
  await expect(page.getByRole("status")).toContainText("Saved here");
});

test("a prerendered page takes a seat only when it is shown", async ({ context, server }, info) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  const seat = await prerenderSeat(server.origin, `/lab/${lab.code}`, info.outputPath("profile"));
  try {
    await expect.poll(seat.hasStarted).toBe(true);
    const { page, site } = await openSeat(context, `${server.origin}/lab/${lab.code}`);
    expect(site, "the first site is still free").toBe("mumbai");
    await expect(page.getByText("first one here")).toBeVisible();
    seat.show();
    await expect(page.getByText(/2 sites.*joined/)).toBeVisible();
  } finally {
    await seat.close();
  }
});

test("a seat holds one wake lock whenever it is visible, and turns off pull-to-refresh", async ({
  context,
  server,
}) => {
  await context.addInitScript(`
    window.locks = [];
    navigator.wakeLock.request = async (type) => locks[locks.push({ type, released: false }) - 1];`);
  const lab = await createLab(server, { lesson: "hands-on" });
  const { page } = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  const held = () => page.evaluate("locks.filter((lock) => !lock.released).map((lock) => lock.type)");
  await expect.poll(held).toEqual(["screen"]);
  await page.evaluate("locks[0].released = true");
  await setHidden(page, true);
  expect(await held()).toEqual([]);
  await setHidden(page, false);
  expect(await held()).toEqual(["screen"]);
  await headline(page).click();
  expect(await held()).toEqual(["screen"]);
  await expect(page.locator("html")).toHaveCSS("overscroll-behavior-y", "none");
});

test("without a wake lock, a phone that runs a site in a watched act asks to be tapped, and all see the result", async ({
  browser,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: "standbys" });
  const [plain, secure] = [await browser.newContext(phone), await browser.newContext(phone)];
  for (const each of [plain, context]) await each.addInitScript("delete Navigator.prototype.wakeLock");
  const seats = [];
  for (const device of [plain, secure, context]) seats.push(await openSeat(device, lab.seatUrl));
  await command(server, lab, { do: "act", id: "read-replicas", step: "break" });
  const requests = [];
  for (const { page } of seats) {
    await expect(
      page.getByText(/^Your site: (within capacity|over capacity|rejecting requests)/),
    ).toBeVisible();
    requests.push(await page.getByText(/^If this phone locks/).allTextContents());
  }
  expect(requests).toEqual([[expect.stringContaining("Mumbai")], [], []]);
  // The first is the primary, whose screen differs from the others'.
  for (const { page } of seats) await expect(page.getByText(/site was at \d+%/)).toBeVisible();
});
