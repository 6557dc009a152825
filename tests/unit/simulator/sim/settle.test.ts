import { expect, test } from "vitest";
import { simulate } from "../../../sim/simulate";

const sites = ["mumbai", "pune", "london"];
const put = { atMs: 1000, do: "op", session: "ann", site: "mumbai", op: { f: "put", key: "x", value: 1 } };

test.each(["postgres-async", "kafka", "rds-multi-az-cluster", "redis-cluster", "keepalived-pair", "galera"])(
  "under %s, a run whose sites all crash at the end settles only once a primary is back",
  (preset) => {
    const { isSettled, report } = simulate({
      durationMs: 4000,
      settleMs: 30_000,
      sites,
      cluster: { preset },
      timeline: [put, ...sites.map((site) => ({ atMs: 3900, do: "crash", site }))],
    });
    expect(Object.values(report.final).map(({ role }) => role)).toContain("primary");
    expect(isSettled).toBe(true);
  },
);

test("a cluster that is left without a primary has not settled", () => {
  const { isSettled } = simulate({
    durationMs: 4000,
    sites,
    cluster: { preset: "postgres-async", failover: "none" },
    healOnly: ["pune", "london"],
    timeline: [put, { atMs: 2000, do: "crash", site: "mumbai" }],
  });
  expect(isSettled).toBe(false);
});
