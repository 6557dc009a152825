import * as z from "zod/mini";
import { whileConnected } from "../../cluster/net/manager";
import { type Batch, deflateBatch } from "../../cluster/runtime/trace-batch";
import { createDeltaDecoder } from "../../kernel/changes";
import type { Result } from "../../kernel/result";
import {
  type CoordinatorToSite,
  coordinatorToSiteSchema,
  type SiteToCoordinator,
} from "../../protocol/coordination/message";
import { type FaultState, faultStateSchema } from "../../protocol/fault-state";
import { type PodId, podIdSchema, siteIdSchema } from "../../protocol/ids";
import type { ApiError } from "../../protocol/lab/api-error";
import type { Decision } from "../../protocol/lab/hand-step";
import type { MergeAttempt } from "../../protocol/lab/lesson";
import type { Vote } from "../../protocol/lab/poll";
import type { SideAnswer } from "../../protocol/lab/room";
import {
  type AssignmentUpdate,
  assignmentUpdateSchema,
  type MissedAct,
  missedActSchema,
  type PrivateSeatState,
  privateSeatStateSchema,
} from "../../protocol/lab/seat";
import { type SeatSnapshot, seatSnapshotSchema } from "../../protocol/lab/seat-snapshot";
import {
  type CoordinationClientEvents,
  type CoordinationServerEvents,
  type EdgeRequest,
  type EdgeServerEvents,
  type LabClientEvents,
  type LabServerEvents,
  type SeatClientRequest,
  type SeatCommand,
  type SeatReport,
  type SignalFrom,
  type SignalTo,
  type SiteInspection,
  type SocketAuth,
  seatCommandSchema,
  signalSchema,
} from "../../protocol/lab/wire";
import { limits } from "../../protocol/limits";
import { type Outcome, outcomeSchema, unserved } from "../../protocol/operation";
import type { TraceEvent } from "../../protocol/trace";
import { faultEventSchema } from "../../protocol/trace-stamp";
import type { TraceLine, TraceReply } from "../../protocol/trace-summary";
import { isRetryableApiError } from "../disk/claim";
import { openManager, openPlane, refusalOf, withValidated } from "./plane";

const peerSchema = z.object({
  site: siteIdSchema,
  incarnation: z.int(),
  relayed: z.optional(z.string().check(z.maxLength(200))),
});
const peersSchema = z.array(peerSchema).check(z.maxLength(limits.sitesPerPod));
const signalFromSchema = z.object({ from: siteIdSchema, fromIncarnation: z.int(), signal: signalSchema });
const timelineSchema = z.object({
  pod: podIdSchema,
  events: z.array(faultEventSchema).check(z.maxLength(500)),
});
const overSchema = z.enum(["kicked", "superseded", "moved", "lab-ended"]);
const edgeSchema = z.object({ opId: z.string(), session: z.string(), op: z.unknown(), token: z.unknown() });
export type Peers = z.infer<typeof peersSchema>;
export type OverReason = z.infer<typeof overSchema>;

/** Handlers for the server's messages to a seat. Payloads are validated unless typed `unknown`. */
export type ConnectionEvents = {
  /** `sinceMs` is on the page's clock: a dead connection may be noticed seconds after its last packet. */
  readonly onConnectionChange: (connected: boolean, sinceMs: number) => void;
  readonly onVersion: (version: unknown) => void;
  /** The server has permanently rejected this seat. There are no retries. */
  readonly onRefused: (error: ApiError) => void;
  readonly onSnapshot: (snapshot: SeatSnapshot) => void;
  readonly onTimeline: (events: readonly TraceEvent[]) => void;
  readonly onPeers: (peers: Peers) => void;
  readonly onFaults: (faults: FaultState, confirm: () => void) => void;
  readonly onCommand: (command: SeatCommand, done: (result: Result<Outcome | null, string>) => void) => void;
  readonly onSignal: (signal: SignalFrom) => void;
  readonly onInspect: () => SiteInspection;
  readonly onAssigned: (update: AssignmentUpdate) => void;
  readonly onPrivateState: (privateState: PrivateSeatState) => void;
  readonly onFind: () => void;
  readonly onOver: (why: OverReason) => void;
  readonly onCoordination: (message: CoordinatorToSite) => void;
  readonly onEdge: (request: z.infer<typeof edgeSchema>, answer: (outcome: Outcome) => void) => void;
  readonly onCreditRequest: (hasRejected: boolean, confirm: () => void) => void;
  /** An invalid message was discarded. */
  readonly onDropped: (name: string) => void;
};

/**
 * A seat's sockets: the control plane always, and the coordination and edge planes while its site runs. Requests
 * resolve to null if they get no valid reply in time.
 */
export type Connection = {
  readonly open: () => void;
  /** Disconnects the control plane until the next `open`. */
  readonly suspend: () => void;
  /** Connects the coordination and edge planes. */
  readonly openSite: () => void;
  /** Disconnects them, leaving the control plane open. */
  readonly closeSite: () => void;
  readonly coordinate: (message: SiteToCoordinator) => void;
  readonly signal: (signal: SignalTo) => void;
  readonly report: (report: SeatReport) => void;
  readonly reportPage: LabClientEvents["page"];
  /** The control socket's id, which changes on reconnection. Null while disconnected. */
  readonly connectionId: () => string | null;
  readonly trace: (
    pod: PodId,
    lines: readonly TraceLine[],
    rows: readonly string[],
    stored: (reply: TraceReply) => void,
  ) => void;
  readonly traced: LabClientEvents["traced"];
  /** The number of this site's last trace event that the server has stored. */
  readonly fetchLastStoredEvent: (pod: PodId) => Promise<number | null>;
  /** Uploads events of a finished act; resolves to the last number that the server has. */
  readonly lateTrace: (pod: PodId, batch: Pick<Batch, "lines" | "rows">) => Promise<number | null>;
  readonly missedAct: (pod: PodId) => Promise<{ readonly act: MissedAct | null } | null>;
  /** Asks the lab to carry out the student's hands-on step. */
  readonly assist: LabClientEvents["assist"];
  readonly decide: (request: string, choice: Decision) => Promise<boolean | null>;
  readonly chooseSide: (side: SideAnswer) => Promise<boolean | null>;
  readonly requestSeat: LabClientEvents["request-seat"];
  /** Obtains a new incarnation number for a restart. */
  readonly incarnate: () => Promise<number | null>;
  /** Requests that this site rejoin the cluster. */
  readonly rejoin: () => Promise<{ readonly refused: string | null } | null>;
  /** Resolves to true once the server has acknowledged the report. */
  readonly reportDiskLost: () => Promise<true | null>;
  /** Runs a client operation through the server. */
  readonly run: (request: SeatClientRequest) => Promise<Outcome | null>;
  readonly vote: (kind: "answer" | "pick", vote: Vote) => Promise<boolean | null>;
  /** Submits a merge function with its test result. */
  readonly tried: (act: string, tried: MergeAttempt) => Promise<boolean | null>;
  readonly fetchServerTime: () => Promise<number | null>;
  readonly connected: () => boolean;
  readonly close: () => void;
};

const ackMs = 3_000;
/**
 * The edge times an operation out, but a busy server or network delays its answer. Giving up first would show a timeout
 * for a write that the results count as saved, so in practice only a disconnection ends the wait.
 */
const runMs = 30_000;
const missedReplySchema = z.object({ act: z.nullable(missedActSchema) });
const rejoinSchema = z.object({ refused: z.nullable(z.string()) });

/** While the connection is down messages are dropped, not buffered: they would be out of date when it is back. */
export function createConnection(auth: () => SocketAuth, events: ConnectionEvents): Connection {
  const manager = openManager(auth().code);
  const control = openPlane<LabServerEvents, LabClientEvents>(manager, "control", auth);
  const coordination = openPlane<CoordinationServerEvents, CoordinationClientEvents>(
    manager,
    "coordination",
    auth,
  );
  const edge = openPlane<EdgeServerEvents, Record<string, never>>(manager, "edge", auth);
  const bad = (name: string) => () => events.onDropped(name);

  let lastPacketMs = 0;
  manager.on("packet", () => {
    lastPacketMs = performance.now();
  });
  control.on("connect", () => events.onConnectionChange(true, performance.now()));
  control.on("disconnect", () => events.onConnectionChange(false, lastPacketMs));
  control.on("version", events.onVersion);
  control.on("connect_error", (error) => {
    const refusal = refusalOf(error);
    if (refusal !== null && !isRetryableApiError(refusal)) events.onRefused(refusal);
  });
  const decodeDelta = createDeltaDecoder();
  control.on("snapshot", (changes: unknown) =>
    withValidated(seatSnapshotSchema, decodeDelta(changes), bad("SNAPSHOT"), events.onSnapshot),
  );
  control.on("timeline", (value: unknown) =>
    withValidated(timelineSchema, value, bad("TIMELINE"), ({ events: faultEvents }) =>
      events.onTimeline(faultEvents),
    ),
  );
  control.on("peers", (value: unknown) => withValidated(peersSchema, value, bad("PEERS"), events.onPeers));
  control.on("faults", (value: unknown, confirm) =>
    withValidated(faultStateSchema, value, bad("FAULTS"), (faults) =>
      events.onFaults(faults, () => confirm(faults.version)),
    ),
  );
  control.on("operate", (value: unknown, done) =>
    withValidated(seatCommandSchema, value, bad("OPERATE"), (command) => events.onCommand(command, done)),
  );
  control.on("signal", (value: unknown) =>
    withValidated(signalFromSchema, value, bad("SIGNAL"), events.onSignal),
  );
  control.on("inspect", (answer) => answer(events.onInspect()));
  control.on("find", (answer) => {
    events.onFind();
    answer(!document.hidden);
  });
  control.on("probe", (alive) => alive());
  control.on("assignment", (value: unknown) =>
    withValidated(assignmentUpdateSchema, value, bad("ASSIGNMENT"), events.onAssigned),
  );
  control.on("private-state", (value: unknown) =>
    withValidated(privateSeatStateSchema, value, bad("PRIVATE_STATE"), events.onPrivateState),
  );
  control.on("revoked", (value: unknown) => withValidated(overSchema, value, bad("REVOKED"), events.onOver));
  coordination.on("message", (value: unknown) =>
    withValidated(coordinatorToSiteSchema, value, bad("COORDINATION"), events.onCoordination),
  );
  edge.on("credit", (hasRejected, confirm) =>
    events.onCreditRequest(hasRejected, whileConnected<void>(edge, confirm)),
  );
  edge.on("request", (value: EdgeRequest, answer) =>
    withValidated(edgeSchema, value, bad("EDGE"), (request) =>
      events.onEdge(request, whileConnected(edge, answer)),
    ),
  );

  async function call<T>(
    schema: z.ZodMiniType<T>,
    send: (answer: (value: unknown) => void) => void,
    withinMs = ackMs,
  ) {
    if (!control.connected) return null;
    return new Promise<T | null>((resolve) => {
      const timer = setTimeout(() => resolve(null), withinMs);
      send((value) => {
        clearTimeout(timer);
        withValidated(schema, value, () => resolve(null), resolve);
      });
    });
  }

  return {
    open: () => void control.connect(),
    suspend: () => void control.disconnect(),
    openSite: () => {
      coordination.connect();
      edge.connect();
    },
    closeSite: () => {
      coordination.disconnect();
      edge.disconnect();
    },
    coordinate: (message) => void (coordination.connected && coordination.emit("message", message)),
    signal: (signal) => void (control.connected && control.emit("signal", signal)),
    report: (report) => void (control.connected && control.emit("report", report)),
    reportPage: (copy) => void (control.connected && control.emit("page", copy)),
    connectionId: () => control.id ?? null,
    trace: (pod, lines, rows, stored) =>
      void (control.connected && control.emit("trace", pod, deflateBatch(lines, rows), stored)),
    traced: (...mark) => void (control.connected && control.emit("traced", ...mark)),
    fetchLastStoredEvent: (pod) =>
      call(z.int().check(z.gte(0)), (answer) => control.emit("trace", pod, deflateBatch([], []), answer)),
    lateTrace: (pod, batch) =>
      call(z.int(), (answer) =>
        control.emit("late-trace", pod, deflateBatch(batch.lines, batch.rows), answer),
      ),
    missedAct: (pod) => call(missedReplySchema, (answer) => control.emit("missed-act", pod, answer)),
    assist: (verb) => void (control.connected && control.emit("assist", verb)),
    decide: (request, choice) =>
      call(z.boolean(), (answer) => control.emit("decide", request, choice, answer)),
    chooseSide: (side) => call(z.boolean(), (answer) => control.emit("side", side, answer)),
    requestSeat: (site) => void (control.connected && control.emit("request-seat", site)),
    incarnate: () => call(z.int().check(z.gte(1)), (answer) => control.emit("incarnate", answer)),
    rejoin: () => call(rejoinSchema, (answer) => control.emit("rejoin", answer)),
    reportDiskLost: () => call(z.literal(true), (answer) => control.emit("disk-lost", () => answer(true))),
    run: async (request) =>
      control.connected
        ? call(
            outcomeSchema,
            (answer) => control.timeout(runMs).emit("run", request, (_error, outcome) => answer(outcome)),
            runMs,
          )
        : unserved("fail", "UNREACHABLE", "This page cannot reach the lab server."),
    vote: (kind, vote) => call(z.boolean(), (answer) => control.emit(kind, vote, answer)),
    tried: (act, tried) => call(z.boolean(), (answer) => control.emit("tried", { act, tried }, answer)),
    fetchServerTime: () => call(z.number(), (answer) => control.emit("clock", answer)),
    connected: () => control.connected,
    close: () => {
      for (const socket of [control, coordination, edge]) socket.disconnect();
    },
  };
}
