/** An experiment's result in words, which are the same on every screen. */

import { formatCount, formatDuration, listOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { ExperimentFigures } from "../../protocol/lab/experiment";

type Summary = { readonly headline: string[]; readonly detail: string };
type Of<Kind> = Extract<ExperimentFigures, { kind: Kind }>;
type NameOf = (site: SiteId) => string;

export function summaryOf(figures: ExperimentFigures, nameOf: NameOf): Summary {
  return figures.kind === "failover" ? ofFailover(figures, nameOf) : ofMerge(figures, nameOf);
}

function ofFailover({ from, to, tookMs, trigger, lostWrites }: Of<"failover">, nameOf: NameOf): Summary {
  const old = nameOf(from);
  const reasons = {
    election: `A majority of the sites stopped hearing from ${old}, and elected a new leader.`,
    timeout: `${old}’s heartbeats stopped, so the cluster had to wait for a timeout.`,
    release: `${old} gave up its lease as it closed, so nobody waited for a timeout.`,
    operator: `${old} was replaced by hand.`,
  };
  const takeover = `${nameOf(to)} took over ${tookMs === null ? `from ${old}` : `in ${formatDuration(tookMs)}`}.`;
  return {
    headline:
      lostWrites === 0
        ? [takeover]
        : [takeover, `It never received ${formatCount(lostWrites, "saved write")}.`],
    detail: trigger === null ? "" : reasons[trigger],
  };
}

function ofMerge({ merges, undelivered, concurrent, lostWrites }: Of<"merge">, nameOf: NameOf): Summary {
  const waiting = undelivered.reduce((sum, { count }) => sum + count, 0);
  const where =
    undelivered.length > 2
      ? `${undelivered.length} absent sites`
      : listOf(undelivered.map(({ site }) => nameOf(site)));
  const notes = [
    waiting > 0 && `${formatCount(waiting, "vote is", "votes are")} still on ${where}.`,
    concurrent > 0 &&
      `Outside the partition, last-write-wins dropped ${formatCount(concurrent, "concurrent vote")}.`,
  ];
  const headline = merges
    ? [
        `The CRDT kept ${merges.crdt === 2 ? "both" : `all ${merges.crdt}`} votes cast while apart.`,
        `Last-write-wins kept ${merges.lww}.`,
      ]
    : [
        "The sides have merged.",
        `${lostWrites === 0 ? "No saved write was" : formatCount(lostWrites, "saved write was", "saved writes were")} lost.`,
      ];
  return { headline, detail: notes.filter(Boolean).join(" ") };
}
