import type { Socket } from "socket.io";
import type { Cluster } from "../../lib/protocol/cluster";
import type { View } from "../../lib/protocol/view";
import { cityOf, listOf } from "../../lib/protocol/words";
import type { PlaneSocket, SeatConnection } from "../pod/connections";

/**
 * True for a socket of a page from the first release, which names no lab in its address. Such a page cannot
 * be told that the server was upgraded. Seats are made to reload (`reloadInTurn`); consoles and screens are sent
 * whole pictures, the only kind that they can read.
 */
export function isOfFirstVersion({ handshake }: Pick<Socket, "handshake">): boolean {
  return handshake.query.lab === undefined;
}

/**
 * Names the cities whose page is still of the first release: `reloadInTurn` fails where every part of the engine is
 * loaded.
 */
export function hintsAboutOldTabs(seats: readonly SeatConnection[]): readonly string[] {
  const old = seats.filter(
    ({ sockets: { coordination } }) => coordination !== undefined && isOfFirstVersion(coordination),
  );
  if (old.length === 0) return [];
  const cities = listOf(old.map(({ site }) => cityOf(site)));
  return [
    `${cities}: the tab is running an older Faultline. If it does not reload within a minute, reload it manually.`,
  ];
}

/** A page loads the engine part by part, when a view has a cluster that needs one. Each of these needs another. */
const others: readonly Partial<Cluster>[] = [
  { mode: "quorum", merge: "lww" },
  { mode: "consensus", failover: "raft" },
  { mode: "active-active", merge: "lww" },
  { mode: "active-passive", failover: "votes" },
  { mode: "active-passive", failover: "peer" },
];

/** Time for the page to send what it recorded while the server was away. */
const toldMs = 4_000;
/**
 * Between two reloads: the shared page lives in the tabs alone, so each must get it back before the next one goes.
 */
const turnMs = 2_500;

/**
 * Makes a seat's page of the first release reload. It is sent views whose clusters need parts of the engine that it
 * has not loaded, and asks for their scripts. Those files are gone since the upgrade, and the server answers with
 * `reloadScript` in their place (`http/pages.ts`). The views have number 0, older than any real one, so no site
 * adopts them.
 */
export function reloadInTurn(socket: PlaneSocket<"coordination">, index: number, view: () => View): void {
  const timer = setTimeout(
    () => {
      for (const other of others) {
        const cluster = { ...view().cluster, ...other };
        socket.emit("message", { type: "view", view: { ...view(), number: 0, cluster } });
      }
    },
    toldMs + index * turnMs,
  );
  socket.once("disconnect", () => clearTimeout(timer));
}
