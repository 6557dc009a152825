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
