import * as z from "zod/mini";
import type { Changes } from "../../kernel/changes";
import type { Result } from "../../kernel/result";
import type { CoordinatorToSite, SiteToCoordinator } from "../coordination/message";
import type { FaultState } from "../faults";
import { finalStateSchema } from "../final-state";
import { labCodeSchema, type PodId, podIdSchema, type SiteId, seatIdSchema, siteIdSchema } from "../ids";
import { limits } from "../limits";
import { type Operation, type Outcome, operationSchema } from "../operation";
import { type SessionToken, sessionTokenSchema } from "../session-token";
import type { TraceEvent } from "../trace";
import type { TraceReply } from "../trace-summary";
import { vectorSchema } from "../vector";
import type { ApiError } from "./api-error";
import type { Decision, HandStep } from "./hand-step";
import { holdingSchema } from "./holding";
import type { MergeAttempt } from "./lesson";
import type { Vote } from "./poll";
import type { SideAnswer } from "./room";
import { type AssignmentUpdate, type MissedAct, type PrivateSeatState, seatAssignmentSchema } from "./seat";
import { textItemSchema } from "./sentence";
import { linkSnapshotSchema } from "./snapshot";
import type { PageReport } from "./text-merge";

/** Path of every Socket.IO connection; Next serves everything else on the same port. */
export const socketPath = "/rt";
/**
 * Namespaces, one per plane. `/relay` uses a Manager of its own so that bulk
 * data cannot delay heartbeats. All of them carry the same `auth` payload.
 */
export const planes = {
  control: "/lab",
  coordination: "/coordinator",
  edge: "/edge",
  relay: "/relay",
} as const;

const secretSchema = z.string().check(z.minLength(16), z.maxLength(128));

/** Socket credentials. Sent in the CONNECT packet, never in a URL. */
export const socketAuthSchema = z.discriminatedUnion("as", [
  z.object({
    as: z.literal("seat"),
    code: labCodeSchema,
    seatId: seatIdSchema,
    secret: secretSchema,
    incarnation: z.int().check(z.gte(1)),
    /** Its screen is too small for the map, so its snapshots leave out what only the map draws. */
    isPhone: z.optional(z.boolean()),
  }),
  z.object({
    as: z.literal("console"),
    code: labCodeSchema,
    key: secretSchema,
  }),
  z.object({ as: z.literal("screen"), code: labCodeSchema }),
]);
export type SocketAuth = z.infer<typeof socketAuthSchema>;

/** `POST /api/labs/CODE/seats`: take a free site, or resume a seat this browser holds the secret of. */
export const claimRequestSchema = z.strictObject({
  seatId: z.optional(seatIdSchema),
  secret: z.optional(secretSchema),
  site: z.optional(siteIdSchema),
  pod: z.optional(podIdSchema),
  /** Seats that this browser holds in the lab. One that no live tab is using is resumed. */
  held: z.optional(
    z
      .array(z.strictObject({ seatId: seatIdSchema, secret: secretSchema }))
      .check(z.maxLength(limits.sitesPerPod)),
  ),
});
export type ClaimRequest = z.infer<typeof claimRequestSchema>;

/** An entry of `RTCConfiguration.iceServers`. A host of "" stands for the page's own host name. */
export const iceServerSchema = z.object({
  urls: z.string(),
  username: z.optional(z.string()),
  credential: z.optional(z.string()),
});

/**
 * A granted seat with a new incarnation of its site. If the requested seat is in use or no longer exists, this is a
 * new seat and `resumed` is false.
 */
export const claimReplySchema = z.object({
  seatId: seatIdSchema,
  secret: z.string(),
  resumed: z.boolean(),
  code: labCodeSchema,
  title: z.string(),
  site: siteIdSchema,
  city: z.string(),
  /** The seat's number within its city; 1 if absent. Any of a city's seats may run its site. */
  number: z.optional(z.int().check(z.gte(1))),
  incarnation: z.int().check(z.gte(1)),
  place: seatAssignmentSchema,
  iceServers: z.array(iceServerSchema),
});
export type ClaimReply = z.infer<typeof claimReplySchema>;

/** One step of building a peer connection. `attempt` orders them; older attempts are dropped. */
export const signalSchema = z.discriminatedUnion("type", [
  /** The answerer asks the initiator (lower site id) to try again. */
  z.object({ type: z.literal("want"), attempt: z.number() }),
  z.object({ type: z.literal("offer"), attempt: z.number(), sdp: z.string().check(z.maxLength(20_000)) }),
  z.object({ type: z.literal("answer"), attempt: z.number(), sdp: z.string().check(z.maxLength(20_000)) }),
  z.object({
    type: z.literal("candidate"),
    attempt: z.number(),
    candidate: z.string().check(z.maxLength(2_000)),
    sdpMid: z.nullable(z.string().check(z.maxLength(16))),
    sdpMLineIndex: z.nullable(z.int()),
  }),
]);
export type Signal = z.infer<typeof signalSchema>;
export const signalToSchema = z.object({ to: siteIdSchema, toIncarnation: z.int(), signal: signalSchema });
export type SignalTo = z.infer<typeof signalToSchema>;
export type SignalFrom = { readonly from: SiteId; readonly fromIncarnation: number; readonly signal: Signal };

/** A seat's status for the lab snapshot, sent at most once a second. */
export const seatReportSchema = z.object({
  /** The pod that it describes. A tab may still report on one that has been replaced. */
  pod: z.optional(podIdSchema),
  links: z.array(z.omit(linkSnapshotSchema, { from: true })).check(z.maxLength(limits.linksPerTab)),
  lagOps: z.nullable(z.int()),
  /** The primary that it follows, which may be one that the server cannot hear. */
  primary: z.optional(siteIdSchema),
  /** The length of its log without background traffic, as its phone shows it. */
  classWrites: z.optional(z.int().check(z.gte(0))),
  cannotWrite: z.nullable(z.string().check(z.maxLength(300))),
  /** The fewest sites that must confirm its next write under a sloppy quorum. */
  sloppyQuorum: z.optional(z.int().check(z.gte(1))),
  /** The injected delay of its flush in progress. */
  flushDelayMs: z.optional(z.number().check(z.gte(0))),
  diverged: z.boolean(),
  isSlow: z.optional(z.literal(true)),
  holding: z.optional(holdingSchema),
  /** The generation of the data in `holding`. */
  generation: z.optional(z.int()),
  /** The writes that an active-active site has applied. Only without a lesson. */
  seen: z.optional(vectorSchema),
});
export type SeatReport = z.infer<typeof seatReportSchema>;

/** A command from the console or server to a seat, acknowledged on completion. */
export const seatCommandSchema = z.discriminatedUnion("do", [
  /** Stops the site and drops its links, silently unless `graceful`. `disk: "lost"` also wipes the journal. */
  z.object({ do: z.literal("crash"), disk: z.enum(["kept", "lost"]), graceful: z.optional(z.boolean()) }),
  z.object({ do: z.literal("restart"), incarnation: z.int().check(z.gte(1)) }),
  z.object({
    do: z.literal("op"),
    session: z.string(),
    opId: z.string(),
    op: operationSchema,
    token: sessionTokenSchema,
  }),
]);
export type SeatCommand = z.infer<typeof seatCommandSchema>;

/**
 * A site's state and the id of the write behind each key, for the report. Null if the site is down or the data
 * exceeds one frame.
 */
export const siteInspectionSchema = z.nullable(
  z.object({
    state: finalStateSchema,
    versions: z.record(z.string(), z.nullable(z.string())),
    /** The write ids of each key that has siblings. */
    beside: z.optional(z.record(z.string(), z.array(z.string()))),
    /** The number of the trace event that left the data in this state. */
    lastChangeE: z.optional(z.int()),
    /** The sentence of an `edit` task: its Yjs items in order, and its value under last-write-wins. */
    sentence: z.optional(z.object({ items: z.array(textItemSchema), lww: z.string() })),
    /** For keys merged by a user function: their values under other rules. */
    under: z.optional(
      z.object({ lww: z.record(z.string(), z.json()), crdt: z.record(z.string(), z.json()) }),
    ),
  }),
);
export type SiteInspection = z.infer<typeof siteInspectionSchema>;

/** New events for a pod's timeline. The full trace is fetched over HTTP. */
export type TimelineUpdate = { readonly pod: PodId; readonly events: readonly TraceEvent[] };

/** Server to page on the control plane. */
export type LabServerEvents = {
  /** The server's version. A page of another version reloads, so this is the one event that must never change. */
  version: (version: string) => void;
  /** A delta from the page's last snapshot (a `SeatSnapshot` for seats), at most five times a second. */
  snapshot: (changes: Changes) => void;
  timeline: (update: TimelineUpdate) => void;
  /** Present members of the seat's pod, to build links with; `relayed` says why one has no direct path. */
  peers: (peers: readonly { site: SiteId; incarnation: number; relayed?: string }[]) => void;
  /** The tab confirms once the faults are in force there. */
  faults: (faults: FaultState, confirm: (version: number) => void) => void;
  operate: (order: SeatCommand, done: (result: Result<Outcome | null, string>) => void) => void;
  signal: (signal: SignalFrom) => void;
  inspect: (answer: (site: SiteInspection) => void) => void;
  /** The seat's assignment, whether new or repeated. */
  assignment: (update: AssignmentUpdate) => void;
  /** The seat's private state, sent on every change. */
  "private-state": (state: PrivateSeatState) => void;
  /** Liveness check, sent when another tab claims this seat. */
  probe: (alive: () => void) => void;
  /** The teacher is looking for this student. The page answers whether it is on screen. */
  find: (answer: (isVisible: boolean) => void) => void;
  /** Tells a bot to stop voting and upload the rest of its trace. A tab keeps its own on disk. */
  drain: (done: () => void) => void;
  /** The page has lost its seat, or the lab has ended. */
  revoked: (why: "kicked" | "superseded" | "moved" | "lab-ended") => void;
};

/** Page to server on the control plane. Every payload is validated; a bad one is counted and dropped. */
export type LabClientEvents = {
  /** Clock sample: the server answers with its wall clock. */
  clock: (answer: (wallMs: number) => void) => void;
  signal: (signal: SignalTo) => void;
  report: (report: SeatReport) => void;
  /** Uploads this site's trace events and their vector clock rows (`deflateBatch`). A closed pod accepts none. */
  trace: (pod: PodId, batch: string, stored: (reply: TraceReply) => void) => void;
  /** Every second: this site had recorded nothing after event `e` by `atMs`. Silence cannot tell idle from late. */
  traced: (pod: PodId, e: number, atMs: number) => void;
  /** Like `trace`, for an act that ended while this seat was away. */
  "late-trace": LabClientEvents["trace"];
  /** Sent after the last `late-trace`: corrects that act's result. `act` is null if the student saved nothing in it. */
  "missed-act": (pod: PodId, answer: (reply: { readonly act: MissedAct | null }) => void) => void;
  /** The student cannot carry out the present `byHand` step, and asks the lab to do it. */
  assist: (verb: HandStep["do"]) => void;
  /** Answers the operator request with this id. */
  decide: (request: string, choice: Decision, answer: (isAccepted: boolean) => void) => void;
  /** Asks the teacher for a site that the seat's private state offers under `recovery`. */
  "request-seat": (site: SiteId) => void;
  /** The site's copy of the shared page, whenever it has changed. */
  page: (copy: PageReport) => void;
  /** A fresh incarnation for a restart of the site in the same tab. */
  incarnate: (answer: (incarnation: number) => void) => void;
  /** Requests that this site rejoin and discard its divergent writes. `refused` gives the reason for a denial. */
  rejoin: (answer: (decided: { readonly refused: string | null }) => void) => void;
  /** Reports that this site's disk was wiped or corrupted, so its data no longer counts as stored. */
  "disk-lost": (ack: () => void) => void;
  /** Runs a client operation, routed as the act's task specifies. */
  run: (request: SeatClientRequest, answer: (outcome: Outcome) => void) => void;
  /** Answers the open prediction or check question. The reply is false if the vote does not count. */
  answer: (vote: Vote, ack: (isAccepted: boolean) => void) => void;
  /** The same for the open choice. */
  pick: (vote: Vote, ack: (isAccepted: boolean) => void) => void;
  /** Says which side of the room the student is on. The reply is false during a fault. */
  side: (side: SideAnswer, ack: (isAccepted: boolean) => void) => void;
  /** Submits a merge function. The reply is false if that act is not the current merge exercise. */
  tried: (
    message: { readonly act: string; readonly tried: MergeAttempt },
    ack: (isAccepted: boolean) => void,
  ) => void;
  /** Console only. Body as in `POST /api/labs/CODE/command`. */
  command: (body: unknown, answer: (result: Result<CommandDone, ApiError>) => void) => void;
};
/** The result of a successful command. `unreached` lists the sites that did not confirm it in time. */
export type CommandDone = {
  readonly tookMs: number;
  readonly unreached: readonly SiteId[];
  /** What a fault or repair did, as a sentence for scripts to print. Null for other commands. */
  readonly follows: string | null;
  /** Only for `op`. */
  readonly outcome?: Outcome;
};

/** Coordination plane. Subject to injected faults in both directions, on the server. */
export type CoordinationServerEvents = { message: (message: CoordinatorToSite) => void };
export type CoordinationClientEvents = { message: (message: SiteToCoordinator) => void };

/** Client plane: an external client's operation, delivered to this site. */
export type EdgeRequest = {
  readonly opId: string;
  readonly session: string;
  readonly op: Operation;
  readonly token: SessionToken;
};
/** A seat's request as a client. The edge holds its session token. */
export type SeatClientRequest = Omit<EdgeRequest, "token">;
export type EdgeServerEvents = {
  /** Confirmed once the site has started every earlier request. `hasRejected`: others waited too long for it. */
  credit: (hasRejected: boolean, confirm: () => void) => void;
  request: (request: EdgeRequest, answer: (outcome: Outcome) => void) => void;
};

/** An opaque link frame. `site` is the recipient on the way to the server, and the sender on the way back. */
export type RelayedFrame = {
  readonly site: SiteId;
  readonly incarnation: number;
  readonly bytes: Uint8Array;
};

/** Relay, both ways: frames between the seats of one pod; the server applies cuts and limits. */
export type RelayWireEvents = {
  frames: (frames: readonly RelayedFrame[]) => void;
  /** Answered at once, which confirms that the frames before it have left the network. */
  receipt: (confirm: () => void) => void;
};

/** The server drops messages over its rate limit, so a sender does not wait for a receipt for ever. */
export const receiptTimeoutMs = 5_000;
