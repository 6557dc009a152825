import { type Browser, expect, type Page } from "@playwright/test";
import { chooseSystem } from "./console-page";
import { test } from "./fixtures";
import { command, createLab, type LabServer, readLab } from "./lab-server";
import { openSeat, primaryOf, putUntilOk, run, siteOf, type Tab, until } from "./tabs";

const phone = { viewport: { width: 390, height: 844 } };

/** A lab without a lesson, with its console and projector. Each student has a browser of their own. */
async function openRoom(browser: Browser, server: LabServer, preset: string) {
  const lab = await createLab(server, { preset, oneCluster: true });
  const laptop = await browser.newContext({ viewport: { width: 1280, height: 720 } });
  const [teacher, projector] = [await laptop.newPage(), await laptop.newPage()];
  await teacher.goto(lab.consoleUrl);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  const send = (body: Record<string, unknown>) => command(server, lab, body);
  const join = async () => openSeat(await browser.newContext(phone), `${server.origin}/lab/${lab.code}`);
  return {
    teacher,
    projector,
    send,
    join,
    waiting: teacher.getByRole("region", { name: "Waiting for data" }),
    preset: async () => (await readLab<{ pods: { preset: string }[] }>(server, lab)).pods[0]?.preset,
    /** The student's private window closes, the teacher removes them, and a newcomer gets the site. */
    async replace({ page, site }: Tab): Promise<Tab> {
      await page.context().close();
      await send({ do: "kick", site });
      const newcomer = await join();
      expect(newcomer.site).toBe(site);
      return newcomer;
    },
  };
}

/** Closes the tab, and returns a function that reopens it on the same disk. */
async function close({ page }: Tab): Promise<() => Promise<Tab>> {
  const url = page.url();
  await page.close();
  return () => openSeat(page.context(), url);
}

async function expectEverywhere(tabs: readonly Tab[], value: string): Promise<void> {
  for (const tab of tabs)
    await until(tab, `holds ${value}`, ({ keys, role }) => keys.x === value && role !== "rebuilding");
}

async function expectOnEvery(pages: readonly Page[], text: string): Promise<void> {
  for (const page of pages) await expect(page.getByText(text).first()).toBeVisible();
}

test("a replaced student's empty disk elects nobody, and the committed write survives", async ({
  browser,
  server,
}) => {
  const room = await openRoom(browser, server, "etcd-raft");
  const [mumbai, frankfurt, virginia] = [await room.join(), await room.join(), await room.join()];
  await putUntilOk(mumbai, "x", "first");
  await expectEverywhere([mumbai, frankfurt, virginia], "first");
  const reopenVirginia = await close(virginia);
  await putUntilOk(mumbai, "x", "saved");
  const reopenMumbai = await close(mumbai);
  const newcomer = await room.replace(frankfurt);
  const stale = await reopenVirginia();

  await expect(room.waiting).toContainText("every write that Virginia lacks is lost");
  await expectOnEvery([room.teacher, room.projector, newcomer.page], "Waiting for Mumbai, which may have");
  expect((await run(stale, "put", "x", "too early")).status).not.toBe("ok");

  await expectEverywhere([await reopenMumbai(), newcomer, stale], "saved");
  await expect(room.waiting).toBeHidden();
});

test("students who return as clients get the sites that the teacher frees", async ({ browser, server }) => {
  const room = await openRoom(browser, server, "etcd-raft");
  const [kept, ...closed] = [await room.join(), await room.join(), await room.join()];
  await putUntilOk(kept, "x", "saved");
  await expectEverywhere([kept], "saved");
  for (const { page } of closed) await page.context().close();
  const url = kept.page.url().replace(/#.*/, "");
  const clients = [await browser.newPage(phone), await browser.newPage(phone)];
  for (const page of clients) {
    await page.goto(url);
    await expect(page).toHaveURL(/#./);
  }
  for (const { site } of closed) await room.send({ do: "kick", site });

  await putUntilOk(kept, "y", "after");
  // A tab has no site for a moment as it moves.
  await expect(async () => {
    const sites = await Promise.all(clients.map(siteOf));
    expect(sites.sort()).toEqual(closed.map(({ site }) => site).sort());
  }).toPass();
  await expectEverywhere([kept], "saved");
});

test("bots that lost their disks with the server wait for the student who has the data", async ({
  browser,
  server,
}) => {
  const room = await openRoom(browser, server, "etcd-raft");
  const student = await room.join();
  await room.send({ do: "addBots", count: 2 });
  await putUntilOk(student, "x", "saved");
  await expectEverywhere([student], "saved");
  const reopen = await close(student);
  await expect(room.teacher.getByRole("status").first()).toContainText("unreachable");
  await server.kill("SIGTERM");
  await server.start();

  await expect(room.waiting).toContainText("Mumbai may have saved writes", { timeout: 120_000 });
  const back = await reopen();
  await putUntilOk(back, "y", "after");
  await expectEverywhere([back], "saved");
  for (const site of ["frankfurt", "virginia"])
    await expect
      .poll(() => room.send({ do: "op", session: site, site, op: { f: "get", key: "x" } }))
      .toMatchObject({ status: "ok", value: "saved" });
});

test("a newcomer who reloads does not become the source of the data, unless the teacher says so", async ({
  browser,
  server,
}) => {
  const room = await openRoom(browser, server, "postgres-async");
  const tabs = [await room.join(), await room.join(), await room.join()];
  await putUntilOk(await primaryOf(tabs), "x", "saved");
  for (const preset of ["redis-sentinel", "postgres-async"]) {
    await room.send({ do: "configure", cluster: { preset } });
    await putUntilOk(await primaryOf(tabs), "system", preset);
    for (const tab of tabs) await until(tab, "has changed", ({ keys }) => keys.system === preset);
  }

  /** Leaves one site running, with an empty disk. */
  async function replacePrimary(present: readonly Tab[]) {
    const primary = await primaryOf(present);
    const reopeners = await Promise.all(present.filter((tab) => tab !== primary).map(close));
    const newcomer = await room.replace(primary);
    await newcomer.page.reload();
    await siteOf(newcomer.page);
    await expect(room.waiting).toContainText(/\w+ and \w+ may have saved writes/);
    return { newcomer, reopeners };
  }

  const { newcomer, reopeners } = await replacePrimary(tabs);
  await expectOnEvery([room.teacher, room.projector, newcomer.page], "which may have the latest data");
  expect((await run(newcomer, "get", "x")).status).not.toBe("ok");
  const present = [newcomer, ...(await Promise.all(reopeners.map((reopen) => reopen())))];
  await expectEverywhere(present, "saved");

  const { newcomer: survivor } = await replacePrimary(present);
  await room.waiting.getByRole("button", { name: /^Continue from / }).click();
  await putUntilOk(survivor, "y", "after");
  expect(await run(survivor, "get", "x")).toMatchObject({ status: "ok", value: null });
  await expect(room.waiting).toBeHidden();
});

test("Change names an isolated site, and drops its write only after Change anyway", async ({
  browser,
  server,
}) => {
  const room = await openRoom(browser, server, "yjs");
  const { teacher } = room;
  const tabs = [await room.join(), await room.join(), await room.join()] as const;
  const virginia = tabs[2];
  const blocked = teacher.getByRole("region", { name: "Change not made" });
  async function changeWhileIsolated(value: string): Promise<void> {
    await putUntilOk(tabs[0], "x", "common");
    await expectEverywhere(tabs, "common");
    await room.send({ do: "isolate", site: virginia.site });
    await putUntilOk(virginia, "x", value);
    await teacher.getByRole("button", { name: "Change", exact: true }).click();
    await chooseSystem(teacher, "Galera Cluster (MariaDB, Percona XtraDB)");
    await teacher.getByRole("button", { name: "Apply", exact: true }).click();
    await expect(blocked).toContainText("Virginia may have saved writes that the other sites lack");
    await teacher.getByRole("button", { name: "Close" }).click();
    expect(await room.preset()).toBe("yjs");
  }

  await changeWhileIsolated("saved");
  await room.send({ do: "heal" });
  await blocked.getByRole("button", { name: "Change now" }).click();
  await expect.poll(room.preset).toBe("galera");
  await putUntilOk(tabs[0], "y", "after");
  await expectEverywhere(tabs, "saved");

  await room.send({ do: "configure", cluster: { preset: "yjs" } });
  await changeWhileIsolated("given up");
  await blocked.getByRole("button", { name: "Change anyway" }).click();
  await expect.poll(room.preset).toBe("galera");
  await expect(blocked).toBeHidden();
  await room.send({ do: "heal" });
  await expectEverywhere(tabs, "common");
});

test("a lesson's console offers the same way out", async ({ page, server }) => {
  const lab = await createLab(server, { lesson: "hands-on" });
  const send = (body: Record<string, unknown>) => command(server, lab, body);
  const write = { do: "op", session: "alice", site: "route", op: { f: "put", key: "x", value: 1 } };
  const save = () => expect.poll(() => send(write)).toMatchObject({ status: "ok" });
  await page.goto(lab.consoleUrl);
  await send({ do: "addBots", count: 3 });
  await send({ do: "act", id: "close-the-tab", step: "predict" });
  await save();
  await send({ do: "crash", site: "frankfurt" });
  await send({ do: "crash", site: "virginia" });
  await send({ do: "crash", site: "mumbai", disk: "lost" });
  await send({ do: "restart", site: "mumbai" });

  const waiting = page.getByRole("region", { name: "Waiting for data" });
  await expect(waiting).toContainText(
    /(Frankfurt and Virginia|Virginia and Frankfurt) may have saved writes/,
  );
  await waiting.getByRole("button", { name: "Continue from Mumbai" }).click();
  await save();
});
