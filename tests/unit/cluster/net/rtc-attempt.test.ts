import { expect, test } from "vitest";
import { frameHeaderBytes } from "@/lib/cluster/net/frame";
import { createAttempt } from "@/lib/cluster/net/rtc-attempt";
import { every } from "@/lib/cluster/net/timing";
import { createFakeConnection } from "./fake-connection";
import { createVirtualTiming } from "./virtual-timing";

const datagramBytes = 500;
const roundTripMs = 20;
/** Chromium lowers `bufferedAmount` only in steps of this size, or to zero. */
const chromiumStepBytes = 100 * 1024;

/** A browser that sends datagrams at a limited rate, as it does under packet loss, while receipts overtake them. */
function openLink(kbitPerSec: number, stepBytes = chromiumStepBytes) {
  const timing = createVirtualTiming();
  const { pc, channels, open } = createFakeConnection();
  const events = { onSignal() {}, onOpen() {}, onDead() {}, onFrame() {}, onDrain() {} };
  const attempt = createAttempt(1, pc, timing, events);
  const [stream, replication] = channels;
  if (!stream || !replication) throw new Error("expected two channels");
  const admittedAt: number[] = [];
  const delays: number[] = [];
  let heldBytes = 0;

  stream.send = (data) => {
    if (data === "?") timing.after(roundTripMs, () => stream.onmessage?.({ data: "!" }));
  };
  replication.send = ({ length }) => {
    heldBytes += length;
    replication.bufferedAmount += length;
  };
  every(timing, (8 * datagramBytes) / kbitPerSec, () => {
    if (heldBytes === 0) return;
    heldBytes -= datagramBytes;
    delays.push(timing.now() - (admittedAt.shift() ?? 0));
    if (heldBytes === 0 || replication.bufferedAmount - heldBytes >= stepBytes)
      replication.bufferedAmount = heldBytes;
  });
  open();

  /** Returns how many were refused. */
  function offer(count: number): number {
    let refused = 0;
    for (let n = 0; n < count; n += 1) {
      if (attempt.send("replication", new Uint8Array(datagramBytes))) admittedAt.push(timing.now());
      else refused += 1;
    }
    return refused;
  }
  return { timing, attempt, stream, replication, offer, delays };
}

test.each([1, chromiumStepBytes])(
  "600 kbit/s fills a 400 kbit/s link with under 0.5 s of delay, if bufferedAmount falls in steps of %i",
  (stepBytes) => {
    const { timing, offer, delays } = openLink(400, stepBytes);
    every(timing, 20, () => offer(3));
    timing.advance(25_000);
    expect(Math.max(...delays)).toBeLessThan(500);
    expect((8 * datagramBytes * delays.length) / 25_000).toBeGreaterThan(380);
  },
);

test("a backlog in the browser refuses only datagrams, and only until it has left", () => {
  const { timing, attempt, offer } = openLink(400);
  offer(100);
  timing.advance(500);
  expect(offer(1)).toBe(1);
  for (const bytes of [frameHeaderBytes, datagramBytes])
    expect(attempt.send("stream", new Uint8Array(bytes))).toBe(true);
  timing.advance(500);
  expect(offer(1)).toBe(0);
});

test("a fast link refuses nothing in or behind a burst of 300 KB", () => {
  const { timing, offer } = openLink(20_000);
  expect(offer(600)).toBe(0);
  every(timing, 10, () => expect(offer(1)).toBe(0));
  timing.advance(500);
});

test("a long task, during which bufferedAmount cannot fall, is not taken for a backlog", () => {
  const { timing, attempt, stream, replication } = openLink(20_000);
  stream.send = () => {};
  replication.send = ({ length }) => {
    replication.bufferedAmount += length;
  };
  attempt.send("replication", new Uint8Array(40_000));
  timing.advance(1_000);
  expect(attempt.send("replication", new Uint8Array(datagramBytes))).toBe(true);
});

test.each([
  ["Chromium", "relayed", true],
  ["Chromium", "direct", false],
  ["Firefox", "relayed", true],
  ["Firefox", "direct", false],
])("%s's statistics tell whether a %s pair goes through TURN", async (browser, chosen, isThroughTurn) => {
  const { pc, find } = createFakeConnection();
  const pairs = ["direct", "relayed"].map((id) => ({
    id,
    localCandidateId: `${id} end`,
    ...(browser === "Firefox" && { selected: id === chosen }),
  }));
  const stats = [
    ...pairs,
    { id: "direct end", candidateType: "host" },
    { id: "relayed end", candidateType: "relay" },
    ...(browser === "Chromium" ? [{ id: "transport", selectedCandidatePairId: chosen }] : []),
  ];
  find("typ relay");
  pc.getStats = async () => new Map(stats.map((entry) => [entry.id, entry]));
  const events = { onSignal() {}, onOpen() {}, onDead() {}, onFrame() {}, onDrain() {} };
  expect(await createAttempt(1, pc, createVirtualTiming(), events).isThroughTurn()).toBe(isThroughTurn);
});
