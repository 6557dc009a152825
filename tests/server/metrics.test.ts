import { expect, test } from "vitest";
import { createMetrics } from "../../server/metrics";

test("CPU time is a counter, and a failing gauge does not fail the scrape", async () => {
  const { gauge, registry } = createMetrics();
  gauge("faultline_store_bytes", () => Promise.reject(new Error("store unavailable")));
  gauge("faultline_labs", () => 2);
  const text = await registry.metrics();
  expect(text).toContain("# TYPE process_cpu_seconds_total counter");
  expect(text).toMatch(/^faultline_store_bytes NaN$/im);
  expect(text).toMatch(/^faultline_labs 2$/m);
});
