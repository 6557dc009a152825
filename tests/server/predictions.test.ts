import { type TestContext, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { PrivateSeatState } from "@/lib/protocol/lab/seat";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { authOf } from "./fake-seat";
import { claimSeat, connect, followSnapshots, until } from "./harness";
import { type SocketClass, socketClass } from "./socket-class";

/** A page's control socket, and the latest that it was sent. */
async function openPage(room: SocketClass, auth: Record<string, unknown>, { onTestFinished }: TestContext) {
  const seen: { lab?: LabSnapshot; own?: PrivateSeatState } = {};
  const socket = await connect(room.server(), "control", auth, (socket) => {
    followSnapshots(socket, (lab) => Object.assign(seen, { lab }));
    socket.on("private-state", (own) => Object.assign(seen, { own }));
  });
  onTestFinished(() => void socket.close());
  const answer = (poll: string, index: number) => socket.emitWithAck("answer", { act: "", poll, index });
  return { seen, socket, answer };
}

/** A pair of sites, so that later students are clients, which need no engine. */
async function classWithClients(context: TestContext) {
  const room = await socketClass({ oneCluster: true, preset: "oracle-data-guard" }, 2, context);
  await room.healthy();
  const seat = async () => openPage(room, authOf(await claimSeat(room.server(), room.lab.code)), context);
  const [first, second] = [await seat(), await seat()];
  const screen = await openPage(room, { as: "screen", code: room.lab.code }, context);
  const poll = () => must(room.pod().question, "a question").poll;
  return { ...room, first, second, screen, poll };
}

test("answers stay secret, outlive a restart, close at the fault and are marked by its result", async (context) => {
  const { expect } = context;
  const room = await classWithClients(context);
  const { run, first, second, screen, pod, snapshot } = room;
  await run({ do: "ask", topic: "writers" });
  const poll = room.poll();
  const answers = [
    first.answer(poll, 0),
    first.answer(poll, 2),
    second.answer(poll, 4),
    second.answer("old", 1),
  ];
  expect(await Promise.all(answers)).toEqual([true, true, false, false]);
  await run({ do: "ask", topic: "writers" });

  await room.restart();
  await until("the question is open again", () => pod().question?.isOpen);
  await room.healthy();
  expect(await second.answer(poll, 3)).toBe(true);
  expect(snapshot().predicted).toEqual({ [pod().id]: [0, 0, 1, 1] });
  await expect.poll(() => screen.seen.lab?.pods[0]?.turnout).toEqual({ answered: 2, polled: 4 });
  expect([first, second].map(({ seen }) => seen.own?.predicted)).toEqual([{ [poll]: 2 }, { [poll]: 3 }]);
  for (const { seen } of [screen, first]) expect(JSON.stringify(seen.lab)).not.toMatch(/predicted|counts/);

  await run({ do: "crash", site: must(pod().view.primary, "a primary") });
  expect(await second.answer(poll, 2)).toBe(false);
  const marked = { poll, counts: [0, 0, 1, 1], truth: 2 };
  await expect.poll(() => first.seen.lab?.pods[0]?.marked).toMatchObject(marked);
  await room.restart();
  expect((await room.get("/experiments")).experiments[0].prediction).toMatchObject(marked);
});

test("a question is withdrawn by the teacher, by another question and by a new system", async (context) => {
  const { expect } = context;
  const room = await classWithClients(context);
  const { run, send, first, pod, snapshot } = room;
  const endings = [{ do: "withdrawQuestion" }, { do: "ask", topic: "writers" }, { do: "reset" }] as const;
  for (const ending of endings) {
    await run({ do: "ask", topic: "loss" });
    const poll = room.poll();
    expect(snapshot().predicted).toEqual({ [pod().id]: [0, 0] });
    expect(await first.answer(poll, 0)).toBe(true);
    await run(ending);
    expect(pod().question?.poll).not.toBe(poll);
    expect(await first.answer(poll, 1)).toBe(false);
  }

  await room.healthy();
  await run({ do: "isolate", site: must(pod().view.primary, "a primary") });
  expect(await send({ do: "ask", topic: "loss" })).toMatchObject({
    error: { message: expect.stringContaining("Ask before the fault") },
  });
});

test("a lesson takes no such question", async (context) => {
  const { send } = await socketClass({ lesson: "taster" }, 0, context);
  context
    .expect(await send({ do: "ask", topic: "loss" }))
    .toMatchObject({ error: { message: "The lesson asks its own questions." } });
});
