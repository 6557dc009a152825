import type { Browser, Page } from "@playwright/test";
import { command, reportToken } from "../../e2e/lab-server";
import { until } from "../../server/harness";
import { launch } from "../launch";
import { acknowledged, audit, describeAnswers, type Ledger, sum } from "./ledger";
import { openDesktop, openPhone, type Phone, watchVoteCount } from "./pages";
import { buildCurrent } from "./programs";
import { describeLoad, type Room, readUsage, withServer } from "./room";
import { pause } from "./slow-motion";

type LectureOptions = {
  readonly students: number;
  readonly everyMs: number;
  /** Plays only a partition, with a site in every city. */
  readonly hasFortySites?: true;
  /** Saves screenshots as `pictures/NAME-….png`, outside the timed periods. */
  readonly pictures?: string;
};

type Lecture = LectureOptions & {
  readonly room: Room;
  readonly browser: Browser;
  readonly projector: Page;
  readonly phones: readonly Phone[];
  /** For each press of Next, the time until the last student had it. */
  readonly nextMs: number[];
  /** The time until the server answered, which it does after sending the step to every seat. */
  readonly answerMs: number[];
};

/** How long results and receipts may take to agree with the ledger. */
const settleMs = 10_000;

/** Plays a failover act and a partition act. The projector and the first and last student use a real browser. */
export async function playLecture(options: LectureOptions) {
  const browser = await launch();
  try {
    return await withServer(await buildCurrent(), async (openRoom) => {
      const room = await openRoom();
      const first = await openPhone(browser, room);
      await room.seat(options.students - 2);
      const phones = [first, await openPhone(browser, room)];
      const projector = await openDesktop(browser, `${room.server.origin}/screen/${room.lab.code}`);
      const lecture: Lecture = { ...options, room, browser, projector, phones, nextMs: [], answerMs: [] };
      await projector.waitForLoadState("networkidle");
      await savePictures(lecture, "lobby");
      const acts = options.hasFortySites ? [] : [await playFailover(lecture)];
      const partition = await playPartition(lecture);
      acts.push(partition);
      const falseDeaths = [...room.falseDeaths];
      await saveTeacherPictures(lecture);
      return {
        partition,
        falseDeaths,
        nextMs: lecture.nextMs,
        answerMs: lecture.answerMs,
        saved: sum(acts.map(({ saved }) => saved)),
        problems: acts.flatMap(({ problems }) => problems),
        summary: acts.map(({ summary }) => summary).join("; "),
      };
    });
  } finally {
    await browser.close();
  }
}

async function playFailover(lecture: Lecture) {
  const { room } = lecture;
  await beginAct(lecture, "failover");
  await startVoting(lecture);
  await pressNext(lecture);
  await until("the failover", () => room.snapshot().pods[0]?.figures.failovers !== 0);
  await pause(3_000);
  const ledger = await stopVoting(lecture);
  return finishAct(lecture, "failover", ledger);
}

/** Voting starts once the network is partitioned, so that the projector's counts include every vote. */
async function playPartition(lecture: Lecture) {
  const { room } = lecture;
  const id = lecture.hasFortySites ? "forty-sites" : "five-sites";
  await beginAct(lecture, id);
  await pressNext(lecture);
  await until("the partition", () => room.snapshot().pods[0]?.sides.length === 2);
  const readCounts = await watchVoteCount(lecture.projector);
  await pause(1_000);
  const from = await readUsage(room);
  await startVoting(lecture);
  await pause(Math.max(10_000, (room.snapshot().lesson?.act?.turnMs ?? 0) + 1_000));
  const load = describeLoad(from, await readUsage(room));
  const notices = await Promise.all(lecture.phones.map(({ page }) => page.getByText("Your turn in").count()));
  const ledger = await stopVoting(lecture);
  const tappedAt = acknowledged(ledger.flat())
    .map(({ atMs }) => atMs)
    .sort((a, b) => a - b);
  const counts = await settle(readCounts, (shown) => (shown.at(-1)?.votes ?? 0) >= tappedAt.length);
  // The projector shows only totals, so the nth vote counts as shown when the total reaches n.
  const voteMs = tappedAt.map(
    (atMs, i) => (counts.find(({ votes }) => votes > i)?.atMs ?? Number.POSITIVE_INFINITY) - atMs,
  );
  return {
    ...(await finishAct(lecture, id, ledger)),
    ledger,
    voteMs,
    load,
    showsCountdown: notices.some((count) => count > 0),
  };
}

async function beginAct(lecture: Lecture, id: string): Promise<void> {
  await (lecture.hasFortySites ? lecture.room.startAct(id) : pressNext(lecture));
  await lecture.room.whenFormed(id);
  await lecture.room.students("predict");
  await until(
    "the predictions",
    () => lecture.room.snapshot().lesson?.act?.answered === lecture.students - 2,
  );
  await savePictures(lecture, `${id}-predict`);
}

async function finishAct(lecture: Lecture, id: string, ledger: Ledger) {
  const { room, phones } = lecture;
  await savePictures(lecture, `${id}-see`);
  await pressNext(lecture);
  async function check() {
    const result = await until(
      "the result",
      () => room.snapshot().lesson?.acts.find((act) => act.id === id)?.result,
    );
    const receipts = [...(await room.students("receipts")), ...phones.map((phone) => phone.receipts())];
    return {
      saved: result.writes.saved,
      problems: audit(ledger, receipts, result).map((problem) => `${id}, ${problem}`),
      summary: `${id}: ${describeAnswers(ledger)}, ${result.writes.lost} lost`,
      // All the acts lose votes, so a result without losses is from before the sites had merged.
      isFinal: result.writes.lost > 0 && (id === "failover" || result.missing.length === 0),
    };
  }
  const checked = await settle(check, ({ problems, isFinal }) => isFinal && problems.length === 0);
  await lecture.projector.getByRole("heading", { name: /votes (during the partition|are gone)/ }).waitFor();
  await savePictures(lecture, `${id}-result`);
  return checked;
}

/** Polls until the value is as expected or time is up, and returns it either way. */
async function settle<T>(read: () => Promise<T>, isExpected: (value: T) => boolean): Promise<T> {
  const deadline = Date.now() + settleMs;
  for (;;) {
    const value = await read();
    if (isExpected(value) || Date.now() > deadline) return value;
    await pause(500);
  }
}

async function pressNext({ room, phones, nextMs, answerMs }: Lecture): Promise<void> {
  const act = room.snapshot().lesson?.act;
  const step = `${act?.id} ${act?.step}`;
  const arrivals = Promise.all([
    room.students("whenStepEnds", step),
    ...phones.map((phone) => phone.whenStepEnds(step)),
  ]);
  // Let the watchers start before the clock does.
  await pause(200);
  const pressedAt = Date.now();
  await command(room.server, room.lab, { do: "next" });
  answerMs.push(Date.now() - pressedAt);
  nextMs.push(Math.max(...(await arrivals)) - pressedAt);
}

async function startVoting({ room, phones, everyMs }: Lecture): Promise<void> {
  await Promise.all([
    room.students("startVoting", everyMs),
    ...phones.map((phone) => phone.startVoting(everyMs)),
  ]);
}

async function stopVoting({ room, phones }: Lecture): Promise<Ledger> {
  await Promise.all([room.students("stopVoting"), ...phones.map((phone) => phone.stopVoting())]);
  const taps = await room.students("takeTaps");
  // A page reports only completed operations, so give its last one time to complete.
  await pause(1_000);
  return [...taps, ...(await Promise.all(phones.map((phone) => phone.takeTaps())))];
}

async function savePictures({ pictures, projector, phones }: Lecture, moment: string): Promise<void> {
  if (pictures === undefined) return;
  await projector.screenshot({ path: `pictures/${pictures}-${moment}-projector.png` });
  for (const [i, { page }] of phones.entries())
    await page.screenshot({ path: `pictures/${pictures}-${moment}-seat-${i + 1}.png` });
}

async function saveTeacherPictures({ pictures, browser, room: { server, lab } }: Lecture): Promise<void> {
  if (pictures === undefined) return;
  const urls = { console: lab.consoleUrl, report: `${server.origin}/report/${lab.code}#${reportToken(lab)}` };
  for (const [name, url] of Object.entries(urls)) {
    const page = await openDesktop(browser, url);
    await page.getByText("partition").first().waitFor({ state: "attached" });
    await page.waitForLoadState("networkidle");
    await page.screenshot({ path: `pictures/${pictures}-${name}.png`, fullPage: true });
  }
}
