import { accidents, type ClassFunction } from "@/lib/protocol/lab/lesson";
import type { LeadLesson } from "./rerun-warning";

/** So many are told apart at a glance; further down each has one city. */
const shownMost = 5;

/** What the class has written, and which of it runs in every city: nothing does before the teacher has seen it here. */
export function Functions({
  functions,
  isLive,
  lead,
}: {
  readonly functions: readonly ClassFunction[];
  /** One of them runs now: another choice begins the act anew. */
  readonly isLive: boolean;
  readonly lead: LeadLesson;
}) {
  const chosen = functions.find(({ isChosen }) => isChosen);
  if (functions.length === 0)
    return (
      <p className="mt-5.5 text-muted">
        {isLive
          ? "Nobody wrote a function, so the model answer is running."
          : "Nobody has tested a function yet."}
      </p>
    );
  return (
    <fieldset className="mt-5.5">
      <legend className="text-muted">
        {isLive ? "Function now running" : "Choose the function to run next"}
      </legend>
      {functions.slice(0, shownMost).map((each, i) => (
        <label key={each.code} className="flex min-h-8 items-center gap-2.5 py-0.5">
          <input
            type="radio"
            name="class-function"
            className="size-4 shrink-0 accent-(--text)"
            checked={each.isChosen}
            onChange={() => void lead("The merge function has changed", { do: "choose", code: each.code })}
          />
          <span className="font-semibold">
            {each.cities === 1 ? "1 city" : `${each.cities} cities`}
            {i === 0 && functions.length > 1 && ", the most common"}
          </span>
          <span className="ml-auto text-note text-muted">
            {each.wrong === 0 ? "passes" : `fails ${each.wrong} of ${accidents}`}
          </span>
        </label>
      ))}
      {chosen !== undefined && (
        <pre
          translate="no"
          className="mt-2 max-h-44 overflow-auto rounded-lg bg-sunken p-3 font-mono text-caption whitespace-pre-wrap"
        >
          {chosen.code}
        </pre>
      )}
    </fieldset>
  );
}
