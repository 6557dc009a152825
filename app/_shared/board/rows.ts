/** Arranges a pod's sites into the board's sections and rows. */

import { everySiteWrites, isDecidedBySites, isLearner } from "@/lib/protocol/deciders";
import { isSevered } from "@/lib/protocol/faults";
import { capitalise, formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import { sideTints } from "../mechanisms/parts";
import { absenceOf } from "../site/presence";

export type BoardRow = {
  /** Several, where a large cluster's equal rows are grouped. */
  readonly sites: readonly [PodSiteSnapshot, ...PodSiteSnapshot[]];
  readonly role: string;
  readonly note: { readonly text: string; readonly isAtRisk?: true } | null;
};

export type BoardSection = {
  /** Null for a cluster that is whole. */
  readonly name: string | null;
  readonly status: string;
  readonly tint: string;
  readonly rows: readonly BoardRow[];
};

export const isAway = ({ presence }: PodSiteSnapshot) =>
  !["running", "paused", "reconnecting", "empty"].includes(presence);

export function boardSectionsOf(
  pod: PodSnapshot,
  cities: readonly CitySnapshot[],
  maxRows: number,
): readonly BoardSection[] {
  const { sides, faults } = pod;
  const seated = pod.sites.filter(({ presence }) => presence !== "empty");
  const here = seated.filter((site) => !isAway(site));
  const away = seated.filter(isAway);
  const hasCoordinator = ({ id }: PodSiteSnapshot) => !isSevered(faults, id, "coordinator");

  function rowsOf(sites: readonly PodSiteSnapshot[]): readonly BoardRow[] {
    const rows = new Map<string, BoardRow>();
    for (const site of sites) {
      const row = { role: roleOf(site, pod), note: riskOf(site, pod) ?? lagOf(site, sites, pod) };
      const key = seated.length > maxRows ? JSON.stringify([row, site.holding]) : site.id;
      rows.set(key, { ...row, sites: [...(rows.get(key)?.sites ?? []), site] });
    }
    return [...rows.values()];
  }

  const ofSides = sides.map((side, i) => {
    const sites = here.filter(({ id }) => side.cities.includes(id));
    const status = [
      describeClients(cities.filter(({ site }) => side.cities.includes(site))),
      !everySiteWrites(pod.view.cluster.mode) &&
        !isDecidedBySites(pod.view.cluster) &&
        !sites.some(hasCoordinator) &&
        "cut off from the coordinator",
      side.why !== null && "cannot write",
    ];
    return {
      name: side.name,
      status: status.filter(Boolean).join(", "),
      tint: sideTints[i % sideTints.length] ?? "",
      rows: rowsOf(sites),
    };
  });
  const others = here.filter(({ id }) => !sides.some((side) => side.cities.includes(id)));
  return [
    ...ofSides,
    {
      name: null,
      status: sides.length === 0 ? describeClients(cities) : "",
      tint: "bg-surface inset-ring inset-ring-line",
      rows: rowsOf(others),
    },
    {
      name: capitalise([...new Set(away.map(absenceOf))].join(" or ")),
      status: "",
      tint: "bg-sunken",
      rows: rowsOf(away),
    },
  ].filter(({ rows }) => rows.length > 0);
}

function describeClients(cities: readonly CitySnapshot[]): string {
  const count = cities.reduce((sum, { clients, part }) => sum + (clients ?? Number(part === "customer")), 0);
  return count === 0 ? "" : formatCount(count, "client");
}

function roleOf(site: PodSiteSnapshot, { view, nowMs }: PodSnapshot): string {
  const { id, role, epoch, lastSeenMs } = site;
  const { mode } = view.cluster;
  if (isAway(site))
    return lastSeenMs === undefined ? `${absenceOf(site)}` : `last seen ${formatAge(nowMs - lastSeenMs)} ago`;
  if (!view.members.includes(id)) return "spare";
  const leads = role === "primary" && !everySiteWrites(mode);
  const parts = [
    isLearner(id, view) ? "learner" : roleTerm(role, mode),
    leads && `${epochTerm(mode)} ${epoch}`,
    absenceOf(site),
  ];
  return parts.filter(Boolean).join(", ");
}

const formatAge = (ms: number) =>
  ms < 120_000 ? `${Math.max(0, Math.round(ms / 1000))} s` : `${Math.floor(ms / 60_000)} min`;

function newestPrimaryOf(sites: readonly PodSiteSnapshot[]): PodSiteSnapshot | undefined {
  return sites
    .filter((site) => site.role === "primary" && !isAway(site))
    .toSorted((a, b) => b.epoch - a.epoch)[0];
}

/** Entries of an earlier epoch that the newest primary did not inherit. */
function riskOf({ holding }: PodSiteSnapshot, { sites, situation }: PodSnapshot): BoardRow["note"] {
  const primary = newestPrimaryOf(sites);
  const inherited = primary?.holding?.log?.inherited;
  const end = holding?.log?.end;
  if (
    end === undefined ||
    inherited === undefined ||
    end.epoch >= inherited.epoch ||
    end.lsn <= inherited.lsn
  )
    return null;
  // Only while both primaries accept writes is it still open whose will be discarded.
  const fate = situation.is === "split-brain" ? "at risk" : `not on ${primary?.city}`;
  return { text: `${formatCount(end.lsn - inherited.lsn, "write")} ${fate}`, isAtRisk: true };
}

/** A site is compared with the primary of its own `side`, if that has one. */
function lagOf(site: PodSiteSnapshot, side: readonly PodSiteSnapshot[], pod: PodSnapshot): BoardRow["note"] {
  const { log, writes } = site.holding ?? {};
  if (isAway(site) || !pod.view.members.includes(site.id)) return null;
  const behind = (count: number, ...unit: [string, string?]) =>
    count > 0 ? { text: `${formatCount(count, ...unit)} behind` } : null;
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
    ? { text: `${end.lsn - committed} not ${site.role === "primary" ? "committed" : "applied"}` }
    : behind(count, "entry", "entries");
}
