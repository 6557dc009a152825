import { err, ok, type Result } from "../../../kernel/result";

/** Maximum decompressed size, near the limit of what a tab or a JavaScript string can hold. */
export const maxDecompressedBytes = 400_000_000;

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** Prepares a file's text for parsing, with LF line endings. Errors are user-facing messages. */
export function normaliseText(text: string): Result<string, string> {
  if (text.trim() === "") return err("This file is empty");
  if (text.includes("\0")) return err("This is not a text file: it contains invalid characters");
  return ok(stripCodeFence(text.replace(/\r\n?/g, "\n")));
}

/** Strips a Markdown code fence around pasted text, preserving line numbers. */
function stripCodeFence(text: string): string {
  return text.startsWith("```") ? text.replace(/^```[^\n]*/, "").replace(/\n```\s*$/, "\n") : text;
}

/** The 1-based line number of an offset. */
export function lineNumber(text: string, offset: number): number {
  let line = 1;
  for (let i = text.indexOf("\n"); i !== -1 && i < offset; i = text.indexOf("\n", i + 1)) line += 1;
  return line;
}
