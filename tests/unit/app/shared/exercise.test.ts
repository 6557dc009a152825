import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, onTestFinished, test, vi } from "vitest";
import { ExerciseWorkspace } from "@/app/_shared/exercise/exercise-workspace";
import { must } from "@/lib/kernel/assert";
import { exercises } from "@/lib/teaching/exercise/exercises";

test("a student's own code is never shown with the starter's failure", () => {
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
  onTestFinished(() => void vi.unstubAllGlobals());
  const exercise = must(exercises[0], "an exercise");
  const firstPaint = (code: string) =>
    renderToStaticMarkup(
      createElement(ExerciseWorkspace, { exercise, code, onCode: () => {}, corner: null, aside: null }),
    );
  expect(firstPaint(exercise.start)).toContain("is not on the list");
  expect(firstPaint("function merge(a, b) { return [...a, ...b]; }")).not.toContain("is not on the list");
});
