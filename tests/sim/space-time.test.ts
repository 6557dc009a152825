import { expect, test } from "vitest";
import { lossAt } from "../../lib/analysis/diagrams/space-time/losses";
import type { SiteId } from "../../lib/protocol/ids";
import type { Script } from "../../lib/simulator/playback/scripts";
import { createSoloRun } from "../../lib/simulator/playback/solo";

const frankfurt = "frankfurt" as SiteId;
const scenario: Script = {
  name: "Cut off, then crashed",
  durationMs: 1,
  sites: ["frankfurt", "lagos", "tokyo"],
  cluster: { preset: "postgres-async" },
  network: { delayMs: "geographic" },
  traffic: [{ session: "lagos.1", site: "route", everyMs: 300, mix: { increment: 1 }, keys: ["votes"] }],
};

/** Frankfurt acknowledges unreplicated votes, crashes, is replaced and rejoins. */
function lostVotes() {
  const run = createSoloRun(scenario);
  run.advance(2000);
  run.perform({ do: "partition", groups: [[frankfurt]] });
  run.advance(4000);
  run.perform({ do: "crash", site: frankfurt, disk: "kept" });
  run.advance(9000);
  run.perform({ do: "heal" });
  run.perform({ do: "restart", site: frankfurt });
  run.advance(11_000);
  return run;
}

test("a lost vote shows its primary, the dropped replication and the message that discarded it", () => {
  const run = lostVotes();
  const { losses } = run.stops();
  expect(losses).toHaveLength(1);
  const [loss] = losses;
  if (loss === undefined) throw new Error("no loss");
  expect(loss).toMatchObject({ city: "lagos", savedBy: "frankfurt", count: run.result().writes.lost });
  expect(loss.why).toEqual({ kind: "not-copied", leader: "frankfurt", by: "lagos", epoch: 2 });
  expect(lossAt(losses, run.lossMarkers()[0]?.atMs ?? 0)).toBe(0);

  const slice = run.spaceTime().slice({ fromMs: 1500, toMs: 11_000, ops: [loss.op], areLost: true });
  const [life] = slice.lifecycles;
  expect(life).toMatchObject({ saved: { node: "frankfurt" }, gone: { node: "frankfurt" } });
  expect(slice.partitions.map(({ sides }) => sides.map(({ sites }) => [...sites].sort()))).toEqual([
    [["lagos", "tokyo"], ["frankfurt"]],
  ]);
  const own = slice.strokes.filter(({ weight }) => weight === "own");
  const dropped = own.filter(({ isDropped }) => isDropped);
  expect(dropped.map(({ from, to }) => `${from} ${to}`)).toEqual(
    expect.arrayContaining(["frankfurt lagos", "frankfurt tokyo"]),
  );
  expect(own.at(-1)).toMatchObject({ to: "frankfurt", isDropped: false });
  expect(own.at(-1)?.from).not.toBe("edge");
});

test("every arrival follows its send, and nothing after the loss is in its causal past", () => {
  const run = lostVotes();
  const [loss] = run.stops().losses;
  const query = { fromMs: 0, toMs: 11_000, ops: [loss?.op ?? ""], areLost: true };
  const { strokes, leftOut, lifecycles } = run.spaceTime().slice(query);
  const arrived = strokes.flatMap(({ arrival, sentMs }) => (arrival === null ? [] : [arrival.atMs - sentMs]));
  expect(arrived.length).toBeGreaterThan(100);
  expect(Math.min(...arrived)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...arrived)).toBeLessThan(500);
  const sent = run.events().filter(({ kind, atMs }) => kind === "send" && atMs < query.toMs);
  expect(strokes.length + leftOut).toBe(sent.length);
  expect(strokes.length).toBeLessThanOrEqual(400);
  const endMs = lifecycles[0]?.gone?.atMs ?? 0;
  const past = strokes.filter(({ weight }) => weight === "past");
  expect(past.length).toBeGreaterThan(10);
  expect(past.every(({ arrival }) => (arrival?.atMs ?? 0) <= endMs)).toBe(true);
});

test("highlights the causal past and future of a chosen event", () => {
  const run = lostVotes();
  const leader = run.stops().primaryChanges[0];
  expect(leader).toMatchObject({ from: "frankfurt", to: "lagos" });
  const atMs = leader?.promotedMs ?? 0;
  const query = { fromMs: atMs - 2000, toMs: atMs + 2000, ops: [], areLost: false };
  const { strokes, chosen } = run.spaceTime().slice({ ...query, chosen: { node: "lagos", atMs } });
  expect(Math.abs((chosen?.atMs ?? 0) - atMs)).toBeLessThan(5);
  const of = (weight: string) => strokes.filter((stroke) => stroke.weight === weight);
  expect(of("past").length).toBeGreaterThan(5);
  expect(of("past").every(({ arrival }) => (arrival?.atMs ?? 0) <= atMs + 5)).toBe(true);
  expect(of("future").length).toBeGreaterThan(5);
  expect(of("future").every(({ sentMs }) => sentMs >= atMs - 5)).toBe(true);
  // Frankfurt is partitioned and down, so it cannot be in the causal future.
  expect(of("future").some(({ from }) => from === "frankfurt")).toBe(false);
});

test("chained increments are lost together when the other side's total arrives", () => {
  const sites = ["frankfurt", "lagos"];
  const run = createSoloRun({
    ...scenario,
    sites,
    cluster: { preset: "dynamodb-global-tables" },
    traffic: sites.map((site, i) => ({
      session: `script-${i}`,
      site,
      everyMs: 500,
      fromMs: 2100 + 200 * i,
      toMs: 5000,
      mix: { increment: 1 },
      keys: ["votes"],
    })),
  });
  run.advance(2000);
  run.perform({ do: "partition", groups: [[frankfurt]] });
  run.advance(6000);
  run.perform({ do: "heal" });
  run.advance(9000);
  const { losses } = run.stops();
  expect(losses).toMatchObject([{ savedBy: "frankfurt", count: 6, why: { kind: "other-side" } }]);
  expect(losses[0]?.goneAtMs).toBeGreaterThan(6000);
  const query = { fromMs: 0, toMs: 9000, ops: losses.map(({ op }) => op), areLost: true };
  expect(run.spaceTime().slice(query).lifecycles, "named as the headline names it").toMatchObject([
    { by: "frankfurt" },
  ]);
});
