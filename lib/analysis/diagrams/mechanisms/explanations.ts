/** Chooses the pictures for one failover or lost write where no lesson names them. A timeline is the fallback. */

import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { ExplainedChange } from "../../history/cluster/causes";
import { isPromotionOf } from "../../history/cluster/primaries";
import type { Interval } from "../../history/interval";
import type { Judge, JudgedLoss } from "../../history/writes/judge";
import type { Divergence } from "../../history/writes/sides";
import { createWinners } from "../../history/writes/winners";
import { type FreeRun, lossTimeline, takeoverTimeline } from "../timelines/free-play";
import type { createLostConflicts } from "./lost-conflict";
import type { createRaftTracker } from "./raft";

type Pictures = readonly Mechanism[];

type Sources = {
  readonly run: FreeRun;
  readonly judge: Judge;
  readonly apart: Divergence | null;
  readonly changes: readonly ExplainedChange[];
  readonly ofPromotion: (change: ExplainedChange) => Pictures;
  /** The diagrams of the last healed partition. */
  readonly merged: Pictures;
  readonly raft: ReturnType<typeof createRaftTracker>;
  readonly conflicts: ReturnType<typeof createLostConflicts>;
};

export type Explanations = {
  readonly ofChange: (change: ExplainedChange) => Pictures;
  readonly ofLoss: (loss: JudgedLoss) => Pictures;
  readonly ofFailedElection: (period: Interval) => Pictures;
};

export function createExplanations(sources: Sources): Explanations {
  const { run, judge, apart, changes, ofPromotion, merged, raft, conflicts } = sources;
  const views = run.history.views();
  const winnerOver = createWinners(judge, apart);
  const byTenure = new Map<string, Pictures>();

  function ofChange(change: ExplainedChange): Pictures {
    const atMs = change.decidedMs;
    const own = change.handover ? ofPromotion(change) : listOf(raft.election(run, change));
    const untilMs = changes.find((each) => each.decidedMs > atMs)?.decidedMs ?? run.endMs;
    const failed = raft.failedElection(run, changes[0] === change ? 0 : atMs, untilMs);
    const regained = regainedBy(change, sources);
    const logs = own.filter(({ kind }) => kind === "logs");
    const shown =
      own.length > logs.length && regained === 0
        ? own
        : [...listOf(takeoverTimeline(run, change, regained)), ...logs];
    return failed && failed.atMs < atMs ? [failed, ...shown] : [...shown, ...listOf(failed)];
  }

  /** A primary may never have traced its last writes, but nobody else can have appended them in its epoch. */
  const authorOf = ({ author, epoch, era }: JudgedLoss) =>
    author ?? run.history.promotions().find((each) => each.epoch === epoch && era === null)?.site;

  /** All the writes that a site lost in one epoch share their pictures. */
  function ofTenure(loss: JudgedLoss): Pictures {
    const [author, epoch] = [authorOf(loss), loss.epoch];
    const lost = judge
      .lost()
      .filter((each) => each.epoch === epoch && authorOf(each) === author)
      .filter((each) => lostConflict(each) === lostConflict(loss));
    const promotion = changes.find((each) => isPromotionOf(each, loss.droppedBy));
    const own = promotion ? ofPromotion(promotion) : [];
    if (own.some((each) => each.kind === "logs" && each.missed === lost.length)) return own;
    return author === undefined ? [] : listOf(lossTimeline(run, author, lost));
  }

  function ofConflict(loss: JudgedLoss): Pictures {
    const { write: winner, keptSide } = winnerOver(loss) ?? {};
    const isDiscardedCopy = (each: Mechanism) =>
      discardedCopies(each, loss.key).some(({ sites }) => sites.includes(loss.author ?? ""));
    if (keptSide !== undefined && merged.some(isDiscardedCopy)) return merged;
    const isByUpdates = views.findLast(({ atMs }) => atMs <= loss.atMs)?.byUpdates === true;
    return listOf(conflicts.diagram(loss, winner, isByUpdates));
  }

  function ofLoss(loss: JudgedLoss): Pictures {
    const conflict = lostConflict(loss) ? ofConflict(loss) : [];
    if (conflict.length > 0) return conflict;
    const tenure = `${authorOf(loss)} ${loss.epoch} ${lostConflict(loss)}`;
    const pictures = byTenure.get(tenure) ?? ofTenure(loss);
    byTenure.set(tenure, pictures);
    return pictures;
  }

  const ofFailedElection = ({ fromMs, toMs }: Interval) => listOf(raft.failedElection(run, fromMs, toMs));
  return { ofChange, ofLoss, ofFailedElection };
}

/** The copies of a key that last-write-wins really discarded, if the diagram shows any. */
function discardedCopies(diagram: Mechanism, key: string): readonly { readonly sites: readonly string[] }[] {
  if ((diagram.kind !== "lww" && diagram.kind !== "lww-votes") || !diagram.didRun || diagram.key !== key)
    return [];
  if (diagram.kind === "lww") return diagram.copies.slice(0, -1);
  return diagram.sides.flatMap(({ hasWon, total }) => (hasWon ? [] : (total ?? [])));
}

/** How many writes a former primary has brought back that its successor was promoted without. */
function regainedBy({ to, decidedMs }: ExplainedChange, { changes, judge }: Sources): number {
  const deposal = changes.findLast((each) => each.from === to && each.decidedMs < decidedMs);
  const kept = deposal?.handover?.logs?.find(({ site }) => site === deposal.to);
  if (!deposal || !kept) return 0;
  return judge
    .attempts()
    .filter(({ epoch, place }) => epoch === deposal.epoch - 1 && (place?.lsn ?? 0) > kept.lsn)
    .filter(({ absent, discarded, holders }) => !absent && !discarded && holders.has(to)).length;
}

/** A write that vanished with its only disk before meeting a rival lost no conflict. */
const lostConflict = ({ outcome, holders, formerHolders }: JudgedLoss) =>
  outcome === "silentlyLost" && (holders.size > 0 || formerHolders.length > 1);

const listOf = (picture: Mechanism | null): Pictures => (picture === null ? [] : [picture]);
