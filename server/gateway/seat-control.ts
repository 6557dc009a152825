import { z } from "zod";
import { err, type Result } from "../../lib/kernel/result";
import { linkCondition } from "../../lib/protocol/faults";
import { opIdSchema, sessionIdSchema, siteIdSchema } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { decisionSchema } from "../../lib/protocol/lab/hand-step";
import { mergeAttemptSchema } from "../../lib/protocol/lab/lesson";
import { sideAnswerSchema } from "../../lib/protocol/lab/room";
import { pageReportSchema } from "../../lib/protocol/lab/text-merge";
import { createVotesGuard } from "../../lib/protocol/lab/votes";
import { seatReportSchema, signalToSchema } from "../../lib/protocol/lab/wire";
import { operationSchema, unserved } from "../../lib/protocol/operation";
import { authorOf, seatNameOf } from "../../lib/protocol/seat-name";
import { apiError } from "../api-error";
import { clientHomeOf } from "../lab/class/client-home";
import { runCommand } from "../lab/commands";
import type { Lab } from "../lab/lab";
import { seatById } from "../lab/seats";
import { activeLesson, placeOf, podOf, type SeatState } from "../lab/state";
import type { Pod } from "../pod/pod";
import { publicStoreMessage } from "../start-error";
import type { Guard, SocketIdentity } from "./guard";
import type { ControlSocket } from "./rooms";
import { serveTrace } from "./seat-trace";

const noArguments = z.tuple([]);
const reportMessage = z.compile(z.tuple([seatReportSchema]));
const pageMessage = z.tuple([pageReportSchema]);
const assistMessage = z.tuple([z.string().max(16)]);
const decideMessage = z.tuple([z.string().max(32), decisionSchema]);
const signalMessage = z.tuple([signalToSchema]);

/** Serves the page of one seat. Its site may be in another pod, or in none, from one message to the next. */
function serveSeat(
  socket: ControlSocket,
  lab: Lab,
  { seat, isPhone }: Extract<SocketIdentity, { readonly as: "seat" }>,
  guard: Guard,
): void {
  const { seatId, site } = seat;
  lab.seating.enter(seatId, socket);
  guard.onClose((reason) => lab.seating.leave(seatId, socket.id, reason));
  // Bots need no snapshots.
  if (!seat.isBot) lab.subscribe(socket, { seatIn: seat.pod, isPhone });
  serveClass(lab, seat, guard);

  /** The pod of this tab's site. Null if there is none, or another tab has taken the seat. */
  function currentPod(): Pod | null {
    const pod = lab.seating.podOf(seatId);
    return pod?.connections.at(site)?.sockets.control?.id === socket.id ? pod : null;
  }

  /** Registers a handler for an event that only the tab running the site may send. */
  function onSite(event: string, handle: (pod: Pod, answer: (...reply: unknown[]) => void) => unknown): void {
    guard.on(event, noArguments, async (_, answer) => {
      const pod = currentPod();
      if (pod === null) guard.drop("NOT_ALLOWED");
      else await handle(pod, answer);
    });
  }

  guard.on("report", reportMessage, ([report]) => {
    const pod = currentPod();
    if (pod !== null && report.pod === pod.id) pod.setReport(site, report);
  });
  guard.on("page", pageMessage, ([copy]) => {
    const pod = currentPod();
    if (pod === null || activeLesson(lab.state()) !== null) guard.drop("NOT_ALLOWED");
    else if (copy.pod === pod.id) lab.pages.report(pod, site, copy);
  });
  guard.on("signal", signalMessage, ([{ to, toIncarnation, signal }]) => {
    const pod = currentPod();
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
  guard.on("assist", assistMessage, async ([verb]) => {
    const pod = currentPod();
    if (pod === null) guard.drop("NOT_ALLOWED");
    else if (lab.jointFaults.isOpen()) await lab.jointFaults.finish(pod, site);
    else lab.conductor?.assist(site, verb);
  });
  guard.on("decide", decideMessage, async ([request, choice], ack) => {
    const conductor = currentPod() === null ? null : lab.conductor;
    ack((await conductor?.decide({ type: "decide", site, request, choice })) ?? false);
  });
  serveTrace(lab, seat, guard, currentPod);
  onSite("disk-lost", async (pod, ack) => {
    await pod.coordinator.forget(site);
    ack();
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
const voteMessage = z.tuple([
  z.object({ act: z.string().max(64), index: z.int().min(0).max(10), poll: z.string().max(100) }),
]);
const sideMessage = z.tuple([sideAnswerSchema]);
const siteMessage = z.tuple([siteIdSchema]);
const triedMessage = z.tuple([z.object({ act: z.string().max(64), tried: mergeAttemptSchema })]);

/** Handles events open to any seat, with or without a site: lesson answers and client requests. */
function serveClass(lab: Lab, { seatId, site, number }: SeatState, guard: Guard): void {
  for (const type of ["answer", "pick"] as const)
    guard.on(type, voteMessage, async ([vote], ack) => {
      const conductor = activeLesson(lab.state()) && lab.conductor;
      const isAccepted = conductor
        ? await conductor.vote({ type, seat: seatId, ...vote })
        : type === "answer" && (await lab.predictions.answer(seatId, vote));
      // Without an answer, the phone sends its vote again.
      if (isAccepted === null) return;
      if (isAccepted) lab.seating.sendFeedback(seatId);
      ack(isAccepted);
    });
  guard.on("tried", triedMessage, async ([{ act, tried }], ack) => {
    const isAccepted = (await lab.conductor?.tried(seatId, act, tried)) ?? false;
    if (isAccepted) lab.seating.sendFeedback(seatId);
    ack(isAccepted);
  });
  guard.on("side", sideMessage, async ([side], ack) => ack(await lab.chooseSide(seatId, side)));
  guard.on("request-seat", siteMessage, ([wanted]) => lab.recovery.request(seatId, wanted));
  const votes = createVotesGuard();
  guard.on("run", requestMessage, async ([request], answer) => {
    const { session, opId, op } = request;
    const isOwn = authorOf(session) === seatNameOf({ site, number }) && opId.startsWith(`${session}:`);
    if (!isOwn) return guard.drop("NOT_ALLOWED");
    const seat = seatById(lab.state(), seatId);
    const place = seat === null ? null : placeOf(lab.state(), seat);
    const pod = place === null || place.part === "waiting" ? null : lab.pod(place.pod);
    const allowed = votes.admit(op, pod?.coordinator.snapshot().view.cluster.mode);
    if (lab.state().frozen) answer(unserved("fail", "FROZEN"));
    else if (seat === null || pod === null)
      answer(unserved("fail", "SITE_DOWN", "No act has started, so there is no database yet."));
    // Refused before the edge traces them, so they count as neither failed writes nor downtime.
    else if (!allowed.ok) answer(allowed.error);
    else if (op.f !== "get" && !pod.admitsWrite(seatId)) answer(unserved("fail", "THROTTLED"));
    else {
      const home = clientHomeOf(lab.state(), seat, pod);
      const outcome = await pod.edge.run({ opId, session, op: allowed.value }, home);
      votes.learn(op, outcome);
      // The edge keeps the session's token, and these parts of it can name every site.
      answer(outcome.status === "ok" ? { ...outcome, context: undefined, mark: undefined } : outcome);
    }
  });
}

const commandMessage = z.tuple([z.unknown()]);

/** Serves one page on the control plane, according to its authenticated role. */
export function serveControl(
  socket: ControlSocket,
  identity: SocketIdentity,
  guard: Guard,
  { version, wallMs }: { readonly version: string; readonly wallMs: () => number },
): void {
  const { lab } = identity;
  socket.emit("version", version);
  guard.on("clock", noArguments, (_, answer) => answer(wallMs()));
  guard.on("command", commandMessage, async ([body], answer) => {
    // Commands require the lab key.
    if (identity.as === "console") answer(await runCommand(lab, body).catch(toStorageError));
    else guard.drop("NOT_ALLOWED");
  });
  if (identity.as === "seat") serveSeat(socket, lab, identity, guard);
  else lab.subscribe(socket, identity.as);
}

/** Reports storage errors to the teacher. Anything else is a bug and is rethrown for the log. */
function toStorageError(error: unknown): Result<never, ApiError> {
  const message = publicStoreMessage(error);
  if (message === null) throw error;
  return err(apiError("UNAVAILABLE", message));
}
