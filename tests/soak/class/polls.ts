/** Judges the lab's polls against the votes that the phones sent. Each check returns what is wrong, or null. */
import { isDeepStrictEqual } from "node:util";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Ballot } from "./ledger";

/** Every confirmed vote counts once, and no vote from another poll does. */
export function checkCounts(
  { lesson, teacher, pods }: LabSnapshot,
  ballots: readonly Ballot[],
): string | null {
  const { id, poll } = lesson?.act ?? {};
  if (poll === undefined || teacher === null) return null;
  const { picks, check, counts: predicted, firstVote } = teacher;
  const counts = { choice: picks?.counts, check: check?.counts, prediction: predicted, revote: predicted }[
    poll.kind
  ];
  if (counts == null) return `${id}: the teacher sees no counts for the ${poll.kind}`;
  const cast = ballots.filter((each) => each.poll === poll.id && each.isAccepted !== false);
  // Running an act again may clear its votes.
  const current = cast.filter(({ pod }) => pod === pods[0]?.id);
  const latest = [...new Map(current.map((each) => [each.seat, each])).values()];
  for (const [index, count] of counts.entries()) {
    const least = latest.filter((each) => each.index === index && each.isAccepted).length;
    // A first vote stands until its student votes again.
    const standing = poll.kind === "revote" ? (firstVote?.[index] ?? 0) : 0;
    const most = standing + new Set(cast.filter((each) => each.index === index).map(({ seat }) => seat)).size;
    if (count < least || count > most)
      return `${id}: the ${poll.kind} has ${count} votes for ${index}, but the phones sent ${least} to ${most}`;
  }
  return picks === undefined || counts[picks.winner] === Math.max(...counts)
    ? null
    : `${id}: option ${picks.winner} leads with votes of ${counts}`;
}

/** A choice that has just closed runs the teacher's option, or else the one that the console showed as the winner. */
export function checkWinner(
  before: LabSnapshot,
  { lesson }: LabSnapshot,
  named: number | undefined,
): string | null {
  const picks = before.teacher?.picks;
  if (picks === undefined) return null;
  const wanted = named ?? picks.winner;
  const { id, option } = lesson?.act ?? {};
  return option === wanted ? null : `${id}: option ${wanted} was chosen, but ${option} runs`;
}

export function checkSecrecy({ lesson }: LabSnapshot): string | null {
  if (lesson?.act?.poll === undefined) return null;
  const { id, index, poll, check } = lesson.act;
  if (check?.solution !== undefined) return `${id}: the check's answer is public while the class votes`;
  const { expected, firstVote } = lesson.acts[index] ?? {};
  return poll.kind !== "check" && (expected ?? firstVote) != null
    ? `${id}: predictions are public before the result`
    : null;
}

/** The report keeps every attempt whose result the class has seen, in order. */
export function createAttemptAuditor(): (lab: LabSnapshot, report: ClassReport) => string | null {
  const seen = new Map<string, readonly number[]>();
  return ({ lesson }, report) => {
    for (const { id, attempts = [] } of report.acts) {
      const options = attempts.map(({ option }) => option);
      const before = seen.get(id) ?? [];
      if (before.some((option, i) => options[i] !== option))
        return `${id}: attempts ${before} became ${options}`;
      if (lesson?.act?.id !== id || lesson.act.step !== "explain") continue;
      seen.set(id, options);
      const { option, index, isReview } = lesson.act;
      const shown = lesson.acts[index];
      if (!isDeepStrictEqual(shown?.attempts ?? [], attempts))
        return `${id}: the projector and the report list different attempts`;
      const isJudged = shown?.result?.verdict.requirements?.some(({ passed }) => passed !== null);
      if (isJudged && !isReview && options.at(-1) !== option)
        return `${id}: option ${option} ran, but the attempts are ${options}`;
    }
    return null;
  };
}
