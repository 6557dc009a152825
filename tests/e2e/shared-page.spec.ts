import { type BrowserContext, expect } from "@playwright/test";
import { limits } from "../../lib/protocol/limits";
import { test } from "./fixtures";
import { command, createLab, type LabServer } from "./lab-server";
import { expectText, lwwEditor, mergedEditor } from "./shared-page";
import { openDetails, openSeat, waitForMesh } from "./tabs";

async function openTwoSeats(context: BrowserContext, server: LabServer) {
  const lab = await createLab(server, { preset: "yjs", sites: 2 });
  const a = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  const b = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await waitForMesh([a, b]);
  await openDetails(a, b);
  return { lab, a, b };
}

test("a remote edit during IME composition leaves both students' text intact", async ({
  context,
  server,
}) => {
  const { a, b } = await openTwoSeats(context, server);
  const ime = await context.newCDPSession(a.page);
  for (const editor of [lwwEditor, mergedEditor]) {
    for (const [selected, kept] of [
      [3, "one "],
      [0, "one two"],
    ] as const) {
      await editor(a).fill("one two");
      await expectText(editor(b), "one two");
      for (let i = 0; i < selected; i += 1) await editor(a).press("Shift+ArrowLeft");
      await ime.send("Input.imeSetComposition", { text: "ねこ", selectionStart: 2, selectionEnd: 2 });
      await expectText(editor(b), `${kept}ねこ`);
      await editor(b).press("Home");
      await b.page.keyboard.type("my own ");
      await expectText(editor(a), `my own ${kept}ねこ`);
      await ime.send("Input.insertText", { text: "猫" });
      for (const tab of [a, b]) await expectText(editor(tab), `my own ${kept}猫`);
    }
  }
});

test("a remote deletion does not end an input method's composition", async ({ context, server }) => {
  const { a, b } = await openTwoSeats(context, server);
  const ime = await context.newCDPSession(a.page);
  for (const editor of [mergedEditor, lwwEditor]) {
    await editor(a).fill("one two");
    await expectText(editor(b), "one two");
    await ime.send("Input.imeSetComposition", { text: "ねこ", selectionStart: 2, selectionEnd: 2 });
    await expectText(editor(b), "one twoねこ");
    await editor(b).press("Home");
    await editor(b).press("Delete");
    await expectText(editor(a), "ne twoねこ");
    await ime.send("Input.insertText", { text: "猫" });
    for (const tab of [a, b]) await expectText(editor(tab), "ne two猫");
  }
});

test("undo after a remote edit removes only the student's own text, in both versions", async ({
  context,
  server,
}) => {
  const { lab, a, b } = await openTwoSeats(context, server);
  async function expectEverywhere(text: string): Promise<void> {
    for (const editor of [a, b].flatMap((tab) => [mergedEditor(tab), lwwEditor(tab)]))
      await expectText(editor, text);
  }
  await mergedEditor(a).fill("pizza");
  await expectEverywhere("pizza");
  await mergedEditor(b).press("Home");
  await b.page.keyboard.insertText("Hi! ");
  await expectEverywhere("Hi! pizza");
  await expect(mergedEditor(a)).toContainText(b.site, { ignoreCase: true });
  await mergedEditor(a).press("ControlOrMeta+z");
  await expectEverywhere("Hi! ");

  await command(server, lab, { do: "freeze" });
  await expect(a.page.getByRole("textbox", { name: /^Merged.*read-only/ })).toHaveValue("Hi! ");
  await command(server, lab, { do: "unfreeze" });
  await mergedEditor(a).press("ControlOrMeta+Shift+Z");
  await expectEverywhere("Hi! pizza");

  await command(server, lab, { do: "reset" });
  await expectEverywhere("");
  await mergedEditor(a).fill("fresh");
  await expectEverywhere("fresh");
});

test("a page that a merge has pushed over the length limit can still be shortened", async ({
  context,
  server,
}) => {
  const { lab, a, b } = await openTwoSeats(context, server);
  await command(server, lab, { do: "partition", groups: [[a.site], [b.site]] });
  await mergedEditor(a).fill("a".repeat(limits.pageChars));
  await mergedEditor(b).fill("b");
  await command(server, lab, { do: "heal" });
  await expect(mergedEditor(b)).toContainText("aaaa");
  await mergedEditor(b).press("c");
  await expect(b.page.getByText("limited to 16,384 characters")).toBeVisible();
  await mergedEditor(b).press("ControlOrMeta+a");
  await mergedEditor(b).press("c");
  for (const tab of [a, b]) await expectText(mergedEditor(tab), "c");
});

test("a phone loads the editor when the section is unfolded, and the CSP allows its styles", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { sites: 1 });
  const tab = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await tab.page.setViewportSize({ width: 390, height: 664 });
  await openDetails(tab);
  const section = tab.page.locator("details", { hasText: "Shared page" });
  await expect(section).toHaveText("Shared page");
  await section.click();
  await expect(mergedEditor(tab)).toHaveCSS("white-space", "break-spaces");
});
