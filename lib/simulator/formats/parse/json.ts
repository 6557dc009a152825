import { printParseErrorCode, visit } from "jsonc-parser";
import { must } from "../../../kernel/assert";
import { maxFileDepth, nestsDeeper } from "../../../kernel/json";
import { err, ok, type Result } from "../../../kernel/result";
import { lineNumber } from "./text";

/**
 * Parses JSON. Errors give the line and the expected token, which not every browser's JSON.parse does. The library
 * only locates errors: its own `parse` takes five times as long, and turns a `__proto__` key into a prototype.
 */
export function parseJson(text: string, firstLine = 1): Result<unknown, string> {
  try {
    const value: unknown = JSON.parse(text);
    if (!nestsDeeper(value, maxFileDepth)) return ok(value);
  } catch {
    // Described below.
  }
  const { offset, message, isInString } = must(findError(text), "an error in JSON that was refused");
  const line = firstLine - 1 + lineNumber(text, offset);
  // The library places an error within a string at its opening quote.
  const found = isInString ? "" : `, found ${describeCharacter(text, offset)}`;
  return err(`expected JSON: line ${line}: expected ${message}${found}`);
}

/** Matches the tail of truncated JSON: nothing, or an incomplete string, literal or number. */
const unfinished = /^(?:"(?:[^"\\]|\\.)*\\?|[\w.+-]*)$/s;

/** Whether the text is invalid JSON that looks like the prefix of a valid value. */
export function isTruncatedJson(text: string): boolean {
  const error = findError(text);
  return error !== null && unfinished.test(text.slice(error.offset));
}

/** The line on which each member of a valid array begins. */
export function locateMembers(text: string): readonly number[] {
  const lines: number[] = [];
  function onValue(_offset: number, _length: number, line: number, _column: number, path: () => unknown[]) {
    if (path().length === 1) lines.push(line + 1);
  }
  visit(text, {
    onArrayBegin: onValue,
    onObjectBegin: onValue,
    onLiteralValue: (_value, ...position) => onValue(...position),
  });
  return lines;
}

type Expectations = Readonly<Partial<Record<ReturnType<typeof printParseErrorCode>, string>>>;

const expectations: Expectations = {
  InvalidSymbol: "a valid token (keys and text need straight double quotes)",
  InvalidCommentToken: "data, since JSON allows no comments",
  PropertyNameExpected: "a key in double quotes",
  ColonExpected: '":" after a key',
  CommaExpected: '"," or the closing bracket',
  CloseBraceExpected: '"}"',
  CloseBracketExpected: '"]"',
  EndOfFileExpected: "the end of the input",
  UnexpectedEndOfNumber: "a complete number",
};

const expectationsInString: Expectations = {
  UnexpectedEndOfString: "a string that is closed on the same line",
  InvalidCharacter: "a string without tabs or other control characters",
  InvalidEscapeCharacter: "a string with only valid \\ escapes",
  InvalidUnicode: "a string with four hexadecimal digits after \\u",
};

/** Thrown to stop the library, which would otherwise read past the error and recurse without limit. */
class JsonError extends Error {
  readonly offset: number;
  readonly isInString: boolean;
  constructor(offset: number, expected: string, isInString = false) {
    super(expected);
    this.offset = offset;
    this.isInString = isInString;
  }
}

/** The first syntax error, or the first bracket that nests too deep. */
function findError(text: string): JsonError | null {
  function checkDepth(
    offset: number,
    _length: number,
    _line: number,
    _column: number,
    path: () => unknown[],
  ) {
    if (path().length >= maxFileDepth)
      throw new JsonError(offset, `values nested at most ${maxFileDepth} deep`);
  }
  try {
    visit(
      text,
      {
        onArrayBegin: checkDepth,
        onObjectBegin: checkDepth,
        onError(code, offset) {
          const name = printParseErrorCode(code);
          const expected = expectationsInString[name] ?? expectations[name] ?? "a value";
          throw new JsonError(offset, expected, name in expectationsInString);
        },
      },
      { disallowComments: true },
    );
    return null;
  } catch (thrown) {
    if (thrown instanceof JsonError) return thrown;
    throw thrown;
  }
}

/** Names control and invisible characters by their code points. */
function describeCharacter(text: string, offset: number): string {
  const code = text.codePointAt(offset);
  if (code === undefined) return "the end of the input";
  const character = String.fromCodePoint(code);
  return /[\p{C}\p{Z}]/u.test(character)
    ? `U+${code.toString(16).toUpperCase().padStart(4, "0")}`
    : character;
}
