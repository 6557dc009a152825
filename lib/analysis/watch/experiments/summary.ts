/** An experiment's result in words, which are the same on every screen. */

import {
  describeBotLosses,
  describeTotalOf,
  describeUnseenWrites,
  formatCount,
  formatDuration,
  listOf,
} from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Merge } from "../../../protocol/lab/merge";
import { describeRecovery, nameRecovery, restartText } from "../../../protocol/lab/recovery";

/** `aside` is about writes outside the experiment, and so only for the console and the report. */
type Summary = { readonly headline: string[]; readonly detail: string; readonly aside?: string };
type Of<Kind> = Extract<ExperimentFigures, { kind: Kind }>;
type NameOf = (site: SiteId) => string;

export function summaryOf(figures: ExperimentFigures, nameOf: NameOf): Summary {
  const summary = figures.kind === "failover" ? ofFailover(figures, nameOf) : ofMerge(figures, nameOf);
  if (figures.lostWithBots === undefined) return summary;
  return { ...summary, detail: `${describeBotLosses(figures.lostWithBots)} ${summary.detail}`.trim() };
}

function ofFailover(figures: Of<"failover">, nameOf: NameOf): Summary {
  const { from, to, tookMs, trigger, lostWrites, isLowerBound, recovery } = figures;
  const old = nameOf(from);
  const unseen = isLowerBound && describeUnseenWrites([old], lostWrites);
  if (recovery) {
    const gone = `${isLowerBound ? "At least " : ""}${formatCount(lostWrites, "saved write is", "saved writes are")} gone.`;
    return {
      headline: [`${nameRecovery(recovery, nameOf)}.`, ...(lostWrites > 0 ? [gone] : [])],
      detail: [describeRecovery(recovery, nameOf), unseen].filter(Boolean).join(" "),
    };
  }
  const reasons = {
    election: `A majority of the sites stopped hearing from ${old}, and elected a new leader.`,
    timeout: `${old}’s heartbeats stopped, so the cluster had to wait for a timeout.`,
    release: `${old} gave up its lease as it closed, so nobody waited for a timeout.`,
    operator: `${old} was replaced by hand.`,
    "lab-server": `The lab server lost contact with the class, and ${old} was replaced before it had reconnected.`,
    "server-restart": `${restartText} ${old} was one of them.`,
  };
  const takeover = `${nameOf(to)} took over ${tookMs === null ? `from ${old}` : `in ${formatDuration(tookMs)}`}.`;
  const writes = formatCount(lostWrites, "saved write");
  const lost = isLowerBound ? `At least ${writes} never reached it.` : `It never received ${writes}.`;
  const detail = [trigger && reasons[trigger], unseen];
  return {
    headline: lostWrites === 0 ? [takeover] : [takeover, lost],
    detail: detail.filter(Boolean).join(" "),
  };
}

function ofMerge(
  { merges, undelivered, missing, concurrent, lostWrites, lostWithBots = 0 }: Of<"merge">,
  nameOf: NameOf,
): Summary {
  const waiting = undelivered.reduce((sum, { count }) => sum + count, 0);
  const namesOf = (sites: readonly SiteId[]) =>
    sites.length > 2 ? `${sites.length} sites` : listOf(sites.map(nameOf));
  const holders = undelivered.map(({ site }) => site);
  const unknown = missing.filter((site) => !holders.includes(site));
  const notes = [
    waiting > 0 && `${formatCount(waiting, "more vote is", "more votes are")} still on ${namesOf(holders)}.`,
    unknown.length > 0 && `${namesOf(unknown)} may have more.`,
    merges && describeLww(merges),
  ];
  const which = waiting + unknown.length > 0 ? "merged so far" : "cast apart";
  const lost = lostWrites - lostWithBots;
  const headline = merges
    ? [
        merges.isQuorum
          ? `${merges.cast} votes were ${which}.`
          : `The CRDT kept ${merges.crdt === 2 ? "both" : `all ${merges.crdt}`} votes ${which}.`,
        `Last-write-wins kept ${merges.lww}.`,
      ]
    : [
        "The sides have merged.",
        `${lost === 0 ? "No saved write was" : formatCount(lost, "saved write was", "saved writes were")} lost${lostWithBots > 0 ? " in the merge" : ""}.`,
      ];
  const outside = formatCount(concurrent.outside, "concurrent vote");
  return {
    headline,
    detail: notes.filter(Boolean).join(" "),
    ...(concurrent.outside > 0 && { aside: `Before the partition, last-write-wins dropped ${outside}.` }),
  };
}

/** The caption of a merge's last-write-wins bar. */
export function describeLww({ bySide, isByUpdates }: Merge): string {
  const winner = bySide.find(({ hasWon }) => hasWon);
  const overwritten = bySide.reduce((sum, side) => sum + (side.overwritten ?? 0), 0);
  const isSkewed = bySide.some(({ total }) => total?.skewMs !== undefined);
  const why = isByUpdates
    ? "had the most updates"
    : isSkewed
      ? "had the latest timestamp"
      : "was written last";
  const sentences = [
    winner && `${describeTotalOf(winner.name)} ${why}.`,
    overwritten > 0 && `Concurrent votes had already overwritten ${overwritten} of the lost ones.`,
  ];
  return sentences.filter(Boolean).join(" ");
}
