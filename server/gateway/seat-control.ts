import { z } from "zod";
import { err, type Result } from "../../lib/kernel/result";
import { rowTextSchema } from "../../lib/protocol/clock-row";
import { linkCondition } from "../../lib/protocol/faults";
import { opIdSchema, podIdSchema, sessionIdSchema } from "../../lib/protocol/ids";
import { triedSchema } from "../../lib/protocol/lab/lesson";
import { type ApiError, seatReportSchema, signalToSchema } from "../../lib/protocol/lab/wire";
import { operationSchema, unserved } from "../../lib/protocol/operation";
import { traceEventSchema } from "../../lib/protocol/trace";
import { apiError } from "../api-error";
import { runCommand } from "../lab/commands";
import type { Lab } from "../lab/lab";
import { placeOf, podOf, type SeatState } from "../lab/state";
import type { Pod } from "../pod/pod";
import { createTokenBucket } from "../rate-limits";
import { storeTrouble } from "../start-error";
import type { Binding, Guard } from "./guard";
import type { ControlSocket } from "./rooms";

const nothing = z.tuple([]);
const reportMessage = z.compile(z.tuple([seatReportSchema]));
const signalMessage = z.tuple([signalToSchema]);
const traceBatchSchema = z.array(traceEventSchema).max(500);
const traceMessage = z.compile(
  z.union([
    z.tuple([podIdSchema, traceBatchSchema, z.array(rowTextSchema).optional()]),
    // Tabs of the first version had one pod for ever, and do not name it.
    z.tuple([traceBatchSchema]).transform(([events]) => [null, events, undefined] as const),
  ]),
);
/** A trace event may not claim to be further than this outside of the pod's time: clocks are estimated. */
const clockErrorMs = 10_000;

/** Trace events a second, and as many at once as a tab keeps while the server is away. What is not taken comes again. */
const tracePace = { perSec: 1_000, burst: 20_000 };

/** Serves the page of one seat. Its site may be in another pod, or in none, from one message to the next. */
function serveSeat(
  socket: ControlSocket,
  lab: Lab,
  { seat, byBot }: Extract<Binding, { readonly as: "seat" }>,
  guard: Guard,
): void {
  const { seatId, site } = seat;
  lab.seating.enter(seatId, socket, byBot);
  guard.closed((reason) => lab.seating.leave(seatId, socket.id, reason));
  // A bot looks at no pictures.
  if (!byBot) lab.welcome(socket, { seatIn: seat.pod });
  serveClass(lab, seat, guard);

  /** The pod that this tab's site is in now; null where it has none, or another tab has taken it. */
  function own(): Pod | null {
    const pod = lab.seating.podOf(seatId);
    return pod?.connections.at(site)?.sockets.control?.id === socket.id ? pod : null;
  }

  /** Hears what only the tab that runs the site may say. */
  function onSite(event: string, handle: (pod: Pod, answer: (...reply: unknown[]) => void) => unknown): void {
    guard.on(event, nothing, async (_, answer) => {
      const pod = own();
      if (pod === null) guard.drop("NOT_ALLOWED");
      else await handle(pod, answer);
    });
  }

  guard.on("report", reportMessage, ([report]) => own()?.setReport(site, report));
  guard.on("signal", signalMessage, ([{ to, toIncarnation, signal }]) => {
    const pod = own();
    const from = pod?.connections.at(site) ?? null;
    const peer = pod?.connections.at(to) ?? null;
    if (pod === null || from === null || peer?.incarnation !== toIncarnation || to === site)
      return guard.drop("WRONG_PEER");
    const { faults } = podOf(lab.state(), pod.id);
    if (linkCondition(faults, site, to).pulled || linkCondition(faults, to, site).pulled) {
      return guard.drop("LINK_PULLED");
    }
    peer.sockets.control?.emit("signal", { from: site, fromIncarnation: from.incarnation, signal });
  });
  const traced = createTokenBucket({ ...tracePace, now: () => performance.now() });
  guard.on("trace", traceMessage, ([id, events, rows], stored) => {
    const pod = own();
    // These events are of a pod that is closed: its figures are final.
    if (pod === null || (id !== null && pod.id !== id)) return;
    if (!traced.take(events.length)) return guard.drop("RATE");
    const latest = pod.trace.nowMs() + clockErrorMs;
    if (events.some((event) => event.site !== site)) return guard.drop("TRACE_SITE");
    if (events.some(({ atMs }) => atMs < -clockErrorMs || atMs > latest)) return guard.drop("TRACE_TIME");
    return pod.trace.accept(site, events, rows).then((upTo) => {
      if (upTo === null) guard.drop("TRACE_NUMBER");
      else stored(upTo);
    });
  });
  onSite("disk-lost", async (pod, heard) => {
    await pod.coordinator.forget(site);
    heard();
  });
  onSite("rejoin", async (pod, answer) => {
    pod.trace.record("coordinator", { kind: "fault", verb: "rejoin", fields: { site }, cause: "planned" });
    answer({ refused: await pod.coordinator.rejoin(site) });
  });
  onSite("incarnate", async (_, answer) => {
    const incarnation = await lab.seating.incarnate(seatId);
    if (incarnation !== null) answer(incarnation);
  });
}

const requestMessage = z.tuple([
  z.object({ opId: opIdSchema, session: sessionIdSchema, op: operationSchema }),
]);
const choiceMessage = z.tuple([z.object({ act: z.string().max(64), index: z.int().min(0).max(10) })]);
const triedMessage = z.tuple([z.object({ act: z.string().max(64), tried: triedSchema })]);

/** What any seat may say, whether its city has a site or not: its answers, and what it asks as a customer. */
function serveClass(lab: Lab, { seatId, site }: SeatState, guard: Guard): void {
  guard.on("answer", choiceMessage, ([{ act, index }], heard) => {
    const isTaken = lab.conductor?.answer(seatId, act, index) ?? false;
    if (isTaken) lab.seating.tellWord(seatId);
    heard(isTaken);
  });
  guard.on("tried", triedMessage, ([{ act, tried }], heard) => {
    const isTaken = lab.conductor?.tried(seatId, act, tried) ?? false;
    if (isTaken) lab.seating.tellWord(seatId);
    heard(isTaken);
  });
  guard.on("run", requestMessage, async ([request], answer) => {
    const { session, opId, op } = request;
    const isOwn = session.startsWith(`${site}.`) && opId.startsWith(`${session}:`);
    if (!isOwn) return guard.drop("NOT_ALLOWED");
    const seat = lab.state().seats.find((known) => known.seatId === seatId);
    const place = seat === undefined ? null : placeOf(lab.state(), seat);
    const pod = place === null || place.part === "waiting" ? null : lab.pod(place.pod);
    if (lab.state().frozen) answer(unserved("fail", "FROZEN"));
    else if (pod === null)
      answer(unserved("fail", "SITE_DOWN", "No act has begun: there is no database yet."));
    else answer(await pod.edge.run({ opId, session, op }, site));
  });
}

const anything = z.tuple([z.unknown()]);

/** Serves one page on the control plane, according to who it has proved to be. */
export function serveControl(
  socket: ControlSocket,
  binding: Binding,
  guard: Guard,
  { version, wallMs }: { readonly version: string; readonly wallMs: () => number },
): void {
  const { lab } = binding;
  socket.emit("version", version);
  guard.on("clock", nothing, (_, answer) => answer(wallMs()));
  guard.on("command", anything, async ([body], answer) => {
    // Only a socket that has proved the lab's key may command.
    if (binding.as === "console") answer(await runCommand(lab, body).catch(asAnswer));
    else guard.drop("NOT_ALLOWED");
  });
  if (binding.as === "seat") serveSeat(socket, lab, binding, guard);
  else lab.welcome(socket, binding.as);
}

/** The teacher hears what is wrong with the disk; any other failure is a bug and goes to the log. */
function asAnswer(error: unknown): Result<never, ApiError> {
  const trouble = storeTrouble(error);
  if (trouble === null) throw error;
  return err(apiError("UNAVAILABLE", trouble));
}
