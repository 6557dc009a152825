import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { must } from "../../../../lib/kernel/assert";
import { evaluateExpectations } from "../../../../lib/simulator/scenario/expect";
import { movesOf } from "../../../../lib/teaching/challenge/attempt";
import { challenges, findChallenge } from "../../../../lib/teaching/challenge/bundled/all";
import { runAttempt } from "../../../../lib/teaching/challenge/run";
import { challengeSchema, type Fix } from "../../../../lib/teaching/challenge/schema";
import { wins } from "../../../../lib/teaching/challenge/verdict";
import { outageNamed } from "../../../../lib/teaching/lesson/outages/all";
import { prove } from "../../../proof/proof";

test("every data file is listed under its own id, and links only to a known outage", () => {
  const files = readdirSync("lib/teaching/challenge/bundled").filter((name) => name.endsWith(".json"));
  expect(challenges.map(({ id }) => `${id}.json`).sort()).toEqual(files.sort());
  expect(challenges.flatMap(({ outage }) => outage ?? []).filter((id) => !outageNamed(id))).toEqual([]);
});

describe.each(challenges)("$id", (challenge) => {
  const { solution, fixes, asides, scenario } = challenge;
  const winsWith = (ids: readonly string[], fix: Fix | null = null) =>
    wins({ challenge, moves: movesOf(challenge, ids), fix });

  test("the solution wins, and waiting does not", () => {
    expect(winsWith(["wait"])).toBe(false);
    if (solution !== null) expect(winsWith(solution)).toBe(true);
  });

  test.for(fixes)("the fix $id $result", (fix) => {
    if (fix.result === "stops") expect(winsWith(must(solution, "a solution"), fix)).toBe(false);
    if (fix.counterexample !== null) expect(winsWith(fix.counterexample, fix)).toBe(true);
  });

  test.for(asides)("the aside on $moves is true", (aside) => {
    const variant = {
      ...challenge,
      scenario: { ...scenario, cluster: { ...scenario.cluster, ...aside.cluster } },
    };
    const { report } = runAttempt({ challenge: variant, moves: movesOf(challenge, aside.moves), fix: null });
    expect(evaluateExpectations(aside.expect, report).filter(({ ok }) => !ok)).toEqual([]);
  });
});

describe("a wrong data file", () => {
  const valid = must(findChallenge("single-point-of-failure"), "the first challenge");
  const wrongFix = must(
    valid.fixes.find(({ id }) => id === "hot-manual"),
    "a fix that fails",
  );

  test.each([
    ["unique move and fix ids", { fixes: [wrongFix, wrongFix] }],
    ["this challenge's moves", { solution: ["crash-paris"] }],
    ["winsByLength to agree", { par: 2 }],
    ["no longer than par", { fixes: [{ ...wrongFix, result: "stops" }] }],
  ])("is rejected by the schema: %s", (message, patch) => {
    expect(challengeSchema.safeParse({ ...valid, ...patch }).error?.issues[0]?.message).toContain(message);
  });

  test("fails the proof if its solution or its count of wins is wrong", () => {
    const { problems } = prove({ ...valid, solution: ["wait"], winsByLength: [2, 9, 61, 369] }, null, 1);
    expect(problems).toEqual(["wins of length 1: expected 2, found 1", "expected wait to win"]);
  });

  test("fails the proof if a fix that it calls safe can be beaten", () => {
    expect(prove(valid, { ...wrongFix, result: "stops", counterexample: null }, 1)).toMatchObject({
      shortestWin: ["crash-virginia"],
      problems: ["wins of length 1: expected 0, found 1"],
    });
  });
});
