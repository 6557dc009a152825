import type { Socket } from "socket.io-client";
import { planes, type RelayWireEvents, receiptTimeoutMs, type SocketAuth } from "../../protocol/lab/wire";
import type { Lane, Peer } from "./link";
import { createManager, type Network } from "./manager";
import { createBundler, relayParser, uploadBytes } from "./relay-parser";
import { createSendQueue } from "./send-queue";
import type { Timing } from "./timing";

export type RelayEvents = {
  readonly onFrame: (from: Peer, frame: Uint8Array) => void;
  /** The relay socket connected or disconnected. */
  readonly onReachable: (reachable: boolean) => void;
  /** The socket can take more. */
  readonly onDrain: () => void;
};

/** Fallback for peers without a direct path: the lab server forwards their frames without parsing them. */
export type Relay = {
  readonly isReachable: () => boolean;
  /** Returns false if the queue is full or the socket disconnected. `onDrain` or `onReachable` follows. */
  readonly send: (to: Peer, lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  /** True if nothing is held up on the way to the server. */
  readonly isIdle: () => boolean;
  readonly close: () => void;
};
export type OpenRelay = (events: RelayEvents, timing: Timing) => Relay;

/** The server may refuse until the seat has registered, and Socket.IO does not retry a refusal. */
const refusedRetryMs = 1_000;

/**
 * A relay over the `/relay` namespace at the origin `url`. It has its own connection and send queue, so that
 * heartbeats do not wait behind bulk data. `auth` is called on each connection attempt.
 */
export function relayOverSocket(
  url: string,
  auth: () => SocketAuth,
  network: Network = { swallowsWebSockets: false },
): OpenRelay {
  return (events, timing) => {
    let cancelRetry: (() => void) | null = null;
    const manager = createManager(url, { lab: auth().code, network, parser: relayParser });
    const socket: Socket<RelayWireEvents> = manager.socket(planes.relay, {
      auth: (callback: (credentials: object) => void) => callback(auth()),
    });
    const requestReceipt = (onReceipt: () => void) =>
      socket.connected && socket.timeout(receiptTimeoutMs).emit("receipt", onReceipt);
    const openQueue = () => createSendQueue(timing.now, requestReceipt, events.onDrain);
    let queue = openQueue();
    socket.on("receipt", (confirm) => confirm());
    socket.on("connect", () => {
      queue = openQueue();
      events.onReachable(true);
    });
    socket.on("disconnect", () => {
      events.onReachable(false);
      retryIfRefused();
    });
    socket.on("connect_error", retryIfRefused);
    /** Does nothing while Socket.IO is already reconnecting (`active`). */
    function retryIfRefused(): void {
      cancelRetry?.();
      cancelRetry = socket.active ? null : timing.after(refusedRetryMs, () => socket.connect());
    }
    socket.on("frames", (frames) => {
      for (const { site, incarnation, bytes } of frames) events.onFrame({ site, incarnation }, bytes);
    });
    const bundler = createBundler(
      (frames) => queue.push(uploadBytes(frames), () => socket.connected && socket.emit("frames", frames)),
      queueMicrotask,
    );
    socket.connect();
    return {
      isReachable: () => socket.connected,
      send(to, lane, frame) {
        // A disconnected socket would buffer frames without bound and send them when they are stale.
        if (!socket.connected || !queue.admits(lane, frame.length)) return false;
        bundler.add({ site: to.site, incarnation: to.incarnation, bytes: frame });
        return true;
      },
      isIdle: () => queue.bufferedBytes() === 0,
      close() {
        bundler.flush();
        queue.flush();
        socket.off("disconnect");
        cancelRetry?.();
        socket.disconnect();
      },
    };
  };
}
