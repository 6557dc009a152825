/** The board's rows, and their sections while every site has one. */

import { everySiteWrites, isDecidedBySites, isLearner } from "@/lib/protocol/deciders";
import { isSevered } from "@/lib/protocol/faults";
import { formatCount, onlineSide } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import { sideTintOf } from "../mechanisms/parts";
import { namesOf } from "../site/names";
import { absenceOf, mayBeWriting } from "../site/presence";

export type BoardRow = {
  readonly site: PodSiteSnapshot;
  readonly role: string;
  /** How far its site is behind, in words. */
  readonly lag: string | null;
};

export type BoardSection = {
  /** Null if its rows name it well enough. */
  readonly name: string | null;
  readonly status: string;
  readonly tint: string;
  readonly rows: readonly BoardRow[];
};

export const isAway = ({ presence }: PodSiteSnapshot) =>
  !["running", "paused", "reconnecting", "empty"].includes(presence);

export const occupiedSitesOf = ({ sites }: PodSnapshot) =>
  sites.filter(({ presence }) => presence !== "empty");

export const sideOf = ({ id }: PodSiteSnapshot, { sides }: PodSnapshot) =>
  sides.find(({ cities }) => cities.includes(id));

/** An act's rows leave out epochs and ages. */
export function boardRowOf(site: PodSiteSnapshot, pod: PodSnapshot, isAct: boolean): BoardRow {
  const peers = pod.sites.filter((each) => !isAway(each) && sideOf(each, pod) === sideOf(site, pod));
  return { site, role: roleOf(site, pod, isAct), lag: lagOf(site, peers, pod) };
}

/** A section for each side of the partition, and one for the sites that are away. */
export function boardSectionsOf(
  pod: PodSnapshot,
  cities: readonly CitySnapshot[],
  isAct = false,
): readonly BoardSection[] {
  const { faults, view } = pod;
  const here = occupiedSitesOf(pod).filter((site) => !isAway(site));
  const away = occupiedSitesOf(pod).filter(isAway);
  const isWhole = pod.sides.length < 2;
  const hasOffline = away.some((site) => mayBeWriting(site, pod));
  const onlyIsolated = everySiteWrites(view.cluster.mode) && faults.isolated.length === pod.sides.length - 1;
  const ofSides = (isWhole ? [] : pod.sides).map((side, i) => {
    const sites = here.filter(({ id }) => side.cities.includes(id));
    const clients = describeClients(cities.filter(({ site }) => side.cities.includes(site)));
    return {
      name: onlyIsolated ? onlineSide : side.name,
      status: [clients, ...obstaclesOf(side, pod)].filter(Boolean).join(", "),
      tint: sideTintOf(i),
      sites,
    };
  });
  const connected = {
    name: hasOffline ? onlineSide : null,
    status: describeClients(cities),
    tint: hasOffline ? "bg-ice" : "bg-surface inset-ring inset-ring-line",
  };
  return [
    ...ofSides,
    {
      ...(isWhole ? connected : { name: null, status: "", tint: "bg-sand" }),
      sites: here.filter((site) => !ofSides.some(({ sites }) => sites.includes(site))),
    },
    { name: null, status: "", tint: hasOffline && isWhole ? "bg-sand" : "bg-sunken", sites: away },
  ]
    .filter(({ sites }) => sites.length > 0)
    .map(({ name, sites, ...section }) => ({
      ...section,
      name: sites.length === 1 ? null : name,
      rows: sites.map((site) => boardRowOf(site, pod, isAct)),
    }));
}

/** What a side of a partition cannot do, in words. */
export function obstaclesOf({ cities, why }: SideSnapshot, { sites, view, faults }: PodSnapshot): string[] {
  const isCoordinated = !everySiteWrites(view.cluster.mode) && !isDecidedBySites(view.cluster);
  const own = sites.filter((site) => cities.includes(site.id) && !isAway(site));
  const isCutOff = isCoordinated && own.every(({ id }) => isSevered(faults, id, "coordinator"));
  return [...(isCutOff ? ["cut off from the coordinator"] : []), ...(why === null ? [] : ["cannot write"])];
}

export function describeClients(cities: readonly CitySnapshot[]): string {
  const count = cities.reduce((sum, { clients, part }) => sum + (clients ?? Number(part === "customer")), 0);
  return count === 0 ? "" : formatCount(count, "client");
}

function roleOf(site: PodSiteSnapshot, pod: PodSnapshot, isBrief: boolean): string {
  const { id, role, epoch, lastSeenMs } = site;
  const { view, nowMs, since } = pod;
  const { mode, standby } = view.cluster;
  if (isBrief && mayBeWriting(site, pod)) return "offline";
  if (isAway(site))
    return isBrief || lastSeenMs === undefined
      ? `${absenceOf(site)}`
      : `${absenceOf(site)}, ${formatAge(nowMs - lastSeenMs)}`;
  if (!view.members.includes(id)) return "spare";
  const { promoted } = since ?? {};
  function title(): string {
    const term = roleTerm(role, mode);
    if (isLearner(id, view)) return "learner";
    if (role === "replica" && promoted?.votedBy.includes(id) && promoted.site !== id)
      return `backed ${namesOf(pod)(promoted.site)}`;
    if (role === "replica" && mode === "active-passive" && standby === "cold") return "backups only";
    if (role !== "primary" || everySiteWrites(mode)) return term;
    if (!isBrief || mode === "consensus") return `${term}, ${epochTerm(mode)} ${epoch}`;
    return promoted?.site === id ? `new ${term}` : term;
  }
  return [title(), absenceOf(site)].filter(Boolean).join(", ");
}

const formatAge = (ms: number) =>
  ms < 120_000 ? `${Math.max(0, Math.round(ms / 1000))} s` : `${Math.floor(ms / 60_000)} min`;

export function newestPrimaryOf(sites: readonly PodSiteSnapshot[]): PodSiteSnapshot | undefined {
  return sites
    .filter((site) => site.role === "primary" && !isAway(site))
    .toSorted((a, b) => b.epoch - a.epoch)[0];
}

/** A site is compared with the primary of its own `side`, if that has one. */
function lagOf(site: PodSiteSnapshot, side: readonly PodSiteSnapshot[], pod: PodSnapshot): string | null {
  const { log, writes } = site.holding ?? {};
  if (isAway(site) || !pod.view.members.includes(site.id)) return null;
  const behind = (count: number, ...unit: [string, string?]) =>
    count > 0 ? `${formatCount(count, ...unit)} behind` : null;
  if (log === undefined)
    return writes === undefined
      ? null
      : behind(Math.max(...side.map(({ holding }) => holding?.writes ?? 0)) - writes, "write");
  const { end, committed } = log;
  const primary = newestPrimaryOf(side) ?? newestPrimaryOf(pod.sites);
  // A slow replica has entries that it has not applied, which only its own figure includes.
  const count = Math.max((primary?.holding?.log?.end.lsn ?? 0) - end.lsn, site.lagOps ?? 0);
  if (committed === undefined) return behind(count, "write");
  return end.lsn > committed
    ? `${end.lsn - committed} not ${site.role === "primary" ? "committed" : "applied"}`
    : behind(count, "entry", "entries");
}
