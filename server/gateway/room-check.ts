import { createHmac, randomBytes } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { isIPv6 } from "node:net";
import type { Server, Socket } from "socket.io";
import { z } from "zod";
import {
  type DeviceMeasurements,
  deviceIdSchema,
  deviceMeasurementsSchema,
  maxRoomDevices,
  type Room,
  type RoomClientEvents,
  type RoomServerEvents,
  roomCheckPlane,
  roomSignalSchema,
} from "../../lib/protocol/lab/room-check";
import { isOwnHost } from "../addresses";
import { type Visitor, visitorOf } from "../http/visitor";
import type { Metrics } from "../metrics";
import { guardSocket } from "./guard";

type Device = Socket<RoomClientEvents, RoomServerEvents>;
/** A connected device. `found` holds its latest measurements, received in the event of the same name. */
type RoomMember = {
  readonly id: string;
  readonly roomId: string;
  readonly socket: Device;
  readonly address: string | null;
  readonly sinceMs: number;
  found: DeviceMeasurements | null;
};

/** Maximum networks under test at once. Later arrivals must retry. */
const roomsMax = 200;
/** A page open for this long counts as abandoned and may be evicted. */
const abandonedAfterMs = 20 * 60_000;
/** ICE candidates arrive in bursts. */
const rateLimit = { perSec: 40, burst: 200 };

/**
 * Signalling for the classroom network check. Groups devices by network or invitation, forwards their signals and
 * echo probes, and broadcasts their results. Nothing is stored.
 */
export function serveRoomCheck(
  io: Server,
  options: {
    readonly iceServers: Room["iceServers"];
    /** Resolves the socket's client address and requested host. */
    readonly visitorOf: (socket: Device) => Visitor;
    readonly originsOf: (by: Visitor) => readonly string[];
    readonly isTunnelDown?: (() => boolean) | undefined;
    readonly wallMs: () => number;
    readonly metrics: Metrics;
    readonly onError: (error: unknown) => void;
  },
): void {
  const rooms = new Map<string, Set<RoomMember>>();
  const secret = randomBytes(16);

  /** Behind a tunnel or a pool of NAT addresses, one classroom has several networks, so the QR code names its room. */
  function roomIdOf(socket: Device): string {
    const invited: unknown = socket.handshake.auth.room;
    if (typeof invited === "string" && rooms.has(invited)) return invited;
    const network = networkOf(options.visitorOf(socket).address);
    return createHmac("sha256", secret).update(network).digest("hex").slice(0, 8);
  }

  io.of(roomCheckPlane).on("connection", (socket: Device) => {
    const roomId = roomIdOf(socket);
    const room = rooms.get(roomId) ?? new Set<RoomMember>();
    const isFull = () => room.size >= maxRoomDevices || (!rooms.has(roomId) && rooms.size >= roomsMax);
    if (isFull()) for (const other of rooms.has(roomId) ? [room] : rooms.values()) evictAbandoned(other);
    // Rejected and evicted devices retry.
    if (isFull()) return void socket.disconnect();
    const address = remoteAddressOf(options.visitorOf(socket), socket.handshake.headers);
    const me = {
      id: randomBytes(4).toString("hex"),
      roomId,
      socket,
      address,
      sinceMs: options.wallMs(),
      found: null,
    };
    rooms.set(roomId, room.add(me));
    socket.on("disconnect", () => {
      room.delete(me);
      if (room.size === 0) rooms.delete(roomId);
      else broadcastRoom(room);
    });
    serveDevice(me, room);
    broadcastRoom(room);
  });

  function evictAbandoned(room: ReadonlySet<RoomMember>): void {
    for (const { socket, sinceMs } of [...room])
      if (options.wallMs() - sinceMs >= abandonedAfterMs) socket.disconnect();
  }

  function broadcastRoom(room: ReadonlySet<RoomMember>): void {
    const addresses = [...room].map(({ address }) => address);
    const devices: Room["devices"] = [...room].map(({ id, address, found }) => ({
      id,
      source: address === null ? "server" : addresses.indexOf(address),
      found,
    }));
    const isTunnelDown = options.isTunnelDown?.();
    for (const { id, roomId, socket } of room) {
      const origins = [...options.originsOf(options.visitorOf(socket))];
      socket.emit("room", {
        id: roomId,
        me: id,
        devices,
        origins,
        isTunnelDown,
        iceServers: options.iceServers,
      });
    }
  }

  function serveDevice(me: RoomMember, room: ReadonlySet<RoomMember>): void {
    const guard = guardSocket(me.socket, {
      ...options,
      ...rateLimit,
      plane: "check",
      onFlood: () => void me.socket.disconnect(true),
    });
    const other = (id: string) => [...room].find((device) => device.id === id && device !== me);
    guard.on("clock", z.tuple([]), (_, answer) => answer(options.wallMs()));
    guard.on("found", z.tuple([deviceMeasurementsSchema]), ([found]) => {
      me.found = found;
      broadcastRoom(room);
    });
    guard.on("signal", z.tuple([roomSignalSchema]), ([{ to, signal }]) => {
      other(to)?.socket.emit("signal", { from: me.id, signal });
    });
    guard.on("echo", z.tuple([deviceIdSchema]), ([to], answer) => {
      other(to)?.socket.emit("echo", () => answer());
    });
  }
}

/** A device's address, or null for a tab on this machine. It only affects advice, so a local proxy is always believed. */
export function remoteAddressOf({ address, host }: Visitor, headers: IncomingHttpHeaders): string | null {
  if (!isOwnHost(address)) return address;
  // A tunnel that adds no headers also connects over loopback, but under its public name.
  if (headers["x-forwarded-for"] === undefined)
    return /^(::ffff:)?127\.|^::1$/.test(address) && !isOwnHost(host.replace(/:\d+$/, "")) ? address : null;
  const client = visitorOf({ trustProxy: 1 }, headers, address).address;
  return isOwnHost(client) ? null : client;
}

/**
 * Key that groups devices on the same network: the NAT address or IPv6 prefix. Private addresses are on the server's
 * own LAN and share one key.
 */
export function networkOf(address: string): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, "");
  if (isPrivate(plain)) return "here";
  return isIPv6(plain) ? plain.split(":").slice(0, 4).join(":") : plain;
}

function isPrivate(address: string): boolean {
  return /^(10\.|127\.|192\.168\.|169\.254\.|172\.(1[6-9]|2\d|3[01])\.|::1$|fe80:|f[cd][0-9a-f]{2}:)/i.test(
    address,
  );
}
