/** The figures that every experiment has: what became of the writes of its period, and whether anybody could write. */

import { groupBy, maxBy } from "../../../kernel/lists";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import { votesKey } from "../../../protocol/lab/holding";
import { notMeasured, type OutagePart } from "../../../protocol/lab/result/parts";
import type { FaultResult } from "../../../protocol/lab/result/result";
import type { Outage } from "../../../protocol/lab/snapshot";
import { lostDiskOf } from "../../history/cluster/faults";
import type { Partition } from "../../history/cluster/partitions";
import type { Interval } from "../../history/interval";
import { botLossesIn } from "../../history/writes/bot-disks";
import type { JudgedLoss } from "../../history/writes/judge";
import { siteOf, type Write } from "../../history/writes/write";
import { phasesOf } from "../../results/episodes";
import { type Evidence, overlap, type Span } from "./evidence";
import { countBefore } from "./requests";

type Findings = Partial<
  Pick<FaultResult, "missing" | "failover" | "recovery" | "partition" | "merge" | "joint">
> & {
  /** The saved writes that this experiment lost. */
  readonly lost: readonly Write[];
  readonly undelivered?: readonly Write[];
  readonly mayHaveSaved?: readonly SiteId[];
  readonly faults?: readonly string[];
  readonly droppedBefore?: number;
};

export const isDuring = ({ fromMs, toMs }: Interval, atMs: number) => fromMs <= atMs && atMs < toMs;

export const periodOf = ({ sinceMs, healedMs }: Partition): Interval => ({
  fromMs: sinceMs,
  toMs: healedMs ?? Infinity,
});

export const requestsDuring = (span: Interval, { requests }: Evidence) =>
  requests.slice(countBefore(requests, span.fromMs), countBefore(requests, span.toMs));

/** The saved writes that were lost in a period. What a later promotion or a later lost disk took is not among them. */
export function findLossesDuring(span: Interval, { judge, history }: Evidence): readonly JudgedLoss[] {
  const wiped = history
    .conditions()
    .flatMap(({ atMs, fault }) => (isDuring(span, atMs) && lostDiskOf(fault)) || []);
  return judge.lost().filter(({ atMs, droppedBy, leftOutAt, holders, formerHolders }) => {
    if (droppedBy) return isDuring(span, atMs) && isDuring(span, droppedBy.atMs);
    if (holders.size === 0) return wiped.some((site) => site === formerHolders.at(-1));
    return leftOutAt === null && isDuring(span, atMs);
  });
}

export function measureExperiment(span: Span, findings: Findings, evidence: Evidence): ExperimentFigures {
  const { lost, undelivered = [], mayHaveSaved = [], faults = [], droppedBefore = 0, ...parts } = findings;
  const requests = requestsDuring(span, evidence);
  const saved = requests.filter(({ isSaved }) => isSaved).length;
  const lastBefore = evidence.requests[countBefore(evidence.requests, span.fromMs) - 1];
  const areVotes =
    (requests.length > 0 ? requests.every(({ isVote }) => isVote) : lastBefore?.isVote !== false) &&
    lost.every(({ key }) => key === votesKey);
  const outage = measureOutage(span, evidence);
  return {
    kind: parts.merge ? "merge" : span.kind === "joint" ? "fault" : span.kind,
    fromMs: span.fromMs,
    isInjected: span.isInjected,
    faults: [...faults],
    unit: areVotes ? "vote" : "write",
    droppedBefore,
    hadSavedWrites: evidence.requests.some(({ isSaved, fromMs }) => isSaved && fromMs < span.fromMs),
    result: {
      untilMs: span.toMs,
      missing: [],
      writes: {
        saved,
        failed: requests.length - saved,
        lost: lost.length,
        lostBy: countByCity(lost, (write) => evidence.saved.get(write.op)?.by ?? siteOf(write)),
        lostWithBots: botLossesIn(lost, evidence.history).lostWithBots ?? 0,
        mayHaveSaved: [...mayHaveSaved],
        undelivered: countByCity(undelivered, siteOf),
      },
      ...(outage && { outage }),
      ...parts,
    },
  };
}

function countByCity(writes: readonly Write[], cityOf: (write: Write) => SiteId) {
  return [...groupBy(writes, cityOf)]
    .map(([site, own]) => ({ site, count: own.length }))
    .sort((a, b) => b.count - a.count);
}

export const outagesDuring = (span: Interval, { outages }: Evidence): readonly Outage[] =>
  outages.filter(({ lastOkMs, firstOkMs }) =>
    overlap(span, { fromMs: lastOkMs, toMs: firstOkMs ?? Infinity }),
  );

/** True until the writes of a period have their answers, and writes have resumed: that may take a promotion. */
export const isUnfinished = (span: Interval, evidence: Evidence) =>
  evidence.pendingSinceMs < span.toMs ||
  outagesDuring(span, evidence).some(({ firstOkMs }) => firstOkMs === null);

/** An outage is dated from the last saved write, but no fault explains the time before it began. */
function measureOutage(span: Span, evidence: Evidence): OutagePart | undefined {
  const clipped = outagesDuring(span, evidence).map((outage) => ({
    ...outage,
    lastOkMs: Math.max(outage.lastOkMs, span.fromMs),
  }));
  const lengthOf = ({ lastOkMs, firstOkMs }: Outage) => (firstOkMs ?? span.toMs) - lastOkMs;
  const outage = maxBy(clipped, lengthOf);
  if (!outage) return undefined;
  const isTimed = !evidence.history.wasInterrupted(outage.lastOkMs, outage.firstOkMs ?? span.toMs);
  return {
    downMs: isTimed ? lengthOf(outage) : notMeasured,
    phases: isTimed ? phasesOf(outage, evidence.changes) : null,
    isStillDown: outage.firstOkMs === null,
  };
}
