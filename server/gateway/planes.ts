import type { Server, Socket } from "socket.io";
import { z } from "zod";
import { err, ok, type Result } from "../../lib/kernel/result";
import { siteToCoordinatorSchema } from "../../lib/protocol/coordination/message";
import { type LabCode, labCodeSchema, siteIdSchema } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { planes, type RelayedFrame } from "../../lib/protocol/lab/wire";
import { apiError } from "../api-error";
import type { Config } from "../config";
import { visitorOf } from "../http/visitor";
import type { Lab } from "../lab/lab";
import type { Labs } from "../lab/labs";
import type { SeatState } from "../lab/state";
import type { Metrics } from "../metrics";
import type { Plane, PlaneSocket } from "../pod/connections";
import type { Pod } from "../pod/pod";
import type { RateLimits } from "../rate-limits";
import { type VisitorBudgets, visitorLimits } from "../visitor-budget";
import { authenticate, type Guard, guardSocket, type SocketIdentity } from "./guard";
import { openRelayOutlet, pingBrowser, type RelayOutlet } from "./relay-outlet";
import type { ControlSocket } from "./rooms";
import { serveControl } from "./seat-control";

type GatewayOptions = {
  readonly config: Pick<Config, "trustProxy">;
  readonly labs: Labs;
  readonly rateLimits: RateLimits;
  readonly budgets: VisitorBudgets;
  readonly metrics: Metrics;
  readonly version: string;
  readonly wallMs: () => number;
  readonly onError: (error: unknown, lab: LabCode) => void;
};

/** Per-socket message rate limits. */
const planeRateLimits: Readonly<Record<Plane, { readonly perSec: number; readonly burst: number }>> = {
  control: { perSec: 60, burst: 400 },
  coordination: { perSec: 30, burst: 60 },
  edge: { perSec: 1, burst: 10 },
  relay: { perSec: 3000, burst: 6000 },
};

/** Per lab. Several projectors may share a school's NAT address. */
const screensPerAddress = 12;

/** Serves the four Socket.IO namespaces. Every connection is authenticated and every message validated. */
export function servePlanes(io: Server, options: GatewayOptions): void {
  const { labs, metrics } = options;
  openPlane(io, "control", options, (socket, identity, guard) =>
    serveControl(socket as ControlSocket, identity, guard, options),
  );
  const forSeat = (plane: Plane, serve: (socket: Socket, seat: SeatOnPlane) => void) =>
    openPlane(io, plane, options, (socket, identity, guard) => {
      const pod = identity.as === "seat" ? identity.lab.seating.podOf(identity.seat.seatId) : null;
      if (identity.as !== "seat" || pod === null) return void socket.disconnect();
      serve(socket, { lab: identity.lab, pod, seat: identity.seat, guard });
    });
  forSeat("coordination", (socket, seat) => serveCoordination(socket as PlaneSocket<"coordination">, seat));
  forSeat("edge", (socket, seat) => serveEdge(socket as PlaneSocket<"edge">, seat));
  forSeat("relay", (socket, seat) => serveRelay(socket as PlaneSocket<"relay">, seat, metrics));
  metrics.gauge("faultline_labs", labs.count);
  metrics.gauge("faultline_seats_connected", () =>
    labs
      .all()
      .reduce((sum, lab) => sum + lab.pods().reduce((n, pod) => n + pod.connections.all().length, 0), 0),
  );
}

type Serve = (socket: Socket, identity: SocketIdentity, guard: Guard) => void;

function openPlane(io: Server, plane: Plane, options: GatewayOptions, serve: Serve): void {
  const namespace = io.of(planes[plane]);
  const limiter = createConnectionLimiter();
  namespace.use((socket, next) => {
    admit(socket, plane, options).then(
      (admitted) => (admitted.ok ? next() : next(asConnectError(admitted.error))),
      () => next(asConnectError(apiError("UNAVAILABLE"))),
    );
  });
  namespace.on("connection", (socket) => {
    // Authenticate again: a newer incarnation may have taken the seat since the handshake.
    const identity = authenticate(options.labs, socket.handshake.auth);
    if (!identity.ok) return void socket.disconnect();
    const name = identity.value.as === "seat" ? identity.value.seat.seatId : null;
    const onError = (error: unknown) => options.onError(error, identity.value.lab.code);
    const onFlood = (): void => {
      if (name !== null) void options.rateLimits.floods.take(name);
      socket.disconnect(true);
    };
    const isBot = identity.value.as === "seat" && identity.value.seat.isBot;
    if (!isBot) {
      socket.once("disconnect", identity.value.lab.rest.hold());
      options.labs.renew(identity.value.lab);
    }
    const budget = options.budgets.of(identity.value.lab, socketAddress(options, socket));
    try {
      serve(
        socket,
        identity.value,
        guardSocket(socket, { ...options, ...planeRateLimits[plane], plane, budget, onFlood, onError }),
      );
      const limit = connectionLimit(options, socket, identity.value);
      if (limit !== null) limiter.take(...limit, socket);
    } catch (error) {
      // One seat's failure must not affect the others.
      onError(error);
      socket.disconnect();
    }
  });
}

/**
 * The key and maximum for concurrent connections to a plane, or null for no limit. A seat gets one. A projector needs
 * only the lab code, which every student knows, so projectors are limited by address.
 */
function connectionLimit(
  options: GatewayOptions,
  socket: Socket,
  identity: SocketIdentity,
): [name: string, max: number] | null {
  if (identity.as === "seat") return [identity.seat.seatId, 1];
  if (identity.lab.state().isVisitor) return [`${identity.lab.code} ${identity.as}`, visitorLimits.pages];
  if (identity.as === "console") return null;
  return [`${identity.lab.code} ${socketAddress(options, socket)}`, screensPerAddress];
}

function socketAddress({ config }: GatewayOptions, { handshake, conn }: Socket): string {
  return visitorOf(config, handshake.headers, conn.remoteAddress).address;
}

async function admit(socket: Socket, plane: Plane, options: GatewayOptions): Promise<Result<null, ApiError>> {
  const { labs, rateLimits } = options;
  const address = socketAddress(options, socket);
  const code = labCodeSchema.safeParse(socket.handshake.auth.code);
  if (code.success) await labs.open(code.data);
  const identity = authenticate(labs, socket.handshake.auth);
  if (!identity.ok) {
    const { isGuess, missing, ...refusal } = identity.error;
    const error = missing === undefined ? refusal : await labs.missing(missing.code, missing.hasSeat);
    if (!isGuess || error.ended) return err(error);
    return err((await rateLimits.recordFailure(address)) ?? error);
  }
  const { as, lab } = identity.value;
  // Only lab codes are guessable, so a valid key or seat secret bypasses the guess limit.
  const guessing = as === "screen" && (await rateLimits.checkLookUp(address, lab.code));
  if (guessing) return err(guessing);
  const flooding = as === "seat" && (await rateLimits.floods.check(identity.value.seat.seatId));
  if (flooding) return err(flooding);
  rateLimits.recordSuccess(address, lab.code);
  const overBudget = options.budgets.of(lab, address)?.request();
  if (overBudget) return err(overBudget);
  if (plane === "control") return ok(null);
  if (identity.value.as !== "seat") return err(apiError("FORBIDDEN"));
  return identity.value.isCurrent ? ok(null) : err(apiError("SEAT_TAKEN"));
}

/** The page reads `data` of the connection error: the same shape as every error of the HTTP API. */
function asConnectError(error: ApiError): Error {
  return Object.assign(new Error(error.code), { data: error });
}

/** Limits how many connections one visitor has open to a plane at once. */
type ConnectionLimiter = {
  /** Adds a connection under `name`. At the limit it replaces the newest existing one. */
  readonly take: (name: string, max: number, socket: Pick<Socket, "disconnect" | "once">) => void;
};

function createConnectionLimiter(): ConnectionLimiter {
  const present = new Map<string, readonly Pick<Socket, "disconnect">[]>();
  return {
    take(name, max, socket) {
      const here = present.get(name) ?? [];
      const stay = here.slice(0, max - 1);
      present.set(name, [...stay, socket]);
      for (const other of here.slice(max - 1)) other.disconnect();
      socket.once("disconnect", () => {
        const left = (present.get(name) ?? []).filter((other) => other !== socket);
        if (left.length === 0) present.delete(name);
        else present.set(name, left);
      });
    },
  };
}

const siteMessage = z.compile(z.tuple([siteToCoordinatorSchema]));

/** A seat connected to the coordination, edge or relay plane. */
type SeatOnPlane = {
  readonly lab: Lab;
  readonly pod: Pod;
  readonly seat: SeatState;
  readonly guard: Guard;
};

/** Receives heartbeats and lease releases; sends views and leases. The coordinator host applies injected faults. */
export function serveCoordination(
  socket: PlaneSocket<"coordination">,
  { pod, seat, guard }: SeatOnPlane,
): void {
  const { site, incarnation } = seat;
  pod.attendance.attach("coordination", seat, socket);
  guard.onClose((reason) => pod.attendance.detach("coordination", site, socket.id, reason));
  guard.on("message", siteMessage, ([message]) => {
    if (message.incarnation !== incarnation) return guard.drop("WRONG_PEER");
    pod.reachability.recordContact(site);
    if (message.type === "heartbeat") pod.congestion.recordHeartbeat(site, message.hidden);
    pod.coordinator.receive(site, message);
  });
}

/** Carries client requests to this site. The page only sends replies. */
export function serveEdge(socket: PlaneSocket<"edge">, { pod, seat, guard }: SeatOnPlane): void {
  pod.attendance.attach("edge", seat, socket);
  guard.onClose((reason) => pod.attendance.detach("edge", seat.site, socket.id, reason));
}

const framesMessage = z.compile(
  z.tuple([
    z.array(z.object({ site: siteIdSchema, incarnation: z.int(), bytes: z.instanceof(Uint8Array) })).min(1),
  ]),
);

/**
 * Every write goes to every peer, so the limit on batched frames grows with the number of peers, up to this factor. A
 * primary in a full lecture hall sends 240 writes a second to as many as 39 replicas.
 */
const maxFanOutFactor = 10;

const outgoing = new WeakMap<PlaneSocket<"relay">, RelayOutlet>();

/** Forwards opaque frames within a pod. The sender is always the socket's authenticated identity. */
function serveRelay(socket: PlaneSocket<"relay">, { pod, seat, guard }: SeatOnPlane, metrics: Metrics): void {
  const { site, incarnation } = seat;
  outgoing.set(socket, openRelayOutlet(socket, guard, pod.relay.schedule, metrics));
  if (!seat.isBot) guard.onClose(pod.congestion.watch(site, (onPong) => pingBrowser(socket, onPong)));
  pod.attendance.attach("relay", seat, socket);
  guard.onClose((reason) => pod.attendance.detach("relay", site, socket.id, reason));

  function forwardFrame({ site: to, incarnation: toIncarnation, bytes }: RelayedFrame): void {
    const open = () => {
      const peer = pod.connections.at(to);
      const relay = peer?.incarnation === toIncarnation ? peer.sockets.relay : undefined;
      return relay === undefined ? undefined : outgoing.get(relay);
    };
    const deliver = () => {
      if (open()?.({ site, incarnation, bytes }) === false) guard.drop("RELAY_BACKLOG");
    };
    const isThere = to !== site && open() !== undefined;
    const dropped = isThere ? pod.relay.forward(site, to, bytes.byteLength, deliver) : "WRONG_PEER";
    if (dropped !== null) guard.drop(dropped);
  }

  guard.on("frames", framesMessage, ([frames]) => {
    const peers = Math.max(1, pod.connections.all().length - 1);
    const cost = 1 / Math.min(peers, maxFanOutFactor);
    // The message has already paid for its first frame.
    frames.slice(0, 1).forEach(forwardFrame);
    for (const frame of frames.slice(1)) if (guard.admits(cost)) forwardFrame(frame);
  });
}
