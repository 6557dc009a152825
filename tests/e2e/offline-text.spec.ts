import { expect } from "@playwright/test";
import { test, waitForPrompt } from "./classroom";
import { command, createLab } from "./lab-server";

test("two offline phones and a bot edit one sentence, and the teacher reads the typed word first", {
  tag: "@long",
}, async ({ classroom: { server, newPhone }, page: teacher, context }) => {
  const lab = await createLab(server, { lesson: "offline-text" });
  const phones = [await newPhone(), await newPhone()] as const;
  for (const phone of phones) await phone.scan(lab.code);
  const [tapper, typist] = [phones[0].page(), phones[1].page()];
  await command(server, lab, { do: "addBots", count: 1 });
  await teacher.goto(`${server.origin}/console/${lab.code}#key=${lab.key}`);
  await expect(teacher.getByText("here, and 1 bot")).toBeVisible();
  const [projector] = await Promise.all([
    context.waitForEvent("page"),
    teacher.getByRole("link", { name: "Open the projector" }).click(),
  ]);
  await command(server, lab, { do: "act", id: "offline-text", step: "break" });
  for (const phone of await waitForPrompt(phones, "go-offline", 2)) phone.goOffline();

  await tapper.getByRole("button", { name: "nervous", exact: true }).click();
  await tapper.getByRole("button", { name: "Save" }).dblclick();
  await expect(tapper.getByText("The nervous robot ate a pizza in the library.")).toBeVisible();
  await typist.getByRole("button", { name: "before “ate”" }).click();
  await typist.getByLabel("Your word").fill("שלום👩‍🚀");
  const keyboard = await typist.context().newCDPSession(typist);
  await keyboard.send("Input.imeSetComposition", { text: "ねこ", selectionStart: 2, selectionEnd: 2 });
  await keyboard.send("Input.insertText", { text: "猫" });
  await expect(typist.getByRole("timer")).toContainText(/closes in 1\d s/);
  await typist.getByRole("button", { name: "Save" }).click();
  await expect(typist.getByText("this device only")).toBeVisible();
  for (const phone of phones) phone.goOnline();
  await command(server, lab, { do: "next" });

  const typed = "robot שלום👩‍🚀猫 ate";
  const merged = projector.locator("[data-rule=crdt] blockquote");
  await expect(merged).toContainText(/nervous .*robot •+ ate/, { timeout: 45_000 });
  await expect(merged.locator("mark")).toHaveCount(3);
  await expect(tapper.getByLabel("Your part")).toContainText(/last-write-wins\s*lost.*Yjs\s*kept/);
  await expect(tapper.getByText("猫")).toHaveCount(0);
  await expect(teacher.getByLabel("Preview")).toContainText(typed);
  // A clicker moves on without showing words that nobody has read.
  // It ignores a press that comes just after an automatic step.
  await expect(async () => {
    await projector.keyboard.press("PageDown");
    await expect(projector.locator("[data-mechanism=text]")).toContainText(/Gap.*robot •+ate/, {
      timeout: 5000,
    });
  }).toPass();
  await expect(teacher.getByLabel("Preview")).toContainText(typed);
  await teacher.getByRole("button", { name: "Show the typed words" }).click();
  await expect(projector.locator("[data-mechanism=text]")).toContainText(/Gap.*robot \S+猫ate/);
  await command(server, lab, { do: "takeaway", show: false });
  await expect(merged).toContainText(typed);
  await expect(projector.locator("[data-rule=lww] blockquote")).toHaveText(
    `The ${typed} a pizza in the library.`,
  );
});
