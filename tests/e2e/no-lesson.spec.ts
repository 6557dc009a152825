import { expect } from "@playwright/test";
import { command, createLab } from "./lab-server";
import { test } from "./story";
import { meshed, openClass, openSeat, primaryOf, putUntilOk } from "./tabs";

test("without a lesson, the projector shows the join code until a fault, then the losses", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3 });
  const [wall, console] = [await context.newPage(), await context.newPage()];
  await wall.setViewportSize({ width: 1920, height: 1080 });
  await wall.goto(`${server.origin}/screen/${lab.code}`);
  await console.goto(lab.consoleUrl);
  const door = wall.getByRole("img", { name: /^QR code/ });
  const tabs = await openClass(context, server, lab, 3);
  await meshed(tabs);
  await expect(wall.getByRole("heading", { name: "Mumbai is the primary." })).toBeVisible();
  await expect(door).toBeVisible();
  const lines = await wall
    .getByText(lab.code, { exact: true })
    .evaluate((code) => code.clientHeight / Number.parseFloat(getComputedStyle(code).lineHeight));
  expect(Math.round(lines)).toBe(1);
  // In portrait there is no room beside the map.
  await wall.setViewportSize({ width: 390, height: 844 });
  await expect(wall.locator("footer")).toContainText(lab.code);
  await wall.setViewportSize({ width: 1920, height: 1080 });
  const leader = await primaryOf(tabs);
  await expect(leader.page.getByText("pod-1")).toHaveCount(0);

  // With a second pod, city names are ambiguous, so pods are labelled.
  const fourth = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  await expect(wall.getByRole("region", { name: "pod-2" })).toBeVisible();
  await expect(door).toBeVisible();
  await expect(leader.page.getByText("pod-1")).toBeVisible();
  await expect(fourth.page.getByText("pod-2")).toBeVisible();

  const others = tabs.filter((tab) => tab !== leader).map(({ site }) => site);
  await command(server, lab, { do: "partition", pod: "pod-1", groups: [[leader.site], others] });
  await expect(door).toHaveCount(0);
  await expect(wall.locator("footer")).toContainText(new RegExp(`Join \\S+:\\d+ with ${lab.code}`));
  await putUntilOk(leader, "x", 1);
  await leader.page.close({ runBeforeUnload: false });
  await expect(wall.getByRole("region", { name: "pod-1" })).toContainText(
    "1 saved write is gone (provisional).",
  );

  const status = console.getByRole("status");
  await console.getByRole("button", { name: "Heal everything" }).click();
  await expect(status).toContainText("Mumbai is still unreachable: its tab is closed or offline.");
  // A state change replaces the message about the last action.
  await tabs.at(-1)?.page.close({ runBeforeUnload: false });
  await expect(status).toContainText("Virginia is unreachable.");
});
