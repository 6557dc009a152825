import { Manager } from "socket.io-client";
import { expect, test } from "vitest";
import type { AssignmentUpdate } from "../../lib/protocol/lab/seat";
import { planes, socketPath } from "../../lib/protocol/lab/wire";
import { authOf } from "./fake-seat";
import { claimSeat, command, connect, createLab, openConsole, startServer, until } from "./harness";

test("a tab stays connected across acts despite late messages to the previous pod", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: "active-passive-or-active-active" });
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
  control.on("placed", (placed: AssignmentUpdate) => {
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

test("an active-active act starts with one phone asleep, without treating it as a lost disk", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: "active-passive-or-active-active" });
  const asleep = await connect(server, "control", authOf(await claimSeat(server, lab.code)));
  const console = await openConsole(server, lab);
  await command(server, lab, { do: "addBots", count: 3 });
  const here = () => console.picture?.cities.filter(({ isHere }) => isHere).length;
  await until("everybody is there", () => here() === 4);

  for (const id of ["leader-dies", "room-splits"])
    await command(server, lab, { do: "act", id, step: "break" });
  const pod = () => console.picture?.pods[0];
  await until("the act of writers is under way", () => pod()?.view.cluster.mode === "active-active");
  expect(pod()?.sites).toHaveLength(4);
  await until("the others save votes", () => (pod()?.figures.writesOk ?? 0) > 0);

  asleep.close();
  console.socket.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("skipping ahead shows no result until both sides have merged", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: "active-passive-or-active-active" });
  const console = await openConsole(server, lab);
  await command(server, lab, { do: "addBots", count: 4 });
  await until("all are there", () => console.picture?.cities.filter(({ isHere }) => isHere).length === 4);
  await command(server, lab, { do: "act", id: "room-splits", step: "see" });
  const pod = () => console.picture?.pods[0];
  await until("the class is partitioned", () => pod()?.sides.length === 2);
  const saved = pod()?.figures.writesOk ?? 0;
  await until("both halves have voted", () => (pod()?.figures.writesOk ?? 0) >= saved + 12);

  const isShown: boolean[] = [];
  console.socket.on("picture", () => {
    const { acts = [], act } = console.picture?.lesson ?? {};
    if (act?.step === "explain") isShown.push(acts[act.index]?.result !== null);
  });
  await command(server, lab, { do: "next" });
  await until("there is a result", () => isShown.includes(true));
  expect(isShown[0]).toBe(false);

  console.socket.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("restarting the only server at once is reported as too short, not as a failover", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: "active-passive-or-active-active" });
  const console = await openConsole(server, lab);
  await command(server, lab, { do: "addBots", count: 3 });
  await until("all are there", () => console.picture?.cities.filter(({ isHere }) => isHere).length === 3);
  await command(server, lab, { do: "act", id: "one-server", step: "see" });
  await until("the server is down", () => console.picture?.pods[0]?.outage != null);
  await command(server, lab, { do: "next" });

  const shownAct = () => console.picture?.lesson?.acts.find(({ id }) => id === "one-server");
  await until("there is a result", () => shownAct()?.result != null);
  expect(shownAct()).toMatchObject({ expected: null, result: { truth: null, isTooShort: true } });
  expect(console.picture?.teacher?.say).toContain("run it again");

  console.socket.close();
  await server.close();
  expect(server.errors).toEqual([]);
});
