import { expect, test } from "vitest";
import { rerunBy } from "../../../../../app/_shared/lesson-controls/rerun";
import type { Command } from "../../../../../lib/protocol/lab/command";
import type { ActStep } from "../../../../../lib/protocol/lab/lesson";
import { aLesson, aResult } from "../../../../pictures/lab-builders";

const played = { result: aResult({}) };

test.each<[Command, ActStep, string | undefined]>([
  [{ do: "back" }, "predict", undefined],
  [{ do: "back" }, "see", "2"],
  [{ do: "back" }, "explain", "2"],
  [{ do: "choose", code: "f" }, "predict", undefined],
  [{ do: "choose", code: "f" }, "explain", "2"],
  [{ do: "takeaway", show: false }, "explain", undefined],
  [{ do: "next" }, "see", undefined],
  [{ do: "next" }, "explain", "3"],
  [{ do: "skip" }, "predict", "3"],
])("between two finished acts, %j at %s warns about act %s", (command, step, number) => {
  expect(rerunBy(command, aLesson(1, { step }, [played, {}, played]))?.number).toBe(number);
});

test("moving on to an act that has not been run needs no warning", () => {
  expect(rerunBy({ do: "next" }, aLesson(0, { step: "explain" }, [played]))).toBeNull();
});

test("moving on from a review warns before it replaces the following act's result", () => {
  expect(
    rerunBy({ do: "next" }, aLesson(0, { step: "explain", isReview: true }, [played, played]))?.number,
  ).toBe("2");
});

test("choosing again warns only if the teacher switched the system, since that run is no attempt", () => {
  const choice = { ask: "Which?", requirements: [], options: ["One", "Other"] };
  const result = aResult({ verdict: { requirements: [] } });
  const backFrom = (shown: typeof result) =>
    rerunBy({ do: "back" }, aLesson(0, { step: "explain" }, [{ choice, result: shown }]));
  expect(backFrom(result)).toBeNull();
  expect(backFrom(aResult({ ...result, notes: { system: { preset: "yjs", words: "Yjs" } } }))?.number).toBe(
    "1",
  );
});
