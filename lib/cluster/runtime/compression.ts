/**
 * A compressed frame is a marker (1 byte) and the inflated size (3), then for every `blockBytes` of the original a
 * length (2) and one final deflate block.
 *
 * One ordinary deflate stream would not bound the reader's work: it may hold any number of empty blocks, and fflate
 * builds Huffman tables for each. Here every block must yield its share of the declared size, or reading stops.
 */

import { deflateSync, inflateSync } from "fflate";
import { err, ok, type Result } from "../../kernel/result";
import { limits } from "../../protocol/limits";
import { frameDictionary as dictionary } from "./dictionaries";

/** Never occurs in UTF-8, so no plain frame starts with it. */
const marker = 0xc1;
const headerBytes = 4;
const lengthBytes = 2;
/** fflate starts a second block after 7,000 matches, which take at least 21,000 bytes. */
const blockBytes = 20 * 1024;
/** A stored block adds 5 bytes. fflate ignores a coded block's 3 header bits when it chooses, so that can add 6. */
const maxBlockOverhead = 6;
const finalBlockBit = 1;
/** fflate allocates 170 KB of tables on every call, which a shorter frame does not repay. */
const minBytes = 256;

/** Returns `plain` itself if it is short, too long for a reader to inflate, or incompressible. */
export function compress(plain: Uint8Array): Uint8Array {
  if (plain.length < minBytes || plain.length > limits.inflatedFrameBytes) return plain;
  const blocks: Uint8Array[] = [];
  for (let from = 0; from < plain.length; from += blockBytes)
    blocks.push(deflateSync(plain.subarray(from, from + blockBytes), { level: 3, mem: 0, dictionary }));
  const size = blocks.reduce((sum, block) => sum + lengthBytes + block.length, headerBytes);
  if (size >= plain.length) return plain;
  const frame = new Uint8Array(size);
  frame.set([marker, plain.length >> 16, plain.length >> 8, plain.length]);
  let at = headerBytes;
  for (const block of blocks) {
    frame.set([block.length >> 8, block.length], at);
    frame.set(block, at + lengthBytes);
    at += lengthBytes + block.length;
  }
  return frame;
}

/** The size that a frame declares. `decompress` accepts no other. */
export function inflatedSize(frame: Uint8Array): number {
  return frame[0] === marker ? readUint(frame, 1, headerBytes) : frame.length;
}

/** Reads untrusted bytes. A frame without the marker is returned as it is. */
export function decompress(frame: Uint8Array): Result<Uint8Array, "TOO_LARGE" | "MALFORMED"> {
  if (frame[0] !== marker) return ok(frame);
  const size = inflatedSize(frame);
  if (size > limits.inflatedFrameBytes) return err("TOO_LARGE");
  // fflate truncates silently, so a spare byte reveals a block that yields too much.
  const plain = new Uint8Array(size + 1);
  let at = headerBytes;
  for (let from = 0; from < size; from += blockBytes) {
    const start = at + lengthBytes;
    at = start + readUint(frame, at, start);
    if (!inflateBlock(frame.subarray(start, at), plain.subarray(from, from + blockBytes + 1)))
      return err("MALFORMED");
  }
  return at === frame.length ? ok(plain.subarray(0, size)) : err("MALFORMED");
}

/** True if the block fills all of `out` but its spare byte. */
function inflateBlock(block: Uint8Array, out: Uint8Array): boolean {
  const expected = out.length - 1;
  if (((block[0] ?? 0) & finalBlockBit) === 0 || block.length > expected + maxBlockOverhead) return false;
  try {
    return inflateSync(block, { out, dictionary }).length === expected;
  } catch {
    return false;
  }
}

/** Big-endian. Bytes past the end count as zero. */
function readUint(bytes: Uint8Array, from: number, to: number): number {
  let value = 0;
  for (let at = from; at < to; at += 1) value = value * 256 + (bytes[at] ?? 0);
  return value;
}
