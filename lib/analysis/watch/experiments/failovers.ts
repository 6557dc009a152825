/** The experiment of a failover or a recovery. */

import type { SiteId } from "../../../protocol/ids";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import { type Failover, notMeasured, type PartitionPart } from "../../../protocol/lab/result/parts";
import { takeoverTimeline } from "../../diagrams/timelines/free-play";
import type { ExplainedChange } from "../../history/cluster/causes";
import type { Partition } from "../../history/cluster/partitions";
import { isPromotionOf } from "../../history/cluster/primaries";
import type { reportedRecoveries } from "../../history/writes/recovery-losses";
import { mayHaveLostMore } from "../../history/writes/unseen-writes";
import { timeFailover, triggerOf } from "../../results/attribution";
import type { Candidate, Evidence, FoundExperiment, Span } from "./evidence";
import { isDuring, measureExperiment, periodOf } from "./measure";

/** A change of primary that was no planned switchover. */
export type Takeover = ExplainedChange & { readonly promotedMs: number };

export function isTakeover(change: ExplainedChange): change is Takeover {
  const { promotedMs, wasDrained, kind } = change;
  return promotedMs !== null && !wasDrained && kind !== "failback" && kind !== "upgrade";
}

export function measureFailover(change: Takeover, { history }: Evidence): Failover {
  const tookMs = timeFailover(change, [change])?.tookMs ?? notMeasured;
  return { from: change.from, to: change.to, tookMs, trigger: triggerOf(change, history) };
}

/** The writes that these promotions dropped, and the old primaries that may have saved more. */
export function lossesTo(changes: readonly Takeover[], { judge, history, uploading }: Evidence) {
  const unheard = changes.filter((change) => mayHaveLostMore(change, history, uploading(change.promotedMs)));
  // Every poll asks this of every partition, and judging takes time in proportion to the writes.
  const lost = changes.length === 0 ? [] : judge.lost();
  return {
    lost: lost.filter(({ droppedBy }) => changes.some((change) => isPromotionOf(change, droppedBy))),
    mayHaveSaved: [...new Set(unheard.map(({ from }) => from))],
  };
}

export function drawFailover(change: Takeover, evidence: Evidence): readonly Mechanism[] {
  const { nameOf, history, mechanisms, nowMs } = evidence;
  const { failedMs, decidedMs, promotedMs, serverCause } = change;
  const wasUnseen = !serverCause && history.reports.wasServerDown(failedMs ?? decidedMs, promotedMs);
  const { ofChange, ofLoss, ofFailedElection } = mechanisms.explain(nowMs, null);
  const period = { fromMs: change.cause?.atMs ?? failedMs ?? decidedMs, toMs: promotedMs };
  const own = [
    ...ofChange(change).filter((each) => {
      if (each.kind === "raft") return each.newLeader !== null;
      return each.kind === "logs" ? each.missed > 0 : !wasUnseen;
    }),
    ...ofFailedElection(period),
  ];
  // The first picture shows the interval in the headline, which Raft's logs do not.
  const timeline =
    own[0]?.kind === "raft" && !wasUnseen && takeoverTimeline({ history, endMs: nowMs, nameOf }, change);
  const pictures = timeline ? [timeline, ...own.filter(({ kind }) => kind !== "timeline")] : own;
  // The logs at the promotion cannot show what an unfenced primary saved after it.
  const last = lossesTo([change], evidence).lost.at(-1);
  return [...pictures, ...(last ? ofLoss(last).filter(({ kind }) => kind === "timeline") : [])];
}

/** Its figures are cheap, and can change long after it, so they are part of its candidate. */
function asCandidate(span: Span, found: FoundExperiment): Candidate {
  const candidate = { ...span, figures: found.figures };
  return { ...candidate, derive: () => found };
}

export const spanOfTakeover = ({ failedMs, decidedMs, promotedMs, cause }: Takeover): Span => ({
  kind: "failover",
  fromMs: failedMs ?? decidedMs,
  toMs: promotedMs,
  isInjected: cause?.cause === "planned",
});

/** `faults` had to be repaired before it could happen. */
export function findFailover(
  change: Takeover,
  { faults, partitions }: { readonly faults: readonly string[]; readonly partitions: readonly Partition[] },
  evidence: Evidence,
): Candidate {
  const span = spanOfTakeover(change);
  const split = partitions.find((each) => each.isInjected && isDuring(periodOf(each), span.toMs));
  const sides = split?.sides.map(({ name, sites }): PartitionPart["sides"][number] => ({
    name,
    sites: [...sites],
    canSave: sites.includes(change.to),
    service: notMeasured,
  }));
  const findings = {
    ...lossesTo([change], evidence),
    faults,
    failover: measureFailover(change, evidence),
    ...(sides && { partition: { sides } }),
  };
  return asCandidate(span, {
    figures: measureExperiment(span, findings, evidence),
    draw: () => drawFailover(change, evidence),
  });
}

/** It has no diagram, since heartbeats and votes decided nothing. */
export function findRecovery(
  { recovery, atMs, before, after, lost }: ReturnType<typeof reportedRecoveries>[number],
  evidence: Evidence,
): Candidate | null {
  if (before === undefined || after === undefined) return null;
  const [from, to] = [before.site as SiteId, after.site as SiteId];
  const span = {
    kind: "failover",
    fromMs: Math.min(atMs, after.atMs),
    toMs: after.atMs,
    isInjected: false,
  } as const;
  const isUnheard = mayHaveLostMore(
    { from, decidedMs: atMs },
    evidence.history,
    evidence.uploading(after.atMs),
  );
  const losses = { lost: [...lost], mayHaveSaved: isUnheard ? [from] : [] };
  const failover = { from, to, tookMs: notMeasured, trigger: notMeasured } as const;
  return asCandidate(span, {
    figures: measureExperiment(span, { ...losses, failover, recovery }, evidence),
    draw: () => [],
  });
}
