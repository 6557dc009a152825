import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { summariseResult } from "@/app/(class)/console/_components/lesson-plan";
import { must } from "@/lib/kernel/assert";
import { inActOf, play } from "./in-act";

test("the console sums up an act by the merge rule that ran, not by the one that it is compared with", () =>
  inActOf("hands-on", "offline-crdt", async (room) => {
    await play(room);
    const act = must(room.snapshot().lesson?.acts.find(isPlayed), "a result");
    const [cast, , otherwise] = accountOf(act, String).figures;
    expect(otherwise).toMatchObject({ isLoss: true });
    expect(summariseResult(act)).toBe(`${cast?.value} kept with a CRDT`);
  }));
