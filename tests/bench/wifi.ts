import { cities } from "../../lib/cluster/presets/cities";
import { byteCodec } from "../../lib/cluster/runtime/codec";
import type { MergeRule } from "../../lib/protocol/cluster";
import type { SiteId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";
import type { Operation } from "../../lib/protocol/operation";
import type { SiteMessage } from "../../lib/protocol/site/message";
import { createSchedule } from "../../lib/simulator/sim/schedule";
import { createLoopPod } from "./loop-pod";
import { emit, quantile, round } from "./results";

/** One slow access point, modelled by its total bandwidth and per-frame overhead. */
const bitsPerMs = 20_000;
const frameMs = 0.1;
/** A datagram that would wait for longer is dropped, as routers do. */
const queueMs = 1000;
const writesPerSec = 5;
const spanMs = 10_000;
/** How long to wait for convergence after a partition. */
const timeoutMs = 30_000;

/** A lesson's later act, whose stream names and timestamps have their real length. */
const laterAct = { incarnation: 3, wallMs: Date.UTC(2026, 0, 1) };

const seatsOf = (count: number) => cities.slice(0, count).map(({ id }) => id);
const emptyTally = () => ({
  bytes: 0,
  frames: 0,
  dropped: 0,
  copies: 0,
  applied: 0,
  seenAfterMs: [] as number[],
});

/**
 * Everybody writes to everybody (active-active) in virtual time, over an access point that carries one frame at a
 * time and each frame twice: up from its sender, down to its receiver.
 */
function createClass(seats: readonly SiteId[], merge: MergeRule) {
  const schedule = createSchedule();
  const eventCounts = new Map(seats.map((site) => [site, 0]));
  const written = new Map<string, { readonly atMs: number; seenBy: number }>();
  let isCut = (_a: SiteId, _b: SiteId) => false;
  let freeAt = 0;
  let tally = emptyTally();

  function sizeOf(message: SiteMessage): number {
    const hlc = { l: laterAct.wallMs + Math.round(schedule.nowMs()), c: 0 };
    const frame = byteCodec.encode({ m: message, t: { row: [...eventCounts.values()], hlc } });
    if (!frame.ok) throw new Error(frame.error);
    return frame.value.length;
  }

  const pod = createLoopPod(seats, { mode: "active-active", merge }, undefined, {
    ...laterAct,
    schedule,
    wire(from, to, message, arrive, lane) {
      if (isCut(from, to)) return;
      const now = schedule.nowMs();
      const bytes = sizeOf(message);
      const arrivesAt = Math.max(freeAt, now) + 2 * (frameMs + (8 * bytes) / bitsPerMs);
      if (arrivesAt - now > queueMs && lane !== "stream") {
        tally.dropped += 1;
        return;
      }
      freeAt = arrivesAt;
      tally.bytes += bytes;
      tally.frames += 1;
      if (message.type === "ops") tally.copies += message.ops.length;
      schedule.after(arrivesAt - now, arrive);
    },
    record(site, event) {
      eventCounts.set(site, (eventCounts.get(site) ?? 0) + 1);
      if (event.kind === "append") written.set(event.op, { atMs: schedule.nowMs(), seenBy: 1 });
      const write = event.kind === "apply" ? written.get(event.op) : undefined;
      if (write === undefined) return;
      write.seenBy += 1;
      tally.applied += 1;
      if (write.seenBy === seats.length) tally.seenAfterMs.push(schedule.nowMs() - write.atMs);
    },
  });

  /** Returns and resets the counters. */
  function take() {
    const taken = tally;
    tally = emptyTally();
    return taken;
  }

  /** The seats take turns to write. */
  function write(perSec: number, forMs: number, operationOf: (n: number) => Operation): void {
    for (let n = 0; n < (perSec * forMs) / 1000; n += 1) {
      const outcome = pod.ask(seats[(7 * n) % seats.length] as SiteId, operationOf(n), "held");
      if (outcome?.status !== "ok") throw new Error(`a write failed: ${JSON.stringify(outcome)}`);
      pod.wait(1000 / perSec);
    }
  }

  /** Only seats in the same group can reach each other. */
  function partition(groupOf: (index: number) => number): void {
    const wasCut = isCut;
    isCut = (a, b) => groupOf(seats.indexOf(a)) !== groupOf(seats.indexOf(b));
    for (const [index, a] of seats.entries())
      for (const b of seats.slice(index + 1)) if (wasCut(a, b) !== isCut(a, b)) pod.link(a, b, wasCut(a, b));
  }

  /** Ends the partition, and runs until every seat has every write. */
  function heal() {
    take();
    partition(() => 0);
    for (let tookMs = 0; tookMs < timeoutMs; tookMs += 10) {
      if ([...written.values()].every(({ seenBy }) => seenBy === seats.length)) return { tookMs, ...take() };
      pod.wait(10);
    }
    throw new Error(`the seats had not converged after ${timeoutMs} ms`);
  }

  pod.wait(spanMs);
  take();
  return { wait: pod.wait, take, write, partition, heal };
}

/** Traffic and propagation delay for 40 seats: idle, writing, and after an even partition heals. */
export async function benchWifi(): Promise<void> {
  const seats = seatsOf(limits.sitesPerPod);
  const room = createClass(seats, "lww");
  const write = () =>
    room.write(writesPerSec, spanMs, (n) => ({ f: "put", key: `vote ${n % 10}`, value: n }));
  const writes = (writesPerSec * spanMs) / 1000;
  const report = (metric: string, value: number | null, unit: string, notes: string) =>
    emit({ bench: "wifi", metric, value: round(value, 1), unit, n: seats.length, notes });
  const perSeat = (bytes: number, ms: number) => bytes / seats.length / ms;
  room.wait(spanMs);
  const idle = room.take();
  report("traffic of a seat, nobody writes", perSeat(idle.bytes, spanMs), "KB/s", `dropped: ${idle.dropped}`);
  write();
  const busy = room.take();
  const rate = `${writesPerSec} writes/s; dropped: ${busy.dropped}`;
  report("traffic of a seat, the class writes", perSeat(busy.bytes, spanMs), "KB/s", rate);
  const late = `${busy.seenAfterMs.length} of ${writes} seen by all`;
  report("a write seen by all, p95", quantile(busy.seenAfterMs, 0.95), "ms", late);
  room.partition((index) => Number(index < seats.length / 2));
  write();
  const healed = room.heal();
  const brought = `${healed.seenAfterMs.length} of ${writes} seen by all; dropped: ${healed.dropped}`;
  report("after a cut of 10 s, all seen by all", healed.tookMs, "ms", brought);
  report("after a cut of 10 s, traffic of a seat until then", perSeat(healed.bytes, 1000), "KB", brought);
}

/** Half the seats are each offline for 15 s, while the class casts 15 votes a second. All return at once. */
export async function benchHeal(): Promise<void> {
  for (const n of [12, 30]) {
    const room = createClass(seatsOf(n), "crdt");
    const vote = (forMs: number) => room.write(15, forMs, () => ({ f: "increment", key: "votes", by: 1 }));
    vote(2000);
    room.partition((index) => Math.min(index, n / 2));
    vote(15_000);
    const { tookMs, bytes, frames, copies, applied } = room.heal();
    const report = (metric: string, value: number, unit: string) =>
      emit({ bench: "heal", metric: `${n} sites at 20 Mbit/s, ${metric}`, value: round(value, 2), unit, n });
    report("until every site has every vote", tookMs, "ms");
    report("data sent", bytes / 1e6, "MB");
    report("messages sent", frames, "messages");
    report("copies of each missing vote", copies / applied, "copies");
  }
}
