import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { expectLwwText, expectText, mergedEditor, textOf } from "./shared-page";
import { openClass, openDetails, openSeparateClass, run, siteOf, state, until, waitForMesh } from "./tabs";

test("a partition of 3|2 with writes on both sides: LWW loses increments, the CRDT keeps them", async ({
  browser,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs", sites: 5 });
  const tabs = await openSeparateClass(browser, server, lab, 5);
  await waitForMesh(tabs);
  // A site that is cut off while it copies the data would take no writes.
  for (const tab of tabs) await until(tab, "takes writes", ({ role }) => role === "primary");
  const left = tabs.slice(0, 3);
  const right = tabs.slice(3);
  const [first, last] = [tabs[0], tabs[4]];
  if (first === undefined || last === undefined) throw new Error("five tabs");
  const groups = [left.map((tab) => tab.site), right.map((tab) => tab.site)];
  await command(server, lab, { do: "partition", groups });
  // The command waits only two seconds for each tab.
  for (const tab of tabs)
    await until(tab, "is partitioned", ({ links }) => links.some(({ status }) => status === "cut"));

  for (const tab of [first, last]) {
    for (let n = 0; n < 3; n += 1) expect((await run(tab, "increment", "votes", 1)).status).toBe("ok");
  }
  expect((await run(first, "put", "room", "204")).status).toBe("ok");
  expect((await run(last, "put", "room", "305")).status).toBe("ok");
  await until(
    left[1] ?? first,
    "heard its own side only",
    ({ keys }) => keys.votes === 3 && keys.room === "204",
  );

  await command(server, lab, { do: "heal" });
  for (const tab of tabs)
    await until(tab, "the CRDT kept every increment", ({ merges }) => merges.crdt?.votes === 6);
  // The writes to `room` can arrive after the increments.
  await expect(async () => {
    const merged = (await Promise.all(tabs.map(state))).map(({ merges }) => merges);
    for (const merges of merged) {
      expect(merges).toEqual(merged[0]);
      expect(merges.lww?.votes).toBe(3);
      expect(["204", "305"]).toContain(merges.lww?.room);
    }
  }).toPass({ timeout: 60_000 });
});

test("the shared page diverges during a partition and Yjs merges both halves after the heal", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs", sites: 4 });
  const tabs = await openClass(context, server, lab, 4);
  await waitForMesh(tabs);
  const [a, b, c, d] = tabs;
  if (a === undefined || b === undefined || c === undefined || d === undefined) throw new Error("four tabs");
  await openDetails(...tabs);
  await mergedEditor(a).fill("hello ");
  for (const tab of tabs) await expectLwwText(tab, "hello ");
  await command(server, lab, {
    do: "partition",
    groups: [
      [a.site, b.site],
      [c.site, d.site],
    ],
  });
  await mergedEditor(a).press("End");
  await mergedEditor(a).pressSequentially("left");
  await mergedEditor(d).press("End");
  await mergedEditor(d).pressSequentially("right");
  // The LWW page is saved after a debounce, which takes longer in a background tab.
  await expectLwwText(b, "hello left");
  await expectLwwText(c, "hello right");
  await expectText(mergedEditor(b), "hello left");
  await expectText(mergedEditor(c), "hello right");
  await command(server, lab, { do: "heal" });
  await expect.poll(() => textOf(mergedEditor(a))).toMatch(/^hello (leftright|rightleft)$/);
  const text = await textOf(mergedEditor(a));
  for (const tab of tabs) await expectText(mergedEditor(tab), text);
  for (const tab of tabs) await expectLwwText(tab, "hello right");

  // The editor rejects an oversized edit entirely and shows the limit.
  const box = mergedEditor(a);
  const before = await textOf(box);
  await box.fill("x".repeat(60_000));
  await expect(a.page.getByText("16,384 characters")).toBeVisible();
  await expectText(box, before);
  await box.fill("short");
  await expect(a.page.getByText("16,384 characters")).toBeHidden();
  for (const tab of tabs) await expectText(mergedEditor(tab), "short");
  await expectLwwText(d, "short");
});

test("a reload during a partition preserves the partition, the seat and the data", async ({
  context,
  server,
}) => {
  const lab = await createLab(server, { preset: "dynamodb-global-tables", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs);
  const [a, b] = tabs;
  if (a === undefined || b === undefined) throw new Error("three tabs");
  await command(server, lab, { do: "isolate", site: a.site });
  expect((await run(a, "put", "x", "alone")).status).toBe("ok");
  await a.page.reload();
  expect(await siteOf(a.page)).toBe(a.site);
  await until(a, "still has its write", ({ keys }) => keys.x === "alone");
  expect((await run(a, "put", "y", "still alone")).status).toBe("ok");
  expect((await run(b, "put", "z", "others")).status).toBe("ok");
  await until(a, "sees its links cut", ({ links }) => links.every((link) => link.status === "cut"));
  expect((await state(b)).keys).not.toHaveProperty("y");
  await command(server, lab, { do: "heal" });
  for (const tab of tabs) {
    await until(
      tab,
      "has everything",
      ({ keys }) => keys.x === "alone" && keys.y === "still alone" && keys.z === "others",
    );
  }
});

test("a vote after a reload is counted from the return", async ({ context, server }) => {
  const lab = await createLab(server, { preset: "yjs", sites: 2 });
  const [one, other] = await openClass(context, server, lab, 2);
  if (one === undefined || other === undefined) throw new Error("two tabs");
  await waitForMesh([one, other]);
  const vote = ({ page }: typeof one) => page.getByRole("button", { name: "Vote", exact: true }).click();
  await vote(one);
  await expect(one.page.getByRole("status")).toContainText("Your 1st vote");
  await until(other, "has the vote", ({ keys }) => keys.votes === 1);
  await one.page.reload();
  await vote(one);
  await expect(one.page.getByRole("status")).toHaveText(
    /^Saved here in [\d.]+ m?sYour 1st vote since you came back$/,
  );
  await until(other, "has both", ({ keys }) => keys.votes === 2);
});
