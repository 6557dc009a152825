/** Twelve real tabs take sides and fail together. The ledger is what each tab was told, and what it then holds. */

import { type Browser, expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import type { Experiment } from "../../lib/protocol/lab/experiment";
import { test } from "./fixtures";
import { type CreatedLab, command, createLab, lessonReport, readLab } from "./lab-server";
import { gotoHydrated, openSeat, run, state, type Tab, until } from "./tabs";

type Pod = { readonly primary: string | null; readonly sites: readonly { readonly id: string }[] };

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const headline = (page: Page) => page.getByRole("heading", { level: 1 });

test.describe.configure({ timeout: 900_000 });

/** They sit in no relation to their cities. */
async function takeSeats(browser: Browser, lab: CreatedLab) {
  const sides: Record<"Left" | "Right", Tab[]> = { Left: [], Right: [] };
  for (let n = 0; n < 12; n += 1) {
    const context = await browser.newContext({
      viewport: { width: 390, height: 740 },
      reducedMotion: "reduce",
    });
    const tab = await openSeat(context, lab.seatUrl);
    const side = n % 4 < 2 ? "Left" : "Right";
    await button(tab.page, side).click();
    sides[side].push(tab);
  }
  return sides;
}

/** Each tab votes once. Returns how many were told that their vote was saved. */
async function vote(tabs: readonly Tab[]): Promise<number> {
  const results = await Promise.all(tabs.map((tab) => run(tab, "increment", "votes", 1)));
  return results.filter(({ status }) => status === "ok").length;
}

/** A killed renderer fires no event. */
const kill = ({ page }: Tab) => page.goto("chrome://crash").catch(() => page.close());
const close = ({ page }: Tab) => page.close();
const reopen = (tabs: readonly Tab[], lab: CreatedLab) =>
  Promise.all(tabs.map(({ page }) => openSeat(page.context(), lab.seatUrl)));

async function prompted(tabs: readonly Tab[], text: string): Promise<Tab[]> {
  const headlines = await Promise.all(tabs.map(({ page }) => headline(page).first().textContent()));
  return tabs.filter((_, i) => headlines[i]?.includes(text));
}

test("a split follows the aisle, and each phone shows its side's total", { tag: "@long" }, async ({
  browser,
  context,
  page: teacher,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs", oneCluster: true });
  const { Left: left, Right: right } = await takeSeats(browser, lab);
  await gotoHydrated(teacher, lab.consoleUrl);
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await button(teacher, "Split the class in two").click();
  for (const { page } of left) await expect(headline(page)).toContainText("the right side");
  for (const { page } of right) await expect(headline(page)).toContainText("the left side");
  const saved = [(await vote(left)) + (await vote(left)), await vote(right)];
  for (const [i, side] of [left, right].entries())
    for (const { page } of side)
      await expect(page.getByRole("main")).toContainText(new RegExp(`\\b${saved[i]} ?votes on your side`));
  await button(teacher, "Heal everything").click();
  await expect(headline(projector)).toContainText("The CRDT kept all 18 votes");
});

for (const preset of ["postgres-async", "yjs", "etcd-raft"])
  test(`under ${preset}, half a class closing has one true result, with and without a goodbye`, {
    tag: "@long",
  }, async ({ browser, context, page: teacher, server }) => {
    const lab = await createLab(server, { preset: "yjs", oneCluster: true });
    const sides = await takeSeats(browser, lab);
    await command(server, lab, { do: "reset", cluster: { preset } });
    await gotoHydrated(teacher, lab.consoleUrl);
    const projector = await context.newPage();
    await projector.goto(`${server.origin}/screen/${lab.code}`);
    const pod = async () => must((await readLab<{ pods: Pod[] }>(server, lab)).pods[0], "a pod");
    const experiments = async () =>
      (await readLab<{ experiments: Experiment[] }>(server, lab, "/experiments")).experiments;

    for (const leave of [close, kill]) {
      // One at a time, because a primary that is short of processor time refuses part of a burst.
      for (const tab of [...sides.Left, ...sides.Right])
        await expect.poll(() => vote([tab]), { timeout: 60_000 }).toBe(1);
      const [{ sites, primary }, earlier] = await Promise.all([pod(), experiments()]);
      const name = sides.Right.some(({ site }) => site === primary) ? "Right" : "Left";
      const others = sides[name === "Left" ? "Right" : "Left"];
      const asked = sides[name].filter(({ site }) => sites.some(({ id }) => id === site));
      const witness = must(
        others.find(({ site }) => sites.some(({ id }) => id === site)),
        "a site",
      );
      const total = async () => Number((await state(witness)).keys.votes ?? 0);
      const totals = () => Promise.all([witness, ...asked].map(async (tab) => (await state(tab)).keys.votes));
      await expect.poll(async () => new Set(await totals()).size).toBe(1);
      const expected = await total();

      await teacher.getByRole("radio", { name }).check();
      await button(teacher, "Ask to close tabs").click();
      await expect(headline(projector)).toHaveText(`${name} side: close your tabs.`);
      await expect.poll(() => prompted([...sides.Left, ...sides.Right], "Close this tab")).toEqual(asked);
      let saved = 0;
      for (const tab of asked) saved += (await Promise.all([vote([witness]), leave(tab)]))[0];
      await expect(projector.getByRole("main")).toContainText(`${asked.length} of ${asked.length} are down`);
      saved += await vote(others);

      await button(teacher, "Bring everybody back").click();
      await expect(projector.getByRole("region", { name: "How to rejoin" })).toContainText(lab.code);
      const back = await reopen(asked, lab);
      expect(back.map(({ site }) => site)).toEqual(asked.map(({ site }) => site));
      sides[name] = sides[name].map((tab) => back.find(({ site }) => site === tab.site) ?? tab);
      await expect(projector.locator("[data-result]")).toContainText(
        `${asked.length} sites on the ${name.toLowerCase()} stopped`,
      );
      await expect
        .poll(async () => (await experiments()).slice(earlier.length))
        .toMatchObject([
          {
            result: {
              writes: { saved },
              joint: { failed: expect.arrayContaining(asked.map(({ site }) => site)) },
            },
          },
        ]);
      const { lost, failed } = must((await experiments()).at(-1), "a result").result.writes;
      // A vote that timed out may have been stored.
      const unconfirmed = (await total()) - (expected + saved - lost);
      expect(unconfirmed).toBeGreaterThanOrEqual(0);
      expect(unconfirmed).toBeLessThanOrEqual(Number(failed));
    }
  });

test("in the hands-on lesson, one side closes its tabs and the other goes offline", { tag: "@long" }, async ({
  browser,
  page: projector,
  server,
}) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  const sides = await takeSeats(browser, lab);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "half-the-room", step: "break" });
  await expect(headline(projector)).toHaveText(/side: close your tabs\.$/);
  const isLeft = (await headline(projector).textContent())?.startsWith("Left");
  const [closing, others] = isLeft ? [sides.Left, sides.Right] : [sides.Right, sides.Left];
  await expect.poll(() => prompted([...closing, ...others], "Close this tab")).toEqual(closing);
  await Promise.all(closing.map(close));
  await expect(headline(projector)).toHaveText(/side: come back now\.$/);
  const back = await reopen(closing, lab);
  await expect(projector.getByText("Failover took")).toBeVisible();
  await expect(projector.getByText("A few seconds at most").first()).toBeVisible();
  expect((await lessonReport(server, lab)).acts[0]?.result?.verdict.truth).toBe(0);

  await command(server, lab, { do: "act", id: "offline-crdt", step: "break" });
  await expect(headline(projector)).toHaveText(`${isLeft ? "Right" : "Left"} side: go offline.`);
  await expect.poll(() => prompted([...back, ...others], "Go offline")).toEqual(others);
  await Promise.all(others.map(({ page }) => button(page, "Disconnect me").click()));
  const everybody = [...back, ...others];
  await Promise.all(everybody.map(({ page }) => page.getByRole("button", { name: /^Vote/ }).click()));
  await Promise.all(
    others.map(({ page }) => page.getByRole("button", { name: /^Reconnect/ }).click({ timeout: 90_000 })),
  );
  await expect(headline(projector)).toContainText("The CRDT kept 12");
  // The act's script adds five votes before the partition.
  for (const tab of everybody) await until(tab, "has every vote", ({ keys }) => keys.votes === 17);
});
