import type { Page } from "playwright";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { shortLesson } from "../../support/lessons";
import { createSeatRig, put, type Rig, ready, stateOf, viewOf } from "./seat-rig";

let rig: Rig;
beforeAll(async () => {
  rig = await createSeatRig();
});
afterEach(async () => {
  for (const page of rig.context.pages()) await page.close();
});
afterAll(() => rig.close());

async function openThree(preset: string) {
  const lab = await rig.createLab({ preset, sites: 3 });
  const pages = [await rig.openSeat(lab.code), await rig.openSeat(lab.code), await rig.openSeat(lab.code)];
  const [first, second, third] = pages;
  if (first === undefined || second === undefined || third === undefined) throw new Error("three tabs");
  for (const page of pages) {
    const up = async () => (await stateOf(page)).links.filter(({ status }) => status === "up").length;
    await expect.poll(up).toBe(2);
  }
  return { lab, pages, first, second, third };
}

test("three tabs connect directly, and a write at a replica reaches all of them", async () => {
  const { pages, second } = await openThree("postgres-async");
  expect(await put(second, "x", "A")).toMatchObject({ status: "ok", error: null });
  for (const page of pages) {
    await expect.poll(async () => (await stateOf(page)).keys.x).toBe("A");
    await expect
      .poll(async () => (await stateOf(page)).links.map(({ via }) => via))
      .toEqual(["direct", "direct"]);
  }
});

test("closing the primary's tab fails over at once, and reopening it resumes the site", async () => {
  const timeoutMs = 60_000;
  const { lab, first, second } = await openThree("postgres-async");
  await rig.command(lab, { do: "configure", cluster: { detector: { timeoutMs } } });
  await put(first, "x", "A");
  const site = (await viewOf(first)).site;
  const url = first.url();
  const closedAt = Date.now();
  await first.close({ runBeforeUnload: true });
  await expect.poll(async () => (await put(second, "x", "B")).status).toBe("ok");
  // The page released its lease, so nobody waited for the timeout.
  expect(Date.now() - closedAt).toBeLessThan(timeoutMs / 2);

  const reopened = await rig.openSeat(url);
  const view = await viewOf(reopened);
  expect(view).toMatchObject({ site, freshSeat: false });
  await expect.poll(async () => (await stateOf(reopened)).keys.x).toBe("B");
});

test("a refresh resumes the same site with its data", async () => {
  const { second } = await openThree("postgres-async");
  const { site, seatId } = await viewOf(second);
  await expect.poll(async () => (await put(second, "x", "A")).status).toBe("ok");
  await second.reload();
  await ready(second);
  expect(await viewOf(second)).toMatchObject({ site, seatId, freshSeat: false });
  await expect.poll(async () => (await stateOf(second)).keys.x).toBe("A");
});

async function typeOnPage(page: Page, text: string): Promise<void> {
  await page.evaluate(() => window.seat.openPage());
  await expect.poll(async () => (await viewOf(page)).page.ready).toBe(true);
  await page.evaluate((typed) => window.seat.pageDocument()?.text.insert(0, typed), text);
}

test("seats, acknowledged writes and shared text survive all tabs reloading at once", async () => {
  const { pages, first, second } = await openThree("postgres-sync");
  const sitesBefore = await Promise.all(pages.map(async (page) => (await viewOf(page)).site));
  await put(first, "x", "A");
  await first.evaluate(() => window.seat.openPage());
  for (const page of pages) await expect.poll(async () => (await viewOf(page)).page.ready).toBe(true);
  await second.evaluate(() => {
    window.seat.pageDocument()?.text.insert(0, "typed together");
  });
  const texts = async (page: Page) => {
    const { text, lwwText } = (await viewOf(page)).page;
    return [text, lwwText];
  };
  for (const page of pages)
    await expect.poll(() => texts(page)).toEqual(["typed together", "typed together"]);

  await Promise.all(pages.map((page) => page.reload().then(() => ready(page))));
  expect(await Promise.all(pages.map(async (page) => (await viewOf(page)).site))).toEqual(sitesBefore);
  for (const page of pages) {
    await expect.poll(async () => (await stateOf(page)).keys.x).toBe("A");
    await expect.poll(() => texts(page)).toEqual(["typed together", "typed together"]);
  }
});

test("a duplicated tab gets a new seat, and the original keeps running", async () => {
  const { first } = await openThree("postgres-async");
  const twin = await rig.openSeat(first.url());
  expect((await viewOf(twin)).freshSeat).toBe(true);
  expect((await viewOf(twin)).seatId).not.toBe((await viewOf(first)).seatId);
  expect((await put(first, "x", "A")).status).toBe("ok");
});

test("a crashed site catches up after a restart, with or without its disk", async () => {
  const { first, second } = await openThree("postgres-async");
  await put(first, "x", "A");
  for (const disk of ["kept", "lost"] as const) {
    await second.evaluate((how) => window.seat.crash(how), disk);
    expect(await viewOf(second)).toMatchObject({
      state: "crashed",
      cannotWrite: "This site is down.",
      links: [],
    });
    expect(await put(second, "x", "B")).toMatchObject({ status: "fail", error: "SITE_DOWN" });
    await second.evaluate(() => window.seat.restart());
    await expect.poll(async () => (await stateOf(second)).keys.x).toBe("A");
  }
});

test("a partition applies by the time its command returns, survives a reload, and heals", async () => {
  const { lab, first, second, third } = await openThree("dynamodb-global-tables");
  const [a, b, c] = [(await viewOf(first)).site, (await viewOf(second)).site, (await viewOf(third)).site];
  const { unreached } = await rig.command(lab, { do: "partition", groups: [[a], [b, c]] });
  expect(unreached).toEqual([]);
  await typeOnPage(first, "alone");
  await put(first, "x", "alone");
  await second.reload();
  await ready(second);
  await put(second, "y", "together");
  await typeOnPage(second, "together");
  await expect.poll(async () => (await stateOf(third)).keys.y).toBe("together");
  await expect.poll(async () => (await viewOf(third)).page.lwwText).toBe("together");
  expect((await viewOf(second)).links.find(({ to }) => to === a)?.status).toBe("cut");
  expect(Object.keys((await stateOf(first)).keys)).toEqual(["x"]);
  expect((await viewOf(first)).page.lwwText).toBe("alone");

  await rig.command(lab, { do: "heal" });
  for (const page of [first, second, third]) {
    await expect.poll(async () => (await stateOf(page)).keys).toEqual({ x: "alone", y: "together" });
    await expect.poll(async () => (await viewOf(page)).page.lwwText).toBe("together");
  }
});

test("the shared page merges edits from both sides of a partition, and a reset clears it", async () => {
  const { lab, first, second, third } = await openThree("postgres-async");
  const pages = [first, second, third];
  const type = (page: Page, at: number, insert: string) =>
    page.evaluate((edit) => window.seat.pageDocument()?.text.insert(edit.at, edit.insert), { at, insert });
  const texts = () => Promise.all(pages.map(async (page) => (await viewOf(page)).page.text));
  expect((await viewOf(first)).page.ready).toBe(false);
  // One seat opens the page, and the others load it when its frames arrive.
  await first.evaluate(() => window.seat.openPage());
  for (const page of pages) await expect.poll(async () => (await viewOf(page)).page.ready).toBe(true);
  await type(first, 0, "one ");
  await expect.poll(texts).toEqual(["one ", "one ", "one "]);

  const sites = await Promise.all(pages.map(async (page) => (await viewOf(page)).site));
  await rig.command(lab, { do: "partition", groups: [[sites[0]], [sites[1], sites[2]]] });
  await type(first, 4, "left ");
  await type(second, 4, "right ");
  await expect.poll(texts).toEqual(["one left ", "one right ", "one right "]);
  await third.reload();
  await ready(third);
  await expect.poll(texts).toEqual(["one left ", "one right ", "one right "]);

  await rig.command(lab, { do: "heal" });
  const isMerged = async () => {
    const [a = "", b, c] = await texts();
    return a === b && b === c && a.includes("left ") && a.includes("right ");
  };
  await expect.poll(isMerged).toBe(true);

  await rig.command(lab, { do: "reset" });
  await expect.poll(texts).toEqual(["", "", ""]);
  await type(second, 0, "fresh");
  await expect.poll(texts).toEqual(["fresh", "fresh", "fresh"]);
});

test("a paused primary is replaced, acknowledges nothing, and resumes as a replica", async () => {
  const { lab, first, second } = await openThree("postgres-async");
  const { site } = await viewOf(first);
  await rig.command(lab, { do: "pause", site });
  await expect.poll(async () => (await viewOf(first)).state).toBe("paused");
  const pendingWrite = put(first, "x", "zombie");
  await expect.poll(async () => (await put(second, "x", "B")).status).toBe("ok");
  await rig.command(lab, { do: "resume", site });
  expect((await pendingWrite).status).not.toBe("ok");
  await expect.poll(async () => (await stateOf(first)).role).toBe("replica");
  await expect.poll(async () => (await stateOf(first)).keys.x).toBe("B");
});

test("freeze refuses the student's writes, skew moves the site's clock, and the trace has no gaps", async () => {
  const { lab, first } = await openThree("postgres-async");
  await rig.command(lab, { do: "freeze" });
  expect(await put(first, "x", "A")).toMatchObject({ status: "fail", error: "FROZEN" });
  await rig.command(lab, { do: "unfreeze" });
  expect((await put(first, "x", "A")).status).toBe("ok");
  const { site } = await viewOf(first);
  await rig.command(lab, { do: "clock", site, skewMs: -7000 });
  await expect.poll(async () => (await viewOf(first)).clock.skewMs).toBe(-7000);
  await first.reload();
  await ready(first);
  expect((await viewOf(first)).clock.skewMs).toBe(-7000);

  await expect
    .poll(async () => (await eventsOf(lab, site)).filter(({ kind }) => kind === "ok").length)
    .toBe(1);
  const numbers = (await eventsOf(lab, site)).map(({ e }) => e);
  expect(numbers).toEqual(numbers.map((_, index) => index + 1));
});

async function eventsOf(lab: { code: string; key: string }, site: string) {
  const answer = await fetch(`${rig.origin}/api/labs/${lab.code}/trace`, {
    headers: { authorization: `Bearer ${lab.key}` },
  });
  const lines = (await answer.text()).trim().split("\n").slice(1);
  return lines.map((line) => JSON.parse(line)).filter((event) => event.site === site);
}

test("a seat reports a server outage and recovers after the restart", async () => {
  const { pages, first } = await openThree("postgres-async");
  await put(first, "x", "A");
  await rig.restartServer(async () => {
    await expect.poll(async () => (await viewOf(first)).server).toBe("away");
    await expect.poll(async () => (await viewOf(first)).cannotWrite).toMatch(/The lab server is unreachable/);
  });
  for (const page of pages) await expect.poll(async () => (await viewOf(page)).server).toBe("connected");
  await expect.poll(async () => (await put(first, "x", "B")).status).toBe("ok");
});

test("ending a lab deletes its browser databases, including those of closed tabs", async () => {
  const { lab, pages, first, third } = await openThree("postgres-async");
  const seats = await Promise.all(pages.map(async (page) => (await viewOf(page)).seatId));
  await third.close();
  const other = await rig.openSeat((await rig.createLab({ sites: 1 })).code);
  const left = () =>
    other.evaluate(async (ids) => {
      const names = (await indexedDB.databases()).map(({ name }) => name ?? "");
      return ids.filter((id) => names.some((name) => name.endsWith(id))).length;
    }, seats);
  expect(await left()).toBe(3);
  await rig.endLab(lab);
  const over = { phase: "over", why: "lab-ended" };
  await expect.poll(() => first.evaluate(() => window.seat.store.get())).toEqual(over);
  await expect.poll(left).toBe(0);
});

test("a tab that is hidden and then closed is marked dead rather than asleep", async () => {
  const { second, third } = await openThree("postgres-async");
  const { site } = await viewOf(third);
  const siteSnapshot = async () => (await viewOf(second)).podSnapshot?.sites.find(({ id }) => id === site);
  await third.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await expect.poll(async () => (await siteSnapshot())?.hidden).toBe(true);
  await third.close({ runBeforeUnload: true });
  await expect.poll(async () => (await siteSnapshot())?.status).toBe("dead");
});

test("a kicked tab stops and forgets its seat", async () => {
  const { lab, first } = await openThree("postgres-async");
  const { site } = await viewOf(first);
  await rig.command(lab, { do: "kick", site });
  const over = { phase: "over", why: "kicked" };
  await expect.poll(() => first.evaluate(() => window.seat.store.get())).toEqual(over);
  await first.reload();
  await ready(first);
  expect((await viewOf(first)).freshSeat).toBe(true);
});

test("a site runs without IndexedDB and warns the student", async () => {
  await rig.context.addInitScript(() => {
    if (location.hash === "#private") Object.defineProperty(window, "indexedDB", { value: undefined });
  });
  const lab = await rig.createLab({ sites: 1 });
  const page = await rig.openSeat(`${rig.origin}/lab/${lab.code}#private`);
  expect((await viewOf(page)).notices.join()).toMatch(/storage is unavailable/);
  await expect.poll(async () => (await put(page, "x", "A")).status).toBe("ok");
});

test("a disk wiped by its student is reported to the coordinator", async () => {
  const { lab, second } = await openThree("postgres-sync");
  await put(second, "x", "A");
  const { city } = await viewOf(second);
  await second.evaluate(() => window.seat.crash("lost"));
  const coordinatorNotes = async () => (await eventsOf(lab, "coordinator")).map(({ text }) => text);
  await expect.poll(coordinatorNotes).toContain(`${city} has lost its data.`);
  await second.evaluate(() => window.seat.restart());
  await expect.poll(async () => (await stateOf(second)).keys.x).toBe("A");
});

/** Counts the store's notifications over two seconds. */
function drawsInTwoSeconds(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { store } = window.seat;
    const untilMs = performance.now() + 2_000;
    let draws = 0;
    return new Promise<number>((resolve) => {
      const stop = store.subscribe(() => {
        draws += 1;
        if (performance.now() < untilMs) return;
        stop();
        resolve(draws);
      });
    });
  });
}

test.each(["redis-sentinel", "cassandra-one", "yjs"])(
  "%s: an idle seat renders about once a second",
  async (preset) => {
    const { first, second } = await openThree(preset);
    await expect.poll(async () => (await put(first, "x", "A")).status).toBe("ok");
    // Updates caused by the write may fall into the first sample.
    await expect.poll(() => drawsInTwoSeconds(second), { timeout: 20_000 }).toBeLessThanOrEqual(4);
  },
);

test("a latecomer's tab waits while the lesson is over, and joins when the teacher goes on", async () => {
  const lab = await rig.createLab({ lesson: shortLesson });
  await rig.command(lab, { do: "addBots", count: 3 });
  for (let n = 0; n <= shortLesson.acts.length; n += 1) await rig.command(lab, { do: "skip" });
  const page = await rig.context.newPage();
  await page.goto(`${rig.origin}/lab/${lab.code}`);
  await expect
    .poll(() => viewOf(page))
    .toMatchObject({ phase: "joining", retryingAfter: { code: "LESSON_OVER" } });
  await rig.command(lab, { do: "back" });
  await expect.poll(() => viewOf(page)).toMatchObject({ phase: "running" });
});
