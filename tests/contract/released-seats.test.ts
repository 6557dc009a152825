import type { Page } from "playwright";
import { describe, expect, onTestFinished, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import type { LabCode } from "../../lib/protocol/ids";
import { openConsole } from "../server/harness";
import { createSeatRig, put, type Rig, ready, stateOf, viewOf } from "../unit/tab/seat-rig";
import { type Release, releases, releasesSince } from "./released";
import {
  classesOf,
  type Databases,
  labsOf,
  lessonLabOf,
  oneClusterLabOf,
  openReleased,
} from "./released-labs";
import { withReleasedNames } from "./released-result";

describe.each(releases)("a class from release %s, after an upgrade", (release) => {
  test("resumes its seats with all acknowledged writes and without joining again, for each preset", async () => {
    const { store, remove } = await openReleased(release);
    const rig = await createSeatRig(store);
    for (const { preset, code, key, sites, urls, keys, page, journals } of labsOf(release)) {
      const { length: stored } = await store.read(code as LabCode);
      await restoreDatabases(rig, journals);
      const tabs: Page[] = [];
      const teacher = await openConsole(rig, { code, key });
      for (const [i, url] of urls.entries()) {
        tabs.push(await rig.openSeat(`${rig.origin}${url}`));
        // The first is heard while it is alone, so it cannot have joined unnoticed.
        const site = () => teacher.picture?.pods[0]?.sites.find(({ id }) => id === sites[i]);
        await expect.poll(site, { message: preset }).toMatchObject({ status: "alive" });
      }
      teacher.socket.close();
      expect(await Promise.all(tabs.map(async (tab) => (await viewOf(tab)).site))).toEqual(sites);
      for (const tab of tabs)
        await expect.poll(async () => (await stateOf(tab)).keys, { message: preset }).toMatchObject(keys);
      if (page !== undefined)
        for (const tab of tabs) await expect.poll(() => viewOf(tab)).toMatchObject({ page });
      const write = async () => (await put(tabs[0] as Page, "after", "the upgrade")).status;
      await expect.poll(write, { message: preset }).toBe("ok");
      // Reload all tabs at once, as another upgrade would.
      await Promise.all(tabs.map((tab) => tab.reload().then(() => ready(tab))));
      for (const tab of tabs)
        await expect
          .poll(async () => (await stateOf(tab)).keys, { message: preset })
          .toMatchObject({ ...keys, after: "the upgrade" });
      for (const tab of tabs) await tab.close();
      const disks = (await store.read(code as LabCode))
        .slice(stored)
        .flatMap((event) => (event.type === "remembered" ? event.memory.disks : []));
      expect(
        disks.filter(([, { state }]) => state !== "member"),
        preset,
      ).toEqual([]);
    }
    await rig.close();
    remove();
  });
});

async function upgrade(release: Release) {
  const { store, remove } = await openReleased(release);
  const rig = await createSeatRig(store);
  onTestFinished(() => rig.close().then(remove));
  return rig;
}

describe("a lesson with stand-in bots on b94e576, after an upgrade", () => {
  const release = "b94e576";
  const lab = lessonLabOf(release);

  test("its report keeps the results and predictions of the finished act", async () => {
    const { origin } = await upgrade(release);
    const response = await fetch(`${origin}/api/labs/${lab.code}/lesson-report`, {
      headers: { Authorization: `Bearer ${lab.reportToken}` },
    });
    const { students, bots, cities } = lab.report;
    const acts = lab.report.acts.map(({ id, question, expected, result }) => ({
      id,
      question,
      expected,
      result,
    }));
    expect(withReleasedNames(await response.json())).toMatchObject({ students, bots, cities, acts });
  });

  test("students reclaim their seats and predictions, including from a stand-in bot", async () => {
    const rig = await upgrade(release);
    const teacher = await openConsole(rig, lab);
    onTestFinished(() => void teacher.socket.close());
    const city = (site: string) => teacher.picture?.cities.find((each) => each.site === site);
    await restoreDatabases(rig, lab.journals);
    await expect.poll(() => city(lab.heldByStandIn)).toMatchObject({ isBot: false, isHere: false });

    const tabs = await Promise.all(
      lab.students.map(async ({ site, url, answer }) => {
        const tab = await rig.openSeat(`${rig.origin}${url}`);
        await expect.poll(() => viewOf(tab)).toMatchObject({ site, act: { id: lab.act.id, answer } });
        await expect.poll(() => city(site)).toMatchObject({ isBot: false, isHere: true });
        return tab;
      }),
    );
    for (const tab of tabs)
      await expect.poll(async () => (await put(tab, "after", "the upgrade")).status).toBe("ok");
  });
});

/** Upgrades the class that was stopped during an act, and reopens its tabs, which find their predictions. */
async function resumeClass(release: Release) {
  const lab = classesOf(release).find(({ students }) => students !== undefined);
  if (lab?.students === undefined) throw new Error("no class was stopped during an act");
  const rig = await upgrade(release);
  const teacher = await openConsole(rig, lab);
  onTestFinished(() => void teacher.socket.close());
  const act = () => teacher.picture?.lesson?.act;
  const tabs = await Promise.all(
    lab.students.map(async ({ site, url, answer, journals }) => {
      await restoreDatabases(rig, journals);
      const tab = await rig.openSeat(`${rig.origin}${url}`);
      await expect.poll(() => viewOf(tab)).toMatchObject({ site, act: { id: lab.lesson.act?.id, answer } });
      return tab;
    }),
  );
  const headers = { Authorization: `Bearer ${lab.reportToken}` };
  const report = async () =>
    (await fetch(`${rig.origin}/api/labs/${lab.code}/lesson-report`, { headers })).json();
  return { lab, students: lab.students, rig, teacher, act, tabs, report };
}

test.each(["0e7dd0a", "32f9329"] as const)(
  "an act that %s was playing starts again, and its recording gets the votes that only phones had stored",
  async (release) => {
    const { lab, students, rig, teacher, act, tabs } = await resumeClass(release);
    expect(teacher.picture?.teacher).toMatchObject({ isRestarted: true });
    async function savedVotes() {
      const { pod } = must(lab.recordings.runs.at(-1), "the interrupted run");
      const headers = { Authorization: `Bearer ${lab.key}` };
      const trace = await fetch(`${rig.origin}/api/labs/${lab.code}/trace?pod=${pod}`, { headers });
      const events = (await trace.text())
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));
      return events.filter(
        ({ kind, f, session }) => kind === "ok" && f === "increment" && !session.startsWith("edge-"),
      ).length;
    }
    await expect.poll(savedVotes).toBe(students.reduce((sum, { saved }) => sum + saved, 0));
    await rig.command(lab, { do: "next" });
    await expect.poll(() => act()?.step).toBe("break");
    for (const tab of tabs)
      await expect.poll(async () => (await put(tab, "after", "the upgrade")).status).toBe("ok");
  },
);

test("a class stopped during a choice on 64473bf keeps its picks and its failed attempt, and runs the winner", async () => {
  const { lab, students, rig, teacher, act, tabs } = await resumeClass("64473bf");
  await expect.poll(act).toMatchObject({ ...lab.lesson.act });
  expect(teacher.picture?.teacher?.picks).toEqual(lab.picks);
  for (const [i, tab] of tabs.entries())
    await expect.poll(async () => (await viewOf(tab)).act?.votes).toEqual(students[i]?.votes);
  // The third student had not picked yet, and breaks the tie.
  expect(await tabs[2]?.evaluate(() => window.seat.pick(2))).toBe(true);
  await rig.command(lab, { do: "closeChoice" });
  await expect.poll(act).toMatchObject({ step: "break", option: 2 });
});

test("a class stopped at a prediction on e1af89b0 keeps its premises and its optional acts, and starts the act", async () => {
  const { lab, rig, teacher, act, tabs } = await resumeClass("e1af89b0");
  await expect
    .poll(act)
    .toMatchObject({ premises: lab.lesson.act?.premises, view: "board", isForming: false });
  expect(teacher.picture?.teacher).toMatchObject({ includesOptional: true, counts: [2, 1, 0] });
  await rig.command(lab, { do: "next" });
  for (const tab of tabs)
    await expect.poll(() => viewOf(tab)).toMatchObject({ act: { id: "copy-first", step: "break" } });
});

test.each(releasesSince("e1af89b0"))(
  "a lab with one cluster on %s keeps its sites, data and projector view, and still grows",
  async (release) => {
    const lab = oneClusterLabOf(release);
    const rig = await upgrade(release);
    const teacher = await openConsole(rig, lab);
    onTestFinished(() => void teacher.socket.close());
    await expect.poll(() => teacher.picture).toMatchObject({ oneCluster: {}, projector: { view: "map" } });
    const headers = { Authorization: `Bearer ${lab.replayToken}` };
    const get = async (path: string): Promise<unknown> =>
      (await fetch(`${rig.origin}/api/labs/${lab.code}${path}`, { headers })).json();
    expect(await get("")).toMatchObject({
      pods: [{ preset: lab.preset, sites: lab.sites.map((id) => ({ id })) }],
    });
    expect(await get("/recordings")).toMatchObject(lab.recordings);

    await restoreDatabases(rig, lab.journals);
    const tabs = await Promise.all(lab.urls.map((url) => rig.openSeat(`${rig.origin}${url}`)));
    expect(await Promise.all(tabs.map(async (tab) => (await viewOf(tab)).site))).toEqual(lab.sites);
    const newcomer = await rig.openSeat(lab.code);
    await expect.poll(async () => (await put(newcomer, "after", "the upgrade")).status).toBe("ok");
    for (const tab of [...tabs, newcomer])
      await expect.poll(async () => (await stateOf(tab)).keys).toEqual({ ...lab.keys, after: "the upgrade" });
  },
);

async function restoreDatabases({ context, origin }: Rig, databases: Databases): Promise<void> {
  const page = await context.newPage();
  await page.goto(origin);
  await page.evaluate(fillDatabases, databases);
  await page.close();
}

/** Runs in the browser: restores the recorded IndexedDB contents. */
async function fillDatabases(databases: Databases): Promise<void> {
  for (const [name, stores] of Object.entries(databases)) {
    const db = await new Promise<IDBDatabase>((resolve, reject) => {
      const opening = indexedDB.open(name, 1);
      opening.onupgradeneeded = () => {
        for (const store of Object.keys(stores))
          opening.result.createObjectStore(store, name === "faultline-seats" ? { keyPath: "seatId" } : {});
      };
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = () => reject(opening.error);
    });
    const tx = db.transaction(Object.keys(stores), "readwrite");
    for (const [store, rows] of Object.entries(stores))
      for (const [key, value] of rows) {
        if (tx.objectStore(store).keyPath === null) tx.objectStore(store).put(value, key);
        else tx.objectStore(store).put(value);
      }
    await new Promise((resolve, reject) => {
      tx.oncomplete = resolve;
      tx.onabort = () => reject(tx.error);
    });
    db.close();
  }
}
