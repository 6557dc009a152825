import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { createTraceExpander } from "../../lib/cluster/trace/summaries/expand";
import { must } from "../../lib/kernel/assert";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { studentTextSchema } from "../../lib/protocol/lab/student-text";
import { traceLineSchema } from "../../lib/protocol/trace-summary";
import { openFile } from "../../lib/simulator/playback/replay";
import { connect, followSnapshots, startServer, type TestServer, until } from "../server/harness";
import { released, releasedFile, releasesSince } from "./released";
import { classesOf, openReleased } from "./released-labs";
import { withReleasedNames } from "./released-result";

describe.each(releasesSince("0e7dd0a"))("classes taught on %s", (release) => {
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
    expect(server.errors).toEqual([]);
  });

  describe.each(classesOf(release))("$title", (lab) => {
    const get = (path: string, token = lab.key) =>
      fetch(`${server.origin}/api/labs/${lab.code}/${path}`, {
        headers: { Authorization: `Bearer ${token}` },
      });

    const isInterrupted = lab.lesson.act?.step === "break";

    test("the projector opens in the same act, with the same results", async () => {
      let shown: LabSnapshot | undefined;
      const projector = await connect(server, "control", { as: "screen", code: lab.code }, (socket) =>
        followSnapshots(socket, (snapshot) => {
          shown = snapshot;
        }),
      );
      onTestFinished(() => void projector.close());
      const { act, acts, ...lesson } = lab.lesson;
      const step = isInterrupted ? "predict" : act?.step;
      expect(withReleasedNames(await until("a snapshot", () => shown?.lesson))).toMatchObject({
        ...lesson,
        act: act && { id: act.id, index: act.index, step, task: act.task, question: act.question },
        // The result of the act under way is provisional.
        acts: acts.map((each) => (each.id === act?.id ? { id: each.id } : each)),
      });
    });

    test("the reports keep their results, predictions and votes by city", async () => {
      const { expiresAt: _, cities, ...report } = lab.report;
      // After Back, the release miscounted the saved votes of the act that was shown again.
      expect(withReleasedNames(await (await get("lesson-report", lab.reportToken)).json())).toMatchObject({
        ...report,
        cities: cities.map((city, i) => ({
          ...city,
          deeds: city.deeds.map((writes, act) => lab.reportBeforeBack?.cities[i]?.deeds[act] ?? writes),
        })),
      });
      expect((await (await get("report")).json()).acts).toMatchObject(lab.actRows);
    });

    test("every recording is listed and can be replayed", async () => {
      const { title, runs } = lab.recordings;
      const again = { name: runs.at(-1)?.name, isOpen: true };
      expect(await (await get("recordings")).json()).toMatchObject({
        title,
        runs: isInterrupted ? [...runs.map((run) => ({ ...run, isOpen: false })), again] : runs,
      });
      for (const { pod } of lab.recordings.runs)
        expect(openFile(await (await get(`trace?pod=${pod}`)).text()).ok, pod).toBe(true);
    });
  });

  test("the summaries in a large cluster's trace expand to the same events", () => {
    const [, ...lines] = releasedFile(release, "summarised-trace.jsonl").toString("utf8").trim().split("\n");
    const expand = createTraceExpander();
    const events = lines.flatMap((line) => expand(traceLineSchema.parse(JSON.parse(line))));
    expect(events.filter(({ kind }) => kind === "apply")).toMatchObject(
      released<readonly object[]>(release, "expanded-applies"),
    );
  });
});

test("a class taught on 4f7835f1 keeps the word that was shown, and its replay lacks those that were withheld", async () => {
  const { store, remove } = await openReleased("4f7835f1");
  const server = await startServer({ store });
  onTestFinished(() => server.close().then(remove));
  const lab = must(
    classesOf("4f7835f1").find(({ title }) => title.includes("withheld")),
    "a class that typed words",
  );
  async function get(path: string, token: string): Promise<string> {
    const headers = { Authorization: `Bearer ${token}` };
    return (await fetch(`${server.origin}/api/labs/${lab.code}/${path}`, { headers })).text();
  }
  const { entries } = studentTextSchema.parse(JSON.parse(await get("student-text", lab.key)));
  expect(entries.map(({ text, isShown }) => [text, isShown])).toEqual([
    ["Zoë猫 ", false],
    ["withheld ", false],
    ["shown ", true],
  ]);
  const trace = `trace?pod=${lab.recordings.runs[0]?.pod}`;
  expect(await get(trace, lab.key)).toContain("withheld");
  const masked = await get(trace, lab.reportToken);
  expect(masked).toContain('"text":"shown "');
  expect(masked).not.toMatch(/withheld|Zoë|猫/);
});
