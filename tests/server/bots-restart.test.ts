import { type TestContext, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { describeLiveLosses } from "@/app/(class)/screen/_components/live-map";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import { createBot } from "@/server/bots/bot";
import { createBotTime, sharedMs } from "@/server/bots/bot-clock";
import { createBotHub } from "@/server/bots/bot-host";
import { claimSeat, command, createLab, openConsole, startServer, until } from "./harness";
import { createMemoryStore } from "./memory-store";

const vote = { f: "increment", key: "votes", by: 1 };

/** A real server with bots, and then one student, whose site runs in this thread and so outlives the server. */
async function classWithBots(request: object, bots: number, { expect, onTestFinished }: TestContext) {
  const store = createMemoryStore();
  let server = await startServer({ store });
  const lab = await createLab(server, request);
  const teacher = await openConsole(server, lab);
  const snapshot = () => must(server.labs.all()[0], "the lab").snapshot();
  const pod = () => must(snapshot().pods[0], "the pod");
  const run = async (verb: object) => (await command(server, lab, verb)).body;
  const op = (site: string, what: object) => run({ do: "op", session: `at-${site}`, site, op: what });
  await run({ do: "addBots", count: bots });
  await openMergeCalls();
  const claim = await claimSeat(server, lab.code);
  const student = createBot({
    claim,
    hasLostDisk: false,
    origin: server.origin,
    time: createBotTime({ wallMs: Date.now(), atMs: sharedMs() }),
    hub: createBotHub(),
    onError: (error) => void server.errors.push(error),
  });
  onTestFinished(async () => {
    student.leave();
    teacher.socket.close();
    await server.close();
    expect(server.errors).toEqual([]);
  });
  const isWhole = () =>
    pod().sites.filter(({ presence, role }) => presence === "running" && role !== "rebuilding").length > bots;
  await until("everybody is here", () => snapshot().cities.every(({ isHere }) => isHere));
  if ("lesson" in request) await run({ do: "act", id: "merge", step: "predict" });
  await until("every site has joined", isWhole);
  return {
    student: claim.site,
    snapshot,
    pod,
    run,
    isWhole,
    vote: (site: string) =>
      expect.poll(() => op(site, vote), { interval: 500 }).toMatchObject({ status: "ok" }),
    async restart() {
      await server.close();
      server = await startServer({ store, config: { port: server.port } });
      await until("the bots are back", () =>
        server.labs
          .all()[0]
          ?.snapshot()
          .cities.every((c) => c.isHere),
      );
    },
  };
}

test.concurrent.for([
  ["postgres-sync", 3],
  ["etcd-raft", 2],
  ["redis-sentinel", 2],
  ["redis-cluster", 3],
  ["yjs", 2],
] as const)(
  "under %s with %i bots, a restart keeps what the student's site holds",
  async ([preset, bots], context) => {
    const { student, snapshot, pod, vote, restart, isWhole } = await classWithBots(
      { preset, oneCluster: true },
      bots,
      context,
    );
    const held = () => pod().sites.flatMap(({ holding }) => holding?.value ?? []);
    await vote("route");
    await until(
      "the student has it",
      () => pod().sites.find(({ id }) => id === student)?.holding?.value === 1,
    );

    // If the bots are slow to start, the student is the first primary and may remain so.
    const isLedByBot = ![student, null].includes(pod().view.primary);
    await restart();
    await until("every site has joined again", isWhole);
    await vote("route");
    await context.expect.poll(held).toEqual(Array(bots + 1).fill(2));
    context.expect(pod().figures.lostWrites).toBe(0);
    if (!isLedByBot) return;
    const result = await until("the result", () => snapshot().experiments?.[0]);
    context.expect(summaryOf(result, cityOf).detail).toMatch(/^The lab server restarted/);
  },
);

const erased = "The lab server’s restart erased 3 saved writes that only its bots had.";

test.concurrent("votes that only bots held at a restart are not blamed on the CRDT", async (context) => {
  const request = { preset: "yjs", oneCluster: true };
  const { student, snapshot, pod, run, vote, restart, isWhole } = await classWithBots(request, 2, context);
  const bots = pod().view.members.filter((site) => site !== student);
  const bot = must(bots[0], "a bot");
  await run({ do: "partition", groups: [[student], bots] });
  for (const site of [student, bot, bot, bot]) await vote(site);
  await until("the votes are traced", () => pod().figures.writesOk === 4);

  await restart();
  await until("the loss is counted", () => pod().figures.lostWrites === 3);
  await run({ do: "heal" });
  await until("every site has joined again", isWhole);
  context.expect(describeLiveLosses(snapshot(), pod())).toBe(erased);
  const { headline, detail } = summaryOf(
    await until("the result", () => snapshot().experiments?.[0]),
    cityOf,
  );
  context.expect(headline).toEqual(["The sides have merged.", "No saved vote was lost in the merge."]);
  context.expect(detail).toContain(erased);
});

test.concurrent("an act in which a restart erased the bots' votes says so, and marks no answer", async (context) => {
  const lesson = {
    name: "A merge",
    minutes: 5,
    acts: [
      {
        id: "merge",
        title: "A merge",
        minutes: 5,
        cluster: { preset: "yjs" },
        task: { do: "none" },
        say: { predict: "Think.", break: "Wait.", see: "Watch.", explain: "Discuss." },
        predict: {
          ask: "Are votes lost?",
          answers: ["No", "Yes"],
          truth: { metric: "lostShare", upTo: [0, 1] },
        },
        break: [{ afterMs: 0, do: "partition", groups: [["$leader"], ["$replicas"]] }],
        seeMs: 60_000,
        result: "merge",
      },
    ],
  };
  const { student, snapshot, pod, run, vote, restart } = await classWithBots({ lesson }, 2, context);
  await run({ do: "next" });
  await until("the class is split", () => pod().sides.length === 2);
  const bot = must(
    pod().view.members.find((site) => site !== student),
    "a bot",
  );
  for (const site of [student, bot, bot, bot]) await vote(site);
  await until("the votes are traced", () => pod().figures.writesOk === 4);

  await restart();
  await run({ do: "next" });
  const act = await until("the result", () => snapshot().lesson?.acts.find(isPlayed));
  context.expect(act.result).toMatchObject({ verdict: { truth: null }, writes: { lostWithBots: 3 } });
  context.expect(accountOf(act, String).notes).toContain(erased);
});
