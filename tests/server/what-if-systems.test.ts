import { expect, test } from "vitest";
import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { classReportOf } from "@/server/lab/class/report";
import { redactReport } from "@/server/lab/redact";
import { lessonWith, shortLesson } from "../support/lessons";
import { inOpenLab } from "./open-lab";

const voters = [0, 1, 2, 3, 4, 5, 6];

test.for([
  ["a single server", "one-server", 1],
  ["a cascade, which names its sites", "lost-upstream", 7],
  ["Raft with an even number of voters", "four-lose-two", 4],
  ["quorums", "they-meet", 5],
  ["the class's merge function", "your-merge-runs", 7],
  ["followers that redirect writes", "stripe-2019", 5],
  ["replicas that reject writes", "open-connection", 7],
] as const)("a “What if?” keeps %s, and takes every vote", ([, id, sites]) => {
  const lesson = lessonWith(id);
  return inOpenLab({ lesson, students: voters.length }, async (lab) => {
    await lab.command({ do: "act", id, step: "break" });
    const snapshot = () => lab.lab().snapshot();
    while (snapshot().lesson?.act?.step !== "explain") await lab.command({ do: "next" });
    const { cluster, members } = lab.pod().view;

    // It waits for the result.
    await lab.command({ do: "whatIf" }, 8000);
    expect(lab.pod().view).toMatchObject({ cluster, members: { length: sites } });
    expect(lab.pod().view.members.slice(0, members.length)).toEqual(members);
    expect(lab.views().map(({ act, pod }) => [act, pod])).toEqual(voters.map(() => [null, lab.pod().id]));
    await lab.vote(...voters);
    expect(lab.pod().figures).toMatchObject({ writesOk: voters.length, writesFailed: 0 });
  });
});

test.for(presets.map(({ name }) => name))("without a lesson, %s saves every student's vote", (preset) =>
  inOpenLab({ preset, students: voters.length }, async (lab) => {
    await lab.command({ do: "reset" }, 10_000);
    await lab.vote(...voters);
    expect(lab.views().map(({ ops }) => ops[0]?.outcome?.status)).toEqual(voters.map(() => "ok"));
  }),
);

test("a replica that rejects writes still rejects a key that its student writes there", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    await lab.command({ do: "configure", cluster: { writeAt: "reject" } });
    const outcome = await lab.phone(1).tab()?.run({ f: "put", key: "motto", value: 1 });
    expect(outcome).toMatchObject({ status: "fail", error: "NOT_PRIMARY" });
  }));

test("what students type in a “What if?” is masked for the room, and in the lesson's report", () =>
  inOpenLab({ lesson: shortLesson, students: 2 }, async (lab) => {
    while (!lab.lab().snapshot().lesson?.isOver) await lab.command({ do: "skip" }, 0);
    await lab.command({ do: "whatIf" });
    await lab.command({ do: "reset", cluster: { preset: "dynamodb-global-tables" } });
    await lab.command({ do: "partition", groups: lab.pod().view.members.map((site) => [site]) });
    for (const i of [0, 1])
      await lab
        .phone(i)
        .tab()
        ?.run({ f: "put", key: "motto", value: `rude ${i}` });
    await lab.time.sleep(2000);
    await lab.command({ do: "repair" }, 10_000);

    const state = lab.lab().state();
    const report = must(classReportOf(state), "a report");
    for (const original of [report, lab.lab().snapshot()]) expect(JSON.stringify(original)).toContain("rude");
    for (const masked of [redactReport(report, state), lab.lab().snapshot("room")])
      expect(JSON.stringify(masked)).not.toMatch(/rude|motto/);
  }));
