import { nearest } from "@/lib/lesson/distance";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { CityPicture } from "@/lib/protocol/lab/lesson";
import type { PodPicture, SitePicture } from "@/lib/protocol/lab/picture";
import { isHere } from "@/lib/protocol/view";
import { primaryTerm } from "../_site/names";
import { siteSentence, siteStateIn } from "../_site/site-state";
import { type MapCity, type MapLink, type MapSide, mostSides } from "./parts";

type MapFacts = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
};

/**
 * Builds the map's cities, links and sides from a lab snapshot. In the lobby there is no pod, so it shows everyone
 * connected. Without a lesson `cities` is empty, so it shows just the pod's sites.
 */
export function mapOf(cities: readonly CityPicture[], pod: PodPicture | null): MapFacts {
  if (pod === null)
    return { cities: cities.filter(({ isHere }) => isHere).map(inLobby), links: [], sides: [] };
  const customers = cities
    .filter(({ part, isHere }) => part === "customer" && isHere)
    .map((city) => movedOn(city, pod));
  const sites = pod.sites.filter(({ status }) => status !== "empty");
  const bots = new Set(cities.flatMap(({ site, isBot }) => (isBot ? site : [])));
  const leaders = leadersOf(pod);
  // If every site accepts writes, none is labelled as primary, even while some are still starting.
  const isLed = !everySiteWrites(pod.view.cluster.mode);
  // A site that cannot acknowledge writes is not labelled as primary, even if it believes that it is.
  const silent = pod.sides.flatMap((side) => (side.canWrite ? [] : side.cities));
  const isOut = pod.outage !== null && pod.outage.firstOkMs === null;
  const cutOff = undrawnSides(pod);
  const isOneOfFew = (site: SitePicture) =>
    isLed &&
    !isOut &&
    leaders.includes(site.id) &&
    // A single site needs no label, but two partitioned sites can each be the primary of their side.
    (leaders.length < sites.length || pod.sides.length > 0) &&
    !silent.includes(site.id);
  return {
    cities: [
      ...sites.map((site) => ({
        ...placeOf(site),
        state: isMember(site, pod) ? siteStateIn(site, pod.view) : ("customer" as const),
        says: `${isMember(site, pod) ? siteSentence(site, pod.view) : `${site.city}, client`}${botWords(bots.has(site.id))}`,
        isBot: bots.has(site.id),
        ...(isOneOfFew(site) && isHere(site) && !site.isUnreachable
          ? { label: `${site.city} (${primaryTerm(pod)})` }
          : {}),
        ...(cutOff.includes(site.id) && { state: "suspect" as const, label: `${site.city} cut off` }),
      })),
      ...customers.map((city) => ({
        ...placeOf({ ...city, id: city.site }),
        state: "customer" as const,
        says: `${city.city}, client${servedBy(city, pod)}${botWords(city.isBot)}`,
        isBot: city.isBot,
      })),
    ],
    links: [
      ...copyLinks(
        sites.filter((site) => isMember(site, pod)),
        leaders,
        pod,
      ),
      ...customerLinks(customers),
    ],
    sides: pod.sides,
  };
}

/**
 * The current primaries: those of each side during a partition, otherwise the one in the coordinator's view. The
 * sites' own roles are the last resort, because an isolated site may still believe that it is primary.
 */
export function leadersOf(pod: PodPicture): readonly string[] {
  const sides = pod.sides;
  if (sides.length > 0) return sides.flatMap(({ leaders }) => leaders);
  if (pod.view.primary !== null) return [pod.view.primary];
  return pod.sites.filter(({ role, status }) => role === "primary" && status !== "empty").map(({ id }) => id);
}

/** With more sides than a rift can show, the cities outside the largest side are marked one by one. */
function undrawnSides({ sides }: PodPicture): readonly string[] {
  if (sides.length <= mostSides) return [];
  const [, ...smaller] = sides.toSorted((a, b) => b.cities.length - a.cities.length);
  return smaller.flatMap(({ cities }) => cities);
}

/** Moves a client whose site is down to the nearest live site that accepts writes, if there is one. */
function movedOn(customer: CityPicture, { sites, view }: PodPicture): CityPicture {
  const living = sites.filter(isHere);
  if (living.some(({ id }) => id === customer.servedBy)) return customer;
  const writing = living.filter(({ id }) => everySiteWrites(view.cluster.mode) || id === view.primary);
  return { ...customer, servedBy: nearest(writing, customer)?.id ?? customer.servedBy };
}

function inLobby(city: CityPicture): MapCity {
  const { city: name, site, isBot } = city;
  const says = `${name}, here${botWords(isBot)}`;
  return { ...placeOf({ ...city, id: site }), state: "learner", says, isBot };
}

const botWords = (isBot: boolean) => (isBot ? ", a bot" : "");

type Placed = { readonly id: string; readonly city: string; readonly lat: number; readonly lon: number };
const placeOf = ({ id, city, lat, lon }: Placed) => ({ id, name: city, lat, lon });

/** With a single server, the other sites are its clients and not cluster members. */
function isMember({ id }: SitePicture, { view }: PodPicture): boolean {
  return view.members.includes(id);
}

function servedBy(customer: CityPicture, pod: PodPicture): string {
  const server = pod.sites.find(({ id }) => id === customer.servedBy);
  return server === undefined ? "" : ` of ${server.city}`;
}

/** One link from each replica to its side's primary. A side without exactly one primary has none. */
function copyLinks(sites: readonly SitePicture[], leaders: readonly string[], pod: PodPicture): MapLink[] {
  const parted = pod.sides;
  const sides = parted.length > 0 ? parted : [{ cities: sites.map(({ id }) => id), leaders }];
  const leaderOf = new Map(
    sides.flatMap((side) =>
      side.cities.map((city) => [city as string, side.leaders.length === 1 ? side.leaders[0] : undefined]),
    ),
  );
  return sites.flatMap((site) => {
    const leader = sites.find(({ id }) => id === leaderOf.get(site.id));
    if (leader === undefined || leader.id === site.id || !isHere(site) || site.isUnreachable) return [];
    const isCut = pod.faults.links.some(
      ({ from, to, condition }) =>
        (condition.cut || condition.pulled) &&
        ((from === site.id && to === leader.id) || (from === leader.id && to === site.id)),
    );
    return { from: site.id, to: leader.id, look: !isHere(leader) ? "waits" : isCut ? "cut" : "copies" };
  });
}

function customerLinks(customers: readonly CityPicture[]): MapLink[] {
  return customers.flatMap(({ site, servedBy: server }) =>
    server === null ? [] : { from: site, to: server, look: "serves" },
  );
}
