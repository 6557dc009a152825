import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { ReportedQuestion } from "@/lib/protocol/lab/stop";
import type { ReportAct } from "./tables";
import { actsToRepeat, ideaOf, type Score, scoresOf, understoodPercent } from "./understanding";

type Props = { readonly acts: readonly ReportAct[] };

const headings = { first: "First answer", second: "Second answer", check: "Check" } as const;

/** Which ideas to repeat, and the share of the class that was right in each poll. */
export function Scores({ acts }: Props) {
  const { isChecked, weak } = actsToRepeat(acts);
  const held = (["first", "second", "check"] as const).filter((poll) =>
    acts.some((act) => scoresOf(act)[poll]),
  );
  return (
    <>
      {weak.map(({ act, score }) => (
        <p key={act.id} className="py-1 text-xl">
          <b className="font-strong">
            Worth repeating: <AuthoredText>{ideaOf(act)}</AuthoredText>.
          </b>{" "}
          {score.percent}%{" "}
          {isChecked ? "were right at the check." : "predicted it, and no check question followed."}
        </p>
      ))}
      {weak.length === 0 && (
        <p className="py-1 text-xl">
          Nothing to repeat: at least {understoodPercent}% were right at every{" "}
          {isChecked ? "check" : "final prediction"}.
        </p>
      )}
      <table className="mt-2 w-full table-fixed text-left text-base sheet:text-xl">
        <thead className="text-base text-muted">
          <tr>
            <th scope="col" className="w-2/5 font-normal">
              Idea
            </th>
            {held.map((poll) => (
              <th key={poll} scope="col" className="text-right font-normal">
                {headings[poll]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {acts.map((act) => (
            <tr key={act.id} className="border-t border-line">
              <th scope="row" className="py-2 font-normal">
                <AuthoredText>{ideaOf(act)}</AuthoredText>
              </th>
              {held.map((poll) => (
                <ScoreCell key={poll} score={scoresOf(act)[poll]} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function ScoreCell({ score }: { readonly score: Score | null }) {
  if (score === null) return <td className="text-right text-muted">–</td>;
  return (
    <td className="text-right">
      <b className="font-strong">{score.percent}%</b>{" "}
      <span className="block text-base text-muted sheet:inline">of {score.all}</span>
    </td>
  );
}

/** Each check question, which unfolds to the count and the explanation for every answer. */
export function AnsweredQuestions({
  questions,
}: {
  readonly questions: readonly Omit<ReportedQuestion, "title">[];
}) {
  return questions.map((check) => (
    <details
      key={check.id}
      className="break-inside-avoid border-t border-line py-2 text-words first:border-t-0 print:details-content:[content-visibility:visible]"
    >
      <summary className="cursor-pointer text-xl font-strong tracking-[-0.02em]">
        <AuthoredText>{check.ask}</AuthoredText>
      </summary>
      <ol>
        {displayedAnswers(check).map(({ index, letter, text }) => (
          <li key={index} className="mt-2 grid grid-cols-1 gap-x-4 sheet:grid-cols-2">
            <span className={index === check.right ? "font-strong" : undefined}>
              {letter}. <AuthoredText>{text}</AuthoredText> ({index === check.right && "right, "}chosen by{" "}
              {check.counts[index]}){" "}
            </span>
            <span className="text-muted">
              <AuthoredText>{check.why[index]}</AuthoredText>
            </span>
          </li>
        ))}
      </ol>
    </details>
  ));
}
