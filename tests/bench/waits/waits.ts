/** Times everything that a user waits for, in real pages, with a small class and with a hall. */

import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "@playwright/test";
import { command, readLab, reportToken } from "../../e2e/lab-server";
import { nextButton } from "../../e2e/tabs";
import { until } from "../../server/harness";
import { hallSize, voteEveryMs } from "../hall/lesson";
import { openDesktop, openPhone } from "../hall/pages";
import { buildCurrent } from "../hall/programs";
import { type Room, withServer } from "../hall/room";
import { pause } from "../hall/slow-motion";
import { launch } from "../launch";
import { emit, round } from "../results";
import { linkOfStudent } from "./hand-ins";

type Class = {
  readonly students: number;
  readonly room: Room;
  readonly browser: Browser;
  readonly time: <Value>(wait: string, work: () => Promise<Value>) => Promise<Value>;
};

const votingMs = 20_000;
const timeout = 600_000;
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
/** Playwright's own waits back off to half a second between looks. */
const sees = (page: Page, text: RegExp) =>
  page.waitForFunction((wanted) => wanted.test(document.body.textContent), text, { polling: 50, timeout });

export async function benchWaits(): Promise<void> {
  const programs = await buildCurrent();
  for (const students of [5, hallSize]) {
    async function time<Value>(wait: string, work: () => Promise<Value>): Promise<Value> {
      const startMs = performance.now();
      const value = await work();
      const seconds = round((performance.now() - startMs) / 1000, 2);
      emit({ bench: "waits", metric: `${wait}, ${students} students`, value: seconds, unit: "s", n: 1 });
      return value;
    }
    const browser = await launch();
    await withServer(programs, async (openRoom) => {
      const course = { students, room: await openRoom(), browser, time };
      await timeLesson(course);
      await timeRecords(course);
      await timeTakeHome(course);
      await timeReview(course);
      await timeSearch(course);
    }).finally(() => browser.close());
  }
}

/** A failover among three sites, then a partition with a site for as many students as can have one. */
async function timeLesson({ students, room, browser, time }: Class): Promise<void> {
  await room.seat(students - 1);
  const phone = await time("joining", () => openPhone(browser, room));
  const teacher = await openDesktop(browser, room.lab.consoleUrl);
  const projector = await openDesktop(browser, `${room.server.origin}/screen/${room.lab.code}`);
  const pod = () => room.snapshot().pods[0];
  for (const id of ["failover", "forty-sites"]) {
    await time(`the start of ${id}`, () => room.startAct(id));
    await room.students("predict");
    await nextButton(teacher).click({ trial: true });
    const arrivals = [room.students("whenStepEnds", `${id} predict`), phone.whenStepEnds(`${id} predict`)];
    await time(`Next to the last phone in ${id}`, () =>
      Promise.all([nextButton(teacher).click(), ...arrivals]),
    );
    await room.students("startVoting", voteEveryMs);
    await pause(votingMs);
    await until("the fault", () => pod()?.figures.failovers !== 0 || pod()?.sides.length === 2);
    await room.students("stopVoting");
    await room.students("takeTaps");
    await time(`the result of ${id}`, async () => {
      await nextButton(teacher).click();
      await sees(projector, /votes? (during the partition|(are|is) gone)/);
    });
    await time(`the full report of ${id}`, () => readLab(room.server, room.lab, "/report"));
  }
  await button(teacher, "What if?").click({ trial: true });
  await time("What if? in a lesson", async () => {
    await button(teacher, "What if?").click();
    await Promise.all([sees(teacher, /Split the class in two/), sees(projector, /What if\?/)]);
  });
  await command(room.server, room.lab, { do: "backToLesson" });
  while (!room.snapshot().lesson?.isOver) await command(room.server, room.lab, { do: "next" });
  room.close();
  for (const page of [phone.page, teacher, projector]) await page.close();
}

async function timeRecords({ room: { server, lab }, browser, time }: Class): Promise<void> {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  await time("the class report", async () => {
    await page.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
    await sees(page, /Watch the replay/);
  });
  await time("the replay of failover", async () => {
    await page.getByRole("link", { name: "Watch the replay" }).click();
    await sees(page, /Writes: \d+ acknowledged/);
  });
  async function timeWhatIf(id: string): Promise<void> {
    await time(`What if? in the replay of ${id}, first row`, async () => {
      await button(page, "What if?").click();
      await sees(page, /Simulating the other systems…/);
    });
    await time(`What if? in the replay of ${id}, other rows`, () => sees(page, /^(?!.*Simulating)/s));
    await button(page, "Back to the run").click();
  }
  await timeWhatIf("failover");
  await time("the replay of forty-sites", async () => {
    await page.getByLabel("Act", { exact: true }).selectOption({ index: 1 });
    await sees(page, /Writes: \d+ acknowledged/);
  });
  await timeWhatIf("forty-sites");
  await page.close();
}

async function timeTakeHome({ room, browser, time }: Class): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "faultline-bench-"));
  const file = join(folder, "take-home.html");
  const teacher = await openDesktop(browser, room.lab.consoleUrl);
  await button(teacher, "Download the take-home file").click();
  const download = teacher.getByRole("dialog").getByRole("button", { name: "Download the take-home file" });
  await download.click({ trial: true });
  await time("making the take-home file", async () => {
    const [saving] = await Promise.all([teacher.waitForEvent("download"), download.click()]);
    await saving.saveAs(file);
  });
  await teacher.close();
  const student = await browser.newPage({ offline: true });
  const session = await student.context().newCDPSession(student);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await time(
    `opening its ${round(statSync(file).size / 1e6, 2)} MB with the CPU throttled 4 times`,
    async () => {
      await student.goto(pathToFileURL(file).href, { waitUntil: "commit" });
      // The preview, which needs no script, has no links.
      await student.waitForFunction(() => document.links.length > 0, null, { polling: 50 });
    },
  );
  await student.close();
  rmSync(folder, { recursive: true });
}

async function timeReview({ students, room, browser, time }: Class): Promise<void> {
  const page = await openDesktop(browser, `${room.server.origin}/challenges/review`);
  const links = await Promise.all(Array.from({ length: students }, (_, n) => linkOfStudent(n)));
  await page.getByLabel("Students’ links").fill(links.join("\n"));
  await time("the homework review", async () => {
    await button(page, "Review").click();
    await page.waitForFunction((all) => document.querySelector("progress")?.value === all, students, {
      polling: 50,
      timeout,
    });
  });
  if (await page.getByText("could not be").isVisible()) throw new Error("some hand-ins were not reviewed");
  await page.close();
}

async function timeSearch({ room, browser, time }: Class): Promise<void> {
  const page = await openDesktop(browser, `${room.server.origin}/docs`);
  await time("the manual's search", async () => {
    await page.getByRole("searchbox").fill("split brain");
    await sees(page, /Glossary › Split brain/);
  });
  await page.close();
}
