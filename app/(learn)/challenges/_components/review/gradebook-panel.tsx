import { useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { download } from "@/app/_shared/ui/download";
import { SelectField } from "@/app/_shared/ui/field";
import { readFileText } from "@/app/_shared/ui/file-text";
import { maxFileBytes } from "@/app/(learn)/_shared/progress/submission-file";
import { err, type Result } from "@/lib/kernel/result";
import { FileButton } from "../progress/file-button";
import { type Gradebook, gradebookCsv, readGradebook, unusableColumns } from "./gradebook";
import { type FillOptions, fillMarks } from "./gradebook-marks";
import { isMarked, type Marks, type Row, shareSolved } from "./rows";

type Props = { readonly rows: readonly Row[]; readonly marks: Marks; readonly total: number };
type Added = { readonly fileName: string; readonly book: Result<Gradebook, string> };

const optionLabels = [
  ["matchesNames", "Match by name if no ID or email matches"],
  ["replacesMarks", "Replace existing marks"],
] as const;

async function gradebookIn(file: File): Promise<Added["book"]> {
  if (/\.(xlsx?|ods|numbers)$/i.test(file.name))
    return err("This is a workbook. Add the CSV file as you downloaded it.");
  if (/\.zip$/i.test(file.name))
    return err("This is a zip archive. If it holds hand-ins, use “Add files” above.");
  const text = await readFileText(file, maxFileBytes, "This file is too large to be a gradebook.").catch(() =>
    err("This file cannot be read."),
  );
  return text.ok ? readGradebook(text.value) : text;
}

export function GradebookPanel(props: Props) {
  const [added, setAdded] = useState<Added | null>(null);
  async function add([file]: readonly File[]): Promise<void> {
    if (file === undefined) return;
    // Unmounts the form, so that the choices made for one file never apply to the next.
    setAdded(null);
    setAdded({ fileName: file.name, book: await gradebookIn(file) });
  }
  return (
    <section aria-label="Gradebook" className="mt-8 max-w-4xl space-y-3 wrap-anywhere print:hidden">
      <h2 className="font-strong text-title">Fill in your gradebook</h2>
      <p className="text-muted">
        Add Moodle’s grading worksheet or Canvas’s gradebook export, and get a file to import that holds only
        the new marks. Use a fresh download, so that existing marks are recognised.
      </p>
      <FileButton label="Add a gradebook" onFiles={(files) => void add(files)} />
      {added?.book.ok === false && <p role="alert">{added.book.error}</p>}
      {added?.book.ok && <GradebookForm {...props} book={added.book.value} fileName={added.fileName} />}
    </section>
  );
}

function GradebookForm({
  book,
  fileName,
  rows,
  marks,
  total,
}: Props & { readonly book: Gradebook; readonly fileName: string }) {
  // Moodle's worksheet belongs to one assignment. Canvas's only usable column may be some other homework.
  const [chosen, setChosen] = useState(book.platform === "Moodle" ? 0 : -1);
  const [options, setOptions] = useState<FillOptions>({ matchesNames: false, replacesMarks: false });
  const assignment = book.assignments[chosen];
  const isDone = rows.every((row) => isMarked(row, marks));
  const filled =
    assignment &&
    isDone &&
    fillMarks(book, assignment, rows, (row) => shareSolved(row, marks, total), options);
  const titles = book.assignments.map(({ title, maximum }) => `${title}, out of ${maximum}`);
  return (
    <>
      <SelectField
        label="Column to fill in"
        hint={`${fileName}, from ${book.platform}`}
        className="max-w-md"
        value={chosen}
        options={["Choose an assignment", ...titles].map((text, index) => ({
          value: String(index - 1),
          text,
        }))}
        onChange={({ target }) => setChosen(Number(target.value))}
      />
      <Findings
        title="Columns that cannot be filled in until they have points in Canvas"
        lines={unusableColumns(book)}
      />
      {optionLabels.map(([option, label]) => (
        <label key={option} className="flex min-h-8 items-center gap-2">
          <input
            type="checkbox"
            className="size-5 shrink-0"
            checked={options[option]}
            onChange={({ target }) => setOptions({ ...options, [option]: target.checked })}
          />
          {label}
        </label>
      ))}
      <p role="status" className="font-strong">
        {!isDone && "Waiting for the review to finish…"}
        {filled && `Marks filled in: ${filled.points.size} of ${book.students.length}.`}
        {filled && filled.byHand.length > 0 && ` To enter by hand: ${filled.byHand.length}.`}
      </p>
      {filled && (
        <>
          <Button
            tone="main"
            disabled={filled.points.size === 0}
            onClick={() =>
              download(
                `${fileName.replace(/\.\w+$/, "")}-marked.csv`,
                gradebookCsv(book, assignment, filled.points),
                "text/csv",
              )
            }
          >
            {`Download for ${book.platform}`}
          </Button>
          <Findings title="Enter 0 by hand, because Moodle’s import skips it" lines={filled.byHand} />
          <Findings title="Unmatched hand-ins" lines={filled.unmatched} />
          <Findings title="Students left unchanged" lines={filled.unchanged} />
          <Findings title="Marks to check" lines={filled.toCheck} />
        </>
      )}
    </>
  );
}

function Findings({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <div>
      <h3 className="font-strong">{`${title} (${lines.length})`}</h3>
      <ul className="list-disc pl-5 text-label">
        {lines.map((line, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines can repeat, and hold no state.
          <li key={index}>{line}</li>
        ))}
      </ul>
    </div>
  );
}
