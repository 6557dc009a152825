import { AuthoredText, quotable } from "@/app/_shared/ui/lesson-language";
import { Tally } from "@/app/(class)/_shared/results/tally";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { topPredictionsOf } from "./report-csv";

/** The most common prediction. Expands to show why each wrong answer is wrong. */
export function TopPrediction({
  question,
  expected,
  whyNot = [],
}: Pick<ClassReport["acts"][number], "question" | "expected" | "whyNot">) {
  const answers = question?.answers ?? [];
  const top = topPredictionsOf(expected, answers);
  const wrong = displayedAnswers({ answers, order: question?.order }).flatMap(({ text: answer, index: i }) =>
    whyNot[i] ? [{ answer, why: whyNot[i] }] : [],
  );
  const quote = top.length > 0 && (
    <>
      {top.length > 1 && "A tie: "}
      <AuthoredText>{top.map((answer) => `“${quotable(answer)}”`).join(", ")}</AuthoredText>
    </>
  );
  if (wrong.length === 0) return <span className="text-muted">{quote}</span>;
  return (
    <details className="text-muted">
      <summary className="cursor-pointer list-none underline decoration-1 underline-offset-4 print:no-underline">
        {quote || "Nobody answered"}
      </summary>
      <ul className="mb-2 text-words leading-snug">
        {wrong.map(({ answer, why }) => (
          <li key={answer} className="mt-2">
            <AuthoredText>“{quotable(answer)}”?</AuthoredText> <AuthoredText>{why}</AuthoredText>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** How many students were right. A phone shows only the text. */
export function CorrectCount({ right, all }: { readonly right: number; readonly all: number }) {
  return (
    <span className="text-base text-muted sheet:flex sheet:items-center sheet:justify-end sheet:gap-2 sheet:text-xl sheet:text-text">
      <b className="font-strong">{right}</b>{" "}
      <span className="sheet:sr-only">
        of {all} {right === 1 ? "was" : "were"} right
      </span>
      <span className="hidden shrink-0 sheet:block" style={{ width: `${Math.min(all * 0.875, 11)}rem` }}>
        <Tally
          count={right}
          total={all}
          className="h-4.5 gap-[0.1875rem]"
          boxClassName="rounded-[0.1875rem] border-[1.5px]"
        />
      </span>
    </span>
  );
}
