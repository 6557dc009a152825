import type { EventEmitter } from "node:events";
import { z } from "zod";
import { decodeFrame } from "../../lib/cluster/net/frame";
import { createBundler } from "../../lib/cluster/net/relay-parser";
import { createSendQueue } from "../../lib/cluster/net/send-queue";
import { type RelayedFrame, receiptTimeoutMs } from "../../lib/protocol/lab/wire";
import type { Metrics } from "../metrics";
import type { PlaneSocket } from "../pod/connections";
import { backlogBytes, type FrameRelay } from "../pod/relay";
import type { Guard } from "./guard";

/** Queues a frame for one seat. Returns false if it was dropped, because the seat is too far behind. */
export type RelayOutlet = (frame: RelayedFrame) => boolean;

const noArguments = z.tuple([]);

/** Sends a seat its relayed frames in batches, no faster than it confirms them. */
export function openRelayOutlet(
  socket: PlaneSocket<"relay">,
  guard: Guard,
  schedule: FrameRelay["schedule"],
  metrics: Metrics,
): RelayOutlet {
  guard.on("receipt", noArguments, (_, answer) => answer());
  const bundler = createBundler((frames) => {
    metrics.count("faultline_relay_frames_total", {}, frames.length);
    if (socket.connected) socket.emit("frames", frames);
  }, schedule);
  const queue = createSendQueue(guard.now, (onReceipt) => {
    bundler.flush();
    if (socket.connected) socket.timeout(receiptTimeoutMs).emit("receipt", onReceipt);
  });

  return (frame) => {
    const { length } = frame.bytes;
    const lane = isStreamFrame(frame) ? "stream" : "replication";
    // A stream's sender cannot be told to wait, and would resend its whole window after a loss.
    const hasRoom = lane === "stream" ? queue.bufferedBytes() < backlogBytes : queue.admits(lane, length);
    // Frames are bundled as they leave the queue, so a phone that is behind reads its backlog in few messages.
    if (hasRoom) queue.push(length, () => bundler.add(frame), lane);
    return hasRoom;
  };
}

function isStreamFrame({ bytes }: RelayedFrame): boolean {
  const frame = decodeFrame(bytes);
  return frame.ok && frame.value.kind !== "datagram";
}

/**
 * Sends a WebSocket ping, which the browser answers however busy the page is. Long polling has no such ping, so it
 * counts as prompt.
 */
export function pingBrowser({ conn }: PlaneSocket<"relay">, onPong: () => void): void {
  if (conn.transport.name === "websocket") {
    // Engine.IO has no public name for its WebSocket.
    const webSocket: EventEmitter & { ping: () => void } = Reflect.get(conn.transport, "socket");
    webSocket.once("pong", onPong).ping();
  } else onPong();
}
