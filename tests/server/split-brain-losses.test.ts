import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { runCommand } from "@/server/lab/commands";
import { parseCase } from "../soak/claims/case";
import { playInLab } from "../soak/claims/lab";

test("every write of a replaced primary is at risk, but its author gets no receipt until it steps down", () =>
  playInLab(parseCase("redis-sentinel 3 quiet | partition A"), async ({ lab, phones, time }) => {
    const tab = must(phones[0]?.tab(), "the first primary's tab");
    const counts = () => ({
      class: lab.snapshot().pods[0]?.figures.lostWrites,
      own: tab.view()?.lost.length,
    });
    const save = (key: string) => tab.run({ f: "put", key, value: 1 });
    await save("before the failover");
    await time.sleep(10_000);
    for (const key of ["a", "b"]) await save(key);
    await time.sleep(3000);
    expect(counts()).toEqual({ class: 3, own: 0 });
    await runCommand(lab, { do: "heal" });
    await time.sleep(20_000);
    expect(counts()).toEqual({ class: 3, own: 3 });
  }));

test.each([9, 9.4, 9.8])("the primary that wins a split brain of %s s never gets a receipt", (seconds) =>
  playInLab(parseCase(`keepalived-pair 2 quiet | isolate A | ${seconds}s`), async ({ lab, phones, time }) => {
    for (const phone of phones) await phone.tab()?.run({ f: "put", key: phone.site, value: 1 });
    await time.sleep(2000);
    await runCommand(lab, { do: "heal" });
    const receipts = () => phones.map((phone) => phone.tab()?.view()?.lost.length);
    for (let ms = 0; ms < 6000; ms += 100) {
      await time.sleep(100);
      expect(receipts()[0]).toBe(0);
      expect(lab.snapshot().pods[0]?.figures.lostWrites).toBe(1);
    }
    expect(receipts()).toEqual([0, 1]);
  }),
);
