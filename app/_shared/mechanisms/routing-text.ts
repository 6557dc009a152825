import { formatCount, listOf } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";

export type Routing = MechanismOf<"routing">;
type Group = Routing["clients"][number];

export const countOf = (groups: readonly Group[]) => groups.reduce((sum, { count }) => sum + count, 0);

export const servingSitesOf = ({ sites, clients }: Routing) =>
  sites.flatMap(({ site }) => (clients.some((c) => c.site === site && c.isServed) ? site : []));

/** Empty if there are none. */
export const namesOf = (sites: readonly string[], nameOf: NameOf) =>
  sites.length === 0 ? "" : listOf(sites.map(nameOf));

/** A site that still runs keeps its connections open. */
const isRunning = ({ sites }: Routing, { site }: Group) =>
  sites.some((each) => each.site === site && each.state === "replica");

/** A virtual IP cannot leave its subnet, so its servers are not named after cities. */
export function serverNamesOf({ router, sites }: Routing, nameOf: NameOf): NameOf {
  if (router.is !== "virtual-ip") return nameOf;
  return (id) => `Server ${sites.findIndex(({ site }) => site === id) + 1}`;
}

/** The clients that DNS has not yet brought to the primary. */
function leftBehindIn({ router, clients }: Routing): readonly Group[] {
  const primary = router.is === "dns" ? router.pointsTo : null;
  return clients.filter(({ site }) => primary !== null && site !== null && site !== primary);
}

/** Two sentences for the live screen: what the router does, and what that means for the clients. */
export function describeRouting(routing: Routing, cityName: NameOf): readonly [string, string] {
  const nameOf = serverNamesOf(routing, cityName);
  return [describeRouter(routing, nameOf), describeClients(routing, nameOf)];
}

function describeRouter(routing: Routing, nameOf: NameOf): string {
  const { router, moved, clients } = routing;
  const serving = namesOf(servingSitesOf(routing), nameOf);
  if (router.is === "dns")
    return router.pointsTo === null ? "There is no primary." : `DNS points to ${nameOf(router.pointsTo)}.`;
  if (router.is === "none")
    return moved === 0
      ? "Each client stays with one site."
      : `${formatCount(moved, "client has", "clients have")} moved between sites.`;
  if (router.is === "virtual-ip") {
    if (serving) return `The virtual IP is on ${serving}.`;
    return clients.length === 0 ? "Clients use one address." : "No server answers at the virtual IP.";
  }
  const { all, down } = router;
  if (down === all) return all === 1 ? "The load balancer is down." : "Every load balancer is down.";
  if (down > 0) return down === 1 ? "Balancer 1 is down." : `${down} of ${all} balancers are down.`;
  if (all > 1) return `${all} load balancers are active.`;
  return serving ? `The load balancer sends to ${serving}.` : "The load balancer checks the servers.";
}

function describeClients(routing: Routing, nameOf: NameOf): string {
  const { router, clients, counter } = routing;
  if (counter?.missingInClass)
    return `The counters lack ${formatCount(counter.missingInClass, "saved vote")}.`;
  if (counter) return "Every saved vote is counted.";
  const behind = leftBehindIn(routing);
  const old = namesOf([...new Set(behind.flatMap(({ site }) => site ?? []))], nameOf);
  if (behind.some((group) => isRunning(routing, group)))
    return `${formatCount(countOf(behind), "client is", "clients are")} still connected to ${old}.`;
  if (old)
    return `${formatCount(countOf(behind), "client still uses", "clients still use")} ${old}’s address.`;
  const stuck = countOf(clients.filter(({ isServed }) => !isServed));
  if (stuck > 0) return `${formatCount(stuck, "client")} cannot write.`;
  const count = countOf(clients);
  if (count === 0) return "No client is writing.";
  if (router.is === "balancers" && router.down > 0 && router.down === router.all - 1)
    return `${formatCount(count, "client uses", "clients use")} balancer ${router.all}.`;
  return `${formatCount(count, "client is", "clients are")} being served.`;
}

/** One sentence, for a run that is over. */
export function captionOf(routing: Routing, cityName: NameOf): string {
  const { router, sites, counter, moved } = routing;
  const nameOf = serverNamesOf(routing, cityName);
  const serving = namesOf(servingSitesOf(routing), nameOf);
  const [behind] = leftBehindIn(routing);
  const hasFailedOver = serving !== "" && sites[0]?.state !== "primary" && sites[0]?.state !== "active";
  if (counter?.votes.some(({ isLost }) => isLost) && moved > 0)
    return "Once the client moved, each site added to its own copy, and only one was kept.";
  if (router.is === "dns" && router.pointsTo && behind?.site) {
    const [old, next] = [nameOf(behind.site), nameOf(router.pointsTo)];
    return isRunning(routing, behind)
      ? `Clients stayed connected to ${old}, so they never looked up ${next}’s address.`
      : `DNS already pointed to ${next}, but clients used ${old}’s cached address.`;
  }
  if (router.is === "virtual-ip" && hasFailedOver)
    return `The address moved to ${serving}, which is possible only within one subnet.`;
  if (router.is === "balancers") {
    if (router.down === router.all) return "With no load balancer running, no request reached the database.";
    if (router.down > 0 && serving) return "Clients that one balancer refused went through another.";
    if (hasFailedOver)
      return `The load balancer sent clients to ${serving} once it had passed its health checks.`;
  }
  return describeRouting(routing, cityName).join(" ");
}
