import { createElement } from "react";
import { test } from "vitest";
import { isPlayed } from "@/app/_shared/results/wording";
import { csvOf } from "@/app/(class)/_shared/report/report-csv";
import { ActsTable } from "@/app/(class)/_shared/report/tables";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { must } from "@/lib/kernel/assert";
import { classReportSchema } from "@/lib/protocol/lab/class-report";
import { textOf } from "../soak/class/pages";
import { post, until } from "./harness";
import { type SocketClass, socketClass } from "./socket-class";

const actOn = (id: string, preset: string) => ({
  id,
  title: `The ${id} act`,
  minutes: 2,
  cluster: { preset },
  task: { do: "vote", ask: "Pizza on Friday?" },
  say: { predict: "Guess.", break: "Vote.", see: "Keep voting.", explain: "That is all." },
  seeMs: 120_000,
  result: "failover",
  takeaway: { term: "Replication", text: "Each site has a copy." },
});
const lesson = {
  name: "Two acts",
  minutes: 5,
  acts: [actOn("first", "postgres-async"), actOn("last", "yjs")],
};

async function playAct({ run, snapshot, healthy }: SocketClass): Promise<void> {
  await run({ do: "next" });
  await healthy();
  await run({ do: "next" });
  await until("the script is done", () => snapshot().lesson?.act?.step === "see");
  await run({ do: "next" });
  await until("the result is up", () => snapshot().teacher?.offersWhatIf);
}

async function failOver({ run, pod, snapshot, healthy }: SocketClass): Promise<void> {
  await healthy();
  const before = snapshot().experimentList?.length ?? 0;
  await run({ do: "crash", site: must(pod().view.primary, "a primary"), graceful: true });
  await until("the failover has a result", () => snapshot().experimentList?.length === before + 1);
}

async function reportOf({ get, snapshot }: SocketClass) {
  const { reportToken, lesson } = snapshot();
  return classReportSchema.parse(await get("/lesson-report", reportToken ?? lesson?.reportToken));
}

test("[L60] a class leaves a takeaway to experiment, and returns to it after two restarts", async (context) => {
  const { expect } = context;
  const room = await socketClass({ lesson }, 3, context);
  const { run, send, snapshot, pod } = room;
  const refusal = { error: { message: expect.stringContaining("at an act’s result") } };
  expect(await send({ do: "whatIf" })).toMatchObject(refusal);
  await playAct(room);
  await run({ do: "takeaway" });
  const [before, actPod] = [snapshot(), pod()];

  await run({ do: "whatIf", position: "first/predict" });
  expect(snapshot().whatIf).toBeUndefined();
  await Promise.all([1, 2].map(() => run({ do: "whatIf", position: before.teacher?.position })));
  expect(snapshot()).toMatchObject({ lesson: null, teacher: null, experiments: [], pods: [{ id: "pod-2" }] });
  expect(pod().view).toMatchObject({ cluster: actPod.view.cluster, members: actPod.view.members });
  expect(await send({ do: "next" })).toMatchObject({ error: { message: "Go back to the lesson first." } });

  await room.healthy();
  expect(await room.join()).toMatchObject({ place: { part: "site", pod: "pod-2" } });
  await failOver(room);
  await room.restart();
  expect(sceneOf(snapshot()).show).toBe("experiment");
  await run({ do: "reset" });
  await failOver(room);

  await Promise.all([1, 2].map(() => run({ do: "backToLesson" })));
  await room.restart();
  expect(sceneOf(snapshot())).toEqual(sceneOf(before));
  expect(snapshot().teacher).toMatchObject({
    position: "first/explain/takeaway",
    next: before.teacher?.next,
  });
  expect(snapshot().lesson?.acts).toEqual(before.lesson?.acts);
  expect(snapshot().experiments).toBeUndefined();

  await playAct(room);
  expect(pod()).toMatchObject({ id: "pod-4", preset: "yjs", sites: { length: 4 } });
  const report = await reportOf(room);
  const { acts, whatIf } = report;
  const table = textOf(createElement(ActsTable, { acts: acts.filter(isPlayed), whatIf, nameOf: String }));
  for (const list of [table, csvOf(report)])
    expect(list).toMatch(/The first act.*Experiment 1.*Experiment 2.*The last act/s);
  const { runs } = await room.get("/recordings");
  expect(runs.map(({ name }: { name: string }) => name)).toEqual([
    "The first act",
    ...(whatIf ?? []).map(({ experiment }) => `What if? ${experiment.system}`),
    "The last act",
  ]);
});

test("after the conclusion, bots vote on the last act's system, and newcomers still wait", async (context) => {
  const { expect } = context;
  const room = await socketClass({ lesson }, 2, context);
  const { run, snapshot, pod } = room;
  await run({ do: "addBots", count: 1 });
  await playAct(room);
  await run({ do: "skip" });
  await run({ do: "skip" });
  const before = snapshot();
  expect(before.lesson?.isOver).toBe(true);

  await run({ do: "whatIf" });
  expect(await room.get("")).toMatchObject({
    whatIf: { isLessonOver: true },
    pods: [{ preset: "postgres-async" }],
  });
  await until("the bot has voted", () => pod().figures.writesOk > 0);
  const claimed = await post(`${room.server().origin}/api/labs/${room.lab.code}/seats`, {});
  expect(claimed.body).toMatchObject({ error: { code: "LESSON_OVER" } });
  await failOver(room);

  await run({ do: "backToLesson" });
  expect(snapshot()).toMatchObject({ lesson: before.lesson, teacher: before.teacher, pods: [] });
  expect((await reportOf(room)).whatIf).toMatchObject([{ afterAct: null, experiment: { id: 1 } }]);
});

test("from a review, the experiments run the reviewed act's system", async (context) => {
  const { expect } = context;
  const room = await socketClass({ lesson }, 2, context);
  const { run, snapshot, pod } = room;
  await playAct(room);
  await run({ do: "next" });
  expect(snapshot().teacher?.offersWhatIf).toBeUndefined();
  await run({ do: "back" });
  const before = snapshot();

  await run({ do: "whatIf" });
  expect(pod().preset).toBe("postgres-async");
  await run({ do: "backToLesson" });
  expect(snapshot().lesson?.act).toEqual(before.lesson?.act);
  await run({ do: "next" });
  await room.healthy();
  expect(snapshot()).toMatchObject({
    lesson: { act: { id: "last", step: "predict" } },
    pods: [{ preset: "yjs" }],
  });
});

test("bots whose replicas reject writes still get their votes saved", async (context) => {
  const room = await socketClass({ oneCluster: true, preset: "sql-server-always-on" }, 0, context);
  await room.run({ do: "addBots", count: 3, vote: true });
  const writers = () => room.snapshot().cities.filter(({ savedBy }) => savedBy !== undefined);
  await until("both replicas have had a vote routed", () => writers().length === 2);
  context
    .expect(new Set(writers().map(({ savedBy }) => savedBy)))
    .toEqual(new Set([room.pod().view.primary]));
});

test("a lab without a lesson has nothing to set aside", async (context) => {
  const { send } = await socketClass({ oneCluster: true }, 0, context);
  for (const verb of ["whatIf", "backToLesson"] as const)
    context.expect(await send({ do: verb })).toMatchObject({ error: { message: "This lab has no lesson." } });
});
