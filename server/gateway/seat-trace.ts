import { z } from "zod";
import { rowTextSchema } from "../../lib/protocol/clock-row";
import { podIdSchema } from "../../lib/protocol/ids";
import { type TraceLine, type TraceReply, traceLineSchema } from "../../lib/protocol/trace-summary";
import type { Lab } from "../lab/lab";
import type { SeatState } from "../lab/seats";
import type { Pod } from "../pod/pod";
import type { PodTrace } from "../pod/pod-trace";
import { createTokenBucket } from "../rate-limits";
import type { Guard } from "./guard";
import { inflateBatch } from "./inflate-batch";

const traceBatchSchema = z.array(traceLineSchema).max(500);
const plainMessage = z.compile(z.tuple([podIdSchema, traceBatchSchema, z.array(rowTextSchema).optional()]));
/** Tabs deflate their batches. Bots do not, since theirs never leave the server. */
const traceMessage = z.preprocess((args: readonly unknown[]) => {
  const [pod, text] = args;
  if (args.length !== 2 || typeof text !== "string") return args;
  const batch = inflateBatch(text);
  return Array.isArray(batch) ? [pod, batch[0], batch[1]] : null;
}, plainMessage);
/** How far a timestamp may lie outside the pod's lifetime, since clock offsets are estimates. */
const clockErrorMs = 10_000;

/** In events. The burst matches what a tab buffers while the server is down. Rejected events are resent. */
const traceRateLimit = { perSec: 5_000, burst: 20_000 };

const markMessage = z.compile(z.tuple([podIdSchema, z.int(), z.number()]));
const podMessage = z.tuple([podIdSchema]);

/** The time of each event that a line stands for. */
function eventTimes(line: TraceLine): number | readonly number[] {
  return line.kind === "applied" ? line.writes.map(([, , atMs]) => atMs) : line.atMs;
}

/** Receives a seat's trace. `currentPod` returns the pod in which its tab runs a site. */
export function serveTrace(lab: Lab, seat: SeatState, guard: Guard, currentPod: () => Pod | null): void {
  const { site } = seat;
  const { now } = guard;
  const eventBudget = createTokenBucket({ ...traceRateLimit, now });
  // Each correction re-evaluates a whole act.
  const corrections = createTokenBucket({ perSec: 0.2, burst: 3, now });

  function store(
    trace: PodTrace,
    [, events, rows]: z.infer<typeof traceMessage>,
    stored: (reply: TraceReply) => void,
  ): void | Promise<void> {
    const times = events.flatMap(eventTimes);
    if (!eventBudget.take(times.length)) return guard.drop("RATE");
    const latest = trace.nowMs() + clockErrorMs;
    if (events.some((event) => event.site !== site)) return guard.drop("TRACE_SITE");
    if (times.some((atMs) => atMs < -clockErrorMs || atMs > latest)) return guard.drop("TRACE_TIME");
    return trace.accept(site, events, rows).then((reply) => {
      if (reply === null) guard.drop("TRACE_NUMBER");
      else stored(reply);
    });
  }

  guard.on("trace", traceMessage, (batch, stored) => {
    const [id, events] = batch;
    const pod = currentPod();
    if (pod?.id !== id) return;
    if (events.length > 0) pod.reachability.recordContact(site);
    return store(pod.trace, batch, stored);
  });
  guard.on("traced", markMessage, ([id, e, atMs]) => {
    const pod = currentPod();
    if (pod?.id === id) pod.trace.mark(site, e, atMs);
  });
  guard.on("late-trace", traceMessage, async (batch, stored) => {
    // The pod opened after the backup from which this lab was restored, so the tab may discard all of its trace.
    if (!lab.state().pods.some(({ id }) => id === batch[0])) return stored(Number.MAX_SAFE_INTEGER);
    const trace = await lab.pastActs.traceOf(batch[0], seat);
    return trace === null ? guard.drop("NOT_ALLOWED") : store(trace, batch, stored);
  });
  guard.on("missed-act", podMessage, async ([pod], answer) => {
    if (corrections.take()) answer({ act: await lab.pastActs.settle(pod, seat) });
    else guard.drop("RATE");
  });
}
