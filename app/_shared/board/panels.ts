/** Arranges a pod's sites into panels, which stand side by side like the sides of the room. */

import { connectedComponents } from "@/lib/cluster/faults/sides";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { formatCount } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { HandStep } from "@/lib/protocol/lab/hand-step";
import { roomSideNames } from "@/lib/protocol/lab/room";
import { countIn } from "@/lib/protocol/lab/since";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { namesOf } from "../site/names";
import { absenceOf, mayBeWriting } from "../site/presence";
import { describeClients, isAway, newestPrimaryOf, obstaclesOf, occupiedSitesOf, sideOf } from "./rows";

type Sites = readonly PodSiteSnapshot[];

/** What the students of some sites were asked to do, and those of them that have not yet. */
export type Asked = Pick<HandStep, "do" | "sites"> & { readonly waiting: readonly SiteId[] };

export type Panel = {
  readonly name: string;
  readonly caption: string;
  /** The index of its side of the partition. Null if it is not one. */
  readonly side: number | null;
  /** In alphabetical order, which no fault changes. */
  readonly sites: Sites;
  /** The sites that are cut off from the rest of it. */
  readonly isolated: Sites;
  /** The site whose data stands for it. Null if every site has other data. */
  readonly shown: PodSiteSnapshot | null;
};

/** A small class has its rows side by side if its seating is known, unless a partition divides it otherwise. */
export function boardLayoutOf(pod: PodSnapshot, maxRows: number): "rows" | "seated-rows" | "tiles" {
  const sites = occupiedSitesOf(pod);
  if (sites.length > maxRows) return "tiles";
  const seatingOf = (among: Sites) => [...new Set(among.map(({ side }) => side))].sort().join();
  const onSides = pod.sides.map(({ cities }) => seatingOf(sites.filter(({ id }) => cities.includes(id))));
  const followsAisle = onSides.length === 0 || onSides.sort().join(" ") === "left right";
  return seatingOf(sites) === "left,right" && followsAisle ? "seated-rows" : "rows";
}

export function boardPanelsOf(
  pod: PodSnapshot,
  cities: readonly CitySnapshot[],
  asked?: Asked,
): readonly Panel[] {
  const groups = groupsOf(pod).map((sites) => {
    const isolated = sites.length > 1 ? sites.filter((site) => isAlone(site, pod)) : [];
    const connected = sites.filter((site) => !isAway(site) && !isolated.includes(site));
    return { sites, isolated, connected, side: connected[0] && sideOf(connected[0], pod) };
  });
  const isSplit = new Set(groups.flatMap(({ side }) => side ?? [])).size > 1;
  return groups.map(({ sites, isolated, connected, side }) => {
    const own = isSplit ? side : undefined;
    const ids: readonly string[] = sites.map(({ id }) => id);
    const clients = cities.filter(({ site, servedBy }) =>
      own ? own.cities.includes(site) : groups.length === 1 || ids.includes(servedBy ?? site),
    );
    const [seating, other] = new Set(sites.map((site) => site.side));
    const name = own?.name ?? (seating && !other && roomSideNames[seating]);
    const count = formatCount(sites.length, "site");
    const caption = [
      (asked && describeAsked(sites, pod, asked)) || describeAbsent(sites, isolated, pod) || (name && count),
      describeClients(clients),
      ...(side ? obstaclesOf(side, pod) : []),
    ];
    return {
      name: name || count,
      caption: caption.filter(Boolean).join(", "),
      side: own ? pod.sides.indexOf(own) : null,
      sites,
      isolated,
      shown: shownAmong(connected, sites, pod),
    };
  });
}

function isAlone(site: PodSiteSnapshot, pod: PodSnapshot): boolean {
  const { cities = [] } = sideOf(site, pod) ?? {};
  return !isAway(site) && pod.sites.filter(({ id }) => cities.includes(id)).length === 1;
}

/**
 * The sides of a partition or else of the room, from left to right. A site that is cut off on its own stays where it
 * was. The injected faults come first, because `pod.sides` leaves out a side whose sites have all stopped.
 */
function groupsOf(pod: PodSnapshot): readonly Sites[] {
  const sites = occupiedSitesOf(pod).toSorted((a, b) => a.city.localeCompare(b.city, "en"));
  const ids = sites.map(({ id }) => id);
  const sharedIn = (sides: readonly (readonly string[])[]) =>
    sides.map((side) => sites.filter(({ id }) => side.includes(id))).filter(({ length }) => length > 1);
  const sides = [connectedComponents(pod.faults, ids), pod.sides.map(({ cities }) => cities)]
    .map(sharedIn)
    .find(({ length }) => length > 1);
  if (sides === undefined)
    return [undefined, "left", "right"]
      .map((side) => sites.filter((site) => site.side === side))
      .filter(({ length }) => length > 0);
  // Without seating, the class is split by longitude.
  const placeOf = ({ side, lon }: PodSiteSnapshot) => (side ? Number(side === "right") : lon);
  const middleOf = (side: Sites) => side.reduce((sum, site) => sum + placeOf(site), 0) / side.length;
  const distance = (site: PodSiteSnapshot, side: Sites) =>
    side.includes(site) ? -1 : Math.min(...side.map((each) => Math.abs(placeOf(each) - placeOf(site))));
  const nearestTo = (site: PodSiteSnapshot) =>
    sides.toSorted((a, b) => distance(site, a) - distance(site, b))[0];
  return sides
    .toSorted((a, b) => middleOf(a) - middleOf(b))
    .map((side) => sites.filter((site) => nearestTo(site) === side));
}

/** The primary, or else the site that has seen the most writes. */
function shownAmong(connected: Sites, all: Sites, pod: PodSnapshot): PodSiteSnapshot | null {
  const hasLog = !everySiteWrites(pod.view.cluster.mode);
  if (connected.length === 0 && !hasLog && all.length > 1) return null;
  function writesAt({ id, holding }: PodSiteSnapshot): number {
    if (pod.since === undefined)
      return holding?.log?.end.lsn ?? holding?.writes ?? Number(holding?.value ?? -1);
    const row = pod.since.rows.find(({ site }) => site === id);
    if (row === undefined || (row.isUnknown && connected.length > 0)) return -1;
    return row.parts.reduce((sum, { count }) => sum + count, row.before);
  }
  // The data of a site that is reconnecting is from its last heartbeat.
  const heard = connected.filter(({ presence }) => presence !== "reconnecting");
  const current = heard.length > 0 ? heard : connected;
  const [fullest = null] = (current.length > 0 ? current : all).toSorted((a, b) => writesAt(b) - writesAt(a));
  return (hasLog ? newestPrimaryOf(current) : undefined) ?? fullest;
}

function describeAbsent(sites: Sites, isolated: Sites, pod: PodSnapshot): string {
  const states = sites.flatMap((site) => {
    if (isolated.includes(site)) return "cut off";
    return mayBeWriting(site, pod) ? "offline" : (absenceOf(site) ?? []);
  });
  return [...new Set(states)]
    .sort()
    .map(
      (state, i) =>
        `${states.filter((each) => each === state).length}${i === 0 ? ` of ${sites.length}` : ""} ${state}`,
    )
    .join(", ");
}

/** How far the students are, and who has taken over. Empty if neither concerns these sites. */
function describeAsked(sites: Sites, pod: PodSnapshot, asked: Asked): string {
  const own = sites.filter(({ id }) => asked.sites.includes(id));
  const done = own.filter(({ id }) => !asked.waiting.includes(id));
  // A student who has closed their tab may have opened it again.
  const { length } = asked.do === "crash" ? done.filter(isAway) : done;
  const state = { crash: "down", isolate: "offline" }[asked.do as string] ?? "back";
  const among = own.length < sites.length ? `the ${own.length} asked` : own.length;
  const { site, after = [] } = pod.since?.promoted ?? {};
  const successor = sites.find((each) => each.id === site && !isAway(each));
  return [
    own.length > 0 && `${length} of ${among} ${length === 1 ? "is" : "are"} ${state}`,
    successor && after[0] && `${successor.city} took over from ${namesOf(pod)(after[0])}`,
  ]
    .filter(Boolean)
    .join(", ");
}

const maxRowsBesideTiles = 3;

/** The sites that have a row as well as a tile, because no panel's bar shows their data or they need buttons. */
export function featuredSitesOf(
  pod: PodSnapshot,
  panels: readonly Panel[],
  { asked, hasButtons }: { readonly asked?: Asked | undefined; readonly hasButtons: boolean },
): Sites {
  const hasLog = !everySiteWrites(pod.view.cluster.mode);
  const sites = occupiedSitesOf(pod);
  const isolated = panels.flatMap((panel) => panel.isolated);
  const primaries = hasLog ? sites.filter(({ role }) => role === "primary") : [];
  function lossAt({ id }: PodSiteSnapshot): number {
    const { parts = [] } = pod.since?.rows.find(({ site }) => site === id) ?? {};
    return countIn(parts, "lost", "only-here");
  }
  const drawnLoss = Math.max(0, ...panels.flatMap(({ shown }) => (shown ? lossAt(shown) : [])));
  const wasPrimary = ({ id }: PodSiteSnapshot) => Number(pod.since?.promoted?.after.includes(id) ?? false);
  const losers = hasLog ? sites.filter((site) => lossAt(site) > drawnLoss) : [];
  // A few of many would be an arbitrary choice, and their rows would come and go.
  const ifFew = (some: Sites) =>
    Math.max(some.length, asked?.sites.length ?? 0) > maxRowsBesideTiles ? [] : some;
  const featured = new Set([
    ...losers.toSorted((a, b) => lossAt(b) - lossAt(a) || wasPrimary(b) - wasPrimary(a)).slice(0, 1),
    ...primaries.filter((site) => hasButtons || isolated.includes(site) || mayBeWriting(site, pod)),
    ...ifFew(isolated),
    ...(hasButtons ? ifFew(sites.filter(isAway)) : []),
  ]);
  return [...featured].slice(0, maxRowsBesideTiles);
}
