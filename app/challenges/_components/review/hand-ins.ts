/** Reads whatever a teacher gives the review: text, files, and a learning platform's zip or folder. */

import { unzipSync } from "fflate";
import { err, ok, type Result } from "@/lib/kernel/result";
import { maxFileBytes, submissionsInFile, tooLarge } from "../progress/submission-file";
import type { Received, Sender } from "../progress/submission-link";
import { handInsInText, oneHandIn } from "./sheet";

/** A file and its path within an archive or folder. Null if it is too large to unpack. */
type Entry = { readonly path: string; readonly file: File | null };

const maxUnpackedMb = 100;
const maxUnpackedBytes = maxUnpackedMb * 1024 * 1024;
const archiveTooLarge = `This archive unpacks to more than ${maxUnpackedMb} MB. Download only the hand-ins that hold progress links or files.`;
/** Folders, and what operating systems leave in them. */
const clutter = /\/$|(^|\/)(__MACOSX\/|\.[^/]*$|Thumbs\.db$|desktop\.ini$)/;

/** Stops soon after `limit` submissions. */
export async function readHandIns(
  text: string,
  files: readonly File[],
  limit: number,
): Promise<readonly Received[]> {
  const found = [...(await handInsInText(text, limit))];
  const entries: Entry[] = [];
  for (const file of files) {
    const opened = await entriesOf(file);
    if (opened.ok) entries.push(...opened.value);
    else found.push({ source: file.name, submission: opened });
  }
  const students = new Map<string, { readonly sender: Sender; readonly entries: Entry[] }>();
  for (const entry of entries.filter(({ path }) => !clutter.test(path))) {
    const sender = senderOf(entry.path);
    if (sender !== null) {
      const student = students.get(sender.id) ?? { sender, entries: [] };
      students.set(sender.id, student);
      student.entries.push(entry);
    } else if (found.length < limit) found.push(...(await read(entry, limit)));
  }
  for (const { sender, entries: own } of [...students.values()].slice(0, limit)) {
    const all = (await Promise.all(own.map((entry) => read(entry, limit)))).flat();
    const source = own.map(({ path }) => path).join(", ");
    found.push(
      ...oneHandIn(all, "Nothing was handed in.").map((submission) => ({ source, sender, submission })),
    );
  }
  return found;
}

async function read({ path, file }: Entry, limit: number): Promise<readonly Received[]> {
  return file === null
    ? [{ source: path, submission: err(tooLarge) }]
    : submissionsInFile(file, limit, handInsInText);
}

/** A zip archive's files, or else the file itself. Sizes are checked before anything is unpacked. */
async function entriesOf(file: File): Promise<Result<readonly Entry[], string>> {
  const path = file.webkitRelativePath || file.name;
  try {
    const isZip = (await file.slice(0, 4).text()) === "PK\u0003\u0004";
    // A zip that a student handed in is not unpacked, so that its error appears in that student's row.
    if (!isZip || senderOf(path) !== null) return ok([{ path, file }]);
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
    return ok(
      [...sizes.keys()].map((name) => ({
        path: name,
        file: unpacked[name] ? new File([unpacked[name]], name) : null,
      })),
    );
  } catch {
    return err("This file is damaged or cannot be read.");
  }
}

/** Moodle: `Full Name_701_assignsubmission_…`. Canvas: `familygiven_701_text.html` or `familygiven_LATE_701_9001_FILE`. */
function senderOf(path: string): Sender | null {
  const [, name, id] =
    /(?:^|\/)([^/]+?)_(\d+)_assignsubmission_/.exec(path) ??
    /(?:^|\/)([\p{Ll}\p{Lo}-]+)_(?:LATE_)?(\d+)_(?:(?:text|link)\.html$|\d+_[^/]+$)/u.exec(path) ??
    [];
  return name === undefined || id === undefined ? null : { name, email: "", id };
}
