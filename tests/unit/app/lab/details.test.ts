import { expect, test } from "vitest";
import { formatValueForDisplay } from "../../../../app/_shared/site/names";
import { boxOf, isTouching, layOutDial } from "../../../../app/lab/_components/details/dial-layout";
import { logTailOf } from "../../../../app/lab/_components/details/log-tail";
import type { LinkInfo } from "../../../../lib/net/link";
import { cities } from "../../../../lib/scenario/cities";
import { lab, pod, site, siteSeat } from "../../../pictures/seat-fixtures";

const link = (to: string, rttMs: number | null, status: LinkInfo["status"] = "up") =>
  ({ to: site(to), rttMs, status, via: "direct", relayReason: null }) as const;

test("on the latency dial, distance grows with RTT and labels do not overlap", () => {
  const me = cities[16] ?? { lat: 0, lon: 0 };
  const peers = cities.slice(0, 30).map(({ id, city, lat, lon }, i) => ({
    lat,
    lon,
    name: city,
    isPrimary: i === 29,
    link: link(id, 10 + i * 5, i === 7 ? "cut" : "up"),
  }));
  const { points, rings, left } = layOutDial(me, peers, {
    radius: 130,
    halfWidth: 171,
    fontSize: 15,
    maxPeers: 12,
  });
  expect(points).toHaveLength(12);
  expect(left).toBe(18);
  expect(points.some(({ isPrimary }) => isPrimary)).toBe(true);
  expect(points.some(({ link: { status } }) => status === "cut")).toBe(true);
  expect(rings.at(-1)?.ms).toBeGreaterThanOrEqual(Math.max(...points.map((point) => point.link.rttMs ?? 0)));
  const up = points.filter((point) => point.link.status === "up");
  const byLatency = [...up].sort((a, b) => (a.link.rttMs ?? 0) - (b.link.rttMs ?? 0));
  const lengths = byLatency.map(({ x, y }) => Math.round(Math.hypot(x, y)));
  expect(lengths).toEqual([...lengths].sort((a, b) => a - b));
  const names = points.map((point) => boxOf(`${point.name} ${point.note}`, point, 15));
  const touching = names.flatMap((name, i) => names.slice(i + 1).filter((other) => isTouching(name, other)));
  expect(touching).toEqual([]);
  for (const { left: from, right: to } of names) {
    expect(from).toBeGreaterThanOrEqual(-171);
    expect(to).toBeLessThanOrEqual(171);
  }
});

test("the log view shows the tail, the new epoch and missing entries", () => {
  const { engine } = siteSeat("nairobi", lab([pod("postgres-async", "mumbai")]));
  const tape = logTailOf(engine, 20);
  expect(tape.cells).toHaveLength(20);
  expect(tape.cells.filter(({ state }) => state === "missing").map(({ lsn }) => lsn)).toEqual([1205, 1206]);
  expect(tape.cells[tape.newFrom ?? 0]?.lsn).toBe(1196);
  expect([tape.before?.by, tape.now?.by]).toEqual(["london", "mumbai"]);
  expect(logTailOf({ ...engine, position: { epoch: 0, lsn: 0 }, lagOps: 0, reigns: [] }, 20).cells).toEqual(
    [],
  );
});

test("values are formatted for students", () => {
  const nameOf = (id: string) => (id === "lima" ? "Lima" : id);
  const values = [23, "lima", ["Tent", "Rope"], [], [{ line: "Torches", by: "lima" }], { siblings: [14, 9] }];
  expect(values.map((value) => formatValueForDisplay(value, nameOf))).toEqual([
    "23",
    "Lima",
    "Tent, Rope",
    "nothing",
    "1 line",
    "14 or 9",
  ]);
});
