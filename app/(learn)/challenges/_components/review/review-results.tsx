import { useMemo, useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { download } from "@/app/_shared/ui/download";
import { ProgressBar } from "@/app/_shared/ui/progress-bar";
import { course, itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { GradebookPanel } from "./gradebook-panel";
import type { HandIn, Identities } from "./identity";
import { IdentityColumns } from "./identity-columns";
import { ReviewTable } from "./review-table";
import { countOutcome, isMarked, type Marks, type Row, reviewCsv, rowsOf } from "./rows";
import { SetChoice, setsIn } from "./set-choice";
import { SubmissionDetails } from "./submission-details";
import { useMarks } from "./use-marks";

type Props = {
  readonly received: readonly HandIn[];
  /** The ids of the homework set in this page's address. Without one, the hand-ins' own set is used. */
  readonly pageSet: readonly string[];
};

export function ReviewResults({ received, pageSet }: Props) {
  const sets = useMemo(() => (pageSet.length > 0 ? [] : setsIn(received)), [pageSet, received]);
  const [chosenKey, setChosenKey] = useState("");
  const chosen = sets.find(({ key }) => key === chosenKey) ?? sets[0];
  const ids = chosen?.ids ?? pageSet;
  const isHomeworkSet = ids.length > 0;
  const items = useMemo(() => (ids.length > 0 ? itemsWithIds(ids) : course), [ids]);
  const [identities, setIdentities] = useState<Identities>(new Map());
  const rows = useMemo(() => rowsOf(received, items, identities), [received, items, identities]);
  // Without a set, items that nobody started get no column.
  const columns = useMemo(
    () => items.filter(({ id }) => isHomeworkSet || rows.some(({ answers }) => answers.has(id))),
    [rows, items, isHomeworkSet],
  );
  const total = isHomeworkSet ? items.length : null;
  const marks = useMarks(rows);
  const [opened, setOpened] = useState<Row | null>(null);
  const marked = rows.filter((row) => isMarked(row, marks)).length;
  const isDone = marked === rows.length;
  return (
    <div className="mt-8">
      <IdentityColumns received={received} chosen={identities} onChange={setIdentities} />
      <div className="flex flex-wrap items-end justify-between gap-x-6 gap-y-2">
        <div>
          <h2 className="font-strong text-title">{`${marked} of ${rows.length} reviewed`}</h2>
          <p role="status" className="text-muted">
            {isDone ? summaryOf(rows, marks) : "Replaying the submissions…"}
          </p>
        </div>
        <Button
          disabled={!isDone}
          onClick={() =>
            download("faultline-homework.csv", reviewCsv(rows, columns, marks, total), "text/csv")
          }
        >
          Download CSV
        </Button>
      </div>
      {chosen && <SetChoice sets={sets} chosen={chosen} onChange={setChosenKey} />}
      {total === null && (
        <p className="mt-2 text-muted">
          There are no totals, because no hand-in says what you set. To get marks, open your homework link and
          choose “Homework review” there.
        </p>
      )}
      <ProgressBar label="Reviewed" value={marked} max={rows.length} />
      <ReviewTable rows={rows} items={columns} marks={marks} total={total} onOpen={setOpened} />
      {total !== null && <GradebookPanel rows={rows} marks={marks} total={total} />}
      {opened !== null && (
        <SubmissionDetails row={opened} items={columns} marks={marks} onClose={() => setOpened(null)} />
      )}
    </div>
  );
}

function summaryOf(rows: readonly Row[], marks: Marks): string {
  const unreadable = rows.filter(({ error }) => error !== null).length;
  const hasUnchecked = rows.some((row) => countOutcome(row, "unchecked", marks) > 0);
  return [
    "Finished.",
    unreadable > 0 && `${unreadable} had no readable link or file.`,
    hasUnchecked && "Some answers could not be checked: choose Review to try them again.",
    unreadable < rows.length && "Select a name to see the work.",
  ]
    .filter(Boolean)
    .join(" ");
}
