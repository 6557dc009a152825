import type { SessionId, SiteId } from "../../../protocol/ids";
import type { Outcome } from "../../../protocol/operation";
import type { Plan } from "../../scenario/plan";
import { healedHosts, markEndOfRun, repairAndSettle } from "../../sim/settle";
import type { SimSite } from "../../sim/site";
import type { World } from "../../sim/world";

export const lastWriteSession = "last-write" as SessionId;

/** How long the operator watches before each action. */
const patienceMs = 10_000;
/** A healed network still loses packets, so one write at each site could fail by chance. */
const attemptsPerSite = 3;
const pollMs = 100;
/** A primary may need a heartbeat to regain its lease from sites that have just restarted. */
const retryMs = 500;

/** Ends a run as `settle` does, then writes once more and lets that write spread. Returns true if the sites settled. */
export function settleWithLastWrite(plan: Plan, world: World): boolean {
  markEndOfRun(world);
  settleWithOperator(plan, world);
  const sites = healedHosts(plan, world).map(({ site }) => site);
  const attempts = Array.from({ length: attemptsPerSite }, () => sites).flat();
  const hasSettled = attempts.some((site) => isSavedAt(site, world)) && settleWithOperator(plan, world);
  // A commit that began on a slow disk keeps its delay after the fault ends. Let it finish before the disks are checked.
  const slowestMs = Math.max(0, ...plan.timeline.map((verb) => (verb.do === "disk" ? verb.delayMs : 0)));
  world.schedule.runUntil(world.schedule.nowMs() + slowestMs);
  return hasSettled;
}

/** The operator acts only for an absent disk, or where the settings require one. The rest has to happen by itself. */
function settleWithOperator(plan: Plan, world: World): boolean {
  // A site that halts after every restart has failed the run already, and would take long to wait for.
  for (let leftMs = plan.settleMs; leftMs > 0 && world.stops.length === 0; leftMs -= patienceMs) {
    if (repairAndSettle({ ...plan, settleMs: Math.min(leftMs, patienceMs) }, world)) return true;
    const { cluster } = world.coordinator.view();
    const healed = healedHosts(plan, world);
    // The coordinator cannot know that a new disk which was cut off as it arrived has stored nothing.
    const mayHaveData = ({ disk, isUp }: SimSite) => disk.read().length > 0 || isUp();
    const isDiskAbsent = world.hosts.some((host) => !healed.includes(host) && mayHaveData(host));
    const isManual = cluster.mode === "active-passive" && ["manual", "none"].includes(cluster.failover);
    if (isDiskAbsent || isManual) world.perform({ do: "recover" });
    for (const host of healed) {
      const isDiverged = cluster.rejoin === "follow" && host.isUp() && host.snapshot().diverged !== null;
      if (isDiverged) world.perform({ do: "rejoin", site: host.site });
    }
  }
  return false;
}

function isSavedAt(site: SiteId, { clients, schedule }: World): boolean {
  const outcomes: Outcome[] = [];
  const put = (n: number) => ({ f: "put", key: `last-${n}`, value: n }) as const;
  clients.invoke(lastWriteSession, { site }, put, (outcome) => outcomes.push(outcome));
  while (outcomes.length === 0) schedule.runUntil(schedule.nowMs() + pollMs);
  const isSaved = outcomes[0]?.status === "ok";
  if (!isSaved) schedule.runUntil(schedule.nowMs() + retryMs);
  return isSaved;
}
