import { expect, onTestFinished, test, vi } from "vitest";
import { createLab, startServer } from "./harness";

test("time spent asleep counts towards a lab's expiry, but not for labs created afterwards", async () => {
  const server = await startServer({ config: { labTtlMs: 3_600_000 } });
  onTestFinished(async () => {
    vi.useRealTimers();
    await server.close();
  });
  const before = await createLab(server);
  vi.setSystemTime(Date.now() + 7_200_000);
  const after = await createLab(server);
  expect((await fetch(`${server.origin}/api/labs/${before.code}`)).status).toBe(404);
  expect((await fetch(`${server.origin}/api/labs/${after.code}`)).status).toBe(200);
});
