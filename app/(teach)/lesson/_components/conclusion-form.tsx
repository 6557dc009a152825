import { X } from "lucide-react";
import { figureTable } from "@/app/_shared/results/figures/all";
import { Button } from "@/app/_shared/ui/button";
import { maxCellChars } from "@/app/(teach)/_shared/lesson-drafts/default-row";
import type { LessonChange } from "@/app/(teach)/_shared/lesson-drafts/draft";
import type { Summary, SummaryCell, SummaryRow } from "@/lib/protocol/lab/summary";
import { summaryFor, withRows } from "@/lib/teaching/lesson/conclusion";
import type { Act, Lesson } from "@/lib/teaching/lesson/schema";
import { GrowingField } from "./growing-field";
import { maxTextChars } from "./phrase";

type Props = {
  readonly lesson: Lesson;
  readonly lang: string;
  readonly onChange: (change: LessonChange) => void;
};

/** Every word of the lesson's first and last slides. */
export function ConclusionForm(props: Props) {
  const { lesson, lang, onChange } = props;
  const summary = summaryFor(lesson.summary, lesson.acts);
  return (
    <div className="grid gap-8 text-words tracking-normal text-text">
      <section className="grid gap-2">
        <h2 className="text-lead font-strong">Opening and conclusion</h2>
        <p className="text-muted">The lesson opens with its question, and ends with the answer.</p>
        {(["opening", "conclusion"] as const).map((field) => (
          <GrowingField
            key={field}
            label={field === "opening" ? "Opening question" : "Conclusion"}
            lang={lang}
            value={lesson[field] ?? ""}
            maxLength={maxTextChars}
            mayBeEmpty
            onChange={(text) => onChange({ do: field, text })}
          />
        ))}
      </section>
      <section className="grid gap-3">
        <h2 className="text-lead font-strong">The conclusion’s table</h2>
        <p className="text-muted">
          {lesson.conclusion === undefined
            ? "It needs a conclusion. Without one, the lesson ends with every act’s result."
            : "An act brings its row, and takes it away when you remove it. To add a row, open its act."}
        </p>
        {summary && <OwnRows {...props} summary={summary} />}
        <ActRows {...props} first={(summary?.rows.length ?? 0) + 1} />
      </section>
    </div>
  );
}

function OwnRows({ lesson: { acts }, lang, onChange, summary }: Props & { readonly summary: Summary }) {
  const { columns, rows, source = "" } = summary;
  const change = (next: Summary | undefined, typing?: string) =>
    onChange({ do: "table", summary: next, acts, typing });
  const field = (
    label: string,
    value: string,
    apply: (text: string) => Summary | undefined,
    mayBeEmpty = false,
  ) => (
    <GrowingField
      key={label}
      label={label}
      lang={lang}
      value={value}
      maxLength={maxCellChars}
      mayBeEmpty={mayBeEmpty}
      onChange={(text) => change(apply(text), label)}
    />
  );
  function cellsOf(row: SummaryRow, i: number) {
    return row.cells.map((cell, j) => {
      const label = `Row ${i + 1}, column ${j + 1}`;
      const withCell = (next: SummaryCell) =>
        withRows(summary, rows.with(i, { ...row, cells: row.cells.with(j, next) }));
      if (typeof cell === "string") return field(label, cell, withCell);
      if ("passed" in cell) return field(label, cell.text, (text) => withCell({ ...cell, text }));
      return <Measured key={label} act={acts.find(({ id }) => id === cell.act)} figure={cell.figure} />;
    });
  }
  return (
    <>
      <div className={cellsClass}>
        {columns.map((column, j) =>
          field(`Column ${j + 1}`, column, (text) => ({ ...summary, columns: columns.with(j, text) })),
        )}
      </div>
      {rows.map((row, i) => (
        <Row
          // biome-ignore lint/suspicious/noArrayIndexKey: a row's label changes as it is typed.
          key={i}
          number={i + 1}
          label={row.label}
          lang={lang}
          onRename={(label, typing) => change(withRows(summary, rows.with(i, { ...row, label })), typing)}
          onRemove={() => change(withRows(summary, rows.toSpliced(i, 1)))}
        >
          {cellsOf(row, i)}
        </Row>
      ))}
      {field(
        "Source of these rows",
        source,
        (text) => ({ ...summary, source: text.trimStart() || undefined }),
        true,
      )}
    </>
  );
}

function ActRows({ lesson: { summary, acts }, lang, onChange, first }: Props & { readonly first: number }) {
  const withRow = (act: Act, row: Act["row"], typing?: string) =>
    onChange({
      do: "table",
      summary,
      acts: acts.map((each) => (each === act ? { ...act, row } : each)),
      typing,
    });
  return acts
    .flatMap((act) => (act.row ? { act, row: act.row } : []))
    .map(({ act, row }, i) => (
      <Row
        key={act.id}
        number={first + i}
        label={row.label}
        lang={lang}
        onRename={(label, typing) => withRow(act, { ...row, label }, typing)}
        onRemove={() => withRow(act, undefined)}
      >
        <Measured act={act} figure={row.figure} />
      </Row>
    ));
}

const cellsClass = "flex gap-x-3 gap-y-1 max-sm:flex-col";

function Row({
  number,
  label,
  lang,
  onRename,
  onRemove,
  children,
}: {
  readonly number: number;
  readonly label: string;
  readonly lang: string;
  readonly onRename: (label: string, typing: string) => void;
  readonly onRemove: () => void;
  readonly children: React.ReactNode;
}) {
  const name = `Label of row ${number}`;
  return (
    <div className="grid gap-1 border-t border-line pt-2">
      <div className="flex items-end gap-1">
        <GrowingField
          label={name}
          lang={lang}
          value={label}
          maxLength={maxCellChars}
          onChange={(text) => onRename(text, name)}
        />
        <Button tone="quiet" aria-label={`Remove row ${number}`} onClick={onRemove}>
          <X className="size-5" />
        </Button>
      </div>
      <div className={cellsClass}>{children}</div>
    </div>
  );
}

function Measured({
  act,
  figure,
}: { readonly act: Act | undefined } & Pick<NonNullable<Act["row"]>, "figure">) {
  return (
    <p className="min-w-0 flex-1 text-note text-muted">
      Measured in “{act?.title}”: {figureTable[figure].label}
    </p>
  );
}
