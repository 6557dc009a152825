import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { dataLossSolution, linkWith, unionCode } from "../support/submissions";
import { test } from "./fixtures";

test("homework is set, moved to a phone, handed in and reviewed", { tag: "@gate" }, async ({
  page,
  server,
}) => {
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await page.setViewportSize({ width: 360, height: 740 });
  const work = {
    challenges: { "async-data-loss": dataLossSolution },
    exercises: { trip: { versions: [unionCode], solved: true } },
  };
  await page.goto(`${await linkWith(work, server.origin)}).`);
  await press("Add to my progress");

  await press("Set homework");
  await page.getByLabel("Asynchronous replication", { exact: true }).check();
  await page.getByLabel("Grow-only set (G-Set)").check();
  await page.goto(await page.getByLabel("Homework link (2 selected)").inputValue());
  await expect(page.getByRole("heading", { name: "2 of 2 solved" })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);

  await press("Hand in");
  await page.getByLabel("Your name").fill("=<b>Ada</b>");
  await expect(page.getByLabel("Progress link")).toHaveValue(/#progress/);
  const link = await page.getByLabel("Progress link").inputValue();
  await press("Close");

  await page.getByRole("link", { name: "Homework review" }).click();
  await expect(page.getByRole("link", { name: "Back to the homework set" })).toBeVisible();
  const falseClaim = await linkWith({
    name: "Bo",
    exercises: { trip: { versions: ["function merge(a, b) { return b; }"], solved: true } },
  });
  await page.getByLabel("Students’ links").fill(`Cy: ${link.slice(0, -20)}\nMine is ${link}.\n${falseClaim}`);
  await press("Review");
  await expect(page.locator("tbody tr")).toHaveText([
    /Cy.*damaged/,
    /=<b>Ada<\/b>2 of 2/,
    /Bo0 of 2.*Not solved/,
  ]);
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  const [download] = await Promise.all([page.waitForEvent("download"), press("Download CSV")]);
  expect(readFileSync(await download.path(), "utf8")).toMatch(/\n'=<b>Ada<\/b>,.*,2,0,2,Solved,Solved,/);
});

test("a form's marks are filled into Canvas's gradebook, by the column that the teacher chooses", async ({
  page,
  server,
}) => {
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const exported = [
    "\ufeffStudent,ID,SIS Login ID,Section,Essay (7),Faultline (8)",
    "Points Possible,,,,10.00,15.00",
    '"Lee, Ann",31,al1,A,9.00,',
    '"Lee, Ann",32,al2,A,8.00,\r\n',
  ].join("\r\n");
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.origin}/challenges/review?set=async-data-loss,trip`);
  await expect(page.getByRole("link", { name: "Back to the homework set" })).toBeVisible();
  const link = await linkWith({ challenges: { "async-data-loss": dataLossSolution } });
  await page.getByLabel("Students’ links").fill(`Name,Account,Link\nAnn Lee,al2,${link}`);
  await press("Review");
  await expect(page.locator("tbody tr")).toHaveText([/Ann Lee1 of 2/]);

  const gradebook = page.getByRole("region", { name: "Gradebook" });
  await gradebook
    .locator("input[type=file]")
    .setInputFiles({ name: "grades.xlsx", mimeType: "application/zip", buffer: Buffer.from("PK") });
  await expect(gradebook.getByRole("alert")).toContainText("workbook");
  await gradebook
    .locator("input[type=file]")
    .setInputFiles({ name: "grades.csv", mimeType: "text/csv", buffer: Buffer.from(exported) });
  await page.getByLabel("Column to fill in").selectOption({ label: "Faultline (8), out of 15" });
  await expect(gradebook).toContainText("Lee, Ann (31) or Lee, Ann (32)");
  await page.getByLabel("Student ID").selectOption({ label: "Account" });
  await expect(page.getByRole("rowheader")).toContainText(/al2/i);
  await expect(gradebook.getByRole("listitem")).toHaveText([/Lee, Ann \(31\).*No hand-in/]);
  const [download] = await Promise.all([page.waitForEvent("download"), press("Download for Canvas")]);
  expect(readFileSync(await download.path(), "utf8")).toBe(
    '\ufeffStudent,ID,SIS Login ID,Section,Faultline (8)\r\n"Lee, Ann",32,al2,A,7.5\r\n',
  );
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test("pasted messages are marked against the set in their links, and Moodle's zeros are listed", async ({
  page,
  server,
}) => {
  const linkTo = async (set: string, work: Parameters<typeof linkWith>[0]) =>
    (await linkWith(work)).replace("#", `?set=${set}#`);
  const solved = { challenges: { "async-data-loss": dataLossSolution } };
  const messages = [
    `Hi Prof, here is my link\n${await linkTo("async-data-loss,trip", solved)}\nThanks, Ana Lee`,
    `Bo Ito: ${await linkTo("async-data-loss,trip", {})} Cy Oz: ${await linkTo("async-data-loss", { ...solved, name: "Cy Oz" })}`,
  ];
  await page.goto(`${server.origin}/challenges/review`);
  await page.getByLabel("Students’ links").fill(messages.join("\n\n"));
  await page.getByRole("button", { name: "Review", exact: true }).click();
  await expect(page.locator("tbody tr")).toHaveText([
    /Ana Lee1 of 2/,
    /Bo Ito0 of 2/,
    /Cy OzMade for a different set.*1 of 2/,
  ]);
  await page.getByLabel("Homework set").selectOption({ index: 1 });
  await expect(page.locator("tbody tr")).toHaveText([/1 of 1/, /0 of 1/, /1 of 1/]);

  const worksheet = [
    "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)",
    ...["Ana Lee", "Bo Ito"].map((name, n) => `Participant ${n + 1},${name},Submitted,,10.00,Yes,-`),
  ];
  const gradebook = page.getByRole("region", { name: "Gradebook" });
  await gradebook
    .locator("input[type=file]")
    .setInputFiles({ name: "grades.csv", mimeType: "text/csv", buffer: Buffer.from(worksheet.join("\n")) });
  await page.getByLabel("Match by name").check();
  await expect(gradebook.getByRole("status")).toHaveText(/1 of 2.*by hand: 1/);
  await expect(gradebook.getByRole("listitem").first()).toContainText("Bo Ito (2)");
  expect(await axeViolations(page)).toEqual([]);
});

test("on a phone, the set follows the student to the hand-in, and Start again forgets the answer", async ({
  page,
  server,
}) => {
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${server.origin}/challenges/sync-blocks-writes?set=sync-blocks-writes,payments,cart`);
  await press("Crash London");
  await expect(page.getByRole("button", { name: "Run to the end" })).toBeInViewport();
  await press("Cut the link between Virginia and Frankfurt");
  await press("Run to the end");
  await press("Choose a fix");
  await expect(page.getByRole("group", { name: "Fixes" })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("button", { name: "Hand in" })).toBeHidden();
  await press("Asynchronous replication");
  await expect(page.getByText("This address may not work tomorrow")).toBeVisible();
  await expect(page.getByRole("heading", { name: /^Solved.*costs/ })).toBeVisible();
  await expect(page.getByRole("row", { name: /Virginia is then destroyed 0 \d+ worse/ })).toBeVisible();
  await expect(page.getByRole("link", { name: "Next challenge" })).toBeInViewport();

  await page.getByRole("link", { name: "Homework, 1 of 3" }).click();
  // The prerendered list is the whole course, until the page has read its address.
  const exercise = page.getByRole("list", { name: "Merge exercises" }).getByRole("link");
  await expect(exercise).toHaveCount(1);
  await exercise.click();
  await press("Hand in");
  await expect(page.getByRole("dialog")).toContainText(/solved 1 of 3.*no marks for.*Not started/);
  await expect(page.getByRole("button", { name: "Download file" })).toBeDisabled();
  await expect(page.getByLabel("Progress link")).toHaveValue("");
  await page.getByLabel("Your name").fill("Ada");
  await expect(page.getByLabel("Progress link")).toHaveValue(/set=.*#progress/);
  await page.goto((await page.getByLabel("Progress link").inputValue()).replace("#", "%23"));
  await press("Review as a teacher");
  await expect(page.locator("tbody tr")).toHaveText([/1 of 3/]);

  await page.getByRole("link", { name: "Back to the homework set" }).click();
  await press("Start again");
  await press("Delete");
  await page.getByRole("link", { name: /^Start: / }).click();
  await expect(page.getByText("No moves")).toBeVisible();
});

test("with storage blocked, the page offers a file that is marked without the homework link", async ({
  page,
  server,
}) => {
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new DOMException("blocked", "SecurityError");
      },
    }),
  );
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${server.origin}/challenges/raft-durability?set=raft-durability,trip`);
  await press("The claim is true");
  await expect(page.getByRole("alert").filter({ hasText: "cannot store your progress" })).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent("download"), press("Download progress file")]);

  await page.goto(`${server.origin}/challenges/review`);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press("Add files")]);
  await chooser.setFiles(await download.path());
  await expect(page.locator("tbody tr")).toHaveText([/1 of 2/]);
});
