/** An experiment's result in words, which are the same on every screen. */

import { must } from "../../../kernel/assert";
import {
  describeBotLosses,
  describeTotalOf,
  describeUnseenWrites,
  formatCount,
  formatDuration,
  listOf,
} from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentRecord } from "../../../protocol/lab/experiment";
import type { Merge } from "../../../protocol/lab/merge";
import { describeRecovery, nameRecovery, restartText } from "../../../protocol/lab/recovery";
import { type Failover, notMeasured } from "../../../protocol/lab/result/parts";
import { isProvisional } from "../../../protocol/lab/result/result";
import { explainJointFault } from "./joint-text";
import { describeSides, explainSides } from "./sides-text";

/** `aside` is about writes outside the experiment, and so only for the console and the report. */
type Summary = { readonly headline: string[]; readonly detail: string; readonly aside?: string };
type Outcome = Omit<ExperimentRecord, "mechanisms">;
type NameOf = (site: SiteId) => string;
type Sentence = string | false | null | undefined;
type Story = { readonly headline: readonly Sentence[]; readonly detail: readonly Sentence[] };

const stories = { failover: tellFailover, merge: tellMerge, partition: tellPartition, fault: tellFault };

export function summaryOf(experiment: Outcome, nameOf: NameOf): Summary {
  const { kind, unit, result, droppedBefore } = experiment;
  const { lost, lostWithBots, mayHaveSaved } = result.writes;
  const { headline, detail } = stories[kind](experiment, nameOf);
  const details = [
    lostWithBots > 0 && describeBotLosses(lostWithBots),
    ...explainJointFault(result, nameOf),
    ...detail,
    result.outage?.downMs === notMeasured &&
      "The outage was not timed, because the lab server could not observe all of it.",
    mayHaveSaved.length > 0 && describeUnseenWrites(mayHaveSaved.map(nameOf), lost, unit),
  ];
  const outside = formatCount(droppedBefore, "concurrent vote");
  return {
    headline: headline.filter((line) => typeof line === "string"),
    detail: details.filter(Boolean).join(" "),
    ...(droppedBefore > 0 && { aside: `Before the partition, last-write-wins dropped ${outside}.` }),
  };
}

/** A restart of the lab server is not the fault's doing, so its losses are told apart. */
function describeLosses({ unit, result: { writes, missing } }: Outcome, within: string): string {
  const lost = writes.lost - writes.lostWithBots;
  const isLowerBound = writes.mayHaveSaved.length + missing.length > 0;
  const where = writes.lostWithBots > 0 ? ` ${within}` : "";
  if (lost === 0) return `No saved ${unit} ${isLowerBound ? "is known to be" : "was"} lost${where}.`;
  const count = formatCount(lost, `saved ${unit} was`, `saved ${unit}s were`);
  return `${isLowerBound ? "At least " : ""}${count} lost${where}.`;
}

function tellFailover(experiment: Outcome, nameOf: NameOf): Story {
  const { unit, result, faults } = experiment;
  const { recovery, writes } = result;
  const atLeast = writes.mayHaveSaved.length > 0 ? "At least " : "";
  const noLosses = writes.lost === 0 && describeLosses(experiment, "");
  if (recovery) {
    const gone = `${atLeast}${formatCount(writes.lost, `saved ${unit} is`, `saved ${unit}s are`)} gone.`;
    return {
      headline: [`${nameRecovery(recovery, nameOf)}.`, noLosses || gone],
      detail: [describeRecovery(recovery, nameOf)],
    };
  }
  const failover = must(result.failover, "a failover's result has one");
  const { from, to, tookMs } = failover;
  const when = tookMs === notMeasured ? `from ${nameOf(from)}` : `in ${formatDuration(tookMs)}`;
  const count = formatCount(writes.lost, `saved ${unit}`);
  return {
    headline: [
      `${nameOf(to)} took over ${when}.`,
      noLosses || (atLeast ? `At least ${count} never reached it.` : `It never received ${count}.`),
    ],
    detail: [
      faults.length > 0
        ? `Also: ${listFaults(faults)}. No site could take over until that had ended.`
        : explainFailover(failover, nameOf),
    ],
  };
}

function explainFailover({ from, trigger }: Failover, nameOf: NameOf): Sentence {
  const old = nameOf(from);
  const reasons = {
    election: `A majority of the sites stopped hearing from ${old}, and elected a new leader.`,
    timeout: `${old}’s heartbeats stopped, so the cluster had to wait for a timeout.`,
    release: `${old} gave up its lease as it closed, so nobody waited for a timeout.`,
    operator: `${old} was replaced by hand.`,
    "lab-server": `The lab server lost contact with the students’ sites, and ${old} was replaced before it had reconnected.`,
    "server-restart": `${restartText} ${old} was one of them.`,
    storage: "The promotion had to wait, because the lab server could not write to its disk.",
  };
  return trigger !== notMeasured && reasons[trigger];
}

/** The other faults of a partition, and the sites that it still waits for. */
function noteCircumstances(
  { faults, result: { writes, missing } }: Outcome,
  nameOf: NameOf,
): readonly Sentence[] {
  const waiting = writes.undelivered.reduce((sum, { count }) => sum + count, 0);
  const namesOf = (sites: readonly SiteId[]) =>
    sites.length > 2 ? `${sites.length} sites` : listOf(sites.map(nameOf));
  const holders = writes.undelivered.map(({ site }) => site);
  const unknown = missing.filter((site) => !holders.includes(site));
  return [
    faults.length > 0 && `Also, until the same repair: ${listFaults(faults)}.`,
    waiting > 0 && `${formatCount(waiting, "more vote is", "more votes are")} still on ${namesOf(holders)}.`,
    unknown.length > 0 && `${namesOf(unknown)} may have more.`,
  ];
}

function tellMerge(experiment: Outcome, nameOf: NameOf): Story {
  const votes = experiment.result.merge?.votes;
  const notes = [...noteCircumstances(experiment, nameOf), ...describePage(experiment)];
  if (!votes)
    return {
      headline: ["The sides have merged.", describeLosses(experiment, "in the merge")],
      detail: notes,
    };
  const which = isProvisional(experiment.result) ? "merged so far" : "cast during the partition";
  return {
    headline: [
      votes.isQuorum
        ? `${votes.cast} votes were ${which}.`
        : `The CRDT kept ${votes.crdt === 2 ? "both" : `all ${votes.crdt}`} votes ${which}.`,
      `Last-write-wins kept ${votes.lww}.`,
    ],
    detail: [!isProvisional(experiment.result) && describeLww(votes), ...notes],
  };
}

function describePage({ page }: Outcome): string[] {
  if (page === undefined) return [];
  const all = ["it", "both"][page.dropped - 1] ?? "them all";
  return [
    `Last-write-wins dropped ${formatCount(page.dropped, "edit")} of the shared page.`,
    `The CRDT kept ${all}.`,
  ];
}

/** Nobody voted, so the shared page is the result. */
export const isOnlyPage = ({ page, result: { writes } }: Outcome) =>
  page !== undefined && writes.saved === 0 && writes.failed === 0;

function tellPartition(experiment: Outcome, nameOf: NameOf): Story {
  const notes = noteCircumstances(experiment, nameOf);
  if (isOnlyPage(experiment)) return { headline: describePage(experiment), detail: notes };
  return {
    headline: [
      describeSides(experiment) ?? describeService(experiment),
      describeLosses(experiment, "in the partition"),
    ],
    detail: [...explainSides(experiment, nameOf), ...notes, ...describePage(experiment)],
  };
}

function listFaults(faults: readonly string[]): string {
  const named = faults.length > 3 ? [...faults.slice(0, 2), `${faults.length - 2} more`] : faults;
  return listOf(named);
}

function describeService({ kind, unit, result: { outage, writes } }: Outcome): string {
  const { saved, failed } = writes;
  if (outage?.downMs === notMeasured) return "Nobody could write for a time.";
  if (outage) return `Nobody could write for ${formatDuration(outage.downMs)}.`;
  if (saved === notMeasured || failed === notMeasured || saved + failed === 0)
    return `Nobody ${unit === "vote" ? "voted" : "wrote"} during the ${kind}.`;
  return failed === 0
    ? `The cluster kept working, and saved ${formatCount(saved, unit)}.`
    : `${failed} of ${formatCount(saved + failed, unit)} ${failed === 1 ? "was" : "were"} refused or timed out.`;
}

function tellFault(experiment: Outcome, nameOf: NameOf): Story {
  const { result, fromMs, faults } = experiment;
  const headline = [
    describeSides(experiment) ?? describeService(experiment),
    describeLosses(experiment, "in the fault"),
  ];
  if (result.joint) return { headline, detail: noteCircumstances(experiment, nameOf) };
  return {
    headline,
    detail: [
      `${faults.length === 1 ? "Fault" : "Faults"}: ${listFaults(faults)}.`,
      `${faults.length === 1 ? "It" : "They"} lasted ${formatDuration(result.untilMs - fromMs)}.`,
    ],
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
    overwritten > 0 && `Simultaneous votes within a side caused ${overwritten} of the losses.`,
  ];
  return sentences.filter(Boolean).join(" ");
}
