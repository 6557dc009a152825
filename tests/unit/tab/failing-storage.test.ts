import type { Page } from "playwright";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createSeatRig, put, type Rig, ready, stateOf } from "./seat-rig";

let rig: Rig;
beforeAll(async () => {
  rig = await createSeatRig();
});
afterAll(() => rig.close());

/** Runs in the browser. Until the page is reloaded, journals fail as they do in Safari after a phone has slept. */
function breakJournals(errorName: string): void {
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (this: IDBDatabase, ...of: Parameters<typeof transaction>) {
    if (this.name.startsWith("faultline-journal")) throw new DOMException("Connection lost.", errorName);
    return transaction.apply(this, of);
  };
}

async function openSiteWithData(): Promise<Page> {
  const page = await rig.openSeat((await rig.createLab({ preset: "yjs", sites: 1 })).code);
  await expect.poll(async () => (await put(page, "x", "saved")).status).toBe("ok");
  return page;
}

const phaseOf = (page: Page) => page.evaluate(() => window.seat.store.get().phase);
const statusOfPut = (page: Page) =>
  put(page, "y", "not stored").then(
    ({ status }) => status,
    () => "interrupted by the reload",
  );

test("a site whose storage connection is lost acknowledges nothing, and reloads with its data", async () => {
  const page = await openSiteWithData();
  await page.evaluate(breakJournals, "UnknownError");
  const reloaded = page.waitForEvent("load");
  expect(await statusOfPut(page)).not.toBe("ok");
  await reloaded;
  await ready(page);
  expect((await stateOf(page)).keys).toEqual({ x: "saved" });
  await expect.poll(async () => (await put(page, "z", "saved")).status).toBe("ok");
});

test("a site whose storage is full stops, and has its data after a reload", async () => {
  const page = await openSiteWithData();
  await page.evaluate(breakJournals, "QuotaExceededError");
  expect(await statusOfPut(page)).not.toBe("ok");
  await expect.poll(() => phaseOf(page)).toBe("storage-failed");
  await page.reload();
  await ready(page);
  expect((await stateOf(page)).keys).toEqual({ x: "saved" });
});

test("a site that cannot open its journal runs without it only if its student says so", async () => {
  const page = await openSiteWithData();
  await page.addInitScript(breakJournals, "UnknownError");
  await page.reload();
  await expect.poll(() => phaseOf(page)).toBe("storage-failed");
  await page.evaluate(() => window.seat.abandonDisk());
  await ready(page);
  await expect.poll(async () => (await put(page, "z", "in memory")).status).toBe("ok");
  expect((await stateOf(page)).keys).toEqual({ z: "in memory" });
});
