import { expect, onTestFinished, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { classReportSchema } from "@/lib/protocol/lab/class-report";
import type { PrivateSeatState } from "@/lib/protocol/lab/seat";
import { runCommand } from "@/server/lab/commands";
import { inRoom } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { polledLesson } from "../unit/teaching/lesson/polled-lesson";
import { read } from "../unit/teaching/lesson/two-acts";
import { authOf } from "./fake-seat";
import { claimSeat, command, connect, createLab, openConsole, startServer, until } from "./harness";
import { resultOf } from "./in-act";
import { createMemoryStore } from "./memory-store";

/** Three pages without engines and a console, on real sockets. The first page votes. */
async function openClass(store = createMemoryStore()) {
  let server = await startServer({ store });
  const lab = await createLab(server, { lesson: polledLesson });
  const claims = await Promise.all([1, 2, 3].map(() => claimSeat(server, lab.code)));
  async function openPages() {
    const words: PrivateSeatState[] = [];
    const sockets = await Promise.all(
      claims.map(async ({ seatId, secret }, n) =>
        connect(server, "control", authOf(await claimSeat(server, lab.code, { seatId, secret })), (socket) =>
          socket.on("private-state", (word) => n === 0 && words.push(word)),
        ),
      ),
    );
    return { words, sockets, voter: must(sockets[0], "a page"), teacher: await openConsole(server, lab) };
  }
  let pages = await openPages();
  async function close() {
    for (const socket of [...pages.sockets, pages.teacher.socket]) socket.close();
    await server.close();
    expect(server.errors).toEqual([]);
  }
  onTestFinished(close);
  async function snapshot() {
    await pages.teacher.socket.emitWithAck("clock");
    return until("a snapshot", () => pages.teacher.picture);
  }
  return {
    snapshot,
    async press(body: object) {
      expect((await command(server, lab, { ...body })).body).toMatchObject({ ok: true });
      return snapshot();
    },
    vote: (kind: string, index: number, poll = pages.teacher.picture?.lesson?.act?.poll?.id) =>
      pages.voter.emitWithAck(kind, { act: "pick", index, poll }),
    async own() {
      await pages.voter.emitWithAck("clock");
      return until("its votes", () => pages.words.at(-1));
    },
    async restart() {
      await close();
      server = await startServer({ store });
      pages = await openPages();
    },
  };
}

test("[L50] Next visits every screen once, even if each press arrives twice", async () => {
  const room = await openClass();
  const visited = [];
  let { teacher } = await room.snapshot();
  while (teacher?.forward && visited.length < 20) {
    await room.press(teacher.forward);
    ({ teacher } = await room.press(teacher.forward));
    visited.push(teacher?.position?.replace("pick/", ""));
  }
  expect(visited).toEqual([
    "opening",
    "predict/terms",
    "predict",
    "predict/chosen",
    "break/0",
    "see",
    "explain",
    "explain/takeaway",
    "explain/check",
    "explain/answer",
    "end",
    "recap",
  ]);
});

test("a jump from the plan opens the act on its terms, and a bare one passes over them", async () => {
  const room = await openClass();
  expect((await room.press({ do: "act", id: "pick", showTerms: true })).lesson?.slide).toBe("terms");
  expect((await room.press({ do: "act", id: "pick" })).lesson?.slide).toBeUndefined();
});

test("[L56] each poll survives a restart, and refuses a vote that was meant for the one before", async () => {
  const room = await openClass();
  await room.press({ do: "next" });
  expect(await room.vote("pick", 1)).toBe(true);
  await room.restart();
  const { lesson, pods } = await room.press({ do: "closeChoice" });
  const first = lesson?.act?.poll?.id;
  expect(pods[0]?.view.cluster.mode).toBe("consensus");
  expect([await room.vote("pick", 0), await room.vote("answer", 2, first)]).toEqual([false, true]);
  await room.press({ do: "discuss" });
  expect(await room.own()).toMatchObject({ answer: null, votes: { pick: 1, first: 2 } });
  await room.restart();
  expect(await room.vote("answer", 0, first)).toBe(false);
  for (const verb of ["next", "next", "next", "check"]) await room.press({ do: verb });
  expect(await room.own()).toMatchObject({ answer: 2 });
  expect([await room.vote("answer", 1), await room.vote("answer", 0, first)]).toEqual([true, false]);
  await room.restart();
  expect(await room.own()).toMatchObject({ answer: 2, votes: { check: 1 } });
  expect((await room.snapshot()).teacher).toMatchObject({ firstVote: [0, 0, 1], check: { counts: [0, 1] } });
  await room.press({ do: "back" });
  expect(await room.own()).toEqual({ answer: null, votes: { check: 1 }, lost: [] });
});

test("[L56] a vote, even a repeated one, is confirmed only once it is stored", async () => {
  const store = createMemoryStore();
  let disk = Promise.resolve();
  let release = () => {};
  const room = await openClass({ ...store, append: (...args) => disk.then(() => store.append(...args)) });
  await room.press({ do: "next" });
  disk = new Promise((resolve) => {
    release = resolve;
  });
  const votes = [room.vote("pick", 1), room.vote("pick", 1)];
  const first = await Promise.race([...votes, room.own().then(() => "a later request")]);
  release();
  expect([first, ...(await Promise.all(votes))]).toEqual(["a later request", true, true]);
});

test("[L51] switching the system overrules the vote", async () => {
  const room = await openClass();
  await room.press({ do: "next" });
  await room.vote("pick", 1);
  const { teacher } = await room.press({ do: "configure", cluster: { preset: "postgres-sync" } });
  const { lesson, pods } = await room.press({ ...teacher?.forward });
  expect([lesson?.act?.step, lesson?.act?.option, pods[0]?.view.cluster.ack]).toEqual([
    "break",
    undefined,
    "sync",
  ]);
});

test("[L52] the report keeps measured attempts during the next one, and withholds an open check", async () => {
  await inRoom({ lesson: read(polledLesson), seed: 1, students: 3, habits: obedient }, async (room) => {
    const send = (body: object) => runCommand(must(room.server.process(), "a server").lab, body);
    await room.press({ do: "next" });
    await room.press({ do: "next" });
    await resultOf(room);
    await room.press({ do: "back" });
    expect(room.report().acts[0]?.attempts).toMatchObject([{ option: 0, passed: false }]);
    const {
      acts: [failed],
      cities,
    } = room.report();
    await room.press({ do: "next" });
    await resultOf(room);
    await send({ do: "check" });
    expect(room.report().acts[0]?.check).toBeUndefined();
    await room.press({ do: "next" });
    expect(room.report().acts[0]).toMatchObject({
      check: { right: 1 },
      attempts: [{ option: 0 }, { option: 1, passed: true, requirements: [{ value: 0 }, { passed: true }] }],
    });
    const report = classReportSchema.parse(room.report());
    expect(report.earlierAttempts).toMatchObject([
      { id: "pick/1", result: failed?.result, expected: failed?.expected },
    ]);
    expect(report.earlierAttempts?.[0]?.check).toBeUndefined();
    expect(report.cities.map(({ deeds }) => deeds[1])).toEqual(
      cities.map(({ deeds }) => ({ ...deeds[0], act: "pick/1" })),
    );
    expect(failed?.attempts?.[0]?.requirements[0]?.count).toBe(
      cities.reduce((sum, { deeds }) => sum + (deeds[0]?.own?.lost ?? 0), 0),
    );
  });
});
