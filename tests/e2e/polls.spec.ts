import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { shortLesson } from "./short-lesson";
import { nextButton, openSeat, pressNext, showTakeaway } from "./tabs";

const [base] = shortLesson.acts;
const act = {
  ...base,
  terms: [{ term: "Replica", text: "A server with a copy of the data." }],
  cities: 3,
  traffic: { ratePerSec: 5, readShare: 0 },
  choice: {
    ask: "Which system?",
    requirements: [{ text: "Save within a second", metric: "answeredWithin1sShare", atLeast: 0.5 }],
    options: [
      { label: "CRDT", cluster: { preset: "yjs" } },
      { label: "Synchronous", cluster: { preset: "postgres-sync" } },
    ],
  },
  predict: { ...base?.predict, order: [1, 0] },
  break: [{ afterMs: 500, do: "link", from: "$all", to: "$all", delayMs: 700 }],
  seeMs: 5000,
  result: "failover",
  check: {
    ask: "Who waits for a replica?",
    answers: ["Nobody", "The primary"],
    order: [1, 0],
    right: 1,
    why: ["Somebody has to.", "It needs a second copy."],
  },
};
const lesson = { ...shortLesson, opening: "How fast is a write?", acts: [act] };

const headline = (page: Page) => page.getByRole("heading", { level: 1 });
const button = (page: Page, name: string) => page.getByRole("button", { name });

test("a class chooses twice, votes again and answers a check, led by a clicker", async ({
  page: teacher,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson });
  await teacher.goto(lab.consoleUrl);
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  const { page: phone } = await openSeat(context, lab.seatUrl);
  await phone.setViewportSize({ width: 390, height: 844 });
  await command(server, lab, { do: "addBots", count: 2 });
  const shows = (text: string | RegExp) => expect(projector.getByRole("main")).toContainText(text);
  async function nextShows(text: string | RegExp): Promise<void> {
    await pressNext(teacher, "PageDown");
    await shows(text);
  }
  async function vote(name: string): Promise<void> {
    await button(phone, name).click();
    await expect(projector.getByText(/1\s*of 1 has/)).toBeVisible();
  }

  await nextShows(lesson.opening);
  await nextShows("A server with a copy of the data.");
  await pressNext(teacher, "ArrowDown");
  await shows("You choose.");
  await expect(teacher.frameLocator("iframe").locator("main")).toContainText("You choose.");
  await expect(teacher.getByText(act.choice.ask)).toBeInViewport();
  await expect(button(teacher, "Skip act")).toBeInViewport();
  await vote("B: Synchronous");
  await nextShows("run “Synchronous”");
  await nextShows("“Synchronous” failed.");
  await expect(nextButton(teacher)).toContainText("Choose again");
  await nextShows("Choose again");
  await expect(phone.getByRole("button", { pressed: true })).toHaveCount(0);
  await vote("B: Synchronous");
  await button(teacher, "Use A").click();
  await shows("run “CRDT”");

  await expect(projector.getByRole("listitem")).toHaveText(["AHardly", "BCertainly"]);
  await vote("A: Hardly");
  await expect(button(teacher, "Discuss and answer again")).toBeVisible();
  await teacher.keyboard.press("b");
  await expect(phone.getByRole("status")).toHaveText(/again.*first answer.* A\b/s);
  await vote("B: Certainly");
  await nextShows("“CRDT” worked.");
  await shows("(0 before the discussion)");
  for (const page of [projector, phone])
    await expect(page.getByRole("row")).toHaveText([/Save within/, /CRDT✓/, /Synchronous✗/]);

  await showTakeaway(teacher, "PageDown");
  await nextShows(act.check.ask);
  await vote("B: Nobody");
  await phone.reload();
  await expect(button(phone, "B: Nobody")).toHaveAttribute("aria-pressed", "true");
  await nextShows(/0 of 1 .*right.* is A\b/s);
  await expect(headline(phone)).toHaveText(/answer is A\b/);
  for (const why of act.check.why) await expect(phone.getByText(why)).toBeVisible();
  await nextShows(/Which system\?CRDT Failed: Synchronous\./);
  await nextShows("Convergence");
});
