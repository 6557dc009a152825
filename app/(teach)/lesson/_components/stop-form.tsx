import type { Stop } from "@/lib/teaching/lesson/schema";
import { Controls } from "./act-text";
import { solvedQuestionControls } from "./check-sentence";
import { type Control, maxTextChars, maxTitleChars } from "./phrase";

export const newSlides: Stop = { id: "slides", title: "Lecture slides", minutes: 10 };
export const newQuestion: Stop = {
  id: "question",
  title: "A question for you",
  minutes: 2,
  question: { ask: "Have you ever lost work that an app said was saved?", answers: ["Yes", "No"] },
};

/** A stop has few fields, so all of them are open at once. */
export function StopForm({
  stop,
  lang,
  onChange,
}: {
  readonly stop: Stop;
  readonly lang: string;
  readonly onChange: (stop: Stop, typing?: string) => void;
}) {
  return (
    <section className="mb-4 text-words tracking-normal text-text">
      <h2 className="text-lead font-strong">
        {stop.question ? "A question of your own" : "A stop for your slides"}
      </h2>
      <p className="my-2 text-muted">
        {stop.question
          ? "Students answer on their phones. Next shows the counts, and the right answer if there is one."
          : "The projector and the phones show the title until you press Next. Switch to your slides meanwhile."}
      </p>
      <div className="-mx-3 lg:-mx-4">
        <Controls controls={stopControls(stop)} lang={lang} onChange={onChange} onDone={onChange} />
      </div>
    </section>
  );
}

export function stopControls(stop: Stop): readonly Control<Stop>[] {
  return [
    {
      kind: "text",
      label: "Title",
      value: stop.title,
      maxLength: maxTitleChars,
      change: (title) => ({ ...stop, title }),
    },
    ...questionControlsOf(stop),
    {
      kind: "text",
      label: "What you say (only you can see this)",
      value: stop.say ?? "",
      maxLength: maxTextChars,
      mayBeEmpty: true,
      change: (text) => ({ ...stop, say: text.trimStart() || undefined }),
    },
    {
      kind: "number",
      label: "Duration in class",
      unit: "min",
      value: stop.minutes,
      range: [1, 180],
      change: (minutes) => ({ ...stop, minutes }),
    },
  ];
}

function questionControlsOf(stop: Stop): readonly Control<Stop>[] {
  if (stop.question === undefined) return [];
  const { right, why: _, ...open } = stop.question;
  const none = {
    text: "None: it asks for opinions",
    isOn: right === undefined,
    act: { ...stop, question: open },
  };
  return solvedQuestionControls<NonNullable<Stop["question"]>, Stop>(
    stop.question,
    (question) => ({ ...stop, question }),
    [none],
  );
}
