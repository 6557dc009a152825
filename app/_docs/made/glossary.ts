import { glossarySections } from "@/lib/glossary/glossary";
import { exampleUrl, type Term } from "@/lib/glossary/term";
import { plain, table } from "./markdown";

export function glossaryTables(): string {
  return glossarySections
    .map(({ title, terms }) => `## ${title}\n\n${table(["Term", "Definition"], terms.map(rowOf))}`)
    .join("\n\n");
}

function rowOf(term: Term): string[] {
  const synonyms = term.synonyms.length > 0 ? `See also: ${plain(term.synonyms.join(", "))}. ` : "";
  return [
    `<a id="${term.id}"></a>${plain(term.name)}`,
    `${plain(term.definition)} <small>${synonyms}[Watch an example](${exampleUrl(term, "/solo", (id) => `/news/${id}`)})</small>`,
  ];
}
