import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { advanceTo, openDetails, openSeat, until } from "./tabs";

const takeaway = { term: "Durability", text: "Without a replica, a lost disk means lost data." };
const act = {
  id: "disk",
  title: "A disk fails",
  minutes: 5,
  cluster: { preset: "single" },
  task: { do: "vote", ask: "Pizza?" },
  say: { predict: "Guess.", break: "Vote.", see: "Watch.", explain: "Discuss." },
  seeMs: 600_000,
  takeaway,
};

test("a phone shows the takeaway, defines its terms and keeps the student's receipt", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: { name: "Disks", minutes: 5, acts: [act] } });
  const tab = await openSeat(context, `${server.origin}/lab/${lab.code}`);
  const { page, site } = tab;
  await page.setViewportSize({ width: 390, height: 664 });
  const headline = page.getByRole("heading", { level: 1 });
  await command(server, lab, { do: "next" });
  await command(server, lab, { do: "next" });
  await until(tab, "is watching the act", (seat) => seat.act?.step === "see");
  await page.getByRole("button", { name: "Vote" }).click();
  await expect(page.getByRole("status")).toContainText("Saved here");
  await command(server, lab, { do: "crash", site, disk: "lost" });
  await command(server, lab, { do: "restart", site });
  await expect(headline).toContainText("saved, then lost");
  await advanceTo(server, lab, "explain");
  await until(tab, "has the result", (seat) => seat.act?.step === "explain");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("region", { name: "Your part" })).toHaveText(/saved votes1Lost afterwards1/);
  await expect(page.getByRole("button", { name: "Vote" })).toBeHidden();
  await openDetails(tab);

  await command(server, lab, { do: "takeaway", show: true });
  await expect(headline).toHaveText(takeaway.term);
  await expect(page.getByText(takeaway.text)).toBeVisible();
  await expect(page.getByText("1 vote lost")).toBeVisible();
  await page.getByRole("button", { name: "replica", exact: true }).click();
  await page.getByRole("dialog", { name: "Replica" }).getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: /1 vote.*Why/ }).click();
  await expect(page.getByRole("region", { name: "Why it was lost" })).toContainText("your disk");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(headline).toHaveText(takeaway.term);

  await page.reload();
  await expect(headline).toHaveText(takeaway.term);
  await command(server, lab, { do: "takeaway", show: false });
  await expect(headline).not.toHaveText(takeaway.term);
});
