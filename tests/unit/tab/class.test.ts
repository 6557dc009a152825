import type { Page } from "playwright";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { RunningSeat } from "../../../lib/tab/view-model";
import { ownLesson, shortLesson } from "../../support/lessons";
import { createSeatRig, type Rig, stateOf } from "./seat-rig";

let rig: Rig;
beforeAll(async () => {
  rig = await createSeatRig();
});
afterAll(() => rig.close());

const seatView = (page: Page) => page.evaluate(() => window.seat.store.get() as RunningSeat);
const partOf = async (page: Page) => (await seatView(page)).part;

/** Votes once through the scripting API. */
function vote(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const script = window.faultline;
    if (script === undefined || !("put" in script)) throw new Error("no script");
    return (await script.increment(script.state().act?.task.key ?? "none")).status;
  });
}

test("tabs in the lobby form the act's cluster, and a latecomer is a client until the next act", async () => {
  const lab = await rig.createLab({ lesson: shortLesson });
  const first = await rig.openSeat(lab.code);
  const second = await rig.openSeat(lab.code);
  expect(await partOf(first)).toBe("waiting");
  expect((await stateOf(first)).act).toBeNull();
  expect(await vote(first)).toBe("fail");

  await rig.command(lab, { do: "next" });
  for (const page of [first, second]) await expect.poll(() => partOf(page)).toBe("site");
  await expect.poll(async () => (await stateOf(second)).primary).not.toBeNull();
  const expectedAct = { id: "leader-dies", step: "predict", task: { by: "route" } };
  await expect.poll(async () => (await stateOf(first)).act).toMatchObject(expectedAct);
  expect(await first.evaluate(() => window.seat.answer(1))).toBe(true);
  await expect.poll(async () => (await seatView(first)).act?.answer).toBe(1);
  await expect.poll(() => vote(first)).toBe("ok");

  const late = await rig.openSeat(lab.code);
  const guest = { part: "customer", act: { id: "leader-dies", answer: null } };
  await expect.poll(() => seatView(late)).toMatchObject(guest);
  await expect.poll(() => vote(late)).toBe("ok");
  await expect.poll(async () => (await seatView(late)).ops[0]?.outcome?.status).toBe("ok");

  await rig.restartServer(async () => {});
  await expect.poll(async () => (await seatView(first)).act?.step).toBe("predict");
  await expect.poll(() => vote(late)).toBe("ok");

  await rig.command(lab, { do: "act", id: "room-splits" });
  for (const page of [first, second, late]) await expect.poll(() => partOf(page)).toBe("site");
  expect(Object.keys((await stateOf(late)).keys)).toEqual([]);
  await expect
    .poll(async () => (await stateOf(first)).links.map(({ status }) => status))
    .toEqual(["up", "up"]);
});

test("a closed tab's site stays down until the student returns", async () => {
  const lab = await rig.createLab({ lesson: shortLesson });
  const pages = [await rig.openSeat(lab.code), await rig.openSeat(lab.code), await rig.openSeat(lab.code)];
  const [first, second, third] = pages as [Page, Page, Page];
  // Only seats that are connected when an act starts become sites.
  for (const page of pages) await expect.poll(async () => (await seatView(page)).server).toBe("connected");
  await rig.command(lab, { do: "act", id: "room-splits" });
  for (const page of pages) await expect.poll(() => partOf(page)).toBe("site");
  await expect.poll(() => vote(third)).toBe("ok");
  const { site } = await seatView(third);
  const address = third.url();
  const cityOf = async (page: Page) =>
    (await seatView(page)).snapshot?.cities.find((city) => city.site === site);
  const statusOf = async () =>
    (await seatView(first)).podSnapshot?.sites.find(({ id }) => id === site)?.status;

  const late = await rig.openSeat(lab.code);
  await expect.poll(() => vote(late)).toBe("ok");
  const client = await seatView(late);
  const served = client.part === "customer" ? client.servedBy : null;
  expect(served).not.toBeNull();
  await expect.poll(async () => (await seatView(late)).ops[0]?.outcome?.servedBy).toBe(served);

  await third.close();
  await expect.poll(statusOf).toBe("dead");
  await expect.poll(() => cityOf(first)).toMatchObject({ isBot: false, isHere: false, part: "site" });
  await expect.poll(() => vote(second)).toBe("ok");

  const back = await rig.openSeat(address);
  expect(await seatView(back)).toMatchObject({ site, part: "site", freshSeat: false });
  await expect.poll(statusOf).toBe("alive");
  await expect.poll(async () => (await stateOf(back)).keys.votes).toBeGreaterThanOrEqual(2);
  await expect.poll(() => vote(back)).toBe("ok");
});

test("a seat stays connected when an act ends while its site is serving requests", async () => {
  const lab = await rig.createLab({ lesson: ownLesson });
  const page = await rig.openSeat(lab.code);
  let reconnects = 0;
  page.on("websocket", (socket) =>
    socket.on("framesent", ({ payload }) => {
      if (String(payload).startsWith("40/lab,")) reconnects += 1;
    }),
  );
  await expect.poll(async () => (await seatView(page)).server).toBe("connected");
  reconnects = 0;
  for (let round = 1; round <= 8; round += 1) {
    await rig.command(lab, { do: "act", id: "one-server" });
    await expect.poll(() => vote(page)).toBe("ok");
    const { lsn } = (await stateOf(page)).position;
    await rig.command(lab, { do: "disk", site: "mumbai", delayMs: 1000 });
    await rig.command(lab, { do: "traffic", ratePerSec: 50 });
    await expect.poll(async () => (await stateOf(page)).position.lsn).toBeGreaterThan(lsn);
  }
  await rig.endLab(lab);
  expect(reconnects).toBe(0);
});
