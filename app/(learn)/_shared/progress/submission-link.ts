import { toFragment } from "@/app/_shared/ui/fragment";
import { linkTooLarge, readFragment } from "@/app/_shared/ui/unpack";
import { hash32 } from "@/lib/kernel/random";
import { err, type Result } from "@/lib/kernel/result";
import {
  maxSubmissionBytes,
  newerVersionMessage,
  readSubmission,
  type Submission,
  submissionVersion,
} from "@/lib/teaching/challenge/homework/submission";

// A link's fragment is `progress.VERSION.LENGTH.` followed by LENGTH characters of data and a checksum. The length
// finds the end of a link that was wrapped or runs into other text. The checksum detects damage, not forgery.

/** A submission, or the reason why it cannot be read, and where it was found. */
export type Received = {
  readonly source: string;
  readonly submission: Result<Submission, string>;
  readonly sender?: Sender;
  /** Whose it is, according to the message around the link. */
  readonly label?: string;
  /** The ids of the homework set in the link's address. */
  readonly set?: readonly string[];
};

/** Who handed it in, according to the school's system. Unknown fields are empty. */
export type Sender = {
  readonly name: string;
  readonly email: string;
  readonly id: string;
  /** Set if `id` is that platform's own number, taken from a file name. */
  readonly platform?: Platform;
  /** Replaces `id` if a file name has two numbers that could be the student's. */
  readonly possibleIds?: readonly [string, string];
  readonly isLate?: boolean;
};
export type Platform = "Moodle" | "Canvas";

const checksumChars = 8;
const checksumOf = (data: string) => (hash32(data) >>> 0).toString(16).padStart(checksumChars, "0");

export async function submissionFragment(submission: Submission): Promise<string> {
  const data = await toFragment(submission);
  return `progress.${submissionVersion}.${data.length}.${data}${checksumOf(data)}`;
}

/** What mail and chat programs insert into long links: spaces, quote marks, line breaks and Markdown escapes. */
const inserted = /<w?br ?\/?>|[\s>=\\\u00ad\u200b]|%20|%0[ad]/gi;
/** The start of a fragment, or a link to the challenges that has none. */
const linkStart =
  /progress\.(\d{1,4})\.(?:(\d{1,9})\.)?|\/challenges(?![^:]{0,200}(?:#|%23)progress\.\d+\.)/g;
const damaged = "This link is incomplete or damaged. Copy all of it again, or use the file instead.";
export const noProgress =
  "This link contains no progress. “Hand in” or “Share progress” on the challenges page makes one that does.";

/** The address before a fragment, and the set in it. A mail scanner may have escaped it. */
const address = /(?:https?|file):\/\/[^/]*[^:]*$/;
const setInAddress = /(?:[?&]|%3F|%26)set(?:%?3D)?([\w,%-]+?)(?:(?:&|%26).*)?(?:#|%23)$/i;
const maxAddressChars = 1500;

/** A link, and its place in the text. */
export type Link = Received & { readonly start: number; readonly end: number };

/** Finds up to `limit` links in any text, such as a mail thread or a spreadsheet column. */
export async function submissionsInText(text: string, limit: number): Promise<readonly Link[]> {
  const { joined, offsets } = compact(text);
  const found: Link[] = [];
  let previousEnd = 0;
  let line = 1;
  let lineStart = 0;
  for (const match of joined.matchAll(linkStart)) {
    if (found.length >= limit) break;
    const before = joined.slice(Math.max(previousEnd, match.index - maxAddressChars), match.index);
    const hasAddress = match[1] === undefined || /(#|%23)$/.test(before);
    const start = offsets[match.index - (hasAddress ? (address.exec(before)?.[0].length ?? 0) : 0)] ?? 0;
    const submission = await decode(match);
    // The length of a damaged link may reach into the next.
    previousEnd = match.index + match[0].length + (submission.ok ? Number(match[2]) + checksumChars : 0);
    const skipped = text.slice(lineStart, start).split(/\r\n?|\n/);
    const lineSoFar = skipped.at(-1) ?? "";
    line += skipped.length - 1;
    lineStart = start - lineSoFar.length;
    // A reply quotes the teacher's own link.
    if (match[1] === undefined && /^\s*>/.test(lineSoFar)) continue;
    const set = setInAddress.exec(before)?.[1]?.split(/,|%(?:25)?2C/i);
    const end = (offsets[previousEnd - 1] ?? 0) + 1;
    found.push({ source: `Line ${line}`, submission, start, end, ...(set && { set }) });
  }
  return found;
}

/** The text without what was inserted, and the original offset of each character that is left. */
function compact(text: string) {
  const offsets = new Uint32Array(text.length);
  let from = 0;
  let length = 0;
  function keepUpTo(end: number): void {
    while (from < end) offsets[length++] = from++;
  }
  for (const gap of text.matchAll(inserted)) {
    keepUpTo(gap.index);
    from += gap[0].length;
  }
  keepUpTo(text.length);
  return { joined: text.replace(inserted, ""), offsets };
}

async function decode(match: RegExpExecArray): Promise<Received["submission"]> {
  const [header, version, length = "0"] = match;
  if (version === undefined) return err(noProgress);
  if (Number(version) > submissionVersion) return err(newerVersionMessage);
  if (Number(length) > 2 * maxSubmissionBytes) return err(linkTooLarge(maxSubmissionBytes));
  const start = match.index + header.length;
  const end = start + Number(length);
  const data = match.input.slice(start, end);
  if (match.input.slice(end, end + checksumChars) !== checksumOf(data)) return err(damaged);
  return readFragment(data, maxSubmissionBytes, readSubmission, damaged);
}
