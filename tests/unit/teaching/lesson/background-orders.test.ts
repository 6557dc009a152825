import { expect, test } from "vitest";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { must } from "@/lib/kernel/assert";
import { chooseForShop } from "@/lib/teaching/lesson/acts/choices";
import { trafficCommands } from "@/lib/teaching/lesson/load";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { backgroundOperation } from "@/lib/teaching/lesson/task-actions";

test("the shop's background orders never share a key, so none can overwrite another", () => {
  const [act] = lessonSchema.parse({
    name: "Shop",
    minutes: 6,
    acts: [{ ...chooseForShop, minutes: 6 }],
  }).acts;
  const cluster = resolveCluster({ mode: "active-active", merge: "crdt" });
  const [command] = cluster.ok ? trafficCommands(act, cluster.value) : [];
  const keys = must(command?.do === "traffic" ? command.keys : undefined, "the traffic's keys");
  const orders = [1, 2, 3].flatMap((client) =>
    Array.from({ length: 100 }, (_, n) =>
      backgroundOperation(
        { mix: { put: 1, get: 0 }, keys },
        { client, clients: 3, n, value: "x", draw: () => 0 },
      ),
    ),
  );
  expect(new Set(orders.map(({ key }) => key)).size).toBe(300);
});
