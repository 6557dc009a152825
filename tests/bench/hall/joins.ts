import { launch } from "../launch";
import { quantile, round } from "../results";
import { describeAnswers } from "./ledger";
import { hallSize, voteEveryMs } from "./lesson";
import { openPhone } from "./pages";
import { buildCurrent } from "./programs";
import { describeLoad, type Room, readUsage, withServer } from "./room";
import { emitProblems } from "./rows";

/** A hall joins from one address, with empty caches, while a class of 40 votes through a primary on the same server. */
export async function benchJoins(): Promise<void> {
  await withServer(await buildCurrent(), async (openRoom) => {
    const [running, hall, sample] = [await openRoom(), await openRoom(), await openRoom()];
    const files = (await listSeatFiles(sample)).map((url) => url.replace(sample.lab.code, hall.lab.code));
    await running.seat(40);
    await running.startAct("failover");
    await running.students("startVoting", voteEveryMs);
    const from = await readUsage(hall);
    const joins = await hall.students("join", hallSize, 30_000, files);
    const to = await readUsage(hall);
    const [extra] = await hall.students("join", 1, 0, []);
    const problems = [
      ...joins.flatMap(({ refusal }) => refusal ?? []),
      ...running.falseDeaths,
      ...(running.snapshot().pods[0]?.figures.failovers === 0 ? [] : ["the running class failed over"]),
    ];
    const notes = [
      `${files.length} files each, all joined in ${round((to.atMs - from.atMs) / 1000)} s`,
      `p95 ${round(
        quantile(
          joins.map(({ tookMs }) => tookMs),
          0.95,
        ),
        0,
      )} ms per join`,
      describeLoad(from, to),
      `the running class: ${describeAnswers(await running.students("takeTaps"))}`,
      `student 301: ${extra?.refusal ?? "admitted"}`,
    ];
    emitProblems("300 joins in 30 s: refusals and false failovers", problems, joins.length, notes.join("; "));
  });
}

/** What a real browser downloads to take a seat, including its preload. */
async function listSeatFiles(room: Room): Promise<readonly string[]> {
  const browser = await launch();
  try {
    const { page, files } = await openPhone(browser, room);
    await page.waitForLoadState("networkidle");
    return files();
  } finally {
    await browser.close();
  }
}
