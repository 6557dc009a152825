import { expect } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import type { SeatScript } from "../../lib/tab/scripting";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { openClass, state } from "./tabs";

const byHand = {};
const common = {
  minutes: 1,
  seeMs: 2000,
  say: { predict: "Ask.", break: "Break.", see: "See.", explain: "Explain." },
};
const setPrice = (session: string, site: string) => ({
  do: "op",
  session,
  site,
  op: { f: "put", key: "price", value: 1 },
  byHand,
});
const acts = [
  {
    ...common,
    id: "prices",
    title: "Prices",
    cluster: { preset: "couchdb" },
    task: { do: "none" },
    figures: ["values"],
    break: [
      { do: "partition", groups: [["$few"]] },
      setPrice("first", "$few"),
      setPrice("second", "$many"),
      { afterMs: 1000, do: "heal" },
      { do: "resolve", site: "$all", key: "price", value: 1, byHand },
    ],
  },
  {
    ...common,
    id: "on-call",
    title: "On call",
    cluster: { preset: "postgres-async", failover: "manual" },
    task: { do: "vote", by: "route" },
    traffic: { ratePerSec: 5 },
    break: [
      { afterMs: 2000, do: "crash", site: "$leader" },
      { afterMs: 3500, do: "promote", site: "$replicas", byHand },
    ],
  },
];

test("students set two prices, resolve the conflict and promote a replica", async ({
  page: projector,
  context,
  server,
}) => {
  const lab = await createLab(server, { lesson: { name: "Operators", minutes: 2, acts } });
  const tabs = await openClass(context, server, lab, 3);
  await projector.goto(`${server.origin}/screen/${lab.code}`);
  async function askedTo(prompt: string, among = tabs) {
    const prompts = () => Promise.all(among.map(async (tab) => (await state(tab)).act?.prompt));
    await expect.poll(prompts).toContain(prompt);
    return must(among[(await prompts()).indexOf(prompt)], "the asked student");
  }

  await command(server, lab, { do: "act", id: "prices", step: "break" });
  const first = await askedTo("op");
  await first.page.getByLabel("New price").fill("7.5");
  await first.page.getByRole("button", { name: "Save" }).click();
  const second = await askedTo(
    "op",
    tabs.filter((tab) => tab !== first),
  );
  const decide = () => (window.faultline as SeatScript).decide(20);
  expect([await first.page.evaluate(decide), await second.page.evaluate(decide)]).toEqual([false, true]);
  const third = await askedTo("resolve");
  await expect(third.page.getByRole("button", { name: /^Keep/ })).toHaveCount(2);
  await third.page.getByRole("button", { name: "Keep 7.5" }).click();
  await expect(projector.getByRole("heading", { level: 1 })).toContainText(/7\.5 and 20 .*kept/);
  for (const tab of tabs) expect((await state(tab)).keys).toMatchObject({ price: 7.5 });

  await command(server, lab, { do: "act", id: "on-call", step: "break" });
  const onCall = await askedTo("promote");
  await expect(projector.getByRole("main")).toContainText(/Promote a replica.*nobody can write/i);
  await onCall.page.getByRole("button", { name: new RegExp(`${onCall.site} log ends at \\d+`, "i") }).click();
  await expect.poll(async () => (await state(onCall)).role).toBe("primary");
});
