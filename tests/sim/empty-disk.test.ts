import { expect, test } from "vitest";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { simulate } from "./simulate";

type Timeline = NonNullable<ScenarioInput["timeline"]>;

const booking = { f: "put", key: "seat", value: "A1" } as const;

function afterDiskLoss(preset: string, timeline: Timeline) {
  return simulate({
    durationMs: 20_000,
    sites: ["mumbai", "frankfurt", "virginia"],
    cluster: { preset },
    timeline: [{ atMs: 2000, do: "op", session: "ann", site: "mumbai", op: booking }, ...timeline],
  });
}

const twoReplicasFail: Timeline = [
  { atMs: 4000, do: "crash", site: "virginia", disk: "lost" },
  { atMs: 4500, do: "crash", site: "frankfurt" },
];

test("[C123] under Patroni, an empty site that returns first waits for one with data", () => {
  const { report, events } = afterDiskLoss("postgres-async", [
    ...twoReplicasFail,
    { atMs: 5000, do: "crash", site: "mumbai" },
    { atMs: 9000, do: "restart", site: "virginia" },
    { atMs: 10_000, do: "promote", site: "virginia" },
    { atMs: 12_000, do: "restart", site: "mumbai" },
    { atMs: 12_000, do: "restart", site: "frankfurt" },
  ]);
  expect(Object.values(report.final).map(({ keys }) => keys.seat)).toEqual(["A1", "A1", "A1"]);
  expect(events.findLast(({ kind, atMs }) => kind === "view" && atMs < 12_000)).toMatchObject({
    primary: null,
    reason: expect.stringContaining("Virginia has a new disk"),
  });
});

test("[C123] the site can be promoted once it has copied the data", () => {
  const { report } = afterDiskLoss("postgres-async", [
    ...twoReplicasFail,
    { atMs: 5000, do: "restart", site: "virginia" },
    { atMs: 9000, do: "crash", site: "mumbai" },
  ]);
  expect(report.final.virginia).toMatchObject({ role: "primary", keys: { seat: "A1" } });
});

test.each([
  ["postgres-async", 0],
  ["redis-sentinel", 1],
])("[C123] under %s, a primary that restarts empty loses %i writes", (preset, lostWrites) => {
  const { report } = afterDiskLoss(preset, [
    { atMs: 4000, do: "crash", site: "mumbai", disk: "lost" },
    { atMs: 4200, do: "restart", site: "mumbai" },
  ]);
  expect(report.metrics.lostWrites).toBe(lostWrites);
});

const seatsIn = ({ report }: ReturnType<typeof simulate>) =>
  Object.values(report.final).map(({ keys }) => keys.seat);

function withOneStandby(timeline: Timeline) {
  return simulate({
    durationMs: 20_000,
    sites: ["mumbai", "virginia"],
    cluster: { preset: "postgres-sync", sync: { strict: true } },
    timeline: [
      { atMs: 2000, do: "op", session: "ann", site: "mumbai", op: booking },
      { atMs: 4000, do: "crash", site: "virginia", disk: "lost" },
      ...timeline,
    ],
  });
}

test("[C51] a wiped standby is not promoted, although the primary still proposes it", () => {
  const run = withOneStandby([
    { atMs: 6000, do: "crash", site: "mumbai" },
    { atMs: 7000, do: "restart", site: "virginia" },
    { atMs: 14_000, do: "restart", site: "mumbai" },
  ]);
  expect(seatsIn(run)).toEqual(["A1", "A1"]);
});

test("[C51] a wiped standby is promoted if it caught up just before the primary failed", () => {
  const { report } = withOneStandby([
    { atMs: 6000, do: "restart", site: "virginia" },
    { atMs: 6900, do: "crash", site: "mumbai" },
  ]);
  expect(report.final.virginia).toMatchObject({ role: "primary", keys: { seat: "A1" } });
});

test("[C99] wiping the only standby that confirmed a write does not let the other be promoted", () => {
  const run = simulate({
    durationMs: 20_000,
    sites: ["mumbai", "frankfurt", "virginia"],
    cluster: { preset: "postgres-sync", sync: { rule: "any", count: 1 } },
    timeline: [
      { atMs: 3000, do: "crash", site: "frankfurt" },
      { atMs: 3100, do: "op", session: "ann", site: "mumbai", op: booking },
      { atMs: 4000, do: "crash", site: "mumbai" },
      { atMs: 4100, do: "crash", site: "virginia", disk: "lost" },
      { atMs: 4200, do: "restart", site: "frankfurt" },
      { atMs: 4200, do: "restart", site: "virginia" },
      { atMs: 12_000, do: "promote", site: "frankfurt" },
      { atMs: 14_000, do: "restart", site: "mumbai" },
    ],
  });
  expect(seatsIn(run)).toEqual(["A1", "A1", "A1"]);
  expect(run.events).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining("Only Mumbai is known to have every") }),
  );
});
