/** Which votes were cast apart. Each expected figure is counted by hand from the steps. */

import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import { inOpenLab, type OpenLab } from "./open-lab";

async function tap(lab: OpenLab, ...voters: readonly number[]): Promise<void> {
  for (const voter of voters) {
    await lab.phone(voter).tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(300);
  }
}

function mergeIn(lab: OpenLab) {
  const merge = lab.experiments().findLast((each) => each.kind === "merge");
  const { result, mechanisms } = must(merge, "a merge");
  const merges = result.merge?.votes;
  const winner = mechanisms.find((each) => each.kind === "lww-votes")?.sides.find(({ hasWon }) => hasWon);
  const sides = Object.fromEntries(
    must(merges, "votes").bySide.map(({ name, cast, kept }) => [name, { cast, kept }]),
  );
  expect(lab.currentMerge()?.bySide).toEqual(merges?.bySide);
  return { sides, before: merges?.before?.crdt, drawnWinner: winner?.total?.sites };
}

const slowLink = { do: "link", from: "mumbai", to: "frankfurt", delayMs: 800 } as Command;
const isolate = { do: "isolate", site: "frankfurt" } as Command;
const reconnect = { do: "reconnect", site: "frankfurt" } as Command;

test.each(["dynamodb-global-tables", "yjs"])(
  "[H24] a vote after the heal is cast apart if its site has not heard from the other side (%s)",
  (preset) =>
    inOpenLab({ preset, students: 2 }, async (lab) => {
      await lab.command(slowLink, 0);
      await lab.command(isolate, 1_000);
      await tap(lab, 0, 0, 0, 1, 1);
      await lab.command(reconnect, 200);
      await tap(lab, 1);
      await lab.time.sleep(8_000);

      expect(mergeIn(lab)).toEqual({
        sides: { Mumbai: { cast: 3, kept: 0 }, Frankfurt: { cast: 3, kept: 3 } },
        before: 0,
        drawnWinner: ["frankfurt"],
      });
      const { sides = [], rows = [] } = lab.pod().since ?? {};
      const onBoard = rows[0]?.parts.map(({ side = -1, count }) => [sides[side], count]);
      if (preset !== "yjs")
        expect(onBoard).toEqual([
          ["Mumbai", 3],
          ["Frankfurt", 3],
        ]);
    }),
);

test("[H24] a vote that was still on its way at the cut is cast apart", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.vote(0);
    await lab.command(slowLink, 0);
    await tap(lab, 0);
    await lab.command(isolate, 1_000);
    await tap(lab, 1, 0);
    await lab.command(reconnect, 8_000);

    expect(mergeIn(lab)).toEqual({
      sides: { Mumbai: { cast: 2, kept: 2 }, Frankfurt: { cast: 1, kept: 0 } },
      before: 1,
      drawnWinner: ["mumbai"],
    });
  }));

test("[H24] the votes of a phone that went offline before the split are cast apart", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.vote(0, 1);
    lab.phone(1).setOffline(true);
    await lab.time.sleep(6_000);
    await tap(lab, 1, 0, 0, 0);
    await lab.command({ do: "partition", groups: [["mumbai"], ["frankfurt"]] } as Command, 3_000);
    await tap(lab, 0, 0);
    lab.phone(1).setOffline(false);
    await lab.time.sleep(6_000);
    await lab.command({ do: "repair" }, 10_000);

    const { sides, before } = mergeIn(lab);
    expect({ sides: Object.values(sides), before }).toEqual({
      sides: [
        { cast: 5, kept: 5 },
        { cast: 1, kept: 0 },
      ],
      before: 2,
    });
  }));

test("[H24] a vote that got through just before its phone went offline is not cast apart", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await tap(lab, 1, 0, 1);
    lab.phone(1).setOffline(true);
    await lab.time.sleep(6_000);
    await tap(lab, 0, 0, 1);
    lab.phone(1).setOffline(false);
    await lab.time.sleep(12_000);

    expect(mergeIn(lab)).toMatchObject({ sides: { Mumbai: { cast: 2 }, Frankfurt: { cast: 1 } }, before: 3 });
  }));

test("[H24] the board counts the losses of a phone that went offline before the partition", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 4 }, async (lab) => {
    await lab.vote(0, 0);
    lab.phone(3).setOffline(true);
    await lab.time.sleep(6_000);
    await lab.vote(3, 3, 0);
    await lab.command({ do: "partition", groups: [["mumbai"]] } as Command, 1_000);
    await lab.vote(0, 0, 0, 0, 1, 1, 1, 2, 2);
    lab.phone(3).setOffline(false);
    await lab.time.sleep(6_000);
    await lab.command({ do: "repair" }, 10_000);

    expect(lab.values()).toEqual([8, 8, 8, 8]);
    expect(lab.pod().since?.lost).toBe(14 - 8);
    expect(mergeIn(lab).sides).toEqual({
      "The rest": { cast: 5, kept: 5 },
      Mumbai: { cast: 4, kept: 0 },
      Online: { cast: 1, kept: 1 },
      Tokyo: { cast: 2, kept: 0 },
    });
  }));
