import { stateLegend } from "@/app/_shared/site/site-state";
import { ruleFacts } from "@/lib/cluster/merge/rules/facts";
import type { Cluster } from "@/lib/protocol/cluster";
import { errorCodes } from "@/lib/protocol/error-code";
import { capitalise } from "@/lib/protocol/format";
import { settingTexts } from "@/lib/protocol/settings";
import type { DataType } from "@/lib/protocol/site/replicated-op";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";
import { glossaryTables } from "./glossary";
import { code, escapeMarkdown, escapeOutsideCode, list, mergeRows, table } from "./markdown";
import { comparisonTable } from "./presets";
import { verbTable } from "./verbs";

const rules = Object.keys(ruleFacts) as Cluster["merge"][];
const types = Object.keys(ruleFacts.crdt.meetings) as DataType[];

/** The outcome of a conflict for each data type and merge rule. Silent data loss is in bold. */
const conflictTable = () =>
  table(
    ["Rule", ...types.map(capitalise)],
    rules.map((rule) => [
      escapeMarkdown(ruleFacts[rule].name),
      ...types.map((type) => {
        const outcome = ruleFacts[rule].meetings[type];
        return outcome === "one is kept" ? `**${outcome}**` : outcome;
      }),
    ]),
  );

const definitionTable = (headers: readonly string[], texts: Readonly<Record<string, string>>) =>
  table(
    headers,
    Object.entries(texts).map(([name, text]) => [code(name), escapeOutsideCode(text)]),
  );

const tables = {
  glossary: glossaryTables,
  presets: comparisonTable,
  lessons: () =>
    table(
      ["Lesson", "Covers", "Id", "Minutes"],
      bundledLessons.map(({ id, card, lesson: { name, minutes } }) => [
        escapeMarkdown(name),
        escapeMarkdown(card.line),
        code(id),
        String(minutes),
      ]),
    ),
  "lesson facts": () =>
    table(
      ["Lesson", "Claim about real systems", "Source"],
      mergeRows(
        bundledLessons.flatMap(({ lesson, facts = [] }) =>
          facts.map(
            ({ says, source }) =>
              [escapeMarkdown(lesson.name), escapeMarkdown(says), escapeMarkdown(source)] as const,
          ),
        ),
      ),
    ),
  shapes: () =>
    list(Object.entries(stateLegend).map(([state, label]) => `![](shapes/${state}.svg) ${label}`)),
  conflicts: conflictTable,
  "merge rules": () =>
    table(
      ["Rule", "Description"],
      rules.map((rule) => [escapeMarkdown(ruleFacts[rule].name), escapeMarkdown(ruleFacts[rule].how)]),
    ),
  verbs: verbTable,
  errors: () => definitionTable(["Code", "Meaning"], errorCodes),
  settings: () => definitionTable(["Setting", "Description"], settingTexts),
} as const;

/** Regenerates the text between each `<!-- from the code: NAME -->` and the next `<!-- end -->`. */
export function fillGeneratedTables(markdown: string): string {
  return markdown.replaceAll(
    /(<!-- from the code: ([\w ]+) -->\n).*?(<!-- end -->)/gs,
    (_, begin: string, name: string, end: string) => {
      if (!(name in tables)) throw new Error(`The docs refer to an unknown generated table: ${name}`);
      return `${begin}\n${tables[name as keyof typeof tables]()}\n\n${end}`;
    },
  );
}
