import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { readHistories } from "../../lib/simulator/formats/histories/read-histories";
import { openFile } from "../../lib/simulator/playback/replay";
import { startServer, type TestServer } from "../server/harness";
import { releasedFile, releases } from "./released";
import { labsOf, oneClusterLabOf, openReleased } from "./released-labs";

describe.each(releases)("data stored by release %s", (release) => {
  let server: TestServer;
  let remove = () => {};
  beforeAll(async () => {
    const opened = await openReleased(release);
    remove = opened.remove;
    server = await startServer({ store: opened.store });
  });
  afterAll(async () => {
    await server.close();
    remove();
  });

  test("its labs keep their presets, traces and reports", async () => {
    for (const { code, key, preset } of labsOf(release)) {
      const lab = `${server.origin}/api/labs/${code}`;
      expect((await (await fetch(lab)).json()).pods).toMatchObject([{ preset }]);
      const headers = { Authorization: `Bearer ${key}` };
      const trace = await (await fetch(`${lab}/trace`, { headers })).text();
      expect(trace).toContain('"kind":"ok"');
      expect((await (await fetch(`${lab}/report`, { headers })).json()).ledger.ackedWrites).toBeGreaterThan(
        0,
      );
    }
    expect(server.errors).toEqual([]);
  });

  test("its traces and reports can be checked, and its traces replayed", () => {
    const trace = releasedFile(release, "trace.jsonl").toString("utf8");
    const opened = openFile(trace);
    const last =
      opened.ok && opened.value.is === "recording" ? opened.value.run.frames().at(-1)?.snapshot : undefined;
    expect(last?.sites.map(({ holding }) => holding?.value)).toContainEqual(expect.anything());
    for (const file of [trace, releasedFile(release, "report.json").toString("utf8")])
      expect(readHistories(file)).toMatchObject({ ok: true, value: { subjects: [{ history: null }] } });
    // This trace contains a retired error code.
    if (release === "26d15ec") expect(trace).toContain('"error":"NO_STANDBY"');
  });
});

test.each([
  ["64473bf", "whose primary lost the lab server", "trace.jsonl", ['"direct":["', '"wasUnseen":true']],
  [
    "e1af89b0",
    "whose cluster grew and then lost the lab server",
    "trace.jsonl",
    ['"cluster":{', '"joined":"', '"isInDoubt":true', '"serverDownMs":'],
  ],
  [
    "e1af89b0",
    "of a scenario with a cold standby",
    "scenario-trace.jsonl",
    ['"cluster":{', '"isScenario":true', '"archived":1', '"endsRun":true'],
  ],
  [
    "179875f8",
    "of Couchbase across a restart of the lab server",
    "trace.jsonl",
    ['"lww":{"order":"couchbase","edits":1}', '"lww":{"order":"couchbase","edits":2}', '"isRestart":true'],
  ],
  [
    "179875f8",
    "of a Cosmos DB scenario",
    "scenario-trace.jsonl",
    ['"lww":{"order":"cosmos","edits":0,"hlc":{"l":1767225602000,"c":0}}'],
  ],
] as const)("a trace from %s, %s, is read with every field", (release, _, file, fields) => {
  const trace = releasedFile(release, file).toString("utf8");
  const events = eventsIn(trace);
  for (const field of fields) expect(JSON.stringify(events)).toContain(field);
  expect(openFile(trace)).toMatchObject({ value: { run: { recording: { events } } } });
});

test("the database of 179875f8 serves the trace that the release served, with its stamps and its restart", async () => {
  const { store, remove } = await openReleased("179875f8");
  const server = await startServer({ store });
  onTestFinished(() => server.close().then(remove));
  const { code, key } = oneClusterLabOf("179875f8");
  const headers = { Authorization: `Bearer ${key}` };
  const served = await (await fetch(`${server.origin}/api/labs/${code}/trace`, { headers })).text();
  expect(eventsIn(served)).toEqual(
    expect.arrayContaining(eventsIn(releasedFile("179875f8", "trace.jsonl").toString("utf8"))),
  );
});

/** Every line after the header. */
function eventsIn(trace: string): unknown[] {
  const [, ...lines] = trace.trim().split("\n");
  return lines.map((line): unknown => JSON.parse(line));
}
