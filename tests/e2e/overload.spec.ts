import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab, reportToken } from "./lab-server";
import { openClass, state } from "./tabs";

test("one of two active sites closes its tab, and the survivor is overloaded", { tag: "@long" }, async ({
  page: projector,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: "standbys" });
  const tabs = await openClass(context, server, lab, 2);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "survivor", step: "break" });
  const prompts = () => Promise.all(tabs.map(async (tab) => (await state(tab)).act?.prompt));
  await expect.poll(prompts).toContain("close-tab");
  const [closing] = tabs.splice((await prompts()).indexOf("close-tab"), 1);
  await closing?.page.close({ runBeforeUnload: true });

  for (const { page } of tabs) await expect(page.getByText(/1\d\d% load, rejecting requests/)).toBeVisible();
  await expect(projector.getByRole("heading", { level: 1 })).toHaveText(/requests failed.*was at 1\d\d%/);
  await expect(projector.getByLabel("Load on each site")).toContainText("down, was at");

  await projector.goto(`${server.origin}/report/${lab.code}#${reportToken(lab)}`);
  await expect(projector.getByText(/requests failed.*was at 1\d\d%/).first()).toBeVisible();
});
