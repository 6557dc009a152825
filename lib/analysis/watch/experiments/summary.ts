/** An experiment's result in words, which are the same on every screen. */

import { must } from "../../../kernel/assert";
import {
  describeBotLosses,
  describeTotalOf,
  describeUnseenWrites,
  formatCount,
  formatDuration,
  listOf,
  sideNameMidSentence,
} from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentRecord } from "../../../protocol/lab/experiment";
import type { Merge } from "../../../protocol/lab/merge";
import { describeRecovery, nameRecovery, restartText } from "../../../protocol/lab/recovery";
import { type Failover, notMeasured, type SideService } from "../../../protocol/lab/result/parts";

/** `aside` is about writes outside the experiment, and so only for the console and the report. */
type Summary = { readonly headline: string[]; readonly detail: string; readonly aside?: string };
type Told = Omit<ExperimentRecord, "mechanisms">;
type NameOf = (site: SiteId) => string;
type Sentence = string | false | null | undefined;
type Story = { readonly headline: readonly Sentence[]; readonly detail: readonly Sentence[] };

const stories = { failover: tellFailover, merge: tellMerge, partition: tellPartition, fault: tellFault };

export function summaryOf(experiment: Told, nameOf: NameOf): Summary {
  const { kind, unit, result, droppedBefore } = experiment;
  const { lost, lostWithBots, mayHaveSaved } = result.writes;
  const { headline, detail } = stories[kind](experiment, nameOf);
  const details = [
    lostWithBots > 0 && describeBotLosses(lostWithBots),
    ...detail,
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
function describeLosses({ unit, result: { writes, missing } }: Told, within: string): string {
  const lost = writes.lost - writes.lostWithBots;
  const isLowerBound = writes.mayHaveSaved.length + missing.length > 0;
  const where = writes.lostWithBots > 0 ? ` ${within}` : "";
  if (lost === 0) return `No saved ${unit} ${isLowerBound ? "is known to be" : "was"} lost${where}.`;
  const count = formatCount(lost, `saved ${unit} was`, `saved ${unit}s were`);
  return `${isLowerBound ? "At least " : ""}${count} lost${where}.`;
}

function tellFailover(experiment: Told, nameOf: NameOf): Story {
  const { unit, result } = experiment;
  const { failover, recovery, writes } = result;
  const atLeast = writes.mayHaveSaved.length > 0 ? "At least " : "";
  const noLosses = writes.lost === 0 && describeLosses(experiment, "");
  if (recovery) {
    const gone = `${atLeast}${formatCount(writes.lost, `saved ${unit} is`, `saved ${unit}s are`)} gone.`;
    return {
      headline: [`${nameRecovery(recovery, nameOf)}.`, noLosses || gone],
      detail: [describeRecovery(recovery, nameOf)],
    };
  }
  const { from, to, tookMs } = must(failover, "a failover's result has one");
  const when = tookMs === notMeasured ? `from ${nameOf(from)}` : `in ${formatDuration(tookMs)}`;
  const count = formatCount(writes.lost, `saved ${unit}`);
  return {
    headline: [
      `${nameOf(to)} took over ${when}.`,
      noLosses || (atLeast ? `At least ${count} never reached it.` : `It never received ${count}.`),
    ],
    detail: [failover && explainFailover(failover, nameOf)],
  };
}

function explainFailover({ from, trigger }: Failover, nameOf: NameOf): Sentence {
  const old = nameOf(from);
  const reasons = {
    election: `A majority of the sites stopped hearing from ${old}, and elected a new leader.`,
    timeout: `${old}’s heartbeats stopped, so the cluster had to wait for a timeout.`,
    release: `${old} gave up its lease as it closed, so nobody waited for a timeout.`,
    operator: `${old} was replaced by hand.`,
    "lab-server": `The lab server lost contact with the class, and ${old} was replaced before it had reconnected.`,
    "server-restart": `${restartText} ${old} was one of them.`,
  };
  return trigger !== notMeasured && reasons[trigger];
}

function describeAwaited({ result: { writes, missing } }: Told, nameOf: NameOf): readonly Sentence[] {
  const waiting = writes.undelivered.reduce((sum, { count }) => sum + count, 0);
  const namesOf = (sites: readonly SiteId[]) =>
    sites.length > 2 ? `${sites.length} sites` : listOf(sites.map(nameOf));
  const holders = writes.undelivered.map(({ site }) => site);
  const unknown = missing.filter((site) => !holders.includes(site));
  return [
    waiting > 0 && `${formatCount(waiting, "more vote is", "more votes are")} still on ${namesOf(holders)}.`,
    unknown.length > 0 && `${namesOf(unknown)} may have more.`,
  ];
}

/** True while an absent site's votes may still change what the merge kept. */
export const isProvisional = ({ result }: Told) =>
  result.missing.length + result.writes.undelivered.length > 0;

function tellMerge(experiment: Told, nameOf: NameOf): Story {
  const votes = experiment.result.merge?.votes;
  const awaited = [...describeAwaited(experiment, nameOf), describePage(experiment)];
  if (!votes)
    return {
      headline: ["The sides have merged.", describeLosses(experiment, "in the merge")],
      detail: awaited,
    };
  const which = isProvisional(experiment) ? "merged so far" : "cast apart";
  return {
    headline: [
      votes.isQuorum
        ? `${votes.cast} votes were ${which}.`
        : `The CRDT kept ${votes.crdt === 2 ? "both" : `all ${votes.crdt}`} votes ${which}.`,
      `Last-write-wins kept ${votes.lww}.`,
    ],
    detail: [!isProvisional(experiment) && describeLww(votes), ...awaited],
  };
}

const describePage = ({ page }: Told) =>
  page &&
  `On the shared page, the CRDT has ${formatCount(page.crdt.kept, "edit")} and last-write-wins has ${page.lww.kept}.`;

export type MeasuredSide = SideService & { readonly name: string };

export function listMeasuredSides({ result }: Told): readonly MeasuredSide[] {
  return (result.partition?.sides ?? []).flatMap(({ name, service }) =>
    service === notMeasured ? [] : { name, ...service },
  );
}

function tellPartition(experiment: Told, nameOf: NameOf): Story {
  const { unit, result, fromMs, faults, page } = experiment;
  const sides = listMeasuredSides(experiment);
  const blocked = sides.filter(({ blockedMs }) => blockedMs > 0).sort((a, b) => b.blockedMs - a.blockedMs);
  const writers = sides.filter(({ saved }) => saved > 0);
  const verb = unit === "vote" ? "voted" : "wrote";
  const [worst, second] = blocked;
  const isEverybody = blocked.length === sides.length && writers.length === 0;
  const lasted = formatDuration(result.untilMs - fromMs);
  function describeWriters(): string {
    if (worst)
      return `${isEverybody ? "Nobody could" : `${worst.name} could not`} write for ${formatDuration(worst.blockedMs)}.`;
    if (result.outage) return `Nobody could write for ${formatDuration(result.outage.downMs)}.`;
    const [first, ...others] = writers;
    if (others.length > 0) return `${sides.length === 2 ? "Both" : writers.length} sides could write.`;
    const tried = sides.filter(({ failed }) => failed > 0);
    if (first && tried.every((side) => side === first))
      return `Only ${sideNameMidSentence(first.name)} ${verb} during the ${lasted} apart.`;
    return tried.length === 0
      ? `Nobody ${verb} during the ${lasted} apart.`
      : `The partition lasted ${lasted}.`;
  }
  const explained = isEverybody ? blocked : [worst, second];
  const { failover } = result;
  const detail = [
    ...explained
      .slice(0, 2)
      .map((side) => side && explainSide(side, side === worst || isEverybody, failover, nameOf)),
    failover &&
      blocked.slice(0, 2).every(({ role }) => role !== "promoted") &&
      `${nameOf(failover.to)} took over from ${nameOf(failover.from)}.`,
    writers.length === 1 &&
      writers[0]?.role === null &&
      !page &&
      "Only one side saved anything, so nothing conflicted.",
    faults.length > 0 && `The same repair ended ${listFaults(faults)}.`,
    ...describeAwaited(experiment, nameOf),
  ];
  const hasOnlyEdits = page !== undefined && sides.every(({ saved, failed }) => saved + failed === 0);
  return hasOnlyEdits
    ? {
        headline: [
          `The CRDT has ${formatCount(page.crdt.kept, "edit")} of the shared page.`,
          `Last-write-wins has ${page.lww.kept}.`,
        ],
        detail,
      }
    : {
        headline: [describeWriters(), describeLosses(experiment, "in the partition")],
        detail: [...detail, describePage(experiment)],
      };
}

/** `isTimed`: the headline already says for how long. */
function explainSide(
  side: MeasuredSide,
  isTimed: boolean,
  failover: Failover | undefined,
  nameOf: NameOf,
): string {
  const { name, role, blockedMs, saved } = side;
  const own = sideNameMidSentence(name);
  const primary = failover?.trigger === "election" ? "leader" : "primary";
  const duration = isTimed ? "" : ` for ${formatDuration(blockedMs)}`;
  if (role === "promoted" && failover && (saved > 0 || side.failed === 0 || !isTimed))
    return `${name} could not write${duration} until ${nameOf(failover.to)} took over from ${nameOf(failover.from)}.`;
  if (role === "replicas")
    return `Only the ${primary} accepts writes, and ${own} could not reach it${duration}.`;
  if (role === null) return `${name} could not reach enough sites to save a write${duration}.`;
  return `${name} had ${role === "primary" ? "the" : "a"} ${primary}, but it could not save writes on its own${duration}.`;
}

function listFaults(faults: readonly string[]): string {
  const named = faults.length > 3 ? [...faults.slice(0, 2), `${faults.length - 2} more`] : faults;
  return `${faults.length === 1 ? "a fault" : `${faults.length} faults`} (${listOf(named)})`;
}

function tellFault(experiment: Told): Story {
  const { unit, result, fromMs, faults } = experiment;
  const { saved, failed } = result.writes;
  const lasted = formatDuration(result.untilMs - fromMs);
  function describeService(): string {
    if (result.outage) return `Nobody could write for ${formatDuration(result.outage.downMs)}.`;
    if (saved === notMeasured || failed === notMeasured || saved + failed === 0)
      return `Nobody ${unit === "vote" ? "voted" : "wrote"} during the fault.`;
    return failed === 0
      ? `The cluster kept working, and saved ${formatCount(saved, unit)}.`
      : `${failed} of ${formatCount(saved + failed, unit)} ${failed === 1 ? "was" : "were"} refused or timed out.`;
  }
  return {
    headline: [describeService(), describeLosses(experiment, "in the fault")],
    detail: [`For ${lasted}, the cluster had ${listFaults(faults)}.`],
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
