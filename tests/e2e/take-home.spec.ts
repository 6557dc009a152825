import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { axeViolations } from "../a11y/axe-violations";
import { hasProgram } from "../support/programs";
import { unionCode } from "../support/submissions";
import { type FirefoxPage, findFirefox, startFirefox } from "./firefox";
import { test } from "./fixtures";
import { command, createLab, type LabServer, lessonReport, reportToken, startLabServer } from "./lab-server";
import { gotoHydrated, nextButton } from "./tabs";

const carts = must(lessonNamed("carts"), "a lesson");
const lesson = {
  name: "Carts </script><!-- & “more”",
  minutes: 10,
  acts: carts.acts.filter(({ id }) => id === "the-tent-is-back"),
  stops: [
    {
      id: "mine",
      title: "My question",
      minutes: 1,
      after: "the-tent-is-back",
      say: "A private note",
      question: { ask: "Is a replica a backup?", answers: ["Yes", "No"], right: 1 },
    },
  ],
};

let server: LabServer;
let folder: string;
let file: string;
let secrets: readonly string[];

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test.beforeAll(async ({ browser }) => {
  folder = mkdtempSync(join(tmpdir(), "take home #"));
  server = await startLabServer();
  const lab = await createLab(server, { lesson });
  secrets = [lab.key, lab.code, reportToken(lab), "A private note"];
  await command(server, lab, { do: "addBots", count: 4 });
  await command(server, lab, { do: "act", id: "the-tent-is-back", step: "break" });
  await expect
    .poll(async () => (await lessonReport(server, lab)).acts[0]?.result?.writes, { timeout: 120_000 })
    .toBeTruthy();
  await command(server, lab, { do: "act", id: "mine" });
  const teacher = await browser.newPage();
  teacher.setDefaultTimeout(30_000);
  await teacher.goto(`${server.origin}/console/${lab.code}#key=${lab.key}`);
  for (const step of ["Show the answer", "End the lesson"])
    await nextButton(teacher).filter({ hasText: step }).click();
  await button(teacher, "Download the take-home file").click();
  const dialog = teacher.getByRole("dialog");
  await dialog.getByRole("checkbox").first().waitFor();
  for (const box of await dialog.getByRole("checkbox").all()) await box.uncheck();
  await dialog.getByLabel("Grow-only set (G-Set)").check();
  await dialog.getByLabel("The cost of synchronous replication", { exact: true }).check();
  const saving = teacher.waitForEvent("download");
  await dialog.getByRole("button", { name: "Download the take-home file" }).click();
  file = join(folder, (await saving).suggestedFilename());
  await (await saving).saveAs(file);
  await teacher.close();
  await server.kill();
});
test.afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

/** Uses only what both browsers' drivers offer. It ends by downloading the hand-in. */
async function study({ read, press }: Pick<FirefoxPage, "read" | "press">): Promise<void> {
  const sees = (text: string) => expect.poll(() => read("document.body.innerText")).toContain(text);
  async function follow(text: string): Promise<void> {
    await sees(text);
    await read(`[...document.links].find((a) => a.innerText.includes(${JSON.stringify(text)})).click()`);
  }
  async function type(selector: string, text: string): Promise<void> {
    const field = `document.querySelector(${JSON.stringify(selector)})`;
    await expect.poll(() => read(`${field} !== null`)).toBe(true);
    await read(`${field}.focus(); document.execCommand("selectAll");
      document.execCommand("insertText", false, ${JSON.stringify(text)})`);
  }
  await sees("What most predicted");
  await follow("Lesson");
  await follow("Start");
  await sees("What happens to the tent");
  await read(`[...document.querySelectorAll("button")].find((b) => /comes back/.test(b.innerText)).click()`);
  await expect(async () => {
    await read(`for (const b of document.querySelectorAll("main button:not([aria-disabled=true])"))
      if (/^(Skip ahead|Add|Remove|Cut off|Heal)/.test(b.innerText)) b.click()`);
    expect(await read("document.body.innerText")).toContain("You were right");
  }).toPass({ intervals: [100], timeout: 120_000 });
  await follow("My question");
  await press("B No");
  await sees("Right.");

  await follow("Homework");
  await follow("Start: The cost of synchronous replication");
  for (const name of ["Crash London", "Cut the link between Virginia and Frankfurt", "Run to the end"])
    await press(name);
  await press("Choose a fix");
  await press("Asynchronous replication");
  await sees("Solved");
  await follow("Homework, 1 of 2");
  await follow("Continue: Grow-only set");
  await type(".cm-content", unionCode);
  await press("Run tests");
  await press("Next");
  await sees("2 of 2 solved");
  await press("Hand in");
  await type("dialog input", "Ada");
  await press("Download file");
}

async function expectFullMarks(page: Page, handIn: string): Promise<void> {
  await server.start();
  await gotoHydrated(page, `${server.origin}/challenges/review`);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Add files").click()]);
  await chooser.setFiles([handIn, file]);
  await expect(page.locator("tbody tr")).toHaveText([/Ada2 of 2/, /This is the page itself/]);
  await server.kill();
}

test("the file is small, holds no secret and shows the report without scripts", async ({ browser }) => {
  expect(statSync(file).size).toBeLessThan(6_000_000);
  const html = readFileSync(file, "utf8");
  expect(secrets.filter((secret) => html.includes(secret))).toEqual([]);
  const page = await browser.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByText("open this file in a browser on a computer")).toBeInViewport();
  await expect(page.getByRole("main")).toContainText(/Carts <\/script><!--.*Takeaways.*Tent, back/);
  await expect(page.getByRole("link")).toHaveCount(0);
});

for (const storage of ["allowed", "blocked"])
  test(`offline and with storage ${storage}, a student studies and hands in`, async ({ browser, page }) => {
    const student = await browser.newPage({ offline: true, reducedMotion: "reduce" });
    student.setDefaultTimeout(30_000);
    const problems: string[] = [];
    student.on("request", (each) => /^(blob|data):/.test(each.url()) || problems.push(each.url()));
    student.on("pageerror", ({ message }) => problems.push(message));
    if (storage === "blocked")
      await student.addInitScript(`for (const name of ["localStorage", "sessionStorage"])
        Object.defineProperty(window, name, { get() { throw new DOMException("blocked", "SecurityError"); } })`);
    await student.goto(pathToFileURL(file).href);
    await expect(student.getByText("This preview cannot run")).toBeHidden();
    const saving = student.waitForEvent("download", { timeout: 0 });
    await study({ read: (code) => student.evaluate(code), press: (name) => button(student, name).click() });
    const handIn = await (await saving).path();
    expect(problems).toEqual([pathToFileURL(file).href]);
    await button(student, "Close").click();
    await expect(student.getByText("cannot store your progress")).toHaveCount(storage === "blocked" ? 1 : 0);
    expect(await axeViolations(student)).toEqual([]);
    await student.reload();
    await expect(
      student.getByRole("heading", { name: `${storage === "blocked" ? 0 : 2} of 2 solved` }).last(),
    ).toBeVisible();
    await expectFullMarks(page, handIn);
  });

test("the same in Firefox", async ({ page }) => {
  const program = findFirefox();
  test.skip(!hasProgram("firefox", program), "no Firefox on this machine");
  const firefox = await startFirefox(program ?? "");
  try {
    await study(await firefox.open(pathToFileURL(file).href));
    await expect.poll(() => readdirSync(firefox.downloads)).toEqual(["faultline-progress-ada.json"]);
    await expectFullMarks(page, join(firefox.downloads, "faultline-progress-ada.json"));
  } finally {
    firefox.close();
  }
});
