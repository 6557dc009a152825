import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Server } from "socket.io";
import { io as connect, type Socket } from "socket.io-client";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  type DeviceMeasurements,
  maxRoomDevices,
  type Room,
  roomCheckPlane,
} from "../../lib/protocol/lab/room-check";
import { socketPath } from "../../lib/protocol/lab/wire";
import { lanAddresses } from "../../server/adapters";
import { networkOf, remoteAddressOf, serveRoomCheck } from "../../server/gateway/room-check";
import { createMetrics } from "../../server/metrics";
import { counterValue, startServer, type TestServer, until } from "./harness";

let server: TestServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  await server.close();
  expect(server.errors).toEqual([]);
});

type Device = { readonly socket: Socket; readonly room: () => Room | null };

function open(origin = server.origin, options: Parameters<typeof connect>[1] = {}): Device {
  let room: Room | null = null;
  const socket = connect(`${origin}${roomCheckPlane}`, {
    path: socketPath,
    transports: ["websocket"],
    forceNew: true,
    reconnection: false,
    ...options,
  });
  socket.on("room", (next: Room) => {
    room = next;
  });
  socket.on("echo", (answer: () => void) => answer());
  return { socket, room: () => room };
}

test("devices on one network discover each other and exchange signals, echoes and results", async () => {
  const [laptop, phone] = [open(), open()];
  const met = await until("both are there", () => laptop.room()?.devices.length === 2 && laptop.room());
  const other = met.devices.find(({ id }) => id !== met.me)?.id;
  expect(met.origins).toContain(server.origin);
  expect(met.iceServers).toEqual([{ urls: `stun::${server.port}` }]);

  await new Promise<void>((answered) => laptop.socket.emit("echo", other, answered));
  const askedAt = Date.now();
  const wallMs = await new Promise<number>((answer) => laptop.socket.emit("clock", answer));
  expect(wallMs).toBeGreaterThan(askedAt - 5_000);
  expect(wallMs).toBeLessThan(Date.now() + 5_000);
  const received = new Promise((resolve) => phone.socket.once("signal", resolve));
  laptop.socket.emit("signal", { to: other, signal: { type: "want", attempt: 1 } });
  expect(await received).toEqual({ from: met.me, signal: { type: "want", attempt: 1 } });

  const found: DeviceMeasurements = { kind: "laptop", socket: "websocket", clockMs: 3, paths: [] };
  laptop.socket.emit("found", { ...found, kind: "a mainframe" });
  laptop.socket.emit("found", found);
  await until("the phone knows", () => phone.room()?.devices.some((device) => device.found?.clockMs === 3));
  expect(
    await counterValue(server, "faultline_messages_dropped_total", { plane: "check", error: "MALFORMED" }),
  ).toBe(1);
  phone.socket.close();
  await until("the phone is gone", () => laptop.room()?.devices.length === 1);
  laptop.socket.close();
});

test("a full room refuses devices until one leaves", async () => {
  const devices = Array.from({ length: maxRoomDevices }, () => open());
  await until("all are there", () =>
    devices.every((device) => device.room()?.devices.length === maxRoomDevices),
  );
  const late = open();
  await new Promise((resolve) => late.socket.once("disconnect", resolve));
  devices.pop()?.socket.close();
  await until("one has left", () => devices[0]?.room()?.devices.length === maxRoomDevices - 1);
  const next = open();
  expect((await until("the next device is admitted", next.room)).devices).toHaveLength(maxRoomDevices);
  for (const { socket } of [...devices, next]) socket.close();
});

test("an abandoned page is evicted only when the room is full", async () => {
  const http = createServer();
  const io = new Server(http, { path: socketPath });
  let nowMs = 0;
  serveRoomCheck(io, {
    iceServers: [],
    originsOf: () => [],
    metrics: createMetrics(),
    wallMs: () => nowMs,
    visitorOf: () => ({ address: "192.168.1.7", host: "localhost", isSecure: false }),
    onError: (error) => expect(error).toBeNull(),
  });
  await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${(http.address() as AddressInfo).port}`;
  const old = open(origin);
  await until("the first one is in", () => old.room());
  nowMs = 30 * 60_000;
  const others = Array.from({ length: maxRoomDevices - 1 }, () => open(origin));
  await until("all are connected", () => old.room()?.devices.length === maxRoomDevices);
  expect(old.socket.connected).toBe(true);

  const late = open(origin);
  await until("the late one is in", () => late.room()?.devices.length === maxRoomDevices);
  expect(old.socket.connected).toBe(false);
  expect(others.every(({ socket }) => socket.connected)).toBe(true);
  old.socket.connect();
  await new Promise((resolve) => old.socket.once("disconnect", resolve));
  late.socket.close();
  await until("a place is free", () => others[0]?.room()?.devices.length === maxRoomDevices - 1);
  old.socket.connect();
  await until("it has reconnected", () => others[0]?.room()?.devices.length === maxRoomDevices);
  await io.close();
});

test("a device on another network joins a room only with its id", async () => {
  const proxied = await startServer({ config: { trustProxy: 1 } });
  onTestFinished(() => proxied.close());
  const from = (address: string, room: unknown) =>
    until(
      "it has a room",
      open(proxied.origin, { extraHeaders: { "x-forwarded-for": address }, auth: { room } }).room,
    );
  const { id } = await from("127.0.0.1", "");
  expect((await from("198.51.100.7", "00000000")).devices).toHaveLength(1);
  expect((await from("198.51.100.8", { id })).devices).toHaveLength(1);
  expect((await from("198.51.100.9", id)).devices.map(({ source }) => source)).toEqual(["server", 1]);
});

const own = lanAddresses()[0]?.address ?? "127.0.0.1";

test.each([
  ["a tab on localhost", "::1", "localhost:3000", undefined, null],
  ["a tab on the server's LAN address", `::ffff:${own}`, `${own}:3000`, undefined, null],
  ["a local tab behind a proxy", "127.0.0.1", "lab.example", own, null],
  ["a phone", "198.51.100.7", `${own}:3000`, undefined, "198.51.100.7"],
  ["a phone behind a proxy, without TRUST_PROXY", "127.0.0.1", "localhost", "198.51.100.7", "198.51.100.7"],
  ["a phone behind a tunnel that adds no headers", "127.0.0.1", "lab.example", undefined, "127.0.0.1"],
])("remoteAddressOf recognises %s", (_, address, host, forwardedFor, expected) => {
  expect(remoteAddressOf({ address, host, isSecure: false }, { "x-forwarded-for": forwardedFor })).toBe(
    expected,
  );
});

test("networkOf groups private addresses and IPv6 prefixes", () => {
  expect(networkOf("::ffff:192.168.1.7")).toBe(networkOf("10.0.0.9"));
  expect(networkOf("2001:db8:1:2::7")).toBe(networkOf("2001:db8:1:2:3::9"));
  expect(networkOf("198.51.100.7")).not.toBe(networkOf("198.51.100.8"));
});
