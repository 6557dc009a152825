import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { Lab } from "@/server/lab/lab";
import { parseCase } from "../soak/claims/case";
import { playInLab } from "../soak/claims/lab";

/** Each change of write availability in the teacher's feed. */
const verdictsIn = (lab: Pick<Lab, "pods">) =>
  must(lab.pods()[0], "a pod")
    .timeline.recent("operators")
    .flatMap((event) => (event.kind === "note" ? (event.canWrite ?? []) : []));

test("no outage is traced while active-active sites write after their connections have dropped", () =>
  playInLab(parseCase("dynamodb-global-tables 3 | 1s"), async ({ lab, phones, time }) => {
    const before = verdictsIn(lab);
    for (const phone of phones) phone.tab()?.uplink.drop();
    await time.sleep(10);
    for (const phone of phones) phone.setOffline(true);
    await time.sleep(10_000);
    for (const phone of phones) await phone.tab()?.run({ f: "put", key: phone.site, value: 1 });
    expect(lab.snapshot().pods[0]?.outage).toBeNull();
    for (const phone of phones) phone.setOffline(false);
    await time.sleep(8000);
    expect(lab.snapshot().pods[0]?.outage).toBeNull();
    expect(verdictsIn(lab)).toEqual(before);
    expect(Object.values(must(lab.pods()[0], "a pod").savedByStudents())).toEqual([1, 1, 1]);
  }));

test.each(["close A | close B", "crash A | crash B | 2s | offline A"])(
  "an active-active cluster whose sites have all stopped is down: %s",
  (steps) =>
    playInLab(parseCase(`dynamodb-global-tables 2 | ${steps} | 12s`), ({ lab }) => {
      expect(verdictsIn(lab).at(-1)).toBe(false);
      expect(lab.snapshot().pods[0]?.outage).toMatchObject({ firstOkMs: null });
    }),
);
