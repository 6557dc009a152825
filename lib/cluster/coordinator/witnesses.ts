import type { Cluster } from "../../protocol/cluster";
import type { SiteId } from "../../protocol/ids";
import { type Diagnosis, suspectAfterMs } from "./detector";
import { listCities, type Member, type PodState, viewMembers } from "./pod";

/** The other sites' verdict: failure confirmed (`gone`), not confirmed (`there`), or no witnesses (`none`). */
type WitnessVerdict =
  | { readonly verdict: "gone"; readonly diagnosis: Diagnosis }
  | { readonly verdict: "there"; readonly why: string }
  | { readonly verdict: "none" };

/** True where a silent site counts as dead only if other sites confirm it. */
export function needsWitnesses({ detector, failover }: Cluster): boolean {
  const { kind } = detector;
  return kind === "topology" || kind === "monitors" || failover === "topology";
}

/**
 * Consults live sites about `member`. Monitors count failure reports; other detectors ask its replicas, once
 * `silence` shows it unreachable from the coordinator.
 */
export function witnessVerdictOf(
  pod: PodState,
  member: Member,
  now: number,
  silence: Diagnosis | null,
): WitnessVerdict {
  const { detector, monitors } = pod.view.cluster;
  if (detector.kind === "monitors") return byPeerReports(pod, member, now, monitors.quorum);
  const isUnreachable = silence !== null && silence.state !== "suspect";
  return isUnreachable ? byReplicas(pod, member) : { verdict: "none" };
}

/** The sites that stream from `site`, as the view has it. */
export function childrenOf({ view }: PodState, site: SiteId): readonly SiteId[] {
  return view.members.filter((child) => {
    const upstream = view.cluster.upstream[child] ?? view.primary;
    return child !== site && child !== view.primary && upstream === site;
  });
}

/**
 * Replicas as witnesses (orchestrator's DeadMaster): an unreachable site is dead only if all its reachable replicas
 * report broken replication. If none is reachable, nothing is concluded.
 */
function byReplicas(pod: PodState, { site }: Member): WitnessVerdict {
  const children = childrenOf(pod, site);
  if (children.length === 0) return { verdict: "none" };
  const reachable = viewMembers(pod).filter((one) => children.includes(one.site) && one.status === "alive");
  const fine = reachable.filter(({ report }) => report?.upstream?.site === site && report.upstream.ok);
  const broken = reachable.filter(({ report }) => report?.upstream?.site === site && !report.upstream.ok);
  if (fine.length > 0)
    return {
      verdict: "there",
      why: `It still replicates to ${listCities(fine)}, so it is not declared dead.`,
    };
  if (broken.length === 0 || broken.length < reachable.length)
    return { verdict: "there", why: "Its replicas have not confirmed the failure." };
  const evidence = `The coordinator and its reachable replicas (${listCities(broken)}) have all lost contact with it.`;
  return { verdict: "gone", diagnosis: { state: "dead", evidence } };
}

/** A site is dead if enough peers report it dead and its heartbeat is overdue here too. */
function byPeerReports(pod: PodState, member: Member, now: number, enough: number): WitnessVerdict {
  const others = viewMembers(pod).filter(({ site }) => site !== member.site);
  if (others.length === 0) return { verdict: "none" };
  const accusers = others.filter(
    ({ status, report }) =>
      status === "alive" && report?.peers.some(({ site, state }) => site === member.site && state === "dead"),
  );
  const isOverdue = now - member.countedFrom >= suspectAfterMs(pod.view.cluster.detector);
  const count = `Failure reports from other sites: ${accusers.length}, with ${enough} needed.`;
  if (accusers.length < enough || !isOverdue) return { verdict: "there", why: count };
  const evidence = `Its heartbeat is overdue, and ${listCities(accusers)} reported it dead.`;
  return { verdict: "gone", diagnosis: { state: "dead", evidence } };
}
