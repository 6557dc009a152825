import { expect, test } from "vitest";
import { createFairQueue } from "../../server/http/router";

test("a backlog from one address does not delay another", async () => {
  const done: string[] = [];
  const enqueue = createFairQueue();
  const ask = (from: string) => enqueue(from, () => void done.push(from));
  const flood = Array.from({ length: 100 }, () => ask("flooder"));
  const neighbour = ask("neighbour");
  await Promise.all([...flood, neighbour]);
  expect(done.indexOf("neighbour")).toBeLessThanOrEqual(2);
  expect(done).toHaveLength(101);
});
