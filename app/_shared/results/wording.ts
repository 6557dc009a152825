/** The words for an act's findings, on the phone, the projector, the console and the report. */

import { totalOf } from "@/lib/history/act/class-result";
import { type Finding, type Findings, findingsOf, type OutagePhase } from "@/lib/history/act/findings";
import { loadTotalsOf } from "@/lib/history/act/load-totals";
import { describeInconclusive } from "@/lib/lesson/inconclusive";
import { formatCount, formatDuration, formatSetting, listOf, listSides } from "@/lib/protocol/format";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { NameOf } from "../site/names";
import { describeBusiest, describeRejections, formatProportion, formatShare } from "./load-text";
import { unitOfTask } from "./result-text";

/** A finding as a sentence, and as a figure with its caption. */
export type Statement = {
  readonly sentence: string;
  readonly value: string;
  readonly caption: string;
  /** Completes the caption, in bold. */
  readonly term?: string;
  readonly isLoss?: boolean;
};

export type PlayedAct<Act = ActSnapshot> = Act & { readonly result: ActResult };
export const isPlayed = <Act extends ActSnapshot>(act: Act | undefined): act is PlayedAct<Act> =>
  act?.result != null;

export type ActAccount = Findings & {
  /** One sentence for each line. */
  readonly headline: readonly string[];
  /** The takeaway's figures. For the topic `recovery`, they are the loss and then the wait. */
  readonly figures: readonly Statement[];
  /** What the run shows about the CAP theorem. */
  readonly conclusion: string | null;
  /** What the figures cover, and what happened outside the plan. Empty if there is nothing to add. */
  readonly notes: string;
  /** Qualifies the act's row in a list or table. */
  readonly remark: string | null;
};

export function accountOf(act: PlayedAct, nameOf: NameOf): ActAccount {
  const findings = findingsOf(act);
  const { view, main, wait, loss, topic, result } = findings;
  const whose = result.isWatched && result.foreground !== undefined ? "client " : "";
  const unit = result.countsBackground && result.saved > 0 ? `${whose}write` : unitOfTask(act.does);
  const state = (finding: Finding) => statementOf(finding, unit, whose, nameOf);
  const sentences = main
    .filter((each) => each.kind !== "loss" || each.of !== "none")
    .map((each) => state(each).sentence);
  // The lesson's own sentence replaces the less informative of the usual two.
  const replaced =
    main[0]?.kind === "no-wait" || main[0]?.kind === "city-wait" || topic === "partition" ? 0 : 1;
  if (act.headline !== undefined && view === "failover") sentences[replaced] = act.headline;
  const objectives = [
    { ...state(loss), caption: "How much you may lose is your", term: "recovery point objective (RPO)" },
    { ...state(wait), caption: "How long you may be down is your", term: "recovery time objective (RTO)" },
  ];
  const account = { ...findings, notes: notesOn(findings, unit, nameOf), remark: remarkOn(findings) };
  if (view === "none")
    return { ...account, headline: ["No result this time."], figures: [], conclusion: null };
  return {
    ...account,
    headline: sentences,
    figures: topic === "recovery" ? objectives : main.slice(0, 2).map(state),
    conclusion: topic === "partition" ? describeCap(findings) : null,
  };
}

const says = (sentence: string, value: string, caption: string, isLoss = false): Statement => ({
  sentence,
  value,
  caption,
  isLoss,
});
const countOrNo = (count: number, unit: string) => (count === 0 ? `No ${unit}s` : formatCount(count, unit));
const were = (count: number) => (count === 1 ? "was" : "were");

export const ruleNames = { own: "Your merge", lww: "Last-write-wins", crdt: "The CRDT" } as const;
const ruleCaptions = {
  own: "with your merge function",
  lww: "with last-write-wins",
  crdt: "with a CRDT",
} as const;

function statementOf(finding: Finding, unit: string, whose: string, nameOf: NameOf): Statement {
  switch (finding.kind) {
    case "loss":
      return describeLoss(finding, unit);
    case "failovers": {
      const value = countOrNo(finding.count, "failover");
      return says(`${value}.`, value, "caused by this act’s faults");
    }
    case "stale-reads":
    case "fast-writes":
    case "failed-writes":
      return describeShare(finding, whose);
    case "reads-while-down": {
      const reads = countOrNo(finding.count, `${whose}read`);
      return says(
        `${reads} ${were(finding.count)} served meanwhile.`,
        `${reads} served`,
        "while nobody could write",
      );
    }
    case "writable-sides":
      return says(
        describeSides(finding),
        `${finding.names.length} of ${finding.of} sides`,
        "kept accepting writes",
      );
    case "fast-clock": {
      const skew = formatSetting(finding.ms);
      return says(
        `${nameOf(finding.site)}’s clock was ${skew} fast.`,
        `${skew} fast`,
        "clock skew in one city",
      );
    }
    case "siblings": {
      const { values } = finding;
      return says(
        `${listOf(values.map(String))} were kept as siblings.`,
        formatCount(values.length, "sibling"),
        "kept from concurrent writes",
      );
    }
    case "votes-cast": {
      const votes = formatCount(finding.count, "vote");
      return says(`${votes} during the partition.`, votes, "during the partition");
    }
    case "votes-kept": {
      const { rule, count, of, didRun } = finding;
      return says(
        `${ruleNames[rule]} ${didRun ? "kept" : "would keep"} ${count}.`,
        `${count} kept`,
        ruleCaptions[rule],
        count < of,
      );
    }
    case "merged": {
      const { rule, count, counts } = finding;
      const [name, caption, items] = [ruleNames[rule], ruleCaptions[rule], countOrNo(count, "item")];
      if (counts === "total") return says(`${name} counts ${count}.`, `A total of ${count}`, caption);
      if (counts === "kept") return says(`${name} keeps ${count}.`, `${items} kept`, caption);
      return says(
        `${name} ${rule === "own" ? "lost" : "loses"} ${count || "nothing"}.`,
        `${items} lost`,
        caption,
        count > 0,
      );
    }
    case "peak-load": {
      const { sites } = finding.load;
      return says(
        describeBusiest(sites, "was", nameOf),
        `${formatShare(loadTotalsOf(sites).peakLoad)} of capacity`,
        "load on the busiest site",
      );
    }
    case "overload": {
      const { rejected, requests } = loadTotalsOf(finding.load.sites);
      const caption = describeRejections(finding.load);
      if (rejected === 0) return says("No request was rejected.", "None rejected", caption);
      return says(
        `${formatProportion(rejected, requests)} requests failed.`,
        `${formatShare(rejected / requests)} rejected`,
        caption,
      );
    }
    default:
      return finding.ms === null
        ? says("No write succeeded.", "No writes", "to measure latency from")
        : timeStatements[finding.kind](formatDuration(finding.ms));
  }
}

const timeStatements = {
  failover: (time) => says(`Failover took ${time}.`, `${time} to fail over`, "from failure to promotion"),
  failback: (time) => says(`Failback took ${time}.`, `${time} to fail back`, "with no failure to detect"),
  downtime: (time) => says(`Down for ${time}.`, `${time} of downtime`, "in the longest outage"),
  "read-only": (time) =>
    says(`Read-only for ${time}.`, `${time} read-only`, "while the primary was replaced"),
  "still-down": (time) => says(`Still down after ${time}.`, `${time}, still down`, "when the act ended"),
  "clients-wait": (time) => says(`Clients waited ${time}.`, `Clients waited ${time}`, "after the fault"),
  "city-wait": (time) => says(`One city waited ${time}.`, `${time} in one city`, "without a saved write"),
  "no-wait": () => says("Nobody had to wait.", "No downtime", "during this act"),
  latency: (time) => says(`A write took ${time}.`, `${time} per write`, "median latency after the fault"),
  lag: (time) => says(`Replication lag reached ${time}.`, `${time} behind`, "longest replication lag"),
} satisfies Record<string, (time: string) => Statement>;

function describeLoss({ lost, unknown, of }: Finding & { kind: "loss" }, unit: string): Statement {
  const caption = "in this act, after being saved";
  const value = `${countOrNo(lost, unit)} lost`;
  if (lost > 0)
    return says(`${formatCount(lost, `saved ${unit} is`, `saved ${unit}s are`)} gone.`, value, caption, true);
  if (of === "none") return says(`No ${unit} was saved.`, `No ${unit}s to lose`, "in this act");
  if (unknown > 0 || of === "known") return says(`No ${unit}s lost so far.`, "No known loss", caption);
  return says(`Every ${of} ${unit} survived.`, value, caption);
}

function describeShare(
  { kind, count, of }: Finding & { kind: "stale-reads" | "fast-writes" | "failed-writes" },
  whose: string,
): Statement {
  const share = `${count} of ${formatCount(of, whose + (kind === "stale-reads" ? "read" : "write"))}`;
  if (kind === "stale-reads")
    return says(
      count === 0 ? "No stale reads." : `${share} ${were(count)} stale.`,
      countOrNo(count, "stale read"),
      `out of ${of} after the fault`,
    );
  if (kind === "failed-writes")
    return says(
      count === 0 ? "No write was rejected." : `${share} ${were(count)} rejected.`,
      `${countOrNo(count, "write")} failed`,
      `out of ${of} in this act`,
    );
  return says(
    `${share} ${were(count)} saved within a second.`,
    share,
    "saved within a second during the fault",
  );
}

function describeSides({ names, of }: Finding & { kind: "writable-sides" }): string {
  if (names.length === of) return of === 2 ? "Both sides could write." : "All sides could write.";
  if (names.length === 0) return of === 2 ? "Neither side could write." : "No side could write.";
  return `Only ${listSides(names.map((name) => ({ name })))} could write.`;
}

export const phaseLabels: Readonly<Record<OutagePhase, string>> = {
  detection: "detection",
  promotion: "promotion",
  election: "election",
  "first-write": "first write saved",
  rerouting: "rerouting clients",
  repair: "until writes resumed",
  ongoing: "until the act ended",
};

function describeCap({ cap: { isAvailable, violation }, result }: Findings): string {
  const theorem =
    "CAP: during a partition, a system cannot be both available on every side and consistent, meaning linearizable.";
  if (violation === null) {
    if (isAvailable === null) return theorem;
    return isAvailable
      ? `${theorem} This one stayed available, so it cannot guarantee consistency.`
      : `${theorem} This one gave up availability, which alone does not prove consistency.`;
  }
  const proof =
    violation === "lost-writes"
      ? "Saved data was lost."
      : `${formatCount(result.staleReads, "read was", "reads were")} stale.`;
  if (isAvailable === null) return `${theorem} This run was not consistent. ${proof}`;
  return isAvailable
    ? `${theorem} This one stayed available at the cost of consistency. ${proof}`
    : `${theorem} This run was neither available nor consistent. ${proof}`;
}

const maxNamed = 3;

/** Says why a result is no longer the one that the class first saw. */
export function describeUpdate({ returned }: ActResult, nameOf: NameOf): string | null {
  if (returned === undefined) return null;
  const cities = returned.length > maxNamed ? `${returned.length} cities` : listOf(returned.map(nameOf));
  return `Updated: ${cities} ${returned.length === 1 ? "is" : "are"} back.`;
}

function notesOn({ main, wait, result }: Findings, unit: string, nameOf: NameOf): string {
  const { inconclusive, unplannedFailovers: naps = [], undelivered, unknownWrites } = result;
  const moves = listOf(
    naps.slice(0, maxNamed).map(({ from, to }) => `from ${nameOf(from)} to ${nameOf(to)}`),
  );
  const cities =
    undelivered.length > maxNamed
      ? `${undelivered.length} cities`
      : listOf(undelivered.map(({ site }) => nameOf(site)));
  const notes = [
    describeUpdate(result, nameOf),
    inconclusive && describeInconclusive(inconclusive),
    naps.length === 1 && `There was 1 unplanned failover, ${moves}.`,
    naps.length > 1 &&
      `There were ${naps.length} unplanned failovers, ${naps.length > maxNamed ? "including " : ""}${moves}.`,
    undelivered.length > 0 &&
      `Not counted: ${formatCount(totalOf(undelivered), unit)} from ${cities} had not been delivered when the act ended.`,
    unknownWrites && `${formatCount(unknownWrites, "write is", "writes are")} unaccounted for.`,
    main.some((each) => each.kind === "failover" && each !== wait) &&
      "A failover ends with the promotion. Clients then still have to find the new primary.",
  ];
  return notes.filter(Boolean).join(" ");
}

function remarkOn({ result: { inconclusive, undelivered }, topic, cap }: Findings): string | null {
  if (inconclusive !== undefined) return "inconclusive";
  if (undelivered.length > 0) return `${totalOf(undelivered)} undelivered`;
  return topic === "partition" && cap.isAvailable === false ? "writes failed" : null;
}
