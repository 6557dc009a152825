import type { Socket } from "socket.io-client";
import type { CoordinatorToSite, Heartbeat } from "../../lib/protocol/coordination/message";
import type { FaultState } from "../../lib/protocol/faults";
import type { ClaimReply, RelayedFrame, SeatCommand, SignalFrom } from "../../lib/protocol/lab/wire";
import { origin } from "../../lib/protocol/position";
import type { View } from "../../lib/protocol/view";
import { claimSeat, connect, type ServerAddress } from "./harness";

/**
 * A seat without an engine. It opens the sockets, acknowledges commands and sends heartbeats on demand. `received`
 * records what it received.
 */
export type FakeSeat = {
  readonly claim: ClaimReply;
  readonly control: Socket;
  readonly coordination: Socket;
  readonly relay: Socket;
  readonly edge: Socket;
  readonly received: {
    faults: FaultState | null;
    view: View | null;
    granted: number;
    over: string | null;
    peers: readonly { site: string; incarnation: number }[];
    signals: SignalFrom[];
    orders: SeatCommand[];
    frames: { from: string; bytes: number }[];
    refused: string | null;
  };
  /** Sends one heartbeat as a healthy member of the present view would. */
  readonly beat: (change?: Partial<Heartbeat>) => void;
  /** Beats every 100 ms until the tab is closed or `stopBeating` is called. */
  readonly keepBeating: () => void;
  readonly stopBeating: () => void;
  readonly close: () => void;
};

export function authOf({ code, seatId, secret, incarnation }: ClaimReply) {
  return { as: "seat", code, seatId, secret, incarnation };
}

export async function join(server: ServerAddress, code: string, body: unknown = {}): Promise<FakeSeat> {
  return open(server, await claimSeat(server, code, body));
}

/** Opens all four planes for a claim. */
export async function open(server: ServerAddress, claim: ClaimReply): Promise<FakeSeat> {
  const auth = authOf(claim);
  const received: FakeSeat["received"] = {
    faults: null,
    view: null,
    granted: 0,
    over: null,
    peers: [],
    signals: [],
    orders: [],
    frames: [],
    refused: null,
  };
  const early = (socket: Socket) => recordMessages(socket, received);
  const sockets: Socket[] = [];
  async function enter(plane: Parameters<typeof connect>[1]): Promise<Socket> {
    const socket = await connect(server, plane, auth, early).catch((error) => {
      // A socket left open would answer probes and stop the seat from being resumed.
      for (const opened of sockets) opened.close();
      throw error;
    });
    sockets.push(socket);
    return socket;
  }
  const control = await enter("control");
  const coordination = await enter("coordination");
  const relay = await enter("relay");
  const edge = await enter("edge");
  let beats = 0;
  let beating: NodeJS.Timeout | null = null;

  function beat(change: Partial<Heartbeat> = {}): void {
    beats += 1;
    const { view } = received;
    coordination.emit("message", {
      type: "heartbeat",
      incarnation: claim.incarnation,
      beat: beats,
      sentMono: performance.now(),
      viewNumber: view?.number ?? 0,
      epoch: view?.epoch ?? 0,
      generation: view?.generation ?? 0,
      role: view !== null && view.primary === claim.site ? "primary" : "replica",
      position: origin,
      disk: 1,
      seenDigest: "",
      syncSet: [],
      hidden: false,
      appliedLsn: 0,
      upstream: null,
      peers: [],
      ...change,
    } satisfies Heartbeat);
  }

  function stopBeating(): void {
    if (beating !== null) clearInterval(beating);
    beating = null;
  }

  return {
    claim,
    control,
    coordination,
    relay,
    edge,
    received,
    beat,
    keepBeating() {
      stopBeating();
      beat();
      beating = setInterval(beat, 100);
    },
    stopBeating,
    close() {
      stopBeating();
      for (const socket of sockets) socket.close();
    },
  };
}

/** Call before the socket connects, so that the first messages are not missed. */
function recordMessages(socket: Socket, received: FakeSeat["received"]): void {
  socket.on("faults", (faults: FaultState, confirm: (version: number) => void) => {
    received.faults = faults;
    confirm(faults.version);
  });
  socket.on("peers", (peers) => {
    received.peers = peers;
  });
  socket.on("revoked", (why: string) => {
    received.over = why;
  });
  socket.on("probe", (alive: () => void) => alive());
  socket.on("signal", (signal: SignalFrom) => received.signals.push(signal));
  socket.on("operate", (order: SeatCommand, done: (result: unknown) => void) => {
    received.orders.push(order);
    done({ ok: true, value: null });
  });
  socket.on("receipt", (confirm: () => void) => confirm());
  socket.on("frames", (frames: readonly RelayedFrame[]) =>
    received.frames.push(...frames.map(({ site, bytes }) => ({ from: site, bytes: bytes.byteLength }))),
  );
  socket.on("message", (message: CoordinatorToSite) => {
    if (message.type === "view") received.view = message.view;
    else if (message.type === "beat-reply" && message.granted) received.granted += 1;
  });
  socket.on("connect_error", (error: Error) => {
    received.refused = error.message;
  });
}
