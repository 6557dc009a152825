import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { firstVotes } from "../../lib/teaching/lesson/acts/parts";
import { type Classroom, type Phone, stateOf, test, waitForPrompt } from "./classroom";
import { type CreatedLab, createLab, type LabServer, lessonReport, reportToken } from "./lab-server";
import { pacedHandsOn, voteUntilShown } from "./pacing";
import { advanceTo, pressNext, primaryOf, showCheckAnswer, showTakeaway, siteOf } from "./tabs";

type Room = {
  readonly server: LabServer;
  readonly lab: CreatedLab;
  readonly phones: readonly Phone[];
  readonly teacher: Page;
  readonly projector: Page;
};

const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const except = (phones: readonly Phone[], ...others: Phone[]) =>
  phones.filter((phone) => !others.includes(phone));

test.use({
  viewport: { width: 1366, height: 768 },
  contextOptions: { reducedMotion: "reduce" },
  actionTimeout: 45_000,
});
test.describe.configure({ timeout: 400_000 });

async function vote(phones: readonly Phone[], times: number): Promise<void> {
  for (let n = 0; n < times; n += 1)
    await Promise.all(phones.map((phone) => button(phone.page(), "Vote").tap()));
}

async function predict({ phones, projector }: Room, letter: string): Promise<void> {
  const name = new RegExp(`^${letter}:`);
  await Promise.all(phones.map((phone) => phone.page().getByRole("button", { name }).tap()));
  await expect(projector.getByText("4of 4 have answered")).toBeVisible();
}

async function primaryAmong(phones: readonly Phone[]): Promise<Phone> {
  const { page } = await primaryOf(phones.map((phone) => ({ page: phone.page(), site: "a phone" })));
  return must(
    phones.find((phone) => phone.page() === page),
    "the primary's phone",
  );
}

async function expectAsleep({ teacher, projector }: Room, count: string): Promise<void> {
  for (const page of [teacher, projector])
    await expect(page.getByText(`${count} asleep or away`)).toBeVisible();
}

/** Starts the act, and returns the two phones that are then asked to go offline. */
async function startPartition({ phones, teacher, projector }: Room): Promise<[Phone, Phone]> {
  await pressNext(teacher);
  await expect(teacher.locator("[aria-current=step]")).toHaveText("Break");
  const [one, other] = await waitForPrompt(phones, "go-offline", 2);
  await expect(headline(projector)).toContainText(/go offline/i);
  return [one, must(other, "a second phone")];
}

async function stallThePrimary(room: Room): Promise<void> {
  const { server, lab, phones, teacher, projector } = room;
  await pressNext(teacher);
  await predict(room, "A");
  await pressNext(teacher);
  await expect(teacher.locator("[aria-current=step]")).toHaveText("Break");
  for (const phone of phones)
    await expect
      .poll(async () => (await stateOf(phone)).position.lsn, "background writes")
      .toBeGreaterThan(10);
  const stalled = await primaryAmong(phones);
  stalled.loseSignal();
  await primaryAmong(except(phones, stalled));
  stalled.goOnline();

  await voteUntilShown(stalled.page(), projector, "Close your tab");
  const [successor] = await waitForPrompt(except(phones, stalled), "close-tab", 1);
  await button(successor.page(), "Shut down my site").tap();
  await expect(headline(successor.page())).toContainText("Your site has shut down");
  await successor.page().close();
  await voteUntilShown(stalled.page(), projector, "Come back");
  await expect(headline(projector)).toContainText("Come back");
  const city = await successor.scan(lab.code);
  await expect(projector.getByRole("main")).toContainText("4 were right");
  await expect(projector.getByRole("main")).toContainText(/unplanned failovers?, from Mumbai to/);
  expect((await lessonReport(server, lab)).acts[0]?.result?.failover).toMatchObject({
    from: city,
    trigger: "release",
  });
}

async function sleepThroughNext(room: Room): Promise<void> {
  const sleepers = room.phones.slice(1);
  await showTakeaway(room.teacher);
  for (const phone of sleepers) await phone.lock();
  await expectAsleep(room, "3 phones are");
  await pressNext(room.teacher);
  await expect(headline(room.projector)).toContainText("without warning");
  await expectAsleep(room, "3 phones are");
  for (const phone of sleepers) await phone.unlock();
  await predict(room, "B");
  await expect(room.projector.getByText("asleep or away")).toBeHidden();
}

async function lockThePrimary(room: Room): Promise<void> {
  const { phones, teacher, projector } = room;
  const sleeper = await primaryAmong(phones);
  const awake = except(phones, sleeper);
  await sleeper.lock();
  await expectAsleep(room, "1 phone is");
  await pressNext(teacher);
  // The first vote brings the request, which replaces the primary's button.
  for (const phone of awake) await expect(button(phone.page(), "Vote")).toBeEnabled();
  await voteUntilShown(must(awake[0], "a phone").page(), projector, "Go offline");
  const [primary] = await waitForPrompt(awake, "go-offline", 1);
  for (const phone of except(awake, primary))
    await expect.poll(async () => (await stateOf(phone)).role).toBe("replica");
  primary.loseSignal();
  await sleeper.unlock();
  await voteUntilShown(must(except(awake, primary)[0], "a replica").page(), projector, "Reconnect now.");
  await expect(headline(projector)).toContainText("Reconnect now.");
  primary.goOnline();
  await expect(projector.getByLabel("Comparison").getByRole("listitem")).toHaveText([
    /^Close .*\d m?s failover time/,
    /offline \d+\.\d s failover time/,
  ]);
  await expect(projector.getByRole("main")).toContainText("4 were right");
}

async function returnEarly(room: Room): Promise<void> {
  const { server, lab, phones, teacher, projector } = room;
  await advanceTo(server, lab, "predict");
  await predict(room, "B");
  const asked = await startPartition(room);
  for (const phone of asked) phone.loseSignal();
  await expect(headline(projector)).not.toContainText(/go offline/i);
  for (const phone of asked) phone.goOnline();
  await vote(except(phones, ...asked), 2);
  for (const phone of asked) await expect(headline(phone.page())).toContainText("Still cut off.");

  await expect(teacher.getByRole("main").getByRole("alert")).toContainText("nothing to merge");
  await expect(projector.getByText("need writes")).toBeVisible();
  for (const phone of asked) expect((await stateOf(phone)).keys.votes).toBe(firstVotes.length);
  await vote([asked[0]], 1);
  await expect(headline(projector)).toContainText(/^5 votes.*Last-write-wins kept 1\b/s);
}

async function lookBack(room: Room): Promise<void> {
  const { server, lab, teacher, projector } = room;
  await advanceTo(server, lab, "predict");
  await predict(room, "A");
  const before = await lessonReport(server, lab);
  expect(before.cities.map(({ deeds }) => deeds[0]?.own?.saved).sort()).toEqual([0, 1, 2, 2]);
  await button(teacher, "Back").click();
  await expect(headline(projector)).toContainText(/^5 votes/);
  expect(await lessonReport(server, lab)).toEqual(before);
  await showCheckAnswer(teacher);
  await pressNext(teacher);
  await expect(projector.getByText("4of 4 have answered")).toBeVisible();
}

async function castNoVotes(room: Room): Promise<void> {
  const { server, lab, teacher, projector } = room;
  for (const phone of await startPartition(room)) await button(phone.page(), "Disconnect me instead").tap();
  await expect(headline(projector)).not.toContainText(/go offline/i);
  await advanceTo(server, lab, "explain");
  await expect(headline(projector)).toContainText("No result");
  await expect(projector.getByRole("main")).toContainText("nothing to merge");
  await button(teacher, "Run this act again").click();
  await expect(teacher.locator("[aria-current=step]")).toHaveText("Predict");
}

async function returnLate(room: Room): Promise<void> {
  const { server, lab, phones, teacher, projector } = room;
  const [punctual, late] = await startPartition(room);
  for (const phone of [punctual, late]) phone.goOffline();
  await expect(headline(projector)).not.toContainText(/go offline/i);
  await vote(phones, 2);
  await expect(headline(projector)).toContainText(/reconnect now\./i);
  punctual.goOnline();
  await expect(projector.getByRole("contentinfo")).toContainText(/Waiting for \w+$/);
  await pressNext(teacher);
  await expect(projector.getByRole("heading", { name: "Provisional" })).toBeVisible();
  await expect(button(late.page(), "Vote")).toBeDisabled();
  await showCheckAnswer(teacher);
  await pressNext(teacher);
  await expect(headline(teacher)).toContainText("is over");

  late.goOnline();
  await expect(headline(late.page())).toHaveText(/^2 of 2 .*not delivered/s);
  await expect(projector.getByRole("row", { name: "Votes cast" })).toContainText("6 + 2 undelivered");
  const { acts } = await lessonReport(server, lab);
  expect(acts.map(({ result }) => result?.verdict.truth)).toEqual([1, 0]);
  expect(acts[1]?.result).toMatchObject({
    writes: { lost: 0, undelivered: [{ site: await siteOf(late.page()), count: 2 }] },
  });
  await teacher.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
  const row = teacher.getByRole("listitem").filter({ hasText: "Offline again, with a CRDT" });
  await expect(row).toContainText(/CRDT kept 6\b.+ 2 votes .+not.*delivered/);
}

async function openRoom(
  { server, newPhone }: Classroom,
  projector: Page,
  ...acts: readonly string[]
): Promise<Room> {
  const lab = await createLab(server, { lesson: pacedHandsOn(...acts) });
  const phones: Phone[] = [];
  while (phones.length < 4) phones.push(await newPhone({ hasTouch: true, isMobile: true }));
  for (const phone of phones) await phone.scan(lab.code);
  const teacher = await projector.context().newPage();
  await teacher.goto(lab.consoleUrl);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  return { server, lab, phones, teacher, projector };
}

test("the failover acts survive phones that stall and lock", { tag: "@timed" }, async ({
  classroom,
  page,
}) => {
  const room = await openRoom(classroom, page, "close-the-tab", "primary-offline");
  await test.step("a stall's failover is named, but the planned one is timed", () => stallThePrimary(room));
  await test.step("Next works while three phones are locked", () => sleepThroughNext(room));
  await test.step("those awake at the vote run the sites", () => lockThePrimary(room));
  const { acts } = await lessonReport(room.server, room.lab);
  expect(acts.map(({ result }) => result?.verdict.truth)).toEqual([0, 1]);
  expect(acts.map(({ expected }) => expected)).toEqual([
    [4, 0, 0],
    [0, 4, 0],
  ]);
  expect(acts[1]?.result?.outage?.downMs).toBeGreaterThan(1500);
  await page.goto(`${room.server.origin}/report/${room.lab.code}#${reportToken(room.lab)}`);
  await expect(page.locator("[data-mechanism]")).toHaveCount(2);
});

test("the merge acts survive phones that return early or late", { tag: "@long" }, async ({
  classroom,
  page,
}) => {
  const room = await openRoom(classroom, page, "offline-lww", "offline-crdt");
  await test.step("phones that return early stay cut off until they have voted", () => returnEarly(room));
  await test.step("Back shows the last result and changes nothing", () => lookBack(room));
  await test.step("a partition without votes marks no answer and is run again", () => castNoVotes(room));
  await test.step("a late phone's votes are undelivered, not overwritten", () => returnLate(room));
});
