import type { SiteId } from "../../lib/protocol/ids";
import { limits } from "../../lib/protocol/limits";
import type { SiteMessage } from "../../lib/protocol/site/message";
import { cities } from "../../lib/scenario/cities";
import { createSchedule } from "../../lib/sim/schedule";
import { createLoopPod } from "./loop-pod";
import { emit, quantile, round } from "./results";

/** A full class on one slow access point, modelled by its total bandwidth and per-frame overhead. */
const seats = cities.slice(0, limits.sitesPerPod).map(({ id }) => id);
const bitsPerMs = 20_000;
const frameMs = 0.1;
/** A datagram that would wait for longer is dropped, as routers do. */
const queueMs = 1000;
const writesPerSec = 5;
const spanMs = 10_000;
/** How long to wait for convergence after a partition. */
const timeoutMs = 30_000;

/** What the observer's stamp adds to a message once every site is in it. */
const stampBytes = JSON.stringify(seats.map(() => 10_000)).length + 60;

const emptyTally = () => ({ bytes: 0, dropped: 0, seenAfterMs: [] as number[] });

/**
 * Everybody writes to everybody (active-active) in virtual time, over an access point that carries one frame at a
 * time and each frame twice: up from its sender, down to its receiver.
 */
function createClass() {
  const schedule = createSchedule();
  const sizes = new WeakMap<SiteMessage, number>();
  const written = new Map<string, { readonly atMs: number; seenBy: number }>();
  const cut = new Set<SiteId>();
  let freeAt = 0;
  let tally = emptyTally();

  function sizeOf(message: SiteMessage): number {
    const size = sizes.get(message) ?? JSON.stringify(message).length + stampBytes;
    sizes.set(message, size);
    return size;
  }

  const pod = createLoopPod(seats, { mode: "active-active", merge: "lww" }, undefined, {
    schedule,
    wire(from, to, message, arrive) {
      if (cut.has(from) !== cut.has(to)) return;
      const now = schedule.nowMs();
      const bytes = sizeOf(message);
      const arrivesAt = Math.max(freeAt, now) + 2 * (frameMs + (8 * bytes) / bitsPerMs);
      if (arrivesAt - now > queueMs && message.type !== "copy") {
        tally.dropped += 1;
        return;
      }
      freeAt = arrivesAt;
      tally.bytes += bytes;
      schedule.after(arrivesAt - now, arrive);
    },
    record(_, event) {
      if (event.kind === "append") written.set(event.op, { atMs: schedule.nowMs(), seenBy: 1 });
      const write = event.kind === "apply" ? written.get(event.op) : undefined;
      if (write === undefined) return;
      write.seenBy += 1;
      if (write.seenBy === seats.length) tally.seenAfterMs.push(schedule.nowMs() - write.atMs);
    },
  });

  /** Returns and resets the counters. */
  function take() {
    const taken = tally;
    tally = emptyTally();
    return taken;
  }

  function write(): void {
    for (let n = 0; n < (writesPerSec * spanMs) / 1000; n += 1) {
      pod.ask(seats[(7 * n) % seats.length] as SiteId, { f: "put", key: `vote ${n % 10}`, value: n });
      pod.wait(1000 / writesPerSec);
    }
  }

  function setPartition(half: readonly SiteId[]): void {
    cut.clear();
    for (const site of half) cut.add(site);
    for (const a of seats.slice(0, seats.length / 2))
      for (const b of seats.slice(seats.length / 2)) pod.link(a, b, half.length === 0);
  }

  return { wait: pod.wait, take, write, setCut: setPartition, nowMs: schedule.nowMs };
}

/** Traffic and propagation delay for 40 seats: idle, writing, and after an even partition heals. */
export async function benchWifi(): Promise<void> {
  const room = createClass();
  const writes = (writesPerSec * spanMs) / 1000;
  const report = (metric: string, value: number | null, unit: string, notes: string) =>
    emit({ bench: "wifi", metric, value: round(value, 1), unit, n: seats.length, notes });
  const perSeat = (bytes: number, ms: number) => bytes / seats.length / ms;
  room.wait(3000);
  room.take();
  room.wait(spanMs);
  const idle = room.take();
  report("traffic of a seat, nobody writes", perSeat(idle.bytes, spanMs), "KB/s", `dropped: ${idle.dropped}`);
  room.write();
  const busy = room.take();
  const rate = `${writesPerSec} writes/s; dropped: ${busy.dropped}`;
  report("traffic of a seat, the class writes", perSeat(busy.bytes, spanMs), "KB/s", rate);
  const late = `${busy.seenAfterMs.length} of ${writes} seen by all`;
  report("a write seen by all, p95", quantile(busy.seenAfterMs, 0.95), "ms", late);
  room.setCut(seats.slice(0, seats.length / 2));
  room.write();
  room.take();
  room.setCut([]);
  const healedAt = room.nowMs();
  let healed = room.take();
  while (healed.seenAfterMs.length < writes && room.nowMs() < healedAt + timeoutMs) {
    room.wait(10);
    const { bytes, dropped, seenAfterMs } = room.take();
    healed = {
      bytes: healed.bytes + bytes,
      dropped: healed.dropped + dropped,
      seenAfterMs: [...healed.seenAfterMs, ...seenAfterMs],
    };
  }
  const tookMs = room.nowMs() - healedAt;
  const brought = `${healed.seenAfterMs.length} of ${writes} seen by all; dropped: ${healed.dropped}`;
  report("after a cut of 10 s, all seen by all", tookMs, "ms", brought);
  report("after a cut of 10 s, traffic of a seat until then", perSeat(healed.bytes, 1000), "KB", brought);
}
