import { expect } from "@playwright/test";
import { type Phone, test } from "./classroom";
import { command, createLab } from "./lab-server";
import { pacedHandsOn } from "./pacing";

const vote = (phone: Phone) => phone.page().getByRole("button", { name: "Vote", exact: true }).click();
const isAsked = (phone: Phone) => phone.page().getByText("Go offline now").isVisible();

test("a phone that is held offline keeps its count, and is reconnected once the other side has voted", {
  tag: "@long",
}, async ({ classroom: { server, newPhone }, page: projector }) => {
  const lab = await createLab(server, { lesson: pacedHandsOn("offline-crdt") });
  const [a, b] = [await newPhone(), await newPhone()];
  for (const phone of [a, b]) await phone.scan(lab.code);
  await command(server, lab, { do: "act", id: "offline-crdt", step: "break" });
  await expect.poll(() => Promise.all([a, b].map(isAsked))).toContain(true);
  const [held, other] = (await isAsked(a)) ? [a, b] : [b, a];
  held.goOffline();
  await expect(held.page().getByText("still accepts writes")).toBeVisible();
  await vote(held);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  await expect(projector.getByRole("heading", { level: 1 })).toContainText("Reconnect now.");
  held.goOnline();
  await expect(other.page().getByRole("status")).toContainText("Vote now");
  await expect(held.page().getByRole("heading", { level: 1 })).toHaveText(/cut off.*Vote/s);
  await expect(held.page().getByRole("status")).toHaveText(/^1 vote.*this device/);
  await vote(other);
  await expect(held.page().getByText("2 votes during")).toBeVisible();
});
