import { expect, test } from "vitest";
import { announceFault } from "../../../../../lib/cluster/faults/announce";

test("a reconfiguration is described with the system's display name, not its id", () => {
  const said = announceFault("configure", { preset: "postgres-async" }, (id) => id);
  expect(said).toBe("The cluster is reconfigured: PostgreSQL, asynchronous");
});
