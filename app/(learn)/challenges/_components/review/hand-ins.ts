/** Reads whatever a teacher gives the review: text, files, and a learning platform's zip or folder. */

import { unzipSync } from "fflate";
import { maxFileBytes, submissionsInFile, tooLarge } from "@/app/(learn)/_shared/progress/submission-file";
import type { Sender } from "@/app/(learn)/_shared/progress/submission-link";
import { err, ok, type Result } from "@/lib/kernel/result";
import { readGradebook } from "./gradebook";
import type { HandIn } from "./identity";
import { handInsInText, oneHandIn } from "./sheet";

/** A file and its path within an archive or folder. Null if it is too large to unpack. */
type Entry = {
  readonly path: string;
  readonly file: File | null;
  /** Added by itself, not in an archive or folder. */
  readonly isLoose: boolean;
};

const maxUnpackedMb = 100;
const maxUnpackedBytes = maxUnpackedMb * 1024 * 1024;
const archiveTooLarge = `This archive unpacks to more than ${maxUnpackedMb} MB. Download only the hand-ins that hold progress links or files.`;
const misplacedGradebook =
  "This is a gradebook. Add the hand-ins here, then use “Add a gradebook” below the results.";
/** Folders, and what operating systems leave in them. */
const clutter = /\/$|(^|\/)(__MACOSX\/|\.[^/]*$|Thumbs\.db$|desktop\.ini$)/;

/** Stops soon after `limit` submissions. */
export async function readHandIns(
  text: string,
  files: readonly File[],
  limit: number,
): Promise<readonly HandIn[]> {
  const found = [...(await handInsInText(text, limit, "the pasted text"))];
  const entries: Entry[] = [];
  for (const file of files) {
    const opened = await entriesOf(file);
    if (opened.ok) entries.push(...opened.value);
    else found.push({ source: file.name, submission: opened });
  }
  for (const entry of entries) {
    if (clutter.test(entry.path) || found.length >= limit) continue;
    const handIns = await read(entry, limit);
    found.push(...handIns.filter(({ submission }) => submission.ok || !isIndex(entry, entries)));
  }
  return found;
}

/** Brightspace puts a table of contents beside the students' folders. */
function isIndex({ path, isLoose }: Entry, entries: readonly Entry[]): boolean {
  const folder = /^(.*\/|)index\.html$/.exec(path)?.[1];
  if (folder === undefined || isLoose || senderInPath(path) !== null) return false;
  return entries.some((other) => other.path.startsWith(folder) && senderInPath(other.path) !== null);
}

async function read({ path, file, isLoose }: Entry, limit: number): Promise<readonly HandIn[]> {
  const found: readonly HandIn[] =
    file === null
      ? [{ source: path, submission: err(tooLarge) }]
      : await submissionsInFile(file, limit, (text) => handInsInFileText(text, limit, path));
  const sender = senderInPath(path);
  // The teacher's own sheet or list may have any name. One in a platform's archive belongs to a student.
  const isList = !path.endsWith(".html") && (found.length > 1 || found[0]?.original !== undefined);
  if (sender === null || (isLoose && isList)) return found;
  return oneHandIn(found, "Nothing was handed in.").map((work) => ({ source: path, sender, ...work }));
}

/** Moodle's worksheet can hold the students' links, so only a gradebook without any is misplaced. */
async function handInsInFileText(text: string, limit: number, path: string): Promise<readonly HandIn[]> {
  const found = await handInsInText(text, limit, path);
  if (found.length > 0 || !readGradebook(text).ok) return found;
  return [{ source: "Gradebook", submission: err(misplacedGradebook) }];
}

/** A zip archive's files, or else the file itself. Sizes are checked before anything is unpacked. */
async function entriesOf(file: File): Promise<Result<readonly Entry[], string>> {
  const path = file.webkitRelativePath || file.name;
  const isLoose = path === file.name;
  try {
    const isZip = (await file.slice(0, 4).text()) === "PK\u0003\u0004";
    // A zip that a student handed in is not unpacked, so that its error appears in that student's row.
    if (!isZip || (!isLoose && senderInPath(path) !== null)) return ok([{ path, file, isLoose }]);
    if (file.size > maxUnpackedBytes) return err(archiveTooLarge);
    const bytes = new Uint8Array(await file.arrayBuffer());
    const sizes = new Map<string, number>();
    let total = 0;
    unzipSync(bytes, {
      filter({ name, originalSize }) {
        sizes.set(name, originalSize);
        total += originalSize;
        return false;
      },
    });
    if (sizes.has("xl/workbook.xml") || sizes.has("content.xml"))
      return err(
        "This is a workbook. In your spreadsheet program, choose Save As or Download, then CSV, and add that file.",
      );
    if (sizes.has("[Content_Types].xml"))
      return err("This is a document. Copy its text into the box above instead.");
    if (total > maxUnpackedBytes) return err(archiveTooLarge);
    const unpacked = unzipSync(bytes, { filter: ({ originalSize }) => originalSize <= maxFileBytes });
    const entries = [...sizes.keys()].map((name) => {
      const path = decodeName(name);
      return { path, isLoose: false, file: unpacked[name] ? new File([unpacked[name]], path) : null };
    });
    return ok(entries);
  } catch {
    return err("This file is damaged or cannot be read.");
  }
}

/** Many archivers write UTF-8 names without setting the flag, and fflate then reads them as Latin-1. */
function decodeName(name: string): string {
  if (/[^\0-\xff]/.test(name)) return name;
  const decoded = new TextDecoder().decode(Uint8Array.from(name, (character) => character.charCodeAt(0)));
  return decoded.includes("\ufffd") ? name : decoded;
}

const fileNames = [
  // Full Name_701_assignsubmission_…, or a group's name and number. The default group has no number.
  ["Moodle", /(?:^|\/)(?<name>[^/]+?)(?:_(?<id>\d+))?_assignsubmission_/],
  // Brightspace: 11-22 - Full Name - Dec 14, 2026 926 PM
  [undefined, /(?:^|\/)\d+-\d+ - (?<name>[^/]+?) ?- [^/]*\d{4}/],
  // Blackboard: Assignment_login_attempt_2026-12-14-21-26-03
  [undefined, /_(?<name>[^/]+?)_attempt_\d{4}(?:-\d\d){5}/],
  // Anonymous grading: anon_aB3x9_text.html
  ["Canvas", /(?:^|\/)(?<late>LATE_)?(?<name>(?<id>anon_[A-Za-z\d]{5}))_(?:(?:text|link)\.html|\d+_[^/]+)$/],
  // familygiven_701_text.html. A group's name may end in a number: team_2_701_text.html
  [
    "Canvas",
    /(?:^|\/)(?<name>[^/\s\p{Lu}]+?)(?<!_\d+_[^/]*)_(?<late>LATE_)?(?<id>\d+)_(?:text|link)\.html$/u,
  ],
  // team_2_701_9001_FILE looks like familygiven_701_9001_2_FILE
  ["Canvas", /(?:^|\/)(?<name>[^/\s\p{Lu}]+?(?<!_\d+_[^/]*)_(?<first>\d+))_(?<id>\d+)_\d+_[^/]+$/u],
  // familygiven_LATE_701_9001_FILE
  ["Canvas", /(?:^|\/)(?<name>[^/\s\p{Lu}]+?)_(?<late>LATE_)?(?<id>\d+)_\d+_[^/]+$/u],
] as const;
/** As in responses_2026_12_20.csv or responses_20_12_2026.csv. */
const datedName = /(?:^|\/)[^/\d]+_(?:20\d\d_\d\d?_\d\d?|\d\d?_\d\d?_20\d\d)[^/]*$/;

function senderInPath(path: string): Sender | null {
  for (const [platform, pattern] of fileNames) {
    const { name, id = "", first, late } = pattern.exec(path)?.groups ?? {};
    if (name === undefined) continue;
    if (platform === "Canvas" && datedName.test(path)) return null;
    const sender = { name, email: "", id, isLate: late !== undefined, ...(platform && { platform }) };
    return first === undefined ? sender : { ...sender, id: "", possibleIds: [first, id] };
  }
  return null;
}
