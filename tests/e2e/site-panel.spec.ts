import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { pacedHandsOn, voteUntilShown } from "./pacing";
import { advanceTo, openSeat } from "./tabs";

test("a primary is asked to go offline, and watches its lease run out above a button that stays put", {
  tag: "@timed",
}, async ({ browser, server, page: projector }) => {
  const lab = await createLab(server, { lesson: pacedHandsOn("primary-offline") });
  const context = await browser.newContext({ viewport: { width: 390, height: 664 } });
  const { page: primary } = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  const { page: replica } = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  // A handle keeps pointing at the lobby's element, whereas a locator would find a replacement.
  const region = await primary.locator("[aria-live=polite]").elementHandle();
  await command(server, lab, { do: "act", id: "primary-offline" });
  await expect.poll(() => region?.textContent()).toContain("without warning");
  await advanceTo(server, lab, "break");
  await command(server, lab, { do: "stop" });

  const buttons = [primary, replica].map((page) => page.getByRole("button", { name: "Vote", exact: true }));
  const boxes = () => Promise.all(buttons.map((button) => button.boundingBox()));
  const before = await boxes();
  for (const button of buttons) await button.click();
  await expect(replica.locator("[data-site-state]")).toHaveText(
    /following Mumbai\s+1\s+2\s+Coordinator\s+answers/,
  );
  await command(server, lab, { do: "go" });
  await expect.poll(() => region?.textContent()).toContain("Go offline");
  await expect(projector.getByRole("heading", { level: 1 })).toContainText("Go offline");
  await expect(projector.getByText("Coordinator listens")).toBeVisible();
  const replicationDots = projector.locator(".in-transit[style]");
  await expect(replicationDots).not.toHaveCount(0);

  await primary.getByRole("button", { name: "Disconnect me" }).click();
  await expect(primary.getByText(/Your lease expires in [12] s/)).toBeVisible();
  await expect(replicationDots).toHaveCount(0);
  await expect(primary.getByText("Your lease expired")).toBeVisible();
  await expect(replica.getByText(/Your lease expires in/)).toBeVisible();
  expect(await boxes()).toEqual(before);

  await voteUntilShown(replica, projector, "Reconnect now.");
  await primary.getByRole("button", { name: "Reconnect me" }).click();
  await expect(projector.getByRole("heading", { level: 1 })).toContainText("Failover took");
});
