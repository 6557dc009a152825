import { everySiteWrites } from "@/lib/protocol/deciders";
import { isSeveredEitherWay } from "@/lib/protocol/faults";
import { formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import { isSiteHeard } from "@/lib/protocol/lab/situation";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { cascadeSourceOf } from "@/lib/protocol/view";
import { primaryTermOf } from "../site/names";
import { mayBeWriting } from "../site/presence";
import { describeSiteLoad, loadPctOf } from "../site/site-load";
import { describeSite, markVariantOf, siteStateIn } from "../site/site-state";
import { type MapCity, type MapLink, type MapSide, maxDrawnSides } from "./types";

/** A seat's snapshot has no load readings and no faults, so its map shows neither gauges nor cut links. */
type MapSite = SeatPod["sites"][number] & Pick<PodSiteSnapshot, "load">;
type MapPod = Omit<SeatPod, "sites"> & {
  readonly sites: readonly MapSite[];
  readonly faults?: PodSnapshot["faults"];
};

type MapModel = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
};

/**
 * Builds the map's cities, links and sides from a lab snapshot. In the lobby there is no pod, so it shows everyone
 * connected. Without a lesson `cities` is empty, so it shows just the pod's sites.
 */
export function mapModelOf(cities: readonly CitySnapshot[], pod: MapPod | null): MapModel {
  if (pod === null) return { cities: cities.filter(isInhabited).map(toLobbyCity), links: [], sides: [] };
  const clients = cities.filter((city) => city.part === "customer" && isInhabited(city));
  const sites = pod.sites.filter(({ status }) => status !== "empty");
  const members = sites.filter((site) => isMember(site, pod));
  const bots = new Set(cities.flatMap(({ site, isBot }) => (isBot ? site : [])));
  const clientsIn = new Map(cities.map((city) => [city.site, city.clients]));
  const leaders = pod.situation.primaries;
  // If every site accepts writes, none is labelled as primary, even while some are still starting.
  const hasSinglePrimary = !everySiteWrites(pod.view.cluster.mode);
  // A site that cannot acknowledge writes is not labelled as primary, even if it believes that it is.
  const unwritable = pod.sides.flatMap((side) => (side.canWrite ? [] : side.cities));
  const cutOff = undrawnSides(pod);
  const hasPrimaryLabel = (site: MapSite) =>
    hasSinglePrimary &&
    pod.situation.is !== "outage" &&
    leaders.includes(site.id) &&
    (site.role === "primary" || pod.sides.length > 0) &&
    // A single site needs no label, but two partitioned sites can each be the primary of their side.
    (leaders.length < sites.length || pod.sides.length > 0) &&
    !unwritable.includes(site.id);
  return {
    cities: [
      ...sites.map((site) => ({
        ...placeOf(site),
        ...siteFacts(site, pod, bots.has(site.id), clientsIn.get(site.id)),
        ...(hasPrimaryLabel(site) && isSiteHeard(site)
          ? { label: `${site.city} (${primaryTermOf(pod)})` }
          : {}),
        ...(isFenced(site, pod) && { state: "suspect" as const, label: `${site.city} (cannot write)` }),
        ...(cutOff.includes(site.id) &&
          site.presence === "running" && { state: "suspect" as const, label: `${site.city} cut off` }),
      })),
      ...clients.map((city) => ({
        ...placeOf({ ...city, id: city.site }),
        state: "customer" as const,
        description: `${city.city}, ${describeClients(city.clients)}${serverSuffix(city, pod)}${botSuffix(city.isBot)}`,
        isBot: city.isBot,
        ...headcountOf(city.clients),
      })),
    ],
    links: [
      ...(hasSinglePrimary ? replicationLinks(members, leaders, pod) : peerLinks(members, pod)),
      ...clientLinksOf(clients, pod),
    ],
    sides: pod.sides,
  };
}

/** A deposed primary that rejects writes. */
function isFenced({ id, role, status, cannotWrite, presence }: MapSite, { view }: MapPod): boolean {
  const { mode, fencing } = view.cluster;
  if (mode !== "active-passive" || fencing.length === 0 || presence === "unreachable") return false;
  return (
    (role === "primary" || role === "fenced") &&
    status === "partitioned" &&
    id !== view.primary &&
    cannotWrite !== null
  );
}

/** With more sides than a rift can show, the cities outside the largest side are marked one by one. */
function undrawnSides({ sides }: MapPod): readonly string[] {
  if (sides.length <= maxDrawnSides) return [];
  const [, ...smaller] = sides.toSorted((a, b) => b.cities.length - a.cities.length);
  return smaller.flatMap(({ cities }) => cities);
}

function toLobbyCity(city: CitySnapshot): MapCity {
  const { city: name, site, isBot, clients } = city;
  const description = `${name}, ${clients ? `${clients} ` : ""}here${botSuffix(isBot)}`;
  return { ...placeOf({ ...city, id: site }), state: "learner", description, isBot, ...headcountOf(clients) };
}

function siteFacts(site: MapSite, pod: MapPod, isBot: boolean, clients: number | undefined) {
  if (!isMember(site, pod)) {
    const everyone = clients === undefined ? undefined : clients + 1;
    const description = `${site.city}, ${describeClients(everyone)}${botSuffix(isBot)}`;
    return { state: "customer" as const, description, isBot, ...headcountOf(everyone) };
  }
  const state = siteStateIn(site, pod.view);
  // A recording knows only its final configuration, so a reading is enough.
  const hasGauge = (site.load ?? (pod.faults && pod.view.cluster.capacity)) !== undefined && state !== "dead";
  const load = hasGauge && site.load ? `, ${describeSiteLoad(site.load)}` : "";
  const description = `${describeSite(site, pod)}${load}${botSuffix(isBot)}${clients ? `, ${describeClients(clients)}` : ""}`;
  return {
    state: mayBeWriting(site, pod) ? "suspect" : state,
    variant: markVariantOf(pod.view),
    description,
    isBot,
    ...(clients !== undefined && { clients }),
    ...(hasGauge && { loadPct: site.load ? loadPctOf(site.load) : null }),
  };
}

/** A city with a single seat has no count. */
function describeClients(count: number | undefined): string {
  if (count === undefined) return "client";
  return formatCount(count, "client");
}

const isInhabited = ({ isHere, clients = 0 }: CitySnapshot) => isHere || clients > 0;
const headcountOf = (headcount = 0) => (headcount === 0 ? {} : { headcount });
const botSuffix = (isBot: boolean) => (isBot ? ", a bot" : "");

type Placed = { readonly id: string; readonly city: string; readonly lat: number; readonly lon: number };
const placeOf = ({ id, city, lat, lon }: Placed) => ({ id, name: city, lat, lon });

/** With a single server, the other sites are its clients and not cluster members. */
function isMember({ id }: MapSite, { view }: MapPod): boolean {
  return view.members.includes(id);
}

/** One link from each replica to its upstream, usually its side's primary. A side without exactly one primary has none. */
function replicationLinks(sites: readonly MapSite[], leaders: readonly string[], pod: MapPod): MapLink[] {
  const partitionSides = pod.sides;
  const sides = partitionSides.length > 0 ? partitionSides : [{ cities: sites.map(({ id }) => id), leaders }];
  const primaryBySite = new Map(
    sides.flatMap((side) =>
      side.cities.map((city) => [city as string, side.leaders.length === 1 ? side.leaders[0] : undefined]),
    ),
  );
  return sites.flatMap((site) => {
    const primary = sites.find(({ id }) => id === primaryBySite.get(site.id));
    if (primary === undefined || primary.id === site.id || !isSiteHeard(site)) return [];
    const upstream = sites.find(({ id }) => id === cascadeSourceOf(site.id, pod.view)) ?? primary;
    return {
      from: site.id,
      to: upstream.id,
      kind: isSiteHeard(upstream) || upstream.isLinked ? kindOfLink(site, upstream, pod) : "waiting",
    };
  });
}

function kindOfLink(a: MapSite, b: MapSite, { faults }: MapPod): MapLink["kind"] {
  return faults && isSeveredEitherWay(faults, a.id, b.id) ? "cut" : "replication";
}

const maxMeshSites = 6;

/** Links every pair of peers on a side. A large mesh would hide the map and a part of one would mislead, so then none is drawn. */
function peerLinks(sites: readonly MapSite[], pod: MapPod): MapLink[] {
  const sides =
    pod.sides.length === 0
      ? [sites]
      : pod.sides.map(({ cities }) => sites.filter(({ id }) => cities.includes(id)));
  // Absent sites count, or links would appear as sites leave.
  if (sides.some((side) => side.filter(({ status }) => status !== "empty").length > maxMeshSites)) return [];
  return sides
    .map((side) => side.filter(isSiteHeard))
    .flatMap((side) =>
      side.flatMap((site, i) =>
        side.slice(0, i).map((peer) => ({ from: site.id, to: peer.id, kind: kindOfLink(site, peer, pod) })),
      ),
    );
}

/** The site that saved a client's latest write, unless it has since become a replica. */
function serverOf({ savedBy }: CitySnapshot, { sites }: MapPod): MapSite | undefined {
  return sites.find((site) => site.id === savedBy && (site.role === "primary" || !isSiteHeard(site)));
}

export const clientLinksOf = (cities: readonly CitySnapshot[], pod: MapPod) =>
  cities.flatMap((city) => clientLink(city, pod));

function clientLink(client: CitySnapshot, pod: MapPod): MapLink | [] {
  const server = serverOf(client, pod);
  if (server === undefined || server.id === client.site) return [];
  const isBlocked = pod.sides.some(({ cities, why }) => cities.includes(server.id) && why !== null);
  const isServing = server.presence === "running" && !isBlocked && pod.situation.is !== "outage";
  const forwarder = pod.sites.find(({ id, role }) => id === client.sentTo && role === "replica" && isServing);
  const kind = isServing ? "client" : "waiting";
  const isBesideSite = client.part !== "customer";
  return { from: client.site, to: (forwarder ?? server).id, kind, ...(isBesideSite && { isBesideSite }) };
}

function serverSuffix(client: CitySnapshot, pod: MapPod): string {
  const server = serverOf(client, pod);
  return server === undefined ? "" : ` of ${server.city}`;
}
