import type { Page } from "playwright";
import { expect, onTestFinished, test } from "vitest";
import { must } from "../../../lib/kernel/assert";
import { openConsole } from "../../server/harness";
import { createSeatRig, ready, stateOf, viewOf } from "./seat-rig";

const act = {
  id: "apart",
  title: "Apart",
  minutes: 1,
  cluster: { mode: "active-active", merge: "lww" },
  task: { do: "vote", ask: "Pizza?", by: "site" },
  break: [
    { afterMs: 0, do: "isolate", site: "$few", byHand: {} },
    { afterMs: 0, do: "heal", byHand: {} },
  ],
  say: { predict: "Predict.", break: "Vote.", see: "Look.", explain: "Why?" },
  seeMs: 3000,
  result: "merge",
};

async function vote(page: Page, times: number): Promise<void> {
  for (let n = 0; n < times; n += 1)
    expect(await page.evaluate(() => window.seat.run({ f: "increment", key: "votes", by: 1 }))).toMatchObject(
      { status: "ok" },
    );
}

test.each([
  { byMs: 300_000, kept: 3, cause: /had a fast clock/, why: "overwritten" },
  { byMs: -300_000, kept: 5, cause: /wrote later/, why: "other-side" },
])(
  "a clock that is changed by $byMs ms offline loses no votes from the count",
  async ({ byMs, kept, cause, why }) => {
    const rig = await createSeatRig();
    onTestFinished(rig.close);
    const lab = await rig.createLab({ lesson: { name: "Clocks", minutes: 5, acts: [act] } });
    const teacher = await openConsole(rig, lab);
    onTestFinished(() => void teacher.socket.close());
    const byHand = () => teacher.picture?.lesson?.act?.byHand;
    const phones = new Map<string | undefined, Page>();
    while (phones.size < 2) {
      const page = await must(rig.context.browser(), "a browser").newPage();
      await page.goto(`${rig.origin}/lab/${lab.code}`);
      await ready(page);
      phones.set((await viewOf(page)).site, page);
    }
    await rig.command(lab, { do: "act", id: act.id, step: "break" });
    await expect.poll(() => byHand()?.do).toBe("isolate");
    const offline = must(phones.get(byHand()?.sites[0]), "the phone that was asked");
    const online = must(
      [...phones.values()].find((page) => page !== offline),
      "the other phone",
    );
    await offline.context().setOffline(true);
    await expect.poll(() => byHand()?.do).toBe("heal");

    await offline.evaluate((ms) => {
      const { now } = Date;
      Date.now = () => now() + ms;
    }, byMs);
    await vote(offline, 3);
    // The sides' votes must be further apart than the error of their clocks.
    const nowMs = () => teacher.picture?.pods[0]?.nowMs ?? 0;
    await expect.poll(nowMs).toBeGreaterThan(nowMs() + 2_000);
    await vote(online, 5);
    await offline.context().setOffline(false);

    await expect
      .poll(() => teacher.picture?.lesson?.acts[0]?.result)
      .toMatchObject({
        merge: { votes: { cast: 8, lww: kept } },
        writes: { lost: 8 - kept, cause: expect.stringMatching(cause) },
      });
    for (const page of phones.values()) expect((await stateOf(page)).keys).toEqual({ votes: kept });
    await expect
      .poll(() => viewOf(byMs > 0 ? online : offline))
      .toMatchObject({ lossCauses: [{ count: 8 - kept, why: { kind: why } }] });
  },
);
