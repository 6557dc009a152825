import { expect, test } from "vitest";
import { isDataFragment } from "@/app/_shared/ui/fragment";

test("links of any format version hold data, and anchors do not", () => {
  expect(["1abc", "9abc", "main", ""].filter(isDataFragment)).toEqual(["1abc", "9abc"]);
});
