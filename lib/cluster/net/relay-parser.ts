import { Decoder, Encoder, type Packet, PacketType } from "socket.io-parser";
import type { SiteId } from "../../protocol/ids";
import { planes, type RelayedFrame } from "../../protocol/lab/wire";
import { limits } from "../../protocol/limits";
import { frameHeaderBytes } from "./frame";

/**
 * Per-frame header, excluding the name itself: name length (1 byte), site name, incarnation (4) and frame length (4).
 */
const headerBytes = 9;
/** In place of a length: only the frame's own header follows, and its payload is that of the frame before. */
const samePayload = 0xffff_ffff;

/**
 * Extends Socket.IO's parser to send a batch of frames as one binary message, instead of one per frame plus a
 * placeholder packet. The parser API requires classes.
 */
export class RelayEncoder extends Encoder {
  override encode(packet: Packet): unknown[] {
    const [event, frames] = packet.type === PacketType.EVENT ? packet.data : [];
    return event === "frames" && Array.isArray(frames) ? [pack(frames)] : super.encode(packet);
  }
}

export class RelayDecoder extends Decoder {
  override add(piece: unknown): void {
    if (typeof piece === "string") super.add(piece);
    else {
      const bytes = piece instanceof ArrayBuffer ? new Uint8Array(piece) : (piece as Uint8Array);
      const data = ["frames", unpack(bytes)];
      this.emitReserved("decoded", { type: PacketType.EVENT, nsp: planes.relay, data });
    }
  }
}

/** A seat's parser. */
export const relayParser = { Encoder: RelayEncoder, Decoder: RelayDecoder };

/** Batches the frames for one socket. With forty sites, one write relays 27 frames and 27 replies. */
export type Bundler = {
  readonly add: (frame: RelayedFrame) => void;
  readonly flush: () => void;
};

/** `soon` schedules the flush of a new batch. A full batch is sent at once. */
export function createBundler(
  send: (frames: readonly RelayedFrame[]) => void,
  soon: (run: () => void) => unknown,
): Bundler {
  let frames: RelayedFrame[] = [];
  let bytes = 0;

  function flush(): void {
    const batch = frames;
    frames = [];
    bytes = 0;
    if (batch.length > 0) send(batch);
  }

  return {
    add(frame) {
      if (bytes + packedSize(frame) > limits.frameBytes) flush();
      if (frames.length === 0) soon(flush);
      frames.push(frame);
      bytes += packedSize(frame);
    },
    flush,
  };
}

function packedSize({ site, bytes }: RelayedFrame): number {
  return headerBytes + site.length + bytes.length;
}

/** About the size of a seat's batch on the wire, where a repeated payload is sent once. */
export function uploadBytes(frames: readonly RelayedFrame[]): number {
  return frames.reduce(
    (sum, frame, n) =>
      sum + (repeats(frame.bytes, frames[n - 1]?.bytes) ? 2 * frameHeaderBytes : packedSize(frame)),
    0,
  );
}

function repeats(bytes: Uint8Array, before: Uint8Array | undefined): boolean {
  if (bytes.length <= frameHeaderBytes || bytes.length !== before?.length) return false;
  for (let n = frameHeaderBytes; n < bytes.length; n += 1) if (bytes[n] !== before[n]) return false;
  return true;
}

/** A message to many peers has its payload only once. */
function pack(whole: readonly RelayedFrame[]): Uint8Array {
  let copies = 0;
  const frames = whole.map((frame, n) => {
    const isCopy = copies < limits.linksPerTab && repeats(frame.bytes, whole[n - 1]?.bytes);
    copies = isCopy ? copies + 1 : 0;
    return isCopy ? { ...frame, bytes: frame.bytes.subarray(0, frameHeaderBytes) } : frame;
  });
  const packed = new Uint8Array(frames.reduce((sum, frame) => sum + packedSize(frame), 0));
  const view = new DataView(packed.buffer);
  let at = 0;
  for (const [index, frame] of frames.entries()) {
    const { site, incarnation, bytes } = frame;
    packed[at] = site.length;
    for (let n = 0; n < site.length; n += 1) packed[at + 1 + n] = site.charCodeAt(n);
    view.setUint32(at + 1 + site.length, incarnation);
    view.setUint32(at + 5 + site.length, frame === whole[index] ? bytes.length : samePayload);
    packed.set(bytes, at + headerBytes + site.length);
    at += packedSize(frame);
  }
  return packed;
}

/**
 * Returns no frames for truncated input, which the receiver treats as malformed. The same goes for more copies of a
 * payload than a tab has links, so that a small message cannot expand without limit.
 */
function unpack(packed: Uint8Array): readonly RelayedFrame[] {
  const view = new DataView(packed.buffer, packed.byteOffset);
  const frames: RelayedFrame[] = [];
  let copies = 0;
  for (let at = 0; at < packed.length; ) {
    const nameEnd = at + 1 + view.getUint8(at);
    const start = nameEnd + headerBytes - 1;
    if (start > packed.length) return [];
    const length = view.getUint32(nameEnd + 4);
    copies = length === samePayload ? copies + 1 : 0;
    const end = start + (copies > 0 ? frameHeaderBytes : length);
    if (end > packed.length || copies > limits.linksPerTab) return [];
    let bytes = packed.subarray(start, end);
    if (copies > 0) {
      const before = frames.at(-1)?.bytes;
      if (before === undefined || before.length < frameHeaderBytes) return [];
      bytes = new Uint8Array(before);
      bytes.set(packed.subarray(start, end));
    }
    let site = "";
    for (let n = at + 1; n < nameEnd; n += 1) site += String.fromCharCode(view.getUint8(n));
    frames.push({ site: site as SiteId, incarnation: view.getUint32(nameEnd), bytes });
    at = end;
  }
  return frames;
}
