/**
 * Scripts answer by index, so an index must keep its meaning. The record is deliberately not a snapshot that `--update`
 * would rewrite: add new questions to it by hand, and edit an entry only to reword the same answer.
 */

import { expect, test } from "vitest";
import { bundledLessons } from "../../lib/teaching/lesson/bundled/all";
import published from "./published-answers.json";

test("every answer and option of a bundled lesson keeps its index", () => {
  const current = bundledLessons
    .flatMap(({ lesson }) => lesson.acts)
    .flatMap(({ id, predict, check, choice }) => [
      [`${id}/predict`, predict?.answers],
      [`${id}/check`, check?.answers],
      [`${id}/choice`, choice?.options.map(({ label }) => label)],
    ])
    .filter(([, answers]) => answers !== undefined);
  expect(Object.fromEntries(current)).toEqual(published);
});
