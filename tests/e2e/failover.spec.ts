import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { killRenderers, openBrowser, signalRenderers } from "./processes";
import {
  narrowWindow,
  openClass,
  openDetails,
  openSeat,
  primaryOf,
  putUntilOk,
  run,
  siteOf,
  state,
  until,
  waitForMesh,
} from "./tabs";

test("closing the primary's tab causes a failover, and the old primary is rewound when it rejoins", {
  tag: "@gate",
}, async ({ browser, server }) => {
  // The five tabs share a thread. While it redrew their maps for the partition, the primary's lease could run out.
  const context = await browser.newContext(narrowWindow);
  const lab = await createLab(server, { preset: "postgres-async", sites: 5 });
  const tabs = await openClass(context, server, lab, 5);
  await waitForMesh(tabs);
  const primary = await primaryOf(tabs);
  const others = tabs.filter((tab) => tab !== primary);
  expect((await run(primary, "put", "seat", "A1")).status).toBe("ok");
  for (const tab of others) await until(tab, "has the first write", ({ keys }) => "seat" in keys);

  // Writes acknowledged during the partition are never replicated.
  await command(server, lab, { do: "partition", groups: [[primary.site], others.map((tab) => tab.site)] });
  await until(primary, "is cut off", ({ links }) => links.every(({ status }) => status === "cut"));
  expect((await run(primary, "put", "seat", "B2")).status).toBe("ok");
  expect((await run(primary, "put", "row", "7")).status).toBe("ok");
  const oldEpoch = (await state(primary)).epoch;
  const seatUrl = primary.page.url();
  await primary.page.close();
  await command(server, lab, { do: "heal" });

  const successor = await primaryOf(others);
  expect((await state(successor)).epoch).toBeGreaterThan(oldEpoch);
  expect((await putUntilOk(successor, "seat", "C3")).status).toBe("ok");
  for (const tab of others) await until(tab, "has the new primary's write", ({ keys }) => keys.seat === "C3");

  const reopened = await openSeat(context, seatUrl);
  expect(reopened.site).toBe(primary.site);
  const back = await until(
    reopened,
    "has caught up as a replica",
    ({ role, keys }) => role === "replica" && keys.seat === "C3",
  );
  expect(back.keys).not.toHaveProperty("row");
  await openDetails(reopened);
  await expect(reopened.page.getByText(/^2 writes .*missing/)).toBeVisible();
});

test("a killed renderer leads to a failover, and the class can write again", async ({
  browser,
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-sync", sites: 3 });
  const doomed = await openBrowser(browser);
  const first = await openSeat(await doomed.newContext(), `${server.origin}/lab/${lab.code}`);
  const others = await openClass(context, server, lab, 2);
  await waitForMesh([first, ...others]);
  await until(first, "is primary", ({ role }) => role === "primary");
  const acknowledged = await putUntilOk(first, "x", "kept");
  expect(acknowledged.status).toBe("ok");
  await killRenderers(doomed);

  const successor = await primaryOf(others);
  await putUntilOk(successor, "y", "after");
  for (const tab of others) {
    await until(tab, "kept the acknowledged write", ({ keys }) => keys.x === "kept" && keys.y === "after");
  }
  await doomed.close();
});

test("a frozen primary that wakes up acknowledges nothing and steps down", async ({
  browser,
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  const frozen = await openBrowser(browser);
  const first = await openSeat(await frozen.newContext(), `${server.origin}/lab/${lab.code}`);
  const others = await openClass(context, server, lab, 2);
  await waitForMesh([first, ...others]);
  await until(first, "is primary", ({ role }) => role === "primary");
  await putUntilOk(first, "x", "before");

  await signalRenderers(frozen, "SIGSTOP");
  // Queued while frozen, so it runs on wake-up before any timer or message from the new epoch.
  const pendingWrite = run(first, "put", "x", "zombie");
  const successor = await primaryOf(others);
  await putUntilOk(successor, "x", "after");
  await signalRenderers(frozen, "SIGCONT");

  const answer = await pendingWrite;
  const surviving = (await state(successor)).keys.x;
  // It either rejected the write, or had already stepped down and forwarded it.
  if (answer.status === "ok") expect(surviving).toBe("zombie");
  else expect(surviving).toBe("after");
  await until(
    first,
    "is a replica of the new reign",
    ({ role, keys }) => role === "replica" && keys.x === surviving,
  );
  await frozen.close();
});

test("a refresh of the primary keeps its seat, and no acknowledged write is lost", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const primary = await primaryOf(tabs);
  await putUntilOk(primary, "x", "1");
  for (const tab of tabs) await until(tab, "has x", ({ keys }) => keys.x === "1");
  await primary.page.reload();
  expect(await siteOf(primary.page)).toBe(primary.site);
  await waitForMesh(tabs);
  const now = await primaryOf(tabs);
  await putUntilOk(now, "y", "2");
  for (const tab of tabs) await until(tab, "has both writes", ({ keys }) => keys.x === "1" && keys.y === "2");
});

test("after a server restart, seats reconnect and the epoch does not decrease", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const primary = await primaryOf(tabs);
  await putUntilOk(primary, "x", "before");
  // A tab with only relayed links would conclude that it is offline itself.
  await waitForMesh(tabs, "direct");
  const { epoch } = await state(primary);
  await server.kill();
  await expect(primary.page.getByText(/server is unreachable/).first()).toBeVisible();
  await expect.poll(async () => (await run(primary, "put", "x", "during")).status).not.toBe("ok");
  await server.start();
  const after = await primaryOf(tabs);
  await putUntilOk(after, "x", "after");
  expect((await state(after)).epoch).toBeGreaterThanOrEqual(epoch);
  for (const tab of tabs) await until(tab, "has the write after", ({ keys }) => keys.x === "after");
});

test("a diverged former primary rejoins only after its student discards the unreplicated writes", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "mysql-semisync", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const old = await primaryOf(tabs);
  await command(server, lab, { do: "isolate", site: old.site });
  // Semi-synchronous replication times out and falls back to asynchronous.
  expect((await run(old, "put", "x", "alone")).status).toBe("ok");
  await primaryOf(tabs.filter((tab) => tab !== old));
  await command(server, lab, { do: "heal" });

  await openDetails(old);
  const rejoin = old.page.getByRole("button", { name: "Discard writes and rejoin" });
  await expect(old.page.getByText(/^1 write .*missing/)).toBeVisible();
  expect((await state(old)).keys).toEqual({ x: "alone" });
  await rejoin.click();
  await until(old, "has given it up", ({ keys, lagOps }) => !("x" in keys) && lagOps === 0);
  await expect(rejoin).toBeHidden();
});

test("the console reports an outage while Raft's followers have stalled disks, and its end", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "etcd-raft", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const page = await context.newPage();
  await page.goto(lab.consoleUrl);
  const leader = await primaryOf(tabs);
  await putUntilOk(leader, "x", "before");
  async function setDisks(delayMs: number): Promise<void> {
    for (const { site } of tabs.filter((tab) => tab !== leader))
      await command(server, lab, { do: "disk", site, delayMs });
  }

  const outage = page.getByText("Nobody can write.", { exact: true });
  await setDisks(8000);
  await expect(outage).toBeVisible();
  await expect(page.getByText(/^A majority is needed.* 1 of the 3 sites/)).toBeVisible();
  expect((await run(leader, "put", "x", "during")).status).not.toBe("ok");

  await setDisks(0);
  await putUntilOk(leader, "x", "after");
  await expect(outage).toBeHidden();
});
