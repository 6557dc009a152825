import type { Manager, Socket } from "socket.io-client";
import { createPermits, type Permits } from "../../net/permits";
import { createDirectPath } from "../../net/rtc";
import { every, type Timing } from "../../net/timing";
import {
  type DeviceFound,
  type PathFound,
  type Room,
  type RoomClientEvents,
  type RoomServerEvents,
  roomCheckLab,
  roomCheckPlane,
  roomSchema,
  roomSignalFromSchema,
} from "../../protocol/lab/room-check";
import type { Signal } from "../../protocol/lab/wire";
import { createPacedStore } from "../paced-store";
import { createPeerMaker } from "../seat/ice-servers";
import type { Store } from "../view-model";
import { checked, openManager } from "./plane";

type RoomCheckView =
  | { readonly phase: "connecting" }
  | { readonly phase: "unreached" }
  /** The room is at its device limit. This device joins when another leaves. */
  | { readonly phase: "full" }
  | { readonly phase: "open"; readonly room: Room };
export type RoomCheck = { readonly store: Store<RoomCheckView>; readonly close: () => void };

type RoomSocket = Socket<RoomServerEvents, RoomClientEvents>;

const measureEveryMs = 1_000;
/** Reconnection delay after the server has turned this device away. */
const askAgainMs = 2_000;

/** Joins the room check, probes the direct and relayed paths to every other device, and publishes the results. */
export function createRoomCheck(kind: DeviceFound["kind"]): RoomCheck {
  const manager = openManager(roomCheckLab);
  const socket = manager.socket(roomCheckPlane) as unknown as RoomSocket;
  const timing = pageTiming();
  const permits = createPermits(timing);
  const trials = new Map<string, Trial>();
  const clock = createClockGap(socket);
  // Declared before the store, which reads it immediately.
  let view: RoomCheckView = { phase: "connecting" };
  const store = createPacedStore<RoomCheckView>(() => view);

  function become(next: RoomCheckView): void {
    view = next;
    store.touch();
  }

  let cancelAsking = (): void => undefined;
  function left(reason: string): void {
    // The device gets a new id when it reconnects, so its probes are obsolete.
    keepTrials([]);
    const isPutOut = reason === "io server disconnect";
    if (isPutOut) cancelAsking = timing.after(askAgainMs, () => socket.connect());
    become({ phase: isPutOut ? "full" : "connecting" });
  }

  function keepTrials(others: readonly string[]): void {
    for (const [id, trial] of trials) {
      if (others.includes(id)) continue;
      trial.close();
      trials.delete(id);
    }
  }

  function meet(room: Room): void {
    const others = room.devices.filter(({ id }) => id !== room.me).map(({ id }) => id);
    keepTrials(others);
    for (const id of others) {
      if (trials.has(id)) continue;
      trials.set(
        id,
        createTrial({
          ...{ timing, permits, iceServers: room.iceServers, isInitiator: room.me < id },
          sendSignal: (signal) => socket.emit("signal", { to: id, signal }),
          knock: (answered) => socket.emit("echo", id, answered),
        }),
      );
    }
    become({ phase: "open", room });
  }

  function measure(): void {
    if (!socket.connected) return;
    clock.ask();
    const paths: PathFound[] = [...trials].map(([to, trial]) => ({ to, ...trial.measure() }));
    socket.emit("found", { kind, socket: carrierOf(manager), clockMs: clock.aheadMs(), paths });
  }

  socket.on("room", (room: unknown) => checked(roomSchema, room, ignored, meet));
  socket.on("signal", (value: unknown) =>
    checked(roomSignalFromSchema, value, ignored, ({ from, signal }) => trials.get(from)?.signal(signal)),
  );
  socket.on("echo", (answer) => answer());
  socket.on("connect_error", () => become({ phase: "unreached" }));
  socket.on("disconnect", left);
  const stop = every(timing, measureEveryMs, measure);
  socket.connect();

  return {
    store,
    close() {
      stop();
      socket.disconnect();
      cancelAsking();
      keepTrials([]);
      store.close();
    },
  };
}

/** An invalid message comes from another version. The next room update follows soon. */
const ignored = () => undefined;

function carrierOf(manager: Manager): DeviceFound["socket"] {
  return manager.engine.transport.name === "websocket" ? "websocket" : "polling";
}

function pageTiming(): Timing {
  return {
    now: () => performance.now(),
    after(ms, run) {
      const timer = setTimeout(run, ms);
      return () => clearTimeout(timer);
    },
  };
}

/** Estimates how far this device's clock is ahead of the server's, from the sample with the shortest round trip. */
function createClockGap(socket: RoomSocket) {
  let best: { readonly roundMs: number; readonly aheadMs: number } | null = null;
  return {
    aheadMs: () => best?.aheadMs ?? null,
    ask(): void {
      const sent = performance.now();
      socket.emit("clock", (wallMs) => {
        const roundMs = performance.now() - sent;
        if (typeof wallMs !== "number" || (best !== null && best.roundMs <= roundMs)) return;
        best = { roundMs, aheadMs: Date.now() - roundMs / 2 - wallMs };
      });
    },
  };
}

/** Measures both paths to one device: direct WebRTC, and through the server. */
type Trial = {
  /** Pings both paths and returns the results so far. */
  readonly measure: () => Omit<PathFound, "to">;
  readonly signal: (signal: Signal) => void;
  readonly close: () => void;
};

/** A path that has not opened by then counts as blocked. */
const patienceMs = 10_000;
const ping = 1;
const pong = 2;

function createTrial(options: {
  readonly timing: Timing;
  readonly permits: Permits;
  readonly iceServers: Room["iceServers"];
  readonly isInitiator: boolean;
  readonly sendSignal: (signal: Signal) => void;
  /** Pings the other device through the server. */
  readonly knock: (answered: () => void) => void;
}): Trial {
  const { timing, isInitiator } = options;
  const begunAt = timing.now();
  const direct = createMiddle();
  const lab = createMiddle();
  let attempts = 0;
  let askedAt = 0;
  const make = createPeerMaker(options.iceServers);
  const path =
    make === null
      ? null
      : createDirectPath({
          ...{ isInitiator, make, permits: options.permits, timing },
          nextNumber: () => ++attempts,
          events: {
            onSignal: options.sendSignal,
            onOpen: ask,
            onFrame(frame) {
              if (frame[0] === ping) path?.send("replication", Uint8Array.of(pong));
              else if (frame[0] === pong) direct.add(timing.now() - askedAt);
            },
            onClosed: () => undefined,
            onDrain: () => undefined,
            onChange: () => undefined,
          },
        });
  path?.start();

  function ask(): void {
    askedAt = timing.now();
    path?.send("replication", Uint8Array.of(ping));
  }

  function state(): PathFound["direct"] {
    if (path === null) return "blocked";
    if (path.isOpen()) return "open";
    return timing.now() - begunAt > patienceMs ? "blocked" : "trying";
  }

  return {
    measure() {
      const sent = timing.now();
      options.knock(() => lab.add(timing.now() - sent));
      if (path?.isOpen() === true) ask();
      return { direct: state(), directMs: direct.ms(), labMs: lab.ms() };
    },
    signal: (signal) => path?.signal(signal),
    close: () => path?.stop(),
  };
}

/** Median of the last seven samples, to ignore outliers. */
function createMiddle() {
  let last: readonly number[] = [];
  return {
    add(ms: number): void {
      last = [...last, ms].slice(-7);
    },
    ms: () => [...last].sort((a, b) => a - b)[Math.floor(last.length / 2)] ?? null,
  };
}
