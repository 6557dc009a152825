/** In-memory stand-ins for Socket.IO. Messages pass by reference, without validation or per-socket rate limits. */
import { EventEmitter } from "node:events";
import type { Timing } from "@/lib/cluster/net/timing";
import type { Guard } from "@/server/gateway/guard";
import type { ControlPlane } from "@/server/gateway/rooms";
import type { Plane, PlaneSocket } from "@/server/pod/connections";
import { createSuspendable } from "./time";

type Listener = (...args: unknown[]) => unknown;
export type Listeners = Readonly<Record<string, (...args: never[]) => unknown>>;

/** The phone's end of one namespace. */
export type ClientSocket = {
  readonly emit: (event: string, args: readonly unknown[], ack?: (reply: never) => void) => void;
  readonly close: () => void;
};

/** One transport connection. Like TCP, it keeps order and delivers what a short stall has held up. */
export type Connection = {
  readonly open: <P extends Plane>(
    listeners: Listeners,
    serve: (socket: PlaneSocket<P>, guard: Guard) => void,
  ) => ClientSocket;
  readonly setStalled: (isStalled: boolean) => void;
  readonly close: () => void;
  readonly isOpen: () => boolean;
};

type Emit = (event: string, ...args: unknown[]) => void;
type RoomNames = string | readonly string[];

/** The rooms through which the lab broadcasts. A socket is represented by its `emit`. */
export function createRooms() {
  const rooms = new Map<string, Set<Emit>>();
  const membersOf = (names: RoomNames) =>
    new Set([names].flat().flatMap((name) => [...(rooms.get(name) ?? [])]));

  function leave(member: Emit, names = [...rooms.keys()]): void {
    for (const name of names)
      if (rooms.get(name)?.delete(member) && rooms.get(name)?.size === 0) rooms.delete(name);
  }

  const to = (names: RoomNames, excluded = new Set<Emit>()) => ({
    except: (others: RoomNames) => to(names, membersOf(others)),
    emit(event: string, value: unknown) {
      for (const emit of membersOf(names)) if (!excluded.has(emit)) emit(event, value);
    },
    socketsLeave(name: string) {
      for (const member of membersOf(names)) leave(member, [name]);
    },
  });
  return {
    control: { adapter: { rooms }, to, in: to } as unknown as ControlPlane,
    leave,
    join(member: Emit, names: RoomNames) {
      for (const name of [names].flat()) rooms.set(name, (rooms.get(name) ?? new Set<Emit>()).add(member));
    },
  };
}

export const latencyMs = 3;
const pingIntervalMs = 3000;
const pingTimeoutMs = 4000;
let socketCount = 0;

type ConnectionOptions = {
  /** The server's timers, which stop when it is killed. */
  readonly timing: Timing;
  readonly rooms: ReturnType<typeof createRooms>;
  readonly isServerAlive: () => boolean;
  readonly onError: (error: unknown) => void;
};

export function createConnection(options: ConnectionOptions): Connection {
  const { timing } = options;
  const wire = createSuspendable(timing);
  const disconnects: ((reason: string) => void)[] = [];
  let isOpen = true;
  let cancelTimeout: (() => void) | null = null;
  const carry = (deliver: () => void) => void wire.after(latencyMs, () => isOpen && deliver());

  function end(reason: string): void {
    isOpen = false;
    for (const disconnect of disconnects) disconnect(reason);
  }

  return {
    open(listeners, serve) {
      const { client, socket, guard, disconnect } = createSocketPair(options, carry, listeners);
      disconnects.push(disconnect);
      carry(() => serve(socket as unknown as Parameters<typeof serve>[0], guard));
      return client;
    },
    setStalled(isStalled) {
      if (isStalled) {
        wire.suspend();
        const nextPingMs = pingIntervalMs - (timing.now() % pingIntervalMs);
        cancelTimeout ??= timing.after(nextPingMs + pingTimeoutMs, () => end("ping timeout"));
      } else {
        cancelTimeout?.();
        cancelTimeout = null;
        wire.resume();
      }
    },
    close: () => carry(() => end("transport close")),
    isOpen: () => isOpen && options.isServerAlive(),
  };
}

function createSocketPair(
  { timing, rooms, onError }: ConnectionOptions,
  carry: (deliver: () => void) => void,
  listeners: Listeners,
) {
  const handlers = new Map<string, Listener>();
  const events = new EventEmitter();
  let isConnected = true;
  let isListening = true;
  const toServer = (deliver: () => void) => carry(() => isConnected && deliver());
  const toPhone = (deliver: () => void) => void (isConnected && carry(() => isListening && deliver()));

  function disconnect(reason: string): void {
    if (!isConnected) return;
    isConnected = false;
    rooms.leave(emit);
    events.emit("disconnect", reason);
  }

  function emit(event: string, ...args: unknown[]): void {
    const listener = listeners[event] as Listener | undefined;
    const sent = args.map((arg) =>
      typeof arg === "function" ? (reply: unknown) => toServer(() => arg(reply)) : arg,
    );
    if (listener !== undefined) toPhone(() => listener(...sent));
  }

  function timeout(ms: number) {
    const emitWithAck = (event: string, ...args: unknown[]) =>
      new Promise((resolve, reject) => {
        timing.after(ms, () => reject("timed out"));
        emit(event, ...args, resolve);
      });
    return {
      emitWithAck,
      emit: (event: string, ack: Listener) => emitWithAck(event).then((reply) => ack(null, reply), ack),
    };
  }

  socketCount += 1;
  const socket = {
    id: String(socketCount),
    handshake: { query: { lab: "" } },
    emit,
    timeout,
    join: (names: RoomNames) => rooms.join(emit, names),
    once: events.once.bind(events),
    off: events.off.bind(events),
    disconnect: () => disconnect("server namespace disconnect"),
  };
  const guard: Guard = {
    on: (event, _schema, handle) => void handlers.set(event, handle as Listener),
    onClose: (handle) => void events.on("disconnect", handle),
    drop: () => {},
    admits: () => true,
    now: timing.now,
  };
  const client: ClientSocket = {
    emit: (event, args, ack) =>
      toServer(() => {
        const handled = handlers.get(event)?.(args, (reply: never) => toPhone(() => ack?.(reply)));
        if (handled instanceof Promise) handled.catch(onError);
      }),
    close() {
      isListening = false;
      carry(() => disconnect("client namespace disconnect"));
    },
  };
  return { client, socket, guard, disconnect };
}
