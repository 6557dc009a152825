import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { openClass } from "./tabs";

test("the projector and the phones say that a cold standby is restoring its backup", {
  tag: "@long",
}, async ({ page: projector, context, server }) => {
  const lab = await createLab(server, { lesson: "standbys" });
  const tabs = await openClass(context, server, lab, 3);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await command(server, lab, { do: "act", id: "cold-standby", step: "break" });

  // The first tab runs the primary, which the act crashes.
  const pages = [projector, ...tabs.slice(1).map(({ page }) => page)];
  await Promise.all(pages.map((page) => expect(page.getByText("is restoring its backup.")).toBeVisible()));
  await expect(projector.getByRole("heading", { level: 1 })).toContainText("Failover took");
});
