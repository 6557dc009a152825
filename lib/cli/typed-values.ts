import { homedir } from "node:os";
import { join, resolve } from "node:path";

/** Removes enclosing quotation marks and space, which Docker's `--env-file` and Windows' `set` keep. */
export function unquote(text: string): string {
  const trimmed = text.trim();
  return /^(".*"|'.*'|“.*”|‘.*’)$/s.test(trimmed) ? unquote(trimmed.slice(1, -1)) : trimmed;
}

/** The path that was meant. Shells leave `~` alone after `--flag=`, inside quotation marks, and on Windows. */
export function typedPath(text: string): string {
  const path = unquote(text);
  return /^~($|[/\\])/.test(path) ? join(homedir(), path.slice(2)) : path;
}

/** Resolves a path against the caller's directory (INIT_CWD), since npm runs scripts in the project root. */
export function pathOf(file: string): string {
  return resolve(process.env.INIT_CWD ?? ".", typedPath(file));
}
