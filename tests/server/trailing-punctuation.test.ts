import { expect, test } from "vitest";
import { withoutTrailingPunctuation } from "../../server/http/trailing-punctuation";

test.each([
  ["/lab/ABC234.", "/lab/ABC234"],
  ["/news/github-2018).", "/news/github-2018"],
  ["/docs/%E3%80%82", "/docs"],
  ["/)", "/"],
  ["/solo%E2%80", "/solo"],
])("%s redirects to %s", (url, path) => {
  expect(withoutTrailingPunctuation(url)).toBe(path);
});

test.each(["/", "/solo", "/solo/", "/icon.svg", "/lab/ABC23%34", "/solo?embed.", "//solo."])(
  "%s is left alone",
  (url) => {
    expect(withoutTrailingPunctuation(url)).toBeNull();
  },
);
