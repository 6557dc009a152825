import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import { isIPv6 } from "node:net";
import type { ClaimReply } from "../lib/protocol/lab/wire";
import { isLoopbackHost, ownOrigin } from "./addresses";
import type { Config } from "./config";

const bindingRequest = 0x0001;
const bindingSuccess = 0x0101;
const magicCookie = 0x2112a442;
const xorMappedAddress = 0x0020;
const headBytes = 20;
const requestBytesMax = 548;

/** Rate limit per source address, which a whole class may share behind NAT. */
const answersPerSecond = 500;
const sourcesMax = 4_096;

export type Stun = {
  /** The UDP port in use. */
  readonly port: number;
  readonly close: () => Promise<void>;
};

/** Whether the web server listens only on loopback, for a reverse proxy on the same machine. */
function isBehindOwnProxy({ trustProxy, redisUrl, host }: Config): boolean {
  return trustProxy > 0 && redisUrl === null && isLoopbackHost(host);
}

/** The STUN responder's bind address. Tabs reach it directly, not through the proxy. */
export function stunHost(config: Config): string {
  return isBehindOwnProxy(config) ? "0.0.0.0" : config.host;
}

/**
 * ICE servers for tabs: the built-in STUN responder on the page's host, plus any configured ones. Behind a proxy or
 * tunnel, that host may be another machine, so the responder is also listed under this machine's address.
 */
export function iceServersOf(config: Config, port: number): ClaimReply["iceServers"] {
  const { hostname } = new URL(ownOrigin({ peerUrl: config.peerUrl, host: stunHost(config) }, port));
  const direct = config.trustProxy > 0 ? [{ urls: `stun:${hostname}:${port}` }] : [];
  return [{ urls: `stun::${port}` }, ...direct, ...config.iceServers];
}

/**
 * Answers STUN Binding requests (RFC 8489) over IPv4 or IPv6. Browsers hide local addresses behind mDNS names, which
 * many networks do not resolve, so they need a server-reflexive address. Rejects if the port cannot be bound.
 */
export function startStun(options: { readonly port: number; readonly host: string }): Promise<Stun> {
  const socket = createSocket({ type: isIPv6(options.host) ? "udp6" : "udp4" });
  const allow = createLimiter();
  socket.on("message", (request, from) => {
    const answer = allow(from.address) ? answerTo(request, from) : null;
    // Ignore send errors: the browser retransmits.
    if (answer !== null) socket.send(answer, from.port, from.address, () => undefined);
  });
  return new Promise((resolve, reject) => {
    socket.once("error", reject);
    socket.bind({ port: options.port, address: options.host }, () => {
      socket.off("error", reject);
      // Ignore per-datagram errors, such as a closed remote port.
      socket.on("error", () => undefined);
      resolve({ port: socket.address().port, close: () => closeSocket(socket) });
    });
  });
}

function closeSocket(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.close(() => resolve());
  });
}

/** Fixed-window rate limiter per source. To bound memory, new sources are refused once the table is full. */
function createLimiter(): (address: string) => boolean {
  const counts = new Map<string, number>();
  let second = 0;
  return (address) => {
    const now = Math.floor(performance.now() / 1000);
    if (now !== second) counts.clear();
    second = now;
    const count = counts.get(address);
    if (count === undefined && counts.size >= sourcesMax) return false;
    counts.set(address, (count ?? 0) + 1);
    return (count ?? 0) < answersPerSecond;
  };
}

/** The success response to a Binding request, null for anything else. It is at most 24 bytes longer. */
function answerTo(request: Buffer, from: RemoteInfo): Buffer | null {
  if (request.length < headBytes || request.length > requestBytesMax) return null;
  if (request.readUInt16BE(0) !== bindingRequest || request.readUInt32BE(4) !== magicCookie) return null;
  if (request.readUInt16BE(2) !== request.length - headBytes) return null;
  const address = addressBytes(from.address);
  if (address === null) return null;
  const answer = Buffer.alloc(headBytes + 8 + address.length);
  answer.writeUInt16BE(bindingSuccess, 0);
  answer.writeUInt16BE(8 + address.length, 2);
  request.copy(answer, 4, 4, headBytes);
  answer.writeUInt16BE(xorMappedAddress, headBytes);
  answer.writeUInt16BE(4 + address.length, headBytes + 2);
  answer.writeUInt8(address.length === 4 ? 1 : 2, headBytes + 5);
  answer.writeUInt16BE(from.port ^ (magicCookie >>> 16), headBytes + 6);
  // The address is masked with cookie and transaction id, so that no middlebox rewrites it.
  for (const [i, byte] of address.entries()) answer[headBytes + 8 + i] = byte ^ (request[4 + i] ?? 0);
  return answer;
}

/** An address as 4 or 16 bytes. IPv4-mapped IPv6 addresses count as IPv4. */
function addressBytes(address: string): Uint8Array | null {
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, "").replace(/%.*$/, "");
  if (!plain.includes(":")) return ipv4Bytes(plain);
  const [head = "", tail] = plain.split("::");
  const left = groups(head);
  const right = tail === undefined ? [] : groups(tail);
  const gap = 8 - left.length - right.length;
  if (gap < 0 || (tail === undefined && gap !== 0)) return null;
  const all = [...left, ...Array<number>(gap).fill(0), ...right];
  return Uint8Array.from(all.flatMap((group) => [group >> 8, group & 0xff]));
}

function ipv4Bytes(address: string): Uint8Array | null {
  const bytes = address.split(".").map(Number);
  return bytes.length === 4 && bytes.every((byte) => byte >= 0 && byte <= 255)
    ? Uint8Array.from(bytes)
    : null;
}

function groups(text: string): number[] {
  return text === "" ? [] : text.split(":").map((group) => Number.parseInt(group, 16));
}
