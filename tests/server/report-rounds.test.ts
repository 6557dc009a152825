import { expect, test } from "vitest";
import { inOpenLab, type OpenLab } from "./open-lab";

/** Votes between two rounds of reports, and returns every distinct board until the next round is over. */
async function boardsAfterVote(lab: OpenLab): Promise<readonly string[]> {
  await lab.time.sleep(1_300 - (lab.time.now() % 1_000));
  await lab.phone(0).tab()?.run({ f: "increment", key: "votes", by: 1 });
  const boards = new Set<string>();
  for (let ms = 0; ms < 1_200; ms += 1) {
    boards.add(lab.values().join(" "));
    await lab.time.sleep(1);
  }
  return [...boards];
}

test.each(["postgres-async", "yjs"])("%s: the board's rows change together", (preset) =>
  inOpenLab({ preset, students: 4 }, async (lab) => {
    await lab.vote(0);
    expect(await boardsAfterVote(lab)).toEqual(["1 1 1 1", "2 2 2 2"]);
  }),
);

test("a site that has nothing to report does not hold up the board", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "isolate", site: lab.phone(3).site }, 10_000);
    expect(await boardsAfterVote(lab)).toEqual(["1 1 1 1", "2 2 2 1"]);
  }));
