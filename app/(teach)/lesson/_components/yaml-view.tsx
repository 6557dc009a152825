"use client";
import type { ReactNode } from "react";
import { Notice } from "@/app/_shared/ui/notice";
import { type Problem, stepsOf } from "@/lib/cluster/presets/problem";

/** Editor for the lesson's YAML, which can express more than the sentences. */
export function FileView({
  text,
  lang,
  onChange,
  children,
}: {
  readonly text: string;
  readonly lang: string;
  readonly onChange: (text: string) => void;
  /** Notices go below the field, so that it does not move while the user types. */
  readonly children: ReactNode;
}) {
  return (
    <div className="text-words tracking-normal text-text">
      <textarea
        aria-label="The lesson as a file"
        spellCheck={false}
        translate="no"
        lang={lang}
        value={text}
        onChange={({ target }) => onChange(target.value)}
        className="block h-[min(52dvh,44rem)] w-full resize-y rounded-2xl border border-outline bg-surface p-4 font-mono text-note leading-relaxed"
      />
      <div role="status" className="mt-2 grid gap-2">
        {children}
      </div>
    </div>
  );
}

const maxListedProblems = 6;

/**
 * Shortens a validation message: omits the allowed values, which the phrase's menu lists, and rewords the type error
 * for a missing field.
 */
const shortMessage = ({ expected }: Problem) =>
  expected.replace(/, one of .*$/s, "").replace(/^expected \w+, found nothing$/, "this field is missing");

/** Lists a file's invalid fields. */
export function Problems({ problems }: { readonly problems: readonly Problem[] }) {
  if (problems.length === 0) return null;
  const more = problems.length - maxListedProblems;
  return (
    <Notice
      look="warn"
      title={problems.length === 1 ? "One field is invalid" : `${problems.length} fields are invalid`}
    >
      <ul>
        {problems.slice(0, maxListedProblems).map((problem) => (
          <li key={problem.path}>
            <b className="font-medium text-text">{describeProblemPath(problem)}:</b> {shortMessage(problem)}
          </li>
        ))}
      </ul>
      {more > 0 && <p>And {more} more.</p>}
      <p>
        Capitals, types and lengths were corrected where possible. Anything else is left out, set to its
        default or shown as “(missing)”. You can correct it under File.
      </p>
    </Notice>
  );
}

/** Labels for the fields whose key is not self-explanatory. */
const fieldLabels: Readonly<Record<string, string>> = {
  name: "lesson name",
  minutes: "duration",
  lang: "language",
  say: "speaker notes",
  predict: "prediction",
  ask: "question",
  truth: "correct answer",
  whyNot: "explanations of wrong answers",
  check: "check question",
  right: "right answer",
  why: "explanations",
  order: "order of answers",
  opening: "opening question",
  break: "faults",
  seeMs: "observation time",
  expect: "expectations",
  capacityPerStudent: "capacity per student",
  readShare: "share of reads",
  traffic: "background traffic",
};

/** A readable form of an error's path, such as "Act 3, prediction, answers". */
export function describeProblemPath({ path }: Pick<Problem, "path">): string {
  const [first, at, ...rest] = stepsOf(path);
  if ((first !== "acts" && first !== "stops") || typeof at !== "number") return labelOf(first);
  return [
    `${first === "acts" ? "Act" : "Stop"} ${at + 1}`,
    ...rest.flatMap((step) => (typeof step === "number" ? [] : [labelOf(step)])),
  ].join(", ");
}

const labelOf = (step: string | number | undefined) => fieldLabels[String(step)] ?? String(step ?? "lesson");
