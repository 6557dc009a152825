import { type Json, maxFileDepth } from "../../../kernel/json";
import { err, ok, type Result } from "../../../kernel/result";
import { lineNumber } from "./text";

/** A value and the line on which it begins. */
export type LocatedValue = { readonly value: Json; readonly line: number };

/** The top-level values of an EDN file, whether bare or wrapped in one vector or list. */
export type EdnFile = {
  readonly values: readonly LocatedValue[];
  /** The line of a truncated last value, which is skipped. */
  readonly truncatedLine: number | null;
};

const closing: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "#{": "}" };
/** Matches a keyword, symbol, number, character or tag, or the start of a map, set or discard (`#_`). */
const atom = /#?\{|#_|\\(?:[a-zA-Z0-9]+|.)|[^\s,;()[\]{}"]+/sy;

/**
 * Parses EDN into JSON values. Keywords (with their colon) and symbols become strings; sets and lists become arrays;
 * tags and discarded forms are dropped. Integers outside the safe range stay strings.
 */
export function readEdn(text: string): Result<EdnFile, string> {
  const values: LocatedValue[] = [];
  let [at, line, counted] = [0, 1, 0];
  for (;;) {
    at = skipWhitespace(text, at);
    // Skip the brackets of an optional outer vector or list.
    if ("[]()".includes(text[at] ?? " ")) {
      at += 1;
      continue;
    }
    if (at >= text.length) return ok({ values, truncatedLine: null });
    line += lineNumber(text.slice(counted, at), at - counted) - 1;
    counted = at;
    const read = readValue(text, at, 0);
    if (!read.ok) {
      const isTruncated =
        read.error === unterminatedError && values.length > 0 && !/\n\s*\{\s*:/.test(text.slice(at));
      return isTruncated ? ok({ values, truncatedLine: line }) : err(`${read.error} (line ${line})`);
    }
    if (read.value.value !== undefined) values.push({ value: read.value.value, line });
    at = read.value.end;
  }
}

const unterminatedError = "expected complete EDN, found an unclosed bracket or quote";

/** `value` is undefined for a discarded form, `#_ x`. */
type Read = { readonly value: Json | undefined; readonly end: number };

const [semicolon, comma, noBreakSpace] = [0x3b, 0x2c, 0xa0];

/** Skips whitespace, commas and comments. */
function skipWhitespace(text: string, start: number): number {
  let at = start;
  for (; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === semicolon) {
      const end = text.indexOf("\n", at);
      at = end === -1 ? text.length : end;
    } else if (code > 0x20 && code !== comma && code !== noBreakSpace) break;
  }
  return at;
}

function readValue(text: string, start: number, depth: number): Result<Read, string> {
  const at = skipWhitespace(text, start);
  if (depth > maxFileDepth) return err(`expected EDN nested at most ${maxFileDepth} deep`);
  if (at >= text.length) return err(unterminatedError);
  const character = text[at] as string;
  if (character === '"') return readString(text, at);
  if (character === "(" || character === "[") return readMembers(text, at + 1, character, depth);
  if (")]}".includes(character)) return err(`expected a value, found ${character}`);
  atom.lastIndex = at;
  const token = atom.exec(text)?.[0] ?? character;
  const end = at + token.length;
  if (token === "{" || token === "#{") return readMembers(text, end, token, depth);
  if (token === "#_") {
    const ignored = readValue(text, end, depth + 1);
    return ignored.ok ? ok({ value: undefined, end: ignored.value.end }) : ignored;
  }
  if (token.startsWith("#") && !token.startsWith("##")) return readValue(text, end, depth + 1);
  return ok({ value: atomValue(token), end });
}

function readMembers(text: string, start: number, open: string, depth: number): Result<Read, string> {
  const members: Json[] = [];
  let at = skipWhitespace(text, start);
  while (text[at] !== closing[open]) {
    const member = readValue(text, at, depth + 1);
    if (!member.ok) return member;
    if (member.value.value !== undefined) members.push(member.value.value);
    at = skipWhitespace(text, member.value.end);
  }
  const end = at + 1;
  if (open !== "{") return ok({ value: members, end });
  if (members.length % 2 === 1) return err("expected a map with a value for each key");
  const entries = members.flatMap((key, i) => (i % 2 === 0 ? [[nameOf(key), members[i + 1]]] : []));
  return ok({ value: Object.fromEntries(entries), end });
}

function nameOf(key: Json): string {
  return typeof key === "string" ? key : JSON.stringify(key);
}

const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };

function readString(text: string, start: number): Result<Read, string> {
  let end = start + 1;
  while (end < text.length && text[end] !== '"') end += text[end] === "\\" ? 2 : 1;
  if (end >= text.length) return err(unterminatedError);
  const inside = text.slice(start + 1, end);
  const value = inside.includes("\\")
    ? inside.replace(/\\(?:u([0-9a-fA-F]{4})|(.))/gs, (_, code?: string, sign = "") =>
        code === undefined ? (escapes[sign] ?? sign) : String.fromCharCode(Number.parseInt(code, 16)),
      )
    : inside;
  return ok({ value, end: end + 1 });
}

function atomValue(token: string): Json {
  if (token === "nil") return null;
  if (token === "true" || token === "false") return token === "true";
  if (!/^[+-]?\d+(\.\d+)?([eE][+-]?\d+)?[NM]?$/.test(token)) return token;
  const value = Number(token.replace(/[NM]$/, ""));
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? token : value;
}
