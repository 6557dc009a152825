import type { Socket } from "socket.io-client";
import { planes, type RelayWireEvents, type SocketAuth } from "../protocol/lab/wire";
import { limits } from "../protocol/limits";
import type { Lane, Peer } from "./link";
import { createManager, type Network } from "./manager";
import { createBundler, relayParser } from "./relay-parser";
import type { Timing } from "./timing";

export type RelayEvents = {
  readonly onFrame: (from: Peer, frame: Uint8Array) => void;
  /** The relay came within reach, or went out of it. */
  readonly onReachable: (reachable: boolean) => void;
  /** The socket can take more. */
  readonly onDrain: () => void;
};

/** The way round for pairs without a direct path: the lab server passes their frames on, unread. */
export type Relay = {
  readonly isReachable: () => boolean;
  /** False when it cannot be taken now; `onDrain` or `onReachable` follows. */
  readonly send: (to: Peer, lane: Lane, frame: Uint8Array<ArrayBuffer>) => boolean;
  /** Everything taken has been handed to the network. */
  readonly isIdle: () => boolean;
  readonly close: () => void;
};
export type OpenRelay = (events: RelayEvents, timing: Timing) => Relay;

/** A server that refused may do so only until it has met the seat; socket.io itself does not ask again. */
const refusedPauseMs = 1_000;

/**
 * A relay over the lab's `/relay` namespace at `url` (an origin). Its connection is its own, so
 * that bulk data cannot delay heartbeats. `auth` is asked at every connecting.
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
      auth: (give: (proof: object) => void) => give(auth()),
    });
    /** Handed to the socket since it last had nothing to write. */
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
    /** Nobody asks again while a retry of socket.io's own is under way (`active`). */
    function retryIfRefused(): void {
      cancelRetry?.();
      cancelRetry = socket.active ? null : timing.after(refusedPauseMs, () => socket.connect());
    }
    socket.on("frames", (frames) => {
      for (const { site, incarnation, bytes } of frames) events.onFrame({ site, incarnation }, bytes);
    });
    const bundler = createBundler((frames) => socket.emit("frames", frames), queueMicrotask);
    socket.connect();
    return {
      isReachable: () => socket.connected,
      send(to, lane, frame) {
        // An unconnected socket would keep frames without bound and send them long after.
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
