import type { MarkedQuestion } from "@/lib/protocol/lab/prediction";

export const countAll = ({ counts }: MarkedQuestion) => counts.reduce((sum, count) => sum + count, 0);

/** The question, its answer and how the class did. */
export function describeMarked(question: MarkedQuestion): string {
  const { ask, verdict, truth, counts } = question;
  const all = countAll(question);
  if (truth === null || all === 0) return `${ask} ${verdict}`;
  return `${ask} ${verdict} ${counts[truth]} of ${all} ${counts[truth] === 1 ? "was" : "were"} right.`;
}
