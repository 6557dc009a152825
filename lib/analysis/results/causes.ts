import { groupBy, maxBy } from "../../kernel/lists";
import { usesYjs } from "../../protocol/deciders";
import { listOf, sideNameMidSentence } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { CityLoss } from "../../protocol/lab/seat";
import type { PartitionPeriod } from "../history/cluster/partitions";
import type { JudgedLoss } from "../history/writes/judge";
import type { WinnerOver } from "../history/writes/winners";
import { copiesOf } from "./losses";

type LossContext = {
  readonly lost: readonly JudgedLoss[];
  readonly winnerOver: WinnerOver;
  /** The site that acknowledged a write. */
  readonly ackSiteOf: (op: string) => string;
  /** The act's latest network partition, if any. */
  readonly cut: PartitionPeriod | null;
  /** The merge rule. */
  readonly rule: string;
  /** Last-write-wins compares update counts before timestamps. */
  readonly isByUpdates: boolean;
  /** Sites whose clocks are ahead of the others'. */
  readonly fast: readonly string[];
  /** The acknowledging site of each write that lost to an older one because of a slow clock. */
  readonly slow: readonly string[];
  readonly nameOf: (site: string) => string;
  readonly hasReplicas: boolean;
};

/** Explains why acknowledged writes were lost, in one sentence without a full stop. Null if none were. */
export function causeOf(context: LossContext): string | null {
  const { lost } = context;
  if (lost.length === 0) return null;
  const overwritten = lost.filter(({ outcome }) => outcome === "silentlyLost");
  return 2 * overwritten.length > lost.length ? describeOverwrite(context) : describeErasure(context);
}

/** Explains writes that were under-replicated when their site failed or was deposed. */
function describeErasure({ lost, ackSiteOf, nameOf, hasReplicas }: LossContext): string {
  const author = mostCommon(lost.map(({ op }) => ackSiteOf(op)));
  const them = lost.length === 1 ? "it" : "them";
  if (!hasReplicas) return `${nameOf(author)} had the only copy`;
  const others = lost.map((write) => copiesOf(write, ackSiteOf(write.op)));
  if (2 * others.filter((sites) => sites.length === 0).length >= lost.length)
    return `${nameOf(author)} had not replicated ${them} yet`;
  const successor = mostCommon(lost.flatMap(({ droppedBy }) => droppedBy?.site ?? []));
  if (successor !== "") return `${nameOf(successor)} took over without ${them}, so every copy was discarded`;
  const few = others.reduce((a, b) => (b.length > a.length ? b : a));
  const whom = few.length > 2 ? `${few.length} sites` : listOf(few.map(nameOf));
  return `${nameOf(author)} had replicated ${them} only to ${whom}`;
}

/** A conflicting write this much later is no coincidence: its site was paused or lagging. */
const instantMs = 1_000;

function describeOverwrite(context: LossContext): string {
  const { lost, winnerOver, cut, rule, fast, slow, nameOf } = context;
  if (usesYjs(rule)) return "A CRDT register keeps only one of two concurrent values";
  if (context.isByUpdates) return "The version with more updates wins, even if it is older";
  if (!rule.startsWith("lww")) return "Sites wrote concurrently, and the merge rule discarded some writes";
  // A hybrid logical clock never orders a write before one that its site has seen, so clock skew loses writes only
  // across a partition.
  const [pace, wrong] = fast.length > 0 ? ["fast", fast] : ["slow", [...new Set(slow)]];
  if (wrong.length > 0 && (rule !== "lww-hlc" || cut !== null)) {
    const clock = `${listOf(wrong.map(nameOf))} had a ${pace} clock`;
    if (pace === "fast" || 2 * slow.length > lost.length)
      return `${clock}, so last-write-wins kept older writes over newer ones`;
    // In a large class chance conflicts outnumber one city's writes, but the clock is still the injected fault.
    if (cut === null) return `${clock}, which lost ${slow.length}. The rest were concurrent writes`;
  }
  const pairs = lost.flatMap((write) => {
    const winner = winnerOver(write);
    return winner === undefined ? [] : [{ write, winner: winner.write, keptSide: winner.keptSide }];
  });
  const winners = pairs.flatMap(({ keptSide }) => keptSide?.name ?? []);
  const late = pairs.filter(({ write, winner }) => winner.atMs - write.atMs > instantMs);
  if (winners.length === 0 && 2 * late.length > lost.length) {
    const [unaware = "", ...others] = new Set(late.map(({ winner }) => winner.author ?? ""));
    return `${others.length === 0 ? nameOf(unaware) : "Another site"} wrote later without seeing them, and the later write wins`;
  }
  return describeConcurrentLoss(lost.length, winners);
}

/** Explains last-write-wins losses. `winners` names the winning side for each loss caused by a partition. */
function describeConcurrentLoss(lost: number, winners: readonly string[]): string {
  if (winners.length === 0)
    return "Sites wrote concurrently, and last-write-wins kept only one write each time";
  const side = mostCommon(winners);
  const isOneSided = 3 * winners.filter((name) => name === side).length >= 2 * winners.length;
  const because = isOneSided ? `${side} wrote later` : "Both sides accepted writes";
  if (2 * winners.length < lost)
    return `${because}, which lost ${winners.length}. The rest were concurrent writes`;
  return isOneSided
    ? `${because}, so last-write-wins kept ${sideNameMidSentence(side)}’s writes`
    : `${because}, and the later write won each conflict`;
}

/** The site of each write that lost to an older one because that site's clock was slow. */
export function slowClockLosers(slow: ReadonlySet<SiteId>, losses: readonly CityLoss[]): readonly SiteId[] {
  const isMisjudged = ({ savedBy, why }: CityLoss) =>
    slow.has(savedBy) &&
    why.kind === "overwritten" &&
    why.theirsMs < why.mineMs &&
    why.aheadMs > why.mineMs - why.theirsMs;
  return losses.filter(isMisjudged).map(({ savedBy }) => savedBy);
}

function mostCommon(names: readonly string[]): string {
  return maxBy([...groupBy(names, (name) => name).values()], ({ length }) => length)?.[0] ?? "";
}
