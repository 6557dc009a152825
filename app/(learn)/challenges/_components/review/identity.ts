/** Which columns of a sheet identify the student. The page suggests them, and the teacher decides. */

import type { Received, Sender } from "@/app/(learn)/_shared/progress/submission-link";
import { type CourseItem, itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import type { Table } from "./table";

/** Column indexes, or -1 for none. */
export type Identity = Readonly<Record<"name" | "familyName" | "email" | "id", number>>;

export type Sheet = {
  readonly name: string;
  readonly titles: readonly string[];
  /** Describes each row that was not counted as a hand-in. */
  readonly headings: readonly string[];
  readonly suggested: Identity;
};

export type HandIn = Received & {
  /** The sheet's row that it came from. */
  readonly original?: { readonly sheet: Sheet; readonly cells: readonly string[] };
};

/** The teacher's choices, by `sheetKey`. */
export type Identities = ReadonlyMap<string, Identity>;

const maxFieldChars = 200;
/** A form may also ask for somebody else's name or address. */
export const otherPersonTitle = /\b(partner|tutor|teacher|lecturer|instructor|supervisor|group|team)/i;

/** Stays the same when the files are read again. */
export const sheetKey = ({ name, titles }: Sheet) => JSON.stringify([name, titles]);
export const identityOf = (sheet: Sheet, chosen: Identities) =>
  chosen.get(sheetKey(sheet)) ?? sheet.suggested;
export const isEmail = (text: string) => /^[^\s@]+@[^\s@]+$/.test(text);
export const hasProgress = (text = "") => /progress\.\d/.test(text);
export const normalised = (text: string) => text.normalize("NFKC").toLowerCase().replace(/\s+/g, " ").trim();
/** A spreadsheet may save 41001 as 41001.0. Three zeros could be thousands. */
export const plainId = (text: string) => text.trim().replace(/^(\d+)[.,]00?$/, "$1");
export const givenNameTitle = /\b(first|given|fore|vor)[ _-]?name|^(prénom|nombre)/i;
export const familyNameTitle = /\b(last|family|sur|nach)[ _-]?name|^(nom\b|apellido)/i;

/** The known items of the set that a hand-in names. Older links name it only in their address, and older files not at all. */
export function setOf({ submission, set = [] }: Pick<Received, "submission" | "set">): readonly CourseItem[] {
  return itemsWithIds((submission.ok ? submission.value.set : undefined) ?? set);
}

export function senderOf({ original, sender }: HandIn, chosen: Identities): Sender | undefined {
  if (original === undefined) return sender;
  const { name, familyName, email, id } = identityOf(original.sheet, chosen);
  // A link in the wrong column is nobody's name.
  const cells = original.cells.map((text) => (hasProgress(text) ? "" : text));
  const cell = (column: number) => (cells[column] ?? "").slice(0, maxFieldChars);
  return { name: `${cell(name)} ${cell(familyName)}`.trim(), email: cell(email), id: cell(id) };
}

export function suggestIdentity(titles: readonly string[], rows: Table, linkColumn: number): Identity {
  const used = [...titles.keys()].filter(
    (column) =>
      column !== linkColumn &&
      !otherPersonTitle.test(titles[column] ?? "") &&
      rows.some((row) => row[column]),
  );
  const titled = (pattern: RegExp) =>
    used.find((column) => pattern.test(normalised(titles[column] ?? "").replaceAll("_", " ")));
  const holding = (test: (cell: string) => boolean) =>
    used.find((column) => 2 * rows.filter((row) => test(row[column] ?? "")).length >= rows.length);
  // Beside "Surname" or "Vorname", a plain "Name" is the other part.
  const given = titled(givenNameTitle) ?? titled(/^name$/);
  const family = titled(familyNameTitle) ?? titled(/^name$/);
  // In Microsoft Forms, "ID" only numbers the responses.
  const isNumbered = titled(/^completion time$/) !== undefined;
  const id =
    titled(/(student|matric\w*|sis)\b.*\b(id|number|no)\b|id number|matrikel/) ??
    titled(isNumbered ? /^user ?name$/ : /^(id|identifier|user ?name)$/);
  return {
    name: given ?? titled(/\bname\b/) ?? holding((cell) => /^(?!anonymous$)\p{L}[^\d@]*$/u.test(cell)) ?? -1,
    familyName: given === undefined || given === family ? -1 : (family ?? -1),
    email: holding(isEmail) ?? -1,
    id: id ?? -1,
  };
}
