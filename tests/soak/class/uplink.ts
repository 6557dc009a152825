import { every, type Timing } from "@/lib/cluster/net/timing";
import type { SiteToCoordinator } from "@/lib/protocol/coordination/message";
import type { LabClientEvents } from "@/lib/protocol/lab/wire";
import { serveCoordination, serveEdge } from "@/server/gateway/planes";
import { serveControl } from "@/server/gateway/seat-control";
import type { Lab } from "@/server/lab/lab";
import type { ClaimedSeat } from "@/server/lab/seating";
import { seatById } from "@/server/lab/seats";
import type { Radio } from "./mesh";
import type { Server } from "./server";
import type { ClientSocket, Connection, Listeners } from "./sockets";
import { epochMs } from "./time";

type UplinkOptions = {
  readonly claim: ClaimedSeat;
  readonly server: Server;
  readonly timing: Timing;
  readonly radio: () => Radio;
  readonly listeners: Listeners;
  readonly onConnectionChange: (isConnected: boolean, sinceMs: number) => void;
};

type Session = {
  readonly lab: Lab;
  readonly connection: Connection;
  readonly control: ClientSocket;
  readonly sinceMs: number;
};

export type Uplink = ReturnType<typeof createUplink>;

const reconnectEveryMs = 1000;
const retryMs = 3500;

/** A tab's sockets, served by the production gateway handlers. It reconnects whenever it can. */
export function createUplink({ claim, server, timing, radio, listeners, onConnectionChange }: UplinkOptions) {
  let { incarnation } = claim;
  let session: Session | null = null;
  let siteListeners: Listeners | null = null;
  let siteSockets: readonly [coordination?: ClientSocket, edge?: ClientSocket] = [];
  let isConnected = false;
  const live = () => (session?.connection.isOpen() ? session : null);

  /** A browser learns at once that it has lost its network, long before the server does. */
  function noticeChange(): void {
    if (isConnected === (live() !== null && radio() === "up")) return;
    isConnected = !isConnected;
    onConnectionChange(isConnected, timing.now());
  }

  function connect(): void {
    noticeChange();
    const running = server.process();
    if (live() !== null || running === null || radio() !== "up") return;
    const { lab } = running;
    const connection = running.connect();
    const control = connection.open<"control">(listeners, (socket, guard) => {
      const seat = seatById(lab.state(), claim.seatId);
      const options = { version: "", wallMs: () => epochMs + timing.now() };
      if (seat !== null)
        serveControl(socket, { as: "seat", lab, seat, isCurrent: true, isPhone: true }, guard, options);
    });
    session = { lab, connection, control, sinceMs: timing.now() };
    setSite(siteListeners);
    noticeChange();
  }

  function setSite(next: Listeners | null): void {
    for (const socket of siteSockets) socket?.close();
    siteSockets = [];
    siteListeners = next;
    if (next === null || session === null) return;
    const { lab, connection } = session;
    const claimed = incarnation;
    function admit() {
      const [seat, pod] = [seatById(lab.state(), claim.seatId), lab.seating.podOf(claim.seatId)];
      return seat?.incarnation === claimed && pod !== null ? { lab, seat, pod } : null;
    }
    siteSockets = [
      connection.open<"coordination">(next, (socket, guard) => {
        const admitted = admit();
        if (admitted !== null) serveCoordination(socket, { ...admitted, guard });
      }),
      connection.open<"edge">(next, (socket, guard) => {
        const admitted = admit();
        if (admitted !== null) serveEdge(socket, { ...admitted, guard });
      }),
    ];
  }

  function emit(event: keyof LabClientEvents, args: readonly unknown[], ack?: (reply: never) => void): void {
    live()?.control.emit(event, args, ack);
  }

  connect();
  every(timing, reconnectEveryMs, connect);
  return {
    emit,
    /** Repeats a request until it is answered. */
    call: <Reply>(event: keyof LabClientEvents, ...args: unknown[]) =>
      new Promise<Reply>(function attempt(resolve) {
        const cancel = timing.after(retryMs, () => attempt(resolve));
        emit(event, args, (reply: Reply) => {
          cancel();
          resolve(reply);
        });
      }),
    /** Connects the coordination and edge planes, or with null disconnects them. */
    setSite,
    coordinate: (message: SiteToCoordinator) => siteSockets[0]?.emit("message", [message]),
    connectedAtMs: () => live()?.sinceMs ?? null,
    incarnation: () => incarnation,
    setIncarnation(next: number) {
      incarnation = next;
    },
    radioChanged() {
      live()?.connection.setStalled(radio() !== "up");
      noticeChange();
    },
    /** Ends the transport without a goodbye, as a proxy does, or a browser that has lost its network. */
    drop: () => session?.connection.close(),
    close() {
      session?.control.close();
      session?.connection.close();
      session = null;
    },
  };
}
