import type { Socket } from "socket.io";
import type { Cluster } from "../../lib/protocol/cluster";
import { cityOf, listOf } from "../../lib/protocol/format";
import type { View } from "../../lib/protocol/view";
import type { PlaneSocket, SeatConnection } from "../pod/connections";

/**
 * Whether the socket belongs to a first-release page, which has no lab in its query. Such pages have no upgrade
 * notification. Seats are forced to reload (`scheduleReload`); consoles and projectors get full snapshots, since they
 * cannot read deltas.
 */
export function isFirstReleaseClient({ handshake }: Pick<Socket, "handshake">): boolean {
  return handshake.query.lab === undefined;
}

/**
 * Hints that list the cities still on a first-release page. `scheduleReload` has no effect on a page that has already
 * loaded every engine chunk.
 */
export function hintsAboutOldTabs(seats: readonly SeatConnection[]): readonly string[] {
  const old = seats.filter(
    ({ sockets: { coordination } }) => coordination !== undefined && isFirstReleaseClient(coordination),
  );
  if (old.length === 0) return [];
  const cities = listOf(old.map(({ site }) => cityOf(site)));
  return [
    `${cities}: the tab is running an older Faultline. If it does not reload within a minute, reload it manually.`,
  ];
}

/**
 * Pages load engine chunks lazily, when a view's cluster needs one. Each of these clusters needs a different chunk.
 */
const chunkTriggers: readonly Partial<Cluster>[] = [
  { mode: "quorum", merge: "lww" },
  { mode: "consensus", failover: "raft" },
  { mode: "active-active", merge: "lww" },
  { mode: "active-passive", failover: "votes" },
  { mode: "active-passive", failover: "peer" },
];

/** Time for the page to upload what it recorded while the server was down. */
const uploadGraceMs = 4_000;
/** Gap between reloads. The shared page exists only in the tabs, so each must resync before the next reloads. */
const reloadStaggerMs = 2_500;

/**
 * Forces a first-release seat to reload by sending views that need engine chunks it has not loaded. The upgrade
 * removed those files, so the server answers with `reloadScript`. The views have number 0, older than any real view,
 * so no site adopts them.
 */
export function scheduleReload(socket: PlaneSocket<"coordination">, index: number, view: () => View): void {
  const timer = setTimeout(
    () => {
      for (const other of chunkTriggers) {
        const cluster = { ...view().cluster, ...other };
        socket.emit("message", { type: "view", view: { ...view(), number: 0, cluster } });
      }
    },
    uploadGraceMs + index * reloadStaggerMs,
  );
  socket.once("disconnect", () => clearTimeout(timer));
}
