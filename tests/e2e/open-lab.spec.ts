import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { type Phone, test } from "./classroom";
import { command, createLab } from "./lab-server";
import { gotoHydrated, waitForMesh } from "./tabs";

const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const totalsOn = (phone: Phone) => phone.page().locator("[data-site-state] dd");
const row = (page: Page, site: string) => page.locator(`[data-board] [data-site=${site}]`);

/** Votes until the phone's first total has gone from `from` to `to`. */
async function vote(phone: Phone, from: number, to: number): Promise<void> {
  for (let total = from; total <= to; total += 1) {
    await expect(totalsOn(phone).first()).toHaveText(String(total));
    if (total < to) await phone.page().getByRole("button", { name: "Vote", exact: true }).click();
  }
}

test("in six actions, a class sees a failover and a merge, and the totals also hold after a real outage", {
  tag: ["@gate", "@long"],
}, async ({ page, context, classroom }) => {
  const press = (name: string) => page.getByRole("button", { name }).click();
  await page.setViewportSize({ width: 1366, height: 768 });
  await gotoHydrated(page, classroom.server.origin);
  await press("Lab without a lesson");
  const [projector] = await Promise.all([
    context.waitForEvent("page"),
    page.getByRole("link", { name: "Open the projector" }).click(),
  ]);
  const code = new URL(page.url()).pathname.slice(-6);
  async function join(site: string): Promise<Phone> {
    const phone = await classroom.newPhone();
    expect(await phone.scan(code)).toBe(site);
    return phone;
  }
  const firstTwo = [await join("mumbai"), await join("frankfurt")] as const;
  const offerOfBots = page.getByRole("button", { name: "bots that vote" });
  await expect(row(page, "frankfurt")).toBeVisible();
  await expect(offerOfBots).toBeVisible();
  const phones = [...firstTwo, await join("virginia"), await join("tokyo")] as const;
  await expect(offerOfBots).toBeHidden();
  const [mumbai, frankfurt, , tokyo] = phones;

  async function expectMerge(cast: number, kept: number, totals: readonly number[]): Promise<void> {
    const result = new RegExp(`CRDT\\D+${cast}\\D+Last-write-wins\\D+${kept}\\b`);
    for (const screen of [page, projector, ...phones.map((phone) => phone.page())])
      await expect(screen.locator("[data-result=merge]")).toContainText(result);
    for (const phone of phones) await expect(totalsOn(phone)).toHaveText(totals.map(String));
    await expect(projector.locator("[data-rule] > b")).toHaveText([cast, kept].map(String));
  }

  await vote(mumbai, 0, 2);
  await expect(page.locator("[data-site]")).toContainText(Array(4).fill("Votes: 2"));
  await press("Crash the primary");
  await expect(row(page, "frankfurt")).toContainText("primary, epoch 2");
  await expect(row(page, "mumbai")).toContainText(/down, \d+ s.*Votes: 2/);
  await expect(projector.locator("[data-result=failover]")).toContainText(/Frankfurt took over in \d/);
  await expect(page.locator("[data-result=failover]")).toContainText(/Now: Mumbai/);
  await expect(frankfurt.page().getByText(/^Experiment 1: Frankfurt took over/)).toBeVisible();

  await page.getByRole("radio", { name: "Active-active" }).check();
  for (const phone of phones) await expect(totalsOn(phone)).toHaveText(["0", "0"]);
  await expect(projector.getByText("empty data")).toBeVisible();
  await waitForMesh(
    phones.map((phone) => ({ page: phone.page(), site: "a phone" })),
    "direct",
  );
  await press("Split the class in two");
  for (const phone of [tokyo, frankfurt]) await expect(headline(phone.page())).toContainText("cannot reach");
  await vote(tokyo, 0, 3);
  await vote(frankfurt, 0, 2);
  await press("Heal everything");
  await expectMerge(3 + 2, 2, [5, 2]);
  await expect(tokyo.page().getByText("dropped 3 of your votes")).toBeVisible();

  tokyo.goOffline();
  await expect(projector.getByRole("complementary")).toBeVisible();
  await expect(headline(projector)).toContainText("all 5 votes");
  await press("Back to live");
  await expect(row(projector, "tokyo").locator("[data-part=pending]")).toHaveText("?");
  await expect(headline(projector)).toHaveText(/^Tokyo \w+ unreachable/);
  await vote(mumbai, 5, 6);
  await vote(tokyo, 5, 9);
  tokyo.goOnline();
  await expectMerge(1 + 4, 4, [5 + 5, 2 + 4]);
  await expect(mumbai.page().getByText("dropped 1 of your votes")).toBeVisible();
  await expect(tokyo.page().getByText("of your votes")).toBeHidden();
  await page.setViewportSize({ width: 1366, height: 500 });
  await press("1. Frankfurt took over");
  await expect(page.getByRole("button", { name: "Back to live" })).toBeInViewport();
  const [report] = await Promise.all([
    context.waitForEvent("page"),
    page.getByRole("link", { name: "Class report" }).click(),
  ]);
  await expect(report.getByText(/^Experiment \d/)).toHaveCount(3);
  for (const screen of [page, projector, report, tokyo.page()])
    expect(await axeViolations(screen)).toEqual([]);
});

test("a result names the votes that left with a phone, and the server's sleep adds no fault", async ({
  page,
  classroom: { server, newPhone },
}) => {
  const lab = await createLab(server, { preset: "yjs" });
  const phones = [await newPhone(), await newPhone(), await newPhone()] as const;
  const tabs = [];
  for (const phone of phones) tabs.push({ site: await phone.scan(lab.code), page: phone.page() });
  await waitForMesh(tabs, "direct");
  await gotoHydrated(page, `${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "partition", groups: tabs.map(({ site }) => [site]) });
  for (const [i, phone] of phones.entries()) {
    await expect(headline(phone.page())).toContainText("cannot reach");
    await vote(phone, 0, 3 - i);
  }
  await expect(row(page, "mumbai").locator("[data-part=kept]")).toHaveAttribute("data-count", "3");
  await phones[0].page().close();
  await command(server, lab, { do: "heal" });
  const result = page.locator("[data-result=merge]");
  await expect(result).toContainText("3 more votes are still on Mumbai");

  for (const isAsleep of [true, false]) {
    server.setAsleep(isAsleep);
    for (const tab of tabs.slice(1))
      await expect(tab.page.getByText(/offline|lab server/i).first()).toBeVisible({ visible: isAsleep });
  }
  await expect(result).toContainText("3 more votes are still on Mumbai");
  await page.goto(`${server.origin}/replay/${lab.code}#${lab.replayToken}`);
  await page.getByRole("slider", { name: "Playback position" }).press("End");
  await expect(row(page, "mumbai")).toContainText("down");
  const marks = page.getByRole("region", { name: "Time" });
  await expect(marks).toContainText("Mumbai");
  await expect(marks).not.toContainText("coordinator");
});
