import { expect, onTestFinished, test } from "vitest";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { limits } from "../../lib/protocol/limits";
import { join } from "./fake-seat";
import {
  command,
  connect,
  counterValue,
  createLab,
  followSnapshots,
  openConsole,
  startServer,
  until,
} from "./harness";

function mergeOf(text: string) {
  const version = { runs: [{ text, author: "mumbai" }], kept: 1 };
  return { lww: version, crdt: version, winner: "mumbai" };
}

test("the projector receives only text that the teacher has approved, and oversized reports are dropped", async () => {
  const server = await startServer();
  const lab = await createLab(server, { preset: "yjs" });
  const seat = await join(server, lab.code, { site: "mumbai" });
  seat.keepBeating();
  const teacher = await openConsole(server, lab);
  const received: LabSnapshot[] = [];
  const screen = await connect(server, "control", { as: "screen", code: lab.code }, (socket) =>
    followSnapshots(socket, (snapshot) => received.push(snapshot)),
  );
  onTestFinished(async () => {
    for (const each of [seat, screen, teacher.socket, server]) await each.close();
  });
  const { generation } = await until("the seat has a view", () => seat.received.view);
  const report = (text: string) =>
    seat.control.emit("page", { pod: "pod-1", generation, progress: 1, wall: 1, merge: mergeOf(text) });
  const projected = () => received.at(-1)?.projectedPage;

  await report("x".repeat(limits.pageChars + 1)).emitWithAck("clock");
  expect(
    await counterValue(server, "faultline_messages_dropped_total", { plane: "control", error: "MALFORMED" }),
  ).toBe(1);
  expect((await command(server, lab, { do: "showPage" })).status).toBe(400);

  report("hi rude");
  await until("the console has the text", () => teacher.picture?.pagePreviews?.[0]);
  await command(server, lab, { do: "showPage", merge: mergeOf("hi") });
  await expect.poll(projected).toEqual(mergeOf("hi"));
  await command(server, lab, { do: "removeText", id: "city:mumbai" });
  await command(server, lab, { do: "showPage" });
  await expect.poll(projected).toEqual(mergeOf("•• ••••"));
  expect(JSON.stringify(received)).not.toContain("rude");
  await command(server, lab, { do: "reset" });
  await expect.poll(projected).toBeUndefined();
});
