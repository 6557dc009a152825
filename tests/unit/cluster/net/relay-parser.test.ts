import { PacketType } from "socket.io-parser";
import { expect, test } from "vitest";
import { createBundler, RelayDecoder, RelayEncoder } from "../../../../lib/cluster/net/relay-parser";
import type { SiteId } from "../../../../lib/protocol/ids";
import { planes, type RelayedFrame } from "../../../../lib/protocol/lab/wire";
import { limits } from "../../../../lib/protocol/limits";

function frame(site: string, length: number): RelayedFrame {
  return { site: site as SiteId, incarnation: 70_000, bytes: new Uint8Array(length).fill(length % 256) };
}

function encoded(frames: readonly RelayedFrame[]): Uint8Array {
  const pieces = new RelayEncoder().encode({
    type: PacketType.EVENT,
    nsp: planes.relay,
    data: ["frames", frames],
  });
  expect(pieces).toHaveLength(1);
  return pieces[0] as Uint8Array;
}

function decoded(bytes: Uint8Array): readonly RelayedFrame[] {
  const frames: RelayedFrame[] = [];
  new RelayDecoder().on("decoded", ({ data }) => frames.push(...data[1])).add(bytes);
  return frames;
}

function createRig() {
  const sent: (readonly RelayedFrame[])[] = [];
  const due: (() => void)[] = [];
  const bundler = createBundler(
    (frames) => sent.push(frames),
    (run) => due.push(run),
  );
  const endMoment = () => {
    for (const run of due.splice(0)) run();
  };
  return { bundler, sent, endMoment };
}

test("frames from one tick round-trip as a single message", () => {
  const { bundler, sent, endMoment } = createRig();
  const frames = [frame("pune", 300), frame("sao-paulo", 0), frame("pune", 7)];
  for (const each of frames) bundler.add(each);
  expect(sent).toEqual([]);
  endMoment();
  expect(sent.map((frames) => encoded(frames)).map(decoded)).toEqual([frames]);
});

test("batches stay within the server's size limit and preserve order", () => {
  const { bundler, sent, endMoment } = createRig();
  const frames = [30_000, 30_001, limits.frameBytes, 1, 2].map((length) => frame("lima", length));
  for (const each of frames) bundler.add(each);
  endMoment();
  expect(sent.map(({ length }) => length)).toEqual([1, 1, 1, 2]);
  expect(sent.flat().map(({ bytes }) => bytes.length)).toEqual(frames.map(({ bytes }) => bytes.length));
  for (const bundle of sent) expect(encoded(bundle).length).toBeLessThanOrEqual(limits.frameBytesMax);
});

test("a message truncated mid-frame decodes to no frames", () => {
  const first = frame("pune", 3);
  const bytes = encoded([first, frame("lima", 5)]);
  for (let length = 0; length < bytes.length; length += 1)
    expect(decoded(bytes.subarray(0, length))).toEqual(length === encoded([first]).length ? [first] : []);
});

/** One payload behind a different frame header for each peer. */
const broadcast = (peers: number) =>
  Array.from({ length: peers }, (_, n) => {
    const one = frame(`site-${n}`, 1000);
    one.bytes[4] = n;
    return one;
  });

test.each([27, 100])("a seat uploads a payload for %i peers once for each pod's worth of them", (peers) => {
  const upload = encoded(broadcast(peers));
  expect(upload.length).toBeLessThan(Math.ceil(peers / 40) * 1000 + peers * 40);
  expect(decoded(upload)).toEqual(broadcast(peers));
});

test("a repeated payload is refused without an original, and beyond the number of links", () => {
  const [first, both] = [1, 2].map((peers) => encoded(broadcast(peers)));
  const copy = [...(both?.subarray(first?.length) ?? [])];
  const withCopies = (count: number) =>
    Uint8Array.from([...(first ?? []), ...Array(count).fill(copy).flat()]);
  expect(decoded(Uint8Array.from(copy))).toEqual([]);
  expect(decoded(withCopies(limits.linksPerTab))).toHaveLength(limits.linksPerTab + 1);
  expect(decoded(withCopies(limits.linksPerTab + 1))).toEqual([]);
});

test("Socket.IO limits an event's arguments, but not our long lists or deepest messages", () => {
  function roundTrip(data: unknown[]): unknown {
    let received: unknown;
    const decoder = new RelayDecoder().on("decoded", (packet) => {
      received = packet.data;
    });
    for (const piece of new RelayEncoder().encode({ type: PacketType.EVENT, nsp: planes.control, data }))
      decoder.add(piece);
    return received;
  }
  const deepest = JSON.parse("[".repeat(limits.messageDepth) + "]".repeat(limits.messageDepth));
  const list = Array.from({ length: 1_000 }, (_, e) => ({ e }));
  const frames = broadcast(200);
  for (const data of [
    ["snapshot", deepest],
    ["trace", "pod-1", list],
    ["frames", frames],
  ])
    expect(JSON.stringify(roundTrip(data))).toBe(JSON.stringify(data));
  expect(() => roundTrip(["trace", ...list])).toThrow("invalid payload");
});
