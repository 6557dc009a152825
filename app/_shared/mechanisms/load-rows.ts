import { loadTotalsOf } from "@/lib/analysis/results/load-totals";
import { formatDuration } from "@/lib/protocol/format";
import type { ActSiteLoad } from "@/lib/protocol/lab/act-load";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { loadOf } from "@/lib/protocol/load";
import { formatShare } from "../results/load-text";
import type { NameOf } from "../site/names";
import { siteStateOf } from "../site/site-state";

export type Work = "clients" | "replication" | "rejected" | "headroom";

/** One bar: a site, or the average of several. Loads are shares of one site's capacity. */
export type LoadRow = {
  readonly name: string;
  readonly state: ActSiteLoad["state"];
  readonly offered: number;
  readonly segments: readonly { readonly work: Work; readonly label: string; readonly load: number }[];
  readonly note: string | null;
};

/** While an act runs, a replica's lag is known only as a number of writes. */
type SiteLoad = ActSiteLoad & { readonly lagOps?: number | null };

/** The pod's current load, in the form of a result. */
export function liveLoadsOf({ sites, view }: PodSnapshot): readonly SiteLoad[] {
  const writer = view.cluster.mode === "active-active" ? "active" : "primary";
  return sites.flatMap((site): SiteLoad[] => {
    const state = siteStateOf(site);
    if (state === "dead") return [{ site: site.id, state, ...loadOf([]) }];
    if (site.load === undefined) return [];
    return [
      { site: site.id, state: state === "primary" ? writer : "replica", ...site.load, lagOps: site.lagOps },
    ];
  });
}

/** More bars would be too small to read from the back of the room. */
const maxRows = 4;
const noticeableDelayMs = 300;
const noticeableLagOps = 10;

function busiestOf(sites: readonly SiteLoad[]): SiteLoad | undefined {
  const { running, peakLoad } = loadTotalsOf(sites);
  return running.find(({ offered }) => offered === peakLoad);
}

/** A row for each site. A large cluster shows its busiest site, then the average of each kind of site. */
export function loadRowsOf(sites: readonly SiteLoad[], nameOf: NameOf): readonly LoadRow[] {
  const busiest = busiestOf(sites);
  const others = (kind: LoadRow["state"]) => sites.filter((site) => site !== busiest && site.state === kind);
  const [down, ...moreDown] = others("dead");
  const inheritedFrom = down && moreDown.length === 0 ? `${nameOf(down.site)}’s` : "others";
  const groups =
    sites.length <= maxRows
      ? sites.map((site) => [site])
      : [busiest ? [busiest] : [], ...(["primary", "active", "replica", "dead"] as const).map(others)];
  return groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { site, state } = first;
    const offered = meanOf(group, (each) => each.offered);
    return {
      name: group.length === 1 ? nameOf(site) : `${group.length} ${groupNames[state]}`,
      state,
      offered,
      segments: state === "dead" ? [] : segmentsOf(group, inheritedFrom),
      note: state === "dead" ? `down${offered > 0 ? `, was at ${formatShare(offered)}` : ""}` : noteOf(group),
    };
  });
}

/** The busiest survivor of a failure, before and after it. Null if no site failed. */
export function headroomRowsOf(sites: readonly SiteLoad[], nameOf: NameOf): readonly LoadRow[] | null {
  const busiest = busiestOf(sites);
  if (busiest?.offeredBefore === undefined || busiest.offeredBefore >= 1) return null;
  const offered = busiest.offeredBefore;
  const [after] = loadRowsOf([busiest, ...sites.filter(({ state }) => state === "dead")], nameOf);
  if (after === undefined) return null;
  const segments = [
    { work: "clients", label: "own load", load: offered },
    { work: "headroom", label: "headroom", load: 1 - offered },
  ] as const;
  return [
    { ...after, name: "Before", offered, segments, note: null },
    { ...after, name: "After" },
  ];
}

const groupNames = { primary: "others", active: "others", replica: "replicas", dead: "sites" } as const;

function meanOf(group: readonly ActSiteLoad[], measure: (site: ActSiteLoad) => number): number {
  return group.reduce((sum, site) => sum + measure(site), 0) / group.length;
}

function segmentsOf(group: readonly ActSiteLoad[], inheritedFrom: string): LoadRow["segments"] {
  const loadOfRequests = (kind: "accepted" | "rejected") =>
    meanOf(
      group,
      (site) =>
        ((site.offered - (site.replication ?? 0)) * site[kind]) / Math.max(1, site.accepted + site.rejected),
    );
  const clients = group.some((site) => site.inheritedShare) ? `own clients and ${inheritedFrom}` : "clients";
  const segments = [
    { work: "replication", label: "replication", load: meanOf(group, (site) => site.replication ?? 0) },
    { work: "clients", label: clients, load: loadOfRequests("accepted") },
    { work: "rejected", label: "rejected", load: loadOfRequests("rejected") },
  ] as const;
  return segments.filter(({ load }) => load > 0);
}

function noteOf(group: readonly SiteLoad[]): string | null {
  const { requests, lagMs } = loadTotalsOf(group);
  const waitMs = meanOf(group, (site) => site.waitMs);
  if (group.length > 1) return "on average";
  if (lagMs !== null && lagMs >= noticeableDelayMs) return `lag ${formatDuration(lagMs)}`;
  const lagOps = group[0]?.lagOps ?? 0;
  if (lagOps >= noticeableLagOps) return `${lagOps} behind`;
  if (requests === 0) return "no clients";
  return waitMs >= noticeableDelayMs ? `queue ${formatDuration(waitMs)}` : null;
}
