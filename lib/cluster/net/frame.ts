import { err, ok, type Result } from "../../kernel/result";
import { limits } from "../../protocol/limits";
import type { Port } from "./link";

/** The two `Link` ports, plus one for the link's RTT probes. */
export type FramePort = Port | "link";

/**
 * A link's wire format. `instance` increases when the sender recreates its carrier. `stamp` is the sender's fault
 * version at send time.
 */
export type Frame =
  /** A whole `replication` message. */
  | (FrameHeader & { readonly kind: "datagram"; readonly port: FramePort; readonly payload: Uint8Array })
  /** Fragment `seq` (from 0) of the sender's stream number `epoch`; `last` ends a message. */
  | (FrameHeader & {
      readonly kind: "stream";
      readonly port: FramePort;
      readonly epoch: number;
      readonly seq: number;
      readonly last: boolean;
      readonly payload: Uint8Array;
    })
  /**
   * Heartbeat and cumulative acknowledgement of the fragments before `next` in stream `epoch`. `wantsReply` requests a
   * reply.
   */
  | (FrameHeader & {
      readonly kind: "ack";
      readonly epoch: number;
      readonly next: number;
      readonly wantsReply: boolean;
    });
type FrameHeader = { readonly instance: number; readonly stamp: number };

type FrameError = "frame-too-short" | "frame-too-long" | "frame-version" | "frame-kind" | "frame-port";

/** Raise it when messages change, so that a tab drops those of a peer that has yet to reload after an upgrade. */
const wireVersion = 0xf2;
export const frameHeaderBytes = 20;
const kinds = ["datagram", "stream", "ack"] as const;
const ports = ["engine", "page", "link"] as const;
const flagBit = 1;

/** Maximum payload per frame. */
export const framePayloadBytes = limits.frameBytes - frameHeaderBytes;

const emptyPayload = new Uint8Array(0);

/** Encodes a 20-byte header (version, kind, port, flag, instance, stamp, epoch, number), then the payload. */
export function encodeFrame(frame: Frame): Uint8Array<ArrayBuffer> {
  const payload = frame.kind === "ack" ? emptyPayload : frame.payload;
  const bytes = new Uint8Array(frameHeaderBytes + payload.length);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, wireVersion);
  view.setUint8(1, kinds.indexOf(frame.kind));
  view.setUint8(2, frame.kind === "ack" ? 0 : ports.indexOf(frame.port));
  view.setUint32(4, frame.instance);
  view.setUint32(8, frame.stamp);
  if (frame.kind === "stream") {
    view.setUint8(3, frame.last ? flagBit : 0);
    view.setUint32(12, frame.epoch);
    view.setUint32(16, frame.seq);
  }
  if (frame.kind === "ack") {
    view.setUint8(3, frame.wantsReply ? flagBit : 0);
    view.setUint32(12, frame.epoch);
    view.setUint32(16, frame.next);
  }
  bytes.set(payload, frameHeaderBytes);
  return bytes;
}

/** Decodes a frame from untrusted bytes. The payload is a view into them. */
export function decodeFrame(bytes: Uint8Array): Result<Frame, FrameError> {
  if (bytes.length > limits.frameBytesMax) return err("frame-too-long");
  if (bytes.length < frameHeaderBytes) return err("frame-too-short");
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (view.getUint8(0) !== wireVersion) return err("frame-version");
  const kind = kinds[view.getUint8(1)];
  const port = ports[view.getUint8(2)];
  if (kind === undefined) return err("frame-kind");
  if (port === undefined) return err("frame-port");
  const head = { instance: view.getUint32(4), stamp: view.getUint32(8) };
  const flag = (view.getUint8(3) & flagBit) !== 0;
  const [epoch, number] = [view.getUint32(12), view.getUint32(16)];
  const payload = bytes.subarray(frameHeaderBytes);
  switch (kind) {
    case "datagram":
      return ok({ ...head, kind, port, payload });
    case "stream":
      return ok({ ...head, kind, port, epoch, seq: number, last: flag, payload });
    case "ack":
      return ok({ ...head, kind, epoch, next: number, wantsReply: flag });
  }
}
