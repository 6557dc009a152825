import { fromFragment, toFragment } from "@/app/_shared/ui/fragment";
import {
  maxSubmissionBytes,
  newerVersionMessage,
  readSubmission,
  type Submission,
  submissionVersion,
} from "@/lib/challenge/homework/submission";
import { hash32 } from "@/lib/kernel/random";
import { err, type Result } from "@/lib/kernel/result";

// A link's fragment is `progress.VERSION.LENGTH.` followed by LENGTH characters of data and a checksum. The length
// finds the end of a link that was wrapped or runs into other text. The checksum detects damage, not forgery.

/** A submission, or the reason why it cannot be read, and where it was found. */
export type Received = { readonly source: string; readonly submission: Result<Submission, string> };

const checksumChars = 8;
const checksumOf = (data: string) => (hash32(data) >>> 0).toString(16).padStart(checksumChars, "0");

export async function submissionFragment(submission: Submission): Promise<string> {
  const data = await toFragment(submission);
  return `progress.${submissionVersion}.${data.length}.${data}${checksumOf(data)}`;
}

/** What mail and chat programs insert into long links: spaces, quote marks, soft line breaks and Markdown escapes. */
const inserted = /[\s>=\\\u00ad\u200b]|%20|%0[ad]/gi;
/** The start of a fragment, or a link to the challenges that has none. */
const linkStart =
  /progress\.(\d{1,4})\.(?:(\d{1,6})\.)?|\/challenges(?![^:]{0,200}(?:#|%23)progress\.\d+\.)/g;
const damaged = "This link is incomplete or damaged. Copy all of it again, or use the file instead.";
const empty = "This link contains no progress. “Share progress” on the challenges page makes one that does.";

/** Finds up to `limit` links in any text, such as a mail thread or a spreadsheet column. */
export async function submissionsInText(text: string, limit: number): Promise<readonly Received[]> {
  const lines = text.split(/\r\n?|\n/);
  const compacted = lines.map((line) => line.replace(inserted, ""));
  const joined = compacted.join("");
  const found: Received[] = [];
  let lineCount = 0;
  let lineEnd = 0;
  for (const match of joined.matchAll(linkStart)) {
    if (found.length >= limit) break;
    for (; lineEnd <= match.index; lineCount += 1) lineEnd += compacted[lineCount]?.length ?? 0;
    found.push({
      source: describeLine(lineCount, lines[lineCount - 1] ?? ""),
      submission: await decode(match),
    });
  }
  return found;
}

/** The text before a link often names its sender, which a damaged link cannot do. */
function describeLine(number: number, line: string): string {
  const [before = ""] = line.split(/https?:|file:|#?progress\.\d/, 1);
  const label = before.slice(0, 60).replace(/^[\s>"]+|[\s:,;<(["-]+$/g, "");
  return label === "" ? `Line ${number}` : `Line ${number}: ${label}`;
}

async function decode(match: RegExpExecArray): Promise<Received["submission"]> {
  const [header, version, length = "0"] = match;
  if (version === undefined) return err(empty);
  if (Number(version) > submissionVersion) return err(newerVersionMessage);
  const start = match.index + header.length;
  const end = start + Number(length);
  const data = match.input.slice(start, end);
  if (match.input.slice(end, end + checksumChars) !== checksumOf(data)) return err(damaged);
  try {
    return readSubmission(await fromFragment(data, maxSubmissionBytes));
  } catch {
    return err(damaged);
  }
}
