import { type BrowserContext, expect } from "@playwright/test";
import { limits } from "../../lib/protocol/limits";
import { test as classroomTest } from "./classroom";
import { test } from "./fixtures";
import { command, createLab, type LabServer } from "./lab-server";
import { expectLwwText, expectText, lwwVersion, mergedEditor } from "./shared-page";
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
  for (const [selected, kept] of [
    [3, "one "],
    [0, "one two"],
  ] as const) {
    await mergedEditor(a).fill("one two");
    await expectText(mergedEditor(b), "one two");
    for (let i = 0; i < selected; i += 1) await mergedEditor(a).press("Shift+ArrowLeft");
    await ime.send("Input.imeSetComposition", { text: "ねこ", selectionStart: 2, selectionEnd: 2 });
    await expectText(mergedEditor(b), `${kept}ねこ`);
    await mergedEditor(b).press("Home");
    await b.page.keyboard.type("my own ");
    await expectText(mergedEditor(a), `my own ${kept}ねこ`);
    await ime.send("Input.insertText", { text: "猫" });
    for (const tab of [a, b]) await expectText(mergedEditor(tab), `my own ${kept}猫`);
  }
});

test("a remote deletion does not end an input method's composition", async ({ context, server }) => {
  const { a, b } = await openTwoSeats(context, server);
  const ime = await context.newCDPSession(a.page);
  await mergedEditor(a).fill("one two");
  await expectText(mergedEditor(b), "one two");
  await ime.send("Input.imeSetComposition", { text: "ねこ", selectionStart: 2, selectionEnd: 2 });
  await expectText(mergedEditor(b), "one twoねこ");
  await mergedEditor(b).press("Home");
  await mergedEditor(b).press("Delete");
  await expectText(mergedEditor(a), "ne twoねこ");
  await ime.send("Input.insertText", { text: "猫" });
  for (const tab of [a, b]) await expectText(mergedEditor(tab), "ne two猫");
});

test("undo after a remote edit removes only the student's own text, in both versions", async ({
  context,
  server,
}) => {
  const { lab, a, b } = await openTwoSeats(context, server);
  async function expectEverywhere(text: string): Promise<void> {
    for (const tab of [a, b]) {
      await expectText(mergedEditor(tab), text);
      await expectLwwText(tab, text);
    }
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
  await expect(b.page.getByText("16,384 characters")).toBeVisible();
  await mergedEditor(b).press("ControlOrMeta+a");
  await mergedEditor(b).press("c");
  for (const tab of [a, b]) await expectText(mergedEditor(tab), "c");
});

test("a phone opens the editor when the section is unfolded, and the CSP allows its styles", async ({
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

test("the page survives a closed or killed tab and a crash, but not a lost disk", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs", sites: 1 });
  const url = `${server.origin}/lab/${lab.code}`;
  async function openPage() {
    const opened = await openSeat(context, url);
    await opened.page.getByRole("button", { name: "Shared page" }).click();
    return opened;
  }
  const closed = await openPage();
  await mergedEditor(closed).fill("only here");
  await closed.page.close();
  const killed = await openPage();
  await expectText(mergedEditor(killed), "only here");
  await mergedEditor(killed).fill("still here");
  await expectLwwText(killed, "still here");
  const crash = killed.page.waitForEvent("crash");
  await expect(killed.page.goto("chrome://crash")).rejects.toThrow();
  await crash;
  const tab = await openPage();
  await expectText(mergedEditor(tab), "still here");
  for (const [disk, text] of [
    ["kept", "edited"],
    ["lost", ""],
  ] as const) {
    await mergedEditor(tab).fill("edited");
    await command(server, lab, { do: "crash", site: tab.site, disk });
    await expect(mergedEditor(tab)).toBeHidden();
    await command(server, lab, { do: "restart", site: tab.site });
    await expectText(mergedEditor(tab), text);
    await expectLwwText(tab, text);
  }
});

classroomTest(
  "an offline edit is marked as dropped, and is projected only after the teacher has seen it",
  async ({ classroom: { server, newPhone }, context, page: teacher }) => {
    const lab = await createLab(server, { preset: "yjs", sites: 2 });
    async function join() {
      const phone = await newPhone({ viewport: { width: 390, height: 700 } });
      return { phone, site: await phone.scan(lab.code), page: phone.page() };
    }
    const a = await join();
    const editorDownload = a.page.waitForResponse(
      async (file) => file.url().endsWith(".js") && (await file.text()).includes("cm-ySelectionInfo"),
    );
    const b = await join();
    await waitForMesh([a, b]);
    await editorDownload;
    await b.page.getByRole("button", { name: "Shared page" }).click();
    await mergedEditor(b).fill("Our list");
    await teacher.goto(`${server.origin}/console/${lab.code}${new URL(lab.consoleUrl, server.origin).hash}`);
    const preview = teacher.getByRole("complementary", { name: "Shared page" });
    await expect(preview).toContainText("Our list");
    const projector = await context.newPage();
    await projector.goto(`${server.origin}/screen/${lab.code}`);

    a.phone.goOffline();
    await a.page.getByRole("button", { name: "Shared page" }).click();
    await expect(a.page.getByText("You are offline")).toBeInViewport();
    await expect(a.page.getByRole("textbox")).toHaveCount(1);
    const lost = "<b>pizza</b> 👩‍🚀";
    for (const [tab, line] of [
      [a, lost],
      [b, "שלום עולם!"],
    ] as const) {
      await mergedEditor(tab).press("ControlOrMeta+End");
      await mergedEditor(tab).press("Enter");
      await tab.page.keyboard.insertText(line);
    }
    a.phone.goOnline();
    for (const tab of [a, b]) {
      await expect(lwwVersion(tab).getByRole("deletion")).toHaveText(lost);
      await expect(lwwVersion(tab)).toBeInViewport({ ratio: 1 });
      await expect(mergedEditor(tab).locator(".cm-line", { hasText: "שלום" })).toHaveCSS("direction", "rtl");
    }
    await expect(teacher.getByText("page edit dropped")).toContainText("1");
    await expect(teacher.getByText(/^0\s*writes lost/)).toBeHidden();

    const crdt = projector.locator("[data-mechanism=text] [data-rule=crdt]");
    await expect(crdt).toBeHidden();
    await preview.getByRole("button", { name: "Show on the projector" }).click();
    await expect(crdt.getByTitle("Mumbai")).toHaveText(lost);
    await expect(projector.locator("[data-rule=lww] blockquote")).toHaveText("Our list שלום עולם!");
    await b.page.keyboard.insertText(" later");
    await expect(preview).toContainText("later");
    await preview.getByRole("button", { name: "Mask Mumbai" }).click();
    await expect(crdt.getByTitle("Mumbai")).toHaveText(/^[• ]+$/);
    await expect(crdt).not.toContainText("later");
    await preview.getByRole("button", { name: "Update the projector" }).click();
    await expect(crdt).toContainText("later");
    await preview.getByRole("button", { name: "Show the board" }).click();
    await expect(crdt).toBeHidden();

    await server.kill();
    await server.start();
    await teacher.reload();
    await expect(preview.getByRole("button", { name: "Unmask Mumbai" })).toBeVisible();
  },
);

test("a classmate's name stays inside the box, at every width", async ({ context, server }) => {
  const { a, b } = await openTwoSeats(context, server);
  await b.page.setViewportSize({ width: 480, height: 844 });
  await b.page.getByRole("heading", { name: "Shared page" }).click();
  const overhang = () =>
    mergedEditor(b).evaluate((editor) => {
      const box = editor.getBoundingClientRect();
      const name = editor.querySelector(".cm-ySelectionInfo")?.getBoundingClientRect();
      return (
        name && Math.floor(Math.max(0, name.right - box.right, box.left - name.left, box.top - name.top))
      );
    });
  // The cursor of a right-to-left line starts at the right edge, whatever the width.
  await mergedEditor(a).fill("א");
  await expectText(mergedEditor(b), "א");
  await expect.poll(overhang).toBe(0);
  const line = "first line goes on as far as the right edge";
  await mergedEditor(a).fill(line);
  await expectText(mergedEditor(b), line);
  for (let width = 480; width >= 320; width -= 10) {
    await b.page.setViewportSize({ width, height: 844 });
    await expect.poll(overhang, `at ${width} px`).toBe(0);
  }
});
