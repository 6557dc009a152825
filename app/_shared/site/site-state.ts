import { isLearner } from "@/lib/protocol/deciders";
import { type FaultState, isSevered, noFaults } from "@/lib/protocol/faults";
import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";
import type { Presence } from "@/lib/protocol/lab/situation";
import type { PodSiteSnapshot } from "@/lib/protocol/lab/snapshot";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import type { Role, Status, View } from "@/lib/protocol/view";
import { absenceOf } from "./presence";

/** A site's role and status, reduced to the one symbol that represents it. */
export type SiteState =
  | "primary"
  | "replica"
  /** A non-voting replica. */
  | "learner"
  /** A client that stores no data and is served by another site. */
  | "customer"
  | "syncing"
  | "suspect"
  | "diverged"
  | "dead"
  | "empty";

/** Raft has a leader and followers, a quorum only replicas, and active-active only active sites. A cold standby stores backups. */
export type MarkVariant = "raft" | "leaderless" | "active" | "cold" | "coordinator";

export function markVariantOf({
  cluster: { mode, standby },
}: Pick<View, "cluster">): MarkVariant | undefined {
  if (mode === "consensus") return "raft";
  if (mode === "quorum") return "leaderless";
  if (mode === "active-active") return "active";
  return mode === "active-passive" && standby === "cold" ? "cold" : undefined;
}

export const stateByRole: Record<Role, SiteState> = {
  primary: "primary",
  replica: "replica",
  candidate: "syncing",
  fenced: "suspect",
  rebuilding: "syncing",
};

type ShownSite = { readonly role: Role; readonly status: Status; readonly presence?: Presence };

/**
 * Being down takes precedence over role. A partitioned site keeps its role's symbol, because the map's background
 * already shows the sides.
 */
export function siteStateOf({ role, status, presence }: ShownSite): SiteState {
  if (presence === "unreachable") return "dead";
  // It is running, although the coordinator has not heard from it yet.
  if (presence === "reconnecting") return "syncing";
  const byStatus: Record<Status, SiteState> = {
    alive: stateByRole[role],
    partitioned: stateByRole[role],
    diverged: stateByRole[role],
    suspect: role === "primary" ? "primary" : "suspect",
    asleep: "dead",
    dead: "dead",
    empty: "empty",
  };
  return byStatus[status];
}

/** Like `siteStateOf`, but uses the view to distinguish learners and non-members from replicas. */
export function siteStateIn(site: ShownSite & Pick<PodSiteSnapshot, "id">, view: View): SiteState {
  const state = siteStateOf(site);
  if (state !== "replica") return state;
  if (!view.members.includes(site.id)) return "customer";
  return isLearner(site.id, view) ? "learner" : "replica";
}

type DescribedPod = { readonly view: View; readonly faults?: FaultState | undefined };

/** "Mumbai, primary, epoch 3", followed by the status unless the site is alive. */
export function describeSite(site: SeatPod["sites"][number], pod: DescribedPod): string {
  const vote = isLearner(site.id, pod.view) ? ", non-voting" : "";
  return `${site.city}, ${describeSiteStatus(site, pod)}${vote}`;
}

const detectorTerms: Partial<Record<Presence, Status>> = {
  silent: "suspect",
  crashed: "dead",
  "not-connected": "dead",
};

/** Role, epoch and status, without the city's name. */
export function describeSiteStatus(
  site: Pick<PodSiteSnapshot, "id" | "role" | "status" | "epoch" | "presence">,
  { view, faults = noFaults }: DescribedPod,
): string {
  const { mode } = view.cluster;
  if (site.presence === "empty") return "nobody here yet";
  const reachesPeers = view.members.every((peer) => !isSevered(faults, site.id, peer));
  const hasLostOnlyCoordinator =
    site.status === "partitioned" && reachesPeers && isSevered(faults, site.id, "coordinator");
  const reach = hasLostOnlyCoordinator ? "cut off from the coordinator" : site.status;
  const status = detectorTerms[site.presence] ?? absenceOf(site) ?? reach;
  return `${roleTerm(site.role, mode)}, ${epochTerm(mode)} ${site.epoch}${status === "alive" ? "" : `, ${status}`}`;
}

/** CSS classes for each state; `ink` is for the glyph. */
export const stateColours: Record<SiteState, { fill: string; stroke: string; ink: string }> = {
  primary: { fill: "fill-primary", stroke: "stroke-primary", ink: "fill-primary-ink" },
  replica: { fill: "fill-replica", stroke: "stroke-replica", ink: "fill-replica-ink" },
  learner: { fill: "fill-replica", stroke: "stroke-replica", ink: "fill-replica-ink" },
  customer: { fill: "fill-canvas", stroke: "stroke-text", ink: "fill-text" },
  syncing: { fill: "fill-replica", stroke: "stroke-replica", ink: "fill-replica-ink" },
  suspect: { fill: "fill-suspect", stroke: "stroke-suspect", ink: "fill-suspect-ink" },
  diverged: { fill: "fill-diverged", stroke: "stroke-diverged", ink: "fill-diverged-ink" },
  dead: { fill: "fill-none", stroke: "stroke-dead", ink: "fill-dead" },
  empty: { fill: "fill-none", stroke: "stroke-outline", ink: "fill-outline" },
};

export const stateLegend: Record<SiteState, string> = {
  primary: "primary or leader: accepts writes",
  replica: "replica: holds a copy of the data",
  learner: "learner: a non-voting replica",
  customer: "client: stores no data",
  syncing: "catching up",
  suspect: "suspected: heartbeats are missing",
  diverged: "lost writes",
  dead: "down or unreachable",
  empty: "vacant",
};
