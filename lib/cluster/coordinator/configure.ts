import type { Cluster } from "../../protocol/cluster";
import { hasNoLog, isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import { vacate, whyTenureEnded } from "./decider";
import { restartSilenceTimers } from "./detector";
import { beginDrain, busy, isAwaited, keepsAuthority } from "./drain";
import { blockChange, changeGeneration, mayHoldMore, seedOf, whyNoSeed } from "./generation";
import { changedAxes, describeClusterChange, isAppointed, isTuning, keepsGeneration } from "./kind";
import { type Change, highestEpoch, isGone, isUnused, memberOf, type PodState, type Turn } from "./pod";
import type { CoordinatorInput } from "./types";
import { firstView, issueView } from "./view";

type Plan = Extract<Change["plan"], { kind: "configure" }>;
type Request = Extract<CoordinatorInput, { type: "configure" }>;

/** Applies a new configuration, or starts draining for it. Returns the reason for refusal, or null. */
export function configure(turn: Turn, { cluster, presets, force = false }: Request): string | null {
  const { pod } = turn;
  const before = pod.view.cluster;
  if (pod.change !== null) return busy;
  pod.blockedChange = null;
  if (changedAxes(before, cluster).length === 0) return null;
  const description = describeClusterChange(before, cluster, presets);
  const reason = `${description}.`;
  if (isUnused(pod)) {
    startOver(turn, cluster, reason);
    return null;
  }
  const plan: Plan = { kind: "configure", cluster, description, force };
  if (!keepsGeneration(before, cluster)) {
    const seed = seedOf(pod);
    if (seed === null) return `The mode cannot be changed yet. ${whyNoSeed(pod)}`;
    const atRisk = force ? [] : mayHoldMore(pod, seed, (member) => !isAwaited(member));
    if (atRisk.length > 0) return `The system cannot be changed yet. ${blockChange(pod, cluster, atRisk)}`;
    beginDrain(turn, plan, "Reconfiguring. Writes are paused until every site has caught up.");
  } else if (isTuning(before, cluster, presets)) {
    restartSilenceTimers(pod.sites.values(), turn.now);
    issueView(turn, { cluster, members: membersUnder(pod, cluster) }, reason);
  } else if (isAppointed(cluster) && livePrimaryOf(pod) === null) applyConfiguration(turn, plan);
  else beginDrain(turn, plan, "Reconfiguring. New writes are paused until pending ones finish.");
  return null;
}

/** Replaces the first view of a pod that no site has joined. */
export function startOver(turn: Turn, cluster: Cluster, reason: string): void {
  const { number: _, reason: __, ...fresh } = firstView(turn.pod.members, cluster);
  issueView(turn, fresh, reason);
}

/** Applies the new configuration in a new epoch, once writes are paused. */
export function finishConfigure(turn: Turn, plan: Plan, settled: boolean): void {
  if (keepsAuthority(turn.pod, plan)) applyConfiguration(turn, plan);
  else changeGeneration(turn, plan, settled);
}

/** Why the primary that should have stayed through the change has lost its role, or null. */
export function whyInterrupted({ pod, now }: Turn, plan: Change["plan"]): string | null {
  return keepsAuthority(pod, plan) && !isDecidedBySites(pod.view.cluster) ? whyTenureEnded(pod, now) : null;
}

/** Changes the settings without moving data. The current primary, or else the next one, starts a new epoch. */
function applyConfiguration(turn: Turn, { cluster, description }: Plan): void {
  const { pod, now } = turn;
  const before = pod.view.cluster;
  const previousEpoch = highestEpoch(pod);
  const next = {
    cluster,
    members: membersUnder(pod, cluster),
    change: { above: previousEpoch, words: description },
  };
  const serving = { ...next, phase: "serving" } as const;
  const livePrimary = livePrimaryOf(pod);
  restartSilenceTimers(pod.sites.values(), now);
  // Anti-flapping counts only recoveries under the current failover policy.
  if (cluster.failover !== before.failover) pod.recoveredMono = null;
  // Without a primary, the last recorded sync set stays valid as long as `ack` and `sync` give the same guarantee.
  if (livePrimary !== null || syncGuaranteeOf(cluster) !== syncGuaranteeOf(before)) pod.syncSet = [];
  if (isDecidedBySites(cluster)) issueView(turn, serving, `${description}. The sites start a new epoch.`);
  else if (hasNoLog(cluster))
    issueView(
      turn,
      { ...serving, epoch: previousEpoch + 1 },
      `${description}. Every site still accepts writes.`,
    );
  else if (livePrimary === null)
    vacate(turn, `${description}. The next primary will start a new epoch.`, next);
  else
    issueView(
      turn,
      { ...serving, epoch: previousEpoch + 1 },
      `${description}. ${cityOf(livePrimary)} stays primary.`,
    );
}

/** The primary, whose writes have to be paused for the change; null where there is none or it has failed. */
function livePrimaryOf(pod: PodState): SiteId | null {
  const { primary } = pod.view;
  return primary === null || isGone(memberOf(pod, primary)) ? null : primary;
}

/** A comparison key for what membership of the sync set guarantees. */
function syncGuaranteeOf({ ack, sync: { rule, count } }: Cluster): string {
  return `${ack} ${rule} ${count}`;
}

/** Under `single` only the writer is a member; the other sites are spares that nothing is copied to. */
function membersUnder({ members, view, incumbent }: PodState, cluster: Cluster): SiteId[] {
  if (cluster.mode !== "single") return members.slice();
  const only = view.primary ?? incumbent?.primary ?? members[0];
  return only === undefined ? [] : [only];
}
