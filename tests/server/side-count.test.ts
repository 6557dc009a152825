import { expect, test } from "vitest";
import { inOpenLab } from "./open-lab";

test("a cut-off primary's side counts every vote that it will lose, also one from just before the partition", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    const vote = () => lab.phone(0).tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.vote(0, 0);
    for (const to of ["frankfurt", "virginia"] as const)
      await lab.command({ do: "link", from: "mumbai", to, delayMs: 400 }, 0);
    await vote();
    await lab.command({ do: "partition", groups: [["mumbai"], ["frankfurt", "virginia", "coordinator"]] }, 0);
    await vote();
    await lab.time.sleep(10_000);
    await lab.vote(1);
    const { sides } = lab.pod();
    await lab.command({ do: "repair" }, 10_000);
    expect(lab.values()).toEqual([3, 3, 3]);
    expect(sides.map(({ cities, saved }) => [cities[0], saved]).sort()).toEqual([
      ["frankfurt", 1],
      ["mumbai", 2],
    ]);
  }));
