import { describe, expect, test } from "vitest";
import { takeawayFigures } from "@/app/_shared/results/takeaway-figures";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import { aResult } from "../../../../pictures/lab-builders";

const lima = "lima" as SiteId;
const sides = (...canSave: boolean[]) => canSave.map((canSave) => ({ name: "Side", sites: [], canSave }));

function summary(result: Partial<ActResult>, asks: ActSnapshot["asks"] = null) {
  const shown = takeawayFigures({ asks, does: "vote", result: aResult(result) });
  return { ...shown, values: shown?.figures.map(({ value }) => value) };
}

describe("after a failover", () => {
  const failover = { gone: [lima], leaderChanges: 1, downMs: 4200 };

  test("compares the measurements with RPO and RTO as targets", () => {
    expect(summary({ ...failover, lostWrites: 3, sides: sides(true, false) })).toMatchObject({
      kind: "recovery",
      values: ["3 votes lost", "4.2 s of downtime"],
      conclusion: "RPO and RTO are targets. This run misses an RPO of zero and meets an RTO of 5 s.",
    });
    expect(summary(failover).conclusion).toContain("meets an RPO of zero");
  });

  test("counts lost background writes against the RPO, but not as votes", () => {
    expect(summary({ ...failover, lostWrites: 2, lostBy: [{ site: lima, count: 2, own: 0 }] })).toMatchObject(
      {
        values: ["No votes lost", "4.2 s of downtime"],
        conclusion: expect.stringContaining("misses an RPO of zero"),
        caveat: "Background traffic lost 2 writes.",
      },
    );
  });

  test.each([{ missing: [lima] }, { unknownWrites: 1 }])("does not claim zero loss given %o", (gap) => {
    const { values, conclusion, caveat } = summary({ ...failover, ...gap });
    expect(values?.[0]).toBe("No known loss");
    expect(conclusion).not.toContain("RPO of zero");
    expect(caveat).toMatch(/provisional|unaccounted/);
  });

  test("meets no target while the outage continues", () => {
    expect(summary({ ...failover, isStillDown: true }).conclusion).toBe(
      "RPO and RTO are targets. This run has already missed any RTO under 4.2 s.",
    );
  });

  test("uses the clients' wait in an act about routing", () => {
    const { conclusion } = summary({ ...failover, customersWaitMs: 11_500 }, "customersWaitMs");
    expect(conclusion).toContain("RTO of 12 s");
  });
});

describe("after a partition", () => {
  const rejecting = { sides: sides(true, false), refused: 20, worstMs: 9000 };

  test.each<[string, Partial<ActResult>, RegExp]>([
    ["stale reads refute consistency", { sides: sides(true, true), staleReads: 4 }, /cost of.*4 reads were/],
    ["a lucky run is no guarantee", { sides: sides(true, true) }, /cannot guarantee consistency/],
    ["rejecting writes does not prove consistency", rejecting, /does not prove consistency/],
    ["a system can have neither property", { ...rejecting, staleReads: 1 }, /neither available/],
    ["a conflict alone refutes nothing", { ...rejecting, lostWrites: 2, conflicts: 2 }, /does not prove/],
    [
      "conflicts are reported after a side goes idle",
      { sides: sides(true, false), refused: 0, conflicts: 4 },
      /no write was rejected/,
    ],
    ["an idle side is not called unavailable", { sides: sides(true, false) }, /^CAP: during [^.]*\.$/],
  ])("%s", (_, result, sentence) => {
    expect(summary(result).conclusion).toMatch(sentence);
  });
});

test.each<[ActSnapshot["asks"], Partial<ActResult>, string[]]>([
  ["staleShare", { staleReads: 18 }, ["18 stale reads", "40 ms per write"]],
  ["answeredWithin1sShare", { writeP50Ms: 1600, downMs: 1500 }, ["1.6 s per write", "No stale reads"]],
  ["failovers", { leaderChanges: 3 }, ["3 failovers", "No votes lost"]],
  ["refusedShare", { refused: 1 }, ["1 write failed", "No votes lost"]],
  ["sidesThatSaved", { sides: sides(true, false) }, ["1 of 2 sides", "No votes lost"]],
  [null, { merged: { own: ["a", "b"], lww: ["a"], crdt: ["a", "b"] } }, ["No items lost", "1 item lost"]],
])("shows the figures that answer a question about %s", (asks, result, values) => {
  expect(summary(result, asks).values).toEqual(values);
});

test("counts siblings where version vectors detected a conflict", () => {
  const concurrent: ActResult["concurrent"] = {
    sites: [lima, "tokyo" as SiteId],
    ancestor: null,
    siblings: [
      { value: 10, vector: [1, 0] },
      { value: 20, vector: [0, 1] },
    ],
  };
  expect(summary({ sides: sides(false, false), concurrent }).values).toEqual(["2 siblings", "No votes lost"]);
});

test("has no figures for an act without a result", () => {
  expect(takeawayFigures({ asks: null, result: null })).toBeNull();
});
