/** Pictures of the built pages on a real server. Each function leaves its page ready to be photographed. */
import { expect, type Page } from "@playwright/test";
import { command, createLab, type LabServer, lessonReport, reportToken } from "../e2e/lab-server";
import { openClass, pressNextUntil, until, waitForMesh } from "../e2e/tabs";
import { dataLossSolution, linkWith, unionCode } from "../support/submissions";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

/** Presses Vote in each tab that offers it. */
async function vote(tabs: readonly { readonly page: Page }[]): Promise<void> {
  for (const { page } of tabs)
    await page
      .getByRole("button", { name: /^Vote/ })
      .evaluateAll(([button]: HTMLElement[]) => button?.click());
}

/** A class of 30, of which three are tabs, with the predictions for a failover in. */
async function classAtPrediction(page: Page, server: LabServer) {
  const lab = await createLab(server, { lesson: "taster" });
  const tabs = await openClass(page.context(), server, lab, 3);
  await command(server, lab, { do: "addBots", count: 27 });
  await command(server, lab, { do: "act", id: "leader-dies", step: "predict" });
  for (const [i, tab] of tabs.entries()) {
    await tab.page.getByText(/Choose one of \d answers/).waitFor();
    await tab.page.evaluate(`faultline.answer(${i % 2})`);
  }
  return { lab, tabs };
}

export const liveShots: Readonly<Record<string, (page: Page, server: LabServer) => Promise<unknown>>> = {
  lessons: (page) => page.goto("/lessons"),
  async editor(page) {
    await page.goto("/lesson?from=taster");
    await page.getByRole("button", { name: "Watch a run" }).waitFor();
  },
  async sandbox(page) {
    await page.goto("/solo");
    await page.waitForFunction(() => "faultline" in window);
    await page
      .getByLabel("Elapsed time")
      .getByText(/0:0[3-9]/)
      .waitFor();
    await page.getByRole("button", { name: /^Frankfurt/ }).click();
    await page
      .getByRole("region", { name: "Faults for Frankfurt" })
      .getByRole("button", { name: "Crash" })
      .click();
    await page
      .getByLabel("Elapsed time")
      .getByText(/0:[12]\d/)
      .waitFor();
    await page.getByText("Nobody can write").waitFor({ state: "hidden" });
  },
  async comparison(page) {
    await page.goto("/learn#site-fails");
    await page.getByRole("status").getByText("Nobody could write for").waitFor();
  },
  async challenge(page) {
    await page.goto("/challenges/async-data-loss");
    await press(page, "Cut the link between Virginia and London");
    await page.getByText("4 writes from Virginia stopped here").waitFor();
  },
  async "merge-exercise"(page) {
    await page.goto("/merge?exercise=cart");
    await page.getByText("but the cart has").first().waitFor();
    await press(page, "Run tests");
    await page.getByText(/^\d+ of 200$/).waitFor();
  },
  async "homework-review"(page) {
    const challenges = { "async-data-loss": dataLossSolution };
    const exercises = { trip: { versions: [unionCode], solved: true } };
    const work = [
      { name: "Student 1", challenges, exercises },
      { name: "Student 2", challenges },
      { name: "Student 3", exercises },
    ];
    const links = await Promise.all(work.map((each) => linkWith(each)));
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto("/challenges/review?set=async-data-loss,trip");
    await page.getByRole("link", { name: "Back to the homework set" }).waitFor();
    await page.getByLabel("Students’ links").fill(links.join("\n"));
    await press(page, "Review");
    await page.getByRole("row", { name: /Student 3.*1 of 2/ }).waitFor();
  },
  async try(page) {
    await page.goto("/try");
    await page.getByText("Mumbai is the primary.").waitFor();
    await press(page, "Close Mumbai");
    await page.getByText("took over in").waitFor();
  },
  async rehearsal(page) {
    await page.goto("/practice");
    await page.getByText("Press Next to start.").waitFor();
    await pressNextUntil(page, "Close predictions");
  },
  async "free-lab"(page, server) {
    const lab = await createLab(server, { preset: "postgres-async", oneCluster: true });
    const tabs = await openClass(page.context(), server, lab, 4);
    await waitForMesh(tabs);
    await command(server, lab, { do: "addBots", count: 26 });
    await page.goto(lab.consoleUrl);
    await vote(tabs);
    for (const tab of tabs) await until(tab, "has every vote", ({ keys }) => keys.votes === tabs.length);
    await page.getByText("30 sites").first().waitFor();
    await press(page, "Split the class in two");
    await vote(tabs);
    await page.locator("[data-part=kept]").first().waitFor();
  },
  async console(page, server) {
    await page.goto((await classAtPrediction(page, server)).lab.consoleUrl);
    await page.frameLocator("iframe").getByText("have answered").first().waitFor();
  },
  async report(page, server) {
    const { lab, tabs } = await classAtPrediction(page, server);
    await command(server, lab, { do: "next" });
    async function voteAndCheck(): Promise<boolean> {
      await vote(tabs);
      return (await lessonReport(server, lab)).acts.some(({ result }) => result);
    }
    await expect.poll(voteAndCheck, { timeout: 120_000 }).toBe(true);
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.goto(`/report/${lab.code}#${reportToken(lab)}`, { waitUntil: "networkidle" });
  },
};
