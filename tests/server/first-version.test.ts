import { io, type Socket } from "socket.io-client";
import { afterAll, beforeAll, expect, test } from "vitest";
import { planes, socketPath } from "../../lib/protocol/lab/wire";
import { authOf } from "./fake-seat";
import { claimSeat, createLab, openConsole, startServer, type TestServer, until } from "./harness";

let server: TestServer;
const sockets: Socket[] = [];
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  for (const socket of sockets) socket.close();
  await server.close();
});

/** Connects as a first-release page does, with no lab in the query. */
function connectAsFirst(plane: keyof typeof planes, auth: object): Socket {
  const options = { path: socketPath, transports: ["websocket"], auth, forceNew: true };
  const socket = io(`${server.origin}${planes[plane]}`, options);
  sockets.push(socket);
  return socket;
}

test("a first-release projector keeps receiving full snapshots", async () => {
  const lab = await createLab(server);
  const seen: { readonly title?: string; readonly pods?: readonly unknown[]; readonly phase?: string }[] = [];
  connectAsFirst("control", { as: "screen", code: lab.code }).on("picture", (picture) => seen.push(picture));
  await until("the first snapshot", () => seen[0]?.pods?.length === 1);
  await claimSeat(server, lab.code);
  await until("the next ones, whole as well", () => seen.length > 1 && seen.at(-1)?.pods?.length === 1);
});

test("a first-release seat uploads its trace, then receives the views that force a reload", async () => {
  const lab = await createLab(server);
  const claim = await claimSeat(server, lab.code);
  const control = connectAsFirst("control", authOf(claim));
  const stamp = {
    site: claim.site,
    e: 1,
    vc: { [claim.site]: 1 },
    atMs: 1,
    errMs: 0,
    wallMs: 1,
    hlc: [1, 0],
  };
  await until("it is there", () => control.connected);
  const stored = await control.emitWithAck("trace", [{ ...stamp, kind: "note", text: "by an old tab" }]);
  expect(stored).toBe(1);
  const teacher = await openConsole(server, lab);
  const views: { readonly number: number; readonly cluster: { readonly mode: string } }[] = [];
  connectAsFirst("coordination", authOf(claim)).on("message", ({ type, view }) => {
    if (type === "view" && view.number === 0) views.push(view);
  });
  await until("it is its turn", () => views.length > 0);
  await until(
    "the teacher is told",
    () => teacher.picture?.pods[0]?.hints[0]?.includes("older Faultline") === true,
  );
  teacher.socket.close();
  expect(views.map(({ cluster }) => cluster.mode)).toEqual(
    expect.arrayContaining(["quorum", "consensus", "active-active"]),
  );
});
