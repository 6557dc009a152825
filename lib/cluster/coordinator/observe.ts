import { isCertified } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import { epochTerm, primaryTerm } from "../../protocol/primary-term";
import type { View } from "../../protocol/view";
import { listCities, type Member, memberOf, type PodState, type Turn, viewMembers } from "./pod";
import { issueView, nobodyClaims, noteOnce } from "./view";

/**
 * Largest credible epoch jump between reports when sites number epochs. An isolated site keeps incrementing, but a
 * forged report could claim anything.
 */
export const epochStep = 10_000;

/**
 * Where the sites elect the primary, the view repeats their claims: the one with the highest epoch counts until a
 * higher one arrives or its claimant withdraws it. A claimant that falls silent stays in the view, since no other
 * site claims to lead.
 */
export function observe(turn: Turn): void {
  const { pod } = turn;
  const { view } = pod;
  const claims = viewMembers(pod).filter((member) => isClaimant(pod, member));
  const highest = claims.reduce((most, member) => Math.max(most, epochOf(member)), view.epoch);
  if (isCertified(view.cluster)) {
    noteComponent(turn, claims, highest);
    return;
  }
  const best = claims.filter((member) => epochOf(member) === highest);
  noteTie(turn, best, highest);
  const claimant = best.find(({ site }) => site === view.primary) ?? best[0] ?? null;
  if (claimant?.site === view.primary && highest === view.epoch) return;
  if (claimant !== null) announceClaim(turn, claimant, highest);
  else if (view.primary !== null && hasWithdrawnClaim(pod, memberOf(pod, view.primary)))
    issueView(
      turn,
      { primary: null },
      `${cityOf(view.primary)} is no longer the ${primaryTerm(view.cluster.mode)}.`,
    );
}

/** Every site in the primary component is a primary, so the view mirrors their epoch and names none. */
function noteComponent(turn: Turn, claims: readonly Member[], highest: number): void {
  const { view } = turn.pod;
  const [first] = claims.filter((member) => epochOf(member) === highest);
  if (first === undefined || highest === view.epoch) return;
  const seed = view.seed === null ? null : first.site;
  const reason = `${changePrefixOf(view)}A majority of the sites formed the primary component in epoch ${highest}.`;
  issueView(turn, { epoch: highest, primary: null, seed }, reason);
}

const noComponent = "No majority of the sites has formed a primary component yet.";

/** What the pod waits for where the sites decide; null while the observed primary is well. */
export function waitingForClaim(pod: PodState): string | null {
  const { view, sites } = pod;
  if (isCertified(view.cluster)) return view.epoch === 0 ? noComponent : null;
  // A claimant with an older epoch never enters the view, but under VRRP or Sentinel it serves all the same.
  const isServed = viewMembers(pod).some((member) => member.status === "alive" && isClaimant(pod, member));
  if (isServed && view.cluster.mode !== "consensus") return null;
  if (view.primary === null) return view.epoch === 0 ? nobodyClaims : view.reason;
  const status = sites.get(view.primary)?.status ?? "empty";
  return status === "alive"
    ? null
    : `${cityOf(view.primary)} is not responding, and no other site has reported taking over.`;
}

function isClaimant({ view }: PodState, { report, left }: Member): boolean {
  return !left && report?.role === "primary" && report.generation === view.generation && report.epoch > 0;
}

function epochOf({ report }: Member): number {
  return report?.epoch ?? 0;
}

/** True if the site has left, restarted or reported another role. */
function hasWithdrawnClaim({ incumbent }: PodState, { left, report, incarnation }: Member): boolean {
  if (left || (incumbent !== null && incarnation > incumbent.incarnation)) return true;
  return report !== null && report.role !== "primary";
}

function announceClaim(turn: Turn, { site, incarnation }: Member, epoch: number): void {
  const { pod } = turn;
  const seed = pod.view.seed === null ? null : site;
  pod.incumbent = { primary: site, incarnation, diskLost: false };
  const { failover, mode } = pod.view.cluster;
  // The first primary of a Sentinel cluster is configured. Only an election starts a later epoch.
  const byMonitors = epoch > Math.max(1, pod.view.epoch) ? "The monitors promoted it." : "";
  const how =
    mode === "consensus"
      ? "A majority of the sites voted for it."
      : failover === "votes"
        ? byMonitors
        : "It hears from no site with a higher priority.";
  issueView(
    turn,
    { epoch, primary: site, seed },
    `${changePrefixOf(pod.view)}${cityOf(site)} took over in ${epochTerm(mode)} ${epoch}. ${how}`.trimEnd(),
  );
}

/** Prefix that names a configuration change in the first epoch after it. */
function changePrefixOf({ epoch, change }: View): string {
  return change !== null && epoch <= change.above ? `${change.words}. ` : "";
}

function noteTie(turn: Turn, best: readonly Member[], epoch: number): void {
  noteOnce(turn, "tie", best.length < 2 ? null : tieOf(best, epoch));
}

function tieOf(best: readonly Member[], epoch: number): string {
  const names = listCities(best);
  return `Split brain: ${names} each claim to be the primary in epoch ${epoch}.`;
}
