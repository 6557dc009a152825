import { type BrowserContext, expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { shortLesson } from "./short-lesson";
import { gotoHydrated, siteOf } from "./tabs";
import { startTranslator } from "./translator";

// The fake translator upper-cases text, so text in capitals is both current and translated.

async function openTranslated(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage();
  page.on("pageerror", (error) => expect.soft(error, url).toBeUndefined());
  await gotoHydrated(page, url);
  // Like Chrome's translator, it shares the page's DOM but not its prototypes.
  const session = await context.newCDPSession(page);
  const { frameTree } = await session.send("Page.getFrameTree");
  const world = await session.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id });
  await session.send("Runtime.evaluate", {
    expression: `(${startTranslator})()`,
    contextId: world.executionContextId,
  });
  return page;
}

const shows = (page: Page, text: string | RegExp) =>
  expect(page.locator("body")).toContainText(text, { useInnerText: true });
const translated = (page: Page, text: string) => page.locator("font font", { hasText: text });

const failover = {
  id: "failover",
  title: "A crash",
  minutes: 5,
  cluster: { preset: "postgres-async" },
  task: { do: "vote", ask: "Tea?", by: "route" },
  traffic: { ratePerSec: 5 },
  say: { predict: "Get ready.", break: "It crashes.", see: "Wait.", explain: "A replica took over." },
  break: [{ afterMs: 2000, do: "crash", site: "$leader" }],
  seeMs: 6000,
  result: "failover",
  predict: shortLesson.acts[0]?.predict,
};

async function next(teacher: Page): Promise<void> {
  await teacher.getByRole("button", { name: /^NEXT/ }).click();
}

test("a translated lesson stays live on the projector, the console and a seat", async ({
  context,
  server,
}) => {
  test.slow();
  const lab = await createLab(server, { lesson: { ...shortLesson, acts: [...shortLesson.acts, failover] } });
  const projector = await openTranslated(context, `${server.origin}/screen/${lab.code}`);
  const teacher = await openTranslated(context, lab.consoleUrl);
  const seat = await openTranslated(context, lab.seatUrl);
  const site = await siteOf(seat);
  await command(server, lab, { do: "addBots", count: 2 });
  await shows(projector, "3 SITES");
  await shows(teacher, "2 BOTS");
  for (const page of [projector, teacher, seat]) await expect.soft(translated(page, lab.code)).toHaveCount(0);

  await next(teacher);
  await shows(projector, "WILL EVERY VOTE COUNT?");
  await seat.getByRole("button", { name: "Certainly" }).click();
  await shows(projector, /1\s*OF 1/);
  await expect.soft(translated(projector, lab.code)).toHaveCount(0);

  await next(teacher);
  await shows(seat, "PIZZA ON FRIDAY?");
  // The act leaves its break step only once the cluster has formed, which isolating a site would delay.
  await shows(teacher, "KEEP VOTING.");
  await command(server, lab, { do: "isolate", site });
  await seat.getByRole("button", { name: /^vote/i }).click();
  await shows(seat, /SAVED .*IN .*\d/);
  // A merge needs a vote on each side, and the bots may not cast one in time.
  const op = { f: "increment", key: "votes", by: 1 };
  await command(server, lab, { do: "op", session: "other-side", site: "frankfurt", op });

  await next(teacher);
  await shows(teacher, "THE COUNTS MERGE.");
  await shows(projector, /\d+ VOTES?/);
  await next(teacher);
  for (const page of [projector, seat]) await shows(page, "ALL COPIES END UP EQUAL.");

  await next(teacher);
  await shows(teacher, "GET READY.");
  await next(teacher);
  await shows(teacher, "A REPLICA TOOK OVER.");
  await shows(projector, /\d\.\d\s*S/);
  await next(teacher);
  await expect(projector.getByRole("table")).toContainText("WILL EVERY VOTE COUNT?");
  for (const page of [teacher, seat])
    await expect(page.locator("a[href*='/report/'] font").first()).toBeVisible();
});

test("a translated exercise counts its test runs and leaves the code alone", async ({ context, server }) => {
  const page = await openTranslated(context, `${server.origin}/merge?exercise=cart`);
  const editor = page.locator(".cm-content");
  await editor.press("ControlOrMeta+Enter");
  await expect(page.getByText(/\d+ OF 200/).first()).toBeVisible({ timeout: 100_000 });
  await expect(editor).toContainText("function merge");
});

test("the translated sandbox shows a failover", async ({ context, server }) => {
  const page = await openTranslated(context, `${server.origin}/solo`);
  const frankfurt = page.getByRole("group", { name: "Frankfurt", exact: true });
  await expect(frankfurt).toHaveText(/primary/i);
  await page.getByRole("button", { name: /^Frankfurt/i }).click();
  await frankfurt.getByRole("button", { name: /^CRASH/ }).click();
  await expect(page.getByRole("group").filter({ hasText: /primary, epoch 2/i })).toHaveCount(1);
  await page.getByRole("button", { name: /^HEAL/ }).click();
  await expect(frankfurt).toHaveText(/replica/i);
});
