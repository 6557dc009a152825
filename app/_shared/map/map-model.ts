import { nearest } from "@/lib/lesson/distance";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { CitySnapshot } from "@/lib/protocol/lab/lesson";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { isSiteRunning } from "@/lib/protocol/view";
import { primaryTerm } from "../site/names";
import { describeSite, siteStateIn } from "../site/site-state";
import { type MapCity, type MapLink, type MapSide, maxDrawnSides } from "./types";

type MapModel = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
};

/**
 * Builds the map's cities, links and sides from a lab snapshot. In the lobby there is no pod, so it shows everyone
 * connected. Without a lesson `cities` is empty, so it shows just the pod's sites.
 */
export function mapModelOf(cities: readonly CitySnapshot[], pod: PodSnapshot | null): MapModel {
  if (pod === null)
    return { cities: cities.filter(({ isHere }) => isHere).map(toLobbyCity), links: [], sides: [] };
  const clients = cities
    .filter(({ part, isHere }) => part === "customer" && isHere)
    .map((city) => rerouteClient(city, pod));
  const sites = pod.sites.filter(({ status }) => status !== "empty");
  const bots = new Set(cities.flatMap(({ site, isBot }) => (isBot ? site : [])));
  const leaders = currentPrimariesOf(pod);
  // If every site accepts writes, none is labelled as primary, even while some are still starting.
  const hasSinglePrimary = !everySiteWrites(pod.view.cluster.mode);
  // A site that cannot acknowledge writes is not labelled as primary, even if it believes that it is.
  const unwritable = pod.sides.flatMap((side) => (side.canWrite ? [] : side.cities));
  const isInOutage = pod.outage !== null && pod.outage.firstOkMs === null;
  const cutOff = undrawnSides(pod);
  const hasPrimaryLabel = (site: PodSiteSnapshot) =>
    hasSinglePrimary &&
    !isInOutage &&
    leaders.includes(site.id) &&
    // A single site needs no label, but two partitioned sites can each be the primary of their side.
    (leaders.length < sites.length || pod.sides.length > 0) &&
    !unwritable.includes(site.id);
  return {
    cities: [
      ...sites.map((site) => ({
        ...placeOf(site),
        state: isMember(site, pod) ? siteStateIn(site, pod.view) : ("customer" as const),
        description: `${isMember(site, pod) ? describeSite(site, pod.view) : `${site.city}, client`}${botSuffix(bots.has(site.id))}`,
        isBot: bots.has(site.id),
        ...(hasPrimaryLabel(site) && isSiteRunning(site) && !site.isUnreachable
          ? { label: `${site.city} (${primaryTerm(pod)})` }
          : {}),
        ...(cutOff.includes(site.id) && { state: "suspect" as const, label: `${site.city} cut off` }),
      })),
      ...clients.map((city) => ({
        ...placeOf({ ...city, id: city.site }),
        state: "customer" as const,
        description: `${city.city}, client${servedBy(city, pod)}${botSuffix(city.isBot)}`,
        isBot: city.isBot,
      })),
    ],
    links: [
      ...replicationLinks(
        sites.filter((site) => isMember(site, pod)),
        leaders,
        pod,
      ),
      ...clientLinks(clients),
    ],
    sides: pod.sides,
  };
}

/**
 * The current primaries: those of each side during a partition, otherwise the one in the coordinator's view. The
 * sites' own roles are the last resort, because an isolated site may still believe that it is primary.
 */
export function currentPrimariesOf(pod: PodSnapshot): readonly string[] {
  const sides = pod.sides;
  if (sides.length > 0) return sides.flatMap(({ leaders }) => leaders);
  if (pod.view.primary !== null) return [pod.view.primary];
  return pod.sites.filter(({ role, status }) => role === "primary" && status !== "empty").map(({ id }) => id);
}

/** With more sides than a rift can show, the cities outside the largest side are marked one by one. */
function undrawnSides({ sides }: PodSnapshot): readonly string[] {
  if (sides.length <= maxDrawnSides) return [];
  const [, ...smaller] = sides.toSorted((a, b) => b.cities.length - a.cities.length);
  return smaller.flatMap(({ cities }) => cities);
}

/** Moves a client whose site is down to the nearest live site that accepts writes, if there is one. */
function rerouteClient(client: CitySnapshot, { sites, view }: PodSnapshot): CitySnapshot {
  const liveSites = sites.filter(isSiteRunning);
  if (liveSites.some(({ id }) => id === client.servedBy)) return client;
  const writableSites = liveSites.filter(
    ({ id }) => everySiteWrites(view.cluster.mode) || id === view.primary,
  );
  return { ...client, servedBy: nearest(writableSites, client)?.id ?? client.servedBy };
}

function toLobbyCity(city: CitySnapshot): MapCity {
  const { city: name, site, isBot } = city;
  const description = `${name}, here${botSuffix(isBot)}`;
  return { ...placeOf({ ...city, id: site }), state: "learner", description, isBot };
}

const botSuffix = (isBot: boolean) => (isBot ? ", a bot" : "");

type Placed = { readonly id: string; readonly city: string; readonly lat: number; readonly lon: number };
const placeOf = ({ id, city, lat, lon }: Placed) => ({ id, name: city, lat, lon });

/** With a single server, the other sites are its clients and not cluster members. */
function isMember({ id }: PodSiteSnapshot, { view }: PodSnapshot): boolean {
  return view.members.includes(id);
}

function servedBy(client: CitySnapshot, pod: PodSnapshot): string {
  const server = pod.sites.find(({ id }) => id === client.servedBy);
  return server === undefined ? "" : ` of ${server.city}`;
}

/** One link from each replica to its side's primary. A side without exactly one primary has none. */
function replicationLinks(
  sites: readonly PodSiteSnapshot[],
  leaders: readonly string[],
  pod: PodSnapshot,
): MapLink[] {
  const partitionSides = pod.sides;
  const sides = partitionSides.length > 0 ? partitionSides : [{ cities: sites.map(({ id }) => id), leaders }];
  const primaryBySite = new Map(
    sides.flatMap((side) =>
      side.cities.map((city) => [city as string, side.leaders.length === 1 ? side.leaders[0] : undefined]),
    ),
  );
  return sites.flatMap((site) => {
    const primary = sites.find(({ id }) => id === primaryBySite.get(site.id));
    if (primary === undefined || primary.id === site.id || !isSiteRunning(site) || site.isUnreachable)
      return [];
    const isCut = pod.faults.links.some(
      ({ from, to, condition }) =>
        (condition.cut || condition.pulled) &&
        ((from === site.id && to === primary.id) || (from === primary.id && to === site.id)),
    );
    return {
      from: site.id,
      to: primary.id,
      kind: !isSiteRunning(primary) ? "waiting" : isCut ? "cut" : "replication",
    };
  });
}

function clientLinks(clients: readonly CitySnapshot[]): MapLink[] {
  return clients.flatMap(({ site, servedBy: server }) =>
    server === null ? [] : { from: site, to: server, kind: "client" },
  );
}
