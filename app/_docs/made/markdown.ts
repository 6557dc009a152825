import { type Source, sourceWords } from "@/lib/scenario/presets/source";

/** Words that mean nothing to Markdown, whatever stands in them. */
export function plain(text: string): string {
  return text.replaceAll(/[\\`*<[\]|~]|(?<!\w)_|_(?!\w)/g, "\\$&");
}

/** A name of the code, or what somebody types. */
export const code = (text: string) => `\`${text.replaceAll("|", "\\|")}\``;

/** Words in which what somebody types stands in backticks. */
export const withCode = (text: string) =>
  text
    .split("`")
    .map((part, at) => (at % 2 === 0 ? plain(part) : code(part)))
    .join("");

export const small = (text: string) => `<small>${text}</small>`;

/** Cells are Markdown, in one line each. */
export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [line(heads), line(heads.map(() => "---")), ...rows.map(line)].join("\n");
}

export const list = (sentences: readonly string[]) => sentences.map((each) => `- ${each}`).join("\n");

/** Blocks that follow each other; what there is nothing to say about is left out. */
export const blocks = (parts: readonly (string | null)[]) =>
  parts.filter((part) => part !== null).join("\n\n");

/** What is there for whoever asks. */
export const folded = (title: string, inner: string) =>
  `<details>\n<summary>${title}</summary>\n\n${inner}\n\n</details>`;

/** Where a reader can check what stands above, one tap away; each source once. */
export const written = (sources: readonly Source[]) =>
  folded("Sources", list([...new Set(sources.map((source) => plain(sourceWords(source))))]));
