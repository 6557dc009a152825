import { describe, expect, onTestFinished, test } from "vitest";
import { parseSharedMoment } from "../../app/_shared/player/decode-run-link";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { presetOf } from "../../lib/cluster/presets/preset-of";
import { assert } from "../../lib/kernel/assert";
import type { Cluster } from "../../lib/protocol/cluster";
import type { LabCode, SiteId } from "../../lib/protocol/ids";
import { podMetricsSchema } from "../../lib/protocol/lab/snapshot";
import {
  restoreJournalSettings,
  restoreLabSettings,
  restoreSettings,
} from "../../lib/protocol/restore/settings";
import { restoreStoredLine } from "../../lib/protocol/restore/trace";
import { readHistories, readRecording } from "../../lib/simulator/formats/histories/read-histories";
import { openFile } from "../../lib/simulator/playback/replay";
import { storedRecordSchema } from "../../lib/tab/disk/journal-idb";
import { newAct, repairLesson } from "../../lib/teaching/lesson/lesson-repair";
import { foldLab } from "../../server/lab/state";
import { encodeEvent } from "../../server/store/lab-store";
import { restoreLab } from "../../server/store/restore/lab";
import { released, releasedFile, releases } from "./released";
import { labsOf, openReleased } from "./released-labs";
import type { JsonSchema } from "./schema-compatibility";

const release = "4f7835f1";
const withSwim = (json: string) => json.replaceAll(/("detector":\{"kind":)"[\w-]+"/g, '$1"swim"');
const swim = { preset: "postgres-async", detector: { kind: "swim", timeoutMs: 4000 } };
const heartbeats = { preset: "postgres-async", detector: { kind: "fixed", timeoutMs: 4000 } };
const parseLines = (text: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

/** A minimal value for each place where the schema admits `swim`. */
function swimSamples(root: JsonSchema, schema: JsonSchema, seen: readonly string[] = []): readonly unknown[] {
  const { $ref, anyOf = [], oneOf = [], allOf = [], properties = {}, items } = schema;
  if ($ref !== undefined) {
    const target = root.$defs?.[$ref.replace("#/$defs/", "")];
    return target === undefined || seen.includes($ref) ? [] : swimSamples(root, target, [...seen, $ref]);
  }
  const below = (inner: JsonSchema) => swimSamples(root, inner, seen);
  return [
    ...(schema.enum?.includes("swim") ? ["swim"] : []),
    ...[...anyOf, ...oneOf, ...allOf].flatMap(below),
    ...Object.entries(properties).flatMap(([key, inner]) => below(inner).map((value) => ({ [key]: value }))),
    ...(items ? below(items).map((value) => [value]) : []),
  ];
}

describe("a stored setting that names SWIM opens with heartbeats", () => {
  test.each(releases)("wherever the formats of %s admit it", (each) => {
    const samples = Object.entries(released<Record<string, JsonSchema>>(each, "formats")).flatMap(
      ([name, schema]) => {
        const restore =
          { labEvent: restoreLabSettings, journal: restoreJournalSettings }[name] ?? restoreSettings;
        return swimSamples(schema, schema).map((sample) => JSON.stringify(restore(sample)));
      },
    );
    expect(samples).not.toEqual([]);
    expect(samples.filter((sample) => !sample.includes('"kind":"fixed"'))).toEqual([]);
  });

  test("in a lab", async () => {
    const { store, remove } = await openReleased(
      release,
      `UPDATE events SET json = json_replace(json, '$.cluster.detector.kind', 'swim', '$.memory.view.cluster.detector.kind', 'swim')`,
    );
    onTestFinished(() => store.close().then(remove));
    for (const { code } of labsOf(release)) {
      const { cluster, pods } = foldLab(await store.read(code as LabCode));
      expect([cluster.detector.kind, pods[0]?.memory?.view.cluster.detector.kind]).toEqual([
        "fixed",
        "fixed",
      ]);
    }
  });

  test("in a journal", () => {
    const records = labsOf(release)
      .flatMap(({ journals }) => Object.values(journals))
      .flatMap(({ groups = [] }) =>
        groups.flatMap(([, group]) => JSON.parse(withSwim(JSON.stringify(group)))),
      );
    const views = records
      .map((record) => storedRecordSchema.parse(record))
      .flatMap((record) => (record.type === "meta" ? (record.meta.view ?? []) : []));
    expect(new Set(views.map(({ cluster }) => cluster.detector.kind))).toEqual(new Set(["fixed"]));
  });

  test("in a lesson's file, draft or link, with no repair", () => {
    expect(repairLesson({ name: "Probes", minutes: 8, acts: [{ ...newAct, cluster: swim }] })).toMatchObject({
      value: { lesson: { acts: [{ cluster: heartbeats }] }, problems: [] },
    });
  });

  test("in a scenario's file or link, but not in a client's value", () => {
    const put = {
      atMs: 1,
      do: "op",
      session: "ana",
      site: "route",
      op: { f: "put", key: "k", value: { cluster: swim } },
    };
    const scenario = (cluster: object) => ({
      name: "Probes",
      sites: ["mumbai", "pune"],
      durationMs: 5000,
      cluster,
      timeline: [put, { atMs: 2, do: "configure", cluster }],
    });
    const opened = { value: { scenario: scenario(heartbeats) } };
    expect(openFile(JSON.stringify(scenario(swim)))).toMatchObject(opened);
    expect(parseSharedMoment(scenario(swim), 0)).toMatchObject(opened);
  });

  test("in a trace and a report", () => {
    const [trace = "", report = ""] = ["trace.jsonl", "report.json"].map((name) => {
      const text = releasedFile(release, name).toString("utf8");
      return withSwim(name === "report.json" ? JSON.stringify(JSON.parse(text)) : text);
    });
    for (const text of [trace, report]) {
      expect(text).toContain('"swim"');
      expect(readHistories(text)).toMatchObject({ ok: true });
    }
    expect(readRecording(parseLines(trace))).toMatchObject({
      value: { header: { config: { detector: { kind: "fixed" } } } },
    });
    const [, ...stored] = trace.split("\n");
    expect(stored.map((line) => restoreStoredLine(line, [])).join()).not.toContain('"swim"');
  });
});

test("settings that a teacher chooses today stay as they are, even if they equal a former preset", async () => {
  const { store, remove } = await openReleased(release);
  onTestFinished(() => store.close().then(remove));
  const [created] = await store.read(labsOf(release)[0]?.code as LabCode);
  const chosen = resolveCluster({ preset: "rds-multi-az", detector: { timeoutMs: 3000 } });
  assert(created?.type === "created" && chosen.ok, "a lab and valid settings");
  const event = { ...created, cluster: chosen.value };
  const decode = async (json: string) => (await restoreLab([json], null, async () => {}))[0];
  expect(await decode(encodeEvent(event))).toEqual(event);
  expect(await decode(JSON.stringify(event))).toMatchObject({ cluster: { detector: { timeoutMs: 5000 } } });
});

test.each([
  [{ generation: 5, seed: null }, 5],
  [{ generation: 5, seed: "mumbai" }, 0],
  [{ generation: 5, seed: "mumbai", lastReset: 2 }, 2],
])("the stored view %j was last reset in generation %i", (view, lastReset) => {
  expect(restoreLabSettings({ memory: { view } })).toMatchObject({ memory: { view: { lastReset } } });
  expect(restoreJournalSettings({ meta: { view } })).toMatchObject({ meta: { view: { lastReset } } });
});

describe("an old trace", () => {
  const [header] = parseLines(releasedFile(release, "trace.jsonl").toString("utf8"));
  const sites = ["mumbai", "pune"] as SiteId[];
  const stamp = { e: 1, vc: {}, atMs: 0, errMs: 0, wallMs: 0, hlc: [0, 0] };

  /** The event as it is read from a file, and from the server's store. */
  function readBothWays(event: object): readonly unknown[] {
    const recording = readRecording([{ ...header, sites }, event]);
    assert(recording.ok, recording.ok ? "" : recording.error);
    return [recording.value.events[0], JSON.parse(restoreStoredLine(JSON.stringify(event), sites))];
  }

  test.each([
    ["edge-2", "pune"],
    ["edge-3", undefined],
    ["ana", undefined],
  ])("places the client %s in %s", (session, home) => {
    const invoke = {
      site: "edge",
      ...stamp,
      kind: "invoke",
      id: `${session}:1`,
      session,
      f: "get",
      key: "k",
      arg: null,
    };
    expect(readBothWays(invoke).map((event) => Object(event).home)).toEqual([home, home]);
  });

  test("has a checkpoint that reports no wait and no loss by city", () => {
    const figures = Object.fromEntries(Object.keys(podMetricsSchema.shape).map((name) => [name, 3]));
    const counted = { figures, outage: null, savedBy: { pune: 3 } };
    for (const event of readBothWays({ site: "coordinator", ...stamp, kind: "note", text: "", counted }))
      expect(event).toMatchObject({
        counted: { wait: null, lostBy: {}, losses: [], students: { savedBy: { pune: 3 }, lostBy: {} } },
      });
  });

  test("keeps the name of its system, unless that ran with settings that have since been corrected", () => {
    const nameSystem = (config: Cluster | undefined) => {
      const recording = readRecording([{ ...header, config }]);
      return recording.ok && presetOf(recording.value.header.config);
    };
    expect(nameSystem(released<Record<string, Cluster>>(release, "presets").riak)).toBe("riak");
    expect(nameSystem(released<Record<string, Cluster>>("26d15ec", "presets").single)).toBeNull();
  });
});
