import { expect, test } from "vitest";
import { frameHeaderBytes } from "@/lib/cluster/net/frame";
import { createSendQueue } from "@/lib/cluster/net/send-queue";
import { every } from "@/lib/cluster/net/timing";
import { limits } from "@/lib/protocol/limits";
import { createVirtualTiming } from "./virtual-timing";

const frameBytes = 500;

/** Send queues that share a radio, whose own queue is unbounded and invisible to them. */
function openRadio(kbitPerSec: number, roundTripMs = 10) {
  const timing = createVirtualTiming();
  const radio = { kbitPerSec, freeAt: 0, longestWaitMs: 0, sentBytes: 0, refused: 0 };
  const waitMs = () => Math.max(0, radio.freeAt - timing.now());

  function transmit(): void {
    radio.freeAt = timing.now() + waitMs() + (8 * frameBytes) / radio.kbitPerSec;
    radio.longestWaitMs = Math.max(radio.longestWaitMs, waitMs());
    radio.sentBytes += frameBytes;
  }

  function offer(framesPerTick: number, tickMs = 10) {
    const queue = createSendQueue(timing.now, (onReceipt) => timing.after(waitMs() + roundTripMs, onReceipt));
    every(timing, tickMs, () => {
      for (let n = 0; n < framesPerTick; n += 1) {
        if (queue.admits("replication", frameBytes)) queue.push(frameBytes, transmit);
        else radio.refused += 1;
      }
    });
    return queue;
  }
  return { timing, radio, offer, waitMs };
}

test.each([
  [1, 1_000],
  [12, 2_000],
])("%i overloaded connections fill a 400 kbit/s radio, and delay a heartbeat by under %i ms", (count, ms) => {
  const { timing, radio, offer } = openRadio(400);
  const queues = Array.from({ length: count }, () => offer(5));
  timing.advance(20_000);
  expect(radio.longestWaitMs).toBeLessThan(ms);
  expect(radio.sentBytes).toBeGreaterThan(0.98 * 50 * 20_000);
  for (const queue of queues) expect(queue.bufferedBytes()).toBeLessThan(limits.linkQueueBytes);
});

test.each([2, 100])("a fast network with a round trip of %i ms carries 16 Mbit/s without loss", (ms) => {
  const { timing, radio, offer } = openRadio(100_000, ms);
  offer(40);
  timing.advance(2_000);
  expect(radio).toMatchObject({ refused: 0, sentBytes: 200 * 40 * frameBytes });
});

test("the window closes when the network slows down", () => {
  const { timing, radio, offer, waitMs } = openRadio(100_000);
  offer(2);
  timing.advance(5_000);
  radio.kbitPerSec = 400;
  timing.advance(10_000);
  expect(radio.longestWaitMs).toBeLessThan(3_000);
  expect(waitMs()).toBeLessThan(1_000);
});

test("a backlog refuses streams but not their acknowledgements, and is sent in order on closing", () => {
  const queue = createSendQueue(
    () => 0,
    () => {},
  );
  const sent: number[] = [];
  for (const n of [1, 2, 3]) queue.push(limits.frameBytes, () => sent.push(n));
  expect(sent).toEqual([1]);
  expect([frameBytes, frameHeaderBytes].map((bytes) => queue.admits("stream", bytes))).toEqual([false, true]);
  queue.flush();
  expect(sent).toEqual([1, 2, 3]);
});

test.each([
  ["stream", "replication"],
  ["replication", "stream"],
] as const)("a backlog in the %s lane does not hold up the %s lane", (busy, other) => {
  const receipts: (() => void)[] = [];
  const queue = createSendQueue(
    () => 0,
    (onReceipt) => receipts.push(onReceipt),
  );
  const sent: string[] = [];
  for (let n = 0; n < 100; n += 1) queue.push(frameBytes, () => sent.push(busy), busy);
  queue.push(frameBytes, () => sent.push(other), other);
  const inFlight = sent.length;
  receipts[0]?.();
  expect(sent.slice(inFlight, inFlight + 2)).toContain(other);
});
