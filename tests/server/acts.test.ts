import { Manager } from "socket.io-client";
import { expect, test } from "vitest";
import type { AssignmentUpdate } from "../../lib/protocol/lab/seat";
import { planes, socketPath } from "../../lib/protocol/lab/wire";
import { ownLesson } from "../support/lessons";
import { authOf } from "./fake-seat";
import { claimSeat, command, createLab, startServer, until } from "./harness";

test("a tab stays connected across acts despite late messages to the previous pod", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: ownLesson });
  const claim = await claimSeat(server, lab.code);
  let { incarnation } = claim;
  const manager = new Manager(server.origin, {
    path: socketPath,
    transports: ["websocket"],
    autoConnect: false,
  });
  const auth = (give: (proof: object) => void) => give({ ...authOf(claim), incarnation });
  const control = manager.socket(planes.control, { auth });
  const coordination = manager.socket(planes.coordination, { auth });
  const acts: { readonly pod: string; readonly couldSpeak: boolean }[] = [];
  const lost: string[] = [];
  control.on("disconnect", (reason) => lost.push(reason));
  control.on("assignment", (placed: AssignmentUpdate) => {
    if (placed.place.part !== "site") return;
    ({ incarnation } = placed);
    // Only the tab may close this plane: Socket.IO ends a connection over a message to one that the server closed.
    const { pod } = placed.place;
    acts.push({ pod, couldSpeak: coordination.connected });
    coordination.emit("message", "a last beat");
    coordination.disconnect();
    control.emit("trace", pod, [], () => coordination.connect());
  });
  control.connect();
  await until("it is there", () => control.connected);

  for (const count of [1, 2, 3]) {
    await command(server, lab, { do: "act", id: "one-server", step: "predict" });
    await until(`act ${count} begins`, () => acts.length === count && coordination.connected);
  }

  expect(acts).toEqual([
    { pod: "pod-1", couldSpeak: false },
    { pod: "pod-2", couldSpeak: true },
    { pod: "pod-3", couldSpeak: true },
  ]);
  expect(lost).toEqual([]);
  control.disconnect();
  coordination.disconnect();
  await server.close();
  expect(server.errors).toEqual([]);
});
