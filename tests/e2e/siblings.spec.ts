import { expect, type Page } from "@playwright/test";
import { applySettings, changeSetting, openSection } from "./console-page";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { openClass, openDetails, run, state, type Tab, until, waitForMesh } from "./tabs";

const hasSiblings =
  (key: string, count: number) =>
  ({ keys }: { keys: Record<string, unknown> }) =>
    (keys[key] as { siblings?: unknown[] } | null)?.siblings?.length === count;

function conflictsOf(page: Page) {
  return page.getByRole("region", { name: "Conflicts to resolve" });
}

/** Waits until the sites serve a new configuration. One that is cut off while it copies the data would take no writes. */
async function waitForSwitch(tabs: readonly Tab[], epoch: number): Promise<void> {
  for (const tab of tabs)
    await until(tab, `serves epoch ${epoch}`, (seat) => seat.epoch >= epoch && seat.role === "primary");
}

test("siblings from a partition are resolved by choosing one, entering a merged value or adding a rule", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 2 });
  const [first, second] = (await openClass(context, server, lab, 2)) as [Tab, Tab];
  await waitForMesh([first, second]);
  await openDetails(first, second);
  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  await openSection(console, "Cluster");
  await changeSetting(console, "last-write-wins", "keeping siblings for the client");
  await applySettings(console);
  await waitForSwitch([first, second], 2);
  for (const { page } of [first, second]) await expect(conflictsOf(page)).toContainText("No key");

  await command(server, lab, { do: "cut", from: first.site, to: second.site });
  for (const [tab, room, cart] of [
    [first, "204", ["milk", "tea"]],
    [second, "305", ["milk", "rice"]],
  ] as const) {
    expect((await run(tab, "put", "room", room)).status).toBe("ok");
    expect((await run(tab, "put", "cart", cart)).status).toBe("ok");
  }
  await command(server, lab, { do: "heal" });
  for (const tab of [first, second]) {
    await until(
      tab,
      "holds both rooms and both carts",
      (seat) => hasSiblings("room", 2)(seat) && hasSiblings("cart", 2)(seat),
    );
    await expect(conflictsOf(tab.page)).toContainText("had not read");
  }

  // Choose a sibling by keyboard. Every site converges and shows how it was resolved.
  await conflictsOf(first.page).getByRole("button", { name: "Keep 305 for room" }).focus();
  await first.page.keyboard.press("Enter");
  for (const tab of [first, second]) {
    await until(tab, "has the room that was kept", ({ keys }) => keys.room === "305");
    await expect(conflictsOf(tab.page)).toContainText("read both");
  }

  const merged = conflictsOf(second.page).getByRole("region", { name: "Resolve cart" });
  await merged.getByLabel("Or enter a new value").fill('["milk", "rice", "tea"]');
  await merged.getByRole("button", { name: "Resolve", exact: true }).click();
  for (const tab of [first, second])
    await until(
      tab,
      "has the merged cart",
      ({ keys }) => JSON.stringify(keys.cart) === '["milk","rice","tea"]',
    );
  await expect(conflictsOf(second.page)).toContainText("No key");

  // An application rule then merges carts automatically.
  await changeSetting(console, "keeping siblings for the client", "application rules");
  await console.getByRole("button", { name: "0 merge rules" }).click();
  await console.getByRole("button", { name: "Add a rule" }).click();
  await expect(console.getByText("Enter a key")).toBeVisible();
  await expect(console.getByRole("button", { name: "Apply", exact: true })).toBeDisabled();
  const rule = console.getByRole("group", { name: "Rule 1" });
  await rule.getByLabel("1. Key or prefix*").fill("cart*");
  await rule.getByLabel("Merge strategy").selectOption("union");
  await applySettings(console);
  await waitForSwitch([first, second], 3);
  await expect(first.page.getByText('merge rule "Application rules"')).toBeVisible();
  await command(server, lab, { do: "cut", from: first.site, to: second.site });
  expect((await run(first, "put", "cart:9", ["tea"])).status).toBe("ok");
  expect((await run(second, "put", "cart:9", ["rice"])).status).toBe("ok");
  await command(server, lab, { do: "heal" });
  for (const tab of [first, second]) {
    await until(
      tab,
      "has one cart of both",
      ({ keys }) => JSON.stringify(keys["cart:9"]) === '["rice","tea"]',
    );
    await expect(conflictsOf(tab.page)).toContainText('union for "cart*"');
  }
});

test("couchdb: the losing branch is retained until a student resolves the conflict", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "couchdb", sites: 2 });
  const [first, second] = (await openClass(context, server, lab, 2)) as [Tab, Tab];
  await waitForMesh([first, second]);
  await openDetails(first, second);
  await command(server, lab, { do: "cut", from: first.site, to: second.site });
  // Numbers, because the projector masks what students type.
  expect((await run(first, "put", "room", 204)).status).toBe("ok");
  expect((await run(second, "put", "room", 305)).status).toBe("ok");
  await command(server, lab, { do: "heal" });
  const open = conflictsOf(second.page).getByRole("region", { name: "Resolve room" });
  await expect(open).toContainText("1 conflicting branch");
  const screen = await context.newPage();
  await screen.goto(`${server.origin}/screen/${lab.code}`);
  await expect(screen.getByRole("figure")).toContainText("hidden");
  const { room } = (await until(second, "shows a room", ({ keys }) => "room" in keys)).keys;
  await expect(screen.getByRole("figure")).toContainText(`${room === 204 ? 305 : 204}, hidden`);
  await open.getByRole("button", { name: `Keep ${room} for room` }).click();
  for (const { page } of [first, second]) {
    await expect(conflictsOf(page)).toContainText("on both branches");
    await expect(conflictsOf(page)).toContainText("No key");
  }
});

test("riak: a sloppy quorum accepts writes on both sides of a partition, and a student resolves the siblings", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "riak", sites: 4 });
  const tabs = await openClass(context, server, lab, 4);
  await waitForMesh(tabs);
  await openDetails(...tabs);
  const sides = [tabs.slice(0, 2), tabs.slice(2)] as [Tab[], Tab[]];
  await command(server, lab, {
    do: "partition",
    groups: sides.map((side) => side.map(({ site }) => site)),
  });
  for (const [side, room] of [
    [sides[0], "204"],
    [sides[1], "305"],
  ] as const) {
    const [writer] = side as [Tab, Tab];
    // Fallback sites are used only after the failure timeout.
    await expect.poll(async () => (await run(writer, "get", "room")).status).toBe("ok");
    expect((await run(writer, "put", "room", room)).status).toBe("ok");
  }
  await command(server, lab, { do: "heal" });
  const owners = await holdersOf(tabs, "room", 3);
  for (const tab of owners) await until(tab, "holds both rooms", hasSiblings("room", 2));
  const [resolver] = owners as [Tab, ...Tab[]];
  await conflictsOf(resolver.page).getByRole("button", { name: "Keep 305 for room" }).click();
  for (const tab of owners) await until(tab, "has the room that was kept", ({ keys }) => keys.room === "305");
  await expect(conflictsOf(resolver.page)).toContainText("No key");
});

/** Waits until hinted handoff leaves the key on exactly `count` sites, and returns their tabs. */
async function holdersOf(tabs: readonly Tab[], key: string, count: number): Promise<readonly Tab[]> {
  let holders: readonly Tab[] = [];
  await expect
    .poll(
      async () => {
        const seats = await Promise.all(tabs.map(state));
        holders = tabs.filter((_, i) => key in (seats[i]?.keys ?? {}));
        return holders.length;
      },
      { message: `${key} lives at ${count} sites` },
    )
    .toBe(count);
  return holders;
}
