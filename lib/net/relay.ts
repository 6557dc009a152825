import type { Socket } from "socket.io-client";
import { planes, type RelayWireEvents, type SocketAuth } from "../protocol/lab/wire";
import { limits } from "../protocol/limits";
import type { Lane, Peer } from "./link";
import { createManager, type Network } from "./manager";
import { createBundler, relayParser } from "./relay-parser";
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
  /** Returns false if the socket is full or disconnected. `onDrain` or `onReachable` follows. */
  readonly send: (to: Peer, lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  /** True if the send buffer is empty. */
  readonly isIdle: () => boolean;
  readonly close: () => void;
};
export type OpenRelay = (events: RelayEvents, timing: Timing) => Relay;

/** The server may refuse until the seat has registered, and Socket.IO does not retry a refusal. */
const refusedRetryMs = 1_000;

/**
 * A relay over the `/relay` namespace at the origin `url`. It has its own connection so that bulk data cannot delay
 * heartbeats. `auth` is called on each connection attempt.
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
    /** Bytes written since the socket last drained. */
    let queuedBytes = 0;
    socket.on("connect", () => {
      queuedBytes = 0;
      socket.io.engine.on("drain", () => {
        queuedBytes = 0;
        events.onDrain();
      });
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
    const bundler = createBundler((frames) => socket.emit("frames", frames), queueMicrotask);
    socket.connect();
    return {
      isReachable: () => socket.connected,
      send(to, lane, frame) {
        // A disconnected socket would buffer frames without bound and send them when they are stale.
        if (!socket.connected || queuedBytes > limits.linkQueueBytes) return false;
        // Datagrams give way to streams.
        if (lane === "replication" && queuedBytes > limits.linkQueueBytes / 2) return false;
        queuedBytes += frame.length;
        bundler.add({ site: to.site, incarnation: to.incarnation, bytes: frame });
        return true;
      },
      isIdle: () => queuedBytes === 0,
      close() {
        bundler.flush();
        socket.off("disconnect");
        cancelRetry?.();
        socket.disconnect();
      },
    };
  };
}
