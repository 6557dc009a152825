import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { SiteId } from "@/lib/protocol/ids";
import { exporters } from "@/lib/simulator/formats/export/formats";
import { lossMarkersOf } from "@/lib/simulator/playback/loss-markers";
import { openFile } from "@/lib/simulator/playback/replay";
import { type Script, underPreset } from "@/lib/simulator/playback/scripts";
import { createSoloRun, soloReport } from "@/lib/simulator/playback/solo";
import { whatIf } from "@/lib/simulator/playback/what-if";
import { findBundledScenario } from "@/lib/simulator/scenario/bundled/all";

const sites = ["frankfurt", "lagos", "tokyo"] as const;
const scenario: Script = {
  name: "Recorded",
  seed: 3,
  durationMs: 15_000,
  sites: [...sites],
  cluster: { preset: "postgres-async" },
  network: { delayMs: 80 },
  traffic: sites.map((site) => ({
    session: `${site}.1`,
    site: "route",
    everyMs: 200,
    mix: { increment: 1 },
    keys: ["v"],
  })),
  timeline: [{ atMs: 5000, do: "crash", site: "frankfurt" as SiteId, disk: "kept" }],
};

function openOrThrow(text: string) {
  const read = openFile(text);
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

test("a replay shows the same primary, dead sites and lost writes as the live run", () => {
  const run = createSoloRun(scenario, 15_000);
  const found = openOrThrow(exporters.trace(run.recording()));
  if (found.is !== "recording") throw new Error(found.is);
  const { result, actions } = found.run.replay;
  const frames = [...found.run.frames(0, 7), ...found.run.frames(7)];
  const snapshots = frames.map(({ snapshot }) => snapshot);
  for (const atMs of [2000, 6000, 14_000]) {
    const live = run.moments().findLast((moment) => moment.atMs <= atMs)?.snapshot;
    const recorded = snapshots.find(({ nowMs }) => nowMs === atMs);
    expect(recorded?.view.primary).toBe(live?.view.primary);
    expect(recorded?.figures).toEqual(live?.figures);
    expect(recorded?.sites.map(({ status }) => status === "dead")).toEqual(
      live?.sites.map(({ status }) => status === "dead"),
    );
  }
  expect(snapshots.at(-1)?.view.primary).not.toBe("frankfurt");
  expect(frames.at(-1)?.atMs).toBe(found.run.replay.endMs);
  expect(result.served[8]).toBe(1);
  expect(result.served).toContain(0);
  expect(actions).toMatchObject([{ do: "crash", site: "frankfurt" }]);
  expect(lossMarkersOf(frames).reduce((sum, { lost }) => sum + lost, 0)).toBe(run.result().writes.lost);
});

test("the example scenario in the docs runs unchanged", () => {
  const [, yaml = ""] = /```yaml[^\n]*\n(.*?)```/s.exec(readFileSync("app/docs/simulator.md", "utf8")) ?? [];
  const found = openOrThrow(yaml);
  if (found.is !== "scenario") throw new Error(found.is);
  expect(createSoloRun(found.scenario, 10_000).result().writes.lost).toBe(1);
});

test("opening a file detects a scenario, checks a Jepsen history or reports the parse error", () => {
  expect(openOrThrow(JSON.stringify(scenario, null, 2)).is).toBe("scenario");
  const run = createSoloRun(scenario, 1000);
  const edn =
    "{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value 7}";
  const bar = { label: "reads 7", isWitness: true, from: 0, to: 1 };
  expect(openOrThrow(edn)).toMatchObject({
    is: "history",
    lines: [{ verdict: "violated", proof: { columns: 1, rows: [{ bars: [bar] }] } }],
  });
  const broken = exporters.trace(run.recording()).split("\n").with(3, '{"site":').join("\n");
  expect(openFile(broken)).toMatchObject({ ok: false, error: expect.stringContaining("line 4: expected") });
  for (const draft of ["sites: [lagos\ndurationMs: 5", '{ "name": "Two cities", }'])
    expect(openFile(draft)).toMatchObject({ error: expect.stringMatching(/line \d: expected/) });
});

test.each([
  ["Dear diary", "ordinary text"],
  ["Notes\non replication\nTo do: revise", "ordinary text"],
  ["Name,Mark\nAna,2\nBo: late,1", "a table"],
  ["<!doctype html>\n<style>\np { margin: 0 }\n</style>", "a web page"],
  ["name: Mine\nacts:\n  - title: One", "a lesson"],
  [readFileSync("tests/contract/progress/version-1-acts.json", "utf8"), "a progress file"],
])("wrong file %# is named, and so are the files that are wanted", (text, kind) => {
  const error = expect.stringMatching(`^This looks like ${kind}.*Choose a trace`);
  expect(openFile(text)).toEqual({ ok: false, error });
});

test("a report reopens its scenario if the history matches, and is otherwise checked as a history", () => {
  const found = findBundledScenario("a1-acknowledged-write-lost")?.scenario;
  if (found === undefined) throw new Error("no such scenario");
  const report = soloReport({ ...found, seed: 5 } as Script);
  expect(openOrThrow(JSON.stringify(report))).toMatchObject({ is: "scenario", scenario: { seed: 5 } });
  const reworded = openOrThrow(JSON.stringify({ ...report, digest: "of another version" }));
  expect(reworded).toMatchObject({ is: "scenario" });
  const other = openOrThrow(JSON.stringify({ ...report, ops: report.ops.slice(1) }));
  expect(other).toMatchObject({ is: "history" });
});

test("rerunning a recording reproduces its losses on the same preset and avoids them under Raft", () => {
  const run = createSoloRun(scenario, 15_000);
  const found = openOrThrow(exporters.trace(run.recording()));
  if (found.is !== "recording") throw new Error(found.is);
  const again = found.run.toScenario();
  const cost = (preset: string) => {
    const row = whatIf(underPreset(again, preset), preset);
    if (!row.ok) throw new Error(row.error);
    return row.value;
  };
  expect(cost("postgres-async").lostWrites).toBe(run.result().writes.lost);
  expect(cost("etcd-raft").lostWrites).toBe(0);
  expect(found.run.replay.result).toMatchObject({ lostWrites: run.result().writes.lost, sites: 3 });
  expect(found.run.stops().primaryChanges).toMatchObject([{ from: "frankfurt" }]);
  expect(found.run.checked().checks.find(({ check }) => check === "split-brain")?.verdict).toBe("holds");
});

test.each(["sql-server-always-on", "redis-sentinel"])(
  "clients at a replica find the primary under %s, which does not forward writes, so a fault-free run has no downtime",
  (preset) => {
    const traffic = sites.map((site) => ({
      session: `${site}.1`,
      site: site as SiteId,
      everyMs: 200,
      mix: { increment: 1 },
      keys: ["v"],
    }));
    const faultFree: Script = { ...scenario, durationMs: 5000, traffic, timeline: [] };
    const found = openOrThrow(exporters.trace(createSoloRun(faultFree, 5000).recording()));
    if (found.is !== "recording") throw new Error(found.is);
    for (const script of [faultFree, found.run.toScenario()]) {
      const row = whatIf(underPreset(script, preset), preset);
      expect(row).toMatchObject({ ok: true, value: { worstMs: 0, writeP50Ms: expect.any(Number) } });
    }
  },
);
