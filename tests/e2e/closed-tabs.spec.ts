import { expect, type Page } from "@playwright/test";
import { ownLesson, shortLesson } from "../support/lessons";
import { test } from "./fixtures";
import { command, createLab, lessonReport, reportToken } from "./lab-server";
import { openClass, openSeat, primaryOf, putUntilOk, run, state, until } from "./tabs";

const headline = (page: Page) => page.getByRole("heading", { level: 1 });

test("the join link leads back to the same city and disk after every tab was closed", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  const tabs = await openClass(context, server, lab, 3);
  await command(server, lab, { do: "act", id: "offline-crdt" });
  await command(server, lab, { do: "lock" });
  for (const tab of tabs) await putUntilOk(tab, tab.site, "was here");
  for (const { page } of tabs) await page.close();

  const back = await Promise.all(tabs.map(() => openSeat(context, lab.seatUrl)));
  expect(back.map(({ site }) => site).sort()).toEqual(["frankfurt", "mumbai", "virginia"]);
  for (const tab of back)
    await until(tab, "has every write", ({ keys }) => tabs.every(({ site }) => site in keys));
});

test("a new tab does not take the seat of a live tab that has lost its connection", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  const first = await openSeat(context, lab.seatUrl);
  const cdp = await context.newCDPSession(first.page);
  await cdp.send("Network.enable");
  await server.kill();
  await cdp.send("Network.emulateNetworkConditions", {
    offline: true,
    latency: 0,
    downloadThroughput: -1,
    uploadThroughput: -1,
  });
  await server.start();
  expect((await openSeat(context, lab.seatUrl)).site).not.toBe(first.site);
});

test("a single server is reported as still down, and the result says when its tab is reopened", async ({
  context,
  page: projector,
  server,
}) => {
  const lab = await createLab(server, { lesson: ownLesson });
  const [only, client] = [await openSeat(context, lab.seatUrl), await openSeat(context, lab.seatUrl)];
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "one-server", step: "break" });
  await putUntilOk(client, "x", 1);
  await command(server, lab, { do: "next" });
  await until(only, "is asked to close", ({ act }) => act?.prompt === "close-tab");
  await only.page.close();
  await expect(headline(projector)).toContainText("in Mumbai");
  await expect(projector.getByText("nobody can write", { exact: true })).toBeVisible();
  await command(server, lab, { do: "next" });
  await expect(headline(projector)).toContainText("Still down after");
  await expect(projector.getByRole("heading", { name: "Provisional" })).toBeVisible();
  await expect(projector.getByText(/writes resumed|is (now|still) the primary/)).toBeHidden();

  await openSeat(context, lab.seatUrl);
  await expect(projector.getByText(/Updated.*Mumbai/)).toBeVisible();
  await expect(headline(projector)).toContainText("Still down after");
  await expect(projector.getByRole("heading", { name: "Provisional" })).toBeHidden();
});

test("a primary that closes early is the only one to fail, and projector, phone and report agree on its lost votes", {
  tag: "@gate",
}, async ({ context, page: projector, server }) => {
  const lab = await createLab(server, { lesson: shortLesson });
  const tabs = await openClass(context, server, lab, 3);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "leader-dies" });
  const primary = await primaryOf(tabs);
  await putUntilOk(primary, "x", 1);
  for (const tab of tabs) await until(tab, "has the first write", ({ keys }) => keys.x === 1);
  await command(server, lab, { do: "next" });
  await command(server, lab, { do: "traffic", ratePerSec: 9 });
  await command(server, lab, { do: "next" });
  await until(primary, "is cut off", ({ links }) => links.every(({ status }) => status === "cut"));
  for (let n = 0; n < 3; n += 1) expect((await run(primary, "increment", "votes", 1)).status).toBe("ok");
  const { lsn } = (await state(primary)).position;
  await until(primary, "has saved background traffic too", ({ position }) => position.lsn > lsn + 1);
  await primary.page.close();

  await primaryOf(tabs.filter((tab) => tab !== primary));
  const back = await openSeat(context, lab.seatUrl);
  await expect(headline(projector)).toContainText(/^3 .*gone/);
  await expect(projector.getByText("Mumbai had not replicated them yet.")).toBeVisible();
  await expect(projector.getByText(/background traffic/i)).toHaveCount(0);
  await expect(headline(back.page)).toHaveText(/^3 votes.*lost/s);
  expect((await lessonReport(server, lab)).acts[0]?.result).toMatchObject({
    primaryChanges: { count: 1 },
    crash: { sites: ["mumbai"] },
  });
  await projector.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
  await expect(headline(projector)).toContainText("lost 3 votes");
});

test("the lesson editor hands a step to the students", async ({ page, server }) => {
  await page.goto(`${server.origin}/lessons`);
  await page.getByRole("link", { name: "Edit", exact: true }).click();
  await page.getByRole("button", { name: "crashes by hand" }).click();
  await page.getByRole("radio", { name: "The lab", exact: true }).press("Space");
  await expect(page.getByRole("button", { name: "crashes", exact: true })).toBeVisible();
  await page.getByRole("radio", { name: "The students, by hand" }).press("Space");
  await expect(page.getByLabel("The lab does it for them after")).toHaveValue("20");
});
