/** Continues from the best survivor, once no disk that may hold more is awaited. */

import { isDecidedBySites } from "../../protocol/deciders";
import { cityOf } from "../../protocol/format";
import { isAutomatic, vacate, whyPromotionBlocked } from "./decider";
import { isFullMember, writeOff } from "./disks";
import { beginDrain, busy } from "./drain";
import { seedGeneration } from "./generation";
import { type Impasse, impasseOf } from "./impasse";
import { isAppointed } from "./kind";
import { listCities, type Member, type PodState, type Turn, viewMembers } from "./pod";
import { issueView, note, persistMemory } from "./view";

/** The site's disk is lost. */
export function onForget(turn: Turn, member: Member): void {
  member.report = null;
  if (!member.connected) member.status = "empty";
  noteDiskLost(turn, member, member.incarnation);
}

export function noteDiskLost(turn: Turn, { site }: Member, since: number): void {
  const { pod } = turn;
  const { cluster, generation, seed } = pod.view;
  writeOff(pod, site, since);
  persistMemory(turn);
  note(turn, `${cityOf(site)} has lost its data.`);
  const isCopied = viewMembers(pod).some(
    (each) => each.site !== site && each.report?.generation === generation,
  );
  // A site may have finished its copy since its last heartbeat, and a new view makes each report again.
  if (site === seed && !isCopied && isDecidedBySites(cluster))
    issueView(turn, {}, `${cityOf(site)} lost its data before any site had reported a copy.`);
}

/** The operator gives up the awaited disks. Returns the reason for refusal, or null. */
export function recover(turn: Turn): string | null {
  const { pod } = turn;
  if (pod.change !== null) return busy;
  const impasse = impasseOf(pod);
  if (impasse === null) return "There is nothing to recover: no running site is waiting for another's data.";
  const { wayOut, awaited } = impasse;
  const writtenOff = awaited.map(({ site }) => site);
  for (const site of writtenOff) writeOff(pod, site, 0);
  persistMemory(turn);
  const what = awaited.length > 0 ? `stopped waiting for ${listCities(awaited)}` : "forced a recovery";
  note(turn, `The operator ${what}.`, { writtenOff });
  if (wayOut === "promote") requestPromotion(pod, impasse);
  if (isAppointed(pod.view.cluster) && pod.view.primary !== null)
    vacate(turn, `${cityOf(pod.view.primary)} is not responding, so the operator is recovering the cluster.`);
  return null;
}

/** Without automatic failover, only a cluster that has no copy left starts again by itself. */
export function needsOperator(pod: PodState, { wayOut, awaited }: Impasse): boolean {
  const { view, incumbent } = pod;
  const hasCopy = view.members.some((site) => site !== incumbent?.primary && isFullMember(pod, site));
  return awaited.length > 0 || (wayOut === "promote" && !isAutomatic(view.cluster) && hasCopy);
}

/** Takes the way out that loses nothing which still exists. */
export function continueFromSurvivor(turn: Turn): void {
  const { pod, now } = turn;
  const { cluster, primary, generation } = pod.view;
  const impasse = impasseOf(pod);
  if (impasse === null || needsOperator(pod, impasse)) return;
  const { wayOut, survivor } = impasse;
  if (isAppointed(cluster) && (primary !== null || whyPromotionBlocked(pod, now) !== null)) return;
  if (wayOut === "promote") requestPromotion(pod, impasse);
  else if (survivor.report?.generation !== generation) reseed(turn, impasse);
  else if (isDecidedBySites(cluster))
    beginDrain(turn, { kind: "recover" }, "Too few sites have the data. Their logs are being compared.");
}

/** Runs once the sites have reported where their logs end. */
export function finishRecovery(turn: Turn, settled: boolean): void {
  const impasse = impasseOf(turn.pod);
  if (settled && impasse?.awaited.length === 0) reseed(turn, impasse);
  else
    issueView(
      turn,
      { phase: "serving" },
      "The recovery was cancelled, because the sites present have changed.",
    );
}

function reseed(turn: Turn, impasse: Impasse): void {
  const { survivor, isEmpty } = impasse;
  const recovery = { site: survivor.site, isEmpty };
  seedGeneration(turn, survivor, { cluster: turn.pod.view.cluster }, whyContinued(impasse), { recovery });
}

function requestPromotion(pod: PodState, impasse: Impasse): void {
  const { site } = impasse.survivor;
  const recovery = { site, isEmpty: impasse.isEmpty };
  pod.requestedPrimary = { site, orderly: false, promotionReason: whyContinued(impasse), recovery };
}

function whyContinued({ survivor, isEmpty }: Impasse): string {
  const city = cityOf(survivor.site);
  return isEmpty
    ? `No running site has any data, so the cluster starts again from ${city}'s empty disk.`
    : `The cluster continues from ${city}, which has the most data. Any write that it lacks is lost.`;
}
