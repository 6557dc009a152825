import type { Duplex } from "node:stream";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { SeatAssignment } from "../../lib/protocol/lab/seat";
import type { TimelineUpdate } from "../../lib/protocol/lab/wire";
import { limits } from "../../lib/protocol/limits";
import { authOf, type FakeSeat, join, open } from "./fake-seat";
import {
  claimSeat,
  command,
  connect,
  createLab,
  openConsole,
  post,
  startServer,
  type TestServer,
  until,
} from "./harness";

let server: TestServer;
const tabs: FakeSeat[] = [];
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  for (const tab of tabs) tab.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

async function joinSeat(code: string, body: unknown = {}): Promise<FakeSeat> {
  const tab = await join(server, code, body);
  tabs.push(tab);
  return tab;
}

function placeIn(place: SeatAssignment): string {
  return place.part === "site" ? `${place.pod} ${place.index}` : place.part;
}

function credentialsOf({ claim }: FakeSeat) {
  return { seatId: claim.seatId, secret: claim.secret };
}

test("claims get their preferred or the next free site, then a new pod", async () => {
  const lab = await createLab(server, { sites: 3 });
  const first = await claimSeat(server, lab.code);
  const preferred = await claimSeat(server, lab.code, { site: "virginia" });
  const second = await claimSeat(server, lab.code);
  const further = await claimSeat(server, lab.code, { site: "mumbai" });
  const back = await claimSeat(server, lab.code, { pod: "pod-1" });
  expect([first, preferred, second].map(({ place, site }) => [placeIn(place), site])).toEqual([
    ["pod-1 0", "mumbai"],
    ["pod-1 2", "virginia"],
    ["pod-1 1", "frankfurt"],
  ]);
  expect([placeIn(further.place), further.site]).toEqual(["pod-2 0", "mumbai"]);
  expect([placeIn(back.place), back.site]).toEqual(["pod-2 1", "frankfurt"]);
});

test("a full lab returns LAB_FULL", async () => {
  const lab = await createLab(server, { sites: 1 });
  for (let n = 0; n < limits.podsPerLab; n += 1) await claimSeat(server, lab.code);
  expect((await post(`${server.origin}/api/labs/${lab.code}/seats`, {})).body.error.code).toBe("LAB_FULL");
});

test("a closed tab that opens again resumes its site as a new incarnation", async () => {
  const lab = await createLab(server);
  const before = await joinSeat(lab.code);
  before.close();
  const claim = await claimSeat(server, lab.code, credentialsOf(before));
  expect(claim).toMatchObject({
    resumed: true,
    site: before.claim.site,
    secret: before.claim.secret,
    incarnation: 2,
  });
});

test("a duplicated tab gets a new seat while the original answers probes", async () => {
  const lab = await createLab(server);
  const original = await joinSeat(lab.code);
  const copy = await claimSeat(server, lab.code, credentialsOf(original));
  expect(copy.resumed).toBe(false);
  expect(copy.seatId).not.toBe(original.claim.seatId);
  expect(copy.site).not.toBe(original.claim.site);
  expect(original.received.over).toBeNull();
});

test("an unresponsive tab is superseded by one that resumes its seat", async () => {
  const lab = await createLab(server);
  const hung = await joinSeat(lab.code);
  hung.control.off("probe");
  const claim = await claimSeat(server, lab.code, credentialsOf(hung));
  expect(claim).toMatchObject({ resumed: true, site: hung.claim.site });
  tabs.push(await open(server, claim));
  await until("the hung tab is told", () => hung.received.over === "superseded");
  await until("its sockets are closed", () => !hung.coordination.connected && !hung.control.connected);
});

test("a wrong secret resumes nothing", async () => {
  const lab = await createLab(server);
  const mine = await joinSeat(lab.code);
  mine.close();
  const claim = await claimSeat(server, lab.code, { seatId: mine.claim.seatId, secret: "x".repeat(32) });
  expect(claim.resumed).toBe(false);
  expect(claim.site).not.toBe(mine.claim.site);
});

test("stale incarnations, wrong secrets and unknown seats are refused with specific error codes", async () => {
  const lab = await createLab(server);
  const old = await joinSeat(lab.code);
  old.close();
  await claimSeat(server, lab.code, credentialsOf(old));
  const auth = authOf(old.claim);
  await expect(connect(server, "coordination", auth)).rejects.toThrow("SEAT_TAKEN");
  await expect(connect(server, "relay", { ...auth, secret: "y".repeat(32) })).rejects.toThrow("SEAT_EXPIRED");
  await expect(connect(server, "control", { ...auth, seatId: "abcdefgh" })).rejects.toThrow("SEAT_EXPIRED");
  await expect(
    connect(server, "control", { as: "console", code: lab.code, key: "z".repeat(32) }),
  ).rejects.toThrow("FORBIDDEN");
  await expect(connect(server, "edge", { as: "screen", code: lab.code })).rejects.toThrow("FORBIDDEN");
});

test("a seat gets LAB_NOT_FOUND, which erases its data, only if the lab is known to have ended", async () => {
  const lab = await createLab(server);
  const tab = await joinSeat(lab.code);
  tab.close();
  const auth = authOf(tab.claim);
  const claim = async (code: string, body: object) =>
    (await post(`${server.origin}/api/labs/${code}/seats`, body)).body.error;
  await expect(connect(server, "control", { ...auth, code: "ZZZZZZ" })).rejects.toThrow("UNAVAILABLE");
  expect(await claim("ZZZZZZ", credentialsOf(tab))).toMatchObject({ code: "UNAVAILABLE" });
  expect(await claim("ZZZZZZ", {})).toEqual({ code: "LAB_NOT_FOUND", message: expect.any(String) });
  const headers = { Authorization: `Bearer ${lab.key}` };
  await fetch(`${server.origin}/api/labs/${lab.code}`, { method: "DELETE", headers });
  const gone = { code: "LAB_NOT_FOUND", ended: true };
  await expect(connect(server, "control", auth)).rejects.toMatchObject({ data: gone });
  expect(await claim(lab.code, credentialsOf(tab))).toMatchObject(gone);
});

test("a late disconnect of the old socket does not unseat the new one", async () => {
  const lab = await createLab(server);
  const console = await openConsole(server, lab);
  const tab = await joinSeat(lab.code);
  const again = await connect(server, "control", authOf(tab.claim));
  tab.control.close();
  const lock = await command(server, lab, { do: "cut", from: "mumbai", to: "frankfurt" });
  expect(lock.body.unreached).toEqual(["mumbai"]);
  again.on("faults", (faults, confirm) => confirm(faults.version));
  expect((await command(server, lab, { do: "heal" })).body.unreached).toEqual([]);
  again.close();
  console.socket.close();
});

test("a tab that refuses a restart is sent its new incarnation and can connect with it", async () => {
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const numbers: number[] = [];
  seat.control.on("assignment", ({ incarnation }) => numbers.push(incarnation));
  seat.control.off("operate");
  seat.control.on("operate", (_, done) => done({ ok: false, error: "The site is running." }));
  seat.coordination.close();
  const received = await until("it is notified", async () => {
    if (numbers.every((number) => number <= seat.claim.incarnation))
      await command(server, lab, { do: "restart", site: seat.claim.site });
    return numbers.findLast((number) => number > seat.claim.incarnation);
  });
  const auth = { ...authOf(seat.claim), incarnation: received };
  (await connect(server, "coordination", auth)).close();
  seat.close();
});

test("a locked lab refuses new seats but lets existing ones resume", async () => {
  const lab = await createLab(server);
  const own = await joinSeat(lab.code);
  await command(server, lab, { do: "lock" });
  own.close();
  expect((await claimSeat(server, lab.code, credentialsOf(own))).resumed).toBe(true);
  const stranger = await post(`${server.origin}/api/labs/${lab.code}/seats`, {});
  expect([stranger.status, stranger.body.error.code]).toEqual([403, "LAB_LOCKED"]);
  await command(server, lab, { do: "unlock" });
  expect((await claimSeat(server, lab.code)).resumed).toBe(false);
});

test("a kick notifies the tab, revokes its seat and frees the site; incarnations keep increasing", async () => {
  const lab = await createLab(server);
  const kicked = await joinSeat(lab.code);
  const done = await command(server, lab, { do: "kick", site: "mumbai" });
  expect(done.body).toMatchObject({ ok: true });
  await until("it is notified", () => kicked.received.over === "kicked");
  await expect(connect(server, "control", authOf(kicked.claim))).rejects.toThrow("SEAT_EXPIRED");
  const next = await claimSeat(server, lab.code, credentialsOf(kicked));
  expect(next).toMatchObject({ resumed: false, site: "mumbai", incarnation: 2 });
  expect(next.seatId).not.toBe(kicked.claim.seatId);
});

test("the peer list holds the other tabs of the same pod, with their incarnations", async () => {
  const lab = await createLab(server, { sites: 2 });
  const [a, b, c] = [await joinSeat(lab.code), await joinSeat(lab.code), await joinSeat(lab.code)];
  await until("a has b as a peer", () => a.received.peers.length === 1);
  expect(a.received.peers).toEqual([{ site: "frankfurt", incarnation: 1 }]);
  expect(c.received.peers).toEqual([]);
  const numbered = await new Promise<number>((resolve) => b.control.emit("incarnate", resolve));
  expect(numbered).toBe(2);
  await until("b is not there while it starts again", () => a.received.peers.length === 0);
  const again = await open(server, { ...b.claim, incarnation: numbered });
  tabs.push(again);
  await until("a sees the new incarnation", () => a.received.peers[0]?.incarnation === 2);
});

test("a seat whose relay socket stalls loses its relayed peers until it reconnects", async () => {
  const lab = await createLab(server, { sites: 14 });
  const seats: FakeSeat[] = [];
  for (let n = 0; n < 14; n += 1) seats.push(await joinSeat(lab.code));
  const [silent, neighbour] = seats as [FakeSeat, FakeSeat];
  const far = seats[7] as FakeSeat;
  const hasPeer = (a: FakeSeat, b: FakeSeat) => a.received.peers.some(({ site }) => site === b.claim.site);
  await until("everybody knows everybody", () => seats.every(({ received }) => received.peers.length === 13));
  silent.relay.io.reconnection(false);
  // Stall the socket without closing it.
  const { ws } = silent.relay.io.engine.transport as unknown as { readonly ws: Duplex };
  ws.pause();
  // Detection can take 7 s: a 3 s ping interval plus a 4 s timeout.
  await until("both ends are notified", () => !hasPeer(far, silent) && !hasPeer(silent, far));
  expect(hasPeer(neighbour, silent) && hasPeer(silent, neighbour) && hasPeer(far, neighbour)).toBe(true);
  ws.resume();
  await until("its connection has ended", () => !silent.relay.connected);
  silent.relay.connect();
  await until("the peers are listed again", () => hasPeer(far, silent) && hasPeer(silent, far));
});

test("a seat's timeline has only faults, and no timeline has client operations", async () => {
  const lab = await createLab(server);
  const seat = await joinSeat(lab.code, { site: "mumbai" });
  seat.edge.on("request", ({ opId }, answer) =>
    answer({ status: "ok", value: null, version: opId, servedBy: seat.claim.site, epoch: 1 }),
  );
  const watch = await openConsole(server, lab);
  const [onPhone, onConsole]: [string[], string[]] = [[], []];
  const listen = (received: string[]) => (update: TimelineUpdate) =>
    void received.push(...update.events.map((event) => (event.kind === "fault" ? event.verb : event.kind)));
  seat.control.on("timeline", listen(onPhone));
  watch.socket.on("timeline", listen(onConsole));
  seat.keepBeating();
  await until("mumbai is primary", () => seat.received.view?.primary === "mumbai");
  await command(server, lab, { do: "cut", from: "mumbai", to: "virginia" });
  await command(server, lab, { do: "op", session: "alice", site: "route", op: { f: "get", key: "x" } });
  await command(server, lab, { do: "heal" });
  await until("the phone receives the heal event", () => onPhone.includes("heal"));
  expect(onPhone).toEqual(["cut", "heal"]);
  await until("the console receives it too", () => onConsole.includes("heal"));
  expect(onConsole.join()).not.toMatch(/ok|fail|unknown/);
  watch.socket.close();
});
