import type { Socket } from "socket.io";
import type { FaultState } from "../../lib/protocol/faults";
import type { SeatId, SiteId } from "../../lib/protocol/ids";
import {
  type CoordinationServerEvents,
  type EdgeServerEvents,
  type planes,
  type RelayWireEvents,
  type SiteInspection,
  siteInspectionSchema,
} from "../../lib/protocol/lab/wire";
import type { ControlSocket, Untyped } from "../gateway/rooms";

export type Plane = keyof typeof planes;

type PlaneSockets = {
  readonly control: ControlSocket;
  readonly coordination: Socket<Untyped, CoordinationServerEvents>;
  readonly edge: Socket<Untyped, EdgeServerEvents>;
  readonly relay: Socket<Untyped, RelayWireEvents>;
};
export type PlaneSocket<P extends Plane> = PlaneSockets[P];

/** One incarnation of one seat, and the sockets its tab has open now. */
export type SeatConnection = {
  readonly seatId: SeatId;
  readonly site: SiteId;
  readonly incarnation: number;
  readonly sockets: { readonly [P in Plane]?: PlaneSockets[P] };
};

/** Which tabs of a pod are connected. A socket of an older incarnation is never part of it. */
export type Connections = {
  readonly at: (site: SiteId) => SeatConnection | null;
  readonly all: () => readonly SeatConnection[];
  /** Adds a socket. A new incarnation's first socket replaces the previous connection, which is returned. */
  readonly attach: <P extends Plane>(
    plane: P,
    seat: Omit<SeatConnection, "sockets">,
    socket: PlaneSockets[P],
  ) => SeatConnection | null;
  /** Removes exactly this socket; false when it had been replaced already (a late `disconnect`). */
  readonly detach: (plane: Plane, site: SiteId, socketId: string) => boolean;
  /** The same tab starts its site again: the control socket stays, the others are returned to be closed. */
  readonly reincarnate: (site: SiteId, incarnation: number) => SeatConnection | null;
  /** Removes and returns a site's connection, without closing its sockets. */
  readonly drop: (site: SiteId) => SeatConnection | null;
};

/** Well above the few seconds that a page reload or server restart takes. */
const idleAfterMs = 30_000;

/** Returns a check for whether the pod has had no connections for a while. */
export function createIdleCheck(connections: Pick<Connections, "all">, now: () => number): () => boolean {
  let lastConnectedMs = now();
  return () => {
    if (connections.all().length > 0) lastConnectedMs = now();
    return now() - lastConnectedMs > idleAfterMs;
  };
}

export function createConnections(): Connections {
  const seats = new Map<SiteId, SeatConnection>();

  function drop(site: SiteId): SeatConnection | null {
    const seat = seats.get(site) ?? null;
    seats.delete(site);
    return seat;
  }

  return {
    at: (site) => seats.get(site) ?? null,
    all: () => [...seats.values()],
    attach(plane, seat, socket) {
      const present = seats.get(seat.site);
      const same = present?.seatId === seat.seatId && present.incarnation === seat.incarnation;
      const older = same ? null : drop(seat.site);
      const sockets = { ...(same ? present.sockets : {}), [plane]: socket };
      seats.set(seat.site, { ...seat, sockets });
      return older;
    },
    detach(plane, site, socketId) {
      const seat = seats.get(site);
      if (seat === undefined || seat.sockets[plane]?.id !== socketId) return false;
      const { [plane]: _gone, ...sockets } = seat.sockets;
      if (Object.keys(sockets).length === 0) seats.delete(site);
      else seats.set(site, { ...seat, sockets });
      return true;
    },
    reincarnate(site, incarnation) {
      const seat = seats.get(site);
      if (seat === undefined) return null;
      const { control, ...others } = seat.sockets;
      seats.set(site, { ...seat, incarnation, sockets: control === undefined ? {} : { control } });
      return { ...seat, sockets: others };
    },
    drop,
  };
}

/** Closes all of a tab's sockets, first sending the reason if there is one. */
export function closeSeat(seat: SeatConnection, why: "kicked" | "superseded" | "lab-ended" | null): void {
  if (why !== null) seat.sockets.control?.emit("revoked", why);
  for (const socket of Object.values(seat.sockets)) socket?.disconnect();
}

/** How long a command waits for a tab before reporting it as unreached. */
export const confirmWithinMs = 2000;

/**
 * Sends the faults to every tab and resolves to the sites that did not confirm in time. Socket.IO preserves order, so
 * a confirmation also covers all earlier messages.
 */
export async function pushFaults(
  seats: readonly SeatConnection[],
  faults: FaultState,
): Promise<readonly SiteId[]> {
  const confirmed = await Promise.all(seats.map((seat) => confirms(seat, faults)));
  return seats.filter((_, index) => !confirmed[index]).map((seat) => seat.site);
}

async function confirms(seat: SeatConnection, faults: FaultState): Promise<boolean> {
  const { control } = seat.sockets;
  if (control === undefined) return false;
  try {
    const version: unknown = await control.timeout(confirmWithinMs).emitWithAck("faults", faults);
    return typeof version === "number" && version >= faults.version;
  } catch {
    return false;
  }
}

/** Fetches the sites' data, in order. Closed, crashed and unresponsive tabs are omitted. */
export async function inspectSites(
  { connections }: { readonly connections: Connections },
  sites: readonly SiteId[],
): Promise<readonly (NonNullable<SiteInspection> & { readonly site: SiteId })[]> {
  const found = await Promise.all(
    sites.map(async (site) => {
      const control = connections.at(site)?.sockets.control;
      if (control === undefined) return [];
      const raw: unknown = await control
        .timeout(confirmWithinMs)
        .emitWithAck("inspect")
        .catch(() => null);
      const inspection = siteInspectionSchema.safeParse(raw);
      return inspection.success && inspection.data !== null ? [{ site, ...inspection.data }] : [];
    }),
  );
  return found.flat();
}
