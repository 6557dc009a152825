import type { ReactNode } from "react";
import { authorsOf, type TextMerge, type TextRun } from "@/lib/protocol/lab/text-merge";
import type { NameOf } from "../site/names";
import { cx } from "../ui/cx";

/** One for each of an act's six authors. None is red, which means a loss. */
const tints = [
  "bg-[#f0a020]/40",
  "bg-[#3c82f0]/35",
  "bg-[#28b450]/35",
  "bg-[#be50dc]/35",
  "bg-[#dce600]/35",
  "bg-[#00d2dc]/35",
];
export const markClass = (index: number) =>
  `rounded-[0.2em] box-decoration-clone text-text ${tints[index % tints.length]}`;
/** The number sits between the lines, so it neither splits a word nor breaks the joins of a cursive script. */
const numberClass =
  "relative before:absolute before:start-[0.15em] before:bottom-full before:text-[max(0.45em,0.625rem)] before:leading-none before:content-[attr(data-number)]";

/**
 * One text under last-write-wins and under Yjs. Each city's words have its tint and its number in the legend. Sized in
 * em: the versions stand side by side from a width of 30 em.
 */
export function TextMergeFigure({
  merge: { lww, crdt, winner, dropped },
  nameOf,
  own,
}: {
  /** An experiment counts only the edits `dropped` in it, since its page may have older ones. */
  readonly merge: TextMerge & { readonly dropped?: number };
  readonly nameOf: NameOf;
  /** The reader's own city, which is marked. */
  readonly own?: string | undefined;
}) {
  const authors = authorsOf([...crdt.runs, ...lww.runs, { text: "", author: winner }]);
  // Dropping a repeat of the same edit at the same place loses nothing.
  const repeats = crdt.runs.filter(
    ({ author, text }, i, runs) => author && runs[i - 1]?.author && runs[i - 1]?.text === text,
  );
  const legendOf = (site: string) => (
    <span key={site} className={`px-[0.3em] whitespace-nowrap ${markClass(authors.indexOf(site))}`}>
      {authors.indexOf(site) + 1} {nameOf(site)}
      {site === own && " (you)"}
    </span>
  );
  return (
    <figure data-mechanism="text" className="@container min-w-0 print-exact">
      <div className="grid gap-x-[1.8em] gap-y-[1em] @[30em]:grid-cols-2">
        <Version
          rule="lww"
          count={dropped ? `dropped ${dropped}` : `kept ${lww.kept}`}
          hasLoss={lww.kept < crdt.kept - repeats.length}
        >
          <MarkedText runs={lww.runs} authors={authors} nameOf={nameOf} />
          {winner !== null && <p>{nameOf(winner)} had the latest timestamp, so its copy won.</p>}
        </Version>
        <Version rule="crdt" count={dropped ? "dropped 0" : `kept ${crdt.kept}`} hasLoss={false}>
          <MarkedText runs={crdt.runs} authors={authors} nameOf={nameOf} />
          <p className="flex flex-wrap gap-[0.3em]">{authors.map(legendOf)}</p>
        </Version>
      </div>
    </figure>
  );
}

const ruleNames = { lww: "Last-write-wins", crdt: "CRDT (Yjs)" } as const;

function Version({
  rule,
  count,
  hasLoss,
  children,
}: {
  readonly rule: keyof typeof ruleNames;
  readonly count: string;
  readonly hasLoss: boolean;
  readonly children: ReactNode;
}) {
  return (
    <div data-rule={rule} className="flex min-w-0 flex-col gap-[0.5em] leading-snug">
      <p className="flex justify-between gap-[1em] border-b-[0.1em] pb-[0.2em] font-strong @[38em]:text-[1.3em]">
        {ruleNames[rule]} <span className={cx(hasLoss && "text-diverged dark:text-text")}>{count}</span>
      </p>
      {children}
    </div>
  );
}

function MarkedText({
  runs,
  authors,
  nameOf,
}: {
  readonly runs: readonly TextRun[];
  readonly authors: readonly string[];
  readonly nameOf: NameOf;
}) {
  function mark({ text, author }: TextRun, position: number): ReactNode {
    if (author === null || text.trim() === "") return text;
    const index = authors.indexOf(author);
    // Isolating part of a word would break its joins, and isolating the first word would hide the text's direction.
    const isWholeWord = /\s$/.test(text) && /[^\S\n]$/.test(runs[position - 1]?.text ?? "");
    return [
      text.slice(0, -text.trimStart().length),
      <mark
        key={position}
        dir={isWholeWord ? "auto" : undefined}
        title={nameOf(author)}
        data-number={index + 1}
        className={`${markClass(index)} ${numberClass}`}
      >
        {text.trim()}
      </mark>,
      text.slice(text.trimEnd().length),
    ];
  }
  return (
    <blockquote
      translate="no"
      className="flex-1 overflow-clip pt-[0.3em] text-[1.1em] leading-[1.9] whitespace-pre-wrap wrap-anywhere [unicode-bidi:plaintext] @[38em]:text-[1.5em]"
    >
      {runs.map(mark)}
    </blockquote>
  );
}
