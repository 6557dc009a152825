import { formatSource, type Source } from "@/lib/cluster/presets/source";
import { groupBy } from "@/lib/kernel/lists";

export function escapeMarkdown(text: string): string {
  return text.replaceAll(/[\\`*<[\]|~]|(?<!\w)_|_(?!\w)/g, "\\$&");
}

/** Inline code that is safe inside a table cell. */
export const code = (text: string) => `\`${text.replaceAll("|", "\\|")}\``;

/** Escapes text but keeps its backtick spans as inline code. */
export const escapeOutsideCode = (text: string) =>
  text
    .split("`")
    .map((part, at) => (at % 2 === 0 ? escapeMarkdown(part) : code(part)))
    .join("");

export const small = (text: string) => `<small>${text}</small>`;

/** Each cell must be a single line of Markdown. */
export function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [line(headers), line(headers.map(() => "---")), ...rows.map(line)].join("\n");
}

/** Joins the rows that differ only in their first cell. */
export function mergeRows(rows: readonly (readonly [string, ...string[]])[]): string[][] {
  return [...groupBy(rows, (row) => row.slice(1).join("|")).values()].map((same) => [
    same.map(([name]) => name).join("; "),
    ...(same[0]?.slice(1) ?? []),
  ]);
}

export const list = (items: readonly string[]) => items.map((each) => `- ${each}`).join("\n");

/** Joins blocks with blank lines, skipping nulls. */
export const blocks = (parts: readonly (string | null)[]) =>
  parts.filter((part) => part !== null).join("\n\n");

const collapsible = (title: string, inner: string) =>
  `<details>\n<summary>${title}</summary>\n\n${inner}\n\n</details>`;

/** A collapsed list of citations, without duplicates. */
export const sourceList = (sources: readonly Source[]) =>
  collapsible("Sources", list([...new Set(sources.map((source) => escapeMarkdown(formatSource(source))))]));
