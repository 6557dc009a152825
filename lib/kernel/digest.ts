/** A running 128-bit digest of text; not cryptographic, used to compare runs and states for equality. */
export type Digest = {
  readonly update: (text: string) => void;
  readonly lanes: () => Lanes;
  readonly hex: () => string;
};

/** A digest as four unsigned numbers of 32 bits. */
export type Lanes = readonly [number, number, number, number];

/** Starts an empty digest. Four independent multiplicative lanes over UTF-16 code units. */
export function createDigest(): Digest {
  let mixed = start;
  let length = 0;
  return {
    update(text) {
      length += text.length;
      mixed = mixIn(mixed, text);
    },
    lanes: () => lanesAfter(mixed, length),
    hex: () => hexOf(lanesAfter(mixed, length)),
  };
}

const start: Lanes = [0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344];

/** Unrolled, because it runs for every character of every trace. */
function mixIn([a, b, c, d]: Lanes, text: string): Lanes {
  let [la, lb, lc, ld] = [a, b, c, d];
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    la = mix(la, unit, 0x85ebca6b);
    lb = mix(lb, unit, 0xc2b2ae35);
    lc = mix(lc, unit, 0x27d4eb2f);
    ld = mix(ld, unit, 0x165667b1);
  }
  return [la, lb, lc, ld];
}

function lanesAfter([a, b, c, d]: Lanes, length: number): Lanes {
  return [finish(a, length), finish(b, length + 1), finish(c, length + 2), finish(d, length + 3)];
}

function mix(lane: number, unit: number, multiplier: number): number {
  const mixed = Math.imul(lane ^ unit, multiplier);
  return (mixed ^ (mixed >>> 15)) | 0;
}

/** Hex digest of a string. */
export function digestOf(text: string): string {
  return hexOf(lanesOf(text));
}

/** Digest of a string as four 32-bit lanes. */
export function lanesOf(text: string): Lanes {
  return lanesAfter(mixIn(start, text), text.length);
}

/** Hex lookup table. `toString(16)` is many times slower for numbers above 2^31. */
const bytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Formats each lane as eight hex digits. */
export function hexOf(lanes: readonly number[]): string {
  let hex = "";
  for (const lane of lanes)
    for (let shift = 24; shift >= 0; shift -= 8) hex += bytes[(lane >>> shift) & 0xff];
  return hex;
}

function finish(lane: number, salt: number): number {
  let h = lane ^ salt;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
