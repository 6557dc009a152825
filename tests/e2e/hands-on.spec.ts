import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { openFile } from "../../lib/simulator/playback/replay";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { ownLesson } from "../support/lessons";
import { type Phone, stateOf, test } from "./classroom";
import { command, createLab, lessonReport, readLab } from "./lab-server";
import { advanceTo, putUntilOk, waitForMesh } from "./tabs";

const headline = (page: Page) => page.getByRole("heading", { level: 1 });

test.use({ viewport: { width: 1920, height: 1080 }, actionTimeout: 45_000 });
test.describe.configure({ timeout: 400_000 });

const voteButton = (phone: Phone) => phone.page().getByRole("button", { name: "Vote", exact: true });

async function vote(phone: Phone, times: number): Promise<void> {
  for (let n = 0; n < times; n += 1) await voteButton(phone).click();
}

test("a student who returns after the act learns what was not delivered, and the provisional result is corrected", {
  tag: "@long",
}, async ({ classroom: { server, newPhone }, page: projector }) => {
  const lesson = must(lessonNamed("hands-on"), "a bundled lesson");
  // Without a voting window, phones can also vote after going offline unasked.
  const unrestricted = lesson.acts.map((act) => ({
    ...act,
    task: { ...act.task, apartMs: undefined },
    break: act.break.filter((step) => step.do !== "op").map((step) => ({ ...step, afterMs: 15_000 })),
  }));
  const lab = await createLab(server, { lesson: { ...lesson, acts: unrestricted } });
  const [stays, closes, waits] = [await newPhone(), await newPhone(), await newPhone()];
  for (const phone of [stays, closes, waits]) await phone.scan(lab.code);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "offline-crdt", step: "break" });
  for (const phone of [stays, closes, waits]) await vote(phone, 1);
  for (const phone of [stays, closes, waits])
    await expect.poll(async () => (await stateOf(phone)).keys.votes).toBe(3);
  // However slow the machine, the act must not reach its own faults before Next restarts its clock.
  await command(server, lab, { do: "stop" });
  // A phone dates its outage from the server's last packet. Every seat confirms this command, so that is after its vote.
  await command(server, lab, { do: "unlock" });
  for (const phone of [closes, waits]) phone.goOffline();
  for (const phone of [closes, waits]) {
    await expect(headline(phone.page())).toContainText(/You.*offline/);
    await vote(phone, 6);
    await expect(phone.page().getByRole("status")).toContainText("6 votes");
  }
  await closes.page().close();
  await advanceTo(server, lab, "explain");
  await expect(projector.getByRole("heading", { name: "Provisional" })).toBeVisible();
  await command(server, lab, { do: "skip" });
  await server.kill();
  await server.start();

  for (const phone of [closes, waits]) phone.goOnline();
  await closes.scan(lab.code);
  for (const phone of [closes, waits])
    await expect(headline(phone.page())).toHaveText(/^6 of 7 .*not delivered/s);
  await expect(projector.getByRole("heading", { name: "Provisional" })).toBeHidden();
  const { acts, cities } = await lessonReport(server, lab);
  expect(acts[0]?.result).toMatchObject({
    writes: { saved: 15, lost: 0, undelivered: [{ count: 6 }, { count: 6 }] },
    verdict: { truth: null },
  });
  expect(acts[0]?.result?.missing).toEqual([]);
  expect(cities.map(({ deeds }) => deeds[0]?.own)).toEqual([
    { saved: 1, lost: 0 },
    { saved: 7, lost: 0 },
    { saved: 7, lost: 0 },
  ]);
});

test("without a lesson, writes made offline are counted although the page was reloaded offline", {
  tag: "@long",
}, async ({ classroom: { server, newPhone }, page: projector }) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 2 });
  const [online, offline] = [await newPhone(), await newPhone()];
  await online.scan(lab.code);
  const city = await offline.scan(lab.code);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await waitForMesh([online, offline].map((phone) => ({ page: phone.page(), site: "a phone" })));
  offline.goOffline();
  await expect(headline(projector)).toHaveText(/is unreachable\.$/);
  await expect(headline(offline.page())).toHaveText(/offline.*voting/s);
  await vote(offline, 19);
  await expect(offline.page().getByRole("status")).toContainText("19 votes");
  // The browser would take minutes to give up on its open connection.
  await offline.page().route("**", (route) => route.abort("internetdisconnected"));
  await expect(offline.page().reload()).rejects.toThrow();
  await vote(online, 1);
  online.goOffline();
  await expect(headline(projector)).toHaveText(/are unreachable\.$/);
  await vote(online, 1);
  for (const phone of [online, offline]) phone.goOnline();
  expect(await offline.scan(lab.code)).toBe(city);
  await expect(headline(offline.page())).toHaveText(/CRDT\D+21\D+Last-write-wins\D+2\b/);
  await expect(offline.page().locator("[data-result=merge]")).toBeVisible();
  await offline.page().getByRole("button", { name: "Lost writes" }).click();
  await expect(headline(offline.page())).toHaveText(/^19 writes.*lost/s);

  await expect
    .poll(() => readLab(server, lab, "/report"))
    .toMatchObject({
      missing: [],
      metrics: { lostWrites: 19, downMs: 0 },
      ledger: { ackedWrites: 21, unaccounted: 0 },
    });

  const trace = await fetch(`${server.origin}/api/labs/${lab.code}/trace`, {
    headers: { authorization: `Bearer ${lab.key}` },
  });
  const opened = openFile(await trace.text());
  const snapshots =
    opened.ok && opened.value.is === "recording"
      ? opened.value.run.frames().map(({ snapshot }) => snapshot)
      : [];
  expect(snapshots.flatMap(({ sides }) => sides)).toContainEqual(
    expect.objectContaining({ cities: [city], canWrite: true }),
  );
  expect(snapshots.at(-1)?.sides).toEqual([]);
});

test("the console offers to restart an act that has lost its quorum to sleeping phones", {
  tag: "@long",
}, async ({ classroom: { server, newPhone }, page: teacher }) => {
  const lab = await createLab(server, { lesson: ownLesson });
  const [awake, ...sleepers] = [await newPhone(), await newPhone(), await newPhone()];
  const site = await awake.scan(lab.code);
  for (const phone of sleepers) await phone.scan(lab.code);
  await teacher.goto(lab.consoleUrl);
  await command(server, lab, { do: "act", id: "your-own-system" });
  await putUntilOk({ page: awake.page(), site }, "x", 1);
  for (const phone of sleepers) phone.setAsleep(true);
  await expect(teacher.getByText(/^Nobody can write: .* and .* are unreachable/)).toBeVisible();
  await teacher.getByRole("button", { name: /^Restart with those present/ }).click();
  await putUntilOk({ page: awake.page(), site }, "x", 2);
});
