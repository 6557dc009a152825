import { expect, test } from "vitest";
import { createTurns } from "../../server/http/router";

test("a backlog from one address does not delay another", async () => {
  const done: string[] = [];
  const inTurn = createTurns();
  const ask = (from: string) => inTurn(from, () => void done.push(from));
  const flood = Array.from({ length: 100 }, () => ask("flooder"));
  const neighbour = ask("neighbour");
  await Promise.all([...flood, neighbour]);
  expect(done.indexOf("neighbour")).toBeLessThanOrEqual(2);
  expect(done).toHaveLength(101);
});
