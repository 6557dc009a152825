import * as yaml from "yaml";
import { maxFileDepth, nestsDeeper } from "../../../kernel/json";
import { err, ok, type Result } from "../../../kernel/result";
import { type EdnFile, readEdn } from "./edn";
import { isTruncatedJson, locateMembers, parseJson } from "./json";
import { lineNumber } from "./text";

/** A parsed file, tagged by its structure. */
export type Document =
  | { readonly is: "value"; readonly value: unknown }
  /** JSON lines, or the members of an array. */
  | {
      readonly is: "lines";
      readonly values: readonly unknown[];
      /** The line of each value, where it is known. */
      readonly lineNumbers: readonly number[];
      /** The number of a truncated last line, which is skipped. */
      readonly truncatedLine: number | null;
    }
  | ({ readonly is: "edn" } & EdnFile);

/**
 * Distinguishes JSON by what follows the opening bracket: EDN has a keyword there and YAML a bare key. Text that
 * starts with a JavaScript comment also counts, so that it gets a JSON error.
 */
const looksLikeJson = /^\s*(?:\/[/*]|\{\s*["}]|\[\s*[[\]{"\d-])/;
/** Matches the human-readable log that Jepsen writes next to history.edn. */
const looksLikeJepsenLog = /\s:(?:invoke|ok|fail|info)\s+:\w/;
const looksLikeEdn = /^[\s,]*(?:;|[[(]*[\s,]*(?:\{\s*:|#[\w.:]*[{_(]))/;

/** Detects and parses JSON, JSON Lines, EDN or YAML. Errors include the line number. */
export function readDocument(text: string): Result<Document, string> {
  if (looksLikeEdn.test(text)) {
    const edn = readEdn(text);
    return edn.ok ? ok({ is: "edn", ...edn.value }) : edn;
  }
  if (!looksLikeJson.test(text)) {
    if (looksLikeJepsenLog.test(text))
      return err("this is a Jepsen log or history.txt: use history.edn from the same folder");
    return asValue(readYaml(text));
  }
  const whole = parseJson(text);
  return whole.ok ? asValue(whole, () => locateMembers(text)) : (readLines(text) ?? whole);
}

/** The line at which the file is truncated, or null. */
export function truncatedLineOf(document: Document): number | null {
  return document.is === "value" ? null : document.truncatedLine;
}

/** Parses a single JSON or YAML value. */
export function readValueOf(text: string, isJson: boolean): Result<unknown, string> {
  return isJson ? parseJson(text) : readYaml(text);
}

function asValue(
  read: Result<unknown, string>,
  lineNumbers: () => readonly number[] = () => [],
): Result<Document, string> {
  if (!read.ok) return read;
  const { value } = read;
  return ok(
    Array.isArray(value)
      ? { is: "lines", values: value, lineNumbers: lineNumbers(), truncatedLine: null }
      : { is: "value", value },
  );
}

/** Parses JSON Lines. Null if the first line is not a complete JSON value. */
function readLines(text: string): Result<Document, string> | null {
  const lines = text.split("\n").flatMap((line, i) => (line.trim() === "" ? [] : [{ line, number: i + 1 }]));
  const lineNumbers = lines.map(({ number }) => number);
  const values: unknown[] = [];
  for (const [i, { line, number }] of lines.entries()) {
    const value = parseJson(line, number);
    if (value.ok) {
      values.push(value.value);
      continue;
    }
    if (i === 0) return null;
    if (i === lines.length - 1 && isTruncatedJson(line))
      return ok({ is: "lines", values, lineNumbers, truncatedLine: number });
    return value;
  }
  return ok({ is: "lines", values, lineNumbers, truncatedLine: null });
}

/** Maximum YAML length, which takes about two seconds to parse. Larger files are generated and can use JSON. */
const maxYamlChars = 2_000_000;
/** Limits after alias expansion, guarding against a "billion laughs" document. */
const maxValues = 1_000_000;
const maxTextChars = 100_000_000;
/** For each alias, the library scans every earlier anchor and alias. */
const maxReferences = 10_000;

/** Matches a key with non-breaking spaces around it, as in text copied from a web page. */
const keyWithNbsp = /^[ \u00a0]*(?:-[ \u00a0]+)?[\w-]+:\u00a0/gm;
const plainSpaces = (text: string) => text.replaceAll("\u00a0", " ");

/** Parses YAML, a superset of JSON. Errors include the line number. */
export function readYaml(text: string): Result<unknown, string> {
  const parsed = parseYaml(text);
  return parsed.ok ? ok(parsed.value.value) : parsed;
}

/** Like `readYaml`, but also returns the syntax tree, which has the comments and the spelling of each scalar. */
export function parseYaml(
  given: string,
): Result<{ readonly document: yaml.Document; readonly value: unknown }, string> {
  const text = given.replace(keyWithNbsp, plainSpaces);
  if (text.length > maxYamlChars) return err(`expected at most ${maxYamlChars / 1e6} MB of YAML, or JSON`);
  try {
    // The library's duplicate-key check is quadratic, so `findTreeProblem` replaces it.
    const document = yaml.parseDocument(text, { prettyErrors: false, uniqueKeys: false });
    const [syntaxError] = document.errors;
    if (syntaxError !== undefined && syntaxError.code !== "RESOURCE_EXHAUSTION") {
      if (text.includes("\u00a0")) return parseYaml(plainSpaces(text));
      const asJson = looksLikeJson.test(text) ? parseJson(text) : null;
      if (asJson?.ok === false) return asJson;
      return err(
        `line ${lineNumber(text, syntaxError.pos[0])}: expected YAML or JSON: ${syntaxError.message}`,
      );
    }
    const problem = findTreeProblem(document, text);
    if (problem !== null || syntaxError !== undefined) return err(problem ?? tooDeepError);
    const value: unknown = document.toJS({ maxAliasCount: -1 });
    return nestsDeeper(value, maxFileDepth) ? err(tooDeepError) : ok({ document, value });
  } catch (thrown) {
    // The parser is recursive, and reports only some of its stack overflows as RESOURCE_EXHAUSTION.
    if (thrown instanceof RangeError) return err(tooDeepError);
    return err(`expected YAML or JSON: ${thrown instanceof Error ? thrown.message : String(thrown)}`);
  }
}

const tooDeepError = `expected values nested at most ${maxFileDepth} deep`;
const tooLargeError = `expected at most ${maxValues / 1e6} million values or ${maxTextChars / 1e6} MB of text, after expanding aliases`;

/** The first duplicate key or exceeded limit. Takes linear time, because it expands no alias. */
function findTreeProblem(document: yaml.Document, text: string): string | null {
  const sizeOfAnchor = new Map<string, number>();
  let references = 0;
  let problem: string | null = null;
  function report(node: yaml.Node, message: string): void {
    problem ??= `line ${lineNumber(text, node.range?.[0] ?? 0)}: ${message}`;
  }
  /** The number of values after expansion. A long string counts as several, and a short key as none. */
  function sizeOf(node: unknown, depth: number): number {
    if (yaml.isPair(node)) return sizeOf(node.key, depth) - 1 + sizeOf(node.value, depth);
    if (problem !== null || !yaml.isNode(node)) return 1;
    if (depth > maxFileDepth) report(node, tooDeepError);
    if (yaml.isAlias(node) || node.anchor) references += 1;
    if (references > maxReferences) report(node, `expected at most ${maxReferences} aliases and anchors`);
    if (yaml.isAlias(node)) return sizeOfAnchor.get(node.source) ?? 1;
    const duplicate = yaml.isMap(node) ? findDuplicateKey(node) : null;
    if (duplicate) report(duplicate, `expected unique keys, found ${JSON.stringify(duplicate.value)} twice`);
    // An alias inside its own anchor expands for ever.
    if (node.anchor) sizeOfAnchor.set(node.anchor, Infinity);
    const size = yaml.isScalar(node)
      ? Math.max(1, ((node.source?.length ?? 0) * maxValues) / maxTextChars)
      : node.items.reduce<number>((sum, item) => sum + sizeOf(item, depth + 1), 1);
    if (node.anchor) sizeOfAnchor.set(node.anchor, size);
    if (size > maxValues) report(node, tooLargeError);
    return size;
  }
  sizeOf(document.contents, 0);
  return problem;
}

function findDuplicateKey({ items }: yaml.YAMLMap): yaml.Scalar | null {
  const names = new Set<unknown>();
  for (const { key } of items) {
    if (!yaml.isScalar(key)) continue;
    if (names.has(key.value)) return key;
    names.add(key.value);
  }
  return null;
}
