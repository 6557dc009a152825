/** The boxes and wires of the routing picture. `at` is a position across its column, from 0 to 100. */

import { formatCount, formatSetting } from "@/lib/protocol/format";
import type { NameOf } from "../site/names";
import { countOf, namesOf, type Routing, servingSitesOf } from "./routing-text";

export type Box = {
  readonly column: "clients" | "router" | "sites";
  readonly at: number;
  readonly title: string;
  readonly note: string;
  readonly isDown?: boolean;
  readonly site?: Routing["sites"][number];
};

/** A `pointer` is what a DNS record says, and carries no requests. */
export type Wire = {
  readonly from: Box;
  readonly to: Box;
  readonly look: "served" | "waiting" | "stale" | "pointer" | "replication";
};

type Layout = { readonly boxes: readonly Box[]; readonly wires: readonly Wire[] };

const rowAt = (row: number, rows: number) => (rows === 1 ? 50 : (100 * row) / (rows - 1));

export function layoutOf(routing: Routing, nameOf: NameOf): Layout {
  const sites = siteBoxesOf(routing, nameOf);
  const { router } = routing;
  const { boxes, wires } =
    router.is === "dns" || router.is === "none"
      ? directRoutes(routing, sites, nameOf)
      : sharedRoute(routing, sites, nameOf);
  const [from, to, third] = sites;
  const replication: Wire[] =
    from && to && !third && !from.isDown && !to.isDown ? [{ from, to, look: "replication" }] : [];
  return { boxes: [...boxes, ...sites], wires: [...wires, ...replication] };
}

/** Until a failover singles one of them out, the replicas share a box. */
function siteBoxesOf({ sites, otherReplicas, clients }: Routing, nameOf: NameOf): readonly Box[] {
  const named = sites.map((site) => ({
    title: nameOf(site.site),
    note:
      site.state === "replica" && clients.some((group) => group.site === site.site && !group.isServed)
        ? "rejects writes"
        : site.state,
    isDown: site.state === "down" || site.state === "unreachable",
    site,
  }));
  const rest = { title: formatCount(otherReplicas, "replica"), note: "on standby" };
  const all = sites.length === 1 && otherReplicas > 0 ? [...named, rest] : named;
  return all.map((box, row) => ({ ...box, column: "sites", at: rowAt(row, all.length) }));
}

/** Clients connect to the sites themselves, so each group is drawn opposite its site. */
function directRoutes({ router, clients, counter }: Routing, sites: readonly Box[], nameOf: NameOf): Layout {
  if (counter !== undefined) {
    const from: Box = { column: "clients", at: 50, title: "One client", note: "has its own counter" };
    const used = sites.filter((box) => counter.votes.some(({ site }) => site === box.site?.site));
    return { boxes: [from], wires: used.map((to) => ({ from, to, look: "served" })) };
  }
  const wires = sites.flatMap((to): Wire | [] => {
    const groups = clients.filter(({ site }) => site === to.site?.site);
    if (groups.length === 0) return [];
    const isServed = 2 * countOf(groups.filter((group) => group.isServed)) > countOf(groups);
    const look = isServed ? "served" : to.site?.state === "replica" ? "stale" : "waiting";
    const waiting = router.is === "dns" && router.pointsTo !== to.site?.site ? "cached address" : "no answer";
    const note = { served: "connected", stale: "stale connection", waiting }[look];
    const title = formatCount(countOf(groups), "client");
    return { from: { column: "clients", at: to.at, title, note }, to, look };
  });
  const boxes = wires.map(({ from }) => from);
  if (router.is !== "dns") return { boxes, wires };
  const to = sites.find(({ site }) => site?.site === router.pointsTo);
  const note = `${router.pointsTo === null ? "" : `${nameOf(router.pointsTo)}, `}TTL ${formatSetting(router.ttlMs)}`;
  // Between the first two rows, where no client's wire passes.
  const from: Box = { column: "router", at: (sites[1]?.at ?? 0) / 2, title: "DNS record", note };
  return { boxes: [...boxes, from], wires: to ? [...wires, { from, to, look: "pointer" }] : wires };
}

/** Every client goes through the virtual IP, or any balancer that is running. */
function sharedRoute(routing: Routing, sites: readonly Box[], nameOf: NameOf): Layout {
  const { router, clients } = routing;
  const { all, down } = router.is === "balancers" ? router : { all: 1, down: 0 };
  const serving = servingSitesOf(routing);
  const names = namesOf(serving, nameOf);
  const [single, note] =
    router.is === "balancers"
      ? ["Load balancer", names ? `sends to ${names}` : "checks the servers"]
      : ["Virtual IP", names ? `on ${names}` : ""];
  const count = countOf(clients);
  const from: Box = {
    column: "clients",
    at: 50,
    title: count === 0 ? "Clients" : formatCount(count, "client"),
    note: all === 1 ? "one address" : `${all} addresses`,
  };
  const routers = Array.from(
    { length: all },
    (_, row): Box => ({
      column: "router",
      at: rowAt(row, all),
      title: all === 1 ? single : `Balancer ${row + 1}`,
      note: row < down ? "down" : note,
      isDown: row < down,
    }),
  );
  const targets = sites.filter(({ site }) => site && serving.includes(site.site));
  const wires = routers.flatMap((via): Wire[] =>
    via.isDown || targets.length === 0
      ? [{ from, to: via, look: "waiting" }]
      : [
          { from, to: via, look: "served" },
          ...targets.map((to): Wire => ({ from: via, to, look: "served" })),
        ],
  );
  return { boxes: [from, ...routers], wires };
}
