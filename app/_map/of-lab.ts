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
 * What the map shows of a class's cities and of the pod they work in. Without a pod, in the lobby, everybody is
 * simply there; without a class's cities, in a lab without a lesson, the pod's own sites are the map.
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
  // Where every city takes writes, that some are still on their way there makes no leaders of the others.
  const isLed = !everySiteWrites(pod.view.cluster.mode);
  // Whoever can save nothing leads nobody, whatever it still believes.
  const silent = pod.sides.flatMap((side) => (side.canWrite ? [] : side.cities));
  const isOut = pod.outage !== null && pod.outage.firstOkMs === null;
  const cutOff = undrawnSides(pod);
  const isOneOfFew = (site: SitePicture) =>
    isLed &&
    !isOut &&
    leaders.includes(site.id) &&
    // One city alone leads nobody; two that a cut has parted each lead their side.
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
 * Who leads now: the coordinator's word where there is one, since a city that was cut off may still think that it
 * leads; on each side of a cut whoever does so there.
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

/** A customer whose site is gone goes to the nearest living one that takes writes, once there is one. */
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

/** Where one server has everything, the other sites are no members: they hold nothing, and ask it. */
function isMember({ id }: SitePicture, { view }: PodPicture): boolean {
  return view.members.includes(id);
}

function servedBy(customer: CityPicture, pod: PodPicture): string {
  const server = pod.sites.find(({ id }) => id === customer.servedBy);
  return server === undefined ? "" : ` of ${server.city}`;
}

/** One line from each copy to whom it copies from: the one leader of its side. Where all lead there are none. */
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
