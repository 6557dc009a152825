import { type BrowserContext, expect } from "@playwright/test";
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

/** Students join every city but one and leave again, which keeps their seats. */
async function fillOtherCities(server: LabServer, code: string): Promise<void> {
  const visit = async () => (await connect(server, "control", authOf(await claimSeat(server, code)))).close();
  await Promise.all(Array.from({ length: limits.sitesPerPod - 1 }, visit));
}

const headline = ({ page }: Tab) => page.getByRole("heading", { level: 1 });

async function voteThrough(owner: Tab, client: Tab): Promise<void> {
  await expect(headline(owner)).toHaveText(/You.* the server/);
  await expect(client.page.getByText("a client in Mumbai")).toBeVisible();
  await until(client, "is watching the act", (seat) => seat.act?.step === "see");
  await client.page.getByRole("button", { name: "Vote" }).click();
  await expect(client.page.getByRole("status")).toContainText("Saved by Mumbai");
}

/** Opens a lesson with two students in Mumbai, and nobody else connected. */
async function shareMumbai(context: BrowserContext, server: LabServer, acts: readonly object[]) {
  const lab = await createLab(server, { lesson: { name: "Disks", minutes: 10, acts } });
  const url = `${server.origin}/lab/${lab.code}?site=mumbai`;
  const first = await openSeat(context, url);
  await fillOtherCities(server, lab.code);
  const second = await openSeat(context, url);
  await expect(headline(second)).toContainText("in Mumbai");
  return { lab, first, second };
}

test("two students share a city, and swap roles between acts", async ({ context, server }) => {
  const acts = ["first", "second"].map((id) => ({ ...act, id }));
  const { lab, first, second } = await shareMumbai(context, server, acts);
  await command(server, lab, { do: "act", id: "first", step: "see" });
  await voteThrough(first, second);
  await command(server, lab, { do: "crash", site: "mumbai", disk: "lost" });
  await command(server, lab, { do: "restart", site: "mumbai" });
  await expect(headline(second)).toHaveText(/Your vote.*lost/s);
  await second.page.reload();
  await expect(second.page.getByRole("region", { name: "Why it was lost" })).toContainText(
    "Mumbai lost its disk",
  );
  // A receipt would have replaced the owner's task.
  await expect(first.page.getByRole("button", { name: "Vote" })).toBeVisible();

  await command(server, lab, { do: "act", id: "second", step: "see" });
  await voteThrough(second, first);
});

test("a client predicts, books, shops and writes, and the teacher can remove them", async ({
  page: teacher,
  context,
  server,
}) => {
  const predict = {
    ask: "Is any lost?",
    answers: ["No", "Yes"],
    truth: { metric: "lostShare", upTo: [0, 1] },
  };
  const acts = ["book", "cart", "write"].map((id) => ({ ...act, id, predict, task: { do: id, ask: "Go." } }));
  const { lab, first, second } = await shareMumbai(context, server, acts);
  const button = ({ page }: Tab, name: string | RegExp) => page.getByRole("button", { name });
  async function begin(id: string, client: Tab): Promise<void> {
    await command(server, lab, { do: "act", id });
    await button(client, /^B:/).click();
    await expect(button(client, /^B:/)).toHaveAttribute("aria-pressed", "true");
    await command(server, lab, { do: "next" });
    await until(client, "is watching the act", (seat) => seat.act?.step === "see");
    await expect(client.page.getByText("Client in Mumbai").first()).toBeVisible();
  }

  await begin("book", second);
  await button(second, "Book seat").first().click();
  await expect(button(second, /yours$/)).toBeVisible();
  await expect(button(first, /Mumbai 2$/)).toBeVisible();

  await begin("cart", first);
  await button(first, /add$/).first().click();
  for (const tab of [first, second]) await expect(button(tab, "in the cart")).toBeVisible();

  await begin("write", second);
  await second.page.getByLabel("Your line").fill("Rude word");
  await second.page.getByLabel("Your line").press("Enter");
  await expect(first.page.getByRole("main")).toContainText("Rude word");

  await teacher.goto(lab.consoleUrl);
  for (const name of ["Student text", "Remove", "Remove student"])
    await teacher.getByRole("button", { name, exact: true }).click();
  const confirmation = teacher.getByRole("dialog", { name: "Remove Mumbai 2" });
  await confirmation.getByRole("button", { name: "Remove student" }).click();
  await expect(headline(second)).toContainText("removed you");
  await expect(headline(first)).toHaveText(/You.* the server/);
  await teacher.mouse.move(0, 0);
  await expect(teacher.getByRole("dialog").getByRole("button")).toHaveText(["Show all", "Restore", "Close"]);
});
