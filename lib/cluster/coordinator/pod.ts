import { must } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import type { Heartbeat } from "../../protocol/coordination/message";
import { cityOf, listOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { Position } from "../../protocol/position";
import type { Handover, Survivor } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import type { DetectorState } from "./detector";
import type { BlockedChange, CoordinatorOutput, Disk, Incumbent } from "./types";

/** What the coordinator knows of one site of the pod. */
export type Member = DetectorState & {
  readonly site: SiteId;
  /** The latest incarnation that connected; 0 before the first. */
  incarnation: number;
  connected: boolean;
  /** This incarnation sent `release` and will never act again. */
  left: boolean;
  leftMono: number;
  /** When the last few heartbeats of any incarnation arrived, oldest first. */
  readonly beatsMono: number[];
  /** The newest heartbeat of this incarnation; null while its disk's contents are unknown. */
  report: Heartbeat | null;
  /** The lease granted here that may still run, by our clock; an older incarnation may be its holder. */
  lease: { readonly incarnation: number; readonly until: number } | null;
  /** Number of the view that last demoted this site, or null. */
  demotedBy: number | null;
};

/** A planned change in progress. Writes are paused meanwhile. */
export type Change = {
  readonly plan:
    | {
        readonly kind: "configure";
        readonly cluster: Cluster;
        /** Description for the view's reason, such as "Changed ack and sync". */
        readonly description: string;
        readonly force: boolean;
      }
    | { readonly kind: "reset"; readonly cluster: Cluster | undefined }
    | { readonly kind: "recover" }
    | { readonly kind: "switchover"; readonly to: SiteId; readonly promotionReason: string };
  readonly sinceMono: number;
  /** Number of the view that pauses the writes: a site that reports it has paused. */
  readonly viewNumber: number;
};

/** A requested promotion. `orderly`: only if no write is lost. */
type WantedPrimary = {
  readonly site: SiteId;
  readonly orderly: boolean;
  readonly promotionReason: string;
  readonly recovery?: Survivor;
};

/**
 * How the preferred primary catches up: the position it has to reach next, when that was set, and
 * since when it keeps up.
 */
type CatchUpProgress = {
  readonly end: Position;
  readonly setMono: number;
  readonly keptUpSince: number | null;
};

type Vacancy = Pick<Handover, "from" | "cause"> & {
  readonly beatsMono: readonly number[];
  /** The end of the former primary's log. */
  readonly end: Position;
  /** The sites that were present to receive that log. */
  readonly witnesses: readonly SiteId[];
};

/** The whole state of one coordinator, changed in place by this folder's functions only. */
export type PodState = {
  /** Every site of the pod in order of joining; in mode `single` the view names only one of them. */
  members: readonly SiteId[];
  readonly sites: Map<SiteId, Member>;
  view: View;
  /** The synchronous standbys, as last proposed by the primary and persisted. */
  syncSet: readonly SiteId[];
  /** The current or last primary. Null while there is no acknowledged data. */
  incumbent: Incumbent | null;
  /** The disk of each site that has been sent a view since the last reset. */
  readonly disks: Map<SiteId, Disk>;
  /** Number of the view that removed the last primary and polled for positions. */
  vacatedNumber: number;
  vacatedMono: number;
  /** How the last primary came to be removed, for the trace. Null once it has a successor. */
  vacancy: Vacancy | null;
  /** True if the pod started without persisted state. */
  readonly isNew: boolean;
  /** End of the quiet period after a coordinator restart, during which no site is promoted. */
  readonly quietUntil: number;
  /** When the first site connected to a pod without data; null until then. */
  waitingSince: number | null;
  lastTick: number;
  /** How late recent ticks were, in ms: late ticks add to it, punctual ones reduce it. */
  behindMs: number;
  change: Change | null;
  blockedChange: BlockedChange | null;
  requestedPrimary: WantedPrimary | null;
  /** The incarnation that is proven to have been stopped (`stonith`), and when that was last asked for. */
  stopped: { readonly site: SiteId; readonly incarnation: number } | null;
  fenceRequestedMono: number | null;
  /** When a site last took over from one that had failed; not remembered across restarts. */
  recoveredMono: number | null;
  /** The preferred primary's catch-up progress; null while it is ineligible. */
  catchUp: CatchUpProgress | null;
  /** The last note on each subject, so that a condition that lasts is noted once. */
  readonly lastNotes: Map<string, string>;
};

/** One input being handled: its time, and the outputs so far. */
export type Turn = { readonly pod: PodState; readonly now: number; readonly outputs: CoordinatorOutput[] };

/** Throws if the site is not in this pod. */
export function memberOf(pod: PodState, site: SiteId): Member {
  return must(pod.sites.get(site), "the site must belong to this pod");
}

/** The members of the present view in their order, which also breaks ties. */
export function viewMembers(pod: PodState): readonly Member[] {
  return pod.view.members.map((site) => memberOf(pod, site));
}

/** The highest known epoch. Sites that number epochs themselves may be ahead of the view. */
export function highestEpoch({ view, sites }: PodState): number {
  return Math.max(view.epoch, ...[...sites.values()].map(({ report }) => report?.epoch ?? 0));
}

/** True for a new pod that no site has joined yet: there is no data to carry over. */
export function isUnused(pod: PodState): boolean {
  return pod.isNew && pod.waitingSince === null;
}

/** True only for the incarnation that was granted the current epoch. */
export function isCurrentPrimary({ view, incumbent }: PodState, member: Member): boolean {
  return (
    view.primary === member.site &&
    incumbent?.primary === member.site &&
    incumbent.incarnation === member.incarnation &&
    !incumbent.diskLost &&
    !member.left
  );
}

export function isGone({ status }: Member): boolean {
  return status === "dead" || status === "asleep";
}

/** True once the site has reported view `number` or later. */
export function hasAppliedView(member: Member, number: number): boolean {
  return member.report !== null && member.report.viewNumber >= number;
}

/** For example "Pune and Delhi". */
export function listCities(members: readonly Member[]): string {
  return listOf(members.map(({ site }) => cityOf(site)));
}
