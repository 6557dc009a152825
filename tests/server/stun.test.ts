import { createSocket } from "node:dgram";
import { afterEach, expect, test, vi } from "vitest";
import { lanAddresses } from "@/server/adapters";
import { readConfig } from "@/server/config";
import { iceServersOf, type Stun, startStun, stunHost } from "@/server/stun";
import { canBind } from "../support/loopback";
import { until } from "./harness";

let stun: Stun | null = null;
afterEach(async () => {
  await stun?.close();
  stun = null;
});

const transaction = Buffer.from("0123456789ab");

function bindingRequest(): Buffer {
  const request = Buffer.alloc(20);
  request.writeUInt16BE(0x0001, 0);
  request.writeUInt32BE(0x2112a442, 4);
  transaction.copy(request, 8);
  return request;
}

/** Sends datagrams from one fresh socket and collects answers until a valid request has been answered. */
async function ask(host: string, datagrams: readonly Buffer[]): Promise<{ port: number; answers: Buffer[] }> {
  const socket = createSocket(host.includes(":") ? "udp6" : "udp4");
  const answers: Buffer[] = [];
  await new Promise<void>((resolve) => socket.bind(0, host, resolve));
  const answered = new Promise<void>((resolve) => {
    socket.on("message", (answer) => {
      answers.push(answer);
      resolve();
    });
  });
  const target = host === "127.0.0.2" ? "127.0.0.1" : host;
  for (const datagram of datagrams) socket.send(datagram, stun?.port ?? 0, target);
  await answered;
  const { port } = socket.address();
  await new Promise<void>((resolve) => socket.close(() => resolve()));
  return { port, answers };
}

test("a Binding request over IPv4 is answered with the sender's own masked address and port", async () => {
  stun = await startStun({ port: 0, host: "127.0.0.1" });
  const { port, answers } = await ask("127.0.0.1", [bindingRequest()]);
  const answer = answers[0] ?? Buffer.alloc(0);
  expect(answer.readUInt16BE(0)).toBe(0x0101);
  expect(answer.readUInt16BE(2)).toBe(answer.length - 20);
  expect(answer.subarray(8, 20)).toEqual(transaction);
  expect(answer.readUInt16BE(20)).toBe(0x0020);
  expect(answer.readUInt8(25)).toBe(1);
  expect(answer.readUInt16BE(26) ^ 0x2112).toBe(port);
  expect((answer.readUInt32BE(28) ^ 0x2112a442) >>> 0).toBe(0x7f000001);
});

test("a Binding request over IPv6 is answered with the sixteen bytes of the sender's address", async () => {
  stun = await startStun({ port: 0, host: "::1" });
  const { port, answers } = await ask("::1", [bindingRequest()]);
  const answer = answers[0] ?? Buffer.alloc(0);
  const mask = Buffer.concat([Buffer.from("2112a442", "hex"), transaction]);
  const address = answer.subarray(28, 44).map((byte, i) => byte ^ (mask[i] ?? 0));
  expect(answer.readUInt8(25)).toBe(2);
  expect(answer.readUInt16BE(26) ^ 0x2112).toBe(port);
  expect(Buffer.from(address).toString("hex")).toBe(`${"00".repeat(15)}01`);
});

test("an IPv4 sender on a dual-stack socket gets its IPv4 address", async () => {
  stun = await startStun({ port: 0, host: "::" });
  const { answers } = await ask("127.0.0.1", [bindingRequest()]);
  expect(answers[0]?.readUInt8(25)).toBe(1);
});

test("ignores anything but a Binding request", async () => {
  stun = await startStun({ port: 0, host: "127.0.0.1" });
  const wrongCookie = bindingRequest();
  wrongCookie.writeUInt32BE(0, 4);
  const wrongLength = bindingRequest();
  wrongLength.writeUInt16BE(8, 2);
  const response = bindingRequest();
  response.writeUInt16BE(0x0101, 0);
  const noise = [Buffer.alloc(0), Buffer.from("hello"), wrongCookie, wrongLength, response];
  const { answers } = await ask("127.0.0.1", [...noise, bindingRequest()]);
  expect(answers).toHaveLength(1);
});

test("limits each source to 500 responses a second without affecting others", async () => {
  const otherSource = (await canBind("127.0.0.2")) ? "127.0.0.2" : "::1";
  stun = await startStun({ port: 0, host: otherSource === "::1" ? "::" : "0.0.0.0" });
  const flood = createSocket("udp4");
  let answers = 0;
  flood.on("message", () => {
    answers += 1;
  });
  // Freeze the clock so that all requests fall in one window.
  const clock = vi.spyOn(performance, "now").mockReturnValue(1_000);
  for (let i = 0; i < 2_000; i += 1) {
    await new Promise<void>((resolve) =>
      flood.send(bindingRequest(), stun?.port ?? 0, "127.0.0.1", () => resolve()),
    );
    // Yield, or the kernel's short queue drops packets before the limiter sees them.
    if (i % 20 === 19) await new Promise((resolve) => setTimeout(resolve, 1));
  }
  // Datagrams are handled in order, so when another source is answered the flood has been handled.
  await ask(otherSource, [bindingRequest()]);
  clock.mockRestore();
  await until("it has all its answers", () => answers >= 500);
  await new Promise<void>((resolve) => flood.close(() => resolve()));
  expect(answers).toBe(500);
});

/** The responder's bind address and advertised URLs. */
function stunAddressesOf(env: Readonly<Record<string, string>>) {
  const config = readConfig(env);
  if (!config.ok) throw new Error(config.error);
  return { listens: stunHost(config.value), asked: iceServersOf(config.value, 3000).map(({ urls }) => urls) };
}

test("the responder is reachable in every proxy layout", () => {
  const page = "stun::3000";
  const [one, redis] = [{ TRUST_PROXY: "1" }, { REDIS_URL: "redis://10.0.0.2:6379" }];
  // No proxy: loopback only, then all interfaces.
  expect(stunAddressesOf({ HOST: "127.0.0.1" })).toEqual({ listens: "127.0.0.1", asked: [page] });
  expect(stunAddressesOf({})).toEqual({ listens: "0.0.0.0", asked: [page] });
  // Behind a tunnel or a proxy on the same machine, and behind a proxy on another one.
  expect(stunAddressesOf({ ...one, HOST: "127.0.0.1" })).toEqual({
    listens: "0.0.0.0",
    asked: [page, `stun:${lanAddresses()[0]?.address ?? "127.0.0.1"}:3000`],
  });
  const own = { listens: "10.0.0.5", asked: [page, "stun:10.0.0.5:3000"] };
  expect(stunAddressesOf({ ...one, HOST: "10.0.0.5" })).toEqual(own);
  expect(stunAddressesOf({ ...one, ...redis, PEER_URL: "http://10.0.0.5:3000" }).asked).toEqual(own.asked);
});
