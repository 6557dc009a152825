import { readFileSync } from "node:fs";
import { constants, deflateRawSync } from "node:zlib";
import { deflateSync, inflateSync } from "fflate";
import { beforeEach, expect, test, vi } from "vitest";
import { byteCodec } from "@/lib/cluster/runtime/codec";
import { compress, decompress } from "@/lib/cluster/runtime/compression";
import { randomStream } from "@/lib/kernel/random";
import { err, ok, type Result } from "@/lib/kernel/result";
import { limits } from "@/lib/protocol/limits";
import { corrupt } from "./corrupt";

vi.mock("fflate", { spy: true });
beforeEach(() => void vi.clearAllMocks());

function unwrap<T>(result: Result<T, string>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** Captured from the data channels of 30 seats in `hands-on`. */
const captured = readFileSync("tests/unit/cluster/runtime/frames.jsonl", "utf8")
  .trim()
  .split("\n")
  .map((text) => {
    const envelope = unwrap(byteCodec.decode(Buffer.from(text)));
    return { type: envelope.m.type, text, envelope, frame: unwrap(byteCodec.encode(envelope)) };
  });

test.each(captured)("$type shrinks to under a quarter, and arrives whole", ({ text, envelope, frame }) => {
  expect(frame.length).toBeLessThan(text.length / 4);
  expect(byteCodec.decode(frame)).toEqual(ok(envelope));
});

test("a broadcast is compressed once, and a short message not at all", () => {
  for (const { envelope } of captured) {
    for (let peer = 0; peer < 29; peer += 1) byteCodec.encode(structuredClone(envelope));
    byteCodec.encode({ ...envelope, m: { type: "stale", epoch: 1 } });
  }
  expect(deflateSync).toHaveBeenCalledTimes(captured.length);
});

const blockBytes = 20_480;

test.each([256, blockBytes - 1, blockBytes, blockBytes + 1, 3 * blockBytes])(
  "%i bytes survive, however well they compress",
  (length) => {
    const random = randomStream(length, "bytes");
    for (const symbols of [1, 2, 12, 20, 64, 256]) {
      // A compressible start, so that later blocks of pure noise are sent as stored blocks.
      const plain = Uint8Array.from({ length }, (_, n) => (n < 200 ? 0 : random.below(symbols)));
      expect(Buffer.compare(unwrap(decompress(compress(plain))), plain)).toBe(0);
    }
  },
);

test("a last block survives when deflate makes it 6 bytes longer", () => {
  // Each of these bytes has a 9-bit fixed code, so the block grows past the size of a stored one bit by bit.
  for (let length = 24; length < 40; length += 1) {
    const plain = new Uint8Array(blockBytes + length);
    for (let n = 0; n < length; n += 1) plain[blockBytes + n] = 144 + ((n * n * 7 + n * 30) % 109);
    expect(Buffer.compare(unwrap(decompress(compress(plain))), plain)).toBe(0);
  }
});

test("a message counts as its inflated size, and travels plain above the limit", () => {
  const largest = compress(new Uint8Array(limits.inflatedFrameBytes));
  expect(largest.length).toBeLessThan(limits.frameBytes);
  expect(byteCodec.sizeOf(largest)).toBe(limits.inflatedFrameBytes);
  expect(unwrap(decompress(largest)).length).toBe(limits.inflatedFrameBytes);
  expect(compress(new Uint8Array(limits.inflatedFrameBytes + 1)).length).toBe(limits.inflatedFrameBytes + 1);
});

function frameOf(size: number, blocks: readonly Uint8Array[]): Uint8Array {
  const body = blocks.flatMap((block) => [block.length >> 8, block.length, ...block]);
  return Uint8Array.from([0xc1, size >> 16, size >> 8, size, ...body]);
}
const zeros = (length: number) => deflateRawSync(new Uint8Array(length));
const emptyBlock = deflateRawSync("", { finishFlush: constants.Z_SYNC_FLUSH });

test.each([
  ["declares too much", frameOf(limits.inflatedFrameBytes + 1, [zeros(blockBytes)]), "TOO_LARGE", 0],
  ["chains blocks", frameOf(300, [Buffer.concat([emptyBlock, zeros(300)])]), "MALFORMED", 0],
  ["has a block longer than its yield", frameOf(300, [zeros(1e6)]), "MALFORMED", 0],
  ["yields too much", frameOf(40 * blockBytes, Array(40).fill(zeros(1e6))), "MALFORMED", 1],
  ["yields one byte too much", frameOf(300, [zeros(301)]), "MALFORMED", 1],
  ["yields too little", frameOf(40 * blockBytes, Array(40).fill(zeros(1))), "MALFORMED", 1],
  ["continues past its size", frameOf(300, Array(40).fill(zeros(300))), "MALFORMED", 1],
])("a frame that %s is rejected without further work", (_, frame, error, blocksRead) => {
  expect(byteCodec.decode(frame)).toEqual(err(error));
  expect(inflateSync).toHaveBeenCalledTimes(blocksRead);
});

test.each(captured)("a corrupt $type is rejected, or is a valid message", ({ type, frame }) => {
  const random = randomStream(1, type);
  const plain = unwrap(decompress(frame));
  const outcomes = new Set<string>();
  for (let run = 0; run < 1500; run += 1) {
    const result = byteCodec.decode(corrupt(run % 3 === 0 ? plain : frame, random));
    outcomes.add(result.ok ? "ok" : result.error);
    if (result.ok) expect(byteCodec.decode(unwrap(byteCodec.encode(result.value)))).toEqual(result);
  }
  expect([...outcomes]).toEqual(expect.arrayContaining(["ok", "MALFORMED", "NOT_JSON"]));
});
