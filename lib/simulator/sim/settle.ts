import type { EngineSnapshot } from "../../cluster/engine/types";
import { listRepairs } from "../../cluster/faults/reducer";
import { canonicalJson } from "../../kernel/json";
import { everySiteWrites, hasNoLog, usesConsensus, votersOf } from "../../protocol/deciders";
import { siteCondition } from "../../protocol/faults";
import { comparePositions } from "../../protocol/position";
import { placementOf } from "../../protocol/ring";
import type { Verb } from "../../protocol/verb";
import type { View } from "../../protocol/view";
import type { Plan } from "../scenario/plan";
import type { SimSite } from "./site";
import type { World } from "./world";

/** The pod has settled once it is quiescent for `requiredQuietPolls` consecutive polls. */
const pollMs = 100;
const requiredQuietPolls = 3;

/**
 * Ends a run: heals, resumes and restarts everything, then runs until quiescence or for at most `settleMs`. With
 * `healOnly`, other sites stay isolated. Returns true if the healed sites settled.
 */
export function settle(plan: Plan, world: World): boolean {
  markEndOfRun(world);
  return repairAndSettle(plan, world);
}

export function repairAndSettle(plan: Plan, world: World): boolean {
  const healed = healedHosts(plan, world);
  if (plan.healOnly !== undefined) world.healOnly(plan.healOnly);
  for (const verb of repairs(plan, world, healed)) world.perform(verb);
  let quietPolls = 0;
  // Count down instead of comparing with a deadline, which the microsecond clock might never reach exactly.
  for (let leftMs = plan.settleMs; quietPolls < requiredQuietPolls && leftMs > 0; leftMs -= pollMs) {
    world.schedule.runUntil(world.schedule.nowMs() + Math.min(leftMs, pollMs));
    // Fenced sites restart automatically.
    for (const { site } of healed.filter((host) => !host.isUp())) world.perform({ do: "restart", site });
    quietPolls = isQuiescent(world, healed) ? quietPolls + 1 : 0;
  }
  return quietPolls >= requiredQuietPolls;
}

/** Downtime is measured up to here, by whoever reads the trace. */
export function markEndOfRun({ trace }: World): void {
  trace.record("coordinator", { kind: "note", text: "The run is over.", endsRun: true });
}

/** The sites that are healed at the end of the run, in pod order. A newcomer that never arrived is not one. */
export function healedHosts({ healOnly }: Plan, { hosts }: Pick<World, "hosts">): readonly SimSite[] {
  return hosts.filter(({ site, incarnation }) => incarnation() > 0 && healOnly?.includes(site) !== false);
}

/** The verbs needed to clear the remaining faults, except clock faults. Empty for a healthy pod. */
function repairs({ healOnly }: Plan, world: World, healed: readonly SimSite[]): readonly Verb[] {
  const faults = world.faults();
  const sites = healed.map(({ site }) => ({ site, condition: siteCondition(faults, site) }));
  const isWhole = healOnly !== undefined || world.isNetworkWhole();
  const down = healed.filter((host) => !host.isUp()).map(({ site }) => site);
  return listRepairs({ faults: { sites }, isWhole, down }).filter((verb) => verb.do !== "clock");
}

/** True if all healed sites have the same view and a primary, replication has caught up, and nothing is pending. */
function isQuiescent({ clients, coordinator }: World, healed: readonly SimSite[]): boolean {
  if (clients.open() > 0) return false;
  const view = coordinator.view();
  if (view.phase !== "serving") return false;
  // In `single` mode, non-members store no data.
  const isHolder = ({ site }: SimSite) => view.cluster.mode !== "single" || view.members.includes(site);
  const holders = healed.filter(isHolder);
  const snapshots = holders.map((host) => host.snapshot());
  const isIdle =
    !isLogPending(view, snapshots) &&
    snapshots.every(
      (snapshot) =>
        snapshot.view?.number === view.number &&
        snapshot.pendingOps === 0 &&
        snapshot.role !== "rebuilding" &&
        snapshot.role !== "candidate",
    );
  if (!isIdle) return false;
  const { mode, standby } = view.cluster;
  const primary = snapshots.find(({ role }) => role === "primary");
  // A cold standby applies nothing and trails by up to a segment, so it never has the primary's data.
  if (mode === "active-passive" && standby === "cold" && primary !== undefined)
    return snapshots.every((snapshot) => follows(snapshot, primary));
  const [first] = snapshots;
  return (
    snapshots.every(
      ({ position }) =>
        position.epoch === first?.position.epoch &&
        (everySiteWrites(mode) || position.lsn === first.position.lsn),
    ) &&
    (mode === "quorum"
      ? ownersAgree(view, snapshots)
      : new Set(holders.map((host) => host.dataDigest())).size <= 1)
  );
}

/** True if the site accepts this primary and its log is a prefix of the primary's, with nothing left to rewind. */
function follows(site: EngineSnapshot, primary: EngineSnapshot): boolean {
  const { position } = site;
  return (
    site.primary === primary.site &&
    site.diverged === null &&
    comparePositions(position, primary.position) <= 0 &&
    primary.reigns.every(({ epoch, beginLsn }) => epoch <= position.epoch || beginLsn > position.lsn)
  );
}

/** True while a log has no primary, or a consensus majority has yet to commit and apply it. */
function isLogPending({ cluster, members }: View, snapshots: readonly EngineSnapshot[]): boolean {
  const voters = votersOf({ cluster, members });
  const healedVoters = snapshots.filter(({ site }) => voters.includes(site));
  const isMinority = usesConsensus(cluster) && 2 * healedVoters.length <= voters.length;
  if (hasNoLog(cluster) || isMinority) return false;
  // Under certification every site is a primary, and one of them must also order the writes.
  if (!snapshots.some(({ role, site, primary }) => role === "primary" && primary === site)) return true;
  return cluster.mode === "consensus" && snapshots.some(({ lagOps }) => lagOps !== 0);
}

/** True if no hints are pending and all owners of each key show the same version and value. */
function ownersAgree(view: View, snapshots: readonly EngineSnapshot[]): boolean {
  if (snapshots.some(({ owed }) => owed > 0)) return false;
  const owners = placementOf(view);
  const keys = new Set(snapshots.flatMap((snapshot) => Object.keys(snapshot.keys)));
  return [...keys].every((key) => {
    const holders = snapshots.filter(({ site }) => owners(key).includes(site));
    const shown = holders.map(({ keys }) => [keys[key]?.version ?? null, keys[key]?.value ?? null]);
    return new Set(shown.map(canonicalJson)).size <= 1;
  });
}
