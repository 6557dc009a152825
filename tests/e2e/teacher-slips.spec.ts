import { expect, type Page } from "@playwright/test";
import { authOf } from "../server/fake-seat";
import { claimSeat, connect } from "../server/harness";
import { test } from "./fixtures";
import { command, createLab, type LabServer, readLab, reportToken } from "./lab-server";
import { nextButton, openClass, openDetails, openSeat, pressNext, putUntilOk, state } from "./tabs";

const takeaway = { term: "Replication", text: "Keeping the same data on several servers." };
const act = {
  minutes: 5,
  cluster: { preset: "postgres-async" },
  task: { do: "write", ask: "Write a line" },
  traffic: null,
  say: { predict: "Predict.", break: "Break.", see: "See.", explain: "Explain." },
  seeMs: 600_000,
  result: "failover",
  takeaway,
};
const lesson = {
  name: "Two acts",
  minutes: 10,
  acts: [
    { ...act, id: "first", title: "First" },
    { ...act, id: "second", title: "Second" },
  ],
};

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const step = (page: Page) => page.locator("[aria-current=step]");

async function openWithBots(page: Page, server: LabServer, own: object = lesson) {
  const lab = await createLab(server, { lesson: own });
  await page.goto(lab.consoleUrl);
  await command(server, lab, { do: "addBots", count: 2 });
  await expect(page.getByText("2 bots")).toBeVisible();
  return lab;
}

test("a double click, a second key press and a held key each take one step", async ({ page, server }) => {
  await page.clock.install();
  await openWithBots(page, server);
  const next = nextButton(page);
  await next.click();
  await expect(step(page)).toHaveText("Predict");
  await expect(next).toBeEnabled();
  // The second half of a slow double click.
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(next).toBeEnabled();
  await expect(step(page)).toHaveText("Predict");

  await next.focus();
  for (const [key, then] of [
    ["Enter", "See"],
    ["PageDown", "Explain"],
  ] as const) {
    await page.keyboard.down(key);
    await expect(step(page)).toHaveText(then);
    await expect(next).toBeEnabled();
    await page.keyboard.down(key);
    await page.keyboard.up(key);
    await expect(next).toBeEnabled();
    await expect(step(page)).toHaveText(then);
  }
  await expect(next).toContainText("Show the takeaway");

  // The page's clock advances only far enough to draw the new step, so the second press falls within the guard.
  await expect(async () => page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2_000)).toPass();
  await page.keyboard.press("PageDown");
  await expect(async () => {
    await page.clock.runFor(20);
    expect(await next.textContent()).toContain("act 2");
  }).toPass({ intervals: [50] });
  await expect(next).toBeDisabled();
  await page.keyboard.press("PageDown");
  await page.clock.resume();
  await expect(next).toBeEnabled();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("1 First");
});

test("Back returns from the takeaway to the result, and asks before replacing it", async ({
  page,
  server,
}) => {
  // Nobody writes, because a write that is refused while the cluster starts counts as downtime in the result.
  const acts = lesson.acts.map((each) => ({ ...each, task: { do: "none" } }));
  const lab = await openWithBots(page, server, { ...lesson, acts });
  await command(server, lab, { do: "act", id: "first", step: "break" });
  await expect(step(page)).toHaveText("See");
  await pressNext(page);
  await expect(step(page)).toHaveText("Explain");
  await pressNext(page);
  await expect(page.getByText(takeaway.text)).toBeVisible();
  await button(page, "Back").click();
  await expect(nextButton(page)).toContainText("Show the takeaway");

  const warning = page.getByRole("dialog", { name: "Run act 1 again?" });
  await button(page, "Back").click();
  await expect(warning).toContainText("replace");
  await page.keyboard.press("PageDown");
  await expect(warning).toBeHidden();
  await pressNext(page);
  await expect(page.getByText(takeaway.text)).toBeVisible();
  await pressNext(page);
  await page
    .getByRole("list", { name: "Earlier acts" })
    .getByRole("button", { name: "0 s downtime" })
    .click();
  await button(page, "Show its result").click();
  await expect(step(page)).toHaveText("Explain");
  await page.keyboard.press("PageUp");
  await button(page, "Run it again").click();
  await expect(step(page)).toHaveText("Predict");

  await command(server, lab, { do: "act", id: "first", step: "break" });
  await expect(step(page)).toHaveText("See");
  await button(page, "Back").click();
  await expect(warning).toBeVisible();
  await command(server, lab, { do: "skip" });
  await expect(warning).toBeHidden();
});

test("the home page lists this browser's running labs and can forget them", async ({ page, server }) => {
  const kept = await createLab(server, { title: "Monday" });
  const erased = await createLab(server, { title: "Tuesday" });
  for (const lab of [kept, erased]) {
    await page.goto(lab.consoleUrl);
    await expect(button(page, "Heal everything")).toBeVisible();
  }
  await page.request.delete(`${server.origin}/api/labs/${erased.code}`, {
    headers: { authorization: `Bearer ${erased.key}` },
  });
  const later = await page.context().newPage();
  await page.close();
  await later.goto(server.origin);
  const labs = later.getByRole("region", { name: "Your running labs" });
  await expect(labs.getByRole("link")).toHaveText([new RegExp(`^${kept.code}MondayExpires \\d`)]);
  await labs.getByRole("link").click();
  await expect(button(later, "Heal everything")).toBeVisible();
  await later.goBack();
  await button(later, `Forget lab ${kept.code}`).click();
  await button(later, "Forget it").click();
  await expect(labs).toBeHidden();
  expect(await later.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(kept.key);
});

test("the console link works when pasted into the address bar or the key page", async ({
  page,
  browser,
  server,
}) => {
  const lab = await createLab(server, {});
  await page.goto(`${server.origin}/console/${lab.code}`);
  const field = page.getByLabel("Console link");
  await field.fill(lab.seatUrl);
  await field.press("Enter");
  await expect(page.getByText("link has no key")).toBeVisible();
  await field.fill(lab.consoleUrl.slice(0, -5));
  await field.press("Enter");
  await expect(page.getByRole("heading")).toHaveText(/not .*key/);
  await page.evaluate((url) => location.assign(url), lab.consoleUrl);
  await expect(page.getByText(lab.code, { exact: true }).first()).toHaveAttribute("translate", "no");

  const other = await (await browser.newContext()).newPage();
  await other.goto(`${server.origin}/console/${lab.code}`);
  await other.getByLabel("Console link").fill(` (${lab.consoleUrl}). `);
  await button(other, "Open the console").click();
  await expect(button(other, "Heal everything")).toBeVisible();
});

test("a path with trailing punctuation opens its page", async ({ page, server }) => {
  const lab = await createLab(server, {});
  for (const [typed, path] of [
    [`/lab/${lab.code}.`, `/lab/${lab.code}`],
    ["/solo)", "/solo"],
    ["/lessons”,", "/lessons"],
  ]) {
    const response = await page.goto(`${server.origin}${typed}`);
    expect([response?.status(), new URL(page.url()).pathname]).toEqual([200, path]);
  }
});

async function remove(teacher: Page, text: string): Promise<void> {
  const row = teacher.getByRole("dialog").getByRole("listitem").filter({ hasText: text });
  await row.getByRole("button", { name: "Remove" }).click();
  await expect(row.getByRole("button", { name: "Restore" })).toBeVisible();
}

test("a removed line disappears from phones and the replay, also after a server restart", async ({
  page,
  context,
  server,
}) => {
  // With two sites for three students, one of them is a client and reads the page remotely.
  const acts = [{ ...lesson.acts[0], cluster: { preset: "yjs" }, cities: 2 }];
  const lab = await createLab(server, { lesson: { ...lesson, acts } });
  const tabs = await openClass(context, server, lab, 3);
  await page.goto(lab.consoleUrl);
  await command(server, lab, { do: "act", id: "first", step: "break" });
  await expect(step(page)).toHaveText("See");
  for (const [index, { page: phone }] of tabs.entries()) {
    await phone.setViewportSize({ width: 390, height: 844 });
    await phone.getByLabel("Your line").fill(index === 1 ? "A kind word" : `Rude word ${index}`);
    await phone.getByLabel("Your line").press("Enter");
  }
  async function expectMasked(): Promise<void> {
    for (const { page: phone } of tabs) {
      const sheet = phone.getByRole("region", { name: /shared page/i });
      await expect(sheet.getByRole("listitem")).toHaveCount(3);
      await expect(sheet.getByText(/^\[removed \d]$/)).toHaveCount(2);
      await expect(phone.locator("body")).not.toContainText("Rude word");
    }
  }
  await button(page, "Student text").click();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveCount(3);
  await remove(page, "Rude word 0");
  await remove(page, "Rude word 2");
  await button(page, "Show all").click();
  await expectMasked();

  const read = (route: string, key: string) =>
    fetch(`${server.origin}/api/labs/${lab.code}/${route}`, { headers: { authorization: `Bearer ${key}` } });
  // The trace is stored in batches, and reading it stores the last one.
  await (await read("trace", lab.key)).text();
  await server.kill();
  await server.start();
  for (const { page: phone } of tabs) await phone.reload();
  await expectMasked();
  expect(await readLab(server, lab, "/student-text?q=RUDE")).toMatchObject({
    entries: [{ isRemoved: true }, { isRemoved: true }],
  });
  const replayed = await (await read("trace", lab.replayToken)).text();
  expect(replayed).toContain("A kind word");
  expect(replayed).not.toContain("Rude word");
  expect(await (await read("trace", lab.key)).text()).toContain("Rude word");
  expect((await read("student-text", lab.replayToken)).status).toBe(403);
});

test("the projector and the report have a text only while it is shown", async ({ page, context, server }) => {
  const cluster = { mode: "active-active", merge: "app", causal: true };
  const acts = [
    { ...lesson.acts[0], task: { do: "merge", exercise: "cart" } },
    { ...lesson.acts[1], cluster, runs: "first", result: "merge" },
  ];
  const lab = await createLab(server, { lesson: { ...lesson, acts } });
  const writer = await openSeat(context, lab.seatUrl);
  await openSeat(context, lab.seatUrl);
  await page.goto(lab.consoleUrl);
  await command(server, lab, { do: "next" });
  const author = await connect(server, "control", authOf(await claimSeat(server, lab.code)));
  const tried = { code: "function merge(rudeName) { return rudeName; }", wrong: 9, made: 1 };
  await author.emitWithAck("tried", { act: "first", tried });
  await expect(page.getByText("3students here", { exact: true })).toBeVisible();
  author.close();
  await expect(page.getByText("2students here", { exact: true })).toBeVisible();
  await command(server, lab, { do: "act", id: "second", step: "break" });
  await expect(step(page)).toHaveText("See");
  await writer.page.getByLabel("Your line").fill("Rude word");
  await writer.page.getByLabel("Your line").press("Enter");
  await expect(page.getByText("1has written")).toBeVisible();
  await pressNext(page);
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await expect(projector.getByRole("main")).toContainText(" hidden]");
  await expect(projector.getByRole("main")).not.toContainText("Rude word");
  const report = await context.newPage();
  await report.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
  await expect(report.getByRole("main")).toContainText("Hidden until the teacher shows it");
  await expect(report.getByRole("main")).not.toContainText(/Rude word|rudeName/);

  await button(page, "Student text").click();
  const row = page.getByRole("dialog").getByRole("listitem").filter({ hasText: "Rude word" });
  await row.getByRole("button", { name: "Show" }).click();
  await expect(projector.getByRole("main")).toContainText("Rude word");
  await remove(page, "Rude word");
  await remove(page, "rudeName");
  await expect(projector.getByRole("main")).toContainText("[removed 1]");
  await expect(projector.getByRole("main")).not.toContainText("Rude word");
  await page.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
  await expect(page.getByRole("main")).toContainText("[removed 2]");
  await expect(page.getByRole("main")).not.toContainText(/Rude word|rudeName/);
});

test("without a lesson, keys and values can be removed and restored", async ({ page, context, server }) => {
  const lab = await createLab(server, { preset: "single", sites: 1 });
  const tab = await openSeat(context, lab.seatUrl);
  await putUntilOk(tab, "rude key", "rude value");
  await openDetails(tab);
  await page.goto(lab.consoleUrl);
  await button(page, "Student text").click();
  await expect(tab.page.locator("body")).toContainText("rude value");
  await remove(page, "rude key");
  await remove(page, "rude value");
  await expect(tab.page.locator("body")).not.toContainText(/rude (key|value)/);
  expect((await state(tab)).keys).toEqual({ "rude key": "rude value" });
  await button(page, "Restore").first().click();
  await expect(tab.page.locator("body")).toContainText("rude value");
});

test("a lesson's text at its limits fits the console", async ({ page, server }) => {
  const filled = (start: string, length: number) =>
    start.padEnd(length, " Datenbankreplikationsverzögerungsmessung und so weiter");
  const long = {
    ...act,
    title: filled("Title", 100),
    say: { ...act.say, predict: filled("Say", 300) },
    predict: {
      ask: filled("Ask", 300),
      answers: ["A", "B", "C", "D"].map((letter) => filled(letter, 100)),
      truth: { metric: "lostShare", upTo: [0, 0.3, 0.6, 1] },
    },
  };
  const acts = Array.from({ length: 30 }, (_, index) => ({ ...long, id: `act-${index}` }));
  const lab = await openWithBots(page, server, { ...lesson, name: "W".repeat(100), acts });
  const now = page.getByRole("region", { name: "Now" });
  async function expectFit(): Promise<void> {
    for (const size of [
      { width: 360, height: 640 },
      { width: 1366, height: 768 },
    ]) {
      await page.setViewportSize(size);
      await expect(nextButton(page)).toBeInViewport({ ratio: 1 });
      expect((await nextButton(page).boundingBox())?.height).toBeLessThan(100);
      for (const box of [now, nextButton(page), page.locator("html")])
        await expect.poll(() => box.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    }
  }
  await expectFit();
  await command(server, lab, { do: "act", id: "act-28" });
  await expect(step(page)).toHaveText("Predict");
  await expect(now.getByRole("heading")).toBeInViewport();
  await expectFit();
});

test("a double click on Teach it again opens one new lab, which links to the first report", async ({
  page,
  server,
}) => {
  const lab = await openWithBots(page, server);
  await command(server, lab, { do: "act", id: "second", step: "break" });
  await expect(step(page)).toHaveText("See");
  await pressNext(page);
  await expect(step(page)).toHaveText("Explain");
  await expect(page.getByRole("link", { name: "Open the class report" })).toBeVisible();
  await command(server, lab, { do: "next" });
  const heading = page.getByRole("region", { name: "Now" }).getByRole("heading");
  await expect(heading).toContainText("is over");
  await expect(button(page, "Teach it again")).toBeVisible();
  await button(page, lab.code).click();
  await expect(button(page, "Delete the lab")).toBeVisible();
  await expect(button(page, "Reset the lab")).toHaveCount(0);

  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await button(page, "Teach it again").dblclick();
  await expect(heading).toHaveText(lesson.name);
  expect(page.url()).not.toContain(lab.code);
  expect(requests.filter((url) => url.endsWith("/again"))).toHaveLength(1);
  await expect(page.getByText("Open the projector again")).toBeVisible();
  await expect(page.getByRole("link", { name: "Open the previous class’s report" })).toHaveAttribute(
    "href",
    `/report/${lab.code}#${reportToken(lab)}`,
  );
});

test("closing Details does not bring back an earlier action's headline", async ({ page, server }) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  await page.goto(lab.consoleUrl);
  await page.getByRole("button", { name: "Add 10 bots" }).click();
  await expect(page.getByText("and 10 bots")).toBeVisible();
  await command(server, lab, { do: "act", id: "close-the-tab" });
  const headline = page.getByRole("status").filter({ hasText: "The class is predicting the outcome." });
  await expect(headline).toBeVisible();
  await page.getByRole("button", { name: "Details", exact: true }).click();
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await expect(headline).toBeVisible();
});

test("a report's full link opens in the tab that refused it without its token", async ({ page, server }) => {
  const lab = await createLab(server, { oneCluster: true });
  await page.goto(`${server.origin}/report/${lab.code}`);
  await expect(page.getByText("There is no report at this address")).toBeVisible();
  await page.goto(`${page.url()}#${reportToken(lab)}`);
  await expect(page.getByRole("link", { name: "Watch the replay" })).toBeVisible();
});
