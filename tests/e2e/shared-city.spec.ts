import { expect } from "@playwright/test";
import { limits } from "../../lib/protocol/limits";
import { authOf } from "../server/fake-seat";
import { claimSeat, connect } from "../server/harness";
import { test } from "./fixtures";
import { command, createLab, type LabServer } from "./lab-server";
import { openSeat, type Tab, until } from "./tabs";

const act = {
  title: "A disk fails",
  minutes: 5,
  cluster: { preset: "single" },
  task: { do: "vote", ask: "Pizza?" },
  say: { predict: "Guess.", break: "Vote.", see: "Watch.", explain: "Discuss." },
  seeMs: 600_000,
};
const acts = ["first", "second"].map((id) => ({ ...act, id }));

/** Students join every city but one and leave again, which keeps their seats. */
async function fillOtherCities(server: LabServer, code: string): Promise<void> {
  const visit = async () => (await connect(server, "control", authOf(await claimSeat(server, code)))).close();
  await Promise.all(Array.from({ length: limits.sitesPerPod - 1 }, visit));
}

const headline = ({ page }: Tab) => page.getByRole("heading", { level: 1 });

async function voteThrough(owner: Tab, client: Tab): Promise<void> {
  await expect(headline(owner)).toHaveText("You are the server.");
  await expect(client.page.getByText("You are a client in Mumbai.")).toBeVisible();
  await until(client, "is watching the act", (seat) => seat.act?.step === "see");
  await client.page.getByRole("button", { name: "Vote" }).click();
  await expect(client.page.getByRole("status")).toContainText("Saved by Mumbai");
}

test("two students share a city, and swap roles between acts", async ({ context, server }) => {
  const lab = await createLab(server, { lesson: { name: "Disks", minutes: 10, acts } });
  const url = `${server.origin}/lab/${lab.code}?site=mumbai`;
  const first = await openSeat(context, url);
  await fillOtherCities(server, lab.code);
  const second = await openSeat(context, url);
  await expect(headline(second)).toHaveText("You are in Mumbai.");

  await command(server, lab, { do: "act", id: "first", step: "see" });
  await voteThrough(first, second);
  await command(server, lab, { do: "crash", site: "mumbai", disk: "lost" });
  await command(server, lab, { do: "restart", site: "mumbai" });
  await expect(headline(second)).toHaveText("Your vote was saved, then lost.");
  await second.page.reload();
  await expect(second.page.getByRole("region", { name: "Why it was lost" })).toContainText(
    "Mumbai lost its disk",
  );
  // A receipt would have replaced the owner's task.
  await expect(first.page.getByRole("button", { name: "Vote" })).toBeVisible();

  await command(server, lab, { do: "act", id: "second", step: "see" });
  await voteThrough(second, first);
});
