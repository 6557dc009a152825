import { WebSocket } from "ws";
import { decodeFrame } from "../../../lib/cluster/net/frame";

/** Messages and payload bytes, by kind. `primaryBytes` is what the primary uploaded. */
export type AirCounts = Record<string, { messages: number; bytes: number; primaryBytes: number }>;

/** One entry for each tenth of a second since the meter started. */
let slots: AirCounts[] | null = null;
let startedMs = 0;
export const airSlotMs = 100;

/** A WebSocket, or a peer connection's SDP. */
type Sender = WebSocket | string;
const seats = new Map<Sender | null, string | undefined>();
const primaries = new Set<string | undefined>();

/** All seats share this process, so their handshakes, signals and heartbeats tell who sends what. */
function identify(socket: WebSocket, text: string): void {
  const field = (name: string) => new RegExp(`"${name}":"([^"]+)"`).exec(text)?.[1];
  if (text.startsWith("40")) seats.set(socket, field("seatId"));
  const seat = seats.get(socket);
  if (seat === undefined) return;
  if (text.includes('"sdp"')) seats.set(field("sdp") ?? "", seat);
  if (!text.includes('"type":"heartbeat"')) return;
  if (field("role") === "primary") primaries.add(seat);
  else primaries.delete(seat);
}

/** `sender` is null for a download. */
function count(kind: string, bytes: number, sender: Sender | null, hops = 1): void {
  if (slots === null) return;
  const index = Math.floor((Date.now() - startedMs) / airSlotMs);
  while (slots.length <= index) slots.push({});
  const slot = slots[index] ?? {};
  const before = slot[kind] ?? { messages: 0, bytes: 0, primaryBytes: 0 };
  // Active-active sites all report themselves as primaries.
  const isFromPrimary = primaries.size === 1 && primaries.has(seats.get(sender));
  slot[kind] = {
    messages: before.messages + hops,
    bytes: before.bytes + hops * bytes,
    primaryBytes: before.primaryBytes + (isFromPrimary ? bytes : 0),
  };
}

/** A frame between two phones crosses the air twice: up to the access point, and down again. */
export function countDirect(bytes: Uint8Array, sdp: string): void {
  const frame = decodeFrame(bytes);
  const isData = frame.ok && frame.value.kind !== "ack" && frame.value.port !== "link";
  count(isData ? "direct data" : "direct keepalive", bytes.length, sdp, 2);
}

/** Names a Socket.IO message after its event, or after its namespace if it is a reply. */
function kindOf(text: string): string {
  const [, namespace = "", event] = /^4\d\/(\w+),\d*(?:\["([\w-]+)")?/.exec(text) ?? [];
  return namespace === ""
    ? "socket ping"
    : text.startsWith("43")
      ? `${namespace} reply`
      : (event ?? namespace);
}

/** The server's end of a connection has no URL. */
const isPhone = (socket: WebSocket) => socket.url !== undefined;

/** Counts what every phone's WebSockets send and receive. Only the relay uses binary messages. */
export function meterWebSockets(): void {
  const { send, emit } = WebSocket.prototype;
  WebSocket.prototype.send = function (this: WebSocket, data: string | Uint8Array, ...rest: unknown[]) {
    if (isPhone(this) && typeof data === "string") identify(this, data);
    if (isPhone(this))
      count(typeof data === "string" ? kindOf(data) : "relay up", Buffer.byteLength(data), this);
    Reflect.apply(send, this, [data, ...rest]);
  };
  WebSocket.prototype.emit = function (this: WebSocket, event: string, ...args: unknown[]) {
    const [data, isBinary] = args as [Buffer, boolean];
    if (event === "message" && isPhone(this))
      count(isBinary ? "relay down" : kindOf(data.toString("utf8", 0, 60)), data.byteLength, null);
    return emit.call(this, event, ...args);
  };
}

/** A site that leaves its pod sends no last heartbeat, so call this at the start of each act. */
export function forgetPrimaries(): void {
  primaries.clear();
}

export function startMeter(): void {
  slots = [];
  startedMs = Date.now();
}

/** Returns the complete slots. */
export function stopMeter(): AirCounts[] {
  const complete = (slots ?? []).slice(0, Math.floor((Date.now() - startedMs) / airSlotMs));
  slots = null;
  return complete;
}
