import { isLearner } from "@/lib/protocol/deciders";
import type { SitePicture } from "@/lib/protocol/lab/picture";
import type { Role, Status, View } from "@/lib/protocol/view";

/** The one thing a city's shape says. */
export type SiteState =
  | "primary"
  | "replica"
  /** Holds a copy, and has no vote in what is decided. */
  | "learner"
  /** Holds nothing: another city serves it. */
  | "customer"
  | "syncing"
  | "suspect"
  | "diverged"
  | "dead"
  | "empty";

const byRole: Record<Role, SiteState> = {
  primary: "primary",
  replica: "replica",
  candidate: "syncing",
  fenced: "suspect",
  rebuilding: "syncing",
};

/**
 * Which shape stands for a site. Who is gone is first of all gone; else the shape says who leads, also in a cut
 * network, where the sides are told apart by their ground.
 */
export function siteStateOf({
  role,
  status,
  isUnreachable,
}: Pick<SitePicture, "role" | "status" | "isUnreachable">): SiteState {
  if (isUnreachable) return "dead";
  const byStatus: Record<Status, SiteState> = {
    alive: byRole[role],
    partitioned: byRole[role],
    diverged: byRole[role],
    suspect: role === "primary" ? "primary" : "suspect",
    asleep: "dead",
    dead: "dead",
    empty: "empty",
  };
  return byStatus[status];
}

/** The same for a site of a pod: who has a copy and no vote, or is no member at all, has a shape of its own. */
export function siteStateIn(
  site: Pick<SitePicture, "id" | "role" | "status" | "isUnreachable">,
  view: View,
): SiteState {
  const state = siteStateOf(site);
  if (state !== "replica") return state;
  if (!view.members.includes(site.id)) return "customer";
  return isLearner(site.id, view) ? "learner" : "replica";
}

/** A site in words: "Mumbai, primary, epoch 3", with its status added when something is the matter. */
export function siteSentence(site: SitePicture, view: View): string {
  const vote = isLearner(site.id, view) ? ", non-voting" : "";
  return `${site.city}, ${siteWords(site)}${vote}`;
}

/** The same without the city. */
export function siteWords(site: Pick<SitePicture, "role" | "status" | "epoch" | "isUnreachable">): string {
  if (site.status === "empty") return "nobody here yet";
  const matter = site.status === "alive" ? "" : `, ${site.status}`;
  return `${site.role}, epoch ${site.epoch}${site.isUnreachable ? ", unreachable" : matter}`;
}

/** Colours of a state as classes; `ink` is for a glyph on top of it. */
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

/** What each shape means, for legends. */
export const stateWords: Record<SiteState, string> = {
  primary: "primary or leader: accepts writes",
  replica: "replica: holds a copy of the data",
  learner: "learner: a non-voting replica",
  customer: "client: stores no data",
  syncing: "catching up",
  suspect: "suspected: heartbeats are missing",
  diverged: "lost writes",
  dead: "down or unreachable",
  empty: "free seat",
};
