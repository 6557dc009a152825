import { expect, test } from "vitest";
import { groupBy, maxBy, minBy } from "../../../lib/kernel/lists";

const words = ["bb", "a", "cc", "d"];
const lengthOf = ({ length }: string) => length;

test("groups, and the items in each, keep their order", () => {
  expect([...groupBy(words, lengthOf)]).toEqual([
    [2, ["bb", "cc"]],
    [1, ["a", "d"]],
  ]);
});

test("the first of equal extremes wins, and an empty list has none", () => {
  expect([minBy(words, lengthOf), maxBy(words, lengthOf), minBy([], lengthOf)]).toEqual([
    "a",
    "bb",
    undefined,
  ]);
});
