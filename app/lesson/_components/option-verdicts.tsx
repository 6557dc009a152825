import { hasPassed } from "@/lib/lesson/choice";
import type { Choice } from "@/lib/lesson/schema";
import { formatCount } from "@/lib/protocol/format";
import type { Runs } from "./question";

/** How often each option passed, and which requirements stopped it. */
export function OptionVerdicts({
  choice,
  runs,
  lang,
}: {
  readonly choice: Choice;
  readonly runs: Runs;
  readonly lang: string;
}) {
  return (
    <ol className="mt-2.5 grid gap-3 text-words">
      {[...choice.options.entries()].map(([option, { label }]) => {
        const judged = runs.flatMap(({ attempt }) =>
          attempt?.option === option ? [attempt.requirements] : [],
        );
        return (
          <li key={option}>
            <bdi lang={lang} className="block font-strong">
              {label}
            </bdi>
            {judged.length === 0
              ? "…"
              : `Passes in ${judged.filter(hasPassed).length} of ${formatCount(judged.length, "run")}.`}
            {[...choice.requirements.entries()].flatMap(([at, { text }]) =>
              [false, null].map((verdict) => {
                const { length } = judged.filter((each) => each[at]?.passed === verdict);
                return (
                  length > 0 && (
                    <p key={`${at} ${verdict}`} className="text-muted">
                      <bdi lang={lang}>“{text}”</bdi> {verdict === false ? "fails" : "has no verdict"} in{" "}
                      {length}.
                    </p>
                  )
                );
              }),
            )}
          </li>
        );
      })}
    </ol>
  );
}
