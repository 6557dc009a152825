/** Reads hand-ins from pasted mail, chat logs and lists. A link gets a name only if the text leaves no doubt whose it is. */

import {
  type Link,
  noProgress,
  type Received,
  submissionsInText,
} from "@/app/(learn)/_shared/progress/submission-link";
import { err } from "@/lib/kernel/result";
import { type Cue, cuesIn, headerIn, joinCueLines } from "./name-cues";

/** Links that follow each other on a line, with no words between them. */
type Run = { readonly is: "links"; readonly count: number; name?: string | undefined };
type Token = Cue | Run | { readonly is: "blank line" };
/** The text from one header to the next, at one depth of quotation. */
type Section = { readonly sender?: string; readonly tokens: Token[] };

/** Unicode's object replacement character stands for each link while the text around it is read. */
const mark = "\ufffc";
const runOfMarks = /(\ufffc(?:[^\p{L}\p{N}\ufffc]*\ufffc)*)/u;
/** Longer text holds no cue, and would only slow the patterns down. */
const maxCueChars = 300;

export async function handInsInMessages(text: string, limit: number): Promise<readonly Received[]> {
  // HTML and Markdown give a link twice: as its target and as its text.
  const links = withOtherUrls(text, await submissionsInText(text, 2 * limit));
  const names = namesIn(plainText(text, links));
  const found = links.map(({ start: _start, end: _end, ...link }, index) => {
    const label = names[index];
    return label === undefined ? link : { ...link, source: `${link.source}: ${label}`, label };
  });
  const keyOf = (link?: Received) => JSON.stringify([link?.source, link?.submission]);
  return found.filter((link, index) => keyOf(link) !== keyOf(found[index - 1])).slice(0, limit);
}

/** In a list of links, a line with some other link is a hand-in too. In a mail thread it is only a link. */
function withOtherUrls(text: string, links: readonly Link[]): readonly Link[] {
  const lines = [...text.matchAll(/(.*)(?:\r\n?|\n|$)/g)];
  if (2 * links.length < lines.filter(([line]) => line.trim() !== "").length) return links;
  const others = lines.flatMap(({ 0: line, index }, number) => {
    const url = /^\s*>/.test(line) ? null : /https?:\/\/\S+/.exec(line);
    if (url === null || links.some(({ start, end }) => start < index + line.length && end > index)) return [];
    const start = index + url.index;
    return [{ source: `Line ${number + 1}`, submission: err(noProgress), start, end: start + url[0].length }];
  });
  return [...links, ...others].sort((a, b) => a.start - b.start);
}

/** The text with a mark for each link, and without markup or the remains of addresses. */
function plainText(text: string, links: readonly Link[]): string {
  const pieces = [...links, undefined].map((next, index) => {
    const previous = links[index - 1];
    const piece = text.slice(previous?.end, next?.start).replaceAll(mark, " ");
    // The rest of a damaged link, or a mail scanner's parameters.
    return piece.replace(previous?.submission.ok === false ? /^[^\s"<>]+/ : /^[&_;][^\s"<>]*/, "");
  });
  return pieces
    .join(mark)
    .replace(/\r\n?/g, "\n")
    .replace(/<\/?(?:p|div|li|br|tr)\b[^<>@\ufffc]*>/gi, "\n")
    .replace(/<\/?[a-z]+\d?(?:\s[^<>]*)?>/gi, (tag) => tag.replace(/[^\ufffc]/g, ""))
    .replace(/\[[^[\]\ufffc\n]*\]\((?=\ufffc)/g, "")
    .replace(/https?:\/\/[^\s\ufffc]*/g, "")
    .replace(/&nbsp;|[^\S\n]|[\u200e\u200f]/g, " ")
    .replaceAll("：", ":")
    .replace(/ +/g, " ");
}

/** One entry for each mark in the text. */
function namesIn(text: string): readonly (string | undefined)[] {
  const { sections, runs } = parse(joinCueLines(text));
  for (const section of sections) nameLinksIn(section);
  return runs.flatMap(({ count, name }) => Array.from({ length: count }, () => name));
}

function parse(text: string) {
  const sections: Section[] = [];
  const runs: Run[] = [];
  /** By depth of quotation. */
  const open: Section[] = [];
  /** Who wrote the quotation that starts on the next line. */
  let quoted: string | undefined;
  for (const line of text.split("\n")) {
    const [quotes = ""] = /^[> ]*/.exec(line) ?? [];
    const depth = quotes.split(">").length - 1;
    const [first = "", ...rest] = line
      .slice(quotes.length)
      .split(runOfMarks)
      .map((piece) => piece.trim());
    if (first === "" && rest.length === 0) {
      open[depth]?.tokens.push({ is: "blank line" });
      continue;
    }
    const header = first.length > maxCueChars ? null : headerIn(first);
    const sender = header?.sender ?? quoted;
    quoted = header?.isQuoting ? header.sender : undefined;
    let section = open[depth];
    if (section === undefined || (sender !== undefined && !header?.isQuoting)) {
      section = { ...(sender !== undefined && { sender }), tokens: [] };
      sections.push(section);
    }
    open.length = depth;
    open.push(section);
    const tokens = [header?.rest ?? first, ...rest].flatMap(tokensIn);
    runs.push(...tokens.filter(isRun));
    section.tokens.push(...nameLinksOnLine(tokens));
  }
  return { sections, runs };
}

const isRun = (token: Token) => token.is === "links";
const isNameOrRun = ({ is }: Token) => is === "links" || is === "name" || is === "label";

function tokensIn(piece: string): readonly Token[] {
  const count = piece.split(mark).length - 1;
  if (count > 0) return [{ is: "links", count }];
  return piece.length > maxCueChars ? [] : cuesIn(piece);
}

/** Returns what is left for the lines around it to use. */
function nameLinksOnLine(tokens: readonly Token[]): readonly Token[] {
  if (!tokens.some(isRun)) return tokens;
  if (!pairUp(tokens.filter(isNameOrRun))) applyLabels(tokens);
  return tokens.filter((token) => isRun(token) || !isNameOrRun(token));
}

/** Tries the surest evidence first. */
function nameLinksIn({ sender, tokens }: Section): void {
  const messages = splitAtGreetings(tokens);
  const sendersRuns = messages[0]?.filter(isRun) ?? [];
  const unpaired = tokens.filter((token) => !isRun(token) || token.name === undefined);
  // A message's only link is its sender's, whatever stands beside it. Several may be a forwarded list.
  if (sendersRuns.length === 1) for (const run of sendersRuns) run.name = sender ?? run.name;
  for (const message of messages) applySignatures(message);
  for (const paragraph of splitBefore(unpaired, ({ is }) => is === "blank line"))
    pairUp(paragraph.filter(isNameOrRun));
  if (!pairUp(unpaired.filter(isNameOrRun))) applyLabels(tokens);
  for (const run of sendersRuns) run.name ??= sender;
}

function splitBefore(tokens: readonly Token[], isStart: (token: Token, part: readonly Token[]) => boolean) {
  let part: Token[] = [];
  const parts = [part];
  for (const token of tokens) {
    if (isStart(token, part)) {
      part = [];
      parts.push(part);
    }
    part.push(token);
  }
  return parts;
}

/** A greeting after a link or a signature starts somebody else's message. */
const splitAtGreetings = (tokens: readonly Token[]) =>
  splitBefore(
    tokens,
    ({ is }, part) => is === "greeting" && part.some((each) => isRun(each) || each.is === "signature"),
  );

function applySignatures(message: readonly Token[]): void {
  const tokens = message.filter((token) => isRun(token) || token.is === "signature");
  if (pairUp(tokens)) return;
  for (const [index, token] of tokens.entries()) {
    const next = tokens[index + 1];
    if (isRun(token) && next?.is === "signature") token.name ??= next.name;
  }
}

function applyLabels(all: readonly Token[]): void {
  const tokens = all.filter(isNameOrRun);
  for (const [index, token] of tokens.entries()) {
    const previous = tokens[index - 1];
    if (isRun(token) && previous?.is === "label") token.name ??= previous.name;
  }
}

/** If names and links alternate and are equally many, the first token shows on which side the names stand. */
function pairUp(tokens: readonly Token[]): boolean {
  const startsWithLink = tokens[0]?.is === "links";
  const pairs = tokens.flatMap((token, index) => {
    const cue = tokens[startsWithLink ? index + 1 : index - 1];
    const isInPlace = index % 2 === (startsWithLink ? 0 : 1) && !(startsWithLink && cue?.is === "label");
    return isRun(token) && isInPlace && cue !== undefined && !isRun(cue) && "name" in cue
      ? [{ run: token, name: cue.name }]
      : [];
  });
  if (2 * pairs.length !== tokens.length) return false;
  for (const { run, name } of pairs) run.name ??= name;
  return true;
}
