import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test as base, expect } from "@playwright/test";
import { shortLesson } from "../support/lessons";
import { command, createLab, type LabServer, startLabServer } from "./lab-server";
import {
  advanceTo,
  openSeat,
  openSeparateClass,
  primaryOf,
  putUntilOk,
  siteOf,
  type Tab,
  until,
} from "./tabs";

type Operator = {
  readonly server: LabServer;
  readonly backUp: () => void;
  readonly restore: () => Promise<void>;
};

const test = base.extend<{ operator: Operator }>({
  async operator({ browser }, use) {
    const folder = mkdtempSync(join(tmpdir(), "faultline-restore-"));
    const data = join(folder, "data");
    const server = await startLabServer({ DATA_DIR: data });
    const run = (verb: string) =>
      void execFileSync(process.execPath, [
        "dist/main.js",
        verb,
        join(folder, "backup.db"),
        "--data-dir",
        data,
      ]);
    async function restore(): Promise<void> {
      await server.kill("SIGTERM");
      run("restore");
      await server.start();
    }
    await use({ server, backUp: () => run("backup"), restore });
    for (const context of browser.contexts()) await context.close();
    await server.close();
    rmSync(folder, { recursive: true });
  },
});

async function expectOwnSite({ page, site }: Tab): Promise<void> {
  await expect(page.getByRole("button", { name: "Details" })).toBeVisible();
  expect(await siteOf(page)).toBe(site);
}

for (const preset of ["postgres-async", "yjs"])
  test(`a phone that was reloaded after the backup rejoins its site with its data, after each restore: ${preset}`, async ({
    context,
    operator: { server, backUp, restore },
  }) => {
    const lab = await createLab(server, { preset, oneCluster: true });
    const phone = await openSeat(context, lab.seatUrl);
    const url = phone.page.url();
    await putUntilOk(phone, "x", "before");
    backUp();
    await phone.page.reload();
    await expectOwnSite(phone);
    await putUntilOk(phone, "y", "after");
    for (const key of ["first", "second"]) {
      await phone.page.goto("about:blank");
      await restore();
      await phone.page.goto(url);
      await expectOwnSite(phone);
      await putUntilOk(phone, key, "restored");
      await until(phone, "keeps its writes", ({ keys }) => keys.x === "before" && keys.y === "after");
    }
  });

for (const preset of ["postgres-async", "etcd-raft"])
  test(`open tabs that have seen a failover since the backup go on replicating: ${preset}`, async ({
    browser,
    operator: { server, backUp, restore },
  }) => {
    const lab = await createLab(server, { preset, sites: 3 });
    const tabs = await openSeparateClass(browser, server, lab, 3);
    const first = await primaryOf(tabs);
    await putUntilOk(first, "x", "before");
    backUp();
    await command(server, lab, { do: "crash", site: first.site, graceful: true });
    await putUntilOk(await primaryOf(tabs.filter((tab) => tab !== first)), "y", "after");
    await first.page.reload();
    for (const tab of tabs) await expectOwnSite(tab);
    await until(first, "has caught up", ({ keys }) => keys.y === "after");
    await restore();
    await expect(async () => {
      const op = { f: "put", key: "z", value: "restored" };
      expect(await command(server, lab, { do: "op", session: "c", site: "route", op })).toMatchObject({
        status: "ok",
      });
    }).toPass({ timeout: 40_000 });
    for (const tab of tabs) {
      await expectOwnSite(tab);
      await until(
        tab,
        "has every write",
        ({ keys }) => keys.x === "before" && keys.y === "after" && keys.z === "restored",
      );
    }
  });

test("an act that was played after the backup starts with empty disks when it is played again", async ({
  context,
  operator: { server, backUp, restore },
}) => {
  const lab = await createLab(server, { lesson: shortLesson });
  const phone = await openSeat(context, lab.seatUrl);
  backUp();
  async function play(key: string) {
    await command(server, lab, { do: "addBots", count: 2 });
    await advanceTo(server, lab, "break");
    await putUntilOk(phone, key, 1);
    return until(phone, "has its write", ({ keys }) => key in keys);
  }
  await play("old");
  await restore();
  await until(phone, "is back in the lobby", ({ act }) => act === null);
  expect((await play("new")).keys).not.toHaveProperty("old");
});

test("a student who joined after the backup joins again, and their old and new writes reach every site", async ({
  browser,
  operator: { server, backUp, restore },
}) => {
  const lab = await createLab(server, { preset: "yjs", oneCluster: true });
  const early = await openSeat(await browser.newContext(), lab.seatUrl);
  backUp();
  const late = await openSeat(await browser.newContext(), lab.seatUrl);
  await putUntilOk(late, "old", 1);
  await until(early, "has the write", ({ keys }) => keys.old === 1);
  await restore();
  await expect(late.page.getByRole("heading", { name: "Your place in this lab has expired" })).toBeVisible();
  await late.page.reload();
  await expectOwnSite(late);
  await putUntilOk(late, "new", 2);
  for (const tab of [early, late])
    await until(tab, "has both writes", ({ keys }) => keys.old === 1 && keys.new === 2);
});
