import { isRead } from "../../cluster/trace/outcomes";
import { unreachable } from "../../kernel/assert";
import { everySiteWrites } from "../../protocol/deciders";
import { capitalise, formatCount, formatDuration, listOf, nodeName, seconds } from "../../protocol/format";
import { primaryTerm } from "../../protocol/primary-term";
import { downtimeOf, type Figure, periodFigure, untilRepaired } from "./figures";
import { countMissedWrites, countNewerWrites, describeRequest } from "./requests";
import { type AttemptRun, endedBefore, isAcknowledged } from "./run";
import { countedSubject, formatValue, operationNoun, paragraph } from "./wording";

/** A run in terms of its goal: in sentences, and as a row of the cost table. */
type Outcome = {
  readonly headline: string;
  readonly detail: string;
  readonly label: string;
  readonly figure: Figure;
};

export const downtimeLabel = "Downtime under your attack";
export const lostWritesLabel = "Acknowledged writes lost";

export function outcomeOf(run: AttemptRun): Outcome {
  const [goal] = run.attempt.challenge.goal;
  if ("key" in goal) return finalValueOutcome(run, goal.key);
  if ("check" in goal)
    return checkOutcome(run, goal.check === "linearizable" ? "linearizability" : goal.check);
  switch (goal.metric) {
    case "downMs":
      return downtimeOutcome(run, goal.atLeast);
    case "lostWrites":
      return lostWritesOutcome(run);
    case "splitBrainMs":
      return splitBrainOutcome(run);
    case "staleReads":
      return staleReadsOutcome(run);
    default:
      return unreachable(goal.metric);
  }
}

function downtimeOutcome(run: AttemptRun, targetMs: number): Outcome {
  const { won, plan, report, backgroundWrites } = run;
  const acknowledged = backgroundWrites.filter(
    (op) => isAcknowledged(op) && endedBefore(op, plan.durationMs),
  );
  const slowestMs = report.metrics.writeLatencyMs.max ?? 0;
  return {
    headline: describeDowntime(run) ?? "There was no outage.",
    detail: paragraph(
      !won && report.metrics.downMs > 0 ? `The goal is ${seconds(targetMs)}.` : null,
      describeFailover(run),
      won
        ? `Only ${acknowledged.length} of ${formatCount(backgroundWrites.length, "write")} got through before the repair.`
        : `The slowest acknowledged write took ${formatDuration(slowestMs)}.`,
    ),
    label: downtimeLabel,
    figure: downtimeOf(run),
  };
}

function describeDowntime(run: AttemptRun): string | null {
  const downtime = downtimeOf(run);
  if (downtime === untilRepaired) return "Writes stopped until the faults were repaired.";
  return downtime.value === 0 ? null : `Writes stopped for ${downtime.text}.`;
}

/** The sites that were primary, in order, before `untilMs`. */
function primariesOf(run: AttemptRun, untilMs: number): readonly string[] {
  const { history } = run.measured;
  const successors = history.succession().filter(({ promotedMs }) => (promotedMs ?? untilMs) < untilMs);
  const sites = [
    ...history
      .promotions()
      .slice(0, 1)
      .map(({ site }) => site),
    ...successors.map(({ to }) => to),
  ];
  return sites.filter((site, i) => site !== sites[i - 1]);
}

function describeFailover(run: AttemptRun): string | null {
  if (everySiteWrites(run.plan.cluster.mode)) return null;
  const during = primariesOf(run, run.plan.durationMs);
  const last = primariesOf(run, Number.POSITIVE_INFINITY).slice(during.length).at(-1);
  return paragraph(
    describePrimaries(run, during),
    last === undefined ? null : `After the repair, ${nodeName(last)} took over.`,
  );
}

function describePrimaries(run: AttemptRun, [first, ...successors]: readonly string[]): string | null {
  const { mode } = run.plan.cluster;
  if (first === undefined) return null;
  if (successors.length > 0)
    return `The ${primaryTerm(mode)} changed from ${nodeName(first)} to ${successors.map(nodeName).join(", then to ")}.`;
  const hasStayed = run.checkpoints.every(({ sites }) =>
    sites.some(({ site, role }) => site === first && role === "primary"),
  );
  return hasStayed
    ? `${nodeName(first)} remained the ${primaryTerm(mode)}.`
    : `No site replaced ${nodeName(first)} during the attack.`;
}

function lostWritesOutcome(run: AttemptRun): Outcome {
  const { lostWrites } = run.report.metrics;
  const [key] = run.attempt.challenge.moves.flatMap(({ verb }) => (verb.do === "op" ? [verb.op.key] : []));
  return {
    headline: `${countedSubject(lostWrites, "acknowledged write")} lost.`,
    detail: key === undefined ? describeDurability(run) : describeConflict(run, key),
    label: lostWritesLabel,
    figure: { value: lostWrites, text: String(lostWrites) },
  };
}

function describeDurability(run: AttemptRun): string {
  const { lostWrites } = run.report.metrics;
  const acknowledged = formatCount(run.report.ledger.ackedWrites, "acknowledged write");
  if (lostWrites > 0)
    return paragraph(describeFailover(run), `The surviving log lacks ${lostWrites} of the ${acknowledged}.`);
  const unacknowledged = run.backgroundWrites.filter((op) => !isAcknowledged(op)).length;
  return paragraph(
    describeFailover(run),
    `The log still has all ${acknowledged}.`,
    describeDowntime(run),
    unacknowledged > 0
      ? `${countedSubject(unacknowledged, "write")} never acknowledged, which does not count as data loss.`
      : null,
  );
}

function describeConflict(run: AttemptRun, key: string): string {
  const writes = run.requests.filter((op) => op.key === key && !isRead(op.f) && isAcknowledged(op));
  const subject = `${countedSubject(writes.length, "write")} acknowledged for “${key}”`;
  const last = writes.at(-1);
  if (last === undefined || writes.length === 1) return `${subject}, and a conflict takes two.`;
  const isOneSite = writes.every(({ servedBy }) => servedBy === last.servedBy);
  return paragraph(
    isOneSite ? `${subject} by one site, which put them in order.` : `${subject}.`,
    last.f === "put"
      ? `The values written were ${writes.map(({ arg }) => formatValue(arg)).join(", then ")}.`
      : null,
    `The final value is ${finalValueOf(run, key)}.`,
  );
}

function finalValueOf({ report }: AttemptRun, key: string): string {
  return [...new Set(Object.values(report.final).map(({ keys }) => formatValue(keys[key])))].join(" or ");
}

function finalValueOutcome(run: AttemptRun, key: string): Outcome {
  const text = finalValueOf(run, key);
  const writes = run.requests.filter((op) => op.key === key && !isRead(op.f));
  const failures = writes.filter((op) => !isAcknowledged(op)).map((op) => describeRequest(run, op));
  return {
    headline: `The count of ${key} ended at ${text}.`,
    detail: paragraph(
      `${countedSubject(writes.length - failures.length, operationNoun(writes[0]?.f ?? "put"))} acknowledged for “${key}”.`,
      ...new Set(failures),
    ),
    label: `Final count of ${key}`,
    figure: { value: Number(run.won), text },
  };
}

function splitBrainOutcome(run: AttemptRun): Outcome {
  const { splitBrainMs, lostWrites } = run.report.metrics;
  const replaced = primariesOf(run, run.plan.durationMs)
    .slice(0, -1)
    .map((site) => describeOldPrimary(run, site));
  const length = `${run.won ? "" : "only "}${formatDuration(splitBrainMs)}`;
  return {
    headline:
      splitBrainMs === 0
        ? "Only one primary acknowledged writes at a time."
        : `Two primaries acknowledged writes for ${length}.`,
    detail: paragraph(
      describeFailover(run),
      replaced.length > 0 ? `By the end of the attack, ${listOf(replaced)}.` : null,
      lostWrites > 0 ? `${countedSubject(lostWrites, "acknowledged write")} lost in the end.` : null,
    ),
    label: "Time with two primaries",
    figure: periodFigure(splitBrainMs),
  };
}

function describeOldPrimary({ checkpoints }: AttemptRun, id: string): string {
  const state = checkpoints.at(-1)?.sites.find(({ site }) => site === id);
  if (state === undefined) return `${nodeName(id)} was down`;
  return `${nodeName(id)} ${state.role === "primary" ? "still considered itself the primary" : "had stepped down"}`;
}

function staleReadsOutcome(run: AttemptRun): Outcome {
  const { staleReads } = run.report.metrics;
  return {
    headline: `${countedSubject(staleReads, "read")} stale.`,
    detail: describeReads(run),
    label: "Stale reads",
    figure: { value: staleReads, text: String(staleReads) },
  };
}

function checkOutcome(run: AttemptRun, guarantee: string): Outcome {
  const label = capitalise(guarantee);
  const text = run.won ? "violated" : "not violated";
  return {
    headline: `${label} was ${text}.`,
    detail: describeReads(run),
    label,
    figure: { value: Number(run.won), text },
  };
}

/** Describes the first stale read or, failing that, the last read. */
function describeReads(run: AttemptRun): string {
  const reads = run.requests.filter(({ f }) => isRead(f));
  const read = reads.find((op) => countMissedWrites(run, op) > 0) ?? reads.at(-1);
  if (read === undefined) return "None of your moves was a read, and only a read can reveal an old value.";
  if (!isAcknowledged(read))
    return `${describeRequest(run, read)} A read that returns no value is not stale.`;
  const updates = countNewerWrites([...run.requests, ...run.backgroundWrites], read.key, null, read.callMs);
  return paragraph(
    describeRequest(run, read),
    updates === 0 ? "No update had been acknowledged before that read." : null,
  );
}
