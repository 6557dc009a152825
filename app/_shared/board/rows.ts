/** Arranges a pod's sites into the board's sections and rows. */

import { everySiteWrites, isDecidedBySites, isLearner } from "@/lib/protocol/deciders";
import { isSevered } from "@/lib/protocol/faults";
import { formatCount, onlineSide } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import { totalIn } from "@/lib/protocol/lab/since";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import { sideTintOf } from "../mechanisms/parts";
import { namesOf } from "../site/names";
import { absenceOf, mayBeWriting } from "../site/presence";

type Sites = readonly [PodSiteSnapshot, ...PodSiteSnapshot[]];

export type BoardRow = {
  readonly sites: Sites;
  /** The sites that the figures are taken from. The first one's data is drawn. */
  readonly shown: Sites;
  readonly name: string;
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

/** The sites of a side are `together`. The others only share a section. */
type Group = Omit<BoardSection, "rows"> & {
  readonly sites: readonly PodSiteSnapshot[];
  readonly isTogether: boolean;
};

export const isAway = ({ presence }: PodSiteSnapshot) =>
  !["running", "paused", "reconnecting", "empty"].includes(presence);

/** The most rows to draw, although every section gets one. With `each-site`, no sites share a row. */
export type RowLimit = number | "each-site";

/** An act's rows leave out epochs and ages. */
export function boardSectionsOf(
  pod: PodSnapshot,
  cities: readonly CitySnapshot[],
  limit: RowLimit,
  isAct = false,
): readonly BoardSection[] {
  const groups = groupsOf(pod, cities).filter(({ sites }) => sites.length > 0);
  const siteCount = groups.flatMap(({ sites }) => sites).length;
  const maxRows = limit === "each-site" ? siteCount : limit;
  // In a merge, it is the sides that differ.
  const isMerge = pod.view.cluster.mode === "active-active" && pod.since !== undefined;
  const isBySide = limit !== "each-site" && isAct && isMerge && pod.since?.unit === "vote" && !pod.live;
  const rows = groups.map(({ sites, isTogether }) =>
    siteCount > maxRows || (isBySide && isTogether)
      ? byKind(sites, pod, isTogether)
      : sites.map((site): Sites => [site]),
  );
  while (rows.flat().length > Math.max(maxRows, groups.length)) {
    const longest = rows.reduce((a, b) => (b.length >= a.length ? b : a));
    const [first, ...others] = longest.splice(-2).flat();
    if (first) longest.push([first, ...others]);
  }
  // An act or a merge compares the sides, so only the sites that are apart get the spare rows.
  const splittable = rows.filter((_, i) => !(isAct || isMerge) || !groups[i]?.isTogether);
  while (rows.flat().length < maxRows && splitOneRow(splittable, isAct ? maxRowsApart : maxRows));
  return groups.map(({ name, status, tint, sites: side, isTogether }, i) => ({
    name: rows[i]?.length === 1 ? null : name,
    status,
    tint,
    rows: (rows[i] ?? []).map((sites, at) => {
      const [site = sites[0], ...others] = inOrderOfData(sites, pod, isTogether);
      // Connected sites report at different moments, which is no difference worth showing beside a fault's.
      const isMerging = isTogether && isBySide && at > 0;
      const shown: Sites = isTogether && pod.since && !isMerging ? [site] : [site, ...others];
      const row = { sites, shown, lag: null };
      if (sites.length === 1)
        return {
          ...row,
          name: site.city,
          role: roleOf(site, pod, isAct),
          lag: lagOf(site, isTogether ? side : sites, pod),
        };
      const count = `${sites.length} ${at === 0 ? "sites" : "more"}`;
      if (name !== null && sites.length === side.length) return { ...row, name, role: count };
      if (
        isTogether &&
        pod.view.cluster.mode === "active-active" &&
        sites.every(({ presence }) => presence !== "paused")
      )
        return { ...row, name: count, role: isMerging ? "merging" : "connected" };
      if (isBySide && !isTogether && sites.every(({ presence }) => presence === "running"))
        return { ...row, name: count, role: "active sites" };
      const roles = new Set(
        sites.map((each) =>
          isAway(each) ? roleOf(each, pod, true) : roleTerm(each.role, pod.view.cluster.mode),
        ),
      );
      return { ...row, name: count, role: [...roles].slice(0, 2).join(" or ") };
    }),
  }));
}

/** Gives one more site a row of its own, in the section that has the fewest rows. Returns false if none can have one. */
function splitOneRow(sections: readonly Sites[][], maxRowsEach: number): boolean {
  for (const rows of sections.toSorted((a, b) => a.length - b.length)) {
    const at = rows.findIndex(({ length }) => length > 1);
    const [first, second, ...others] = rows[at] ?? [];
    if (!first || !second || rows.length >= maxRowsEach) continue;
    rows.splice(at, 1, [first], [second, ...others]);
    return true;
  }
  return false;
}

/** The site that has seen the most writes comes first. Among sites that are apart, no bar may stand for an unknown one. */
function inOrderOfData(sites: readonly PodSiteSnapshot[], { since }: PodSnapshot, isTogether: boolean) {
  function weightOf({ id }: PodSiteSnapshot): number {
    const row = since?.rows.find(({ site }) => site === id);
    if (row?.isUnknown) return isTogether ? -1 : Number.MAX_SAFE_INTEGER - totalIn(row);
    return row?.parts.reduce((sum, { count }) => sum + count, row.before) ?? -1;
  }
  return sites.toSorted((a, b) => weightOf(b) - weightOf(a));
}

const maxRowsApart = 3;
const maxSides = 4;

function groupsOf(pod: PodSnapshot, cities: readonly CitySnapshot[]): readonly Group[] {
  const { faults, view } = pod;
  const seated = pod.sites.filter(({ presence }) => presence !== "empty");
  const here = seated.filter((site) => !isAway(site));
  const away = seated.filter(isAway);
  const sides =
    pod.sides.length > maxSides
      ? pod.sides.toSorted((a, b) => b.cities.length - a.cities.length).slice(0, 1)
      : pod.sides;
  const isWhole = pod.sides.length < 2;
  const hasOffline = away.some((site) => mayBeWriting(site, pod));
  const isCoordinated = !everySiteWrites(view.cluster.mode) && !isDecidedBySites(view.cluster);
  const onlyIsolated = everySiteWrites(view.cluster.mode) && faults.isolated.length === pod.sides.length - 1;
  const ofSides = (isWhole ? [] : sides).map((side, i) => {
    const sites = here.filter(({ id }) => side.cities.includes(id));
    const status = [
      describeClients(cities.filter(({ site }) => side.cities.includes(site))),
      isCoordinated &&
        sites.every(({ id }) => isSevered(faults, id, "coordinator")) &&
        "cut off from the coordinator",
      side.why !== null && "cannot write",
    ];
    return {
      name: sites.length > 1 && onlyIsolated ? onlineSide : side.name,
      status: status.filter(Boolean).join(", "),
      tint: sideTintOf(i),
      sites,
      isTogether: true,
    };
  });
  const others = here.filter((site) => !ofSides.some(({ sites }) => sites.includes(site)));
  const connected = {
    name: hasOffline ? onlineSide : null,
    status: describeClients(cities),
    tint: hasOffline ? "bg-ice" : "bg-surface inset-ring inset-ring-line",
  };
  const apart = { name: pod.sides.length > maxSides ? "Other sides" : null, status: "", tint: "bg-sand" };
  return [
    ...ofSides,
    { ...(isWhole ? connected : apart), sites: others, isTogether: isWhole },
    {
      name: null,
      status: "",
      tint: hasOffline && isWhole ? "bg-sand" : "bg-sunken",
      sites: away,
      isTogether: false,
    },
  ];
}

/** Groups the sites that play the same part, with those that most need a row of their own first. */
function byKind(sites: readonly PodSiteSnapshot[], pod: PodSnapshot, isTogether: boolean): Sites[] {
  const { view, since } = pod;
  const rowOf = (id?: string) => since?.rows.find(({ site }) => site === id);
  const merged = new Set(rowOf(inOrderOfData(sites, pod, true)[0]?.id)?.parts.map(({ side }) => side));
  const hasLog = !everySiteWrites(view.cluster.mode);
  function rankOf({ id, role, presence }: PodSiteSnapshot): number {
    const { parts = [], isUnknown = false } = rowOf(id) ?? {};
    // A phone that is back keeps a row of its own until the others have its writes.
    if (
      !hasLog &&
      isTogether &&
      (isUnknown || parts.some(({ side }) => side !== undefined && !merged.has(side)))
    )
      return Number.MAX_SAFE_INTEGER;
    const reasons = [
      hasLog && role === "primary",
      hasLog && parts.some(({ state }) => state !== "kept"),
      presence === "paused" || presence === "crashed",
      !isLearner(id, view),
      true,
    ];
    return reasons.indexOf(true);
  }
  const kinds = new Map<number, Sites>();
  for (const site of sites) kinds.set(rankOf(site), [...(kinds.get(rankOf(site)) ?? []), site]);
  return [...kinds].sort(([a], [b]) => a - b).map(([, each]) => each);
}

function describeClients(cities: readonly CitySnapshot[]): string {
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

function newestPrimaryOf(sites: readonly PodSiteSnapshot[]): PodSiteSnapshot | undefined {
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
