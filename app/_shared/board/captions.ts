/** What a board shows, in words. */

import { everySiteWrites, usesConsensus } from "@/lib/protocol/deciders";
import { formatCount, lossWords } from "@/lib/protocol/format";
import type { Part } from "@/lib/protocol/lab/since";
import { countIn } from "@/lib/protocol/lab/since";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { partitionHeadline, spellCount } from "../results/result-text";
import { connectedHeadline } from "../site/commentary";
import { describeSilence, liveSubjectOf, tallyOf } from "../site/live-subject";
import type { NameOf } from "../site/names";
import { namesOf } from "../site/names";
import { describeOutageReason } from "../site/outage-reason";
import { mayBeWriting } from "../site/presence";

/** What has become of the writes since the fault. Null while there is nothing to tell. */
export function describeOutcome(pod: PodSnapshot): string | null {
  const { since, view, sides, situation } = pod;
  // The rows of a value count items, and a count of writes would seem to contradict them.
  if (since?.fault == null || pod.live?.versions) return null;
  const { lost, unit, promoted, rows } = since;
  if (lost > 0 && pod.lostWithBots) return "The lab server’s restart erased its bots’ data.";
  const { atLeast } = lossWords(lost, Boolean(since.hasMoreLost || pod.mayHaveSaved));
  const saved = atLeast + formatCount(lost, `saved ${unit}`);
  const mostOf = (state: Part["state"]) => Math.max(0, ...rows.map(({ parts }) => countIn(parts, state)));
  if (everySiteWrites(view.cluster.mode)) {
    const hasMerged = rows.some(({ parts }) => new Set(parts.flatMap(({ side }) => side ?? [])).size > 1);
    if (!hasMerged || view.cluster.mode === "quorum") return null;
    if (lost > 0)
      return view.cluster.merge.startsWith("lww")
        ? `Last-write-wins has dropped ${saved}.`
        : `The cluster has lost ${saved}.`;
    return view.cluster.merge === "crdt" ? `The CRDT keeps each side’s ${unit}s.` : null;
  }
  if (situation.is === "split-brain") return null;
  if (lost > 0) {
    if (promoted === undefined) return `The cluster has lost ${saved}.`;
    const [old, other] = promoted.after.map(namesOf(pod));
    const writes = other === undefined ? `${atLeast}${formatCount(lost, unit)} that ${old} saved` : saved;
    return `${namesOf(pod)(promoted.site)} lacks ${writes}.`;
  }
  const discarded = sides.length === 0 && usesConsensus(view.cluster) ? mostOf("discarded") : 0;
  return discarded > 0 ? `${formatCount(discarded, `${unit} was`, `${unit}s were`)} never committed.` : null;
}

/** After a failover that is not known to have lost anything. */
export function describeNoLoss(pod: PodSnapshot): string | null {
  const { promoted, lost, unit } = pod.since ?? {};
  if (promoted === undefined || lost !== 0 || pod.live?.versions || pod.situation.is === "split-brain")
    return null;
  return `No saved ${unit} is ${lossWords(lost, pod.mayHaveSaved !== undefined).fate}.`;
}

/** The headline while an act's result is measured. A tally stays, since late traces still add to it. */
export function describeEnd(pod: PodSnapshot, nameOf: NameOf): string {
  return tallyOf(pod.live ?? {}, nameOf)?.headline ?? describeOutcome(pod) ?? "The experiment is over.";
}

/** The words above and below an act's board. */
export function boardCaptionsOf(pod: PodSnapshot, nameOf: NameOf, cities?: LabSnapshot["cities"]) {
  const subject = liveSubjectOf(pod, nameOf);
  const { length: offline } = pod.sites.filter((site) => mayBeWriting(site, pod));
  const outcome = describeOutcome(pod);
  const displaced = (tallyOf(pod.live ?? {}, nameOf) && outcome) ?? undefined;
  function describeCluster(): string {
    if (pod.sides.length > 1) return partitionHeadline(pod.sides, pod.view.cluster.mode);
    return offline > 0
      ? `${spellCount(offline)} ${offline === 1 ? "site is" : "sites are"} offline.`
      : connectedHeadline(pod, cities);
  }
  return {
    headline: subject?.headline ?? outcome ?? describeCluster(),
    footer:
      describeSilence(pod) ??
      describeOutageReason(pod) ??
      // The rows show the writes of an act about one value.
      (pod.live?.values ? undefined : subject?.footer) ??
      // They do not show the partition itself.
      (subject && pod.live?.versions && pod.sides.length > 1 ? "The network is partitioned." : undefined) ??
      describeNoLoss(pod) ??
      displaced,
  };
}
