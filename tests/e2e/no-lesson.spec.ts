import { expect } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { test } from "./fixtures";
import { command, createLab, readLab } from "./lab-server";
import { openClass, openDetails, openSeat, primaryOf, putUntilOk, run, siteOf, waitForMesh } from "./tabs";

test("without a lesson, the projector shows the join code until a fault, then the losses", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  const [projector, console] = [await context.newPage(), await context.newPage()];
  await projector.setViewportSize({ width: 1920, height: 1080 });
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await console.goto(lab.consoleUrl);
  const qrCode = projector.getByRole("img", { name: /^QR code/ });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  await expect(projector.getByRole("heading", { name: /^Mumbai .*primary/ })).toBeVisible();
  await expect(qrCode).toBeVisible();
  const lines = await projector
    .getByText(lab.code, { exact: true })
    .evaluate((code) => code.clientHeight / Number.parseFloat(getComputedStyle(code).lineHeight));
  expect(Math.round(lines)).toBe(1);
  // In portrait there is no room beside the map.
  await projector.setViewportSize({ width: 390, height: 844 });
  await expect(projector.locator("footer")).toContainText(lab.code);
  await projector.setViewportSize({ width: 1920, height: 1080 });
  const primary = await primaryOf(tabs);
  await expect(primary.page.getByText("Group 1")).toHaveCount(0);

  // With a second pod, city names are ambiguous, so pods are labelled.
  const fourth = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await expect(projector.getByRole("region", { name: "Group 2" })).toBeVisible();
  await expect(qrCode).toBeVisible();
  await expect(primary.page.getByText("Group 1")).toBeVisible();
  await expect(fourth.page.getByText("Group 2")).toBeVisible();

  const others = tabs.filter((tab) => tab !== primary).map(({ site }) => site);
  await command(server, lab, { do: "partition", pod: "pod-1", groups: [[primary.site], others] });
  await expect(qrCode).toHaveCount(0);
  await expect(projector.locator("footer")).toContainText(new RegExp(`Join \\S+:\\d+ with ${lab.code}`));
  await putUntilOk(primary, "x", 1);
  // The server can count the write as lost only if the tab reports it before closing.
  await expect
    .poll(() => readLab(server, lab, "/report?pod=pod-1"))
    .toMatchObject({ ledger: { ackedWrites: 1 } });
  await primary.page.close({ runBeforeUnload: false });
  await expect(projector.getByRole("region", { name: "Group 1" })).toContainText(
    /1 saved write.*provisional/,
  );

  await expect(console.getByRole("button", { name: /, primary, epoch 2/ })).toBeVisible();
  await expect(console.locator("[data-result=failover]")).toContainText(/took over in [\d.]+ m?s/);
  await console.getByRole("button", { name: "Back to live" }).click();
  const status = console.getByRole("status");
  await console.getByRole("button", { name: "Heal everything" }).click();
  await expect(status).toContainText(/Mumbai \w+ unreachable/);
  await tabs.at(-1)?.page.close({ runBeforeUnload: false });
  await expect(status).toContainText(/Virginia \w+ unreachable/);
});

test("each student tab opened from the console is a new student, even after one has closed", async ({
  context,
  page,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  await page.goto(lab.consoleUrl);
  for (const [i, site] of ["mumbai", "frankfurt", "virginia"].entries()) {
    const [tab] = await Promise.all([
      context.waitForEvent("page"),
      page.getByRole("link", { name: "Open a student tab" }).first().click(),
    ]);
    expect(await siteOf(tab)).toBe(site);
    await tab.reload();
    expect(await siteOf(tab)).toBe(site);
    if (i === 1) await tab.close();
  }
});

test("a partition drawn on the enlarged map keeps its colours, and its merge is compared", async ({
  context,
  page,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  // The console describes a side from its sites' reports, and a busy tab delays its first.
  await expect(async () => {
    const { pods } = await readLab<{ pods: { sites: { via: string | null }[] }[] }>(server, lab);
    expect(pods[0]?.sites.filter(({ via }) => via !== null)).toHaveLength(3);
  }).toPass();
  await page.goto(lab.consoleUrl);
  await page.getByRole("button", { name: "Enlarge" }).click();
  const city = (name: string) => page.getByRole("button", { name: new RegExp(`^${name}, `) });
  await city("Frankfurt").hover();
  const { x } = must(await city("Frankfurt").boundingBox(), "Frankfurt's marker");
  const { y } = must(await page.getByRole("button", { name: "Shrink" }).boundingBox(), "the top of the map");
  await page.mouse.move(x - 100, y + 10);
  await page.mouse.down();
  await page.mouse.move(x - 110, 550, { steps: 8 });
  await page.mouse.up();
  // The first half is the western one, where Virginia is alone.
  await expect(page.locator("[clip-path*=half0] use")).toHaveClass("fill-sand-land");
  await page.getByRole("button", { name: "Partition", exact: true }).click();
  await expect(page.getByRole("status")).toContainText("partitioned");
  await expect(page.locator(".rift-part", { has: city("Virginia") }).locator(".rift-land")).toHaveClass(
    /fill-sand-land/,
  );
  for (const tab of tabs.slice(1)) await run(tab, "increment", "votes", 1);
  await expect(page.getByRole("status")).toContainText("Both accept");
  await page.getByRole("button", { name: "Heal everything" }).click();
  await expect(page.getByRole("status")).toHaveText(/CRDT kept both\D+Last-write-wins\D+1\b/);
  await page.getByRole("button", { name: "Why?" }).click();
  const parts = (rule: string, fate: string) => page.locator(`[data-mechanism=${rule}] [data-part=${fate}]`);
  await expect(parts("lww", "kept")).toHaveText("+1");
  await expect(parts("lww", "lost")).toHaveText("1 lost");
  // Each side's vote, and both in the merged row.
  await expect(parts("crdt", "kept")).toHaveText(["+1", "+1", "+1", "+1"]);
});

test("the projector shows the timeout running out and then its diagram, and Details shows the log", async ({
  context,
  page,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 2 });
  await page.goto(`${server.origin}/screen/${lab.code}`);
  const tabs = await openClass(context, server, lab, 2);
  await waitForMesh(tabs);
  const primary = await primaryOf(tabs);
  await putUntilOk(primary, "seat", "A1");
  await openDetails(primary);
  await expect(primary.page.getByRole("row", { name: /^1 1, Mumbai .*seat.*A1/ })).toBeVisible();

  await command(server, lab, { do: "configure", cluster: { detector: { timeoutMs: 8_000 } } });
  await putUntilOk(primary, "seat", "B2");
  await command(server, lab, { do: "crash", site: primary.site });
  await expect(page.getByText(/^No heartbeat from Mumbai$/)).toBeVisible();
  await expect(page.locator("[data-mechanism=heartbeats]")).toContainText(
    /Mumbai went silent.*Frankfurt.*promoted.*timeout/,
  );
});

test("the shared page is one tap away, and Details shows the CRDT's counts", async ({ context, server }) => {
  const lab = await createLab(server, { preset: "yjs", sites: 2 });
  const tabs = await openClass(context, server, lab, 2);
  await waitForMesh(tabs);
  for (const [i, tab] of tabs.entries()) await run(tab, "increment", "votes", i + 2);
  const tab = must(tabs[0], "the first tab");
  await tab.page.getByRole("button", { name: "Shared page" }).click();
  await expect(tab.page.getByRole("textbox", { name: /^Merged(?!.*read-only)/ })).toBeEditable();
  await tab.page.getByRole("button", { name: "Close" }).click();
  await openDetails(tab);
  const contents = tab.page.getByRole("region", { name: "Inside the CRDT" });
  await expect(contents).toContainText(/up to 5\b/);
  await expect(contents).toContainText("Frankfurt 3");
});
