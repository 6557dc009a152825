import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { type Phone, test } from "./classroom";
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
  const phones = [
    await join("mumbai"),
    await join("frankfurt"),
    await join("virginia"),
    await join("tokyo"),
  ] as const;
  const [mumbai, frankfurt, , tokyo] = phones;

  async function expectMerge(crdt: number, lww: number, cause: string): Promise<void> {
    const totals = new RegExp(`CRDT\\D+${crdt}\\D+Last-write-wins\\D+${lww}\\b`);
    await expect(page.getByRole("status")).toHaveText(totals);
    for (const screen of [projector, ...phones.map((phone) => phone.page())]) {
      await expect(headline(screen)).toHaveText(totals);
      await expect(screen.getByText(cause)).toBeVisible();
    }
    for (const phone of phones) await expect(totalsOn(phone)).toHaveText([`${crdt}`, `${lww}`]);
    await expect(row(projector, "tokyo")).toContainText(`CRDT: ${crdt} Last-write-wins: ${lww}`);
  }

  await vote(mumbai, 0, 2);
  await expect(page.locator("[data-site]")).toContainText(Array(4).fill("Votes: 2"));
  await press("Crash the primary");
  await expect(row(page, "frankfurt")).toContainText("primary, epoch 2");
  await expect(row(page, "mumbai")).toContainText(/last seen \d+ s ago.*Votes: 2/);

  await page.getByRole("radio", { name: "Active-active" }).check();
  for (const phone of phones) await expect(totalsOn(phone)).toHaveText(["0", "0"]);
  await expect(projector.getByText("empty data")).toBeVisible();
  await waitForMesh(
    phones.map((phone) => ({ page: phone.page(), site: "a phone" })),
    "direct",
  );
  await press("Split the class in two");
  for (const phone of [tokyo, frankfurt]) await expect(headline(phone.page())).toContainText("cut off");
  await vote(tokyo, 0, 3);
  await vote(frankfurt, 0, 2);
  await press("Heal everything");
  await expectMerge(3 + 2, 2, "Frankfurt’s side wrote last");

  tokyo.goOffline();
  await expect(row(projector, "tokyo")).toContainText("last seen");
  await expect(headline(projector)).toHaveText(/^Tokyo \w+ unreachable/);
  await vote(mumbai, 5, 6);
  await vote(tokyo, 5, 9);
  tokyo.goOnline();
  await expectMerge(5 + 1 + 4, 2 + 4, "last one dropped 1 vote");
  await expect(tokyo.page().getByText("dropped 3 of your votes")).toBeVisible();
  await expect(mumbai.page().getByText("dropped 1 of your votes")).toBeVisible();
  for (const screen of [page, projector, tokyo.page()]) expect(await axeViolations(screen)).toEqual([]);
});
