import { download } from "@/app/_shared/ui/download";
import { readFileText } from "@/app/_shared/ui/file-text";
import { err } from "@/lib/kernel/result";
import {
  maxSubmissionBytes,
  readSubmission,
  type Submission,
} from "@/lib/teaching/challenge/homework/submission";
import { type Received, submissionsInText } from "./submission-link";

/** A file may also list a whole class's links. */
export const maxFileBytes = 8 * 1024 * 1024;
export const tooLarge = "This file is too large to be a progress file.";
/** The code in a take-home file has addresses that would pass for progress links. */
const savedPageMark = '<script type="text/plain" id="run">';
const isSavedPage =
  "This is the page itself, which holds no progress. Its “Hand in” button makes a file that does.";

export function downloadSubmission(submission: Submission): void {
  const words = submission.name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  download(`${["faultline-progress", ...words].join("-")}.json`, `${JSON.stringify(submission, null, 2)}\n`);
}

/** Reads a progress file, or up to `limit` submissions in a text file. An unreadable file yields one error. */
export async function submissionsInFile(
  file: File,
  limit: number,
  readText: (text: string, limit: number) => Promise<readonly Received[]> = submissionsInText,
): Promise<readonly Received[]> {
  const text = await readFileText(file, maxFileBytes, tooLarge).catch(() => err("This file cannot be read."));
  if (!text.ok) return [{ source: file.name, submission: text }];
  if (text.value.includes(savedPageMark)) return [{ source: file.name, submission: err(isSavedPage) }];
  const submission = parse(text.value);
  const links = submission.ok ? [] : await readText(text.value, limit);
  if (links.length === 0) return [{ source: file.name, submission }];
  return links.map((link) => ({ ...link, source: `${file.name} · ${link.source}` }));
}

function parse(text: string): Received["submission"] {
  if (text.length > maxSubmissionBytes) return err(tooLarge);
  try {
    return readSubmission(JSON.parse(text));
  } catch {
    return err("This file is damaged, or contains no progress link.");
  }
}
