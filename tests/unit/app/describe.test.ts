import { expect, test } from "vitest";
import { faultSentence } from "../../../app/_timeline/feed";

test("a story names a system as the wall does, not by its id", () => {
  const said = faultSentence("configure", { preset: "postgres-async" }, (id) => id);
  expect(said).toBe("The cluster is reconfigured: PostgreSQL, asynchronous");
});
