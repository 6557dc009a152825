import { Bar, type Block } from "@/app/_shared/board/bar";
import { type BoardSubject, boardSubjectOf, sinceFault } from "@/app/_shared/board/subjects";
import { shortValue } from "@/app/_shared/ui/format";
import { capitalise } from "@/lib/protocol/format";
import type { AttemptFrame, PlayedWrite } from "@/lib/teaching/challenge/frames";
import { maxMoves } from "@/lib/teaching/challenge/schema";

/** An attempt adds only a few writes, which must still be easy to see. */
const roomToGrow = 4;

/** The writes that the student has played, or else all writes since the first fault. */
export function subjectOf({ pod, played }: AttemptFrame): BoardSubject {
  if (played === null) {
    if (pod.since === undefined) return boardSubjectOf(pod);
    const subject = sinceFault(pod, pod.since, "Writes", roomToGrow);
    return {
      ...subject,
      figuresOf: (site) => (pod.view.members.includes(site.id) ? subject.figuresOf(site) : []),
    };
  }
  const label = capitalise(played.key);
  return {
    heading: <span className="text-[0.9em]">The writes that it has received</span>,
    labels: [label],
    figuresOf: ({ holding }) => [
      { label, text: holding?.key === played.key ? String(holding.value ?? "none") : "none" },
    ],
    draw: ({ site: { id } }) => (
      <div className="flex min-w-0 flex-1 text-[0.9em]">
        <Bar blocks={played.writes.filter(({ sites }) => sites.includes(id)).map(blockOf)} scale={maxMoves} />
      </div>
    ),
  };
}

function blockOf({ op, f, arg, state }: PlayedWrite): Block {
  const change = { increment: "+", reserve: "−" }[f] ?? "";
  const figure = `${capitalise(op.split(":")[0] ?? "")}: ${change}${shortValue(arg, 12)}`;
  const outcome = { kept: "", lost: ", lost", pending: ", not confirmed" }[state];
  return { count: 1, fate: state, figure: figure + outcome };
}
