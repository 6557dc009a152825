import { fork } from "node:child_process";
import { once } from "node:events";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { CrowdOrder } from "./crowd";
import { emptyTally, openTab, type Tally, type Ticket } from "./tab";

/** The measurements of one load test. */
export type Load = Tally & {
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** The server's longest event loop delay. */
  readonly longestMs: number;
  /** The measuring process's own p95 event loop delay, which is included in the heartbeat latencies. */
  readonly ownDelayMs: number;
  /** From opening the first tab until the last was connected on every plane. */
  readonly joinMs: number;
};

const heartbeatMs = 1_000;
const settleMs = 5_000;
const sampleEveryMs = 2;
const crowdScript = fileURLToPath(new URL("./crowd.ts", import.meta.url));

/**
 * Connects tabs round-robin, lets them settle, then measures. One tab per lab runs in this mostly idle process and
 * supplies the heartbeat latencies. `beforeDisconnect` runs while the tabs are still connected.
 */
export async function runLoadTest(
  origins: readonly string[],
  seats: readonly Ticket[],
  measureMs: number,
  beforeDisconnect: () => Promise<void> = async () => undefined,
): Promise<Load> {
  const crowd = fork(crowdScript, { execArgv: ["--import", "tsx"] });
  const ask = async (order: CrowdOrder | "count"): Promise<unknown> => {
    crowd.send(order);
    const [answer] = await once(crowd, "message");
    return answer;
  };
  const tickets = seats.map((seat, n) => ({ ...seat, origin: origins[n % origins.length] ?? "" }));
  const tally = emptyTally();
  const isFirst = (ticket: Ticket) =>
    tickets.find(({ auth }) => auth.code === ticket.auth.code)?.site === ticket.site;
  const startedAt = performance.now();
  await ask({ tickets: tickets.filter((ticket) => !isFirst(ticket)), heartbeatMs });
  const tabs = await Promise.all(
    tickets.filter(isFirst).map((ticket) => openTab(ticket.origin, ticket, { tally, heartbeatMs })),
  );
  const joinMs = performance.now() - startedAt;
  await pause(settleMs);

  await ask("count");
  Object.assign(tally, emptyTally());
  const ownDelay = monitorEventLoopDelay({ resolution: sampleEveryMs });
  ownDelay.enable();
  const [fromMs, before] = [performance.now(), await metricsOf(origins)];
  await pause(measureMs);
  const after = await metricsOf(origins);
  ownDelay.disable();
  const cpuSeconds = after.cpuSeconds - before.cpuSeconds;
  const seconds = (performance.now() - fromMs) / 1000;
  const others = (await ask("count")) as Tally;
  await beforeDisconnect();
  for (const tab of tabs) tab.close();
  crowd.kill();
  return {
    seconds,
    cpuSeconds,
    joinMs,
    repliesMs: tally.repliesMs,
    longestMs: after.longestMs,
    ownDelayMs: Math.max(0, ownDelay.percentile(95) / 1e6 - sampleEveryMs),
    messages: tally.messages + others.messages,
    updates: tally.updates + others.updates,
    updateBytes: tally.updateBytes + others.updateBytes,
  };
}

/** Total CPU time and maximum event loop delay across the servers. */
async function metricsOf(origins: readonly string[]): Promise<Pick<Load, "cpuSeconds" | "longestMs">> {
  const texts = await Promise.all(origins.map(async (origin) => (await fetch(`${origin}/metrics`)).text()));
  const read = (name: string) =>
    texts.map((text) => Number(new RegExp(`^${name} (\\S+)`, "m").exec(text)?.[1]));
  return {
    cpuSeconds: read("process_cpu_seconds_total").reduce((sum, seconds) => sum + seconds, 0),
    longestMs: 1000 * Math.max(...read("faultline_event_loop_delay_seconds")),
  };
}
