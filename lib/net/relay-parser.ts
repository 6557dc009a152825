import { Decoder, Encoder, type Packet, PacketType } from "socket.io-parser";
import type { SiteId } from "../protocol/ids";
import { planes, type RelayedFrame } from "../protocol/lab/wire";
import { limits } from "../protocol/limits";

/** Before each frame: the length of the site's name (1 byte), the name, the incarnation and the length (4 bytes each). */
const headBytes = 9;

/**
 * Socket.IO's parser, except that relayed frames are one message on the wire: Socket.IO sends one for each, and
 * another that says where they belong. (Classes, because that is the parser's seam.)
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

export const relayParser = { Encoder: RelayEncoder, Decoder: RelayDecoder };

/** Gathers the frames of one moment. A write of a leader of forty is 27 frames, and 27 more come back. */
export type Bundler = {
  readonly add: (frame: RelayedFrame) => void;
  /** Sends what is gathered, if anything is. */
  readonly flush: () => void;
};

/** `soon` runs something when the present moment is over: nothing waits for company that may not come. */
export function createBundler(
  send: (frames: readonly RelayedFrame[]) => void,
  soon: (run: () => void) => unknown,
): Bundler {
  let frames: RelayedFrame[] = [];
  let bytes = 0;

  function flush(): void {
    const gathered = frames;
    frames = [];
    bytes = 0;
    if (gathered.length > 0) send(gathered);
  }

  return {
    add(frame) {
      if (bytes + sizeOf(frame) > limits.frameBytes) flush();
      if (frames.length === 0) soon(flush);
      frames.push(frame);
      bytes += sizeOf(frame);
    },
    flush,
  };
}

function sizeOf({ site, bytes }: RelayedFrame): number {
  return headBytes + site.length + bytes.length;
}

function pack(frames: readonly RelayedFrame[]): Uint8Array {
  const packed = new Uint8Array(frames.reduce((sum, frame) => sum + sizeOf(frame), 0));
  const view = new DataView(packed.buffer);
  let at = 0;
  for (const frame of frames) {
    const { site, incarnation, bytes } = frame;
    packed[at] = site.length;
    for (let n = 0; n < site.length; n += 1) packed[at + 1 + n] = site.charCodeAt(n);
    view.setUint32(at + 1 + site.length, incarnation);
    view.setUint32(at + 5 + site.length, bytes.length);
    packed.set(bytes, at + headBytes + site.length);
    at += sizeOf(frame);
  }
  return packed;
}

/** None where the bytes end too early: whoever hears that takes it for malformed. */
function unpack(packed: Uint8Array): readonly RelayedFrame[] {
  const view = new DataView(packed.buffer, packed.byteOffset);
  const frames: RelayedFrame[] = [];
  for (let at = 0; at < packed.length; ) {
    const nameEnd = at + 1 + view.getUint8(at);
    const start = nameEnd + headBytes - 1;
    if (start > packed.length) return [];
    const end = start + view.getUint32(nameEnd + 4);
    if (end > packed.length) return [];
    let site = "";
    for (let n = at + 1; n < nameEnd; n += 1) site += String.fromCharCode(view.getUint8(n));
    frames.push({
      site: site as SiteId,
      incarnation: view.getUint32(nameEnd),
      bytes: packed.subarray(start, end),
    });
    at = end;
  }
  return frames;
}
