/** The words for an act's findings, on the phone, the projector, the console and the report. */

import { type ClassResult, totalOf } from "@/lib/analysis/results/class-result";
import { type Findings, findingsOf } from "@/lib/analysis/results/findings";
import { describeBotLosses, describeUnseenWrites, formatCount, listOf } from "@/lib/protocol/format";
import type { FigureName } from "@/lib/protocol/lab/figures";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import { describeRecovery } from "@/lib/protocol/lab/recovery";
import { notMeasured } from "@/lib/protocol/lab/result/parts";
import { describeInconclusive, describeInterruption } from "@/lib/teaching/lesson/inconclusive";
import type { NameOf } from "../site/names";
import { verdictOf } from "./attempts";
import { figureTable } from "./figures/all";
import type { FigureValue } from "./figures/figure";
import { unitOfTask } from "./result-text";

export type ShownFigure = FigureValue & { readonly name: FigureName; readonly label: string };

export type PlayedAct<Act = ActSnapshot> = Act & { readonly result: ActResult };
export const isPlayed = <Act extends ActSnapshot>(act: Act | undefined): act is PlayedAct<Act> =>
  act?.result != null;

export type ActAccount = Findings & {
  /** One sentence for each line. */
  readonly headline: readonly string[];
  /** Those of the act's figures that the run measured. */
  readonly figures: readonly ShownFigure[];
  /** What the figures cover, and what happened outside the plan. Empty if there is nothing to add. */
  readonly notes: string;
  /** Qualifies the act's row in a list or table. */
  readonly remark: string | null;
};

/** Shown if the run measured none of the act's figures. Every run has a downtime. */
const fallback: readonly FigureName[] = ["downtime", "lost-writes"];

export function accountOf(act: PlayedAct, nameOf: NameOf): ActAccount {
  const findings = findingsOf(act);
  const { result } = findings;
  const whose = result.isWatched && result.foreground !== notMeasured ? "client " : "";
  const unit = result.countsBackground && result.writes.saved > 0 ? `${whose}write` : unitOfTask(act.does);
  const account = { ...findings, notes: notesOn(result, unit, nameOf), remark: remarkOn(result) };
  if (!findings.hasFigures) return { ...account, headline: ["No result this time."], figures: [] };
  const read = (names: readonly FigureName[]) =>
    [...new Set(names)].flatMap((name): ShownFigure[] => {
      const reading = figureTable[name].read(result, { unit, whose, nameOf });
      return reading === null ? [] : [{ name, label: figureTable[name].label, ...reading }];
    });
  const named = read(act.figures ?? []);
  const figures = named.length > 0 ? named : read(fallback);
  // A fast clock decides which side wins a merge, even if the act did not plan one.
  const skew = act.shows === "merge" && !act.figures?.includes("clock-skew") ? read(["clock-skew"]) : [];
  const verdict = verdictOf(act);
  return {
    ...account,
    headline: (verdict === null ? figures.map(({ sentence }) => sentence) : [verdict]).concat(
      // The author's sentence may assume the usual outcome.
      result.verdict.inconclusive ? [] : (act.headline ?? []),
    ),
    figures,
    notes: [...skew.map(({ sentence }) => sentence), account.notes].join(" ").trim(),
  };
}

const maxNamed = 3;
const labActions = { promote: "promoted a replica", op: "sent a request", resolve: "resolved the conflict" };

/** Says why a result is no longer the one that the class first saw. */
export function describeUpdate({ notes: { returned } }: ActResult, nameOf: NameOf): string | null {
  if (returned.length === 0) return null;
  const cities = returned.length > maxNamed ? `${returned.length} sites` : listOf(returned.map(nameOf));
  return `Updated: ${cities} ${returned.length === 1 ? "has" : "have"} now reported.`;
}

function notesOn(result: ClassResult, unit: string, nameOf: NameOf): string {
  const { inconclusive } = result.verdict;
  const { skippedFault, decidedByLab, refusal, shortfall } = result.notes;
  const { lost, lostWithBots, mayHaveSaved, undelivered } = result.writes;
  const { unknownWrites } = result.requests;
  const { waits } = result;
  const naps = result.primaryChanges?.unplanned ?? [];
  const moves = listOf(
    naps.slice(0, maxNamed).map(({ from, to }) => `from ${nameOf(from)} to ${nameOf(to)}`),
  );
  const cities =
    undelivered.length > maxNamed
      ? `${undelivered.length} sites`
      : listOf(undelivered.map(({ site }) => nameOf(site)));
  const notes = [
    describeUpdate(result, nameOf),
    skippedFault && `The act ended before the step in which ${skippedFault}.`,
    decidedByLab.length > 0 &&
      `The lab ${listOf(decidedByLab.map((verb) => labActions[verb]))} in place of a student.`,
    refusal ?? (inconclusive && !skippedFault && describeInconclusive(inconclusive, waits)),
    result.recovery && describeRecovery(result.recovery, nameOf),
    lostWithBots && describeBotLosses(lostWithBots),
    shortfall && `This run had ${formatCount(shortfall.sites, "site")} instead of ${shortfall.planned}.`,
    naps.length > 0 && waits.wasInterrupted && inconclusive !== "disturbed" && describeInterruption(waits),
    naps.length === 1 && `There was 1 unplanned failover, ${moves}.`,
    naps.length > 1 &&
      `There were ${naps.length} unplanned failovers, ${naps.length > maxNamed ? "including " : ""}${moves}.`,
    undelivered.length > 0 &&
      `Not counted: ${formatCount(totalOf(undelivered), unit)} from ${cities} had not been delivered when the act ended.`,
    mayHaveSaved.length > 0 && describeUnseenWrites(mayHaveSaved.map(nameOf), lost, unit),
    unknownWrites && `${formatCount(unknownWrites, "write is", "writes are")} unaccounted for.`,
  ];
  return notes.filter(Boolean).join(" ");
}

function remarkOn({ verdict: { inconclusive }, writes: { undelivered } }: ClassResult): string | null {
  if (inconclusive !== null) return inconclusive === "unexpected" ? "unusual outcome" : "inconclusive";
  return undelivered.length > 0 ? `${totalOf(undelivered)} undelivered` : null;
}
