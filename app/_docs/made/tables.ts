import { bundledLessons } from "@/lib/lesson/bundled/all";
import { ruleFacts } from "@/lib/merge/rules/facts";
import type { Cluster } from "@/lib/protocol/cluster";
import { errorCodes } from "@/lib/protocol/error-code";
import { settingTexts } from "@/lib/protocol/settings";
import type { DataType } from "@/lib/protocol/site/replicated-op";
import { capital } from "@/lib/protocol/words";
import { stateWords } from "../../_site/site-state";
import { glossaryTables } from "./glossary";
import { code, list, plain, table, withCode } from "./markdown";
import { presetSheets, presetTable } from "./presets";
import { verbTable } from "./verbs";

const rules = Object.keys(ruleFacts) as Cluster["merge"][];
const types = Object.keys(ruleFacts.crdt.meetings) as DataType[];

/** Every type of data under every merge rule; where a write is lost without anybody having decided it stands out. */
const meetingTable = () =>
  table(
    ["Rule", ...types.map(capital)],
    rules.map((rule) => [
      plain(ruleFacts[rule].name),
      ...types.map((type) => {
        const meeting = ruleFacts[rule].meetings[type];
        return meeting === "one is kept" ? `**${meeting}**` : meeting;
      }),
    ]),
  );

const named = (heads: readonly string[], texts: Readonly<Record<string, string>>) =>
  table(
    heads,
    Object.entries(texts).map(([name, text]) => [code(name), withCode(text)]),
  );

/** What the docs say of the code, made from it. */
const tables = {
  glossary: glossaryTables,
  "presets in short": presetTable,
  presets: presetSheets,
  "lesson facts": () =>
    table(
      ["Lesson", "Claim about real systems", "Source"],
      bundledLessons.flatMap(({ lesson, facts = [] }) =>
        facts.map(({ says, source }) => [plain(lesson.name), plain(says), plain(source)]),
      ),
    ),
  shapes: () => list(Object.entries(stateWords).map(([state, words]) => `![](shapes/${state}.svg) ${words}`)),
  meetings: meetingTable,
  "merge rules": () =>
    table(
      ["Rule", "Description"],
      rules.map((rule) => [plain(ruleFacts[rule].name), plain(ruleFacts[rule].how)]),
    ),
  verbs: verbTable,
  errors: () => named(["Code", "Meaning"], errorCodes),
  settings: () => named(["Setting", "Description"], settingTexts),
} as const;

/** The same text with every table as the code is now: each stands between two remarks that nobody sees. */
export function withTables(markdown: string): string {
  return markdown.replaceAll(
    /(<!-- from the code: ([\w ]+) -->\n).*?(<!-- end -->)/gs,
    (_, begin: string, name: string, end: string) => {
      if (!(name in tables)) throw new Error(`The docs refer to an unknown generated table: ${name}`);
      return `${begin}\n${tables[name as keyof typeof tables]()}\n\n${end}`;
    },
  );
}
